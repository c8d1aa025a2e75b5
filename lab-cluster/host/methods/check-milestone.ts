// Checks the learner's folder against the requirements of a milestone. The editor calls it in its waiting worker, and
// ends that to cancel.
import type { Lesson } from '../../features/course/lesson.ts';
import { loadMilestones } from '../../features/course/milestone/load-milestones.ts';
import { PreparedCheck } from '../prepared/prepared-check.ts';
import { check, isMap } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

const milestone = check<Lesson>('a lesson', (value) => isMap(value) && Array.isArray(value['tasks']));

export const checkMilestone = defineMethod({
  name: 'checkMilestone',
  params: { lesson: milestone, files },
  run: (lab, { lesson, files: own }) =>
    loadMilestones().checkMilestone(lesson, own, {
      started: lab.feature(PreparedCheck).take(lesson),
      isFilmed: true,
      onProgress: (progress) => lab.post({ event: 'check', progress }),
    }),
});

export const prepareCheck = defineMethod({
  name: 'prepareCheck',
  params: { lesson: milestone },
  run(lab, { lesson }) {
    lab.feature(PreparedCheck).prepare(lesson);
    return null;
  },
});

export const referenceFigures = defineMethod({
  name: 'referenceFigures',
  params: { lesson: milestone },
  run: (_lab, { lesson }) => loadMilestones().referenceFigures(lesson),
});
