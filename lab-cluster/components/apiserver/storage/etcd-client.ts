// Sends typed requests to etcd over the simulated network, and fails over between its members. Errors have upstream's
// messages.
// Models go.etcd.io/etcd/client/v3. Simplified: all requests go to one member until it fails, while upstream takes the
// members in turn.
import type { Status } from '../../../api/shared/errors/status.ts';
import type {
  CompactRequest,
  EtcdError,
  EtcdReply,
  LeaseGrantRequest,
  LeaseResult,
  RangeRequest,
  RangeResult,
  TxnRequest,
  TxnResult,
  WatchFrame,
  WatchRequest,
  WatchResult,
} from '../../etcd/api.ts';
import type { CallResult, Context, Micros, NetFault, Sim, Stream, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { Metrics } from '../monitoring/metrics.ts';
import { timedOut } from '../request/request-timeout.ts';

export type EtcdAnswer<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly status: Status };

/** How often and at which interval a request retries while etcd refuses connections. */
const REFUSED_RETRIES = 4;
const REFUSED_DELAY_MS = 250;
/** New requests go to the next member when this one has answered nothing for so long. */
const SILENCE_US = 2_000_000;
/** gRPC closes a connection whose data is not acknowledged for this long (keepaliveTimeout of the storage backend). */
const CONNECTION_TIMEOUT_MS = 10_000;
/** The limit of a health check (--etcd-healthcheck-timeout). */
const HEALTH_TIMEOUT_MS = 2_000;
const HEALTH_CHECK: RangeRequest = { op: 'range', key: '/registry/health' };

/** After these errors, nothing has changed in etcd, so any request can be sent again. */
const NOT_PROPOSED: ReadonlySet<EtcdError['reason']> = new Set(['noLeader', 'learner', 'proposalDropped']);
/** After these errors, a write may have been committed. */
const UNDECIDED: ReadonlySet<EtcdError['reason']> = new Set(['leaderChanged', 'stopped']);

export interface EtcdEndpoints {
  /** As in --etcd-servers. The client begins with the first one. */
  readonly addresses: readonly string[];
  /**
   * Whether etcd has several members, or the cluster several API servers. The cache alone then cannot tell that it is
   * up to date.
   */
  readonly isReplicated: boolean;
  /** Where a connection to one of `addresses` leads now. Nothing listens there if a port or a certificate is wrong. */
  readonly route?: ((address: string) => string) | undefined;
}

export interface EtcdWatchHandlers {
  opened(result: EtcdReply<WatchResult>): void;
  frame(frame: WatchFrame): void;
  closed(fault: NetFault | undefined): void;
}

export class EtcdClient {
  readonly addresses: readonly string[];
  readonly isReplicated: boolean;
  /** Called when the client turns to another member. */
  onFailover: () => void = () => {};
  readonly #sim: Sim;
  readonly #metrics: Metrics;
  readonly #timeoutMs: number | undefined;
  readonly #route: (address: string) => string;
  #address: string;
  /** When the oldest request after the member's last answer was sent. */
  #silentSinceUs: Micros | undefined;

  constructor(sim: Sim, { addresses, isReplicated, route = (address) => address }: EtcdEndpoints, metrics: Metrics) {
    this.#route = route;
    this.addresses = addresses;
    this.isReplicated = isReplicated;
    this.#sim = sim;
    this.#address = addresses[0] ?? '';
    this.#metrics = metrics;
    this.#timeoutMs = addresses.length > 1 ? CONNECTION_TIMEOUT_MS : undefined;
  }

  /** Returns the newest revision that a quorum has agreed on. */
  *revision(ctx: Context): Task<EtcdAnswer<number>> {
    const answer = yield* this.range(ctx, HEALTH_CHECK);
    return answer.ok ? { ok: true, value: answer.value.revision } : answer;
  }

