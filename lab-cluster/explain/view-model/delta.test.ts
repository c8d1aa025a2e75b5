// Tests that a delta has each part of the picture that has changed, and no other.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { plainNode, plainObject, plainPod } from '../../testing/fixtures/plain-objects.ts';
import { createPictureDiffer, isEmptyDelta } from './delta.ts';
import { emptyLoad, nodeRow } from './node-row.ts';
import type { ClusterPicture } from './picture-types.ts';
import { podRow } from './pod-row.ts';
import { serviceRow } from './service-row.ts';

const rowOf = (node: KubeNode) => nodeRow(node, emptyLoad());
const nodes = [rowOf(plainNode('a')), rowOf(plainNode('b'))];
const service = plainObject<Service>('Service', 's', { status: { loadBalancer: {} } });

/** Each call creates the rows of components, members and faults anew, as a cluster does. */
function picture({
  component = {},
  member = {},
  status = {},
  fault = {},
  rest = {},
}: Readonly<Record<string, object>> = {}): ClusterPicture {
  return {
    ...{ revision: 1, timeUs: 0, namespaces: ['default'], nodes, pods: [], loops: [], services: [] },
    components: [
      {
        name: 'c',
        host: 'h',
        up: true,
        restarts: 0,
        watches: ['pods'],
        controllers: [{ name: 'a', watches: [] }],
        ...component,
      },
    ],
    etcd: [{ name: 'e', host: 'h', role: 'leader', term: 1, index: 1, log: [true], ...member }],
    etcdStatus: { voters: 1, quorum: 1, available: 1, alarms: [], ...status },
    faults: [
      {
        id: 1,
        fault: '',
        title: '',
        badge: '',
        repair: '',
        machines: [],
        processes: [],
        beganUs: 0,
        forecast: [],
        ...fault,
      },
    ],
    ...rest,
  };
}

const changes = (part: string, field: string, all: Readonly<Record<string, unknown>>) =>
  Object.entries(all).map(([name, value]) => [{ [part]: { [name]: value } }, [field || name]] as const);

test.each<readonly [Readonly<Record<string, object>>, readonly string[]]>([
  [{}, []],
  ...changes('component', 'components', {
    name: 'd',
    host: 'i',
    up: false,
    restarts: 1,
    standing: 'leader',
    watches: ['nodes'],
    controllers: [],
  }),
  ...changes('component', 'components', { controllers: [{ name: 'b', watches: [] }] }),
  ...changes('component', 'components', { controllers: [{ name: 'a', watches: ['pods'] }] }),
  ...changes('member', 'etcd', { name: 'f', role: 'down', term: 2, index: 2, absence: 'paused', log: [false] }),
  ...changes('status', 'etcdStatus', { voters: 3, available: 0, alarms: ['NOSPACE'] }),
  ...changes('fault', 'faults', { id: 2 }),
  ...changes('rest', '', { namespaces: [], loops: [{}], services: [serviceRow(service, 0)], faults: undefined }),
  [{ rest: { nodes: [rowOf(plainNode('c')), nodes[1]] } }, ['nodes', 'nodesGone']],
])('change %# sends its part once', (change, fields) => {
  const differ = createPictureDiffer();
  differ.next(picture());
  const { revision: _, timeUs: __, reset, ...delta } = differ.next(picture(change));
  expect([reset, ...Object.keys(delta)]).toEqual([false, ...fields]);
  expect(isEmptyDelta(differ.next(picture(change)))).toBe(true);
});

test('the row of an unchanged object stays the same value until its other inputs change', () => {
  const [node, pod] = [plainNode('n'), plainPod('p')];
  const probe = { message: 'failed', at: '2026-01-01T00:00:00Z' };
  const rows = [
    ...[{}, { cpuMilli: 1 }, { cpuMilli: 1, memoryBytes: 1 }, { cpuMilli: 1, memoryBytes: 1, pods: 1 }].map(
      (load) => () => nodeRow(node, { ...emptyLoad(), ...load }),
    ),
    ...[0, 1].map((ready) => () => serviceRow(service, ready)),
    ...[
      () => podRow(pod, 'a'),
      () => podRow(pod, 'b'),
      () => podRow(pod, 'b', probe),
      () => podRow(pod, 'b', probe, 'old'),
    ],
  ].map((row) => new Set([row(), row()]));
  expect(rows.filter(({ size }) => size !== 1)).toEqual([]);
  expect(new Set(rows.flatMap((each) => [...each])).size).toBe(rows.length);
});
