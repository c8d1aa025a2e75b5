// Tests the watches of etcd's API: their ids, events and progress, and clients that read slowly.
import { expect, test } from 'vitest';
import { callOnce, startCall } from '../../testing/fixtures/etcd-clients.ts';
import { EtcdLab } from '../../testing/fixtures/etcd-lab.ts';
import type { Message } from './messages.ts';

function start(members = 1) {
  const lab = new EtcdLab(members);
  const call = startCall(lab, 'Watch', { requireLeader: true });
  /** One line for each response: the watch, the revision, its flags, and the events as `key@revision`. */
  const lines = (): string[] =>
    call.take().map((response) => {
      if ('code' in response) return response.message;
      const { header, watch_id: id = 0, events = [], ...flags } = response;
      const changes = events.map(
        ({ type, kv, prev_kv: before }) =>
          `${type === 1 ? '-' : '+'}${kv?.key}@${kv?.mod_revision}${before ? `<${before.value}` : ''}`,
      );
      return [`${id} at ${header?.revision}`, ...Object.entries(flags).map((flag) => flag.join('=')), ...changes].join(
        ' ',
      );
    });
  const put = (key: string, value = 'v'): void => void callOnce(lab, 'Put', { key, value });
  return { lab, call, lines, put };
}

test.each<[Message<'WatchCreate'>, string[]]>([
  [{ key: 'a' }, ['0 at 3 +a@3', '0 at 5 -a@5']],
  [{ key: 'a', start_revision: 2 }, ['0 at 2 +a@2', '0 at 3 +a@3', '0 at 5 -a@5']],
  [{ key: 'a', start_revision: 4 }, ['0 at 5 -a@5']],
  [{ key: 'a', prev_kv: true }, ['0 at 3 +a@3<old', '0 at 5 -a@5<v']],
  [{ key: 'a', range_end: 'b', filters: [1] }, ['0 at 3 +a@3']],
  [{ key: 'a', range_end: 'c', filters: [0] }, ['0 at 5 -a@5 -b@5']],
  [{ range_end: '\0' }, ['0 at 3 +a@3', '0 at 4 +b@4', '0 at 5 -a@5 -b@5']],
])('the watch %j gets its events', (create, events) => {
  const { lab, call, lines, put } = start();
  put('a', 'old');
  call.send({ create });
  call.step({ isLast: true });
  put('a');
  put('b');
  callOnce(lab, 'DeleteRange', { key: 'a', range_end: 'z' });
  expect(lines()).toEqual(['0 at 2 created=true', ...events]);
});

test('watches get the next free id, and a cancelled one gets no more events', () => {
  const { call, lines, put } = start();
  for (const id of [0, 1, 0]) call.send({ create: { key: 'a', watch_id: id } });
  for (const id of [0, 1, 9]) call.send({ cancel: { watch_id: id } });
  put('a');
  const created = [0, 1, 2].map((id) => `${id} at 1 created=true`);
  expect(lines()).toEqual([...created, '0 at 1 canceled=true', '1 at 1 canceled=true', '2 at 2 +a@2']);
});

test.each<[Message<'WatchCreate'>, string]>([
  [{ key: 'a', range_end: 'a' }, 'mvcc: watcher range is empty'],
  [{ key: 'b', range_end: 'a' }, 'mvcc: watcher range is empty'],
  [{ key: 'a', watch_id: 4 }, 'mvcc: duplicate watch ID provided on the WatchStream'],
  [{ key: 'a', start_revision: -1 }, 'etcdserver: mvcc: required revision has been compacted'],
])('the watch %j is rejected', (create, reason) => {
  const { call, lines } = start();
  call.send({ create: { key: 'x', watch_id: 4 } });
  call.send({ create });
  expect(lines()).toEqual(['4 at 1 created=true', `-1 at 1 created=true canceled=true cancel_reason=${reason}`]);
});

test('a watch from before the compaction ends with the revision of the compaction', () => {
  const { lab, call, lines, put } = start();
  for (const key of 'aaa') put(key);
  callOnce(lab, 'Compact', { revision: 3 });
  for (const revision of [2, 3]) call.send({ create: { key: 'a', start_revision: revision } });
  expect(lines()).toEqual([
    '0 at 4 created=true',
    '0 at 4 canceled=true compact_revision=3',
    '1 at 4 created=true',
    '1 at 4 +a@3 +a@4',
  ]);
});

test('a request for progress gets one answer for all watches', () => {
  const { lab, call, lines, put } = start();
  call.send({ progress: {} });
  for (const key of 'ab') call.send({ create: { key } });
  put('c');
  call.send({ progress: {} });
  lab.wait(1);
  expect(lines()).toEqual(['-1 at 1', '0 at 1 created=true', '1 at 1 created=true', '-1 at 2']);
});

test('a watch that asks for it is told the revision after 5 s without events', () => {
  const { lab, call, lines, put } = start();
  call.send({ create: { key: 'a', progress_notify: true } });
  call.send({ create: { key: 'b' } });
  lines();
  lab.wait(5.5);
  put('a');
  lab.wait(5);
  expect(lines()).toEqual(['0 at 1', '0 at 2 +a@2']);
  lab.wait(5);
  expect(lines()).toEqual(['0 at 2']);
  call.close();
  put('a');
  lab.wait(10);
  expect(lines()).toEqual([]);
});

test('a watch pauses while 4 MiB are not confirmed, and loses no event', () => {
  const { call, lines, put } = start();
  call.send({ create: { key: 'a' } });
  for (const key of 'aaaaa') put(key, 'x'.repeat(1_400_000));
  expect(lines()).toEqual(['0 at 1 created=true', '0 at 2 +a@2', '0 at 3 +a@3', '0 at 4 +a@4']);
  call.step({ takenBytes: 100 });
  expect(lines()).toEqual([]);
  call.step({ takenBytes: 4_000_000 });
  expect(lines()).toEqual(['0 at 6 +a@5', '0 at 6 +a@6']);
});

test('the events of one revision share a response, unless the watch allows fragments', () => {
  const { lab, call, put } = start();
  for (const key of 'abc') put(key, 'x'.repeat(600_000));
  for (const fragment of [false, true]) call.send({ create: { key: 'a', range_end: 'z', prev_kv: true, fragment } });
  call.take();
  callOnce(lab, 'DeleteRange', { key: 'a', range_end: 'z' });
  const parts = call
    .take()
    .map((each) => ('code' in each ? each : `${each.watch_id ?? 0}: ${each.events?.length} ${each.fragment}`));
  expect(parts.toSorted()).toEqual(['0: 3 undefined', '1: 1 undefined', '1: 2 true']);
});

test.each([
  [['etcd-0'], 'error reading from server: EOF'],
  [['etcd-1', 'etcd-2'], 'etcdserver: no leader'],
])('the stream ends when %j stop', (names, message) => {
  const { lab, call, lines } = start(3);
  call.send({ create: { key: 'a' } });
  for (const name of names) lab.act((ctx) => lab.kernel.kill(name, ctx));
  lab.wait(20);
  expect(lines()).toEqual(['0 at 1 created=true', message]);
});
