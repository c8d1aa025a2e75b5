// Answers the clients of one member: reads, writes, leases and watches. It never reads values, and knows nothing of
// Raft.
import type { Context, Exchange, Sim, Timer } from '../../base/sim/sim.ts';
import {
  type EtcdReply,
  type KeyValue,
  type LeaseId,
  type LeaseResult,
  type LeaseTimeResult,
  type RangeRequest,
  type StatusResult,
  type StoreRequest,
  type TxnRequest,
  type TxnResult,
  VERSION_SLOT,
  type WatchFrame,
  type WatchRequest,
} from './api.ts';
import { clusterFailure } from './cluster-api.ts';
import { planDetailedTxn } from './detailed-txn.ts';
import type { Lease } from './lease.ts';
import { Maintenance } from './maintenance.ts';
import type { Replication, Service } from './replication.ts';
import { type Applied, type Command, leaseNotFound } from './state-machine.ts';
import { duplicateKey, isReadOnly, planTxn } from './txn.ts';
import { WatchHub } from './watch.ts';

/** A client may choose a key of a megabyte. The trace keeps only its start. */
const TRACED_KEY_LENGTH = 400;

export class StoreService implements Service {
  readonly #sim: Sim;
  readonly #replication: Replication;
  readonly #maintenance: Maintenance;
  readonly #hub = new WatchHub();
  readonly #watches = new Set<Exchange>();
  /** Only the leader has these timers. */
  readonly #leaseTimers = new Map<LeaseId, Timer>();
  /** Written by the current group of commands. */
  #events: KeyValue[] = [];

  /** `quotaBytes` is --quota-backend-bytes. */
  constructor(sim: Sim, replication: Replication, quotaBytes?: number) {
    this.#maintenance = new Maintenance(replication, quotaBytes);
    this.#sim = sim;
    this.#replication = replication;
  }

