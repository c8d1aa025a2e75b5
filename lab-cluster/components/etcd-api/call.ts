// Runs one call of etcd's v3 API in a process of the simulation. It decodes the requests, asks a member over the
// simulated network, and encodes the responses.
import type { SnapshotResult } from '../etcd/api.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { type AnsweredMethod, answers } from './answers.ts';
import {
  type CallEvent,
  type CallStart,
  type CallStep,
  CODES,
  type EtcdCall,
  MAX_REQUEST_BYTES,
  type RpcStatus,
  TOO_MANY_REQUESTS,
} from './call-types.ts';
import { invalidArgument, MemberClient, RpcError } from './member-client.ts';
import { type Bytes, type Message, type MessageName, type Method, METHODS } from './messages.ts';
import { snapshotFileOf } from './snapshot/saved-snapshot.ts';
import { STORAGE_VERSION } from './snapshot/snapshot-file.ts';
import { WatchStream } from './watch-stream.ts';
import { decode, encode } from './wire.ts';

const OK: RpcStatus = { code: CODES.OK, message: '' };
const CHUNK_BYTES = 32 * 1024;
/** Limits the requests of a stream that wait for their turn. */
const MAX_WAITING_BYTES = 8 * MAX_REQUEST_BYTES;
const BYTES_PER_REQUEST = 256;

export function openCall(sim: Sim, ctx: Context, start: CallStart, receive: (event: CallEvent) => void): EtcdCall {
  const call = new Call(new MemberClient(sim, ctx, start), start.method, receive);
  if (start.request !== undefined) {
    call.send({ request: start.request });
    call.send({ isLast: true });
  }
  return call;
}

class Call implements EtcdCall {
  readonly #client: MemberClient;
  readonly #method: Method;
  readonly #watches: WatchStream;
  /** Undefined after the end. */
  #receive: ((event: CallEvent) => void) | undefined;
  /** The first one is being answered. */
  readonly #requests: Bytes[] = [];
  #waitingBytes = 0;
  #hasLastRequest = false;

  constructor(client: MemberClient, method: Method, receive: (event: CallEvent) => void) {
    this.#client = client;
    this.#method = method;
    this.#receive = receive;
    this.#watches = new WatchStream(
      client,
      (response) => this.#receive?.({ response }),
      (error) => this.#end(error),
    );
  }

  send(step: CallStep): void {
    if (this.#receive === undefined) return;
    if ('takenBytes' in step) return this.#watches.confirm(step.takenBytes);
    if ('isLast' in step) {
      this.#hasLastRequest = true;
      return this.#endIfDone();
    }
    this.#waitingBytes += step.request.length + BYTES_PER_REQUEST;
    if (this.#waitingBytes > MAX_WAITING_BYTES && this.#requests.length > 0) return this.#end(TOO_MANY_REQUESTS);
    const { sim, ctx } = this.#client;
    // A step can arrive between two events, where a new task would wait for the next one.
    if (this.#requests.push(step.request) === 1) sim.clock.after(0, ctx.background, () => sim.spawn(this.#answerAll()));
  }

  close(): void {
    this.#receive = undefined;
    this.#watches.close();
  }

  *#answerAll(): Task<void> {
    try {
      for (
        let request = this.#requests[0];
        request !== undefined && this.#receive !== undefined;
        request = this.#requests[0]
      ) {
        yield* this.#answer(request);
        this.#requests.shift();
        this.#waitingBytes -= request.length + BYTES_PER_REQUEST;
      }
      this.#endIfDone();
    } catch (error) {
      // A RangeError means that the response is longer than a string can be.
      if (error instanceof RangeError)
        return this.#end({ code: CODES.ResourceExhausted, message: 'grpc: trying to send message larger than max' });
      if (!(error instanceof RpcError)) throw error;
      this.#end(error);
    }
  }

  *#answer(bytes: Bytes): Task<void> {
    const client = this.#client;
    const method = this.#method;
    if (method === 'Watch') return yield* this.#watches.take(decodeRequest('WatchRequest', bytes));
    const [, requestName, responseName] = METHODS[method];
    const request = decodeRequest(requestName, bytes);
    yield* client.status();
    if (bytes.length > MAX_REQUEST_BYTES && method !== 'Range') throw invalidArgument('request is too large');
    if (method === 'Snapshot') return this.#sendSnapshot(yield* client.ask<SnapshotResult>({ op: 'snapshot' }));
    const answer = answers[method satisfies AnsweredMethod] as (
      client: MemberClient,
      request: object,
    ) => Task<Message<typeof responseName>>;
    const response = encode(responseName, yield* answer(client, request));
    this.#receive?.({ response });
  }

  #sendSnapshot(snapshot: SnapshotResult): void {
    const file = snapshotFileOf(snapshot);
    for (let at = 0; at < file.length; at += CHUNK_BYTES) {
      const blob = file.slice(at, at + CHUNK_BYTES);
      const chunk = { remaining_bytes: file.length - at - blob.length, blob, version: STORAGE_VERSION };
      this.#receive?.({ response: encode('SnapshotResponse', chunk) });
    }
  }

  /** Watches go on when their client sends no more requests. */
  #endIfDone(): void {
    if (this.#hasLastRequest && this.#requests.length === 0 && this.#method !== 'Watch') this.#end(OK);
  }

  #end({ code, message }: RpcStatus): void {
    const receive = this.#receive;
    this.close();
    receive?.({ status: { code, message } });
  }
}

function decodeRequest<Name extends MessageName>(name: Name, bytes: Bytes): Message<Name> {
  try {
    return decode(name, bytes);
  } catch (error) {
    throw new RpcError(CODES.Internal, `grpc: error unmarshalling request: ${(error as Error).message}`);
  }
}
