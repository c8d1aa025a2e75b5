// Holds spare clusters: replays of one timeline that have stopped early. It knows no real time. No listener is attached
// to a spare, so a spare has no effect outside itself.
import {
  canContinue,
  type Cluster,
  type ClusterOptions,
  createCluster,
  type LoggedInput,
  type ReplayEnd,
  replaySteps,
} from '../../index.ts';

export class SparePool {
  readonly options: ClusterOptions;
  #spares: readonly Cluster[] = [];

  constructor(options: ClusterOptions) {
    this.options = options;
  }

  /** Removes and returns the spare from which a replay reaches `end` soonest. */
  take(log: readonly LoggedInput[], end: ReplayEnd): Cluster | undefined {
    const spare = furthest(this.#spares.filter((each) => canContinue(each, log, end)));
    this.#spares = this.#spares.filter((each) => each !== spare);
    return spare;
  }

  /** Drops the spares that are not in the past of `cluster`. */
  follow({ inputs, eventCount, nowUs }: Cluster): void {
    this.#spares = this.#spares.filter((spare) => canContinue(spare, inputs, { eventCount, atUs: nowUs }));
  }

  /**
   * Brings one spare to each goal, a count of events, and drops the other spares. The caller may abandon it at any
   * yield.
   */
  *advance(log: readonly LoggedInput[], goals: readonly number[]): Generator<void, void> {
    const chosen: (Cluster | undefined)[] = [];
    const wanted = goals.filter((goal) => goal > (this.options.eventsBefore ?? 0));
    for (const goal of wanted)
      chosen.push(furthest(this.#spares.filter((each) => each.eventCount <= goal && !chosen.includes(each))));
    this.#spares = chosen.filter((spare) => spare !== undefined);
    for (const [index, eventCount] of wanted.entries()) {
      const spare = chosen[index] ?? this.#add();
      if (spare.eventCount >= eventCount) continue;
      yield* replaySteps(spare, log, { eventCount });
      if (spare.eventCount !== eventCount)
        throw new Error(`a spare cluster ended at event ${spare.eventCount}, not ${eventCount}`);
    }
  }

  #add(): Cluster {
    const spare = createCluster(this.options);
    this.#spares = [...this.#spares, spare];
    return spare;
  }
}

function furthest(spares: readonly Cluster[]): Cluster | undefined {
  return spares.toSorted((a, b) => b.eventCount - a.eventCount)[0];
}
