// Goes on to the next task. The cluster starts anew with the solutions, because a solution may fail in the state that the learner left.
import { LessonFeed } from '../lesson-feed.ts';
import { defineMethod } from './method.ts';
import { startAtTask } from './start-lesson.ts';

export const skipTask = defineMethod({
  name: 'skipTask',
  params: {},
  async run(lab) {
    const before = lab.feature(LessonFeed).progress;
    const options = { speed: lab.pace.speed, timeOfDay: lab.followsDate, images: lab.options.images ?? [] };
    const started = await startAtTask(lab, before.lesson, before.current + 1, options, lab.feature(LessonFeed).recorder?.save());
    lab.feature(LessonFeed).progress.keepResultsOf(before);
    // The editor takes an answer without progress for a failed solution.
    lab.feature(LessonFeed).update();
    return started;
  },
});
