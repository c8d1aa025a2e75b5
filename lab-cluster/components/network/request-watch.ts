// Writes one connection into the log of requests, and into the record that it belongs to: its way, and the result of
// each request on it.
import type { Now } from '../../base/sim/sim.ts';
import type { CarriedRequest, Connection, ConnectionObserver, ProxyChoice, ServerFault } from '../../unix/network.ts';
import type { Bytes } from '../../unix/open-file.ts';
import {
  awaitingReply,
  CONTINUE,
  HANDSHAKE,
  REQUEST_LINE,
  STATUS_LINE,
  watchReplies,
  withoutConnection,
} from './client-reply.ts';
import type { DnsLookup, PacketWalk } from './packet-walk-types.ts';
import { foundOnNodes, receiverAt } from './record/arrival.ts';
import { askedIn, bodyIn, headlineOf } from './record/http-facts.ts';
import type { LocalConnection } from './record/plain-walks.ts';
import type { FoundOnNodes, RecordedCall, RecordedClient, RequestRecord } from './record/record-types.ts';
import type { LoggedRequest, RequestLog } from './request-log.ts';
import type { ClusterNetwork } from './walk-types.ts';
import { changedWalk } from './worded-walk.ts';

/** Of one server for one request, and of a whole record. */
const MAX_CALLS = 12;
const MAX_RECORDED_CALLS = 40;
/** Browsers ask for it by themselves, and most pages have none. */
const ICON_REQUEST = 'GET /favicon.ico ';
const FAILURES = { answered: '', refused: 'refused', dropped: 'timed out', unroutable: 'unreachable' } as const;

export interface WatchedCall extends Pick<LoggedRequest, 'from' | 'origin' | 'protocol'> {
  readonly host?: string;
  readonly asked?: string | undefined;
  readonly lookup?: DnsLookup | undefined;
  readonly service?: string | undefined;
  /** The request that the sender is answering. */
  readonly served?: CarriedRequest | undefined;
  /** The same at a later moment, for a connection that stays open. */
  readonly serving?: (() => CarriedRequest | undefined) | undefined;
  readonly isSteady?: boolean;
  /** With it, each request begins a record. */
  readonly client?: RecordedClient | undefined;
  /** Called with the walk, and again with each reply. */
  readonly report?: ((walk: PacketWalk) => void) | undefined;
  /** It does not count as traffic, so only a record and "why?" see it. */
  readonly isUnlogged?: boolean;
  readonly local?: LocalConnection;
  readonly assumedFrom?: string | undefined;
}

type Way = Pick<LoggedRequest, 'span' | 'address' | 'port' | 'pod' | 'endpoint' | 'outcome' | 'loss'>;

export class RequestWatch implements CarriedRequest {
  readonly isSteady: boolean | undefined;
  readonly #log: RequestLog;
  readonly #clock: Now;
  readonly #call: WatchedCall;
  readonly #connection: number;
  #walk: PacketWalk | undefined;
  #found: FoundOnNodes | undefined;
  #request: LoggedRequest | undefined;
  #parent: LoggedRequest | undefined;
  #record: RequestRecord | undefined;
  #recorded: RecordedCall | undefined;

  constructor(log: RequestLog, clock: Now, call: WatchedCall) {
    this.#log = log;
    this.#clock = clock;
    this.#call = call;
    this.#connection = call.client === undefined ? 0 : log.records.nextConnection();
    this.isSteady = call.isUnlogged === true ? undefined : call.isSteady === true;
  }

  get isWaiting(): boolean {
    return this.#request?.result === undefined;
  }

  /** That of its newest request. */
  get record(): RequestRecord | undefined {
    return this.#record;
  }

