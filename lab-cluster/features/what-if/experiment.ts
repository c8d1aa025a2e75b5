// Compares the runs of a scenario: first one pair, then whether its changed run stays healthy, and last further seeds
// against chance.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import type { RunComparison, WhatIfState } from '../../pictures/inside/what-if/what-if-types.ts';
import { comparisonOf } from './result/comparison.ts';
import { type ReadingPair, readPair } from './result/readings.ts';
import { finishWatch, LOOP_SECONDS } from './run/long-watch.ts';
import type { Steps } from './run/copy-run.ts';
import type { RunPair, Scenario } from './scenario.ts';

/** Without an effect, four runs lie beyond four others in at most 1 of 35 cases. */
const SEEDS = 4;
const NO_POD = 'This history cannot be repeated. The copy has no pod in the place of this one.';

export class Experiment {
  /** The readings of each seed so far. */
  readonly pairs: ReadingPair[] = [];
  readonly steps: Steps = this.#run();
  readonly #scenario: Scenario;
  #checkedShare = (): number => 0;
  #comparison: RunComparison | undefined;
  #end: WhatIfState | undefined;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  get state(): WhatIfState {
    if (this.#end !== undefined) return this.#end;
    const comparison = this.#comparison;
    if (comparison === undefined) return { stage: 'running', share: this.#scenario.share };
    return { stage: 'checking', share: this.#checkedShare(), comparison };
  }

  *#run(): Steps {
    const pair = yield* this.#scenario.runPair(0);
    if ('reason' in pair) return void (this.#end = pair);
    const early = yield* readPair(pair, pair.window);
    if (early === undefined) return void (this.#end = { stage: 'refused', reason: NO_POD, isUndecided: true });
    this.pairs.push(early);
    this.#comparison = shownComparison(pair, [early], {
      check: 'running',
      testedUs: pair.window.toUs - pair.window.fromUs,
    });
    yield;
    const isUnchanged = pair.tried.facts.edit === 'none';
    const { cluster } = pair.runs[1].run;
    this.#checkedShare = () => Math.min(1, (cluster.nowUs - pair.window.toUs) / 1e6 / LOOP_SECONDS) / SEEDS;
    const shown = isUnchanged ? early : yield* finishWatch(pair, early);
    const testedUs = (isUnchanged ? pair.window.toUs : cluster.nowUs) - pair.window.fromUs;
    // What shows only in the long watch needs no other seeds: a restart after ten minutes is no chance.
    const needsSeeds = !isUnchanged && shown[0].lanes.toUs === early[0].lanes.toUs;
    this.pairs[0] = shown;
    const obstacle = needsSeeds ? yield* this.#runOtherSeeds() : undefined;
    const notes =
      obstacle === undefined ? pair.notes : [...pair.notes, { text: `Another seed gave no result. ${obstacle}` }];
    const check = obstacle === undefined ? 'done' : 'impossible';
    this.#end = {
      stage: 'done',
      share: 1,
      comparison: shownComparison({ ...pair, notes }, [shown, ...this.pairs.slice(1)], { check, testedUs }),
    };
  }

  /** Returns a sentence if one of them gives no result. */
  *#runOtherSeeds(): Steps<string | undefined> {
    for (let variant = 1; variant < SEEDS; variant++) {
      this.#checkedShare = () => (variant + this.#scenario.share) / SEEDS;
      const pair: RunPair | { readonly reason: string } = yield* this.#scenario.runPair(variant);
      if ('reason' in pair) return pair.reason;
      const readings = yield* readPair(pair, pair.window);
      if (readings === undefined) return NO_POD;
      this.pairs.push(readings);
    }
    return undefined;
  }
}

/** Either run may have a Secret that the other lacks. */
function shownComparison(...[pair, ...others]: Parameters<typeof comparisonOf>): RunComparison {
  const parts = pair.runs.map(({ run }) => run.cluster.parts);
  const secrets = parts.flatMap(({ store }) => store.listAt('secrets'));
  return withoutSecrets(comparisonOf(pair, ...others), secrets, () =>
    parts.flatMap(({ application }) => application.at().around.objects),
  );
}
