// Reads the lanes and the figures of one finished run, with the readers of the open boxes.
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { podBox } from '../../../cluster/observe/observe-pod.ts';
import { workloadBox } from '../../../cluster/observe/observe-workload.ts';
import { workloadSource } from '../../../cluster/observe/workload-source.ts';
import { autoscalerOf } from '../../../cluster/traffic/workload-load.ts';
import { actionMoments } from '../../../explain/boxes/workload/incident.ts';
import { chartLane, trafficLanes } from '../../../explain/boxes/workload/pod-lanes.ts';
import { whereFailed } from '../../../explain/boxes/workload/rollout-words.ts';
import { type Situation, situationOf } from '../../../explain/boxes/workload/situation.ts';
import { requestsLane } from '../../../explain/boxes/workload/workload-requests.ts';
import { inWindow, type TimeWindow } from '../../../explain/boxes/workload/workload-source.ts';
import type { Why } from '../../../explain/judge/why-types.ts';
import { workloadCounts } from '../../../explain/view/workload-counts.ts';
import type { Lanes } from '../../../pictures/inside/lane-types.ts';
import { podLanes } from '../../../pictures/inside/pod/pod-lanes.ts';
import type { Member } from '../run/census.ts';
import type { Run } from '../run/run.ts';
import type { Counts, Incident } from '../run/workload-log.ts';
import { failedAtPod, type WhatIfSubject } from '../subject.ts';
import type { Figures } from './measures.ts';

export interface RunReading {
  readonly lanes: Lanes;
  readonly figures: Figures;
  /** The judge's answer at the end. */
  readonly why: Why | undefined;
  readonly hasRun: boolean;
  /** What its failed requests have in common, as words that follow the verb. */
  readonly failedWhere: string;
  /** A pod stopped well after the last request. */
  readonly outlastsTraffic: boolean;
  readonly hash: string;
}

export interface FinishedRun {
  readonly run: Run;
  /** The pod that stands for the subject, if that is a pod. */
  readonly pod: Member | undefined;
}

const QUIET_US = 1_000_000;

/** Undefined if the run has no such workload or pod. */
export function readRun(subject: WhatIfSubject, finished: FinishedRun, window: TimeWindow): RunReading | undefined {
  const { cluster, log } = finished.run;
  const shown = shownIn(subject, finished, window);
  if (shown === undefined) return undefined;
  const why = cluster.why(subject.key);
  const incidents = log.incidents.filter(({ atUs, member }) => atUs >= window.fromUs && member === (finished.pod ?? member));
  const countOf = (kind: Incident['kind']): number => incidents.filter((each) => each.kind === kind).length;
  const stops = incidents.flatMap(({ tookUs }) => tookUs ?? []);
  const figures: Figures = {
    health: why?.verdict === 'broken' || !log.isSettled ? 1 : 0,
    failed: shown.failed,
    restarts: countOf('restart'),
    kills: countOf('force') > 0 ? undefined : countOf('kill'),
    jobs: countOf('job'),
    stop: stops.length === 0 ? undefined : Math.max(...stops),
    ...(finished.pod === undefined ? { ...podCounts(subject, finished.run, window), failedPods: countOf('failure') } : {}),
    start: shown.startUs,
    ...usage(subject, finished.run),
  };
  const quietFromUs = (shown.lastRequestUs ?? Infinity) + QUIET_US;
  const outlastsTraffic = incidents.some(({ kind, atUs }) => kind === 'stop' && atUs > quietFromUs && atUs <= window.toUs);
  const { lanes, failedWhere = '' } = shown;
  return { lanes, failedWhere, figures, why, outlastsTraffic, hasRun: log.hasRun, hash: cluster.traceHash };
}

interface Shown {
  readonly lanes: Lanes;
  /** Undefined without any request. */
  readonly failed: number | undefined;
  readonly failedWhere?: string;
  readonly lastRequestUs: number | undefined;
  /** How long a pod that began in the window took to become ready. */
  readonly startUs?: number | undefined;
}

