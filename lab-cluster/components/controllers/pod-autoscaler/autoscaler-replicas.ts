// Calculates how many pods a workload needs for its load. Works with amounts in thousandths, as upstream does.
// Models pkg/controller/podautoscaler/replica_calculator.go and metrics/utilization.go.
import type { MetricSpec, MetricStatus } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Micros, Now } from '../../../base/sim/sim.ts';

/** The workload whose metrics are read. */
export interface Target {
  readonly namespace: string;
  /** Selects its pods, as text. */
  readonly selector: string;
  readonly pods: readonly Pod[];
  readonly current: number;
  readonly tolerances: Tolerances;
  readonly now: Now;
}

/** How far the load may be above and below the target, as a part of it, before the number of pods changes. */
export interface Tolerances {
  readonly up?: number | undefined;
  readonly down?: number | undefined;
}

export type Measured =
  | { readonly replicas: number; readonly metric: string; readonly status: MetricStatus; readonly usage?: Usage }
  /** `problem` is the text of the event, `whole` that of the error about all metrics. */
  | { readonly reason: string; readonly problem: string; readonly whole: string };

/** For observers: the number of pods whose samples count, and the first of them. */
export interface Usage {
  readonly count: number;
  readonly pods: readonly {
    readonly name: string;
    readonly milli: number;
    readonly requestMilli: number | undefined;
  }[];
}

/** What a pod used in a window of time. */
export interface Sample {
  readonly milli: number;
  readonly atUs: Micros;
  readonly windowUs: Micros;
}

/** By the name of the pod. */
export type Samples = ReadonlyMap<string, Sample>;

export interface Question {
  readonly pods: readonly Pod[];
  readonly samples: Samples;
  /** `cpu` or `memory`. CPU samples of pods that are starting do not count. */
  readonly resource: string;
  readonly current: number;
  readonly tolerances?: Tolerances;
  readonly now: Now;
}

export interface Proposal {
  readonly replicas: number;
  /** What the pods use on average. */
  readonly averageMilli: number;
  /** In percent of what they request. */
  readonly utilization?: number;
}

export type Proposed = Proposal | { readonly problem: string };

const MAX_OBSERVED_PODS = 12;
const DEFAULT_TOLERANCE = 0.1;
const CPU_START_US = 300_000_000;
const FIRST_READY_US = 30_000_000;

interface Load {
  /** The load in relation to the target: 2 means that twice as many pods are needed. */
  readonly ratio: number;
  readonly averageMilli: number;
  readonly utilization?: number;
}

/** The amounts by pod. */
type Amounts = Map<string, number>;

/** `container`: only this container's use counts. Then the samples must be its own. */
export function replicasForUtilization(question: Question, target: number, container = ''): Proposed {
  let requests: Amounts = new Map();
  const measure = (amounts: Amounts): Load | { readonly problem: string } => {
    const found = requestsOf(question, container);
    if ('problem' in found) return found;
    requests = found.amounts;
    let used = 0;
    let requested = 0;
    let count = 0;
    for (const [pod, milli] of amounts) {
      const request = requests.get(pod);
      if (request === undefined) continue;
      used += milli;
      requested += request;
      count += 1;
    }
    if (requested === 0) return { problem: 'no metrics returned matched known pods' };
    const utilization = Math.trunc((used * 100) / requested);
    return { ratio: utilization / target, utilization, averageMilli: Math.trunc(used / count) };
  };
  const full = (pod: string): number => Math.trunc(((requests.get(pod) ?? 0) * Math.max(100, target)) / 100);
  return propose(question, measure, full);
}

export function replicasForAverage(question: Question, targetMilli: number): Proposed {
  const measure = (amounts: Amounts): Load => {
    const averageMilli = Math.trunc([...amounts.values()].reduce((sum, milli) => sum + milli, 0) / amounts.size);
    return { ratio: averageMilli / targetMilli, averageMilli };
  };
  return propose(question, measure, () => targetMilli);
}

/** `full` is the use that pods without samples are assumed to have, before pods are removed. */
function propose(
  question: Question,
  measure: (amounts: Amounts) => Load | { readonly problem: string },
  full: (pod: string) => number,
): Proposed {
  const { current, samples, pods, tolerances = {} } = question;
  if (pods.length === 0) return { problem: 'no pods returned by selector while calculating replica count' };
  const { ready, unready, missing, ignored } = groupPods(question);
  const amounts: Amounts = new Map();
  for (const [pod, { milli }] of samples) if (!unready.includes(pod) && !ignored.includes(pod)) amounts.set(pod, milli);
  if (amounts.size === 0) return { problem: 'did not receive metrics for targeted pods (pods might be unready)' };
  const load = measure(amounts);
  if ('problem' in load) return load;
  const { ratio, ...seen } = load;
  const keep: Proposal = { replicas: current, ...seen };
  const growsWithUnready = unready.length > 0 && ratio > 1;
  if (!growsWithUnready && missing.length === 0)
    return isTolerated(ratio, tolerances) ? keep : { replicas: Math.ceil(ratio * ready), ...seen };
  // Unknown pods are assumed to be idle before pods are added, and busy before pods are removed. So both happen
  // carefully.
  if (ratio !== 1) for (const pod of missing) amounts.set(pod, ratio < 1 ? full(pod) : 0);
  if (growsWithUnready) for (const pod of unready) amounts.set(pod, 0);
  const careful = measure(amounts);
  if ('problem' in careful) return careful;
  const replicas = Math.ceil(careful.ratio * amounts.size);
  const turned = (ratio < 1 && careful.ratio > 1) || (ratio > 1 && careful.ratio < 1);
  const contradicts = (careful.ratio < 1 && replicas > current) || (careful.ratio > 1 && replicas < current);
  return isTolerated(careful.ratio, tolerances) || turned || contradicts ? keep : { replicas, ...seen };
}

