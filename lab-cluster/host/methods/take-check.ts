// Gives the running milestone the result of a check. A hand-in records only the files, and its grader checks them
// again.
import type { MilestoneResult } from '../../features/course/milestone/result-types.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { check, isMap } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const takeCheck = defineMethod({
  name: 'takeCheck',
  params: {
    files,
    result: check<MilestoneResult>('a result', (value) => isMap(value) && Array.isArray(value['requirements'])),
  },
  run(lab, { files: own, result }) {
    const feed = lab.feature(LessonFeed);
    const { progress, recorder } = feed;
    // A learner may go on improving a milestone that has passed.
    if (progress.current !== progress.lesson.tasks.length - 1) return null;
    recorder?.noteCheck(own);
    progress.takeCheck(result);
    feed.update();
    return null;
  },
});
