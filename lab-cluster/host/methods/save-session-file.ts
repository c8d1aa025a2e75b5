// Returns the text of a session file for the running cluster, with facts about it. The caller compresses and stores it.
import { writeSession } from '../../cluster/time/session-format.ts';
import { bookmarksToSave } from '../session-bookmarks.ts';
import { defineMethod } from './method.ts';

export const saveSessionFile = defineMethod({
  name: 'saveSessionFile',
  params: {},
  async run(lab) {
    if (lab.isBooting) throw new Error('the cluster is still starting: there is nothing to save yet');
    const { cluster, options } = lab;
    return writeSession(cluster, options, await bookmarksToSave(lab));
  },
});
