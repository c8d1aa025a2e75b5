// Returns the text of a session file for the running cluster, with facts about it. The caller compresses and stores it.
import { type SessionBookmark, writeSession } from '../../cluster/time/session-format.ts';
import { TimeTravel } from '../time-travel.ts';
import { defineMethod } from './method.ts';

export const saveSessionFile = defineMethod({
  name: 'saveSessionFile',
  params: {},
  run(lab) {
    const { cluster, options, isBooting } = lab;
    const time = lab.feature(TimeTravel);
    if (isBooting) throw new Error('the cluster is still starting: there is nothing to save yet');
    const bookmarks = time.bookmarks.all.flatMap(({ name, timeUs, revision, isHere, isFork, recording }): SessionBookmark[] => {
      if (!isHere || isFork || recording === undefined) return [];
      const { inputs, end } = recording;
      return [{ name, timeUs, revision, inputs: inputs.length, ...('eventCount' in end && { eventCount: end.eventCount }) }];
    });
    return writeSession(cluster, options, bookmarks);
  },
});
