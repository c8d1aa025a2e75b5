// Decides who owns the claims of a StatefulSet's pods, so that the garbage collector deletes them at the right time.
// Pure functions.
// Models isClaimOwnerUpToDate and updateClaimOwnerRefForSetAndPod of pkg/controller/statefulset/stateful_set_utils.go.
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { KubeObject, OwnerReference } from '../../../api/shared/object/object.ts';
import { controllerReference } from '../shared/adoption.ts';
import { isWanted, ordinalOf } from './statefulset-pods.ts';

type References = readonly OwnerReference[];

/** The owners that the claim should have. Returns the same list if they are right. */
export function ownersOfClaim(set: StatefulSet, pod: KubeObject, claim: PersistentVolumeClaim): References | undefined {
  const present = claim.metadata.ownerReferences;
  const own = present ?? [];
  // References to an earlier set or pod of the same name: the claim belongs to the past, and the garbage collector
  // decides.
  if (own.some((reference) => isStale(reference, set) || isStale(reference, pod))) return present;
  const others = own.filter((reference) => !refersTo(reference, set) && !refersTo(reference, pod));
  const wanted = hasOtherController(set, pod, claim) ? undefined : ownerOf(set, pod);
  const owners = wanted === undefined ? others : [...others, controllerReference(wanted)];
  return isSame(own, owners) ? present : owners;
}

/** Whether another controller owns the claim. Then the set's policy has no effect on it. */
export function hasOtherController(set: StatefulSet, pod: KubeObject, claim: PersistentVolumeClaim): boolean {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  if (whenDeleted !== 'Delete' && whenScaled !== 'Delete') return false;
  return (claim.metadata.ownerReferences ?? []).some((reference) => {
    if (isStale(reference, set) || isStale(reference, pod)) return true;
    return reference.controller === true && !refersTo(reference, set) && !refersTo(reference, pod);
  });
}

/**
 * Whether the claim belongs to an earlier pod of this name, and will be deleted with it. A new pod must wait for that.
 */
export function isClaimOfEarlierPod(claim: PersistentVolumeClaim, podName: string, uid: string | undefined): boolean {
  return (claim.metadata.ownerReferences ?? []).some(
    (reference) =>
      reference.apiVersion === 'v1' && reference.kind === 'Pod' && reference.name === podName && reference.uid !== uid,
  );
}

/** The object whose deletion deletes the claim. */
function ownerOf(set: StatefulSet, pod: KubeObject): KubeObject | undefined {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  if (whenScaled === 'Delete' && !isWanted(set, ordinalOf(set, pod) ?? -1)) return pod;
  return whenDeleted === 'Delete' ? set : undefined;
}

function refersTo(reference: OwnerReference, object: KubeObject): boolean {
  return (
    reference.apiVersion === object.apiVersion &&
    reference.kind === object.kind &&
    reference.name === object.metadata.name
  );
}

function isStale(reference: OwnerReference, object: KubeObject): boolean {
  return refersTo(reference, object) && reference.uid !== object.metadata.uid;
}

function isSame(left: References, right: References): boolean {
  return (
    left.length === right.length &&
    left.every(({ uid, controller }, at) => uid === right[at]?.uid && controller === right[at].controller)
  );
}
