// What the members replicate: the store and its leases. Equal commands in equal order give equal states, so it has no clock and no chance.
import type { Context, Micros } from '../sim/sim.ts';
import {
  type CompactRequest,
  type EtcdReply,
  type KeyValue,
  LEASE_NOT_FOUND,
  type LeaseGrantRequest,
  type LeaseResult,
  type TxnRequest,
  type TxnResult,
} from './api.ts';
import { Lessor } from './lease.ts';
import { MvccStore, type Stamp } from './mvcc.ts';
import { planTxn } from './txn.ts';

/** A command in the log. All members share the object, so none may change it. */
export type Command = TxnRequest | LeaseGrantRequest | { readonly op: 'leaseRevoke'; readonly id: number } | CompactRequest;

export interface Applied {
  readonly reply: EtcdReply<unknown>;
  /** The versions that the command wrote. */
  readonly events: readonly KeyValue[];
}

const DEFAULT_HISTORY_LIMIT = 200_000;
/** Compaction runs only when the history is this much longer than the limit. So it runs less often. */
const COMPACTION_SLACK = 1.1;
const NO_EVENTS: readonly KeyValue[] = [];

export class StateMachine {
  readonly store: MvccStore;
  readonly lessor: Lessor;
  /** Number of revisions to keep. Older ones are compacted away. */
  readonly #historyLimit: number;

  private constructor(store: MvccStore, lessor: Lessor, historyLimit: number) {
    this.store = store;
    this.lessor = lessor;
    this.#historyLimit = historyLimit;
  }

  static empty(stamp: Stamp, historyLimit = DEFAULT_HISTORY_LIMIT): StateMachine {
    return new StateMachine(new MvccStore(stamp), new Lessor(), historyLimit);
  }

  /** A snapshot with all history. Later commands change only the state machine that applies them. */
  copy(): StateMachine {
    return new StateMachine(this.store.copy(), this.lessor.copy(), this.#historyLimit);
  }

  /** `committedUs` and `commit` are the same on all members. They are recorded for observers, and decide nothing. */
  apply(command: Command, committedUs: Micros, commit: Context): Applied {
    const applied = this.#run(command, committedUs, commit);
    const { store } = this;
    const revisions = store.revision - store.compactRevision;
    if (revisions > this.#historyLimit * COMPACTION_SLACK) store.compact(store.revision - this.#historyLimit);
    return applied;
  }

  #run(command: Command, nowUs: Micros, ctx: Context): Applied {
    const { store, lessor } = this;
    switch (command.op) {
      case 'txn':
        return this.#txn(command, nowUs, ctx);
      case 'leaseGrant': {
        const { id, ttlSeconds } = lessor.grant(lessor.nextId(), command.ttlSeconds, nowUs, ctx);
        return { reply: { ok: true, value: { id, ttlSeconds } satisfies LeaseResult }, events: NO_EVENTS };
      }
      case 'leaseRevoke': {
        if (lessor.get(command.id) === undefined) return { reply: leaseNotFound(), events: NO_EVENTS };
        const changes = lessor.revoke(command.id).map((key) => ({ type: 'delete', key }) as const);
        const value: LeaseResult = { id: command.id, ttlSeconds: 0 };
        return { reply: { ok: true, value }, events: store.commit(changes, nowUs, ctx) };
      }
      case 'compact':
        return { reply: store.compact(command.revision), events: NO_EVENTS };
    }
  }

  #txn(command: TxnRequest, nowUs: Micros, ctx: Context): Applied {
    const { store, lessor } = this;
    const plan = planTxn(store, command);
    if (plan.changes.some((change) => change.type === 'put' && change.lease !== 0 && lessor.get(change.lease) === undefined))
      return { reply: leaseNotFound(), events: NO_EVENTS };
    const written = store.commit(plan.changes, nowUs, ctx);
    for (const version of written) {
      const previous =
        version.version === 1 ? undefined : store.history(version.key).findLast(({ modRevision }) => modRevision < version.modRevision);
      lessor.attach(version.key, version.lease, previous?.lease ?? 0);
    }
    const value: TxnResult = { succeeded: plan.succeeded, revision: store.revision, written, found: plan.found };
    return { reply: { ok: true, value }, events: written };
  }
}

const WRITTEN = 'A log entry. It is on disk and applied, and watchers get the change.';
/** What a log entry did that changed no key. */
const WITHOUT_KEYS: Readonly<Record<Command['op'], string>> = {
  txn: 'Nothing, because a condition of the request was not met.',
  leaseGrant: 'A lease. Keys that are attached to it are deleted when it ends.',
  leaseRevoke: 'The end of a lease that had no keys.',
  compact: 'Old revisions were removed. All current values stay.',
};

/** The `wrote` text of the command's span. */
export function describeApplied(command: Command, { events }: Applied): string {
  return events.length > 0 ? WRITTEN : WITHOUT_KEYS[command.op];
}

export function leaseNotFound(): EtcdReply<never> {
  return { ok: false, error: { reason: 'leaseNotFound', message: LEASE_NOT_FOUND } };
}
