// Finds the pods that a workload owns, directly or through its ReplicaSets.
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import { claimNameOf } from '../../api/core/pod/claim-name.ts';
import { isPodReady, lastingStatuses } from '../../api/core/pod/readiness.ts';
import type { Container } from '../../api/core/pod/spec/container.ts';
import { allContainers } from '../../api/core/pod/spec/used-features.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { podHealth } from '../view-model/pod-health.ts';
import { createListIndex } from './list-index.ts';
import type { FormerPod, WhySource } from './question.ts';

/** These keep a number of pods running. */
export const REPLICATED_KINDS = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController'];

const withController = createListIndex<KubeObject>((object) => controllerOf(object)?.uid);

export function ownedBy<T extends KubeObject>(source: WhySource, plural: string, owner: KubeObject): readonly T[] {
  return withController(source.list(plural, owner.metadata.namespace), owner.metadata.uid) as readonly T[];
}

/** The pods of a workload, or those that a Service selects. Pods that are being deleted or have failed do not count. */
export function podsBehind(object: KubeObject, source: WhySource): readonly Pod[] {
  if (object.kind === 'Pod') return [object as Pod];
  const { around } = source.application();
  const isService = object.kind === 'Service';
  const matchLabels = (isService ? (object as Service).spec.selector : workloadOf(object)?.labels) ?? {};
  if (isService ? Object.keys(matchLabels).length === 0 : workloadOf(object) === undefined) return [];
  const { uid, namespace } = object.metadata;
  const isOwned = (pod: Pod): boolean => controllerOf(pod)?.uid === uid || around.topOwner(pod).metadata.uid === uid;
  const pods = around
    .selected(namespace, { matchLabels })
    .flatMap((each) => (each.object.kind === 'Pod' ? [each.object as Pod] : []));
  return pods.filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined && pod.status.phase !== 'Failed' && (isService || isOwned(pod)),
  );
}

/** The ReplicaSets of a Deployment, newest revision first. */
function replicaSetsOf(source: WhySource, deployment: KubeObject): readonly ReplicaSet[] {
  const revisionOf = ({ metadata }: ReplicaSet): number =>
    Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
  return ownedBy<ReplicaSet>(source, 'replicasets', deployment).toSorted(
    (left, right) => revisionOf(right) - revisionOf(left),
  );
}

/** Also those that have ended or are being deleted. For a Deployment, those of the newest template come first. */
export function allPodsOf(source: WhySource, workload: KubeObject): readonly Pod[] {
  const owners = workload.kind === 'Deployment' ? replicaSetsOf(source, workload) : [workload];
  return owners.flatMap((owner) => ownedBy<Pod>(source, 'pods', owner));
}

const formerWithController = createListIndex<FormerPod>(({ pod }) => controllerOf(pod)?.uid);

/** Oldest first. */
export function formerPodsOf(source: WhySource, owner: KubeObject): readonly FormerPod[] {
  return formerWithController(source.formerPods?.() ?? [], owner.metadata.uid);
}

const withNode = createListIndex<Pod>(({ spec }) => spec.nodeName);

export function podsOnNode(source: WhySource, node: string): readonly Pod[] {
  return withNode(source.list<Pod>('pods'), node);
}

export function containerNamed({ spec }: Pod, name: string | undefined): Container | undefined {
  return allContainers(spec).find((container) => container.name === name);
}

export function isSidecarOf({ spec }: Pod, container: string): boolean {
  return spec.initContainers?.find(({ name }) => name === container)?.restartPolicy === 'Always';
}

/**
 * The pods that are not ready. Failing ones come before those that only wait, and pods of the newest template before
 * others.
 */
export function unreadyPods(source: WhySource, workload: KubeObject): readonly Pod[] {
  const unready = allPodsOf(source, workload).filter((pod) => !isPodReady(pod) && pod.status.phase !== 'Succeeded');
  const isFailing = (pod: Pod): boolean => podHealth(pod).health === 'broken' && pod.status.phase !== 'Failed';
  return [...unready.filter(isFailing), ...unready.filter((pod) => !isFailing(pod))];
}

export function restartsOf(pod: Pod): number {
  return lastingStatuses(pod).reduce((most, { restartCount }) => Math.max(most, restartCount), 0);
}

/** Of the running pods of a workload, this one has missed the most changes. */
export function oldestPod(object: KubeObject, source: WhySource): Pod | undefined {
  const running =
    workloadOf(object) === undefined
      ? []
      : podsBehind(object, source).filter(({ status }) => status.phase === 'Running');
  const older = (one: Pod, other: Pod): Pod =>
    other.metadata.creationTimestamp < one.metadata.creationTimestamp ? other : one;
  return running.length === 0 ? undefined : running.reduce(older);
}

/** The names of the claims that the pod mounts. */
export function claimNamesOf(pod: Pod): readonly string[] {
  return (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
}
