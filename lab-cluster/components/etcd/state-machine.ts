// What the members replicate: the store, its leases and the alarms. Equal commands in equal order give equal states, so
// it has no clock and no chance.
import type { Context, Micros } from '../../base/sim/sim.ts';
import {
  type Alarm,
  type AlarmRequest,
  type CompactRequest,
  type EtcdReply,
  type KeyValue,
  LEASE_NOT_FOUND,
  type LeaseGrantRequest,
  type LeaseId,
  type LeaseResult,
  type TxnRequest,
  type TxnResult,
} from './api.ts';
import { planDetailedTxn } from './detailed-txn.ts';
import { Lessor } from './lease.ts';
import { MvccStore, type Stamp } from './mvcc.ts';
import { Space } from './space.ts';
import { allOps, planTxn } from './txn.ts';

/** A command in the log. All members share the object, so none may change it. */
export type Command =
  TxnRequest | LeaseGrantRequest | { readonly op: 'leaseRevoke'; readonly id: LeaseId } | CompactRequest | AlarmRequest;

export interface Applied {
  readonly reply: EtcdReply<unknown>;
  /** The versions that the command wrote. */
  readonly events: readonly KeyValue[];
}

const DEFAULT_HISTORY_LIMIT = 200_000;
/** Compaction runs only when the history is this much longer than the limit. So it runs less often. */
const COMPACTION_SLACK = 1.1;
const NO_EVENTS: readonly KeyValue[] = [];
const LEASE_EXISTS = {
  ok: false,
  error: { reason: 'leaseExists', message: 'etcdserver: lease already exists' },
} as const;
const CORRUPT = { ok: false, error: { reason: 'corrupt', message: 'etcdserver: corrupt cluster' } } as const;
export const NO_SPACE = {
  ok: false,
  error: { reason: 'noSpace', message: 'etcdserver: mvcc: database space exceeded' },
} as const;

export class StateMachine {
  readonly store: MvccStore;
  readonly lessor: Lessor;
  /** Not replicated: each member defragments its own file. */
  readonly space: Space;
  #alarms: readonly Alarm[];
  /** Number of revisions to keep. Older ones are compacted away. */
  historyLimit: number;

  private constructor(store: MvccStore, lessor: Lessor, historyLimit: number, copied?: StateMachine) {
    this.space = new Space(store, copied?.space);
    this.#alarms = copied?.alarms ?? [];
    this.store = store;
    this.lessor = lessor;
    this.historyLimit = historyLimit;
  }

  static empty(stamp: Stamp, historyLimit = DEFAULT_HISTORY_LIMIT): StateMachine {
    return new StateMachine(new MvccStore(stamp), new Lessor(), historyLimit);
  }

  get alarms(): readonly Alarm[] {
    return this.#alarms;
  }

  loadAlarms(alarms: readonly Alarm[]): void {
    this.#alarms = alarms;
  }

  /** A snapshot with all history. Later commands change only the state machine that applies them. */
  copy(): StateMachine {
    return new StateMachine(this.store.copy(), this.lessor.copy(), this.historyLimit, this);
  }

  /** `committedUs` and `commit` are the same on all members. They are recorded for observers, and decide nothing. */
  apply(command: Command, committedUs: Micros, commit: Context): Applied {
    const refusal = this.#alarms.length === 0 ? undefined : this.#refusal(command);
    if (refusal !== undefined) return { reply: refusal, events: NO_EVENTS };
    const applied = this.#run(command, committedUs, commit);
    const { store } = this;
    const revisions = store.revision - store.compactRevision;
    if (revisions > this.historyLimit * COMPACTION_SLACK) this.#compact(store.revision - this.historyLimit);
    return applied;
  }

  /** Models applierV3Capped and applierV3Corrupt. */
  #refusal(command: Command): EtcdReply<never> | undefined {
    if (command.op === 'alarm') return undefined;
    if (this.#alarms.some(({ type }) => type === 'CORRUPT')) return CORRUPT;
    const needsSpace =
      command.op === 'leaseGrant' || (command.op === 'txn' && allOps(command).some(({ type }) => type === 'put'));
    return needsSpace ? NO_SPACE : undefined;
  }

  #compact(revision: number): EtcdReply<number> {
    this.space.beforeCompaction();
    return this.store.compact(revision);
  }

  #changeAlarm({ alarm, isActive }: AlarmRequest): readonly Alarm[] {
    const others = this.#alarms.filter(({ memberId, type }) => memberId !== alarm.memberId || type !== alarm.type);
    const wasActive = others.length < this.#alarms.length;
    this.#alarms = isActive ? [...others, alarm] : others;
    return isActive || wasActive ? [alarm] : [];
  }

  #run(command: Command, nowUs: Micros, ctx: Context): Applied {
    const { store, lessor } = this;
    switch (command.op) {
      case 'txn':
        return this.#txn(command, nowUs, ctx);
      case 'leaseGrant': {
        if (command.id !== undefined && lessor.get(command.id) !== undefined)
          return { reply: LEASE_EXISTS, events: NO_EVENTS };
        const { id, ttlSeconds } = lessor.grant(command.id ?? lessor.nextId(), command.ttlSeconds, nowUs, ctx);
        return { reply: { ok: true, value: { id, ttlSeconds } satisfies LeaseResult }, events: NO_EVENTS };
      }
      case 'leaseRevoke': {
        if (lessor.get(command.id) === undefined) return { reply: leaseNotFound(), events: NO_EVENTS };
        const changes = lessor.revoke(command.id).map((key) => ({ type: 'delete', key }) as const);
        const value: LeaseResult = { id: command.id, ttlSeconds: 0 };
        return { reply: { ok: true, value }, events: store.commit(changes, nowUs, ctx) };
      }
      case 'compact':
        return { reply: this.#compact(command.revision), events: NO_EVENTS };
      case 'alarm':
        return { reply: { ok: true, value: this.#changeAlarm(command) }, events: NO_EVENTS };
    }
  }

  #txn(command: TxnRequest, nowUs: Micros, ctx: Context): Applied {
    const { store, lessor } = this;
    const detailed = command.isDetailed === true ? planDetailedTxn(store, command) : undefined;
    if (detailed?.ok === false) return { reply: detailed, events: NO_EVENTS };
    const plan = detailed?.value ?? planTxn(store, command);
    if (
      plan.changes.some(
        (change) => change.type === 'put' && change.lease !== 0 && lessor.get(change.lease) === undefined,
      )
    )
      return { reply: leaseNotFound(), events: NO_EVENTS };
    const written = store.commit(plan.changes, nowUs, ctx);
    for (const version of written) lessor.attach(version.key, version.lease, store.before(version)?.lease ?? 0);
    const value: TxnResult = { succeeded: plan.succeeded, revision: store.revision, written, found: plan.found };
    return {
      reply: { ok: true, value: plan.results === undefined ? value : { ...value, results: plan.results } },
      events: written,
    };
  }
}

export function leaseNotFound(): EtcdReply<never> {
  return { ok: false, error: { reason: 'leaseNotFound', message: LEASE_NOT_FOUND } };
}
