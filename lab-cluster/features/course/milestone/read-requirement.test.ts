// Tests what an author is told about mistakes in requirements.
import { expect, test } from 'vitest';
import { lessonOf } from '../../../testing/course/course.ts';

const rehearsal = { tiers: [{ name: 'site', image: 'nginx' }] };
const taskWith = (step: object): object => ({ title: 'T', goals: [{ title: 'G', rehearse: [step] }] });
const runs = taskWith({ runs: ['site'] });

test.each([
  [{ runs: ['shop'] }, 'rehearsal.tiers has no "shop"'],
  [{ explode: ['site'] }, 'is required, or another step'],
  [{ visit: '/' }, 'is required without rehearsal.entrance'],
  [{ drain: ['site'], lossless: true }, 'needs rehearsal.customer'],
  [{ containers: ['site'], where: '(', wanted: 'it' }, 'is not valid CEL'],
  [{ reserves: { cpu: 1 } }, 'must have `cpu` and `memory`'],
])('rejects the step %j', (step, problem) => {
  expect(() => lessonOf({ project: 'site', rehearsal, tasks: [taskWith(step)] })).toThrow(problem);
});

test('allows requirements only in the last task of a milestone', () => {
  expect(() => lessonOf({ rehearsal, tasks: [runs] })).toThrow('a lesson with `project`');
  expect(() => lessonOf({ project: 'site', rehearsal, tasks: [runs, runs] })).toThrow('only the last task');
});

test('another way to apply the files is another revision', () => {
  const revisionWith = (apply: string): string =>
    lessonOf({ project: 'site', rehearsal: { ...rehearsal, apply }, tasks: [runs] }).revision;
  expect(revisionWith('kubectl apply -k .')).not.toBe(revisionWith('kubectl apply -f .'));
});
