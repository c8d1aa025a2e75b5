// Tests the requests that operators send to a member, and the options of watches.
import { expect, test } from 'vitest';
import { EtcdLab, put } from '../../testing/fixtures/etcd-lab.ts';
import type { EtcdRequest, SpaceResult, WatchFrame, WatchRequest } from './api.ts';
import { startEtcdMember } from './member.ts';

test('a follower passes questions about leases to the leader, and answers the others itself', () => {
  const lab = new EtcdLab(3);
  const ask = (request: EtcdRequest) => lab.ask('etcd-1', request);
  const lease = { id: 1, ttlSeconds: 10 };
  ask({ op: 'leaseGrant', ttlSeconds: 10 });
  ask(put('a', 'v', 1));
  lab.wait(3);
  expect(ask({ op: 'leaseTimeToLive', id: 1 })).toEqual({ ...lease, remainingSeconds: 6, keys: ['a'] });
  expect([ask({ op: 'leaseKeepAlive', id: 1 }), ask({ op: 'leaseList' })]).toEqual([lease, [lease]]);
  expect(ask({ op: 'snapshot' })).toMatchObject({ revision: 2, keys: [{ key: 'a' }], leases: [lease] });
  expect(ask({ op: 'hash', revision: 0 })).toEqual(lab.ask('etcd-0', { op: 'hash', revision: 2 }));
  const missing = (['leaseKeepAlive', 'leaseTimeToLive', 'leaseRevoke'] as const).map((op) => ask({ op, id: 2 }));
  expect(new Set(missing)).toEqual(new Set(['etcdserver: requested lease not found']));
});

test('a transaction that only reads takes no entry of the log', () => {
  const lab = new EtcdLab(1);
  lab.ask('etcd-0', put('a', 'v'));
  const { entries } = lab.view;
  const read = (revision: number, isDetailed: boolean) =>
    lab.ask('etcd-0', { op: 'txn', compare: [], success: [{ type: 'range', key: 'a', revision }], isDetailed });
  expect([read(0, false), read(0, true), read(3, true), lab.view.entries]).toMatchObject([
    { succeeded: true, revision: 2, found: [{ key: 'a' }] },
    { found: [], results: [{ items: [{ key: 'a' }] }] },
    'etcdserver: mvcc: required revision is a future revision',
    entries,
  ]);
});

test('a write that would reach the quota raises the alarm, and a defragmentation frees what was compacted', () => {
  const lab = new EtcdLab(1);
  const options = { address: 'small:2379', stamp: () => {}, quotaBytes: 7 * 4096 };
  lab.kernel.start(lab.kernel.machine('small', '10.0.0.9'), {
    name: 'small',
    run: (sim) => startEtcdMember(sim, options),
  });
  const ask = (request: EtcdRequest) => lab.ask<SpaceResult>('small', request);
  const sized = (bytes: number) => put('a', 'x'.repeat(bytes - 49));
  expect([ask(sized(4096)), ask(sized(4096))]).toMatchObject([
    { revision: 2 },
    'etcdserver: mvcc: database space exceeded',
  ]);
  ask({ op: 'txn', compare: [], success: [{ type: 'delete', key: 'a' }] });
  ask({ op: 'compact', revision: 3 });
  expect(ask({ op: 'space' })).toMatchObject({
    fileBytes: 7 * 4096,
    inUseBytes: 5 * 4096,
    quotaBytes: 7 * 4096,
    alarms: [{ type: 'NOSPACE' }],
  });
  ask({ op: 'defragment' });
  expect(ask({ op: 'space' })).toMatchObject({ fileBytes: 5 * 4096 });
});

test.each<[Partial<WatchRequest>, string[]]>([
  [{}, ['5', 'progress 5']],
  [{ startRevision: 4 }, ['4', '5', 'progress 5']],
  [{ startRevision: 6 }, ['progress 5']],
  [{ startRevision: 3 }, []],
  [{ startRevision: 3, isDetailed: true }, ['3<undefined 4<3', '5<4', 'progress 5']],
])('the watch %j gets %j', (options, expected) => {
  const lab = new EtcdLab(1);
  for (const request of [put('a', ''), put('a', ''), put('a', ''), { op: 'compact', revision: 3 } as const])
    lab.ask('etcd-0', request);
  const frames: string[] = [];
  const frame = ({ revision, events, previous }: WatchFrame): void => {
    const texts = events.map(
      ({ modRevision }, at) => `${modRevision}${previous ? `<${previous[at]?.modRevision}` : ''}`,
    );
    frames.push(texts.join(' ') || `progress ${revision}`);
  };
  const request: WatchRequest = { op: 'watch', key: 'a', ...options };
  const stream = lab.kernel.input('watch', '', (ctx) =>
    lab.client.net.stream('etcd-0:2379', request, ctx, { reply: () => {}, frame, close: () => {} }),
  );
  lab.settle();
  lab.ask('etcd-0', put('a', ''));
  lab.act((ctx) => stream.write('progress', ctx));
  expect(frames).toEqual(expected);
});
