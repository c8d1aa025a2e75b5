// Brings a lesson into its starting state before the click on Start. The cluster is not the lab's yet, so it is never
// saved or served.
import type { Lesson, LessonFolder } from '../../features/course/lesson.ts';
import { ADD_ONS_READY_US, type LessonRun, prepareAtTask } from '../../features/course/lesson-run.ts';
import { withStoredStart } from '../../features/course/stored-starts/stored-start.ts';
import { bootLimitUs, type Cluster, type ClusterOptions, createBootCheck, createCluster } from '../../index.ts';
import type { LabFeature } from '../lab-feature.ts';
import type { Lab, WaitingCluster } from '../lab.ts';
import type { LabOptions } from '../methods/start-options.ts';

/** All that decides the starting state. */
export interface LessonOrder {
  readonly lesson: Lesson;
  readonly task: number;
  readonly options: LabOptions;
  /** The learner's files in a project. */
  readonly learners: LessonFolder | undefined;
}

export interface WaitingLesson extends WaitingCluster {
  readonly run: LessonRun;
}

interface Preparation extends Omit<WaitingCluster, 'cluster'> {
  readonly key: string;
  /** Returns the run once it is complete, and until then undefined after each step. */
  readonly steps: Generator<undefined, LessonRun | undefined>;
  run?: LessonRun | undefined;
}

/**
 * The date in the cluster stays behind the real one by as long as the cluster has waited, so the wait needs a limit. We
 * can't set the date forward, because that would be an input, and would change the history.
 */
const MAX_AGE_MS = 600_000;
const EVENTS_BETWEEN_PAUSES = 64;

export class PreparedLesson implements LabFeature {
  readonly #lab: Lab;
  #preparation: Preparation | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Replaces the lesson that was prepared before. Resolves when this one is ready, or has been taken or replaced. */
  async prepare(order: LessonOrder): Promise<void> {
    const lab = this.#lab;
    if (this.#fitting(order, MAX_AGE_MS / 2) !== undefined) return;
    const preparation = this.#begin(order);
    this.#preparation = preparation;
    while (this.#preparation === preparation && !advance(preparation)) await lab.letOthersRun();
  }

  /**
   * Undefined unless exactly this start was prepared, or it resumes a stored state. It completes a preparation that is
   * still under way.
   */
  take(order: LessonOrder): WaitingLesson | undefined {
    const prepared = this.#fitting(order, MAX_AGE_MS);
    const preparation = prepared ?? this.#begin(order);
    this.#preparation = undefined;
    if (prepared === undefined && preparation.options.resume === undefined) return undefined;
    while (!advance(preparation));
    const { run, options, createdMs } = preparation;
    return run && { run, cluster: run.progress.cluster, options, createdMs };
  }

  beforeStart(): void {
    this.#preparation = undefined;
  }

  #begin(order: LessonOrder): Preparation {
    const lab = this.#lab;
    const options = withStoredStart(order.lesson, lab.clusterOptionsFor(order.options));
    return { key: this.#keyOf(order), options, createdMs: lab.platform.dateMs(), steps: startingSteps(order, options) };
  }

  #fitting(order: LessonOrder, maxAgeMs: number): Preparation | undefined {
    const preparation = this.#preparation;
    if (preparation === undefined || this.#lab.platform.dateMs() - preparation.createdMs > maxAgeMs) return undefined;
    return preparation.key === this.#keyOf(order) ? preparation : undefined;
  }

  /** Each start has its own date and secret. */
  #keyOf(order: LessonOrder): string {
    const { calendarMs: _date, keySecret: _secret, ...options } = this.#lab.clusterOptionsFor(order.options);
    return JSON.stringify([order.lesson, order.task, order.learners, order.options.timeOfDay, options]);
  }
}

/** Takes one step, and returns whether it was the last. */
function advance(preparation: Preparation): boolean {
  const { done = false, value } = preparation.steps.next();
  preparation.run ??= value;
  return done;
}

/** Returns undefined if the start fails. The click then runs it again, and reports why. */
function* startingSteps({ lesson, task, learners }: LessonOrder, options: ClusterOptions): Preparation['steps'] {
  try {
    const cluster = createCluster(options);
    return (yield* boot(cluster)) ? prepareAtTask(lesson, cluster, task, learners) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns whether the cluster has started. It pauses often, because Home's small cluster runs in the same worker. */
function* boot(cluster: Cluster): Generator<undefined, boolean> {
  const isBooted = createBootCheck(cluster);
  const limitUs = cluster.nowUs + bootLimitUs(cluster);
  for (const isOver of [isBooted, () => (cluster.nextUs() ?? Infinity) > ADD_ONS_READY_US]) {
    while (!isOver()) {
      if (cluster.nowUs > Math.max(limitUs, ADD_ONS_READY_US) || !cluster.step()) return false;
      if (cluster.eventCount % EVENTS_BETWEEN_PAUSES === 0) yield;
    }
  }
  return true;
}
