// Goes back to the instant before the learner's last change. Returns false if there is none.
import { LessonFeed } from '../lesson-feed.ts';
import { Spares } from '../spares/spares.ts';
import { lastChange } from '../../features/course/last-change.ts';
import { defineMethod } from './method.ts';

export const undoInLesson = defineMethod({
  name: 'undoInLesson',
  params: {},
  run(lab) {
    const { inputs, inputsEndUs } = lab.cluster;
    if (inputsEndUs !== undefined) throw new Error('the history of this cluster is too long for an undo: reset the lesson');
    const change = lastChange(inputs, lab.feature(LessonFeed).progress.startedAt);
    if (change === undefined) return false;
    const wasWaiting = lab.feature(LessonFeed).progress.waitsForAnswer;
    lab.replaceCluster(lab.feature(Spares).replayTo({ eventCount: change.eventCount }));
    lab.feature(LessonFeed).recorder?.noteCommand('# Undo', 0);
    if (wasWaiting) lab.pace.set({ paused: false });
    return true;
  },
});
