// Tells the pods of a workload's current template from those of earlier ones, while a rollout is not finished.
import { TEMPLATE_GENERATION } from '../../api/apps/daemon-set/defaults.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import type { Workload } from './loop-row.ts';
import type { PodRow } from './picture-types.ts';

const REVISION = 'deployment.kubernetes.io/revision';

/** The version of each pod, in the order of `pods`. `workloadOfPod` has the topmost owner of each pod. */
export function podVersions(
  pods: readonly Pod[],
  workloadOfPod: readonly string[],
  owners: { readonly workloads: readonly Workload[]; readonly replicaSets: Iterable<ReplicaSet> },
): readonly PodRow['version'][] {
  const checks = oldPodChecks(owners.workloads, owners.replicaSets);
  const isOld = pods.map((pod) => checks.get(controllerOf(pod)?.uid ?? '')?.(pod) === true);
  const rolling = new Set(workloadOfPod.filter((_, index) => isOld[index]));
  return workloadOfPod.map((workload, index) => (isOld[index] ? 'old' : rolling.has(workload) ? 'new' : undefined));
}

/** By the UID of a pod's controller: whether the pod has an earlier template. */
function oldPodChecks(
  workloads: readonly Workload[],
  replicaSets: Iterable<ReplicaSet>,
): ReadonlyMap<string, (pod: Pod) => boolean> {
  const checks = new Map<string, (pod: Pod) => boolean>();
  const differs = (label: string, current: string | undefined) => (pod: Pod) =>
    current !== undefined && (pod.metadata.labels?.[label] ?? current) !== current;
  for (const workload of workloads) {
    const { uid, annotations } = workload.metadata;
    if (workload.kind === 'StatefulSet')
      checks.set(uid, differs('controller-revision-hash', workload.status.updateRevision));
    if (workload.kind === 'DaemonSet')
      checks.set(uid, differs('pod-template-generation', annotations?.[TEMPLATE_GENERATION]));
  }
  const owned = [...replicaSets].flatMap((set) => {
    const owner = controllerOf(set)?.uid;
    return owner === undefined
      ? []
      : [{ owner, uid: set.metadata.uid, revision: Number(set.metadata.annotations?.[REVISION] ?? 0) }];
  });
  const newest = new Map<string, number>();
  for (const { owner, revision } of owned) newest.set(owner, Math.max(revision, newest.get(owner) ?? 0));
  for (const { owner, uid, revision } of owned) if (revision < (newest.get(owner) ?? 0)) checks.set(uid, () => true);
  return checks;
}
