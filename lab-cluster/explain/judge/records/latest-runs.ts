// Chooses the runs whose records speak for a workload. Its replicas run the same programs, so one pod stands for them.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { allPodsOf, containerNamed, formerPodsOf, ownedBy, podsBehind } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import type { ContainerRun } from './containers.ts';

/** Those of the newest revision that has started. Empty if the workload has never run. */
export function latestRunsOf(workload: KubeObject, source: WhySource): readonly ContainerRun[] {
  const runs = latestAmong(podsBehind(workload, source), source);
  return runs.length > 0 || workload.kind === 'Pod' ? runs : latestAmong(endedPodsOf(workload, source), source);
}

function latestAmong(pods: readonly Pod[], source: WhySource): readonly ContainerRun[] {
  const oldestFirst = pods.toSorted((one, other) => compare(createdAt(one), createdAt(other)));
  const newest = oldestFirst.findLast((pod) => runsIn(pod, source).length > 0);
  if (newest === undefined) return [];
  // A server that has just started may not have read its configuration yet, so an older replica knows more.
  const replicas = oldestFirst.filter((pod) => revisionOf(pod) === revisionOf(newest));
  const oldest = replicas.find((pod) => pod.status.phase !== 'Pending' && runsIn(pod, source).length > 0);
  return runsIn(oldest ?? newest, source);
}

/** A Job is judged after its pods have failed, or have been deleted. */
function endedPodsOf(workload: KubeObject, source: WhySource): readonly Pod[] {
  const owners = workload.kind === 'CronJob' ? ownedBy<Job>(source, 'jobs', workload) : [workload];
  const ofOwners = owners.flatMap((owner) => [
    ...allPodsOf(source, owner),
    ...(owner.kind === 'Job' ? formerPodsOf(source, owner).map(({ pod }) => pod) : []),
  ]);
  return [...ofOwners, ...deletedPodsOf(workload, source)];
}

/** The pods of a CronJob whose history limit or TTL has removed all its successful Jobs. */
export function deletedPodsOf(workload: KubeObject, source: WhySource): readonly Pod[] {
  return hasLostItsJobs(workload, source) ? (source.pastPodsOf?.(workload) ?? []) : [];
}

/** Whether it is a CronJob that has succeeded, but has no successful pod left. */
export function hasLostItsJobs(workload: KubeObject, source: WhySource): boolean {
  if (workload.kind !== 'CronJob' || (workload as CronJob).status?.lastSuccessfulTime === undefined) return false;
  const pods = ownedBy<Job>(source, 'jobs', workload).flatMap((job) => allPodsOf(source, job));
  return !pods.some(({ status }) => status.phase === 'Succeeded');
}

/** A container whose image has been changed since hasn't run yet. */
function runsIn(pod: Pod, source: WhySource): readonly ContainerRun[] {
  return (source.evidence?.(pod) ?? []).flatMap((evidence) => {
    const container = containerNamed(pod, evidence.name);
    return container?.image === evidence.image ? [{ pod, container, evidence }] : [];
  });
}

function revisionOf(pod: Pod): string {
  return `${controllerOf(pod)?.uid} ${pod.metadata.labels?.['controller-revision-hash']}`;
}

function createdAt({ metadata }: Pod): string {
  return metadata.creationTimestamp;
}

function compare(one: string, other: string): number {
  return Number(one > other) - Number(one < other);
}
