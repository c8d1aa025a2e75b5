// Reads the lanes and the figures of two finished runs, with the readers of the open boxes.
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
import { workloadCounts } from '../../../explain/view-model/workload-counts.ts';
import type { Lanes } from '../../../pictures/inside/lane-types.ts';
import { podLanes } from '../../../pictures/inside/pod/pod-lanes.ts';
import type { Member } from '../run/census.ts';
import type { CopyRun, Steps } from '../run/copy-run.ts';
import type { Counts, Incident } from '../run/workload-log.ts';
import type { FinishedRun, RunPair } from '../scenario.ts';
import { failedAtPod, type LaneSubject } from '../subject.ts';
import { killsIn, type LaneFocus, memoryLane, podLane, probeLanes, worstPod } from './field-lanes.ts';
import type { Figures } from './measures.ts';
import { againstUnchanged, assumedIn, examine, healthOf, type RunProblem } from './problems.ts';
import { podsOf } from '../run/workload-pods.ts';
import { steadyRequests } from './steady-requests.ts';
import { type WarningSign, warningSigns } from './warning-signs.ts';

export interface RunReading {
  readonly lanes: Lanes;
  readonly figures: Figures;
  /** For the run with an edit: what a rollout without that edit has lost. */
  readonly ofPlainRollout?: Figures | undefined;
  readonly problems: readonly RunProblem[];
  /** What the judge assumes about the judged objects, as sentences. */
  readonly assumed: readonly string[];
  readonly hasRun: boolean;
  readonly hasRollout: boolean;
  /** How long after the window's start the first container restarted. */
  readonly firstRestartUs: number | undefined;
  /** What its failed requests have in common, as words that follow the verb. */
  readonly failedWhere: string;
  /** A pod stopped well after the last request. */
  readonly outlastsTraffic: boolean;
  readonly hash: string;
}

export type ReadingPair = readonly [before: RunReading, after: RunReading];

const QUIET_US = 1_000_000;

/**
 * `watched` are the signs that a long watch has found in each run. Undefined if a run lacks the pod that the user has
 * asked about.
 */
export function* readPair(
  pair: RunPair,
  window: TimeWindow,
  watched?: readonly [readonly WarningSign[], readonly WarningSign[]],
): Steps<ReadingPair | undefined> {
  const signs = watched ?? pair.runs.map(({ run }) => presentSigns(run, pair.judged));
  const subject = troubledSubject(pair, signs[1]) ?? pair.subject;
  const focus = focusOf({ ...pair, subject }, window, signs.flat());
  // While no container fails, the field matters through what it does to a rollout or a deletion.
  const keepsChart =
    pair.edit === undefined && subject?.pod === undefined && signs.flat().length === 0 && !hasRestarts(pair, window);
  const readings: RunReading[] = [];
  for (const [index, finished] of pair.runs.entries()) {
    const reading = readRun({ pair: { ...pair, subject }, finished, window, focus, keepsChart }, signs[index] ?? []);
    if (reading !== undefined) readings.push(reading);
    yield;
  }
  const [before, after] = readings;
  if (before === undefined || after === undefined) return undefined;
  const problems = againstUnchanged(after.problems, before.problems);
  return [before, { ...after, problems, figures: { ...after.figures, health: healthOf(problems) } }];
}

export function plainRolloutFigures(run: CopyRun, { judged, subject, window }: RunPair): Figures {
  return {
    failed: steadyRequests(run.cluster, judged, window).failed,
    downtime: subject && podCounts(subject, run, window).downtime,
  };
}

/** So early, growing memory may still be part of a program's start. */
function presentSigns(run: CopyRun, keys: readonly string[]): readonly WarningSign[] {
  const signs = warningSigns(run, keys, run.cluster.nowUs);
  return signs.filter(({ type }) => type === 'probe-fails' || type === 'back-off');
}