  serve(exchange: Exchange): void {
    const request = exchange.request as StoreRequest;
    const replication = this.#replication;
    const { ctx } = exchange;
    switch (request.op) {
      case 'range':
        if (replication.isAlone || request.serializable === true) return this.#range(request, exchange);
        return replication.linearize(ctx, exchange, () => this.#range(request, exchange));
      case 'txn':
        return this.#txn(request, exchange);
      case 'leaseGrant':
        return replication.propose(request, ctx, { verb: 'grant', object: 'lease' }, exchange);
      case 'leaseRevoke':
        return replication.propose(
          { op: 'leaseRevoke', id: request.id },
          ctx,
          { verb: 'revoke', object: `lease/${request.id}` },
          exchange,
        );
      case 'leaseKeepAlive':
        return replication.isLeader ? this.#keepAlive(request.id, exchange) : replication.forwardToLeader(exchange);
      case 'leaseTimeToLive':
        return replication.isLeader
          ? exchange.reply(this.#timeToLive(request.id), ctx)
          : replication.forwardToLeader(exchange);
      case 'alarm':
        return replication.propose(
          request,
          ctx,
          { verb: request.isActive ? 'raise' : 'disarm', object: `alarm/${request.alarm.type}` },
          exchange,
        );
      case 'leaseList':
      case 'space':
      case 'defragment':
      case 'snapshot':
      case 'hash':
        return exchange.reply(this.#maintenance.answer(request), ctx);
      case 'compact':
        return replication.propose(request, ctx, { verb: 'compact', object: `revision/${request.revision}` }, exchange);
      case 'status': {
        const { revision, compactRevision } = replication.state.store;
        const version = this.#sim.memory.get(VERSION_SLOT) as string | undefined;
        const value: StatusResult = { version, revision, compactRevision, ...replication.status() };
        return exchange.reply({ ok: true, value }, ctx);
      }
      case 'watch':
        return this.#watch(request, exchange);
    }
  }

  applied(command: Command, { reply, events }: Applied): void {
    for (const event of events) this.#events.push(event);
    if (command.op === 'leaseRevoke') {
      this.#leaseTimers.get(command.id)?.cancel();
      this.#leaseTimers.delete(command.id);
    } else if (command.op === 'leaseGrant' && reply.ok && this.#replication.isLeader) {
      const lease = this.#replication.state.lessor.keepAlive((reply.value as LeaseResult).id, this.#sim.clock.nowUs);
      if (lease !== undefined) this.#armLease(lease);
    }
  }

  appliedAll(): void {
    const events = this.#events;
    if (events.length === 0) return;
    this.#events = [];
    this.#hub.publish(events, this.#replication.state.store.revision);
  }

  stateReplaced(revision: number): void {
    const { store } = this.#replication.state;
    const missed = store.eventsFrom(revision + 1);
    if (missed.ok) this.#hub.publish(missed.value, store.revision);
    else for (const exchange of this.#watches) exchange.end(exchange.ctx);
  }

  /** A new leader gives every lease its full time again, because it does not know when clients renewed them. */
  leadershipChanged(): void {
    for (const timer of this.#leaseTimers.values()) timer.cancel();
    this.#leaseTimers.clear();
    if (!this.#replication.isLeader) return;
    for (const lease of this.#replication.state.lessor.renewAll(this.#sim.clock.nowUs)) this.#armLease(lease);
  }

  leaderMissing(cause: Context): void {
    for (const exchange of this.#watches)
      if ((exchange.request as WatchRequest).requireLeader === true) exchange.end(cause);
  }

  #range(request: RangeRequest, exchange: Exchange): void {
    exchange.reply(this.#replication.state.store.range(request.key, request.end, request), exchange.ctx);
  }

  #txn(request: TxnRequest, exchange: Exchange): void {
    const twice = duplicateKey(request);
    if (twice !== undefined) {
      const error = { reason: 'duplicateKey', message: 'etcdserver: duplicate key given in txn request' } as const;
      return exchange.reply({ ok: false, error }, exchange.ctx);
    }
    if (isReadOnly(request)) {
      const read = (): void => exchange.reply(this.#read(request), exchange.ctx);
      return request.serializable === true ? read() : this.#replication.linearize(exchange.ctx, exchange, read);
    }
    if (this.#maintenance.rejects(request, exchange)) return;
    const first = request.success[0];
    const object = first?.key?.slice(0, TRACED_KEY_LENGTH) ?? '';
    this.#replication.propose(request, exchange.ctx, { verb: first?.type ?? 'txn', object }, exchange);
  }

  #read(request: TxnRequest): EtcdReply<TxnResult> {
    const { store } = this.#replication.state;
    const plan =
      request.isDetailed === true
        ? planDetailedTxn(store, request)
        : ({ ok: true, value: planTxn(store, request) } as const);
    if (!plan.ok) return plan;
    const { changes: _, ...outcome } = plan.value;
    return { ok: true, value: { ...outcome, revision: store.revision, written: [] } };
  }

  #timeToLive(id: LeaseId): EtcdReply<LeaseTimeResult> {
    const lease = this.#replication.state.lessor.get(id);
    if (lease === undefined) return leaseNotFound();
    const remainingSeconds = Math.max(0, Math.floor((lease.deadlineUs - this.#sim.clock.nowUs) / 1_000_000));
    return { ok: true, value: { id, ttlSeconds: lease.ttlSeconds, remainingSeconds, keys: [...lease.keys] } };
  }

  #keepAlive(id: LeaseId, exchange: Exchange): void {
    const lease = this.#replication.state.lessor.keepAlive(id, this.#sim.clock.nowUs);
    if (lease === undefined) return exchange.reply(leaseNotFound(), exchange.ctx);
    this.#armLease(lease);
    exchange.reply({ ok: true, value: { id, ttlSeconds: lease.ttlSeconds } satisfies LeaseResult }, exchange.ctx);
  }

  /** Expiry is background work, because no action of the user waits for it. */
  #armLease(lease: Lease): void {
    this.#leaseTimers.get(lease.id)?.cancel();
    const expire = (): void => {
      this.#leaseTimers.delete(lease.id);
      const cause = { span: lease.grantedBy.span, background: true };
      this.#replication.propose({ op: 'leaseRevoke', id: lease.id }, cause, {
        verb: 'expire',
        object: `lease/${lease.id}`,
      });
    };
    this.#leaseTimers.set(lease.id, this.#sim.clock.after(lease.deadlineUs - this.#sim.clock.nowUs, true, expire));
  }

  #watch(request: WatchRequest, exchange: Exchange): void {
    const { store } = this.#replication.state;
    const { key, end } = request;
    const since = request.startRevision ?? 0;
    const missed = this.#missedEvents(request);
    if (!missed.ok || (request.requireLeader === true && !this.#replication.hasLeader)) {
      exchange.reply(missed.ok ? clusterFailure('noLeader') : missed, exchange.ctx);
      return exchange.end(exchange.ctx);
    }
    const send = (frame: WatchFrame): void => {
      // A follower may not have applied yet what the client has already seen on another member.
      const isEarly = (frame.events[0] as KeyValue).modRevision < since;
      const events = isEarly ? frame.events.filter(({ modRevision }) => modRevision >= since) : frame.events;
      if (events.length === 0) return;
      if (request.isDetailed !== true) return exchange.send(isEarly ? { ...frame, events } : frame, causeOf(events));
      const previous = events.map((event) => this.#replication.state.store.before(event));
      exchange.send({ ...frame, events, previous } satisfies WatchFrame, causeOf(events));
    };
    const watcher = { key, end, send };
    exchange.reply({ ok: true, value: { revision: store.revision } }, exchange.ctx);
    const catchUp = new WatchHub();
    catchUp.add(watcher);
    catchUp.publish(missed.value, store.revision);
    this.#hub.add(watcher);
    this.#watches.add(exchange);
    exchange.onFrame((_, ctx) =>
      exchange.send({ revision: this.#replication.state.store.revision, events: [] } satisfies WatchFrame, ctx),
    );
    exchange.onClose(() => {
      this.#hub.remove(watcher);
      this.#watches.delete(exchange);
    });
  }

  #missedEvents({ startRevision = 0, isDetailed }: WatchRequest): EtcdReply<readonly KeyValue[]> {
    const { store } = this.#replication.state;
    if (startRevision <= 0) return { ok: true, value: [] };
    if (isDetailed !== true || startRevision !== store.compactRevision) return store.eventsFrom(startRevision);
    return {
      ok: true,
      value: store
        .versions()
        .filter(({ modRevision }) => modRevision >= startRevision)
        .sort((a, b) => a.modRevision - b.modRevision),
    };
  }
}

/** The cause of a group of events: the first foreground commit, if there is one. */
function causeOf(events: readonly KeyValue[]): Context {
  return (events.find((event) => !event.commit.background) ?? (events[0] as KeyValue)).commit;
}
