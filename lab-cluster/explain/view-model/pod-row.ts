// The row of a pod in the picture: its status, health and containers, and one line that explains a problem.
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import { printedStatus } from '../../api/core/pod/printed-status.ts';
import { isPodReady, podCondition } from '../../api/core/pod/readiness.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { FAILED_PROBE, type PodWarning } from './pod-warning.ts';
import type { ContainerDot, PodRow } from './picture-types.ts';
import { containerFailure, podHealth } from './pod-health.ts';
import { ownerOf } from './workload.ts';

interface Known {
  readonly row: PodRow;
  readonly failure: string | undefined;
  readonly release: Release | undefined;
}

const rows = new WeakMap<Pod, Known>();

/**
 * Returns the same row for the same pod, as long as its workload, its version and the failure of its probe do not
 * change.
 */
export function podRow(
  pod: Pod,
  workload: string,
  warning?: PodWarning,
  version?: PodRow['version'],
  release?: Release,
): PodRow {
  const known = rows.get(pod);
  if (
    known?.row.workload === workload &&
    known.row.version === version &&
    known.release === release &&
    isSame(known, pod, warning)
  )
    return known.row;
  const plain = makeRow(pod, workload, warning, release);
  const row = version === undefined ? plain : { ...plain, version };
  rows.set(pod, { row, failure: warning?.message, release });
  return row;
}

/** A repeated probe failure updates the event, but does not change the row. */
function isSame({ row, failure }: Known, pod: Pod, warning: PodWarning | undefined): boolean {
  if (failure !== warning?.message) return false;
  return warning === undefined || podHealth(pod, warning).health === row.health;
}

function makeRow(pod: Pod, workload: string, warning: PodWarning | undefined, release: Release | undefined): PodRow {
  const { metadata, spec, status } = pod;
  const word = printedStatus(pod, release);
  const health = podHealth(pod, warning);
  const isUnhealthy = health.healthReason === FAILED_PROBE && warning !== undefined && !warning.isOfMount;
  const owner = ownerOf(pod);
  const statuses = status.containerStatuses ?? [];
  return {
    uid: metadata.uid,
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    node: spec.nodeName ?? '',
    status: word,
    ...health,
    ready: isPodReady(pod),
    terminating: metadata.deletionTimestamp !== undefined,
    // Simplified: init and ephemeral containers have no dot. The status of the pod includes them.
    containers: spec.containers.map(({ name }) =>
      dot(
        name,
        statuses.find((each) => each.name === name),
      ),
    ),
    restarts: statuses.reduce((sum, each) => sum + each.restartCount, 0),
    ip: status.podIP ?? '',
    workload,
    ...(owner !== workload && { owner }),
    reason: isUnhealthy ? warning.message : reasonOf(pod, word),
  };
}

function dot(name: string, status: ContainerStatus | undefined): ContainerDot {
  if (status === undefined) return { name, state: 'waiting' };
  if (containerFailure(status) !== undefined) return { name, state: 'crashing' };
  const { running, terminated } = status.state ?? {};
  if (running !== undefined) return { name, state: status.ready ? 'ready' : 'running' };
  return { name, state: terminated === undefined ? 'waiting' : 'ended' };
}

/** Empty for a pod without a problem. */
function reasonOf(pod: Pod, word: string): string {
  const { status, metadata } = pod;
  if (metadata.deletionTimestamp !== undefined) return '';
  const scheduled = podCondition(pod, 'PodScheduled');
  if (scheduled?.status === 'False') return scheduled.message ?? scheduled.reason ?? '';
  // The containers of an evicted pod say only that they were killed.
  if (status.phase === 'Failed' && status.reason !== undefined && status.message) return status.message;
  for (const each of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
    const text = containerReason(each);
    if (text !== '') return text;
  }
  if (status.message !== undefined && status.message !== '') return status.message;
  if (word !== 'Running' || isPodReady(pod)) return '';
  return podCondition(pod, 'Ready')?.message ?? podCondition(pod, 'ContainersReady')?.message ?? '';
}

function containerReason({ name, state, lastState }: ContainerStatus): string {
  const { waiting, terminated } = state ?? {};
  const last = terminated ?? (waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : undefined);
  if (last !== undefined && (last.exitCode !== 0 || waiting !== undefined)) {
    const why = last.reason === undefined || last.reason === 'Error' ? '' : ` (${last.reason})`;
    return `container ${name} ended with exit code ${last.exitCode}${why}`;
  }
  return waiting?.message ?? '';
}
