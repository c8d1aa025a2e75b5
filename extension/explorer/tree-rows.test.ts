// Tests the ids of the explorer's rows, and the rows of states that a test with a cluster reaches only slowly.
import { expect, test } from 'vitest';
import type { TreeComponent } from './member-rows.ts';
import {
  componentId,
  faultId,
  groupId,
  kindId,
  moreId,
  namespaceId,
  nodeId,
  nodesId,
  objectId,
  parseNodeId,
} from './tree-node.ts';
import { componentRow, controlPlaneRow, markedAsAssumed, namespaceRow, podRow, withFaults } from './tree-rows.ts';

const role = { plural: 'clusterroles', name: 'system:node' };
const pod = { plural: 'pods', namespace: 'shop', name: 'web-1-abc' };

test.each([
  [nodesId, { type: 'section', section: 'nodes' }],
  [faultId(3), { type: 'fault', name: '3' }],
  [componentId('kubelet/node-1'), { type: 'component', name: 'kubelet/node-1' }],
  [nodeId('node-1'), { type: 'node', name: 'node-1' }],
  [namespaceId('shop'), { type: 'namespace', name: 'shop' }],
  [kindId('clusterroles'), { type: 'kind', plural: 'clusterroles' }],
  [groupId('shop', 'access'), { type: 'group', namespace: 'shop', group: 'access' }],
  [objectId(role), { type: 'object', ref: role, below: '' }],
  [objectId(pod, 'node-1'), { type: 'object', ref: pod, below: 'node-1' }],
  [moreId(nodeId('node-1')), { type: 'more', below: 'node:node-1' }],
  ['object::', undefined],
  ['kube-scheduler', undefined],
])('the id %s names %j', (id, expected) => {
  expect(parseNodeId(id)).toEqual(expected);
});

const component = (fields: Partial<TreeComponent>): TreeComponent =>
  ({
    name: 'etcd-0',
    host: 'control-plane',
    up: true,
    restarts: 0,
    watches: [],
    controllers: [],
    ...fields,
  }) as TreeComponent;
const member = { text: 'leader', takesPart: true, hasQuorum: true };

test.each<[Partial<TreeComponent>, string, string]>([
  [{ restarts: 1 }, '1 restart', 'ok'],
  [{ restarts: 2, up: false }, 'down', 'bad'],
  [{ member, restarts: 2 }, 'leader, 2 restarts', 'ok'],
  [{ member: { ...member, takesPart: false } }, 'leader', 'bad'],
  [{ name: 'kube-apiserver/control-plane', standing: 'not ready' }, 'control-plane, not ready', 'bad'],
])('a component with %j says "%s"', (fields, description, health) => {
  expect(componentRow(component(fields))).toMatchObject({
    description,
    health,
    tooltip: `${fields.name ?? 'etcd-0'} on control-plane`,
  });
});

test('the control plane has no quorum if one member says so', () => {
  const row = controlPlaneRow([
    component({ name: 'kube-scheduler' }),
    component({ member: { ...member, hasQuorum: false } }),
  ]);
  expect([row.description, row.health, row.context]).toEqual(['no quorum', 'bad', 'section']);
});

test('a row begins with the faults of its process, except a kill', () => {
  const row = componentRow(component({}));
  const fault = (name: string, process: string): never =>
    ({ fault: name, badge: `${name}d`, machines: [], processes: [process] }) as never;
  expect(withFaults(row, 'etcd-0', [fault('kill', 'etcd-0'), fault('pause', 'etcd-1')])).toEqual(row);
  expect(withFaults(row, 'etcd-0', [fault('pause', 'etcd-0')])).toEqual({
    ...row,
    description: 'paused',
    health: 'busy',
  });
});

test.each([
  ['Active', 'none', 'empty'],
  ['Active', 'open', ''],
  ['Terminating', 'none', 'stopping'],
] as const)('a namespace that is %s and opens as %s says "%s"', (phase, open, description) => {
  expect(
    namespaceRow({ kind: 'Namespace', metadata: { name: 'shop' }, status: { phase } } as never, open).description,
  ).toBe(description);
});

test.each([
  ['ReplicaSet', 'web-1', '…-abc'],
  ['ReplicaSet', 'other', 'web-1-abc'],
  ['Job', 'web-1', 'web-1-abc'],
])('a pod below the %s %s has the label %s', (kind, name, label) => {
  const metadata = { name: pod.name, ownerReferences: [{ kind, name, controller: true }] };
  expect(podRow({ kind: 'Pod', metadata } as never, pod, undefined, '', 0).label).toBe(label);
});

test('marks an assumed state at its start, where a narrow side bar still shows the sign', () => {
  expect(markedAsAssumed({ ...controlPlaneRow([]), description: '1/1' }).description).toBe('≈ 1/1, assumed');
});
