// Sends many HTTP requests from several threads, and counts the answers: the work of ab and hey.
import type { Task } from '../../../../base/sim/sim.ts';
import { type ClientResponse, exchange } from '../../../http/client.ts';
import type { Headers } from '../../../http/message.ts';
import type { Url } from '../../../http/url.ts';
import type { Errno } from '../../../open-file.ts';
import type { Bytes, Process } from '../../../program.ts';
import { withDeadline } from '../../../sockets/deadline.ts';
import { openConnection } from '../../../sockets/descriptors.ts';
import { startTls } from '../../../sockets/tls.ts';

export interface Load {
  readonly url: Url;
  readonly address: Bytes;
  readonly method: Bytes;
  /** As typed: `Name: value`. */
  readonly headers: readonly Bytes[];
  readonly agent: Bytes;
  readonly body: Bytes;
  readonly requests: number;
  readonly threads: number;
  readonly durationMs: number;
  readonly timeoutMs: number;
  /** The shortest time between two requests of one thread. */
  readonly intervalMs: number;
  readonly endsAtError: boolean;
}

export interface LoadResult {
  seconds: number;
  answers: number;
  bodyBytes: number;
  /** The times of all answered requests together, of the fastest and of the slowest. */
  sumMs: number;
  fastestMs: number;
  slowestMs: number;
  first?: ClientResponse;
  readonly statuses: Map<number, number>;
  readonly errors: Map<Errno, number>;
}

/** Simplified: further threads would only cost memory. */
const MAX_THREADS = 100;
/** The CPU time of a request in the client. It bounds the requests in each virtual second. */
const REQUEST_STEPS = 1000;

/** SIGINT ends the run early. Simplified: each request has a connection of its own. */
export function* sendLoad(process: Process, load: Load): Task<LoadResult> {
  const { clock } = process.system;
  const startUs = clock.nowUs;
  const result: LoadResult = {
    seconds: 0,
    answers: 0,
    bodyBytes: 0,
    sumMs: 0,
    fastestMs: 0,
    slowestMs: 0,
    statuses: new Map(),
    errors: new Map(),
  };
  let left = load.requests;
  const send = function* (thread: Process): Task<number> {
    thread.onSignal('INT', 'ignore');
    while (left-- > 0 && clock.nowUs - startUs < load.durationMs * 1000) {
      const sentUs = clock.nowUs;
      yield* thread.work(REQUEST_STEPS);
      const answer = yield* ask(thread, load);
      const ms = (clock.nowUs - sentUs) / 1000;
      count(result, answer, ms);
      if (typeof answer === 'string' && load.endsAtError) left = 0;
      if (ms < load.intervalMs) yield* thread.sleep(load.intervalMs - ms);
    }
    return 0;
  };
  process.onSignal('INT', () => (left = 0));
  const threads = Array.from({ length: Math.min(load.threads, MAX_THREADS) }, () =>
    process.fork(send, { isThread: true }),
  );
  for (const thread of threads) yield* thread.wait();
  result.seconds = Math.max(1, clock.nowUs - startUs) / 1_000_000;
  return result;
}

function* ask(thread: Process, load: Load): Task<ClientResponse | Errno> {
  const { url, address, method, body, timeoutMs } = load;
  const opened = yield* withDeadline(thread.system, timeoutMs, openConnection(thread, address, url.port));
  if (opened?.ok !== true) return opened?.error ?? 'ETIMEDOUT';
  const { connection, close } = opened.value;
  const isReady = url.scheme !== 'https' || (yield* startTls(connection));
  const request = { method, target: url.target, headers: headersOf(load), body };
  const reply = isReady ? yield* withDeadline(thread.system, timeoutMs, exchange(connection, request)) : undefined;
  close();
  return reply?.ok === true ? reply.response : isReady && reply === undefined ? 'ETIMEDOUT' : 'ECONNRESET';
}

function headersOf({ url, headers, agent, body }: Load): Headers {
  const usual = [
    `Host: ${url.authority}`,
    `User-Agent: ${agent}`,
    'Connection: close',
    ...(body === '' ? [] : [`Content-Length: ${body.length}`]),
  ];
  const pairs = [...usual, ...headers].map(
    (line) => [line.replace(/:.*/s, ''), line.replace(/^[^:]*:?\s*/, '')] as const,
  );
  return [...new Map(pairs.map((pair) => [pair[0].toLowerCase(), pair])).values()];
}

function count(result: LoadResult, answer: ClientResponse | Errno, ms: number): void {
  if (typeof answer === 'string') return void result.errors.set(answer, (result.errors.get(answer) ?? 0) + 1);
  result.first ??= answer;
  result.fastestMs = result.answers === 0 ? ms : Math.min(result.fastestMs, ms);
  result.slowestMs = Math.max(result.slowestMs, ms);
  result.sumMs += ms;
  result.answers++;
  result.bodyBytes += answer.body.length;
  result.statuses.set(answer.status, (result.statuses.get(answer.status) ?? 0) + 1);
}
