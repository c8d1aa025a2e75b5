// Compares the runs of a scenario: first one pair, then whether its changed run stays healthy, and last further seeds
// against chance.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import type { RunComparison, WhatIfState } from '../../pictures/inside/what-if/what-if-types.ts';
import { comparisonOf } from './result/comparison.ts';
import { plainRolloutFigures, type ReadingPair, readPair, type RunReading } from './result/readings.ts';
import { needsPlainRollout } from './result/rollout-losses.ts';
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
  #shown: { readonly stage: 'checking' | 'confirming'; readonly comparison: RunComparison } | undefined;
  #end: WhatIfState | undefined;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  get state(): WhatIfState {
    if (this.#end !== undefined) return this.#end;
    if (this.#shown === undefined) return { stage: 'running', share: this.#scenario.share };
    return { ...this.#shown, share: this.#checkedShare() };
  }

  *#run(): Steps {
    const pair = yield* this.#scenario.runPair(0);
    if ('reason' in pair) return void (this.#end = pair);
    const early = yield* this.#read(pair);
    if (early === undefined) return void (this.#end = { stage: 'refused', reason: NO_POD, isUndecided: true });
    const { fromUs, toUs } = pair.window;
    const first = shownComparison(pair, [early], { check: 'running', testedUs: toUs - fromUs });
    this.#shown = { stage: 'checking', comparison: first };
    yield;
    const isUnchanged = pair.tried.facts.edit === 'none';
    const { cluster } = pair.runs[1].run;
    this.#checkedShare = () => Math.min(1, (cluster.nowUs - toUs) / 1e6 / LOOP_SECONDS) / SEEDS;
    const [before, after] = isUnchanged ? early : yield* finishWatch(pair, early);
    if (pair.edit?.unparkDisturbed() === true) return yield* this.#runAgain();
    const shown: ReadingPair = [before, { ...after, ofPlainRollout: early[1].ofPlainRollout }];
    this.pairs[0] = shown;
    const testedUs = (isUnchanged ? toUs : cluster.nowUs) - fromUs;
    // What shows only in the long watch needs no other seeds: a restart after ten minutes is no chance.
    const needsSeeds = !isUnchanged && before.lanes.toUs === early[0].lanes.toUs;
    const obstacle = needsSeeds ? yield* this.#confirm(pair, shown, testedUs) : undefined;
    const notes =
      obstacle === undefined ? pair.notes : [...pair.notes, { text: `Another seed gave no result. ${obstacle}` }];
    const check = obstacle === undefined ? 'done' : 'impossible';
    this.#end = {
      stage: 'done',
      share: 1,
      comparison: shownComparison({ ...pair, notes }, [shown, ...this.pairs.slice(1)], { check, testedUs }),
    };
  }

  #runAgain(): Steps {
    this.pairs.length = 0;
    this.#shown = undefined;
    return this.#run();
  }

  /** Shows the verdict of the first seed, and runs the others. Returns a sentence if one of them gives no result. */
  *#confirm(first: RunPair, shown: ReadingPair, testedUs: number): Steps<string | undefined> {
    this.#shown = {
      stage: 'confirming',
      comparison: shownComparison(first, [shown], { check: 'confirming', testedUs }),
    };
    yield;
    const calm = isCalm(shown[0]) ? first.runs[0].run : undefined;
    for (let variant = 1; variant < SEEDS; variant++) {
      this.#checkedShare = () => (variant + this.#scenario.share) / SEEDS;
      const pair: RunPair | { readonly reason: string } = yield* this.#scenario.runPair(variant, calm);
      if ('reason' in pair) return pair.reason;
      if ((yield* this.#read(pair)) === undefined) return NO_POD;
    }
    return undefined;
  }

  /** Adds the readings of a seed to `pairs`. */
  *#read(pair: RunPair): Steps<ReadingPair | undefined> {
    const own = yield* readPair(pair, pair.window);
    if (own === undefined) return undefined;
    const plain = needsPlainRollout([...this.pairs, own]) ? yield* pair.edit?.runPlainRollout() ?? [] : undefined;
    const readings: ReadingPair = [own[0], { ...own[1], ofPlainRollout: plain && plainRolloutFigures(plain, pair) }];
    this.pairs.push(readings);
    return readings;
  }
}

function isCalm({ figures: { failed, restarts, jobs }, problems, hasRollout }: RunReading): boolean {
  return problems.length === 0 && !hasRollout && !failed && !restarts && !jobs;
}

/** Either run may have a Secret that the other lacks. */
function shownComparison(...[pair, ...others]: Parameters<typeof comparisonOf>): RunComparison {
  const parts = pair.runs.map(({ run }) => run.cluster.parts);
  const secrets = parts.flatMap(({ store }) => store.listAt('secrets'));
  return withoutSecrets(comparisonOf(pair, ...others), secrets, () =>
    parts.flatMap(({ application }) => application.at().around.objects),
  );
}
