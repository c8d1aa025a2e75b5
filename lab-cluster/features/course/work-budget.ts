// Limits the work that a submission may cause. It counts steps of the simulation, so every computer gives the same
// grade.
import type { Progress } from './progress.ts';

/** For one script, and for the wait after it. */
const MIN_STEPS = 40_000;
/** A heavy lesson gets this multiple of what its own solutions need. */
const TIMES_THE_SOLUTION = 3;
/** The whole submission gets this many full budgets. */
const BUDGETS = 3;
/** An event is one step. This is what other work costs. */
const WRITE_STEPS = 4;
const INTERACTION_STEPS = 10;
const PODS_PER_STEP = 20;
const CHARACTERS_PER_STEP = 200;
/**
 * A last resort against steps that are far slower than usual, as with texts of many megabytes. A usual one takes 0.1
 * ms.
 */
const CPU_MS = { first: 30_000, perStep: 1 };

export class WorkBudget {
  readonly #progress: Progress;
  readonly #solutionSteps: () => number;
  /**
   * Heartbeats are free, because a learner may wait. They are no more than the events so far, which include the
   * cluster's start.
   */
  readonly #freeEventsPerUs: number;
  readonly #cpuMs: () => number;
  #cpuLimitMs: number;
  #isTooSlow = false;
  #freeEvents = 0;
  #spent = 0;
  #spentBefore = 0;
  #seen: { readonly eventCount: number; readonly nowUs: number; readonly revision: number } & Progress['recorded'];

  /**
   * `solutionSteps` takes long, and is called only for a submission that needs much. `cpuMs` reads the real CPU time.
   */
  constructor(progress: Progress, solutionSteps: () => number, cpuMs = (): number => 0) {
    this.#cpuMs = cpuMs;
    this.#cpuLimitMs = cpuMs() + CPU_MS.first;
    const { eventCount, nowUs, revision } = progress.cluster;
    this.#progress = progress;
    this.#solutionSteps = solutionSteps;
    this.#freeEventsPerUs = eventCount / nowUs;
    this.#seen = { eventCount, nowUs, revision, ...progress.recorded };
  }

  get spent(): number {
    return this.#spent;
  }

  /** Nothing may run any more. */
  get isUsedUp(): boolean {
    return this.#isTooSlow || this.#isBeyond(this.#spent / BUDGETS);
  }

  /** The last script or wait may not continue. */
  get isExceeded(): boolean {
    return this.#isBeyond(this.#spent - this.#spentBefore) || this.isUsedUp;
  }

  /** A script or a wait begins. */
  begin(): void {
    this.#spentBefore = this.#spent;
    this.#freeEvents = 0;
  }

  /**
   * Call this before each event of the cluster or of the learner's computer. Returns false if the script or the wait
   * must end.
   */
  step(): boolean {
    const { eventCount, nowUs, revision, parts } = this.#progress.cluster;
    const { interactions, characters } = this.#progress.recorded;
    const seen = this.#seen;
    this.#seen = { eventCount, nowUs, revision, interactions, characters };
    this.#freeEvents += (nowUs - seen.nowUs) * this.#freeEventsPerUs;
    if (eventCount > seen.eventCount && this.#freeEvents >= 1) this.#freeEvents--;
    else this.#spent++;
    this.#spent +=
      (interactions - seen.interactions) * INTERACTION_STEPS + (characters - seen.characters) / CHARACTERS_PER_STEP;
    // Controllers and goals look at all pods after a write.
    if (revision !== seen.revision) this.#spent += WRITE_STEPS + parts.store.listAt('pods').length / PODS_PER_STEP;
    this.#cpuLimitMs += CPU_MS.perStep;
    this.#isTooSlow ||= this.#cpuMs() > this.#cpuLimitMs;
    return !this.isExceeded;
  }

  #isBeyond(steps: number): boolean {
    return steps > MIN_STEPS && steps > TIMES_THE_SOLUTION * this.#solutionSteps();
  }
}
