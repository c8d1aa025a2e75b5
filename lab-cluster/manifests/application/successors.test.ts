// Tests which container of a new version replaces an old one.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Workload, workloadOf } from './workload.ts';
import { containerSuccessors } from './successors.ts';

/** Each container is `name=image`. */
function podWith(text: string): Workload {
  const containers = text.split(' ').map((each) => ({ name: each.split('=')[0], image: each.split('=')[1] }));
  return workloadOf({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: { containers },
  } as unknown as KubeObject) as Workload;
}

test.each([
  ['app=a:1', 'backup=a:1 app=b:1', ['app>app']],
  ['app=a:1', 'web=b:1', ['app>web']],
  ['app=host:5000/a:1', 'backup=host:5000/b:1 web=host:5000/a:2', ['app>web']],
  ['app=a:1', 'web=a:2 backup=a:2', []],
  ['app=a:1 side=b:1', 'web=c:1', []],
  ['app=a:1 backup=a:1', 'backup=a:1', ['backup>backup']],
])('the containers %s and %s form the pairs %j', (old, next, expected) => {
  const pairs = [...containerSuccessors(podWith(old), podWith(next))];
  expect(pairs.map((pair) => pair.map(({ container }) => container.name).join('>'))).toEqual(expected);
});
