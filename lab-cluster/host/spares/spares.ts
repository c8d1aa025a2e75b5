// Advances the spare clusters in the time that the running cluster leaves, and gives each replay the best cluster to
// begin with.
import {
  type Cluster,
  type ClusterOptions,
  createCluster,
  type LoggedInput,
  replay,
  type ReplayEnd,
} from '../../index.ts';
import type { LabFeature, Start } from '../lab-feature.ts';
import type { Lab } from '../lab.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { canHaveSpares, followingGoal, spareGoals } from './spare-goals.ts';
import { SparePool } from './spare-pool.ts';

/** The first effects of a change, and their picture, come first. */
const DELAY_MS = 1_000;
const SLICE_MS = 6;
/** The time between two slices, while the running cluster is idle or paused, and while it works. */
const REST_MS = { idle: 2, busy: 24 };

export class Spares implements LabFeature {
  readonly #lab: Lab;
  #isWanted = false;
  /** Undefined if no spares are wanted, if a spare of this cluster has failed, or if memory was scarce. */
  #pool: SparePool | undefined;
  #cancelTimer: (() => void) | undefined;
  /** Set while all spares wait at their goals. The goals stay the same until one of these numbers changes. */
  #settled: { readonly inputCount: number; readonly followingGoal: number } | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** The cluster in which a replay to `end` begins: a spare, or else a new one. The caller owns it. */
  clusterFor(options: ClusterOptions, log: readonly LoggedInput[], end: ReplayEnd): Cluster {
    this.#settled = undefined;
    return (this.#pool?.options === options ? this.#pool.take(log, end) : undefined) ?? createCluster(options);
  }

  /** A copy of the running cluster as it was at `end`. The thread does nothing else meanwhile. */
  replayTo(end: ReplayEnd): Cluster {
    const { options, cluster } = this.#lab;
    return replay(() => this.clusterFor(options, cluster.inputs, end), options, cluster.inputs, end);
  }

  beforeStart({ isAdopted }: Start): void {
    this.#isWanted = this.#lab.extras.keepsSpares === true && isAdopted !== true;
  }

  onEnd(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  onCluster(cluster: Cluster, options: ClusterOptions): void {
    this.#settled = undefined;
    if (this.#pool?.options === options) this.#pool.follow(cluster);
    else this.#pool = this.#isWanted ? new SparePool(options) : undefined;
  }

  afterChange(cluster: Cluster): void {
    if (this.#pool === undefined || this.#cancelTimer !== undefined) return;
    const settled = this.#settled;
    if (settled?.inputCount !== cluster.inputs.length || settled.followingGoal !== followingGoal(cluster))
      this.#schedule(DELAY_MS);
  }

  #schedule(ms: number): void {
    this.#cancelTimer = this.#lab.platform.after(ms, () => {
      this.#cancelTimer = undefined;
      try {
        this.#slice();
      } catch {
        // Replays then begin at the start, and report the error if it comes again.
        this.#pool = undefined;
      }
    });
  }

  /** It sets a timer only while work is left. Otherwise the next change of the running cluster sets one. */
  #slice(): void {
    const lab = this.#lab;
    const { cluster, pace, platform } = lab;
    if (lab.extras.isMemoryScarce?.() === true) this.#pool = undefined;
    if (this.#pool === undefined || lab.isBooting || pace.runsFast) return;
    const endMs = platform.nowMs() + SLICE_MS;
    const goals = canHaveSpares(cluster)
      ? spareGoals(cluster, lab.options.eventsBefore ?? 0, lab.feature(LessonFeed).running?.startedAt)
      : [];
    for (const steps = this.#pool.advance(cluster.inputs, goals); steps.next().done !== true;) {
      if (platform.nowMs() >= endMs) return this.#schedule(pace.paused || cluster.idle ? REST_MS.idle : REST_MS.busy);
    }
    this.#settled = { inputCount: cluster.inputs.length, followingGoal: followingGoal(cluster) };
  }
}
