// Tests the gRPC ports of `kubelab serve`, with a client of gRPC and with an unmodified etcdctl.
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Client, type ClientDuplexStream, credentials, type ServiceError } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  type Bytes,
  type Message,
  type Method,
  METHODS,
  type RequestOf,
  type ResponseOf,
} from '../../../components/etcd-api/messages.ts';
import { decode, encode } from '../../../components/etcd-api/wire.ts';
import { parseArguments, type ServeArguments } from '../../../cli/arguments.ts';
import { serve } from '../../../cli/serve.ts';
import { runSnapshotCommand } from '../../../cli/etcd-snapshot.ts';
import { needs } from '../../../testing/skip.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-etcd-'));
const soon = { timeout: 60_000 };
const toBuffer = (bytes: Bytes): Buffer => Buffer.from(bytes, 'latin1');
const fromBuffer = (buffer: Buffer): Bytes => buffer.toString('latin1');
const pathOf = (method: Method): string => `/etcdserverpb.${METHODS[method][0]}/${method}`;

async function start(...flags: readonly string[]) {
  let end = (): void => {};
  let code = Promise.resolve(0);
  const line = await new Promise<string>((resolve, reject) => {
    const output = { out: resolve, err: (problem: string) => reject(new Error(problem)) };
    const args = parseArguments(['serve', '--nodes', '1', '--etcd-port', '0', ...flags]) as ServeArguments;
    code = serve(args, output, { onEnd: (act) => ((end = act), () => {}) });
  });
  const { etcd: url, etcdEndpoints } = JSON.parse(line) as {
    readonly etcd: string;
    readonly etcdEndpoints: readonly string[];
  };
  const client = new Client(new URL(url).host, credentials.createInsecure(), { 'grpc.max_receive_message_length': -1 });
  const send = (method: Method, bytes: Bytes): Promise<Bytes> =>
    new Promise((resolve, reject) =>
      client.makeUnaryRequest(pathOf(method), toBuffer, fromBuffer, bytes, (error: ServiceError | null, value) =>
        error === null ? resolve(value ?? '') : reject(error),
      ),
    );
  return {
    url,
    etcdEndpoints,
    send,
    call: async <M extends Method>(method: M, request: RequestOf<M>): Promise<ResponseOf<M>> =>
      decode<(typeof METHODS)[M][2]>(
        METHODS[method][2],
        await send(method, encode<(typeof METHODS)[M][1]>(METHODS[method][1], request)),
      ),
    watch: (): ClientDuplexStream<Message<'WatchRequest'>, Message<'WatchResponse'>> =>
      client
        .makeBidiStreamRequest(
          pathOf('Watch'),
          (request: Message<'WatchRequest'>) => toBuffer(encode('WatchRequest', request)),
          (buffer) => decode('WatchResponse', fromBuffer(buffer)),
        )
        .on('error', () => {}),
    stop: (): Promise<number> => (client.close(), end(), code),
  };
}

let served: Awaited<ReturnType<typeof start>>;
const data = path.join(folder, 'data');
beforeAll(async () => {
  served = await start('--etcd-members', '3', '--data', data);
});
afterAll(async () => {
  await served.stop();
  rmSync(folder, { recursive: true, force: true });
});

test('a lease with an id of 64 bits is on disk when it is granted', async () => {
  const ID = '9223372036854775807';
  expect(await served.call('LeaseGrant', { ID, TTL: 600 })).toMatchObject({ ID, TTL: 600 });
  expect(readFileSync(path.join(data, 'state.jsonl'), 'utf8')).toContain(ID);
  await expect(served.call('LeaseGrant', { ID, TTL: 5 })).rejects.toMatchObject({
    code: 9,
    details: 'etcdserver: lease already exists',
  });
  await served.call('Put', { key: 'leased', lease: ID });
  expect(await served.call('Txn', { compare: [{ key: 'leased', target: 4, lease: ID }] })).toMatchObject({
    succeeded: true,
  });
});

test('an inner transaction compares a range before the outer one writes', async () => {
  await served.call('Txn', { success: ['r/1', 'r/2'].map((key) => ({ put: { key, value: 'x' } })) });
  const compare = [{ key: 'r/', range_end: 'r0', target: 3, value: 'x' }];
  const inner = { compare, success: [{ range: { key: 'r/1' } }], failure: [{ put: { key: 'r/3' } }] };
  const { responses } = await served.call('Txn', { success: [{ put: { key: 'r/1', value: 'y' } }, { txn: inner }] });
  expect(responses?.[1]?.txn).toMatchObject({
    succeeded: true,
    responses: [{ range: { kvs: [{ value: 'y', version: 2 }] } }],
  });
  const overlap = served.call('Txn', { success: [{ delete: { key: 'r/', range_end: 'r0' } }, { txn: inner }] });
  await expect(overlap).rejects.toMatchObject({ details: 'etcdserver: duplicate key given in txn request' });
});

test('large and damaged requests get the errors of etcd', async () => {
  const put = (bytes: number): Promise<unknown> => served.call('Put', { key: 'big', value: 'x'.repeat(bytes) });
  await expect(put(1_600_000)).rejects.toMatchObject({ code: 3, details: 'etcdserver: request is too large' });
  await expect(put(3_000_000)).rejects.toThrow('grpc: received message larger than max (3000010 vs. 2097152)');
  await expect(served.send('Range', '\x0a\x09x')).rejects.toThrow('grpc: error unmarshalling request: unexpected EOF');
});

