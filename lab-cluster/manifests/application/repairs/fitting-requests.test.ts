// Tests the search for the largest request with which a rollout can finish.
import { expect, test } from 'vitest';
import { largestRequests, type NodeRoom } from './fitting-requests.ts';

const GIB = 1024 ** 3 * 1000;

/** A node with this many free CPUs, on which old pods request the others. */
const node = (free: number, ...old: readonly number[]): NodeRoom => ({
  free: { cpu: free * 1000, memory: 8 * GIB },
  oldPods: old.map((cpus) => ({ cpu: cpus * 1000 })),
});

test.each([
  ['a single pod may take the emptiest node', [node(1), node(3)], 1, 0, 3],
  ['replicas share the nodes', [node(4), node(2)], 3, 0, 2],
  ['the last new pod starts while one old pod still runs', [node(4, 1, 1)], 2, 0, 1.5],
  ['the first new pod starts while all old pods still run', [node(4, 1.75, 1.75)], 2, 0, 0.5],
  ['with maxUnavailable 1, an old pod stops first', [node(4, 1, 1)], 2, 1, 2],
  ['the largest old pod may be the last to stop', [node(6, 1, 3)], 2, 0, 1.5],
  ['the last old pod may stay on either node', [node(4, 1), node(4, 1)], 2, 0, 3],
  ['a request is rounded down to 50m', [node(1)], 3, 0, 0.3],
  ['no request helps on a full node', [node(2, 1, 1)], 2, 0, undefined],
  ['no request helps without a node', [], 1, 0, undefined],
])('%s', (_, nodes, replicas, unavailable, cpus) => {
  const found = largestRequests({ nodes, replicas, unavailable }, { cpu: 64_000 }, (amounts) => amounts);
  expect(found).toEqual(cpus && { cpu: cpus * 1000 });
});

test('a lower CPU request does not help if the memory suffices for too few pods', () => {
  const rollout = { nodes: [node(4)], replicas: 2, unavailable: 0 };
  expect(largestRequests(rollout, { cpu: 3000 }, (amounts) => ({ ...amounts, memory: 5 * GIB }))).toBeUndefined();
});

test('lowers CPU and memory together, but raises neither', () => {
  const rollout = { nodes: [node(4)], replicas: 2, unavailable: 0 };
  expect(largestRequests(rollout, { cpu: 1010, memory: 9 * GIB }, (amounts) => amounts)).toEqual({
    cpu: 1010,
    memory: 4 * GIB,
  });
});

test('does not lower a request for devices', () => {
  const rollout = { nodes: [{ free: { 'example.com/gpu': 1000 }, oldPods: [] }], replicas: 1, unavailable: 0 };
  expect(largestRequests(rollout, { 'example.com/gpu': 2000 }, (amounts) => amounts)).toBeUndefined();
});
