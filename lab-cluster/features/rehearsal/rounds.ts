// A round runs scenarios with all variations on one version of the application, and merges what the runs have in common.
import { grouped } from '../../clients/application/surroundings.ts';
import type { BeforeRun, FailingInstant, ObjectChange, Progress, Variation } from './rehearsal-types.ts';
import type { Observation } from './run/observations.ts';
import { play } from './run/play.ts';
import type { Setup } from './run/run.ts';
import type { Scenario } from './scenarios/scenario.ts';

export interface Merged extends Observation {
  readonly scenarios: readonly string[];
  readonly instant: FailingInstant;
}

export interface Round {
  readonly played: readonly { readonly scenario: Scenario; readonly runs: number; readonly events: number; readonly isSkipped: boolean }[];
  readonly seen: readonly Merged[];
  readonly assumptions: ReadonlySet<string>;
}

/** `soFar` is the unfinished round. */
type BeforeRoundRun = (run: Pick<Progress, 'done' | 'total' | 'text'>, soFar: Round) => ReturnType<BeforeRun>;

export class Rounds {
  readonly setup: Setup;
  readonly #variations: readonly Variation[];
  readonly #beforeRun: BeforeRoundRun;
  /** The work of all rounds so far. */
  events = 0;
  #done = 0;

  constructor(setup: Setup, variations: readonly Variation[], beforeRun: BeforeRoundRun) {
    this.setup = setup;
    this.#variations = variations;
    this.#beforeRun = beforeRun;
  }

  /** Undefined if the caller has cancelled. */
  async play(scenarios: readonly Scenario[], changes: readonly ObjectChange[] = []): Promise<Round | undefined> {
    const runs = this.#variations.length;
    const total = this.#done + scenarios.length * runs;
    const played: Round['played'][number][] = [];
    const seen: Merged[] = [];
    const assumptions = new Set<string>();
    const soFar = (): Round => ({
      played,
      assumptions,
      seen: [...grouped(seen, ({ key }) => [key]).values()].map((same) => same.reduce(merge)),
    });
    for (const scenario of scenarios) {
      let isSkipped = true;
      let events = 0;
      for (const variation of this.#variations) {
        const text = `${scenario.name}${changes.length > 0 ? ' with the repairs' : ''}, seed ${variation.seed}`;
        if ((await this.#beforeRun({ done: this.#done++, total, text }, soFar())) === 'cancel') return undefined;
        const result = await play({ ...this.setup, changes }, scenario, variation);
        events += result.events;
        isSkipped &&= result.isSkipped;
        for (const sentence of result.assumptions) assumptions.add(sentence);
        for (const each of result.observations)
          seen.push({ ...each, scenarios: [each.scenario], instant: { ...result.timeline, scenario: each.scenario, timeUs: each.timeUs } });
      }
      this.events += events;
      played.push({ scenario, runs, events, isSkipped });
    }
    return soFar();
  }
}

function merge(first: Merged, next: Merged): Merged {
  return { ...first, scenarios: [...new Set([...first.scenarios, ...next.scenarios])], seconds: Math.max(first.seconds, next.seconds) };
}