test('the watches of a stream have filters, report their progress, and end one by one', async () => {
  const stream = served.watch();
  const seen: Message<'WatchResponse'>[] = [];
  stream.on('data', ({ header: _, ...response }: Message<'WatchResponse'>) => seen.push(response));
  const expectNext = (...responses: readonly object[]): Promise<void> =>
    vi.waitFor(() => expect(seen).toMatchObject(responses), soon).then(() => void seen.splice(0));
  stream.write({ create: { key: 'w', filters: [0], prev_kv: true, watch_id: 7 } });
  await expectNext({ watch_id: 7, created: true });
  await served.call('Put', { key: 'w', value: '1' });
  await served.call('DeleteRange', { key: 'w' });
  stream.write({ progress: {} });
  await expectNext({ events: [{ type: 1, prev_kv: { value: '1' } }] }, { watch_id: -1 });
  stream.write({ cancel: { watch_id: 7 } });
  await expectNext({ watch_id: 7, canceled: true });
  stream.cancel();
});

test('a watcher that stops reading misses nothing, unless the history is compacted meanwhile', async () => {
  const { header } = await served.call('Status', {});
  const [patient, late] = [served.watch(), served.watch()];
  for (const stream of [patient, late]) stream.write({ create: { key: 'slow', start_revision: header?.revision } });
  late.once('data', () => late.pause());
  const count = 50;
  for (let at = 0; at < count; at++) await served.call('Put', { key: 'slow', value: 'x'.repeat(300_000) });
  const versions: (number | undefined)[] = [];
  patient.on('data', ({ events = [] }: Message<'WatchResponse'>) =>
    versions.push(...events.map(({ kv }) => kv?.version)),
  );
  await vi.waitFor(() => expect(versions).toEqual(Array.from({ length: count }, (_, at) => at + 1)), soon);
  const revision = (await served.call('DeleteRange', { key: 'slow' })).header?.revision;
  await served.call('Compact', { revision });
  let last: Message<'WatchResponse'> | undefined;
  late.on('data', (response: Message<'WatchResponse'>) => (last = response)).resume();
  await vi.waitFor(() => expect(last).toMatchObject({ canceled: true, compact_revision: revision }), soon);
  for (const stream of [patient, late]) stream.cancel();
});

test('a port that is taken is named', async () => {
  await expect(start('--etcd-port', new URL(served.url).port)).rejects.toThrow('for etcd: another program uses it');
});

test('a client with all endpoints avoids a member that is down', async () => {
  const other = await start('--etcd-members', '3');
  const hosts = other.etcdEndpoints.toReversed().map((url) => new URL(url).host);
  const client = new Client(`ipv4:${hosts.join()}`, credentials.createInsecure());
  const request = encode('PutRequest', { key: 'a' });
  const { members = [] } = await other.call('MemberList', {});
  await vi.waitFor(() => other.call('MemberRemove', { ID: members.at(-1)?.ID }), soon);
  const closed = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const socket = connect(Number(hosts[0]?.split(':')[1]), '127.0.0.1');
      socket.on('close', resolve).on('data', () => (reject(new Error('the port still answers')), socket.destroy()));
    });
  await vi.waitFor(closed, soon);
  const error = await new Promise((resolve) =>
    client.makeUnaryRequest(pathOf('Put'), toBuffer, fromBuffer, request, resolve),
  );
  client.close();
  await other.stop();
  expect(error).toBeNull();
});

describe('an unmodified etcdctl', () => {
  const binary = (process.env['PATH'] ?? '')
    .split(path.delimiter)
    .map((dir) => path.join(dir, 'etcdctl'))
    .find((file) => existsSync(file));
  const etcdctl = (...words: readonly string[]): Promise<string> =>
    new Promise((resolve) =>
      execFile(
        binary ?? '',
        ['--endpoints', served.url, '--command-timeout', '60s', '--dial-timeout', '60s', ...words],
        (_, out, err) => resolve(out || err),
      ),
    );

  test('uses keys, locks and all members', needs({ etcdctl: binary }), async () => {
    expect(await etcdctl('put', 'greeting', 'grüß')).toBe('OK\n');
    expect(await etcdctl('get', 'greeting')).toBe('greeting\ngrüß\n');
    expect(await etcdctl('lock', 'mutex', 'echo', 'held')).toBe('held\n');
    expect((await etcdctl('endpoint', 'status', '--cluster')).match(/, 3\.7\.\d+, /g)).toHaveLength(3);
    expect((await etcdctl('defrag', '--cluster')).match(/Finished/g)).toHaveLength(3);
  });

  test('saves a snapshot, from which another cluster starts', needs({ etcdctl: binary }), async () => {
    const [file, restored] = [path.join(folder, 'backup.db'), path.join(folder, 'restored')];
    const lease = '9223372036854775806';
    await served.call('LeaseGrant', { ID: lease, TTL: 600 });
    await served.call('Put', { key: 'saved', lease });
    expect(await etcdctl('snapshot', 'save', file)).toContain('Snapshot saved at');
    const lines: string[] = [];
    const output = { out: (line: string) => void lines.push(line), err: (line: string) => void lines.push(line) };
    expect(await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', restored], output)).toBe(0);
    expect(await runSnapshotCommand(['snapshot', 'restore', file, '--data-dir', restored], output)).toBe(1);
    expect(lines[1]).toContain('not empty');
    const other = await start('--data', restored);
    const { kvs } = await other.call('Range', { key: 'saved' });
    await other.stop();
    expect(kvs).toMatchObject([{ lease }]);
  });
});
