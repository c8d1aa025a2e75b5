// Finds out how a pod gets its volumes on a node: which free volumes its claims take, and which must be created. Pure,
// so that it can be repeated to explain a decision. Models FindPodVolumes of
// pkg/scheduler/framework/plugins/volumebinding/binder.go.
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { canReach, findVolumeFor, type VolumeNode } from '../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import { compareQuantities } from '../../api/shared/quantities/quantity.ts';
import type { StorageClass } from '../../api/storage/storage-class/kind.ts';
import type { DelayedClaim, PodClaims } from './claims.ts';
import type { FilterCause } from './table-types.ts';

export interface VolumePlan {
  readonly bindings: readonly { readonly claim: PersistentVolumeClaim; readonly volume: PersistentVolume }[];
  readonly provisions: readonly PersistentVolumeClaim[];
}

interface NoPlan {
  readonly reasons: readonly string[];
  readonly cause: FilterCause | undefined;
}

const OUT_OF_REACH = "node(s) didn't match PersistentVolume's node affinity";
const NO_VOLUME = "node(s) didn't find available persistent volumes to bind";
const NO_BOUND_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** Returns the reasons why the node cannot have the volumes, or the plan. */
export function planVolumes({ bound, lacksVolume, delayed }: PodClaims, node: VolumeNode): VolumePlan | NoPlan {
  const reasons: string[] = [];
  const isInReach = bound.every((volume) => canReach(node, volume));
  if (!isInReach) reasons.push(OUT_OF_REACH);
  const plan = planDelayed(delayed, node);
  if (plan === undefined) reasons.push(NO_VOLUME);
  if (lacksVolume) reasons.push(NO_BOUND_VOLUME);
  if (!isInReach) return { reasons, cause: { name: 'volume-out-of-reach' } };
  if (plan === undefined) return { reasons, cause: { name: 'no-volume' } };
  return lacksVolume ? { reasons, cause: undefined } : plan;
}

function planDelayed(delayed: readonly DelayedClaim[], node: VolumeNode): VolumePlan | undefined {
  const bindings: { claim: PersistentVolumeClaim; volume: PersistentVolume }[] = [];
  const provisions: PersistentVolumeClaim[] = [];
  const taken = new Set<string>();
  // A small claim must not take the only volume that is large enough for another one.
  for (const { claim, storageClass, selectedNode, candidates } of delayed.toSorted(bySize)) {
    if (selectedNode !== undefined && selectedNode !== node.name) return undefined;
    const volume =
      selectedNode === undefined ? findVolumeFor(claim, candidates, { node, isDelayed: true, taken }) : undefined;
    if (volume !== undefined) {
      taken.add(volume.metadata.name);
      bindings.push({ claim, volume });
    } else if (canProvision(storageClass, node)) provisions.push(claim);
    else return undefined;
  }
  return { bindings, provisions };
}

function bySize({ claim: left }: DelayedClaim, { claim: right }: DelayedClaim): number {
  const sizeOf = ({ spec }: PersistentVolumeClaim): string => spec.resources?.requests?.['storage'] ?? '0';
  return compareQuantities(sizeOf(left), sizeOf(right));
}

/** Simplified: ignores CSIStorageCapacity objects, which some drivers create. */
function canProvision({ provisioner, allowedTopologies = [] }: StorageClass, { labels }: VolumeNode): boolean {
  if (provisioner === '' || provisioner === NO_PROVISIONER) return false;
  if (allowedTopologies.length === 0) return true;
  return allowedTopologies.some(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.every(({ key, values }) => values.includes(labels?.[key] ?? '')),
  );
}
