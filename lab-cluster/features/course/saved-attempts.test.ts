// Tests that saved attempts outlast changes to the hints of a lesson.
import { expect, test } from 'vitest';
import { lessonFrom } from '../../testing/course/lesson-from.ts';
import type { Mark } from './check.ts';
import { loadAttempts, saveAttempts } from './saved-attempts.ts';

function lessonWith(goal: string, pods: readonly string[]) {
  const hints = [...pods.map((pod) => ({ when: { once: { object: `pod/${pod}` } }, say: pod })), { say: 'One' }, { say: 'Two' }];
  return lessonFrom({ tasks: [{ title: 'Task', text: 'Text', solution: 'true', goals: [{ title: 'Goal', object: goal }], hints }] });
}

const first = lessonWith('pods', ['a', 'b']);
const marks = new Map([[first.tasks[0]?.hints[1]?.when?.fields as object, { eventCount: 0, text: 'seen' } as Mark]]);
const saved = saveAttempts(first, [{ marks, deeds: [], goals: [], hints: [0, 1, 2, 3], answer: undefined, end: undefined }], []);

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

test('attempts do not fit a lesson with another goal', () => {
  expect(loadAttempts(lessonWith('nodes', ['a', 'b']), saved)).toBeUndefined();
});
