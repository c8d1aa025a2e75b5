// Counts the pods of a workload over time, by template and phase, and finds the limits of its rollout.
import {
  maxSurge as daemonSurge,
  maxUnavailable as daemonUnavailable,
} from '../../../components/controllers/daemonset/daemonset-limits.ts';
import {
  isRollingUpdate,
  maxSurge,
  maxUnavailable,
} from '../../../components/controllers/deployment/deployment-math.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import {
  type ChartLimit,
  type ChartRestart,
  type ChartStep,
  type PodChart,
  podsIn,
  type Stripe,
} from '../../../pictures/inside/lanes/chart-types.ts';
import { isOfRevision } from '../../judge/revisions/pod-revision.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { minReadySecondsOf, phaseAt, type PodLife, type PodPhase, readyRestarts, revisionsAt } from './pod-lives.ts';
import type { WorkloadRequest } from './workload-requests.ts';
import { inWindow, type TimeWindow, type WorkloadSource } from './workload-source.ts';

const FIELDS = ['maxSurge', 'replicas', 'maxUnavailable'] as const;
/** More marks would cover each other. */
const MAX_RESTARTS = 100;
const NO_PODS: ChartStep['counts'] = {
  old: 0,
  new: 0,
  early: 0,
  warming: 0,
  'old-unready': 0,
  starting: 0,
  waiting: 0,
  failing: 0,
};

/** A pod is new if it has the template that is the newest at the end of the window. */
export function podChart(
  source: WorkloadSource,
  lives: readonly PodLife[],
  requests: readonly WorkloadRequest[],
  window: TimeWindow,
): PodChart {
  const [newest] = revisionsAt(source, window.toUs);
  const refusals = lastEarlyRefusals(requests);
  const isOld = (life: PodLife): boolean =>
    newest !== undefined && !life.versions.some(({ value }) => isOfRevision(value, newest));
  const changes = lives.flatMap((life) =>
    stripesOf(life, isOld(life), refusals.get(life) ?? -1).map((each, index, all) => ({
      ...each,
      before: all[index - 1]?.stripe,
    })),
  );
  const all: ChartStep[] = [{ atUs: -1, counts: NO_PODS }];
  for (const { atUs, stripe, before } of changes.sort((a, b) => a.atUs - b.atUs)) {
    if (stripe === before) continue;
    const counts = { ...(all.at(-1)?.counts ?? NO_PODS) };
    if (before !== undefined) counts[before]--;
    if (stripe !== undefined) counts[stripe]++;
    if (all.at(-1)?.atUs === atUs) all.pop();
    all.push({ atUs, counts });
  }
  const steps = inWindow(all, window);
  const hasRollout = steps.some((step) => podsIn(step, ['old', 'old-unready']) > 0);
  const limits = FIELDS.filter((field) => hasRollout || field === 'replicas').flatMap(
    (field) => limitOf(source, field, window) ?? [],
  );
  const levels = limits.flatMap((limit) => [limit.pods, ...limit.levels.map(({ pods = 0 }) => pods)]);
  const readyWord = source.workload.kind.endsWith('Job')
    ? 'running'
    : minReadySecondsOf(source.workload) > 0
      ? 'available'
      : 'ready';
  const top = steps.reduce((most, step) => Math.max(most, podsIn(step)), Math.max(1, ...levels));
  const restarts = restartsOf([...lives.filter(isOld), ...lives.filter((life) => !isOld(life))], window);
  return { colour: source.look?.colour ?? 0, steps, limits, top, readyWord, ...(restarts.length > 0 && { restarts }) };
}

/** `lives` are in the order of the stack, with the old pods first. */
function restartsOf(lives: readonly PodLife[], { fromUs, toUs }: TimeWindow): readonly ChartRestart[] {
  const all = lives.flatMap((life, index) => readyRestarts(life).map((atUs) => ({ atUs, index })));
  const shown = all.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs).sort((a, b) => a.atUs - b.atUs);
  return shown.slice(-MAX_RESTARTS).map(({ atUs, index }) => ({
    atUs,
    level: lives.slice(0, index).filter((life) => phaseAt(life, atUs) === 'ready').length,
  }));
}

/** The number of pods that each field means. Recreate and OnDelete have no limits. */
export function boundsOf(object: KubeObject): Partial<Record<ChartLimit['field'], number>> {
  const workload = object as Workload;
  const { wanted } = workloadCounts(workload);
  if (workload.kind === 'Deployment' && isRollingUpdate(workload))
    return {
      maxSurge: wanted + maxSurge(workload),
      replicas: wanted,
      maxUnavailable: wanted - maxUnavailable(workload),
    };
  if (workload.kind === 'DaemonSet' && workload.spec.updateStrategy?.type === 'RollingUpdate')
    return {
      maxSurge: wanted + daemonSurge(workload, wanted),
      maxUnavailable: Math.max(0, wanted - daemonUnavailable(workload, wanted)),
    };
  return workload.kind === 'Deployment' || workload.kind === 'StatefulSet' ? { replicas: wanted } : {};
}

function limitOf(
  { workload, object, life }: WorkloadSource,
  field: ChartLimit['field'],
  window: TimeWindow,
): ChartLimit | undefined {
  const pods = boundsOf(workload)[field];
  if (pods === undefined) return undefined;
  const strategy = workload.kind === 'Deployment' ? 'strategy' : 'updateStrategy';
  const path = field === 'replicas' ? ['spec', field] : ['spec', strategy, 'rollingUpdate', field];
  const levels = life.versions
    .map(({ timeUs, value }) => ({ atUs: timeUs, pods: boundsOf(value)[field] }))
    .filter((level, index, all) => index === 0 || level.pods !== all[index - 1]?.pods);
  return {
    field,
    written: String(valueAt(workload, path)),
    place: { object, path },
    pods,
    levels: inWindow(levels, window),
  };
}

/** Of each pod that refused requests before it answered its first one. */
function lastEarlyRefusals(requests: readonly WorkloadRequest[]): ReadonlyMap<PodLife, number> {
  const [refusals, answering] = [new Map<PodLife, number>(), new Set<PodLife>()];
  for (const { pod, atUs, isRefused, hasFailed } of requests) {
    if (pod === undefined || answering.has(pod)) continue;
    if (isRefused) refusals.set(pod, atUs);
    else if (!hasFailed) answering.add(pod);
  }
  return new Map([...refusals].filter(([pod]) => answering.has(pod)));
}

function stripesOf(
  { phases }: PodLife,
  isOld: boolean,
  refusedUs: number,
): readonly { atUs: number; stripe: Stripe | undefined }[] {
  const stripes: Partial<Record<PodPhase, Stripe>> = isOld
    ? { ready: 'old', warming: 'warming', starting: 'old-unready', waiting: 'old-unready', failing: 'old-unready' }
    : { ready: 'new', warming: 'warming', starting: 'starting', waiting: 'waiting', failing: 'failing' };
  return phases.flatMap(({ atUs, phase }, index) => {
    const stripe = stripes[phase];
    const isEarly = phase === 'ready' && refusedUs > atUs && refusedUs < (phases[index + 1]?.atUs ?? Infinity);
    return isEarly
      ? [
          { atUs, stripe: 'early' as const },
          { atUs: refusedUs, stripe },
        ]
      : [{ atUs, stripe }];
  });
}
