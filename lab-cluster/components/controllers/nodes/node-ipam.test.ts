// Tests which range of pod addresses a new node gets.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { rangeText, USUAL } from './node-ipam.ts';

test('the usual ranges begin at 10.244.0.0, and stay distinct and private for more than 5,000 nodes', () => {
  const ranges = Array.from({ length: USUAL.count }, (_, number) => rangeText(USUAL, number));
  expect([ranges[0], ranges[3071], ranges[3072], ranges.at(-1)]).toEqual([
    '10.244.0.0/24',
    '10.255.255.0/24',
    '10.224.0.0/24',
    '10.243.255.0/24',
  ]);
  expect(new Set(ranges).size).toBe(8192);
});

test('a new node gets the first free range, also that of a deleted node', () => {
  const cluster = bootedCluster({ workers: 1 });
  const send = (method: 'POST' | 'DELETE', path: string, body?: unknown): void => {
    cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } });
    cluster.runUntil(cluster.nowUs + 200_000);
  };
  const create = (name: string, spec = {}): string | undefined => {
    send('POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec });
    return (cluster.read({ method: 'GET', path: `/api/v1/nodes/${name}` }).body as KubeNode).spec.podCIDR;
  };
  create('fixed', { podCIDR: '10.244.2.0/24' });
  expect([create('a'), create('b')]).toEqual(['10.244.1.0/24', '10.244.3.0/24']);
  send('DELETE', '/api/v1/nodes/a');
  expect([create('c'), create('d')]).toEqual(['10.244.1.0/24', '10.244.4.0/24']);
});