/** An edit can concern several workloads. The lanes show one that fails with it. */
function troubledSubject(
  { edit, subject, runs }: RunPair,
  signs: readonly WarningSign[] = [],
): LaneSubject | undefined {
  const keys = signs.map(({ workload }) => workload);
  const [key = ''] = keys;
  const object = runs[1].run.cluster.objectAt(key);
  return edit && subject && object && !keys.includes(subject.key) ? { ...subject, key, object } : undefined;
}

function hasRestarts({ subject, runs }: RunPair, { fromUs }: TimeWindow): boolean {
  return runs.some(({ run }) =>
    run.logOf(subject?.key ?? '').incidents.some(({ kind, atUs }) => kind === 'restart' && atUs >= fromUs),
  );
}

function focusOf(pair: RunPair, window: TimeWindow, signs: readonly WarningSign[]): LaneFocus {
  const { tried, subject } = pair;
  if (subject === undefined || subject.autoscaler !== undefined || subject.object.kind.endsWith('Job')) return 'pods';
  const isOfMemory = (sign: WarningSign): boolean =>
    sign.type === 'memory-grows' || (sign.type === 'ended' && sign.isOutOfMemory);
  const paths = tried.fields.map(({ path }) => path.join('.'));
  if (signs.some(isOfMemory) || paths.some((path) => path.includes('limits.memory'))) return 'memory';
  const hasFailingProbe = signs.some(({ type }) => type === 'probe-fails');
  return hasRestarts(pair, window) || hasFailingProbe || paths.some((path) => /(?:liveness|startup)Probe/.test(path))
    ? 'probes'
    : 'pods';
}

interface Reader {
  readonly pair: RunPair;
  readonly finished: FinishedRun;
  readonly window: TimeWindow;
  readonly focus: LaneFocus;
  readonly keepsChart: boolean;
}

function readRun(reader: Reader, signs: readonly WarningSign[]): RunReading | undefined {
  const { pair, finished, window } = reader;
  const { subject, edit, judged } = pair;
  const { run, pod } = finished;
  const { cluster } = run;
  const shown = edit === undefined ? subject && shownIn(subject, reader) : shownAfterEdit(reader);
  if (shown === undefined) return undefined;
  const hash = cluster.traceHash;
  const logs = (edit === undefined ? [subject?.key ?? ''] : judged).map((key) => run.logOf(key));
  const incidents = logs
    .flatMap((log) => log.incidents)
    .filter(({ atUs, member }) => atUs >= window.fromUs && member === (pod ?? member))
    // The pods that an edit replaces fail as they would have without it.
    .filter(({ kind, member }) => edit === undefined || kind !== 'restart' || member.life === 'active');
  const countOf = (kind: Incident['kind']): number => incidents.filter((each) => each.kind === kind).length;
  const stops = incidents.flatMap(({ tookUs }) => tookUs ?? []);
  const figures: Figures = {
    failed: shown.failed,
    memoryKills: memoryKills(reader),
    restarts: countOf('restart'),
    kills: countOf('force') > 0 ? undefined : countOf('kill'),
    jobs: countOf('job'),
    stop: stops.length === 0 ? undefined : Math.max(...stops),
    ...(subject && pod === undefined && { ...podCounts(subject, run, window), failedPods: countOf('failure') }),
    start: shown.startUs,
    ...(subject && usage(subject, run)),
  };
  const quietFromUs = (shown.lastRequestUs ?? Infinity) + QUIET_US;
  const restartUs = incidents.find(({ kind }) => kind === 'restart')?.atUs;
  const problems = examine(run, judged, signs);
  return {
    lanes: shown.lanes,
    figures: { health: healthOf(problems), ...figures },
    problems,
    assumed: assumedIn(run, judged, problems),
    hasRun: logs.some((log) => log.hasRun),
    hasRollout: countOf('rollout') > 0,
    firstRestartUs: restartUs && restartUs - window.fromUs,
    failedWhere: shown.failedWhere ?? '',
    outlastsTraffic: incidents.some(({ kind, atUs }) => kind === 'stop' && atUs > quietFromUs && atUs <= window.toUs),
    hash,
  };
}

