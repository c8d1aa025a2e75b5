// Finds the ResourceClaims of a pod. Models dynamic-resource-allocation/resourceclaim.
import type { PodResourceClaim } from '../core/pod/spec/pod-spec.ts';
import type { Pod } from '../core/pod/types.ts';
import { controllerOf } from '../shared/object/object.ts';
import type { ClaimConsumer, ResourceClaim } from './types.ts';

/** Keeps a claim while it has devices. */
export const CLAIM_FINALIZER = 'resource.kubernetes.io/delete-protection';

export function usesDevices({ spec, status }: Pod): boolean {
  return spec.resourceClaims !== undefined || status.extendedResourceClaimStatus !== undefined;
}

/** Undefined until the claim for a template exists. */
export function resourceClaimName({ status }: Pod, entry: PodResourceClaim): string | undefined {
  return (
    entry.resourceClaimName ?? status.resourceClaimStatuses?.find(({ name }) => name === entry.name)?.resourceClaimName
  );
}

/** Each name once, with that of the claim for extended resources. */
export function resourceClaimNames(pod: Pod): readonly string[] {
  const named = (pod.spec.resourceClaims ?? []).map((entry) => resourceClaimName(pod, entry));
  return [...new Set([...named, pod.status.extendedResourceClaimStatus?.resourceClaimName])].filter(
    (name) => name !== undefined,
  );
}

export function resourceClaimKeys(pod: Pod): readonly string[] {
  return usesDevices(pod) ? resourceClaimNames(pod).map((name) => `${pod.metadata.namespace}/${name}`) : [];
}

/** The claims in the pod's spec, or why the scheduler cannot use them yet. */
export function usableClaims(
  pod: Pod,
  get: (key: string) => ResourceClaim | undefined,
): readonly ResourceClaim[] | string {
  const { namespace, name: podName, uid } = pod.metadata;
  const claims = new Set<ResourceClaim>();
  for (const entry of pod.spec.resourceClaims ?? []) {
    const name = resourceClaimName(pod, entry);
    if (name === undefined) return `pod "${namespace}/${podName}": ResourceClaim not created yet`;
    const claim = get(`${namespace}/${name}`);
    if (claim === undefined) return `could not find ResourceClaim "${namespace}/${name}"`;
    if (claim.metadata.deletionTimestamp !== undefined) return `resourceclaim "${name}" is being deleted`;
    if (entry.resourceClaimName === undefined && controllerOf(claim)?.uid !== uid)
      return `ResourceClaim ${namespace}/${name} was not created for pod ${namespace}/${podName} (pod is not owner)`;
    claims.add(claim);
  }
  return [...claims];
}

export function isReservedFor({ status }: ResourceClaim, { metadata }: Pod): boolean {
  return status.reservedFor?.some(({ uid }) => uid === metadata.uid) === true;
}

export function withReservation(claim: ResourceClaim, { metadata: { name, uid } }: Pod): ResourceClaim {
  const others = claim.status.reservedFor?.filter((consumer) => consumer.uid !== uid) ?? [];
  return { ...claim, status: { ...claim.status, reservedFor: [...others, { resource: 'pods', name, uid }] } };
}

export function isPodConsumer({ apiGroup = '', resource }: ClaimConsumer): boolean {
  return apiGroup === '' && resource === 'pods';
}
