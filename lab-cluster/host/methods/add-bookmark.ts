// Sets a bookmark at the present, or at an earlier instant.
import { number, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { bookmarkName } from './time-checks.ts';

export const addBookmark = defineMethod({
  name: 'addBookmark',
  params: { name: optional(bookmarkName), timeUs: optional(number) },
  run: ({ time }, { name, timeUs }) => time.addBookmark(name?.trim(), timeUs),
});
