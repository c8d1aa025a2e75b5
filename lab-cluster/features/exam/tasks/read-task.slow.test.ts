// Tests how the file of an exam task is read, and how its values are drawn.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type ExamTask, readTask } from './read-task.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import { createSitting, ExamRun } from '../exam-run.ts';

const BASE = {
  title: 'T',
  items: ['cka/rbac'],
  lesson: 'rbac',
  text: 't',
  solution: 's',
  explanation: 'e',
  goals: [{ title: 'g', run: 'true' }],
};

function taskOf(fields: object, seed: number): ExamTask {
  const read = readTask('name', stringify({ ...BASE, ...fields }), seed);
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  return read.task;
}

function textsOf(values: object, text: string): readonly string[] {
  return [...new Set(Array.from({ length: 30 }, (_, seed) => taskOf({ values, text }, seed).text))].sort();
}

test('a range gives each of its numbers, and values with the same choices differ', () => {
  expect(textsOf({ a: '2..4' }, 'n<a>')).toEqual(['n2', 'n3', 'n4']);
  expect(textsOf({ a: ['x', 'y'], b: ['x', 'y'] }, '<a><b>')).toEqual(['xy', 'yx']);
});

test('the fields of a drawn map belong together, and what kubectl prints in angle brackets stays', () => {
  const size = [1, 2].map((cpu) => ({ cpu, memory: `${cpu}Gi` }));
  expect(textsOf({ size }, '<size.cpu> <size.memory> <none>')).toEqual(['1 1Gi <none>', '2 2Gi <none>']);
});

test('a seed always gives the same task', () => {
  const fields = { values: { a: 'namespace', b: 'token' }, text: '<a> <b>' };
  expect(taskOf(fields, 5).text).toMatch(/^[a-z]+ [a-z\d]{8}$/);
  expect(taskOf(fields, 5)).toEqual(taskOf(fields, 5));
  expect(taskOf(fields, 6).text).not.toBe(taskOf(fields, 5).text);
});

test.each([
  [{ text: '<app>' }, 'values: <app> is used, but has no entry'],
  [
    { values: { a: ['x'], b: ['x'] } },
    'values.b: must be namespace, app, person, colour, token, a range such as 2..5, or a list with enough choices',
  ],
  [{ values: { a: 'app' }, title: '<a>' }, 'title: must have no values, because lists show it without a seed'],
  [{ items: ['cka/rbca'] }, 'items: no curriculum has cka/rbca; did you mean cka/rbac?'],
  [{ goals: [{ title: 'g', points: 0, run: 'true' }] }, 'goals: must have at least one goal with points'],
  [{ goals: [{ title: 'g', file: 'answer.txt' }] }, 'goals[0].file: must be an absolute path'],
  [{ goals: [{ title: 'g', printed: 'x' }] }, 'goals[0].printed: unknown field'],
])('%j is rejected', (fields, problem) => {
  expect(() => taskOf(fields, 1)).toThrow(problem);
});

test.each([
  [undefined, undefined],
  [1.36, '1.36'],
  ['latest', NEWEST_RELEASE.minor],
])('the version %s is read as %s', (kubernetes, read) => {
  expect(taskOf({ cluster: { kubernetes } }, 1).cluster).toEqual({ preset: 'kubeadm', workers: 2, kubernetes: read });
});

test.each([
  [{ kubernetes: 1.33 }, 'cluster.kubernetes: must be one of 1.34, 1.35'],
  [{ featureGates: ['ImageVolume'] }, 'must be a map from names to true or false'],
  [{ featureGates: { EventedPLEG: true } }, 'EventedPLEG is not simulated'],
])('rejects the cluster %j', (cluster, problem) => {
  expect(() => taskOf({ cluster }, 1)).toThrow(problem);
});

test('a sitting keeps what latest meant at its start', () => {
  const file = stringify({ ...BASE, cluster: { kubernetes: 'latest', preset: 'managed', workers: 1 } });
  const nowMs = Date.UTC(2026, 5);
  const sitting = createSitting({ seed: 1, tasks: [{ name: 'a', file }] }, nowMs);
  expect(sitting.tasks[0]?.kubernetes).toBe(NEWEST_RELEASE.minor);
  const earlier = { ...sitting, tasks: sitting.tasks.map((task) => ({ ...task, kubernetes: '1.35' })) };
  expect(new ExamRun(earlier, { desks: {}, samples: {} }, () => nowMs).desk(0).cluster.parts.store.release.minor).toBe(
    '1.35',
  );
});
