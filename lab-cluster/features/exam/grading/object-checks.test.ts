// Tests the checks `unchanged` and `containerOf` and the field `ignore`, as the goals of one task.
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { sit } from '../tasks/check-task.ts';
import { readTask } from '../tasks/read-task.ts';
import type { GoalResult } from './grade-task.ts';

const START = `mkdir base; echo one > base/a; echo pod/web > name
for name in web restarted; do kubectl create deployment $name --image=docker.io/library/nginx --replicas=0 -- /bin/sh -c 'exec sleep 9'; done
for name in gone again; do kubectl create configmap $name; done`;
const WORK = `echo two > base/a
kubectl rollout restart deployment/restarted; kubectl delete configmap gone again; kubectl create configmap again
kubectl create secret generic new
kubectl patch deployment web -p 'spec: { minReadySeconds: 3, template: { spec: {
  volumes: [{ name: a, configMap: { name: a } }, { name: b, emptyDir: {} }],
  containers: [{ name: side, image: redis }, { name: nginx, volumeMounts: [{ name: a, mountPath: /a/ }] }] } } }'`;
const web = 'deployment/web';
const cases: readonly (readonly [object, RegExp])[] = [
  [{ unchanged: 'deployment/restarted' }, /^$/],
  [{ unchanged: web, only: ['nginx.command'] }, /^$/],
  [{ unchanged: web, except: ['template'] }, /^In Deployment web, spec.minReadySeconds changed from nothing to 3/],
  [{ unchanged: 'configmap/gone' }, /^ConfigMap gone was deleted,/],
  [{ unchanged: 'configmap/again' }, /^$/],
  [{ unchanged: 'configmap/again', only: ['uid'] }, /was deleted and created again/],
  [{ unchanged: 'secrets' }, /^Secret new is new/],
  [{ unchanged: '/root/base' }, /^In \/root\/base\/a, line 1 changed from "one" to "two"/],
  [{ unchanged: '/root/name' }, /^$/],
  [{ containerOf: web, image: 'nginx', command: 'sleep 9', mounts: { configMap: { name: 'a' } }, at: '/a' }, /^$/],
  [{ containerOf: web, name: 'proxy' }, /has only side and nginx, but the goal needs a container named proxy/],
  [{ containerOf: web, name: 'side', image: 'nginx' }, /has the image redis/],
  [{ containerOf: web, name: 'nginx', command: 'sleep 90' }, /needs the command "sleep 90"/],
  [{ containerOf: web, name: 'nginx', mounts: { emptyDir: {} } }, /has a mount at \/a\/ of a volume with configMap/],
  [{ containerOf: web, name: 'nginx', mounts: { name: 'a' }, readOnly: true }, /has a writable mount/],
  [{ file: '/root/name', is: 'web', ignore: '^pod/' }, /^$/],
  [{ file: '/root/name', is: 'web', ignore: '^node/' }, /has "pod\/web"/],
];

let results: readonly GoalResult[];
beforeAll(() => {
  const fields = {
    title: 'T',
    items: ['cka/logs'],
    lesson: 'l',
    text: 't',
    solution: 's',
    explanation: 'e',
    cluster: { workers: 1 },
  };
  const read = readTask(
    'name',
    stringify({ ...fields, start: START, goals: cases.map(([goal]) => ({ title: 'g', ...goal })) }),
    1,
  );
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  const candidate = sit(read.task, {});
  candidate.type(WORK);
  results = candidate.grade(0);
});

test.each(cases.map(([goal, found], index) => [goal, found, index] as const))('%j finds %s', (_, found, index) => {
  expect(results[index]?.found).toMatch(found);
});