function shownIn(subject: WhatIfSubject, { run: { cluster }, pod }: FinishedRun, window: TimeWindow): Shown | undefined {
  const { key, atUs } = subject;
  const timeUs = cluster.objectAt(key) === undefined ? atUs : undefined;
  const source = workloadSource(cluster, key, timeUs);
  const situation = source && situationOf(source);
  const requests = (situation?.requests ?? []).filter((each) => each.atUs >= window.fromUs && each.atUs <= window.toUs);
  const lastRequestUs = requests.at(-1)?.atUs;
  if (subject.pod === undefined) {
    const lanes = situation && workloadLanes(cluster, subject, situation, window);
    const failed = requests.filter(({ hasFailed }) => hasFailed);
    const failedWhere = situation && failed.length > 0 ? whereFailed(situation, failed) : '';
    return lanes && { lanes, lastRequestUs, failedWhere, failed: requests.length === 0 ? undefined : failed.length };
  }
  const box = pod && boxOfPod(cluster, pod, window);
  if (box === undefined) return undefined;
  // A pod that leaves its Service fails no request itself, although the clients may then find no pod at all.
  const missed = requests.filter((each) => each.pod === undefined);
  const missedLanes = source && missed.length > 0 ? [{ ...requestsLane(source, missed, window), id: 'missed', name: 'Found no pod' }] : [];
  const lanes = podLanes(box);
  const { createdUs, ready } = box.history;
  return {
    lanes: { ...lanes, lanes: [...lanes.lanes, ...missedLanes] },
    failed: requests.length + box.history.requests.length === 0 ? undefined : failedAtPod(box) + missed.length,
    lastRequestUs,
    startUs: createdUs >= window.fromUs && ready[0] !== undefined ? ready[0].fromUs - createdUs : undefined,
  };
}

/** A box chooses its lanes by its state, but both runs need the same ones. */
function workloadLanes(cluster: Run['cluster'], subject: WhatIfSubject, situation: Situation, window: TimeWindow): Lanes | undefined {
  const { atUs, nowUs } = situation.source;
  const traffic = trafficLanes(situation, window);
  if (subject.autoscaler === undefined && !subject.object.kind.endsWith('Job'))
    return { ...window, atUs, nowUs, moments: actionMoments(situation), lanes: [chartLane(situation, window), ...traffic] };
  const own = workloadBox(cluster, { kind: 'workload', name: subject.autoscaler ?? subject.key }, atUs, window)?.lanes;
  return own && { ...own, lanes: [...own.lanes.filter(({ id }) => id !== 'requests'), ...traffic.filter(({ marks }) => marks)] };
}

/** Another pod may have taken its name since it has gone. */
export function boxOfPod(cluster: Run['cluster'], { key, object, life }: Member, window?: TimeWindow): ReturnType<typeof podBox> {
  const last = cluster.parts.store.versionsOf(key).findLast(({ value }) => value?.metadata.uid === object.metadata.uid);
  const scale = window && { fromUs: window.fromUs, untilUs: window.toUs };
  return podBox(cluster, { kind: 'pod', name: keyOf(object) }, life === 'gone' ? last?.timeUs : undefined, scale);
}

function podCounts({ key, object }: WhatIfSubject, { log, cluster }: Run, window: TimeWindow): Figures {
  const counts = inWindow(log.counts, window);
  const timeWith = (holds: (each: Counts) => boolean): number =>
    counts.reduce((sum, each, index) => sum + (holds(each) ? (counts[index + 1]?.atUs ?? window.toUs) - each.atUs : 0), 0);
  const startedUs = log.counts.find(({ isSettled, ready }) => isSettled && ready > 0)?.atUs ?? Infinity;
  const serving = object.kind.endsWith('Job') ? [] : counts.filter(({ atUs }) => atUs >= startedUs);
  return {
    duration: log.isSettled ? timeWith(({ isSettled }) => !isSettled) : undefined,
    mostPods: Math.max(0, ...counts.map(({ pods }) => pods)),
    outdated: outdatedPods(cluster.objectAt(key)),
    ...(serving.length > 0 && {
      downtime: timeWith(({ atUs, ready, isSettled }) => atUs >= startedUs && ready === 0 && !isSettled),
      fewestReady: Math.min(...serving.map(({ ready }) => ready)),
    }),
  };
}

function usage({ key, object }: WhatIfSubject, { cluster, census }: Run): Figures {
  const newest = [...census.members.values()].findLast((each) => [each.root, each.key].includes(key) && each.object.kind === 'Pod');
  const requested = newest && podRequests((newest.object as Pod).spec);
  const metrics = autoscalerOf(cluster.parts, object)?.status?.currentMetrics;
  return {
    cpuUse: metrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.current.averageUtilization,
    reservedCpu: requested && (requested['cpu'] ?? 0),
    reservedMemory: requested && (requested['memory'] ?? 0) / 1000,
  };
}

/** The pods that still have an earlier template. */
function outdatedPods(object: KubeObject | undefined): number {
  if (object === undefined || !['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind)) return 0;
  const { total, updated } = workloadCounts(object);
  return total - updated;
}