  get isRecorded(): boolean {
    const { client, served } = this.#call;
    return client !== undefined || (served instanceof RequestWatch && served.#record !== undefined);
  }

  /** Logs an attempt to connect. It replaces an earlier attempt. */
  sent(walk: PacketWalk, network: ClusterNetwork): void {
    const { hops, span, outcome, end } = walk;
    const { local, isSteady, protocol } = this.#call;
    const isMade = outcome === 'answered';
    const way = hops.filter(({ direction, place }) => direction === 'out' && place !== 'coredns');
    const [address = '', port = 0] = way[0]?.destination.split(':') ?? [];
    const last = way.length > 1 || !isMade ? way.at(-1) : undefined;
    const endpoint = last?.destination ?? '';
    const isExamined = !isMade || (isSteady !== true && this.isRecorded);
    const receiver = isExamined ? (local?.receiver ?? receiverAt(endpoint, network)) : undefined;
    const pod = isMade && last?.place.includes('/') === true ? last.place : (receiver?.pod ?? '');
    this.withdraw();
    this.#found = isExamined ? foundOnNodes(walk, receiver, network) : undefined;
    this.#open(walk, { span, address, port: Number(port), pod, endpoint, outcome, loss: isMade ? undefined : end });
    this.end(address === '' ? 'unknown host' : FAILURES[outcome]);
    this.#report(protocol === undefined ? awaitingReply : undefined);
  }

  /** Logs a request that ended before a packet was sent. */
  unsent(walk: PacketWalk): void {
    const { outcome, end } = walk;
    const loss = outcome === 'answered' ? undefined : end;
    const span = walk.span || (this.#call.client?.session ?? 0);
    this.#open(walk, { span, address: '', port: 0, pod: '', endpoint: '', outcome, loss });
    const failure = loss?.type === 'noNameServer' || loss?.query !== undefined ? 'DNS timed out' : 'unknown host';
    this.end(loss === undefined ? '' : failure);
    this.#report();
  }

  /** The port was open, but its socket did not take the connection. */
  unaccepted(): void {
    this.end('refused');
    this.#report(withoutConnection);
  }

  /** Another attempt counts instead. */
  withdraw(): void {
    if (this.#request === undefined) return;
    this.#request.isReplaced = true;
    this.#noteChange(this.#request);
    this.#dropRecord();
  }

  end(failure: string, status = ''): void {
    if (this.#request === undefined) return;
    const hadFailed = Boolean(this.#request.result?.failure);
    this.#request.result = { endUs: this.#clock.nowUs, status, failure };
    this.#noteChange(this.#request);
    if (failure !== '' && !hadFailed && this.#record !== undefined && this.#call.client?.kind === 'traffic')
      this.#log.records.addFailed(this.#record);
  }

  onRouted(choice: ProxyChoice): void {
    if (this.#request === undefined) return;
    this.#request.choice = choice;
    this.#noteChange(this.#request);
  }

  onFault(fault: ServerFault | undefined): void {
    if (this.#request === undefined) return;
    this.#request.fault = fault;
    this.#log.faults.note(this.#request, { isForRequest: this.#call.served !== undefined });
  }

  /** Observes the client's end. A connection without HTTP keeps the result of its handshake. */
  observe(connection: Connection): void {
    if (this.#isUsers && this.#walk !== undefined) {
      const onReply = (walk: PacketWalk): void => this.#report(() => walk);
      watchReplies(connection, this.#walk, () => this.#clock.nowUs, onReply);
    }
    const next = connection.observer;
    let asked = 0;
    let awaits: 'page' | 'icon' | undefined;
    let isInHandshake = false;
    let isSecure = false;
    let lacksBody = false;
    const onWrite = (bytes: Bytes): void => {
      isInHandshake = bytes.startsWith(HANDSHAKE);
      isSecure ||= isInHandshake;
      if (awaits !== undefined || this.#request === undefined) return;
      if (!REQUEST_LINE.test(bytes)) return asked === 0 && !isInHandshake ? this.#noteReuse(this.#request) : undefined;
      if (asked++ > 0) this.#addToLog(this.#begin(this.#request, this.#call.serving?.(), 'reused'));
      awaits = bytes.startsWith(ICON_REQUEST) ? 'icon' : 'page';
      this.#request.result = undefined;
      this.#noteChange(this.#request);
      if (this.#recorded === undefined || this.#call.isSteady === true) return;
      this.#recorded.http = { ...askedIn(bytes), isSecure };
      if (awaits === 'icon' && this.#recorded.http.agent === 'Mozilla') this.#dropRecord();
    };
    const onRead = (bytes: Bytes): void => {
      const recorded = bytes === '' || isInHandshake ? undefined : this.#recorded;
      if (recorded !== undefined)
        recorded.answer = lacksBody && awaits === undefined ? headlineOf(bytes) : (recorded.answer ?? '');
      lacksBody = false;
      if (awaits === undefined || bytes === CONTINUE) return;
      const [, code = '', reason = ''] = STATUS_LINE.exec(bytes) ?? [];
      const isError = Number(code) >= 400 && !(awaits === 'icon' && code === '404');
      if (recorded !== undefined && this.#call.isSteady !== true) {
        recorded.answer = headlineOf(bodyIn(bytes));
        lacksBody = /\n\r?\n$/.test(bytes) && recorded.answer === '';
      }
      this.end(bytes === '' ? 'no answer' : isError ? `status ${code}` : '', code + reason);
      awaits = undefined;
    };
    connection.observer = {
      onWrite: (bytes) => (onWrite(bytes), next?.onWrite(bytes)),
      onRead: (bytes) => (onRead(bytes), next?.onRead(bytes)),
      onEnd: () => {
        // A client that has only ended its output may still get the answer, which then corrects this.
        if (awaits !== undefined) this.end('timed out');
        // The server does not speak TLS, or the client rejects its certificate.
        else if (isInHandshake && asked === 0) this.end('TLS failed');
        next?.onEnd();
      },
    } satisfies ConnectionObserver;
  }

  get #isUsers(): boolean {
    const { client } = this.#call;
    return client !== undefined && client.kind !== 'traffic';
  }

  #report(change?: (walk: PacketWalk) => PacketWalk): void {
    if (!this.#isUsers || this.#recorded === undefined) return;
    if (change !== undefined) this.#recorded.walk = change(this.#recorded.walk);
    this.#call.report?.(this.#recorded.walk);
  }

  #dropRecord(): void {
    if (this.#record === undefined || !this.#isUsers) return;
    this.#log.records.remove(this.#record);
    this.#record = this.#recorded = undefined;
  }

  #open(walk: PacketWalk, way: Way): void {
    const { client, served } = this.#call;
    this.#walk = this.#isUsers
      ? changedWalk(walk, { connection: this.#connection, span: walk.span || (client?.session ?? 0) })
      : walk;
    this.#addToLog(this.#begin(way, served, 'new'));
  }

  #noteChange(request: LoggedRequest): void {
    if (this.#call.isUnlogged !== true) this.#log.noteChange(request);
  }

  #addToLog(request: LoggedRequest): void {
    if (this.#call.isUnlogged !== true) this.#log.add(request);
    else if (request.via === undefined && request.from.kind !== 'internet' && request.protocol === undefined)
      this.#log.addUncounted(request);
  }

  /**
   * A server uses its open connection to a database for another request. That is no new traffic, but it belongs to that
   * record.
   */
  #noteReuse(earlier: LoggedRequest): void {
    const served = this.#call.serving?.();
    if (!(served instanceof RequestWatch) || served.#record === undefined || served.#request === this.#parent) return;
    this.#begin(earlier, served, 'reused');
    this.end('');
  }

  #begin(
    { span, address, port, pod, endpoint, outcome, loss }: Way,
    served: CarriedRequest | undefined,
    use: 'new' | 'reused',
  ): LoggedRequest {
    const { from, origin, host = '', asked = host, service = '', protocol, local } = this.#call;
    const request: LoggedRequest = {
      startUs: this.#clock.nowUs,
      span,
      from,
      origin,
      host,
      asked,
      service,
      address,
      port,
      pod,
      endpoint,
      outcome,
      loss,
      result: undefined,
      choice: undefined,
      calls: undefined,
      isReplaced: false,
    };
    // Few entries have these fields, and the log keeps many.
    if (protocol !== undefined || local !== undefined) Object.assign(request, { protocol, via: local?.via });
    if (outcome === 'refused' && pod !== '') Object.assign(request, { listening: this.#found?.listening });
    const server = served instanceof RequestWatch ? served : undefined;
    this.#request = request;
    this.#parent = server === undefined ? undefined : server.#request;
    if (this.#parent !== undefined) addCall(this.#parent, request);
    this.#addToRecord(request, server, use);
    return request;
  }

  #addToRecord(request: LoggedRequest, server: RequestWatch | undefined, use: 'new' | 'reused'): void {
    const { client, assumedFrom } = this.#call;
    const walk = this.#walk;
    this.#record = server === undefined ? undefined : server.#record;
    this.#recorded = undefined;
    if (walk === undefined || (client === undefined && this.#record === undefined)) return;
    const isReused = use === 'reused';
    const lookup = isReused ? undefined : (this.#call.lookup ?? walk.lookup);
    const call: RecordedCall = {
      request,
      walk,
      lookup,
      found: this.#found,
      isReused,
      assumedFrom,
      http: undefined,
      answer: undefined,
      calls: [],
    };
    if (server !== undefined && this.#record !== undefined) {
      if (++this.#record.callCount > MAX_RECORDED_CALLS) return;
      server.#recorded?.calls.push(call);
    } else if (client !== undefined) {
      this.#record = { connection: this.#connection, client, first: call, callCount: 1, times: 1 };
      if (this.#isUsers) this.#log.records.add(this.#record);
    }
    this.#recorded = call;
  }
}

/**
 * A call after the end of a request cannot explain its result, so only the record has it. But a failed retry stands for
 * its earlier attempt.
 */
function addCall(parent: LoggedRequest, call: LoggedRequest): void {
  const isFailedRetry = call.loss !== undefined && parent.calls?.at(-1)?.isReplaced === true;
  if (isFailedRetry) parent.calls?.pop();
  else if (parent.result !== undefined) return;
  if ((parent.calls ??= []).length < MAX_CALLS) parent.calls.push(call);
}
