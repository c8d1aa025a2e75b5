// The real course, a teacher's course, and learners at several points of them, for the tests of Home.
import { courseIndexOf, findStep, stepsIn } from '../../lab-cluster/features/paths/course-index.ts';
import type { Attempt, Learner, StepResult } from '../../lab-cluster/features/paths/course-types.ts';
import { courseIndex, examIndex, pathIndex } from '../../scripts/lib/course-index.mjs';

const tasks = examIndex();
export const wholeCourse = courseIndexOf({ entries: courseIndex(), tasks, paths: pathIndex() });

export const teachersCourse = courseIndexOf({
  entries: ['Pods & <b>nodes</b>', 'Jobs'].map((title, index) => ({
    id: `workspace/my course/${index + 1}-week`,
    kind: 'lesson',
    title,
    summary: '',
    chapter: '',
    exams: [],
    minutes: 5,
    taskTitles: ['Create it', 'Delete it'],
  })),
  tasks,
  paths: [],
});

export const newLearner: Learner = { records: {}, attempts: [] };

/** Has done all steps of the path before `step`, or else the whole path. */
export function learnerBefore(path: string, step = ''): Learner {
  const ids = stepsIn(wholeCourse.paths.find(({ name }) => name === path)?.stages ?? []);
  const done = ids
    .slice(0, step === '' ? undefined : ids.indexOf(step))
    .flatMap((id) => findStep(wholeCourse, id)?.recordId ?? []);
  return {
    path,
    attempts: [],
    records: Object.fromEntries(done.map((id) => [id, { isFinished: true, task: 0, doneTasks: [] }])),
  };
}

function resultOf(step: string, reached: number): StepResult {
  const goals = [0, 1].map((goal) => ({ title: `Goal ${goal}`, points: 3, isMet: goal < reached }));
  return { step, points: 3 * reached, maxPoints: 6, goals, hints: 0, usedSolution: false };
}

/** Its first task is half solved. */
function examOf(daysAgo: number, solved: number): Attempt {
  const first = 'task/ingress-to-gateway';
  const pool = wholeCourse.steps.filter(({ id, kind, domains }) => kind === 'task' && 'CKA' in domains && id !== first);
  const others = pool.filter((_, index) => index % 6 === daysAgo % 6).slice(0, 15);
  const results = [resultOf(first, 1), ...others.map(({ id }, index) => resultOf(id, index < solved ? 2 : 0))];
  const percent = Math.floor((100 * (solved + 0.5)) / 16);
  return {
    id: `exam-${daysAgo}`,
    atMs: Date.now() - daysAgo * 86_400_000,
    seed: 1,
    exam: { name: 'CKA', percent, isPassed: percent >= 66 },
    results,
  };
}

export const candidate: Learner = {
  ...learnerBefore('cka', 'lesson/network-policy'),
  stopped: { step: 'lesson/network-policy', task: 2 },
  attempts: [examOf(20, 5), examOf(9, 8), examOf(1, 11)],
};
