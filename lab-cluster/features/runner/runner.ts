// Runs the cluster of a try through the waits of `waiting.ts`, reports its progress, and notices when the user's goal is met.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { isDown } from '../../explain/judge/settled/workload-state.ts';
import { untilJudged, untilSettled, untilStarted, type Wait, type Watched, workloadsOf } from './waiting.ts';

export interface RunOptions {
  /** The run goes on when the result has resolved. */
  readonly progress: (text: string) => Promise<unknown> | undefined;
  readonly until?: Goal | undefined;
}

export interface Goal {
  readonly text: string;
  readonly limitUs?: number;
  isMet(cluster: Cluster): boolean;
}

const STEP_SECONDS = 5;
const GOAL_LIMIT_US = 600_000_000;
/** Each round can skip one more command of a workload. */
const MAX_ROUNDS = 3;

export class Runner {
  /** The goal has held at some instant. */
  hasMetGoal = false;
  readonly #cluster: Cluster;
  readonly #applied: ReadonlyMap<string, KubeObject>;
  readonly #options: RunOptions;
  readonly #startUs: number;

  /** `applied` has the objects to wait for, by `plural/namespace/name`. The caller may add more. */
  constructor(cluster: Cluster, applied: ReadonlyMap<string, KubeObject>, options: RunOptions) {
    this.#cluster = cluster;
    this.#applied = applied;
    this.#options = options;
    this.#startUs = cluster.nowUs;
  }

  /** Runs until no controller has anything left to do, or until the pods have stopped making progress. */
  settle(): Promise<void> {
    return this.#pass(untilSettled(this.#watched));
  }

  /**
   * Runs a settled application until each workload can be judged, and then waits for the goal.
   * `skipCommands` restarts the workloads whose commands the simulation cannot judge, and returns how many there were.
   */
  async watch(skipCommands?: () => Promise<number>): Promise<void> {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      await this.#pass(untilStarted(this.#watched));
      if (!(await skipCommands?.())) break;
      await this.settle();
    }
    await this.#pass(untilJudged(this.#watched));
    const { until } = this.#options;
    const endUs = this.#startUs + (until?.limitUs ?? GOAL_LIMIT_US);
    while (until !== undefined && !this.hasMetGoal && this.#cluster.nowUs <= endUs) await this.#step();
  }

  get #watched(): Watched {
    return { cluster: this.#cluster, keys: [...this.#applied.keys()], stepSeconds: STEP_SECONDS };
  }

  async #pass(wait: Wait<unknown>): Promise<void> {
    for (const seconds of wait) for (let passed = 0; passed < seconds; passed += STEP_SECONDS) await this.#step();
  }

  async #step(): Promise<void> {
    const cluster = this.#cluster;
    const { progress, until } = this.#options;
    const workloads = workloadsOf(this.#watched);
    const up = workloads.filter(({ object }) => !isDown(object));
    await progress(`running: ${up.length} of ${workloads.length} up after ${Math.floor((cluster.nowUs - this.#startUs) / 1_000_000)} s`);
    const endUs = cluster.nowUs + STEP_SECONDS * 1_000_000;
    // A condition may hold only for one revision.
    for (let seen = -1; until !== undefined && !this.hasMetGoal && (cluster.nextUs() ?? Infinity) <= endUs; cluster.step()) {
      if (seen !== cluster.revision) this.hasMetGoal = until.isMet(cluster);
      seen = cluster.revision;
    }
    cluster.runUntil(endUs);
    this.hasMetGoal ||= until?.isMet(cluster) === true;
  }
}
