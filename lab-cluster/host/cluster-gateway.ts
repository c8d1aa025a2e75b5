// Applies the requests of external clients to the running cluster as logged inputs. While the cluster is paused, it
// answers reads from the frozen state. If the cluster is saved to disk, responses and watch events wait until the state
// that they show is saved.
import {
  type ApiRequest,
  type ApiResponse,
  type Cluster,
  type Output,
  storesObjects,
  type StreamFrame,
  type AnyVisit,
  type Login,
} from '../index.ts';
import {
  type RequestResult,
  type Gateway,
  LAB_PATH,
  type SessionLink,
  type SessionReceiver,
  type StreamReceiver,
} from './gateway.ts';
import { GatewayEtcd } from './gateway-etcd.ts';
import { type CurrentCluster, GatewaySessions } from './gateway-sessions.ts';
import { BrowserCredentials } from './real-browsers/browser-credentials.ts';
import { admittedRequest, noteApiAnswer, openFiltered } from './real-browsers/filtered-gateway.ts';
import type { Saver } from './saver.ts';
import { answerMethod, type CallMethod } from './served-methods.ts';

interface OpenStream {
  readonly number: number;
  readonly receiver: StreamReceiver;
  readonly answered: () => void;
  /** True for a watch, false for a log. */
  readonly isWatch: boolean;
  isOpen: boolean;
  /** A client that reads another format than JSON gets no error event before the stream ends. */
  isJson: boolean;
}

/**
 * Sent to open watches when the cluster is replaced. Revisions of the new one mean something else, so clients must list
 * again, as after a compaction.
 */
const EXPIRED: StreamFrame = {
  type: 'ERROR',
  object: {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: 'The resourceVersion for the provided watch is too old.',
    reason: 'Expired',
    code: 410,
  },
};

export interface GatewayOwner {
  /** Undefined while no cluster is running. */
  readonly current: () => CurrentCluster | undefined;
  /** Called after each input. */
  readonly onInput: () => void;
  /** Called if an input threw an error. */
  readonly onBug: (error: unknown) => void;
  readonly callMethod: CallMethod;
}

export class ClusterGateway implements Gateway {
  /** Every request passes these rules before it becomes an input. */
  readonly credentials = new BrowserCredentials(() => this.#saver.touch?.());
  readonly #callMethod: CallMethod;
  readonly #current: () => CurrentCluster | undefined;
  readonly #onInput: () => void;
  readonly #onBug: (error: unknown) => void;
  readonly #saver: Saver;
  readonly #streams = new Set<OpenStream>();
  readonly #sessions: GatewaySessions;
  readonly #etcd: GatewayEtcd;
  readonly #pending = new Set<(result: RequestResult) => void>();
  /** Numbers are never reused, because a rewind applies the inputs of the previous cluster to the new one. */
  #nextStream = 1;

  constructor({ current, onInput, onBug, callMethod }: GatewayOwner, saver: Saver = NOT_SAVED) {
    this.#saver = saver;
    this.#onBug = onBug;
    this.#callMethod = callMethod;
    this.#current = current;
    this.#onInput = onInput;
    this.#sessions = new GatewaySessions({ current, saver, put: (act) => this.#guard(act) });
    this.#etcd = new GatewayEtcd({ current, saver, put: (act) => this.#guard(act) });
  }

  readonly etcd: Gateway['etcd'] = (start, receive) => this.#etcd.open(start, receive);

  get etcdMembers(): readonly string[] {
    return this.#etcd.members;
  }

  acceptsEtcdClients(member: string): boolean {
    return this.#etcd.accepts(member);
  }

  get signerCertificate(): string | undefined {
    return this.#current()?.cluster.signerCertificate;
  }

  get dateMs(): number {
    return this.#current()?.cluster.dateMs ?? 0;
  }

  send(sent: ApiRequest, done: (result: RequestResult) => void): void {
    const current = this.#current();
    if (current === undefined) return done('refused');
    const request = admittedRequest(this.credentials, sent);
    if (request.path.startsWith(LAB_PATH)) return void this.#answerMethod(request, done);
    const { cluster, pace } = current;
    const { problem } = this.#saver;
    if (problem !== undefined && storesObjects(request)) return done(cluster.reject(request, refusal(problem)));
    const frozen = pace.paused && !pace.runsFast && request.method === 'GET' ? cluster.readAs(request) : undefined;
    if (frozen !== undefined) return this.#saver.afterSave(() => done(frozen));
    const answered = pace.addWaitingClient();
    const settle = (result: RequestResult): void => {
      if (!this.#pending.delete(settle)) return;
      answered();
      noteApiAnswer(this.credentials, request, result);
      this.#saver.afterSave((failure) =>
        done(failure !== undefined && isChange(request, result) ? refusal(failure) : result),
      );
    };
    this.#pending.add(settle);
    this.#guard(() =>
      cluster.apply(
        { type: 'api', request, bare: true },
        (output) => output.type === 'api' && settle(output.fault ?? output.response),
      ),
    );
  }

