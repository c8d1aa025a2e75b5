// Sets a bookmark at the present, or at an earlier instant.
import { TimeTravel } from '../time-travel.ts';
import { number, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { bookmarkName } from './time-checks.ts';

export const addBookmark = defineMethod({
  name: 'addBookmark',
  params: { name: optional(bookmarkName), timeUs: optional(number) },
  run(lab, { name, timeUs }) {
    lab.changeCount++;
    return lab.feature(TimeTravel).addBookmark(name?.trim(), timeUs);
  },
});