export function usageOf(question: Question, container: string): Usage {
  const { ready, unready, missing, ignored } = groupPods(question);
  const leftOut = new Set([...unready, ...missing, ...ignored]);
  const first = question.pods.filter(({ metadata }) => !leftOut.has(metadata.name)).slice(0, MAX_OBSERVED_PODS);
  const requests = requestsOf({ pods: first, resource: question.resource }, container);
  const pods = first.map(({ metadata: { name } }) => ({
    name,
    milli: question.samples.get(name)?.milli ?? 0,
    requestMilli: 'amounts' in requests ? requests.amounts.get(name) : undefined,
  }));
  return { count: ready, pods };
}

export function isTolerated(ratio: number, { up = DEFAULT_TOLERANCE, down = DEFAULT_TOLERANCE }: Tolerances): boolean {
  return ratio >= 1 - down && ratio <= 1 + up;
}

interface Groups {
  /** The number of pods whose samples count. */
  readonly ready: number;
  readonly unready: readonly string[];
  readonly missing: readonly string[];
  readonly ignored: readonly string[];
}

function groupPods({ pods, samples, resource, now }: Question): Groups {
  const unready: string[] = [];
  const missing: string[] = [];
  const ignored: string[] = [];
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const sample = samples.get(name);
    if (deletionTimestamp !== undefined || pod.status.phase === 'Failed') ignored.push(name);
    else if (pod.status.phase === 'Pending') unready.push(name);
    else if (sample === undefined) missing.push(name);
    else if (resource === 'cpu' && isStarting(pod, sample, now)) unready.push(name);
  }
  return { ready: pods.length - unready.length - missing.length - ignored.length, unready, missing, ignored };
}

/** A pod that starts uses much CPU, which says nothing about its later load. */
function isStarting(pod: Pod, sample: Sample, { calendar, nowUs }: Now): boolean {
  const ready = podCondition(pod, 'Ready');
  const { startTime } = pod.status;
  if (ready === undefined || startTime === undefined) return true;
  const startUs = calendar.instantOf(startTime);
  const changedUs = ready.lastTransitionTime === undefined ? 0 : calendar.instantOf(ready.lastTransitionTime);
  const isUnready = ready.status === 'False';
  if (startUs + CPU_START_US > nowUs) return isUnready || sample.atUs < changedUs + sample.windowUs;
  return isUnready && startUs + FIRST_READY_US > changedUs;
}

/** The resource of a utilization target, if a pod does not request it. */
export function missingRequestOf({ resource }: MetricSpec, pods: readonly Pod[]): string | undefined {
  if (resource === undefined || resource.target.averageValue !== undefined) return undefined;
  return 'problem' in requestsOf({ pods, resource: resource.name }, '') ? resource.name : undefined;
}

function requestsOf(
  { pods, resource }: Pick<Question, 'pods' | 'resource'>,
  container: string,
): { readonly amounts: Amounts } | { readonly problem: string } {
  const amounts: Amounts = new Map();
  for (const pod of pods) {
    const request =
      container === '' && pod.spec.resources?.requests !== undefined
        ? podLevel(pod, resource)
        : sumOf(pod, resource, container);
    if (typeof request === 'string') return { problem: request };
    amounts.set(pod.metadata.name, request);
  }
  return { amounts };
}

function podLevel({ spec, metadata }: Pod, resource: string): number | string {
  return podRequests(spec)[resource] ?? `missing pod-level request for ${resource} in Pod ${metadata.name}`;
}

/** The requests of the containers that keep running, or an error message. */
function sumOf({ spec, metadata }: Pod, resource: string, container: string): number | string {
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const counted = [...spec.containers, ...sidecars].filter(({ name }) => container === '' || name === container);
  if (counted.length === 0) return `container ${container} not found in Pod ${metadata.name}`;
  let sum = 0;
  for (const { name, resources } of counted) {
    const request = resources?.requests?.[resource];
    if (request === undefined) return `missing request for ${resource} in container ${name} of Pod ${metadata.name}`;
    sum += milliValue(request);
  }
  return sum;
}
