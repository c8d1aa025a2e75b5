// Tests the problems that the reader finds in the file of a path, and in the fields of lessons that paths use.
import { expect, test } from 'vitest';
import { lessonFrom } from '../../testing/course/lesson-from.ts';
import { readPath } from './read-path.ts';

const steps = ['lesson/services', 'lesson/workspace/class/01-own', 'drill/disk', 'task/claim'];
const withRows = (rows: string): string => `title: Week\nstages:\n  - { title: One, rows: [${rows}] }\n`;

test('reads a file as Windows saves it', () => {
  const text = `\uFEFF${withRows('{ lesson: own, task: claim }')}exam: CKA\n`.replaceAll('\n', '\r\n');
  const stages = [{ title: 'One', rows: [{ lesson: 'own', task: 'claim' }] }];
  expect(readPath('week-1.path.yaml', text, steps)).toEqual({
    path: { name: 'week-1', title: 'Week', exam: 'cka', stages },
  });
});

test.each([
  ['stages[0].rows[0].lesson: there is no lesson "servics"; did you mean "services"?', withRows('{ lesson: servics }')],
  ['stages[0].rows[0].lesson: there is no lesson "01-own"; did you mean "own"?', withRows('{ lesson: 01-own }')],
  ['stages[0].rows[0].lesson: there is no lesson "disk"; did you mean "drill: disk"?', withRows('{ lesson: disk }')],
  ['stages[0].rows[1].task: "claim" is already in this path', withRows('{ task: claim }, { task: claim }')],
  ['stages[0].rows[0].lesson: a row needs a lesson, a drill or a task', withRows('{}')],
  ['stages[0].rows: must have 1 to 50 rows', withRows('')],
  ['exam: must be one of cka, ckad, not "cks"', `${withRows('{ drill: disk }')}exam: cks`],
  ['stages: must have 1 to 30 stages', 'title: Week'],
  ['a path may have at most 100 KB', '#'.repeat(100_001)],
])('a path gets the problem %s', (problem, text) =>
  expect(readPath('week.path.yaml', text, steps)).toEqual({ problems: [problem] }),
);

const task = { goals: [{ title: 'G', object: 'pods' }] };

test.each([
  ['tasks[0].optional: the first task cannot be optional', { tasks: [{ ...task, optional: true }] }],
  [
    'tasks[1].optional: optional tasks must come after all required tasks',
    { tasks: [task, { ...task, optional: true }, task] },
  ],
  ['docs.url: must begin with https://', { tasks: [task], docs: { title: 'D', url: 'kubernetes.io/docs' } }],
  ['lesson: only a drill can name', { tasks: [task], lesson: 'dns' }],
])('a lesson gets the problem %s', (problem, fields) => expect(() => lessonFrom(fields)).toThrow(problem));
