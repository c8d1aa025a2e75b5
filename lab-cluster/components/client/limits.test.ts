// Tests the small parts of the client that count and wait: rate limiter, back-off, expectations, latest versions and
// session streams.
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { STREAM_WINDOW_BYTES, type StreamMessage } from '../../api/shared/requests/session.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { plainPod } from '../../testing/fixtures/plain-objects.ts';
import { BackOff } from './back-off.ts';
import { createExpectations } from './expectations.ts';
import type { Informer } from './informer-types.ts';
import { InformerStore } from './informer-store.ts';
import { LatestVersions } from './latest-versions.ts';
import { createRateLimiter } from './rate-limiter.ts';
import { SessionStream } from './session-stream.ts';

const SECOND = 1_000_000;

function started() {
  const kernel = createKernel({ seed: 1 });
  let sim: Sim | undefined;
  kernel.start(kernel.machine('m', '10.0.0.1'), { name: 'p', run: (own) => (sim = own) });
  kernel.runUntil(0);
  /** Starts a task. The list gets its result when it has ended. */
  const spawn = <T>(task: Task<T>): T[] => {
    const results: T[] = [];
    sim?.spawn(
      (function* () {
        results.push(yield* task);
      })(),
    );
    kernel.settle();
    return results;
  };
  return { kernel, sim: sim as Sim, spawn };
}

describe('a rate limiter', () => {
  test('saves at most one burst, however long it was unused', () => {
    const { kernel, sim } = started();
    const limiter = createRateLimiter(sim, { qps: 2, burst: 3 });
    const tries = (): boolean[] => Array.from({ length: 4 }, () => limiter.tryTake());
    expect(tries()).toEqual([true, true, true, false]);
    kernel.runUntil(SECOND / 2);
    expect(tries()).toEqual([true, false, false, false]);
    kernel.runUntil(3600 * SECOND);
    expect(tries()).toEqual([true, true, true, false]);
  });

  test('lets a caller pass at once when a token has come back', () => {
    const { kernel, sim, spawn } = started();
    const limiter = createRateLimiter(sim, { qps: 1, burst: 1 });
    limiter.tryTake();
    kernel.runUntil(SECOND);
    expect([spawn(limiter.take()).length, spawn(limiter.take()).length]).toEqual([1, 0]);
  });
});

describe('a back-off', () => {
  const failed = (...seconds: number[]): BackOff => {
    const backOff = new BackOff(1000, 5000);
    for (const second of seconds) backOff.next('a', second * SECOND, second * SECOND);
    return backOff;
  };

  test.each([
    [[], 0],
    [[0], 1000],
    [[0, 1], 2000],
    [[0, 1, 2], 4000],
    [[0, 1, 2, 3], 5000],
    [[0, 10], 2000],
    [[0, 10.001], 1000],
  ])('after failures at the seconds %j waits %d ms', (seconds, delayMs) => {
    expect(failed(...seconds).delayMs('a')).toBe(delayMs);
  });

  test('waits until exactly its delay has passed', () => {
    const backOff = failed(0, 1);
    expect([3 * SECOND - 1, 3 * SECOND].map((nowUs) => backOff.isWaiting('a', nowUs))).toEqual([true, false]);
    expect([4 * SECOND - 1, 4 * SECOND].map((nowUs) => backOff.isWaitingSince('a', 2 * SECOND, nowUs))).toEqual([
      true,
      false,
    ]);
    expect([backOff.isWaiting('b', 0), backOff.isWaitingSince('b', 0, 0)]).toEqual([false, false]);
    expect(backOff.isWaitingSince('a', 20 * SECOND, 20 * SECOND)).toBe(false);
  });

  test('forgets a key on request, and cleans only expired ones', () => {
    const backOff = failed(0);
    for (const key of ['b', 'c']) backOff.next(key, 5 * SECOND, 5 * SECOND);
    backOff.forget('c');
    backOff.clean(11 * SECOND);
    expect(['a', 'b', 'c'].map((key) => backOff.delayMs(key))).toEqual([0, 1000, 0]);
  });
});

test('expectations count each deletion once, ignore surplus creations, and expire after exactly five minutes', () => {
  const { kernel, sim } = started();
  const expectations = createExpectations(sim);
  const satisfied = (): boolean[] => ['a', 'b', 'c'].map((key) => expectations.satisfied(key));
  expectations.expectChanges('a', 1, ['x', 'y']);
  for (const key of ['b', 'c']) expectations.expectCreations(key, 1);
  for (const key of ['a', 'a']) expectations.creationObserved(key);
  for (const key of ['a', 'a']) expectations.deletionObserved(key, 'x');
  expect(satisfied()).toEqual([false, false, false]);
  expectations.deletionObserved('a', 'y');
  expectations.forget('b');
  kernel.runUntil(300 * SECOND);
  expect(satisfied()).toEqual([true, true, false]);
  kernel.runUntil(300 * SECOND + 1);
  expect(satisfied()).toEqual([true, true, true]);
});

