// Runs a cluster and checks all invariants after each write. The first violation ends the run with an error.
import type { Cluster, KubeObject } from '../../index.ts';
import type { Change, Checker } from '../checkers/checker.ts';
import { checkers } from '../checkers/registry.ts';

const LOOK_EVERY_US = 30_000_000;

export class WatchedRun {
  readonly cluster: Cluster;
  /** Number of checked writes. A run without any tests nothing. */
  checkedWrites = 0;
  readonly #checkers: readonly Checker[];
  readonly #objects: Map<string, Map<string, KubeObject>>;
  #revision: number;

  /** `saved`: the run whose saved state the cluster continues. */
  constructor(cluster: Cluster, saved?: WatchedRun) {
    this.cluster = cluster;
    // What checkers know about objects stays true, but all processes are new.
    this.#checkers = checkers.map((create, index) => {
      const known = saved && saved.#checkers[index];
      return known === undefined || 'onStep' in known ? create() : known;
    });
    this.#objects = saved === undefined ? new Map() : saved.#objects;
    this.#revision = saved === undefined ? 0 : saved.#revision;
    this.#checkWrites();
  }

  runUntil(untilUs: number): void {
    for (let next = this.cluster.nextUs(); next !== undefined && next <= untilUs; next = this.cluster.nextUs()) {
      this.#step();
    }
    this.cluster.runUntil(untilUs);
  }

  /** Runs until the cluster is idle. Returns false if that takes longer than `limitMs`. */
  runToIdle(limitMs: number): boolean {
    const limitUs = this.cluster.nowUs + limitMs * 1000;
    while (!this.cluster.idle) {
      const next = this.cluster.nextUs();
      if (next === undefined || next > limitUs) return false;
      this.#step();
    }
    return true;
  }

  /** Call this at the end of a scenario, when the cluster is idle after all killed processes were restarted. */
  settled(): void {
    const world = { cluster: this.cluster, objects: this.#objects };
    this.#report((checker) => checker.onSettled?.(world) ?? []);
  }

  /**
   * Runs until the cluster is idle in its desired state. After `limitUs`, it throws an error that says what is missing.
   */
  converge(limitUs: number): void {
    const endUs = this.cluster.nowUs + limitUs;
    const world = { cluster: this.cluster, objects: this.#objects };
    const isSettled = (): boolean =>
      this.cluster.idle && this.#checkers.every((checker) => (checker.onSettled?.(world) ?? []).length === 0);
    do this.runUntil(this.cluster.nowUs + LOOK_EVERY_US);
    while (!isSettled() && this.cluster.nowUs < endUs);
    if (!this.runToIdle(LOOK_EVERY_US / 1000)) throw new Error('the cluster did not become idle');
    this.settled();
  }

  /** All stored objects, by `plural/namespace/name`. */
  get objects(): ReadonlyMap<string, KubeObject> {
    return new Map([...this.#objects.values()].flatMap((byName) => [...byName]));
  }

  #step(): void {
    this.cluster.step();
    this.checkStep();
  }

  /** Call this after each event if other code runs the cluster. */
  checkStep(): void {
    const world = { cluster: this.cluster, objects: this.#objects };
    this.#report((checker) => checker.onStep?.(world));
    this.#checkWrites();
  }

  #checkWrites(): void {
    if (this.cluster.revision === this.#revision) return;
    for (const { object, plural, revision, next } of this.cluster.changesSince(this.#revision)) {
      const byName = this.#objects.get(plural) ?? new Map<string, KubeObject>();
      this.#objects.set(plural, byName);
      const previous = byName.get(object);
      if (next === undefined) byName.delete(object);
      else byName.set(object, next);
      this.checkedWrites++;
      const change: Change = { object, plural, revision, next, previous };
      this.#report((checker) => checker.onChange?.(change, { cluster: this.cluster, objects: this.#objects }) ?? []);
    }
    this.#revision = this.cluster.revision;
  }

  #report(ask: (checker: Checker) => readonly string[] | undefined): void {
    for (const checker of this.#checkers) {
      const broken = ask(checker);
      if (broken !== undefined && broken.length > 0)
        throw new Error(`${checker.name}, at ${this.cluster.nowUs} us: ${broken.join('; ')}`);
    }
  }
}
