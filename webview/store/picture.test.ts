// Tests how changes of the picture are applied: the order of nodes and pods, and which lists stay identical.
import { expect, test } from 'vitest';
import type { PictureDelta, PodRow } from '../../lab-cluster/index.ts';
import { node, pod } from '../dev/rows.ts';
import { pictureWith, small } from '../testing/pictures.ts';
import { applyDelta, type Picture, podsOn } from './picture.ts';
import { compareNames } from '../../lab-cluster/explain/view-model/row-order.ts';

const change = (picture: Picture, part: Partial<PictureDelta>) =>
  applyDelta(picture, { revision: 500, timeUs: 0, reset: false, ...part });
const names = (picture: Picture, on: string) => podsOn(picture, on).map(({ name }) => name);

test('nodes come and go, sorted by name with numbers in numerical order', () => {
  const before = pictureWith();
  const nodes = (part: Partial<PictureDelta>) => change(before, part).nodes.map(({ name }) => name);
  expect([nodes({ nodesGone: ['uid-node-1'] }), nodes({ nodes: [node('node-10', 0, 0), node('main', 0, 0)] })]).toEqual(
    [['node-2'], ['main', 'node-1', 'node-2', 'node-10']],
  );
  const same = change(before, {});
  expect([same.nodes === before.nodes, same.pods === before.pods]).toEqual([true, true]);
  expect(['b', 'a1', 'a01', 'a', 'a0'].sort(compareNames)).toEqual(['a', 'a0', 'a01', 'a1', 'b']);
});

test('a pod that gets a node leaves the list of those without one', () => {
  const before = pictureWith({ pods: [pod('a', '')] });
  const bound = change(before, { pods: [pod('a', 'node-1')], podsGone: ['unknown'] });
  expect([names(bound, ''), names(bound, 'node-1')]).toEqual([[], ['a']]);
});

test('the pods of users come first, by namespace, workload and name, and a healthy kube-proxy has no row', () => {
  const proxy = { namespace: 'kube-system', workload: 'daemonsets/kube-system/kube-proxy' };
  const pods = [
    pod('healthy', 'node-1', proxy),
    pod('starting', 'node-1', { ...proxy, dots: ['waiting'] }),
    pod('a', 'node-1', { namespace: 'zoo' }),
    pod('c', 'node-1', { workload: 'y' }),
    pod('b', 'node-1', { workload: 'y' }),
    pod('d', 'node-1', { workload: 'x' }),
  ];
  expect(names(pictureWith({ pods }), 'node-1')).toEqual(['d', 'b', 'c', 'a', 'starting']);
});

const dots = (...states: readonly PodRow['containers'][number]['state'][]) => ({
  containers: states.map((state) => ({ name: '', state })),
});

test.each<[Partial<PodRow>, boolean]>([
  [{}, true],
  [{ uid: 'other' }, false],
  [{ status: 'Error' }, false],
  [{ ready: false }, false],
  [{ terminating: true }, false],
  [{ restarts: 1 }, false],
  [{ ip: '10.244.0.1' }, false],
  [{ version: 'old' }, false],
  [{ reason: 'evicted' }, false],
  [dots('ready'), false],
  [dots('ready', 'ended'), false],
  [{ node: 'node-2' }, false],
])('after a whole picture in which a pod has %j, the list of its node is identical: %s', (part, isIdentical) => {
  const pods = [pod('a', 'node-1'), pod('b', 'node-1', dots('ready', 'ready'))];
  const before = pictureWith({ pods });
  const next = applyDelta(before, {
    ...small,
    reset: true,
    pods: pods.map((row) => ({ ...row, ...(row.name === 'b' && part) })),
  });
  expect(podsOn(next, 'node-1') === podsOn(before, 'node-1')).toBe(isIdentical);
});
