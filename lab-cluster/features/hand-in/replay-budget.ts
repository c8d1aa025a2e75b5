// Limits the replay of one work. It counts events, so every computer gives the same result. The real time is a last
// resort.
import type { Cluster } from '../../cluster/cluster-types.ts';

/** A work of more than `exactHours` is replayed with each pause shortened to `pauseMinutes`. */
export const REPLAY_LIMITS = {
  events: 2_000_000,
  pods: 1000,
  workers: 50,
  seconds: 60,
  days: 30,
  exactHours: 3,
  pauseMinutes: 15,
} as const;
/** A stop by real time does not prove a fault of the file. */
export const BUSY_ADVICE = 'If this computer was busy, grade the file again';
const EVENTS_BETWEEN_LOOKS = 64;

export class TooMuchWork extends Error {
  constructor(what: string) {
    super(`The replay was stopped, because it ${what}.`);
  }
}

export class ReplayBudget {
  readonly #nowMs: () => number;
  readonly #endMs: number;
  readonly #counted = new WeakMap<Cluster, number>();
  #events = 0;
  #nextLook = 0;

  constructor(nowMs = (): number => 0) {
    this.#nowMs = nowMs;
    this.#endMs = nowMs() + REPLAY_LIMITS.seconds * 1000;
  }

  /** Counts the cluster's events since the last call, and at least one. Throws `TooMuchWork` beyond a limit. */
  spend(cluster: Cluster): void {
    this.#events += Math.max(1, cluster.eventCount - (this.#counted.get(cluster) ?? 0));
    this.#counted.set(cluster, cluster.eventCount);
    if (this.#events < this.#nextLook) return;
    this.#nextLook = this.#events + EVENTS_BETWEEN_LOOKS;
    const { events, pods, workers, seconds } = REPLAY_LIMITS;
    if (this.#events > events)
      throw new TooMuchWork(`needs more than ${events / 1e6} million events of the simulation`);
    if (cluster.parts.store.listAt('pods').length > pods) throw new TooMuchWork(`has more than ${pods} pods`);
    if (cluster.parts.machines.workers.length > workers) throw new TooMuchWork(`has more than ${workers} worker nodes`);
    if (this.#nowMs() > this.#endMs)
      throw new TooMuchWork(`took more than ${seconds} seconds of real time. ${BUSY_ADVICE}`);
  }
}
