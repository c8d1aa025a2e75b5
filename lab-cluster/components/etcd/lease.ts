// Leases: when a lease expires, etcd deletes all keys that are attached to it. This file stores deadlines; service.ts
// sets the timers.
// Models server/lease: after a restart every lease gets its full time again, because clients could not renew it while
// etcd was down.
import type { Context } from '../../base/sim/sim.ts';
import type { LeaseId } from './api.ts';

export interface Lease {
  readonly id: LeaseId;
  readonly ttlSeconds: number;
  deadlineUs: number;
  readonly keys: Set<string>;
  /** The step that requested the lease. It is the cause of the expiry. */
  readonly grantedBy: Context;
}

export class Lessor {
  readonly #leases = new Map<LeaseId, Lease>();
  #lastId = 0;

  nextId(): number {
    // Clients may have chosen ids themselves.
    while (this.#leases.has(++this.#lastId));
    return this.#lastId;
  }

  grant(id: LeaseId, ttlSeconds: number, nowUs: number, grantedBy: Context): Lease {
    const lease: Lease = { id, ttlSeconds, deadlineUs: nowUs + ttlSeconds * 1_000_000, keys: new Set(), grantedBy };
    this.#leases.set(id, lease);
    return lease;
  }

  get(id: LeaseId): Lease | undefined {
    return this.#leases.get(id);
  }

  keepAlive(id: LeaseId, nowUs: number): Lease | undefined {
    const lease = this.#leases.get(id);
    if (lease !== undefined) lease.deadlineUs = nowUs + lease.ttlSeconds * 1_000_000;
    return lease;
  }

  /**
   * Called after every put and delete: a key belongs to the lease of its last put. `previous` is the one it had before.
   */
  attach(key: string, lease: LeaseId, previous: LeaseId): void {
    if (previous === lease) return;
    if (previous !== 0) this.#leases.get(previous)?.keys.delete(key);
    if (lease !== 0) this.#leases.get(lease)?.keys.add(key);
  }

  /** Removes a lease and returns the keys that were attached to it. */
  revoke(id: LeaseId): readonly string[] {
    const lease = this.#leases.get(id);
    if (lease === undefined) return [];
    this.#leases.delete(id);
    return [...lease.keys].sort();
  }

  copy(): Lessor {
    const copy = new Lessor();
    copy.#lastId = this.#lastId;
    for (const [id, lease] of this.#leases) copy.#leases.set(id, { ...lease, keys: new Set(lease.keys) });
    return copy;
  }

  save(): {
    readonly lastId: number;
    readonly leases: readonly { readonly id: LeaseId; readonly ttlSeconds: number }[];
  } {
    return {
      lastId: this.#lastId,
      leases: [...this.#leases.values()].map(({ id, ttlSeconds }) => ({ id, ttlSeconds })),
    };
  }

  load(
    saved: ReturnType<Lessor['save']>,
    keys: readonly { readonly key: string; readonly lease: LeaseId }[],
    nowUs: number,
  ): void {
    this.#lastId = saved.lastId;
    for (const { id, ttlSeconds } of saved.leases) this.grant(id, ttlSeconds, nowUs, { span: 0, background: true });
    for (const { key, lease } of keys) if (lease !== 0) this.attach(key, lease, 0);
  }

  /** After a restart, gives every lease its full time again. */
  renewAll(nowUs: number): Iterable<Lease> {
    for (const lease of this.#leases.values()) lease.deadlineUs = nowUs + lease.ttlSeconds * 1_000_000;
    return this.#leases.values();
  }
}
