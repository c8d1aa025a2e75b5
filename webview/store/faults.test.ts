// Tests how the picture shows a machine that is off, and the pods of a node that is lost.
import { expect, test } from 'vitest';
import type { FaultMark, NodeRow, PodRow } from '../../lab-cluster/index.ts';
import { withFaults } from '../../lab-cluster/explain/view-model/architecture/with-faults.ts';
import { emptyPicture, type Picture, podsOn } from './picture.ts';
import { podWords } from './pods.ts';

const off: FaultMark = {
  id: 1,
  fault: 'switch-off',
  title: '',
  badge: 'off',
  repair: '',
  machines: ['node-1'],
  processes: [],
  beganUs: 0,
  forecast: [],
};

function pictureOf(isReady: boolean): Picture {
  const node = {
    name: 'node-1',
    ready: isReady ? 'True' : 'Unknown',
    state: isReady ? 'Ready' : 'NotReady',
  } as NodeRow;
  const containers: PodRow['containers'] = [{ name: 'c', state: 'ready' }];
  const pod = {
    namespace: 'kube-system',
    node: 'node-1',
    status: 'Running',
    ready: isReady,
    health: isReady ? 'ready' : 'waiting',
    containers,
  };
  return { ...emptyPicture, nodes: [node], podsByNode: new Map([['node-1', [pod as PodRow]]]) };
}

test('shows a machine as off while its Node is still Ready', () => {
  const shown = withFaults(pictureOf(true), [off]);
  expect(shown.nodes).toMatchObject([{ ready: 'Unknown', state: 'off, Ready' }]);
  expect(podsOn(shown, 'node-1').map(podWords)).toEqual(['waiting: its node is off']);
});

test('does not call a pod of the system starting when its node is lost', () => {
  expect(podsOn(withFaults(pictureOf(false), []), 'node-1').map(podWords)).toEqual(['waiting: its node is not ready']);
});

test('does not call the pods of a node lost that only has no network plugin', () => {
  const lost = pictureOf(false);
  const picture = {
    ...lost,
    nodes: lost.nodes.map((node): NodeRow => ({ ...node, ready: 'False', lacksNetwork: true })),
  };
  expect(withFaults(picture, [])).toBe(picture);
});

test('returns the same picture for a healthy cluster, so that nothing renders again', () => {
  const picture = pictureOf(true);
  expect(withFaults(picture, [])).toBe(picture);
});
