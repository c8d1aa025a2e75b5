// Tests which address a Service gets from MetalLB's pools, and when two Services can share one.
import { expect, test } from 'vitest';
import { Allocator, type Demand } from './allocator.ts';
import { type Pool, rangeOf } from './config.ts';

function pool(name: string, range: string, fields: Partial<Pool> = {}): Pool {
  return {
    name,
    protocol: 'layer2',
    ranges: [rangeOf(range, name)],
    isAutomatic: true,
    avoidsBuggyIps: false,
    ...fields,
  };
}

function demand(name: string, fields: Partial<Demand> = {}): Demand {
  return { service: `shop/${name}`, ports: ['TCP/80'], sharingKey: '', backendKey: '', ...fields };
}

function allocatorOf(...pools: Pool[]): Allocator {
  const allocator = new Allocator();
  allocator.setPools(pools);
  return allocator;
}

function take(allocator: Allocator, name: string, poolName?: string): string {
  const result = allocator.allocate(demand(name), poolName);
  return result.ok ? result.ip : result.problem;
}

test('gives each address once, and again after its release', () => {
  const allocator = allocatorOf(pool('a', '10.0.0.2/31'));
  expect(['a', 'b', 'c'].map((name) => take(allocator, name))).toEqual(['10.0.0.2', '10.0.0.3', 'no available IPs']);
  expect([allocator.release('shop/b'), allocator.release('shop/b'), take(allocator, 'c')]).toEqual([
    true,
    false,
    '10.0.0.3',
  ]);
  expect(allocator.assign(demand('c'), '10.0.0.3')).toBeUndefined();
});

test.each([
  [false, ['10.0.0.254', '10.0.0.255', '10.0.1.0']],
  [true, ['10.0.0.254', '10.0.1.1', 'no available IPs']],
])('with avoid-buggy-ips %s, it gives %j', (avoidsBuggyIps, expected) => {
  const allocator = allocatorOf(pool('a', '10.0.0.254-10.0.1.1', { avoidsBuggyIps }));
  expect(['a', 'b', 'c'].map((name) => take(allocator, name))).toEqual(expected);
});

test('a pool that is not automatic serves only Services that name it', () => {
  const allocator = allocatorOf(pool('manual', '10.0.0.1/32', { isAutomatic: false }));
  expect([
    take(allocator, 'a'),
    take(allocator, 'a', 'other'),
    take(allocator, 'a', 'manual'),
    take(allocator, 'b', 'manual'),
  ]).toEqual([
    'no available IPs',
    'unknown pool "other"',
    '10.0.0.1',
    'no available IPs in pool "manual" for ipv4 IPFamily',
  ]);
});

test('reserved pools come first, in the order of their priority', () => {
  const allocations = [undefined, {}, { priority: 20 }, { priority: 10 }];
  const allocator = allocatorOf(
    ...allocations.map((allocation, i) => pool(`p${i}`, `10.0.0.${i}/32`, allocation && { allocation })),
  );
  expect(['a', 'b', 'c', 'd'].map((name) => take(allocator, name))).toEqual([
    '10.0.0.3',
    '10.0.0.2',
    '10.0.0.1',
    '10.0.0.0',
  ]);
});

test.each<[NonNullable<Pool['allocation']>, boolean]>([
  [{ namespaces: ['other', 'shop'] }, true],
  [{ namespaces: ['sho'] }, false],
  [{ serviceSelectors: [{ matchLabels: { app: 'db' } }, { matchLabels: { app: 'web' } }] }, true],
  [{ namespaces: ['shop'], serviceSelectors: [{ matchLabels: { app: 'db' } }] }, false],
])('a pool for %j is open to the Service: %s', (allocation, isOpen) => {
  const problem = allocatorOf(pool('a', '10.0.0.1/32', { allocation })).assign(
    demand('a', { labels: { app: 'web' } }),
    '10.0.0.1',
  );
  expect(problem).toBe(isOpen ? undefined : 'pool a not compatible for ip assignment');
});

const inUse = `can't change sharing key for "shop/b", address also in use by shop/a`;

test.each<[string, string, Partial<Demand>, string | undefined]>([
  ['the same key', 'k', { sharingKey: 'k' }, undefined],
  ['no key', '', {}, inUse],
  ['another key', 'k', { sharingKey: 'l' }, inUse],
  ['other pods', 'k', { sharingKey: 'k', backendKey: 'app=b' }, inUse],
  [
    'the same port',
    'k',
    { sharingKey: 'k', ports: ['UDP/80', 'TCP/80'] },
    'port TCP/80 is already in use on "10.0.0.1"',
  ],
])('a second Service with %s asks for the address of the first', (_, sharingKey, second, problem) => {
  const allocator = allocatorOf(pool('a', '10.0.0.0/24'));
  allocator.assign(demand('a', { sharingKey }), '10.0.0.1');
  expect(allocator.assign(demand('b', { ports: ['TCP/81'], ...second }), '10.0.0.1')).toBe(problem);
  expect(allocator.release('shop/b')).toBe(problem === undefined);
});

test('new pools must contain the given addresses, unless Services may lose them', () => {
  const allocator = allocatorOf(pool('old', '10.0.0.1/32'));
  const next = [pool('new', '10.0.0.2/32')];
  take(allocator, 'a');
  expect(allocator.setPools(next)).toContain('service "shop/a" cannot own ["10.0.0.1"] under new config');
  expect(allocator.poolOf('10.0.0.1')?.name).toBe('old');
  expect(allocator.setPools(next, { reassigns: true })).toBeUndefined();
  expect(allocator.assign(demand('a'), '10.0.0.1')).toBe('["10.0.0.1"] is not allowed in config');
});
