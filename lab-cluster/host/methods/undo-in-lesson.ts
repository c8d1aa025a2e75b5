// Goes back to before the learner's last change, or before the one that destroyed what the task needs. Returns false if
// there is none.
import { LessonFeed } from '../lesson-feed.ts';
import { Spares } from '../spares/spares.ts';
import { Undo } from '../undo.ts';
import { defineMethod } from './method.ts';

export const undoInLesson = defineMethod({
  name: 'undoInLesson',
  params: {},
  run(lab) {
    if (lab.cluster.inputsEndUs !== undefined)
      throw new Error('the history of this cluster is too long for an undo: reset the lesson');
    const { loss, progress } = lab.feature(LessonFeed);
    const eventCount = loss?.at ?? lab.feature(Undo).lastOwnChange?.eventCount;
    if (eventCount === undefined) return false;
    const wasWaiting = progress.waitsForAnswer;
    lab.replaceCluster(lab.feature(Spares).replayTo({ eventCount }));
    lab.feature(LessonFeed).recorder?.noteCommand('# Undo', 0);
    if (wasWaiting) lab.pace.set({ paused: false });
    return true;
  },
});