/** Undefined unless the lanes are about memory. */
function memoryKills({ pair, finished: { run, pod }, window, focus }: Reader): number | undefined {
  if (focus !== 'memory') return undefined;
  const pods = pod === undefined ? pair.judged.flatMap((key) => podsOf(run.cluster, key)) : [pod.object];
  return pods.flatMap(({ metadata }) => killsIn(run.memory.curvesOf(metadata.uid), window)).length;
}

/** The requests are those to all judged Services, because the edit may change which pods these reach. */
function shownAfterEdit(reader: Reader): Shown {
  const { pair, finished, window } = reader;
  const { nowUs } = finished.run.cluster;
  const own = pair.subject && shownIn(pair.subject, reader);
  const { lane, failed } = steadyRequests(finished.run.cluster, pair.judged, window);
  const absent = pair.subject && {
    id: 'pods',
    name: 'Pods',
    notes: [{ fromUs: window.fromUs, words: 'not in the cluster' }],
  };
  const others = own?.lanes.lanes.filter(({ id }) => id !== 'requests') ?? [absent ?? []].flat();
  const moments = [{ atUs: pair.edit?.atUs ?? 0, words: 'edit', tone: 'store' } as const];
  const lanes = { ...window, atUs: nowUs, nowUs, moments, lanes: [...others, ...(failed === undefined ? [] : [lane])] };
  return { lanes, failed, failedWhere: own?.failedWhere ?? '', lastRequestUs: undefined };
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

function shownIn(subject: LaneSubject, reader: Reader): Shown | undefined {
  const { finished, window } = reader;
  const { cluster } = finished.run;
  const { pod } = finished;
  const { key, atUs } = subject;
  const timeUs = cluster.objectAt(key) === undefined ? atUs : undefined;
  const source = workloadSource(cluster, key, timeUs);
  const situation = source && situationOf(source);
  const requests = (situation?.requests ?? []).filter((each) => each.atUs >= window.fromUs && each.atUs <= window.toUs);
  const lastRequestUs = requests.at(-1)?.atUs;
  if (subject.pod === undefined) {
    const lanes = situation && (fieldLanes(situation, reader) ?? workloadLanes(cluster, subject, situation, window));
    const failed = requests.filter(({ hasFailed }) => hasFailed);
    const failedWhere = situation && failed.length > 0 ? whereFailed(situation, failed) : '';
    return lanes && { lanes, lastRequestUs, failedWhere, failed: requests.length === 0 ? undefined : failed.length };
  }
  const box = pod && boxOfPod(cluster, pod, window);
  if (box === undefined) return undefined;
  // A pod that leaves its Service fails no request itself, although the clients may then find no pod at all.
  const missed = requests.filter((each) => each.pod === undefined);
  const missedLanes =
    source && missed.length > 0
      ? [{ ...requestsLane(source, missed, window), id: 'missed', name: 'Found no pod' }]
      : [];
  const lanes = (situation && pod?.life === 'active' ? fieldLanes(situation, reader) : undefined) ?? podLanes(box);
  const { createdUs, ready } = box.history;
  return {
    lanes: { ...lanes, lanes: [...lanes.lanes, ...missedLanes] },
    failed: requests.length + box.history.requests.length === 0 ? undefined : failedAtPod(box) + missed.length,
    lastRequestUs,
    startUs: createdUs >= window.fromUs && ready[0] !== undefined ? ready[0].fromUs - createdUs : undefined,
  };
}

/** Undefined if the usual lanes say more, or if no pod is left. */
function fieldLanes(
  situation: Situation,
  { finished: { run, pod }, window, focus, keepsChart }: Reader,
): Lanes | undefined {
  const asked = situation.lives.find(({ last }) => last.metadata.uid === pod?.object.metadata.uid);
  const life = asked ?? worstPod(situation, window);
  if (focus === 'pods' || life === undefined) return undefined;
  const curves = run.memory.curvesOf(life.last.metadata.uid);
  const ready = podLane(situation, life, curves, window);
  const scale = { fromUs: window.fromUs, untilUs: window.toUs };
  const box =
    focus === 'probes' ? podBox(run.cluster, { kind: 'pod', name: keyOf(life.last) }, undefined, scale) : undefined;
  const lanes = box === undefined ? [memoryLane(life.last, curves), ready] : [ready, ...probeLanes(box)];
  const traffic = trafficLanes(situation, window).filter(({ marks }) => marks);
  const { atUs, nowUs } = situation.source;
  return {
    ...window,
    atUs,
    nowUs,
    moments: actionMoments(situation),
    lanes: [...(keepsChart ? [chartLane(situation, window)] : []), ...lanes, ...traffic],
  };
}

/** A box chooses its lanes by its state, but both runs need the same ones. */
function workloadLanes(
  cluster: CopyRun['cluster'],
  subject: LaneSubject,
  situation: Situation,
  window: TimeWindow,
): Lanes | undefined {
  const { atUs, nowUs } = situation.source;
  const traffic = trafficLanes(situation, window);
  if (subject.autoscaler === undefined && !subject.object.kind.endsWith('Job'))
    return {
      ...window,
      atUs,
      nowUs,
      moments: actionMoments(situation),
      lanes: [chartLane(situation, window), ...traffic],
    };
  const own = workloadBox(cluster, { kind: 'workload', name: subject.autoscaler ?? subject.key }, atUs, window)?.lanes;
  return (
    own && {
      ...own,
      lanes: [...own.lanes.filter(({ id }) => id !== 'requests'), ...traffic.filter(({ marks }) => marks)],
    }
  );
}

/** Another pod may have taken its name since it has gone. */
export function boxOfPod(
  cluster: CopyRun['cluster'],
  { key, object, life }: Member,
  window?: TimeWindow,
): ReturnType<typeof podBox> {
  const last = cluster.parts.store.versionsOf(key).findLast(({ value }) => value?.metadata.uid === object.metadata.uid);
  const scale = window && { fromUs: window.fromUs, untilUs: window.toUs };
  return podBox(cluster, { kind: 'pod', name: keyOf(object) }, life === 'gone' ? last?.timeUs : undefined, scale);
}

function podCounts({ key, object }: LaneSubject, run: CopyRun, window: TimeWindow): Figures {
  const log = run.logOf(key);
  const counts = inWindow(log.counts, window);
  const timeWith = (holds: (each: Counts) => boolean): number =>
    counts.reduce(
      (sum, each, index) => sum + (holds(each) ? (counts[index + 1]?.atUs ?? window.toUs) - each.atUs : 0),
      0,
    );
  const startedUs = log.counts.find(({ isSettled, ready }) => isSettled && ready > 0)?.atUs ?? Infinity;
  const serving = object.kind.endsWith('Job') ? [] : counts.filter(({ atUs }) => atUs >= startedUs);
  return {
    duration: log.isSettled ? timeWith(({ isSettled }) => !isSettled) : undefined,
    mostPods: Math.max(0, ...counts.map(({ pods }) => pods)),
    outdated: outdatedPods(run.cluster.objectAt(key)),
    ...(serving.length > 0 && {
      downtime: timeWith(({ atUs, ready, isSettled }) => atUs >= startedUs && ready === 0 && !isSettled),
      fewestReady: Math.min(...serving.map(({ ready }) => ready)),
    }),
  };
}

function usage({ key, object }: LaneSubject, { cluster, census }: CopyRun): Figures {
  const newest = [...census.members.values()].findLast(
    (each) => [each.root, each.key].includes(key) && each.object.kind === 'Pod',
  );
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
