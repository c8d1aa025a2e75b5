// Connects the gRPC stream of a client of etcd with a call in the cluster, and limits the memory that all clients
// together can occupy.
import type { ServerDuplexStream } from '@grpc/grpc-js';
import {
  type CallEvent,
  CODES,
  CONFIRM_BYTES,
  type EtcdCall,
  MAX_REQUEST_BYTES,
  type OpenCall,
  type RpcStatus,
  TOO_MANY_REQUESTS,
} from '../../../components/etcd-api/call-types.ts';
import { type Bytes, type Method, METHODS } from '../../../components/etcd-api/messages.ts';

export type GrpcStream = ServerDuplexStream<Bytes, Bytes>;

/** What the calls of all ports have in common. */
export interface SharedState {
  readonly open: OpenCall;
  readonly rewrite: (method: Method, response: Bytes) => Bytes | Promise<Bytes>;
  calls: number;
  /** The requests of open calls, and the responses that clients have not read. */
  heldBytes: number;
}

/** etcd lets gRPC read this much more than a request may have. */
const MAX_MESSAGE_BYTES = MAX_REQUEST_BYTES + 512 * 1024;
/** etcd's limit for writes that are committed but not yet applied. */
const MAX_CALLS = 5_000;
const MAX_HELD_BYTES = 256 * 1024 * 1024;
/** What Node holds for a message besides its content. */
const BYTES_PER_MESSAGE = 200;
const SMALL_BYTES = 16 * 1024;

export class ClientCall {
  readonly #shared: SharedState;
  readonly #method: Method;
  readonly #stream: GrpcStream;
  #call: EtcdCall | undefined;
  /** Settled when all events so far have been passed to the stream. */
  #passed: Promise<void> = Promise.resolve();
  #heldBytes = 0;
  #takenBytes = 0;
  /** After its end, a call keeps its place until the client has read the rest. */
  #phase: 'open' | 'ended' | 'released' = 'open';

  constructor(shared: SharedState, method: Method, stream: GrpcStream) {
    this.#shared = shared;
    this.#method = method;
    this.#stream = stream;
  }

  begin(member: string): void {
    const stream = this.#stream;
    if (this.#shared.calls >= MAX_CALLS) return fail(stream, TOO_MANY_REQUESTS);
    const start = { member, method: this.#method, requireLeader: stream.metadata.get('hasleader')[0] === 'true' };
    const isStream = METHODS[this.#method].at(-1) === 'both';
    this.#shared.calls++;
    for (const event of ['cancelled', 'close']) stream.on(event, () => this.#release());
    if (isStream) this.#call = this.#shared.open(start, (event) => this.#receive(event));
    stream.on('data', (request: Bytes) => {
      if (this.#phase !== 'open') return;
      if (request.length > MAX_MESSAGE_BYTES) return this.#end(tooLarge(request.length));
      if (this.#shared.heldBytes > MAX_HELD_BYTES) return this.#end(TOO_MANY_REQUESTS);
      if (isStream) return this.#call?.send({ request });
      if (this.#call !== undefined) return;
      this.#hold(request.length);
      this.#call = this.#shared.open({ ...start, request }, (event) => this.#receive(event));
    });
    stream.on('end', () => {
      if (isStream) this.#call?.send({ isLast: true });
      else if (this.#call === undefined)
        this.#end({ code: CODES.Internal, message: 'cardinality violation: received no request message' });
    });
  }

  #receive(event: CallEvent): void {
    // A rewrite fails if no port can be opened.
    this.#passed = this.#passed
      .then(() => this.#pass(event))
      .catch((error: unknown) => this.#end({ code: CODES.Internal, message: String(error) }));
  }

  async #pass(event: CallEvent): Promise<void> {
    if ('status' in event) return this.#end(event.status);
    const response = await this.#shared.rewrite(this.#method, event.response);
    if (this.#phase !== 'open') return;
    // A small response may confirm a write, so it always passes.
    if (this.#shared.heldBytes > MAX_HELD_BYTES && response.length > SMALL_BYTES) return this.#end(TOO_MANY_REQUESTS);
    this.#hold(response.length + BYTES_PER_MESSAGE);
    this.#stream.write(response, () => {
      this.#hold(-response.length - BYTES_PER_MESSAGE);
      this.#takenBytes += response.length;
      if (this.#takenBytes < CONFIRM_BYTES) return;
      this.#call?.send({ takenBytes: this.#takenBytes });
      this.#takenBytes = 0;
    });
  }

  #hold(bytes: number): void {
    if (this.#phase === 'released') return;
    this.#heldBytes += bytes;
    this.#shared.heldBytes += bytes;
  }

  #end(status: RpcStatus): void {
    if (this.#phase !== 'open') return;
    this.#phase = 'ended';
    this.#call?.close();
    if (status.code === CODES.OK) this.#stream.end();
    else fail(this.#stream, status);
  }

  #release(): void {
    if (this.#phase === 'released') return;
    this.#hold(-this.#heldBytes);
    this.#phase = 'released';
    this.#shared.calls--;
    this.#call?.close();
  }
}

export function fail(stream: GrpcStream, { code, message }: RpcStatus): void {
  stream.emit('error', { code, details: message });
}

function tooLarge(bytes: number): RpcStatus {
  return {
    code: CODES.ResourceExhausted,
    message: `grpc: received message larger than max (${bytes} vs. ${MAX_MESSAGE_BYTES})`,
  };
}
