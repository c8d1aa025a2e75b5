// Applies the inputs of a saved history at their times. While the cluster counts the same events as the recorded one,
// that is an exact replay. After that, each input waits for the answer to the one before, and is adapted to the objects
// that this cluster has.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster, Input, LoggedInput } from '../../cluster-types.ts';
import { planOrder } from '../../faults/order.ts';
import { millisOf } from '../../faults/parameters.ts';
import { type SavedFault, savedFaults } from '../../faults/saved-faults.ts';
import { ANSWER_US, awaitsAnswer, withOwnVersions } from '../own-versions.ts';
import { runTo } from '../run-to.ts';
import { oneLine } from '../session-format.ts';

/** Without `eventCount`, it is after all events of the instant. */
export interface RecordedPlace {
  readonly atUs: Micros;
  readonly eventCount?: number | undefined;
}

/** Today's simulator may need this much longer to start its API server. */
const LATE_START_US = 5_000_000;

export class InputRepeater {
  /** How many writes the API server has rejected. */
  rejected = 0;
  /** Whether every input has come at its recorded event. */
  isExact = true;
  readonly #cluster: Cluster;
  readonly #inputs: readonly LoggedInput[];
  readonly #endUs: Micros;
  readonly #endedSessions = new Set<number>();
  /**
   * The faults whose process has another generated name here, by their recorded number. Undefined if they are over at
   * the end.
   */
  readonly #skippedFaults = new Map<number, SavedFault | undefined>();
  #applied = 0;
  /** How many more events this cluster had run at the last input than the recorded one. */
  #surplusEvents = 0;
  #last = { sentUs: 0, isAnswered: true };
  #hasSentRequest = false;

  constructor(cluster: Cluster, inputs: readonly LoggedInput[], endUs: Micros) {
    this.#cluster = cluster;
    this.#inputs = inputs;
    this.#endUs = endUs;
    cluster.computerCalls.isReplaying = true;
  }

  /** The active faults, including those that could not be repeated. */
  get faults(): readonly SavedFault[] {
    return [...savedFaults(this.#cluster), ...[...this.#skippedFaults.values()].filter((fault) => fault !== undefined)];
  }

  /** Continues until `count` inputs have been applied, and then up to the place. */
  *runTo(count: number, place: RecordedPlace): Generator<void, void> {
    const cluster = this.#cluster;
    for (const logged of this.#inputs.slice(this.#applied, count)) {
      if (!(yield* this.#reach(logged))) yield* this.#waitBefore(logged.input);
      this.#applied++;
      this.#surplusEvents = cluster.eventCount - logged.eventCount;
      const input = this.isExact ? logged.input : this.#adapted(logged);
      if (input !== undefined) this.#apply(input);
      yield;
    }
    if (!(yield* this.#reach(place)) && (place.eventCount !== undefined || !this.isExact)) yield* this.#waitForAnswer();
  }

  /**
   * Returns whether as many events have run since the last input as in the recorded history. The sender then waited for
   * nothing else.
   */
  *#reach({ atUs, eventCount = Number.NaN }: RecordedPlace): Generator<void, boolean> {
    const cluster = this.#cluster;
    const untilUs = Math.min(atUs, this.#endUs);
    const wanted = eventCount + this.#surplusEvents;
    // The input may have come between two events of one instant.
    yield* runTo(cluster, untilUs, () => cluster.eventCount === wanted && cluster.nowUs === untilUs);
    return cluster.eventCount === wanted && cluster.nowUs === untilUs;
  }

  *#waitBefore(input: Input): Generator<void, void> {
    const cluster = this.#cluster;
    this.isExact = false;
    cluster.computerCalls.isReplaying = false;
    yield* this.#waitForAnswer();
    if (input.type === 'api' && !this.#hasSentRequest && cluster.apiServer === 'starting')
      yield* runTo(cluster, cluster.nowUs + LATE_START_US, () => cluster.apiServer === 'up');
    if (input.type === 'disconnect')
      yield* runTo(cluster, cluster.nowUs + ANSWER_US, () => this.#endedSessions.has(input.session));
  }

  *#waitForAnswer(): Generator<void, void> {
    const last = this.#last;
    const untilUs = last.sentUs + ANSWER_US;
    if (untilUs > this.#cluster.nowUs) yield* runTo(this.#cluster, untilUs, () => last.isAnswered);
  }

  #apply(input: Input): void {
    const last = { sentUs: this.#cluster.nowUs, isAnswered: !awaitsAnswer(input) };
    this.#last = last;
    this.#hasSentRequest ||= input.type === 'api';
    this.#cluster.apply(input, (output) => {
      last.isAnswered = true;
      if (output.type === 'end' && 'session' in input) this.#endedSessions.add(input.session);
      if (output.type === 'api' && output.response.code >= 400 && 'request' in input && input.request.method !== 'GET')
        this.rejected++;
    });
  }

  /** Undefined if the input must be left out. */
  #adapted({ input, atUs }: LoggedInput): Input | undefined {
    const skipped = this.#skippedFaults;
    const { faults } = this.#cluster;
    // A reply answers a call that only the author's computer has got.
    if (input.type === 'reply') return undefined;
    if (input.type === 'fault' && typeof planOrder(faults.world, input.order, faults.active) === 'string') {
      const { fault, target = '', parameters } = input.order;
      // The kubelet restarts the process of a pod.
      const isOver =
        fault === 'kill' || fault === 'restart' || atUs + millisOf(parameters?.['for']) * 1000 <= this.#endUs;
      const id = (faults.records.at(-1)?.id ?? 0) + skipped.size + 1;
      skipped.set(id, isOver ? undefined : { ...input.order, title: oneLine(`${fault} ${target}`.trim()) });
    }
    if (input.type !== 'repair') return withOwnVersions(this.#cluster, input);
    const { id } = input;
    for (const each of skipped.keys()) if (id === 'all' || id === each) skipped.set(each, undefined);
    if (id === 'all') return input;
    return skipped.has(id)
      ? undefined
      : { type: 'repair', id: id - [...skipped.keys()].filter((each) => each < id).length };
  }
}
