// Goes on to the next task. The cluster starts anew with the solutions, because a solution may fail in the state that
// the learner left.
import { LessonFeed } from '../lesson-feed.ts';
import { optional } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';
import { restartAtTask } from './start-lesson.ts';

export const skipTask = defineMethod({
  name: 'skipTask',
  params: { files: optional(files) },
  async run(lab, { files: learners }) {
    const started = await restartAtTask(lab, lab.feature(LessonFeed).progress.current + 1, learners);
    // The editor takes an answer without progress for a failed solution.
    lab.feature(LessonFeed).update();
    return started;
  },
});