  /** Whether a member answers a linearizable read in time. The default is the member in use. */
  *isHealthy(ctx: Context, address = this.#address): Task<boolean> {
    const result = yield* this.#sim.net.call<EtcdReply<RangeResult>>(
      this.#route(address),
      HEALTH_CHECK,
      ctx,
      HEALTH_TIMEOUT_MS,
    );
    if (result.ok && result.value.ok) return true;
    this.#leave(address);
    return false;
  }

  range(ctx: Context, request: RangeRequest): Task<EtcdAnswer<RangeResult>> {
    return this.#call(ctx, request);
  }

  txn(ctx: Context, request: TxnRequest): Task<EtcdAnswer<TxnResult>> {
    return this.#call(ctx, request);
  }

  leaseGrant(ctx: Context, request: LeaseGrantRequest): Task<EtcdAnswer<LeaseResult>> {
    return this.#call(ctx, request);
  }

  /** Returns the number of keys that lost versions. */
  compact(ctx: Context, request: CompactRequest): Task<EtcdAnswer<number>> {
    return this.#call(ctx, request);
  }

  watch(ctx: Context, request: WatchRequest, handlers: EtcdWatchHandlers): Stream {
    const address = this.#address;
    return this.#sim.net.stream<EtcdReply<WatchResult>, WatchFrame>(this.#route(address), request, ctx, {
      reply: (reply) => handlers.opened(reply),
      frame: (frame) => handlers.frame(frame),
      close: (fault) => {
        handlers.closed(fault);
        this.#leave(address);
      },
    });
  }

  *#call<T>(ctx: Context, request: { readonly op: string }): Task<EtcdAnswer<T>> {
    const askedUs = this.#sim.clock.nowUs;
    const members = this.addresses.length;
    for (let attempt = 1; ; attempt++) {
      const address = members > 1 ? this.#chooseMember() : this.#address;
      const result: CallResult<EtcdReply<T>> = yield* this.#sim.net.call<EtcdReply<T>>(
        this.#route(address),
        request,
        ctx,
        this.#timeoutMs,
      );
      if (result.ok) this.#metrics.etcdAnswered(request.op, this.#sim.clock.nowUs - askedUs);
      if (result.ok && address === this.#address) this.#silentSinceUs = undefined;
      if (result.ok && result.value.ok) return result.value;
      const problem = result.ok ? (result.value as { readonly error: EtcdError }).error : result.fault;
      if (isOfMember(problem)) this.#leave(address);
      const isLast = attempt > REFUSED_RETRIES * members || (problem === 'timeout' && attempt >= members);
      if (isLast || !this.#mayRepeat(request, problem)) return { ok: false, status: this.#statusOf(request, problem) };
      if (attempt % members === 0) yield* sleep(this.#sim, REFUSED_DELAY_MS, ctx.background);
    }
  }

  /** A write is repeated only if it has certainly changed nothing. */
  #mayRepeat({ op }: { readonly op: string }, problem: EtcdError | NetFault): boolean {
    const isSafe = op === 'range' && this.isReplicated;
    if (typeof problem === 'string') return problem === 'refused' || isSafe;
    return NOT_PROPOSED.has(problem.reason) || (isSafe && UNDECIDED.has(problem.reason));
  }

  #statusOf({ op }: { readonly op: string }, problem: EtcdError | NetFault): Status {
    if (typeof problem !== 'string') return etcdFailure(problem.message);
    if (!this.isReplicated || problem === 'refused') return etcdFailure('etcdserver: request timed out');
    if (problem === 'timeout') return timedOut({ verb: op === 'range' ? 'get' : 'update' });
    return etcdFailure('rpc error: code = Unavailable desc = error reading from server: EOF');
  }

  #chooseMember(): string {
    const { nowUs } = this.#sim.clock;
    if (nowUs - (this.#silentSinceUs ?? nowUs) > SILENCE_US) this.#leave(this.#address);
    this.#silentSinceUs ??= nowUs;
    return this.#address;
  }

  /** Turns to the next member, unless another failed request has done so already. */
  #leave(address: string): void {
    const { addresses } = this;
    if (addresses.length === 1 || address !== this.#address) return;
    this.#address = addresses[(addresses.indexOf(address) + 1) % addresses.length] ?? address;
    this.#silentSinceUs = undefined;
    this.onFailover();
  }
}

/** Whether another member might succeed. */
function isOfMember(problem: EtcdError | NetFault): boolean {
  return typeof problem === 'string' || NOT_PROPOSED.has(problem.reason) || problem.reason.startsWith('timeout');
}

/** The client gets an error of etcd unchanged, without a reason. Models responsewriters.ErrorToAPIStatus. */
export function etcdFailure(message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}
