// Adds to both runs what a field needs in order to matter: requests, and for preStop the late rules of a large cluster.
import type { Micros, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { beginRulesLag, lagUs } from '../../../base/sim/timing.ts';
import type { LoggedInput } from '../../../cluster/cluster-types.ts';
import { RULES_LAG_MS } from '../../../cluster/faults/kinds/slow-rules.ts';
import { sendOne } from '../../../cluster/traffic/outside-sender.ts';
import { planTraffic } from '../../../cluster/traffic/traffic-plan.ts';
import type { Field, FieldKind } from '../fields/field.ts';
import { storedKey } from '../fields/typed-change.ts';
import { failedAtPod, type WhatIfSubject } from '../subject.ts';
import type { FirstRun } from './first-run.ts';
import type { Rerun } from './rerun.ts';
import type { CopyRun } from './copy-run.ts';

export interface Additions {
  readonly fromUs: Micros;
  readonly traffic: { readonly service: string; readonly perSecond: number } | undefined;
  readonly rulesLagMs: number | undefined;
}

export const LEAD_US = 2_000_000;
/** The user's own requests are enough if they are no further apart than this. */
const STEADY_US = 2_000_000;
const USUAL_REQUESTS = 400;
const WITHOUT_TRAFFIC: readonly FieldKind[] = [
  'target',
  'minReplicas',
  'maxReplicas',
  'requests.cpu',
  'requests.memory',
];
const FAULTS = ['fault', 'machine', 'kill'];

/** `first` has run to the end of the window. */
export function additionsFor(subject: WhatIfSubject, { kind }: Field, first: FirstRun): Additions | undefined {
  const { service, window, requests, pod, object } = subject;
  const disturbedUs = firstDisturbance(first, subject.key, Math.max(window.fromUs, firstCommandUs(first.inputs)));
  if (
    service === undefined ||
    disturbedUs === undefined ||
    WITHOUT_TRAFFIC.includes(kind) ||
    object.kind.endsWith('Job')
  )
    return undefined;
  const hasFailures = pod === undefined ? requests.some(({ hasFailed }) => hasFailed) : failedAtPod(pod) > 0;
  if (hasFailures) return undefined;
  // A slow rate can miss the short time in which one pod stops.
  const hasTraffic =
    pod?.history.deletion === undefined &&
    requests.filter(({ atUs }) => Math.abs(atUs - disturbedUs) < STEADY_US).length > 1;
  const hasDeletion = first
    .logOf(subject.key)
    .incidents.some((each) => each.kind === 'deletion' && each.atUs >= window.fromUs);
  const needsLag = kind === 'preStop' && hasDeletion && lagUs(first.cluster.parts.kernel, 'rulesLagMs') === 0;
  if (hasTraffic && !needsLag) return undefined;
  const affordable = (USUAL_REQUESTS * 1e6) / (window.toUs - window.fromUs);
  const perSecond = (pod === undefined ? [10, 5, 2] : [20, 10, 5, 2]).find((rate) => rate <= affordable) ?? 1;
  return {
    fromUs: disturbedUs - LEAD_US,
    traffic: hasTraffic ? undefined : { service: storedKey(service), perSecond },
    rulesLagMs: needsLag ? RULES_LAG_MS : undefined,
  };
}

/** Before it, a cluster only starts. After a saved state that restarts all pods, which says nothing about a field. */
export function firstCommandUs(inputs: readonly LoggedInput[]): Micros {
  const changes = ({ input }: LoggedInput): boolean =>
    input.type === 'api'
      ? input.request.method !== 'GET'
      : [...FAULTS, 'action', 'connect', 'login'].includes(input.type);
  return inputs.find(changes)?.atUs ?? Infinity;
}

/**
 * The first start of a workload is no disturbance: requests that come before its first pod say nothing about a field.
 */
function firstDisturbance(first: FirstRun, workload: string, fromUs: Micros): Micros | undefined {
  const { inputs, cluster } = first;
  const log = first.logOf(workload);
  const startedUs = log.counts.find(({ isSettled, ready }) => isSettled && ready > 0)?.atUs ?? Infinity;
  const faults = inputs.filter(({ input }) => FAULTS.includes(input.type));
  const moments = [...log.incidents, ...log.counts.filter(({ isSettled }) => !isSettled), ...faults].map(
    ({ atUs }) => atUs,
  );
  return moments.filter((atUs) => atUs >= fromUs && atUs > startedUs && atUs <= cluster.nowUs).sort((a, b) => a - b)[0];
}

export function addTo(run: Rerun, { fromUs, traffic, rulesLagMs }: Additions): void {
  const { parts } = run.cluster;
  run.at(fromUs, () => {
    run.isVaried = true;
    if (rulesLagMs !== undefined) beginRulesLag(parts.kernel, rulesLagMs);
    if (traffic !== undefined) addTraffic(run, traffic.service, () => traffic.perSecond);
  });
}

/** `rate` says how many requests it sends in the next second. */
export function addTraffic(run: CopyRun, service: string, rate: () => number): void {
  const { kubectl, kernel } = run.cluster.parts;
  const sim = kubectl.sim.child(`added traffic to ${service}`);
  run.addsTraffic = true;
  kernel.input('send traffic to', service, () => sim.spawn(keepAsking(sim, run, service, rate)));
}

/** The client of rehearsals. It needs no pod, so it takes no room from the user's. */
function* keepAsking(sim: Sim, run: CopyRun, service: string, rate: () => number): Task<void> {
  const { parts } = run.cluster;
  // Each seed must meet the gaps at other instants.
  yield* sleep(sim, (sim.rng.unit() * 1000) / rate(), true);
  while (run.addsTraffic) {
    const target = parts.store.objectAt(service);
    const plan = target && planTraffic(parts, target, { action: 'start' });
    const perSecond = rate();
    for (let turn = 0; turn < perSecond; turn++) {
      if (typeof plan === 'object') sim.spawn(sendOne(sim, parts, { isRehearsal: true }, plan, 0));
      yield* sleep(sim, 1000 / perSecond, true);
    }
  }
}
