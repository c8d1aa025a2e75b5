// Reads the phases that each pod of a workload went through, also those of deleted pods.
import { isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { type Revision, revisionsOf } from '../../../clients/kubectl/revisions.ts';
import { totalOf } from '../../../pictures/layout/lists.ts';
import { podHealth } from '../../view-model/pod-health.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { type Lifetime, versionAt, type WorkloadSource } from './workload-source.ts';

/** `warming`: ready for less than minReadySeconds. `gone`: deleted, or no longer the workload's. */
export type PodPhase =
  'starting' | 'waiting' | 'warming' | 'ready' | 'failing' | 'stopping' | 'succeeded' | 'failed' | 'gone';

export interface PodLife extends Lifetime<Pod> {
  /** Each lasts until the next one. */
  readonly phases: readonly { readonly atUs: number; readonly phase: PodPhase }[];
}

const MIDDLE_OWNERS: Readonly<Record<string, string>> = { Deployment: 'replicasets', CronJob: 'jobs' };

export function podLives(source: WorkloadSource): readonly PodLife[] {
  const { workload } = source;
  const middle = MIDDLE_OWNERS[workload.kind];
  const owners = middle === undefined ? [workload] : ownedLifetimes(source, middle).map(({ last }) => last);
  const uids = new Set(owners.map(({ metadata }) => metadata.uid));
  const isOwn = (pod: Pod): boolean => uids.has(controllerOf(pod)?.uid ?? '');
  const editsUs = source.life.versions
    .filter(({ value }, index, all) => minReadySecondsOf(value) !== minReadySecondsOf(all[index - 1]?.value ?? value))
    .map(({ timeUs }) => timeUs);
  return source
    .lifetimes('pods', isOwn)
    .map((life) => ({ ...life, phases: phasesOf(source, repeatedAt(life, editsUs), isOwn) }));
}

/** A new minReadySeconds also applies to pods that do not change. */
function repeatedAt(life: Lifetime<Pod>, timesUs: readonly number[]): Lifetime<Pod> {
  const repeats = timesUs.flatMap((timeUs) => {
    const value = timeUs < life.goneUs ? versionAt(life, timeUs) : undefined;
    return value === undefined ? [] : [{ timeUs, value, span: 0 }];
  });
  return { ...life, versions: [...life.versions, ...repeats].sort((a, b) => a.timeUs - b.timeUs) };
}

export function ownedLifetimes<T extends KubeObject>(source: WorkloadSource, plural: string): readonly Lifetime<T>[] {
  return source.lifetimes<T>(plural, (each) => controllerOf(each)?.uid === source.workload.metadata.uid);
}

export function phaseAt({ phases }: PodLife, timeUs: number): PodPhase {
  return phases.findLast(({ atUs }) => atUs <= timeUs)?.phase ?? 'gone';
}

export function restartsIn({ status: { initContainerStatuses = [], containerStatuses = [] } }: Pod): number {
  return totalOf([...initContainerStatuses, ...containerStatuses], ({ restartCount }) => restartCount);
}

/**
 * When the status has counted another restart of a container. Without a readiness probe, the pod can stay ready through
 * it.
 */
export function restartTimes({ versions }: PodLife): readonly number[] {
  return versions.flatMap(({ timeUs, value }, index) =>
    restartsIn(value) > restartsIn(versions[index - 1]?.value ?? value) ? timeUs : [],
  );
}

/** The restarts through which the pod stayed ready. Its phases do not show them. */
export function readyRestarts(life: PodLife): readonly number[] {
  return restartTimes(life).filter((atUs) => phaseAt(life, atUs - 1) === 'ready' && phaseAt(life, atUs) === 'ready');
}

/** Newest first. Empty for a kind without revisions. */
export function revisionsAt(source: WorkloadSource, timeUs: number): readonly Revision[] {
  const { workload } = source;
  return revisionsOf(
    workload,
    source.list(workload.kind === 'Deployment' ? 'replicasets' : 'controllerrevisions', timeUs),
  );
}

export function minReadySecondsOf(workload: KubeObject | undefined): number {
  return Number(valueAt(workload, ['spec', 'minReadySeconds']) ?? 0);
}

function phasesOf(
  source: WorkloadSource,
  { versions, goneUs }: Lifetime<Pod>,
  isOwn: (pod: Pod) => boolean,
): PodLife['phases'] {
  const phases: { atUs: number; phase: PodPhase }[] = [];
  const enter = (atUs: number, phase: PodPhase): void => {
    if (atUs <= source.nowUs && phase !== phases.at(-1)?.phase) phases.push({ atUs, phase });
  };
  for (const [index, { timeUs, value: pod }] of versions.entries()) {
    const phase = isOwn(pod) ? phaseOf(pod, phases.at(-1)?.phase) : 'gone';
    const fromUs = phase === 'ready' ? availableUs(source, pod, timeUs) : timeUs;
    if (fromUs > timeUs) enter(timeUs, 'warming');
    if (fromUs <= (versions[index + 1]?.timeUs ?? goneUs)) enter(fromUs, phase);
  }
  enter(goneUs, 'gone');
  return phases;
}

function phaseOf(pod: Pod, before: PodPhase | undefined): PodPhase {
  if (pod.metadata.deletionTimestamp !== undefined)
    return before === 'succeeded' || before === 'failed' ? before : 'stopping';
  if (pod.status.phase === 'Succeeded') return 'succeeded';
  if (pod.status.phase === 'Failed') return 'failed';
  if (isPodReady(pod)) return 'ready';
  const { containerStatuses = [] } = pod.status;
  // The phase of a pod follows a moment after its last container has succeeded.
  const isDone =
    pod.spec.restartPolicy !== 'Always' && containerStatuses.some(({ state }) => state?.terminated?.exitCode === 0);
  if (isDone && before !== undefined) return before;
  const { health, isBlocked } = podHealth(pod);
  if (isBlocked) return 'waiting';
  const keepsFailing =
    before === 'failing' && containerStatuses.some(({ ready, restartCount }) => ready || restartCount > 0);
  return before === 'ready' || keepsFailing || health === 'broken' ? 'failing' : 'starting';
}

function availableUs({ life, calendar }: WorkloadSource, pod: Pod, timeUs: number): number {
  const seconds = minReadySecondsOf(versionAt(life, timeUs));
  const since = podCondition(pod, 'Ready')?.lastTransitionTime;
  return seconds === 0 || since === undefined
    ? timeUs
    : Math.max(timeUs, calendar.instantOf(since) + seconds * SECOND_US);
}
