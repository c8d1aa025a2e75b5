// Tests how topology hints spread endpoints over zones of different size.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Endpoint } from '../../../api/discovery/endpoint-slice/types.ts';
import { addTopologyHints, type CountByZone, isOverloaded, zoneShares } from './topology-hints.ts';

const node = (zone: string | undefined, cpu: string, ready = 'True'): KubeNode =>
  ({
    metadata: { name: 'n', labels: zone === undefined ? {} : { 'topology.kubernetes.io/zone': zone } },
    status: { allocatable: { cpu }, conditions: [{ type: 'Ready', status: ready }] },
  }) as unknown as KubeNode;

const inZones = (zones: string): readonly Endpoint[] =>
  zones.split('').map((zone, index) => ({ addresses: [`10.0.0.${index}`], conditions: { ready: true }, zone }));

function serve(zones: string, shares: CountByZone | undefined): string {
  const create = [{ ports: [], endpoints: inZones(zones) }];
  const { plan, result } = addTopologyHints({ create, update: [], remove: [] }, [], shares);
  if (typeof result === 'string') return result;
  return (plan.create[0]?.endpoints ?? []).map(({ hints }) => hints?.forZones?.[0]?.name).join('');
}

test('shares follow the CPUs of ready nodes, and need two zones and a zone on each node', () => {
  expect(zoneShares([node('a', '4'), node('b', '2'), node('b', '2'), node('b', '8', 'False')])).toEqual(
    new Map([
      ['a', 0.5],
      ['b', 0.5],
    ]),
  );
  expect(zoneShares([node('a', '4')])).toBeUndefined();
  expect(zoneShares([node('a', '4'), node('b', '4'), node(undefined, '4')])).toBeUndefined();
});

test('a zone with too many endpoints gives some to a zone with too few', () => {
  const even = zoneShares([node('a', '4'), node('b', '4')]);
  expect(serve('aabb', even)).toBe('aabb');
  expect(serve('aaaa', even)).toBe('bbaa');
  expect(serve('aaab', even)).toBe('baab');
  const large = zoneShares([node('a', '12'), node('b', '4')]);
  expect(serve('aaabbb', large)).toBe('aaaabb');
});

test('there are no hints with too few endpoints, or if a zone would get too much traffic', () => {
  const even = zoneShares([node('a', '4'), node('b', '4')]);
  expect(serve('a', even)).toBe('Insufficient number of endpoints (1 endpoints, 2 zones)');
  expect(serve('aab', even)).toBe(
    'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (3 endpoints, 2 zones)',
  );
  expect(serve('ab', undefined)).toMatch(/^Insufficient Node information/);
  const counts = new Map([
    ['a', 3],
    ['b', 1],
  ]);
  expect([isOverloaded(counts, even), isOverloaded(new Map(), even)]).toEqual([true, false]);
});
