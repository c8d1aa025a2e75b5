// Tests how endpoints are distributed over slices.
import { expect, test } from 'vitest';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { planSlices } from './endpointslice-plan.ts';

type Range = readonly [from: number, until: number];

const ports = [{ name: '', port: 80, protocol: 'TCP' }] as const;
const endpointsOf = ([from, until]: Range) =>
  Array.from({ length: until - from }, (_, index) => ({ addresses: [`ip-${from + index}`] }));
const slice = (name: string, endpoints: object[], own: readonly object[] = ports) =>
  ({ metadata: { name }, ports: own, endpoints }) as unknown as EndpointSlice;

function planned(
  existing: EndpointSlice[],
  endpoints: { addresses: string[] }[],
  hints: 'keep' | 'replace' = 'replace',
): string {
  const { create, update, remove } = planSlices(existing, endpoints.length === 0 ? [] : [{ ports, endpoints }], {
    isStale: () => false,
    hints,
  });
  return [
    ...create.map((each) => `create ${each.endpoints.length}`),
    ...update.map((each) => `update ${each.metadata.name} ${each.endpoints.length}`),
    ...remove.map((each) => `remove ${each.metadata.name}`),
  ].join(', ');
}

test.each<[string, Record<string, Range>, Range, string]>([
  ['new endpoints fill slices of 100', {}, [0, 250], 'create 100, create 100, create 50'],
  ['correct slices stay', { a: [0, 100], b: [100, 120] }, [0, 120], ''],
  ['a slice that changes anyway is filled first', { a: [0, 50], b: [50, 140] }, [1, 145], 'update a 54'],
  ['otherwise the fullest slice with room gets all', { a: [0, 50], b: [50, 140] }, [0, 150], 'update b 100'],
  ['a slice without room for all gets none', { a: [0, 95] }, [0, 101], 'create 6'],
  ['an emptied slice is removed', { a: [0, 100], b: [100, 120] }, [0, 100], 'remove b'],
  ['an emptied slice is reused for new endpoints', { a: [0, 10] }, [10, 30], 'update a 20'],
  ['a Service without endpoints gets an empty slice', {}, [0, 0], 'create 0'],
  ['the last slice stays as an empty one', { a: [0, 1], b: [1, 2] }, [0, 0], 'update a 0, remove b'],
])('%s', (_, existing, wanted, expected) => {
  const slices = Object.entries(existing).map(([name, range]) => slice(name, endpointsOf(range)));
  expect(planned(slices, endpointsOf(wanted))).toBe(expected);
});

test('an empty slice without ports needs no write', () => {
  expect(planned([slice('a', [], [])], [])).toBe('');
});

test.each([
  { addresses: ['other'] },
  { conditions: { ready: true } },
  { conditions: { serving: true } },
  { conditions: { terminating: true } },
  { nodeName: 'n' },
  { zone: 'z' },
  { hostname: 'h' },
  { hints: { forZones: [{ name: 'z' }] } },
])('an endpoint that differs by %j is written, unless only its hints differ and these are kept', (change) => {
  const endpoint = { addresses: ['ip'], targetRef: { uid: 'u' } };
  const existing = [slice('a', [{ ...endpoint, ...change }])];
  expect([planned(existing, [endpoint]), planned(existing, [endpoint], 'keep')]).toEqual([
    'update a 1',
    'hints' in change ? '' : 'update a 1',
  ]);
});
