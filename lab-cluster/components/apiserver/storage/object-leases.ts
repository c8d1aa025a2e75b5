// Stores objects with a limited lifetime, such as events, under an etcd lease. Objects of about one minute share a
// lease.
// Models apiserver/pkg/storage/etcd3/lease_manager.go.
import type { Kind } from '../../../api/kind.ts';
import type { Context, Micros, Sim, Task } from '../../../base/sim/sim.ts';
import type { EtcdClient } from './etcd-client.ts';
import type { Status } from '../../../api/shared/errors/status.ts';

const REUSE_SECONDS = 60;
const MAX_ATTACHED = 1000;

export const NO_LEASE = 0;

export class ObjectLeases {
  readonly #sim: Sim;
  readonly #etcd: EtcdClient;
  #current = 0;
  #expiresUs: Micros = 0;
  #attached = 0;

  constructor(sim: Sim, etcd: EtcdClient) {
    this.#sim = sim;
    this.#etcd = etcd;
  }

  /**
   * The lease for one more object of this kind: 0 for kinds without a limited lifetime. Undefined if `grant` must get a
   * new one.
   */
  take({ ttlSeconds }: Kind): number | undefined {
    if (ttlSeconds === undefined) return NO_LEASE;
    const neededUs = this.#sim.clock.nowUs + ttlSeconds * 1_000_000;
    if (this.#current === 0 || this.#expiresUs < neededUs || this.#attached >= MAX_ATTACHED) return undefined;
    this.#attached++;
    return this.#current;
  }

  /** Returns the new lease, or the error of etcd. */
  *grant(ctx: Context, kind: Kind): Task<number | Status> {
    const ttlSeconds = (kind.ttlSeconds ?? 0) + REUSE_SECONDS;
    const granted = yield* this.#etcd.leaseGrant(ctx, { op: 'leaseGrant', ttlSeconds });
    if (!granted.ok) return granted.status;
    this.#current = Number(granted.value.id);
    this.#expiresUs = this.#sim.clock.nowUs + ttlSeconds * 1_000_000;
    this.#attached = 1;
    return this.#current;
  }
}
