// Plays one scenario with one variation, in a cluster of its own.
import { invariant } from '../../../base/sim/invariant.ts';
import { bootToIdle } from '../../../cluster/boot-to-idle.ts';
import { inputEntry } from '../../../cluster/time/session-format.ts';
import type { FailingInstant, Variation } from '../rehearsal-types.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import { reportGaps } from './gaps.ts';
import { inspect, leaveOutFollowers } from './inspect.ts';
import { install } from './install.ts';
import { reportLateNamespaces } from './late-namespaces.ts';
import { isIgnored, type Observation, Observations } from './observations.ts';
import { Run, type Setup } from './run.ts';
import { installStandIns } from './stand-ins.ts';
import { underTraffic } from './traffic.ts';

export interface Played {
  readonly observations: readonly Observation[];
  readonly assumptions: ReadonlySet<string>;
  readonly isSkipped: boolean;
  /** The work of the run. Unlike its time, it is the same on every computer. */
  readonly events: number;
  readonly timeline: Pick<FailingInstant, 'options' | 'inputs'>;
}

/** A load balancer uses a new node only after two health checks. The stand-ins start meanwhile. */
const WARM_UP_SECONDS = 20;

export async function play(setup: Setup, scenario: Scenario, variation: Variation): Promise<Played> {
  let observations = new Observations();
  const run: Run = new Run(setup, variation, (symptom) => {
    observations.add(symptom, run);
    // Requests that fail at rest say nothing about a scenario.
    if (symptom.type === 'loss' && run.disturbance === 'none') run.failed.add(run.keyOf(symptom.service));
  });
  invariant(bootToIdle(run.cluster), () => 'the cluster of a rehearsal did not start');
  await installStandIns(run);
  run.wait(WARM_UP_SECONDS);
  await install(run, (scenario.startsWithPrevious && setup.previous) || setup.release);
  run.settle();
  // Without a readiness probe, a pod is ready before its program has started.
  run.waitForPrograms();
  // Without all objects, a whole link would look broken. If the user accepts the rejection, the rest must work without that object.
  if (observations.all.every((each) => each.cause !== 'rejected' || isIgnored(each, setup.ignored))) inspect(run);
  else leaveOutFollowers(run);
  await underTraffic(run, 'none', () => undefined);
  const [problem] = observations.all;
  // The files of the previous version get no findings.
  if (scenario.startsWithPrevious) observations = new Observations();
  observations.scenario = scenario.name;
  const untried = (because: string): void => run.report({ type: 'untried', object: undefined, because });
  if (problem === undefined && run.workloads.length === 0) untried('it has no workload whose pods keep running');
  else if (problem !== undefined && scenario.startsWithPrevious) untried(`in the previous version, ${problem.what}: ${problem.because}`);
  else if (problem !== undefined && scenario.name !== 'start')
    untried('these scenarios leave out the parts that do not start or cannot be judged');
  if (scenario.name === 'start') reportLateNamespaces(run);
  const isSkipped = run.workloads.length === 0 || (await scenario.play(run)) === 'skipped';
  if (!isSkipped) reportGaps(run);
  const timeline = { options: run.options, inputs: run.cluster.inputs.map(inputEntry) };
  return { observations: observations.all, assumptions: run.assumptions, isSkipped, timeline, events: run.cluster.eventCount };
}
