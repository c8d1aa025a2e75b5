// Tests the course of a call of etcd's API, its limits, and the methods that etcdctl does not use.
import { expect, test } from 'vitest';
import { callOnce, startCall } from '../../testing/fixtures/etcd-clients.ts';
import { EtcdLab } from '../../testing/fixtures/etcd-lab.ts';
import { MAX_REQUEST_BYTES } from './call-types.ts';
import { encode } from './wire.ts';

const OK = { code: 0, message: '' };

test('a stream answers its requests in order, and ends after the last one', () => {
  const lab = new EtcdLab(1);
  callOnce(lab, 'LeaseGrant', { ID: 5, TTL: 30 });
  const call = startCall(lab, 'LeaseKeepAlive');
  for (const ID of [5, 6]) call.send({ ID });
  const header: unknown = expect.objectContaining({ revision: 1 });
  expect(call.take()).toEqual([
    { header, ID: 5, TTL: 30 },
    { header, ID: 6 },
  ]);
  call.step({ isLast: true });
  call.send({ ID: 5 });
  expect(call.take()).toEqual([OK]);
});

test('a closed call runs no further request', () => {
  const lab = new EtcdLab(1);
  const call = startCall(lab, 'Put');
  call.close();
  call.send({ key: 'a' });
  expect([call.take(), lab.get('etcd-0', 'a')]).toEqual([[], undefined]);
});

test('a write may have 1.5 MiB, and a read more', () => {
  const lab = new EtcdLab(1);
  const sized = (bytes: number) => ({ key: 'k'.repeat(bytes - 4) });
  expect(encode('PutRequest', sized(MAX_REQUEST_BYTES))).toHaveLength(1_572_864);
  expect(callOnce(lab, 'DeleteRange', sized(MAX_REQUEST_BYTES)).code).toBeUndefined();
  expect(callOnce(lab, 'Put', sized(MAX_REQUEST_BYTES + 1))).toEqual({
    code: 3,
    message: 'etcdserver: request is too large',
  });
  expect(callOnce(lab, 'Range', sized(MAX_REQUEST_BYTES + 1)).code).toBeUndefined();
});

test('a stream ends when 12 MiB of requests wait', () => {
  const lab = new EtcdLab(1);
  const call = startCall(lab, 'Range');
  const request = encode('RangeRequest', { key: 'k'.repeat(6_500_000) });
  for (const _ of 'abc') call.step({ request });
  expect(call.take()).toHaveLength(3);
  call.step({ request }, { request });
  expect(call.take()).toEqual([{ code: 8, message: 'etcdserver: too many requests' }]);
});

test('bytes that are no request end the call', () => {
  const call = startCall(new EtcdLab(1), 'Put');
  call.step({ request: '\x0a\x05ab' });
  expect(call.take()).toEqual([{ code: 13, message: 'grpc: error unmarshalling request: unexpected EOF' }]);
});

test('a stopped member refuses the connection', () => {
  const lab = new EtcdLab(1);
  lab.kernel.kill('etcd-0');
  const message =
    'connection error: desc = "transport: Error while dialing: dial tcp etcd-0:2379: connect: connection refused"';
  expect(callOnce(lab, 'Status', {})).toEqual({ code: 14, message });
});

test('a member without a leader answers only serializable reads of clients that need no leader', () => {
  const lab = new EtcdLab(3);
  callOnce(lab, 'Put', { key: 'a', value: '1' });
  for (const name of ['etcd-1', 'etcd-2']) lab.act((ctx) => lab.kernel.kill(name, ctx));
  lab.wait(10);
  expect(callOnce(lab, 'Range', { key: 'a', serializable: true }).count).toBe(1);
  expect(callOnce(lab, 'Range', { key: 'a' }, { requireLeader: true })).toEqual({
    code: 14,
    message: 'etcdserver: no leader',
  });
  expect(callOnce(lab, 'Status', {}).errors).toEqual(['etcdserver: no leader']);
  expect(callOnce(lab, 'MemberList', {}).members).toHaveLength(3);
  expect(callOnce(lab, 'MemberList', { linearizable: true }).code).toBe(14);
});

test.each([
  [{ TTL: 0 }, { TTL: 2 }],
  [{ TTL: 9e9 }, { TTL: 9e9 }],
  [{ TTL: 9e9 + 1 }, { code: 11, message: 'etcdserver: too large lease TTL' }],
  [{ TTL: 5, ID: '9223372036854775807' }, { ID: '9223372036854775807' }],
  [
    { TTL: 5, ID: 1 },
    { code: 9, message: 'etcdserver: lease already exists' },
  ],
])('the grant of %j is answered with %j', (request, response) => {
  const lab = new EtcdLab(1);
  callOnce(lab, 'LeaseGrant', { ID: 1, TTL: 60 });
  expect(callOnce(lab, 'LeaseGrant', request)).toMatchObject(response);
});

test('an alarm is listed by its type, and rejects writes until it is deactivated', () => {
  const lab = new EtcdLab(1);
  const alarm = { memberID: 10, alarm: 1 };
  expect(callOnce(lab, 'Alarm', { action: 1, memberID: 10 }).alarms).toBeUndefined();
  expect(callOnce(lab, 'Alarm', { action: 1, ...alarm }).alarms).toEqual([alarm]);
  expect([0, 1, 2].map((type) => callOnce(lab, 'Alarm', { alarm: type }).alarms)).toEqual([
    [alarm],
    [alarm],
    undefined,
  ]);
  expect(callOnce(lab, 'Status', {}).errors).toEqual(['memberID:10 alarm:NOSPACE ']);
  expect(callOnce(lab, 'Put', { key: 'a' })).toEqual({ code: 8, message: 'etcdserver: mvcc: database space exceeded' });
  callOnce(lab, 'Alarm', { action: 2, ...alarm });
  expect(callOnce(lab, 'Put', { key: 'a' }).header?.revision).toBe(2);
});

test('the hash of a revision stays after later writes, and names the compaction', () => {
  const lab = new EtcdLab(1);
  callOnce(lab, 'Put', { key: 'a' });
  const { hash } = callOnce(lab, 'Hash', {});
  callOnce(lab, 'Put', { key: 'b' });
  expect(callOnce(lab, 'HashKV', { revision: 2 })).toMatchObject({
    hash,
    compact_revision: -1,
    hash_revision: 2,
    header: { revision: 3 },
  });
  expect(callOnce(lab, 'Hash', {}).hash).not.toBe(hash);
  callOnce(lab, 'Compact', { revision: 2 });
  expect(callOnce(lab, 'HashKV', {})).toMatchObject({ compact_revision: 2, hash_revision: 3 });
});

test('a snapshot arrives in chunks of 32 KiB, which say how much remains', () => {
  const lab = new EtcdLab(1);
  const call = startCall(lab, 'Snapshot');
  call.send({});
  const chunks = call.take().flatMap((chunk) => ('blob' in chunk ? [[chunk.blob?.length, chunk.remaining_bytes]] : []));
  expect(chunks).toEqual([
    [32_768, 28_704],
    [28_704, undefined],
  ]);
});
