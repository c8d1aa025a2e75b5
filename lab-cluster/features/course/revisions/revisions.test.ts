// Tests which edits make a new revision, and how the field `earlier` is read.
import { expect, test } from 'vitest';
import { lessonOf } from '../../../testing/course/course.ts';
import { earlierEditions } from '../read-lesson.ts';

const TEXT = `title: Jobs
tasks:
  - title: Fail
    goals:
      - { title: It failed, all: [{ object: job/a, has: { status: { failed: 1 } }, wanted: a failure }, { object: job/b }] }
`;

test.each([
  ['It failed', 'Other words', true],
  ['a failure', 'other words', true],
  ['It failed', 'It failed, points: 1', true],
  ['title: Fail', 'text: More\n    title: Other', true],
  ['It failed', 'It failed, points: 2', false],
  ['failed: 1', 'failed: 2', false],
  ['all:', 'any:', false],
  ['title: Jobs', 'title: Jobs\nkind: drill', false],
])('replacing %j with %j keeps the revision: %s', (from, to, isSame) => {
  expect(lessonOf(TEXT.replace(from, to)).revision === lessonOf(TEXT).revision).toBe(isSame);
});

test('each entry of `earlier` changes the one before it', () => {
  const earlier = 'earlier:\n  may:\n    tasks[0].goals[0].all[1]: null\n  april:\n    tasks[0].goals[0].points: 2\n';
  const may = TEXT.replace(', { object: job/b }', '');
  expect(earlierEditions({ 'lesson.yaml': TEXT + earlier })).toEqual([
    { name: 'may', lesson: lessonOf(may) },
    { name: 'april', lesson: lessonOf(may.replace('It failed', 'It failed, points: 2')) },
  ]);
});

test.each([
  ['[may]', 'earlier: must be a map from at most 20 names'],
  ['{ may: 1 }', 'earlier: must be a map'],
  ['{ may: { tasks.1.title: a } }', 'earlier: the file has no tasks.1.title'],
  ['{ may: { tasks.99999999: a } }', 'earlier: the file has no tasks.99999999'],
  ['{ may: { start: null } }', 'earlier: the file has no start'],
  ['{ may: { earlier: {} } }', 'earlier: the file has no earlier'],
  ['{ may: { tasks.0.title: null } }', 'earlier.may: tasks[0].title: is required'],
])('rejects earlier: %s', (earlier, problem) => {
  expect(() => lessonOf(`${TEXT}earlier: ${earlier}`)).toThrow(problem);
});
