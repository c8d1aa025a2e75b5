// Gives a bookmark another name. Without a name, it removes the bookmark.
import { TimeTravel } from '../time-travel.ts';
import { optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';
import { bookmarkName } from './time-checks.ts';

export const changeBookmark = defineMethod({
  name: 'changeBookmark',
  params: { id: whole, name: optional(bookmarkName) },
  run(lab, { id, name }) {
    lab.changeCount++;
    if (name === undefined) lab.feature(TimeTravel).bookmarks.remove(id);
    else lab.feature(TimeTravel).bookmarks.rename(id, name.trim());
    return lab.state();
  },
});
