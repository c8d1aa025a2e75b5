// Tests ports, connections, deadlines and the resolver of a pod.
import { describe, expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import { inProcess, resultOf, valueOf } from '../../testing/fixtures/process.ts';
import { atExit } from '../at-exit.ts';
import type { Connection, DnsReply, Network } from '../network.ts';
import { createTestNetwork } from '../testing-network.ts';
import { withDeadline } from './deadline.ts';
import { awaken, closeSockets, isListeningAt, isLoopbackOnlyAt, setStartServer, socketsAt } from './machine-sockets.ts';
import { NetworkNamespace } from './network-namespace.ts';
import { resolveHost } from './resolver.ts';

function connected() {
  const [server, client] = [new NetworkNamespace('10.0.0.1'), new NetworkNamespace('10.0.0.2')];
  const listener = valueOf(server.listen([80, 81]));
  const open = (port = 80, to = 'service:8') => server.open(port, { from: '10.0.0.2:1', to, namespace: client });
  const near = valueOf(open());
  return { server, client, listener, open, near, far: resultOf(listener.accept()) as Connection };
}
const BROKEN = { ok: false, error: 'EPIPE' };

describe('a connection', () => {
  test('is listed on both sides, until each end closes', () => {
    const { server, client, listener, near, far } = connected();
    listener.loopbackPorts = [81];
    server.udp.listen([80]);
    const lines = (): string[] =>
      [...server.sockets, ...client.sockets].map(({ state, local, remote }) => `${state} ${local} ${remote}`);
    const ports = ['LISTEN 0.0.0.0:80 0.0.0.0:*', 'LISTEN 127.0.0.1:81 0.0.0.0:*'];
    const udp = 'UNCONN 0.0.0.0:80 0.0.0.0:*';
    expect(lines()).toEqual([...ports, 'ESTABLISHED 10.0.0.1:80 10.0.0.2:1', udp, 'ESTABLISHED 10.0.0.2:1 service:8']);
    near.close();
    far.close();
    expect(lines()).toEqual([...ports, udp]);
  });

  test('still carries the answer after one side has ended its output', () => {
    const { near, far } = connected();
    resultOf(near.write('question'));
    near.endOutput();
    resultOf(far.write('answer'));
    expect([near.write('x'), far.read(), far.read(), near.read(3)].map((task) => task.next().value)).toEqual([
      BROKEN,
      'question',
      '',
      'ans',
    ]);
  });

  test('closes with its last descriptor', () => {
    const { near, far } = connected();
    for (const step of ['retain', 'retain', 'release'] as const) near[step]();
    expect(resultOf(far.write('a')).ok).toBe(true);
    near.release();
    expect([resultOf(far.write('a')), resultOf(far.read())]).toEqual([BROKEN, '']);
  });

  test('waits for its gate in both directions', () => {
    const { near, far } = connected();
    resultOf(far.write('a'));
    near.gate = function* () {
      yield () => {};
    };
    expect([near.read(), near.write('b')].map((task) => task.next().done)).toEqual([false, false]);
  });

  test('ends with its pod, as do all ports', () => {
    const { server, near } = connected();
    server.udp.listen([53]);
    server.close();
    expect([server.sockets, resultOf(near.read())]).toEqual([[], '']);
  });
});

describe('a port', () => {
  test('has one listener, and only local clients if it is for the loopback address', () => {
    const { server, listener, open } = connected();
    listener.loopbackPorts = [81];
    const results = [server.listen([82, 81]), open(82), open(81), open(81, '127.0.0.1:81')];
    expect(results.map((result) => result.ok || result.error)).toEqual([
      'EADDRINUSE',
      'ECONNREFUSED',
      'ECONNREFUSED',
      true,
    ]);
  });

  test('keeps 4,096 connections that wait, and ends them when it closes', () => {
    const { listener, open } = connected();
    const waiting = Array.from({ length: 4096 }, () => valueOf(open()));
    expect(open()).toEqual({ ok: false, error: 'ETIMEDOUT' });
    listener.close();
    expect(new Set(waiting.map((each) => resultOf(each.read())))).toEqual(new Set(['']));
  });

  test('interrupts one call of accept', () => {
    const { listener, open } = connected();
    open();
    listener.interrupt();
    expect([resultOf(listener.accept()), resultOf(listener.accept())?.local]).toEqual([undefined, '10.0.0.1:80']);
  });

  test('of a client is in the range of Linux', () => {
    const namespace = new NetworkNamespace('');
    const ports = Array.from({ length: 30_000 }, () => namespace.nextPort());
    expect([Math.min(...ports), Math.max(...ports)]).toEqual([32_768, 60_999]);
  });
});

test('a machine starts an idle server for the first connection, and forgets the sockets of a removed pod', () => {
  const machine = createKernel({ seed: 1 }).machine('node', '10.0.0.1');
  const started: number[] = [];
  setStartServer(machine, function* (address, port) {
    started.push(port);
    valueOf(socketsAt(machine, address).listen([port])).loopbackPorts = [81];
  });
  const [sockets] = [80, 80, 81].map((port) => resultOf(awaken(machine, 'pod', port)));
  const state = () =>
    [80, 81].flatMap((port) => [isListeningAt(machine, 'pod', port), isLoopbackOnlyAt(machine, 'pod', port)]);
  expect([started, state(), isListeningAt(machine, 'pod', 80, 'udp')]).toEqual([
    [80, 81],
    [true, false, true, true],
    false,
  ]);
  closeSockets(machine, 'pod');
  expect([state().includes(true), sockets?.sockets, socketsAt(machine, 'pod') === sockets]).toEqual([false, [], false]);
});

test.each([
  [undefined, 'done', 100],
  [101, 'done', 100],
  [99, undefined, 99],
])('a task of 100 ms with the deadline %s gives %s', (ms, value, endMs) => {
  const result = inProcess(function* (process) {
    const task = function* () {
      yield* process.sleep(100);
      return 'done';
    };
    return [yield* withDeadline(process.system, ms, task()), process.system.clock.nowUs / 1000];
  });
  expect(result).toEqual([value, endMs]);
});

describe('the resolver', () => {
  const SETTINGS = 'nameserver down # first\nnameserver up\nnameserver spare\nsearch a b\noptions edns0 ndots:2\n';

  test.each([
    ['192.0.2.1', SETTINGS, '192.0.2.1', ''],
    ['Listed', SETTINGS, '192.0.2.7', ''],
    ['localhost', SETTINGS, '127.0.0.1', ''],
    ['found', SETTINGS, '192.0.2.9', 'found.a found.b'],
    ['x.y', SETTINGS, 'unknown', 'x.y.a x.y.b x.y'],
    ['x.y.z', SETTINGS, 'unknown', 'x.y.z x.y.z.a x.y.z.b'],
    ['comment.', SETTINGS, 'unknown', 'comment'],
    ['failing', SETTINGS, 'try-again', 'failing.a failing.b failing'],
    ['x.y', 'nameserver up\nsearch a', 'unknown', 'x.y x.y.a'],
    ['x', 'search a', 'try-again', ''],
  ])('looks up %s', (host, settings, result, queries) => {
    const asked: string[] = [];
    const network: Network = {
      ...createTestNetwork(),
      *lookUp(name, type, server) {
        if (server !== 'up') return { code: 'timeout', records: [] };
        asked.push(name);
        const records =
          name === 'found.b'
            ? ['CNAME', type].map((each) => ({ name, type: each, ttl: 1, data: each === 'A' ? '192.0.2.9' : '' }))
            : [];
        return { code: name === 'failing.a' ? 'SERVFAIL' : 'NOERROR', records } satisfies DnsReply;
      },
    };
    const files = { '/etc/resolv.conf': settings, '/etc/hosts': '::1 listed\n192.0.2.7 first LISTED # comment.\n' };
    const found = inProcess((process) => resolveHost(process, host), { network, files });
    expect([found.ok ? found.address : found.why, asked.join(' ')]).toEqual([result, queries]);
  });
});

test('an action for the end of a process runs once: when it is called, or when the last process with it has ended', () => {
  const calls = inProcess(function* (process) {
    const log: string[] = [];
    const child = process.fork(function* (own) {
      const early = atExit(own, () => log.push('early'));
      early();
      atExit(own, () => log.push('first'));
      atExit(own, () => log.push('second'));
      early();
      yield* valueOf(own.start(['true'])).wait();
      log.push('end');
      return 0;
    });
    yield* child.wait();
    return log;
  });
  expect(calls).toEqual(['early', 'end', 'first', 'second']);
});
