// Tests that saved attempts outlast changes to the hints and goals of a lesson.
import { expect, test } from 'vitest';
import { lessonFrom } from '../../testing/course/lesson-from.ts';
import type { Mark } from './check.ts';
import { loadAttempts, saveAttempts } from './saved-attempts.ts';

function lessonWith(goal: string, pods: readonly string[]) {
  const hints = [
    ...pods.map((pod) => ({ when: { once: { object: `pod/${pod}` } }, say: pod })),
    { say: 'One' },
    { say: 'Two' },
  ];
  return lessonFrom({
    tasks: [{ title: 'Task', text: 'Text', solution: 'true', goals: [{ title: 'Goal', object: goal }], hints }],
  });
}

const first = lessonWith('pods', ['a', 'b']);
const marks = new Map([[first.tasks[0]?.hints[1]?.when?.fields as object, { eventCount: 0, text: 'seen' } as Mark]]);
const saved = saveAttempts(
  first,
  [{ marks, interactions: [], goals: [], hints: [0, 1, 2, 3], answer: undefined, end: undefined }],
  [],
);

test.each([
  ['a b', [0, 1, 2, 3]],
  ['c b a', [2, 1, 3, 4]],
  ['b', [0, 1, 2]],
])('hints and their marks move to their places among %s', (pods, hints) => {
  const lesson = lessonWith('pods', pods.split(' '));
  const [attempt] = loadAttempts(lesson, saved) ?? [];
  const marked = lesson.tasks[0]?.hints.filter(({ when }) => attempt?.marks.has(when?.fields as object));
  expect([attempt?.hints, marked?.map(({ say }) => say)]).toEqual([hints, ['b']]);
});

function lessonOf(...tasks: readonly (readonly object[])[]) {
  const titled = tasks.map((goals) => goals.map((goal) => ({ title: 'Goal', ...goal })));
  return lessonFrom({ tasks: titled.map((goals) => ({ title: 'Task', text: 'Text', solution: 'true', goals })) });
}

const seen = (pod: string, words = {}) => ({ once: { object: `pod/${pod}`, ...words } });
const running = lessonOf([seen('a')], [seen('b'), seen('c')]);
const met = { isMet: true, found: '', isLost: false };
const attempts = running.tasks.map(({ goals }, task) => ({
  marks: new Map(goals.map(({ check }) => [check.fields as object, { eventCount: 0, timeUs: 0, text: 'seen' }])),
  interactions: [],
  goals: goals.map(() => met),
  hints: [],
  answer: undefined,
  end: task === 0 ? ({ status: 'done', at: 0, trace: [] } as const) : undefined,
}));

test.each([
  ['new words', [[seen('a')], [seen('b', { wanted: 'a pod' }), seen('c')]], [true, true]],
  ['changed goals', [[seen('x')], [{ all: [seen('y')] }, seen('c')]], [false, true]],
  ['an appended task', [[seen('a')], [seen('b'), seen('c')], [seen('d')]], [true, true]],
])('after %s, done tasks stay done and only unchanged goals remember', (_, tasks, remembered) => {
  const lesson = lessonOf(...tasks);
  const [done, current] = loadAttempts(lesson, saveAttempts(running, attempts, [])) ?? [];
  expect([done?.end?.status, done?.goals]).toEqual(['done', [met]]);
  expect(lesson.tasks[1]?.goals.map(({ check }) => current?.marks.has(check.fields as object))).toEqual(remembered);
  expect(current?.goals.map(({ isMet }) => isMet)).toEqual(remembered);
});

test.each([
  ['removed', [[seen('a')]]],
  ['inserted', [[seen('new')], [seen('a')], [seen('b'), seen('c')]]],
])('attempts do not fit after a task was %s', (_, tasks) => {
  expect(loadAttempts(lessonOf(...tasks), saveAttempts(running, attempts, []))).toBeUndefined();
});
