// Finds the claims that a pod refers to, and whether it still uses them. Models podUsesPVC of
// pkg/controller/volume/pvcprotection.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import type { Informer } from '../../client/informer-types.ts';

/** The index of pods by the keys of their claims. */
export const BY_CLAIM = 'pods-by-claim';

/** Call this before the informer starts, in a controller's `memory`. */
export function indexPodsByClaim(pods: Informer<Pod>): void {
  pods.addIndex(BY_CLAIM, claimsOf);
}

/** The keys of a pod's claims, including those that are created for its ephemeral volumes. */
export function claimsOf(pod: Pod): readonly string[] {
  const { namespace = '' } = pod.metadata;
  const keys: string[] = [];
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name !== undefined) keys.push(`${namespace}/${name}`);
  }
  return keys;
}

/**
 * A pod without a node does not use its claims, because a kubelet does not start a pod whose claim is being deleted.
 */
export function usesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if ((pod.spec.nodeName ?? '') === '') return false;
  return (pod.spec.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata.name) return false;
    return (
      volume.persistentVolumeClaim !== undefined || (!isShutDown(pod) && controllerOf(claim)?.uid === pod.metadata.uid)
    );
  });
}

/** For the condition Unused, a pod counts from its creation until it has finished. */
export function needsClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (isPodTerminal(pod)) return false;
  const isOwner = controllerOf(claim)?.uid === pod.metadata.uid;
  return (pod.spec.volumes ?? []).some(
    (volume) =>
      claimNameOf(pod, volume) === claim.metadata.name && (volume.persistentVolumeClaim !== undefined || isOwner),
  );
}

/** The kubelet has stopped the pod, and only finalizers keep it. Its ephemeral claims must not wait for those. */
function isShutDown({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;
}