test.each([
  ['a newer write', { resourceVersion: '10' }, 'written'],
  ['a write that the informer shows', { resourceVersion: '9' }, 'seen'],
  ['an older write', { resourceVersion: '8' }, 'seen'],
  ['a write to an earlier object of the name', { resourceVersion: '10', uid: 'other' }, 'seen'],
])('the latest version after %s', (_, metadata, winner) => {
  const versions = {
    seen: plainPod('a', { metadata: { resourceVersion: '9' } }),
    written: plainPod('a', { metadata }),
  };
  const store = new InformerStore<KubeObject>();
  store.put(versions.seen);
  const latest = new LatestVersions(store as unknown as Informer);
  latest.put(versions.written);
  expect(latest.get('default/a')).toBe(winner === 'seen' ? versions.seen : versions.written);
  latest.forget('default/a');
  expect(latest.get('default/a')).toBe(versions.seen);
});

test('an index covers earlier objects, several values of one object, and the newest version of each', () => {
  const store = new InformerStore<KubeObject>();
  const tagged = (name: string, finalizers: string[], resourceVersion = '1') =>
    plainPod(name, { metadata: { finalizers, resourceVersion } });
  const found = (): string[] =>
    ['x', 'y']
      .map((tag) => store.byIndex('tag', tag).map(({ metadata }) => metadata.name + metadata.resourceVersion))
      .map(String);
  store.put(tagged('a', ['x', 'y']));
  store.addIndex('tag', ({ metadata }) => metadata.finalizers ?? []);
  store.addIndex('tag', () => []);
  store.put(tagged('b', ['x']));
  expect(found()).toEqual(['a1,b1', 'a1']);
  store.put(tagged('a', ['x'], '2'));
  expect(found()).toEqual(['a2,b1', '']);
  store.remove('default/b');
  expect([found(), store.size, store.remove('default/b')]).toEqual([['a2', ''], 1, undefined]);
  expect(() => store.byIndex('other', '')).toThrow('informer has no index other');
});

describe('a session stream', () => {
  function opened() {
    const sent: StreamMessage[] = [];
    const sentBytes = (): number =>
      sent.reduce((sum, message) => sum + (message.type === 'data' ? message.bytes.length : 0), 0);
    return { ...started(), sent, sentBytes, stream: new SessionStream(3, (message) => sent.push(message)) };
  }

  test('sends no more than its window until the other side has taken some', () => {
    const { kernel, spawn, stream, sentBytes } = opened();
    const results = spawn(stream.write('x'.repeat(STREAM_WINDOW_BYTES + 5)));
    expect([sentBytes(), results]).toEqual([STREAM_WINDOW_BYTES, []]);
    stream.addWindow(100);
    kernel.settle();
    expect([sentBytes(), results]).toEqual([STREAM_WINDOW_BYTES + 5, [true]]);
  });

  test('fails a waiting write when it is closed', () => {
    const { kernel, spawn, stream } = opened();
    const results = spawn(stream.write('x'.repeat(STREAM_WINDOW_BYTES + 1)));
    stream.close();
    kernel.settle();
    expect([results, spawn(stream.write(''))]).toEqual([[false], [false]]);
  });

  test('reports read bytes for each quarter of its window', () => {
    const { spawn, stream, sent } = opened();
    const quarter = STREAM_WINDOW_BYTES / 4;
    stream.receive('x'.repeat(quarter + 1));
    spawn(stream.read(quarter - 1));
    expect(sent).toEqual([]);
    for (const bytes of [1, 1]) spawn(stream.read(bytes));
    expect(sent).toEqual([{ type: 'taken', stream: 3, count: quarter }]);
  });

  test.each([
    ['close', ['ab', 'cd', 'e', '']],
    ['abort', ['ab', '', '', '']],
  ] as const)('after %s reads %j', (end, expected) => {
    const { kernel, spawn, stream } = opened();
    const first = spawn(stream.read(2));
    for (const bytes of ['', 'abcd', 'e']) stream.receive(bytes);
    kernel.settle();
    stream[end]();
    stream.receive('late');
    expect([first, spawn(stream.read(2)), spawn(stream.read(2)), spawn(stream.read(2))].flat()).toEqual(expected);
  });
});
