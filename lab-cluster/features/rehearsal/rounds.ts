// A round runs scenarios with all variations on one version of the application, and merges what the runs have in
// common.
import { grouped } from '../../manifests/application/surroundings.ts';
import type { Caveat } from '../runner/result/ledger.ts';
import type { BeforeRun, FailingInstant, ObjectChange, Progress, Remark, Variation } from './rehearsal-types.ts';
import type { Observation } from './run/observations.ts';
import { RunQueue } from './run-queue.ts';
import { createPlayer, type Played, type Player, type RunOrder } from './run/play.ts';
import type { Setup } from './run/rehearsal-run.ts';
import type { Scenario } from './scenarios/scenario.ts';

export interface Merged extends Observation {
  readonly scenarios: readonly string[];
  readonly instant: FailingInstant;
}

/** What the report needs of an observation. */
export type Reported = Pick<
  Merged,
  keyof Remark | 'key' | 'verdict' | 'instant' | 'seconds' | 'isOpenEnded' | 'isIgnored'
>;

export interface Round {
  readonly played: readonly {
    readonly scenario: Scenario;
    readonly runs: number;
    readonly events: number;
    readonly seconds: number;
    readonly isSkipped: boolean;
  }[];
  readonly seen: readonly Merged[];
  readonly assumptions: ReadonlySet<string>;
  readonly caveats: readonly Caveat[];
}

/** `soFar` is the unfinished round. */
type BeforeRoundRun = (
  run: Pick<Progress, 'done' | 'total' | 'text' | 'proving'>,
  soFar: Round,
) => ReturnType<BeforeRun>;

/** Numbers of further threads. */
export interface ThreadDemand {
  /** Their share of the work outweighs their start. */
  readonly worthwhile: number;
  /** They shorten the wait if they have cores that would otherwise be idle. */
  readonly usable: number;
}

/** Starts further threads. Each takes any number of orders, and plays them one after the other. */
export type StartHelpers = (demand: ThreadDemand) => readonly Player[];

/** Each thread compiles the simulator for itself. That takes about half as long as so many runs with one pod. */
const POD_RUNS_PER_THREAD = 200;
/** With fewer runs of a small application, the round is over before a thread has warmed up. */
const MIN_SHARED_RUNS = 12;

export class Rounds {
  readonly setup: Setup;
  readonly #variations: readonly Variation[];
  readonly #beforeRun: BeforeRoundRun;
  readonly #startHelpers: StartHelpers;
  readonly #player: Player;
  /** Undefined until the first run has shown how much of the application starts. */
  #helpers: readonly Player[] | undefined;
  /** The work of all rounds so far. */
  events = 0;
  #done = 0;
  #count = 0;

  constructor(
    setup: Setup,
    variations: readonly Variation[],
    beforeRun: BeforeRoundRun,
    startHelpers: StartHelpers = () => [],
  ) {
    this.setup = setup;
    this.#variations = variations;
    this.#beforeRun = beforeRun;
    this.#startHelpers = startHelpers;
    this.#player = createPlayer(setup);
  }

  /** Undefined if the caller has cancelled. */
  async play(scenarios: readonly Scenario[], changes: readonly ObjectChange[] = []): Promise<Round | undefined> {
    const orders = ordersOf(scenarios, this.#variations, { round: this.#count++, changes });
    const queue = new RunQueue(orders, this.#player);
    const results: Played[] = [];
    const soFar = (): Round => roundOf(scenarios, this.#variations.length, results);
    queue.share(this.#helpers ?? []);
    for (const order of orders) {
      const proving = changes.length > 0 ? order.scenario : undefined;
      const text = `${order.scenario}${proving ? ' with the repairs' : ''}, seed ${order.variation.seed}`;
      let result = queue.resultOf(order);
      for (; result === undefined; result = queue.resultOf(order)) {
        const progress = { done: this.#done + queue.done, total: this.#done + orders.length, text, proving };
        if ((await this.#beforeRun(progress, soFar())) === 'cancel') return undefined;
        await queue.advance(order);
      }
      results.push(result);
      this.events += result.events;
      if (this.#helpers === undefined)
        queue.share((this.#helpers = this.#startHelpers(helpersFor(orders, result.pods))));
    }
    this.#done += orders.length;
    return soFar();
  }
}

export function ordersOf(
  scenarios: readonly Scenario[],
  variations: readonly Variation[],
  common: Pick<RunOrder, 'round' | 'changes'>,
): readonly RunOrder[] {
  const names = [...new Set(scenarios.map(({ series }) => series))];
  return scenarios.flatMap((scenario) =>
    variations.map((variation, index) => ({
      ...common,
      series: names.indexOf(scenario.series) * variations.length + index,
      isLastOfSeries: scenario === scenarios.findLast(({ series }) => series === scenario.series),
      scenario: scenario.name,
      variation,
    })),
  );
}

export function helpersFor(orders: readonly RunOrder[], pods: number): ThreadDemand {
  const most = orders.filter(({ isLastOfSeries }) => isLastOfSeries).length - 1;
  const worthwhile = Math.min(most, Math.floor((orders.length * pods) / POD_RUNS_PER_THREAD));
  return { worthwhile, usable: pods > 0 && orders.length >= MIN_SHARED_RUNS ? most : worthwhile };
}

/** `results` are in the order of the scenarios, each of which has so many `runs`. The last ones may be missing. */
function roundOf(scenarios: readonly Scenario[], runs: number, results: readonly Played[]): Round {
  const played = scenarios.slice(0, Math.floor(results.length / runs)).map((scenario, index) => {
    const own = results.slice(index * runs, (index + 1) * runs);
    const total = (field: 'events' | 'seconds'): number => own.reduce((sum, result) => sum + result[field], 0);
    return {
      scenario,
      runs,
      events: total('events'),
      seconds: Math.round(total('seconds')),
      isSkipped: own.every(({ isSkipped }) => isSkipped),
    };
  });
  const seen = results.flatMap(({ observations, timeline }) =>
    observations.map(
      (each): Merged => ({
        ...each,
        scenarios: [each.scenario],
        instant: { ...timeline, scenario: each.scenario, timeUs: each.timeUs },
      }),
    ),
  );
  return {
    played,
    assumptions: new Set(results.flatMap(({ assumptions }) => assumptions)),
    caveats: caveatsOfRound(scenarios, runs, results),
    seen: [...grouped(seen, ({ key }) => [key]).values()].map((same) => same.reduce(merge)),
  };
}

/** The other scenarios start no CronJob. So if the start was played, it alone says what hasn't run. */
function caveatsOfRound(scenarios: readonly Scenario[], runs: number, results: readonly Played[]): readonly Caveat[] {
  const isOfStart = (index: number): boolean => scenarios[Math.floor(index / runs)]?.name === 'start';
  const hasStart = results.some((_, index) => isOfStart(index));
  return results.flatMap(({ caveats }, index) =>
    hasStart && !isOfStart(index) ? caveats.filter(({ name }) => name !== 'not-run') : caveats,
  );
}

/** A failed request shows a finding better than a race that was won. */
function merge(first: Merged, next: Merged): Merged {
  return {
    ...(first.isRace && !next.isRace ? next : first),
    scenarios: [...new Set([...first.scenarios, ...next.scenarios])],
    seconds: Math.max(first.seconds, next.seconds),
    isShared: first.isShared || next.isShared,
    isIgnored: first.isIgnored && next.isIgnored,
  };
}