  async #answerMethod(request: ApiRequest, done: (result: RequestResult) => void): Promise<void> {
    const answer = await answerMethod(request, this.#callMethod);
    // A fault changes no revision.
    if (answer.code === 200) this.#saver.touch?.();
    this.#saver.afterSave(() => done(answer));
  }

  reject(request: ApiRequest, refusal: ApiResponse): ApiResponse {
    return this.#current()?.cluster.reject(request, refusal) ?? refusal;
  }

  open(sent: ApiRequest, receiver: StreamReceiver): () => void {
    const request = admittedRequest(this.credentials, sent);
    const current = this.#current();
    if (current === undefined) {
      receiver.opened('refused');
      receiver.end();
      return () => {};
    }
    const { cluster, pace } = current;
    const isWatch = !request.path.endsWith('/log');
    const stream: OpenStream = {
      number: this.#nextStream++,
      receiver: deliverAfterSave(receiver, this.#saver),
      answered: pace.addWaitingClient(),
      isWatch,
      isOpen: false,
      isJson: true,
    };
    this.#streams.add(stream);
    const take = (output: Output): void => {
      if (!this.#streams.has(stream)) return;
      if (output.type === 'frame') return stream.receiver.frame(output.frame);
      if (output.type === 'end') return this.#end(stream);
      if (output.type !== 'api') return;
      stream.answered();
      noteApiAnswer(this.credentials, request, output.fault ?? output.response);
      stream.isJson = output.fault !== undefined || output.response.headers?.['content-type'] === undefined;
      stream.isOpen = output.fault === undefined && output.response.code === 200 && output.response.body === undefined;
      stream.receiver.opened(output.fault ?? output.response);
    };
    this.#guard(() =>
      cluster.apply({ type: 'open', stream: stream.number, request: { ...request, canStream: true } }, take),
    );
    return () => this.#close(stream, cluster);
  }

  visit(visit: AnyVisit, receiver: SessionReceiver): SessionLink {
    return openFiltered(this.credentials, (filtered) => this.#sessions.visit(visit, filtered), receiver);
  }

  login(login: Login, receiver: SessionReceiver): SessionLink {
    return this.#sessions.login(login, receiver);
  }

  connect(sent: ApiRequest, receiver: SessionReceiver): SessionLink {
    const request = admittedRequest(this.credentials, sent);
    const open = (each: SessionReceiver): SessionLink => this.#sessions.connect(request, each);
    return request.path.endsWith('/portforward') ? openFiltered(this.credentials, open, receiver) : open(receiver);
  }

  /**
   * For the programs of the simulated computer. They have no credentials but those that the user types, so their bytes
   * pass unchanged.
   */
  get simulatedSessions(): Pick<GatewaySessions, 'connect' | 'visit'> {
    return this.#sessions;
  }

  /**
   * Call this when the cluster is replaced or stopped. Resets the connections of pending requests, and ends all
   * streams.
   */
  endAll(): void {
    for (const stream of this.#streams) {
      if (stream.isWatch && stream.isJson && stream.isOpen) stream.receiver.frame(EXPIRED);
      this.#end(stream);
    }
    this.#sessions.endAll();
    this.#etcd.endAll();
    for (const settle of this.#pending) settle('reset');
  }

  #end(stream: OpenStream): void {
    if (!this.#streams.delete(stream)) return;
    stream.answered();
    stream.receiver.end();
  }

  /** The client closed the stream. For the cluster, that is an input too. */
  #close(stream: OpenStream, cluster: Cluster): void {
    if (!this.#streams.delete(stream)) return;
    stream.answered();
    if (this.#current()?.cluster !== cluster) return;
    this.#guard(() => cluster.apply({ type: 'close', stream: stream.number }));
  }

  /** An error in the simulation stops the cluster, and must not reach the HTTPS server. */
  #guard(put: () => void): void {
    try {
      put();
    } catch (error) {
      this.#onBug(error);
      return;
    }
    this.#onInput();
  }
}

/** For clusters that are not saved. */
const NOT_SAVED: Saver = { problem: undefined, afterSave: (act) => act(undefined) };

/** Delays each call of the receiver until the present state of the cluster is saved. The order stays the same. */
function deliverAfterSave(receiver: StreamReceiver, saver: Saver): StreamReceiver {
  if (saver === NOT_SAVED) return receiver;
  return {
    opened: (result) => saver.afterSave(() => receiver.opened(result)),
    frame: (frame) => saver.afterSave(() => receiver.frame(frame)),
    end: () => saver.afterSave(() => receiver.end()),
  };
}

function isChange(request: ApiRequest, result: RequestResult): boolean {
  return typeof result !== 'string' && result.code < 400 && storesObjects(request);
}

/** Models ErrorToAPIStatus of apiserver/pkg/endpoints/handlers/responsewriters for an error of etcd. */
function refusal(message: string): ApiResponse {
  return { code: 500, body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 } };
}
