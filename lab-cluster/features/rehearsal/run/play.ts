// Plays runs. Those of one series share a cluster, so the application starts only once for them.
import { invariant } from '../../../base/sim/invariant.ts';
import { bootToIdle } from '../../../cluster/boot-to-idle.ts';
import { inputEntry } from '../../../cluster/time/session-format.ts';
import type { Caveat } from '../../runner/result/ledger.ts';
import { isActiveCronJob } from '../../runner/watch/cron-jobs.ts';
import type { FailingInstant, ObjectChange, Variation } from '../rehearsal-types.ts';
import { scenarios } from '../scenarios/registry.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import { reportGaps } from './gaps.ts';
import { caveatsOfRun, inspect, leaveOutFollowers } from './inspect.ts';
import { install, installPrevious } from './install.ts';
import { reportLateNamespaces } from './late-namespaces.ts';
import { type Observation, Observations } from './observations.ts';
import { RehearsalRun, type Setup } from './rehearsal-run.ts';
import { installStandIns } from './stand-ins.ts';
import { underTraffic } from './traffic.ts';
import { isLeftToChange, newInUpgrade } from './upgrade-symptoms.ts';
import type { Obstacle } from './obstacles.ts';

/** Orders and their results are plain data, so another thread can play them. */
export interface RunOrder {
  readonly round: number;
  /** A number within the round. One player gets all runs of a series, in order. */
  readonly series: number;
  readonly isLastOfSeries: boolean;
  readonly scenario: string;
  readonly variation: Variation;
  readonly changes: readonly ObjectChange[];
}

export interface Played {
  readonly observations: readonly Observation[];
  readonly assumptions: readonly string[];
  readonly caveats: readonly Caveat[];
  readonly isSkipped: boolean;
  /** The work of the start and of the scenario. Unlike their time, it is the same on every computer. */
  readonly events: number;
  /** The simulated time of the scenario. */
  readonly seconds: number;
  /** The pods of the workloads that still run. */
  readonly pods: number;
  readonly timeline: Pick<FailingInstant, 'options' | 'inputs'>;
}

export type Player = (order: RunOrder) => Promise<Played>;

/** A cluster in which the application has started. */
interface Started {
  readonly run: RehearsalRun;
  readonly observations: Observations;
  readonly problems: readonly Observation[];
  readonly caveats: readonly Caveat[];
  readonly events: number;
}

/** A load balancer uses a new node only after two health checks. The stand-ins start meanwhile. */
const WARM_UP_SECONDS = 20;

/** The caller waits for each run before it orders the next one. */
export function createPlayer(setup: Setup): Player {
  const clusters = new Map<number | string, Started>();
  let round: number | undefined;
  return async (order) => {
    const { series, variation, changes } = order;
    const scenario = scenarios.find(({ name }) => name === order.scenario) as Scenario;
    if (round !== order.round) clusters.clear();
    round = order.round;
    const anySeries = `${variation.seed} ${scenario.startsWithPrevious}`;
    const started =
      clusters.get(series) ?? clusters.get(anySeries) ?? (await start({ ...setup, changes }, scenario, variation));
    const { run } = started;
    // Without a running workload, only an upgrade changes the cluster.
    if (run.workloads.length === 0 && !scenario.startsWithPrevious) clusters.set(anySeries, started);
    const failed = run.failed.size;
    const played = play(started, scenario);
    // What one scenario has broken must neither hide nor cause a finding in the next.
    const hasRecovered =
      run.failed.size === failed &&
      run.workloads.every((workload) => run.isComplete(workload)) &&
      started.observations.all.every(({ cause }) => cause !== 'keeps-restarting');
    if (hasRecovered && !order.isLastOfSeries) clusters.set(series, started);
    else clusters.delete(series);
    return played;
  };
}

async function start(setup: Setup, scenario: Scenario, variation: Variation): Promise<Started> {
  const observations = new Observations();
  const run: RehearsalRun = new RehearsalRun(setup, variation, (symptom) => {
    if (!scenario.startsWithPrevious || !isLeftToChange(symptom, run)) observations.add(symptom, run);
    // Requests that fail at rest say nothing about a scenario.
    if (symptom.type === 'loss' && run.disturbance === 'none') run.failed.add(run.keyOf(symptom.service));
  });
  invariant(bootToIdle(run.cluster), () => 'the cluster of a rehearsal did not start');
  await installStandIns(run);
  run.wait(WARM_UP_SECONDS);
  if (scenario.startsWithPrevious && setup.previous) installPrevious(run, setup.previous);
  else install(run, setup.release);
  run.settle();
  // Without a readiness probe, a pod is ready before its program has started.
  run.waitForPrograms();
  // Without all objects, a whole link would look broken. If the user accepts the rejection, the rest must work without
  // that object.
  const isMissing = ({ cause, symptom, madeUp }: Observation): boolean =>
    cause === 'rejected' || (symptom === 'rejected' && madeUp !== undefined);
  if (observations.all.every((each) => !isMissing(each) || each.isIgnored)) inspect(run);
  else leaveOutFollowers(run);
  underTraffic(run, 'none', () => undefined);
  if (scenario.startsWithPrevious) reportGaps(run);
  return { run, observations, problems: observations.all, caveats: caveatsOfRun(run), events: run.cluster.eventCount };
}

function play({ run, observations, problems, caveats, events }: Started, scenario: Scenario): Played {
  const { cluster } = run;
  const { eventCount, nowUs } = cluster;
  observations.begin(scenario.name);
  run.disturbance = 'none';
  if (!scenario.startsWithPrevious) reportUntried(run, scenario, problems);
  if (scenario.name === 'start') reportLateNamespaces(run, run.setup.release);
  const isSkipped = !hasWorkFor(scenario, run) || scenario.play(run) === 'skipped';
  if (!isSkipped) reportGaps(run);
  return {
    observations: scenario.startsWithPrevious
      ? newInUpgrade(run, problems, observations.all)
      : [...problems, ...observations.all],
    assumptions: [...run.assumptions],
    // Only the start runs the Jobs of CronJobs, and lets scripts reach their end.
    caveats: scenario.name === 'start' && !isSkipped ? caveatsOfRun(run) : caveats,
    isSkipped,
    events: events + cluster.eventCount - eventCount,
    seconds: (cluster.nowUs - nowUs) / 1_000_000,
    pods: run.workloads.flatMap((workload) => run.podsOf(workload)).length,
    timeline: { options: run.options, inputs: cluster.inputs.map(inputEntry) },
  };
}

function hasWorkFor(scenario: Scenario, run: RehearsalRun): boolean {
  if (run.workloads.length > 0 || scenario.startsWithPrevious) return true;
  return scenario.name === 'start' && run.objects.some(isActiveCronJob);
}

function reportUntried(run: RehearsalRun, { name }: Scenario, [problem]: readonly Observation[]): void {
  const untried = (obstacle: Obstacle): void => run.report({ type: 'untried', object: undefined, obstacle });
  if (problem === undefined && run.workloads.length === 0) untried({ name: 'no-workload' });
  else if (problem !== undefined && name !== 'start') untried({ name: 'failed-parts' });
  for (const part of run.setup.leftOut ?? [])
    if (part.type !== 'value' && part.type !== 'placeholder')
      run.report({ type: 'left-out', object: undefined, part, place: part.place });
}
