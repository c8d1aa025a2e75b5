// Tests what a milestone or a lesson gets from the one that it continues.
import { expect, test } from 'vitest';
import { continuedFolder, joinedWith } from '../paths/milestone-chain.ts';
import { readLesson } from './read-lesson.ts';

const milestone = (fields: string) => ({
  'lesson.yaml': `title: T\n${fields}\ntasks: [{ title: T, goals: [{ title: G, object: pod/a }] }]`,
});
const first = { ...milestone('project: shop'), 'files/a': '', 'files/source': 'code', 'solution/a': 'pod' };
const second = milestone('project: shop\ncontinues: one');

test('a milestone starts with the solution before it, and an empty file of its solution removes one', () => {
  const read = readLesson(
    joinedWith({ ...second, 'files/b': '', 'solution/a': '\n', 'solution/b': 'deployment' }, first),
  );
  const { files, project } = 'lesson' in read ? read.lesson : expect.unreachable(read.problems.join());
  expect(files).toEqual({ a: 'pod', b: '', source: 'code' });
  expect([project?.number, project?.added, project?.solved]).toEqual([
    2,
    { b: '' },
    { b: 'deployment', source: 'code' },
  ]);
});

test('a lesson without a project gets the cluster and the files of the one that it continues', () => {
  const before = { ...milestone('cluster: { preset: bare }'), 'files/a': 'old', 'files/b': 'kept' };
  const read = readLesson(joinedWith({ ...milestone('continues: one'), 'files/a': 'new' }, before));
  expect(read).toMatchObject({
    lesson: { cluster: { preset: 'bare' }, files: { a: 'new', b: 'kept' }, continues: { files: { a: 'old' } } },
  });
});

test.each([
  ['must name the folder of an earlier lesson', second],
  ['needs `project` beside it', joinedWith(milestone('continues: one'), first)],
  ['cluster: must be left out', joinedWith(milestone('continues: one\ncluster: { workers: 1 }'), milestone(''))],
  ['must be a short name', milestone('project: ../shop')],
  ['cannot be a drill', milestone('project: shop\nkind: drill')],
  ['one must have `project: shop` too', joinedWith(second, milestone('project: other'))],
  ['one/lesson.yaml: minutes', joinedWith(second, milestone('project: shop\nminutes: 0'))],
  ['the learner already has source', joinedWith({ ...second, 'files/source': 'other' }, first)],
])('reports: %s', (problem, folder) => {
  expect(readLesson(folder)).toEqual({ problems: [expect.stringContaining(problem)] });
});

test('only a neighbouring folder is joined', () => {
  const named = ['01-café', '"a b" # c\r', '..', '../a', 'a/b'].map((name) =>
    continuedFolder(milestone(`continues: ${name}`)),
  );
  expect(named).toEqual(['01-café', 'a b', undefined, undefined, undefined]);
});
