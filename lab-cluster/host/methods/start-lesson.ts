// Starts a new cluster in the starting state of a lesson, or of one of its tasks.
import type { Lesson } from '../../course/lesson.ts';
import { LessonRun, optionsOf, prepare } from '../../course/lesson-run.ts';
import type { Lab } from '../lab.ts';
import type { LabState } from '../lab-messages.ts';
import { check, isMap, optional, wholeFrom } from './checks.ts';
import { files, lessonIn } from './lesson-checks.ts';
import { defineMethod } from './method.ts';
import { type LabOptions, params } from './start-options.ts';

/** `files`: those of the learner that the solutions of the earlier tasks changed. */
export type StartedLesson = LabState & { readonly files: Lesson['files'] };

const labOptions = check<LabOptions>(
  'the options of a start',
  (value) => isMap(value) && Object.entries(params).every(([name, { holds }]) => holds(value[name])),
);

export const startLesson = defineMethod({
  name: 'startLesson',
  params: { folder: files, task: optional(wholeFrom(0, 50, 'the index of a task')), options: optional(labOptions) },
  run: (lab, { folder, task = 0, options = {} }) => startAtTask(lab, lessonIn(folder), task, options),
});

/** Of `options`, only the speed, the date and the images count. */
export async function startAtTask(lab: Lab, lesson: Lesson, task: number, options: LabOptions): Promise<StartedLesson> {
  const { speed = 1, timeOfDay = false, images = [] } = options;
  const own = optionsOf(lesson);
  let changed: Lesson['files'] = {};
  const state = await lab.start({ ...own, images: [...images, ...(own.images ?? [])], timeOfDay, speed }, (cluster) => {
    const progress = prepare(lesson, cluster);
    const run = new LessonRun(progress, lesson.files);
    while (progress.current < Math.min(task, lesson.tasks.length)) {
      const { current } = progress;
      const problem = run.solve();
      if (problem !== undefined) throw new Error(`tasks[${current}].solution ${problem}`);
    }
    for (let index = 0; index < task; index++) progress.skip(index);
    progress.startedAt = cluster.eventCount;
    changed = run.changedFiles;
    lab.lesson.set(progress);
  });
  return { ...state, files: changed };
}
