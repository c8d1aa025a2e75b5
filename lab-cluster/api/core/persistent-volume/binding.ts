// The rules by which volumes and claims belong together, for the controller that binds them and for the scheduler.
// Models component-helpers/storage/volume.
import { invariant } from '../../../base/sim/invariant.ts';
import { compareQuantities } from '../../shared/quantities/quantity.ts';
import { matchesSelector } from '../../shared/selectors/selector.ts';
import { storageClassOf } from '../../storage/storage-class-name.ts';
import type { PersistentVolumeClaim } from '../persistent-volume-claim/types.ts';
import { matchesNodeTerm } from '../pod/placement.ts';
import type { PersistentVolume } from './types.ts';

export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** The node for which a volume must be provisioned. The scheduler writes it into the claim. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
/** The provisioner that must create a volume for the claim, in its present and its older name. */
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
export const BETA_STORAGE_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';

/** The facts about a node that decide whether it can reach a volume. */
export interface VolumeNode {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
}

/** Whether the volume refers to the claim. A reference without a uid was written by a user. */
export function isVolumeBoundTo(
  { spec: { claimRef } }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  if (claimRef === undefined || claimRef.name !== metadata.name || claimRef.namespace !== metadata.namespace)
    return false;
  return !claimRef.uid || claimRef.uid === metadata.uid;
}

/** Whether the volume's node affinity lets it be used on the node. */
export function canReach(node: VolumeNode, { spec }: PersistentVolume): boolean {
  const required = spec.nodeAffinity?.required;
  return required === undefined || required.nodeSelectorTerms.some((term) => matchesNodeTerm(term, node));
}

export interface MatchOptions {
  /** The node on which the volume is needed. The controller asks without one. */
  readonly node?: VolumeNode;
  /**
   * Whether the storage class binds volumes only after a pod has a node. Then only the scheduler chooses a free volume.
   */
  readonly isDelayed?: boolean;
  /** Volumes that other claims of the same pod get. */
  readonly taken?: ReadonlySet<string>;
}

/**
 * The volume for a claim: one that is reserved for it, or else the free one with the fewest access modes, and the
 * smallest of these.
 * Models FindMatchingVolume, and findByClaim of pkg/controller/volume/persistentvolume/index.go.
 */
export function findVolumeFor(
  claim: PersistentVolumeClaim,
  volumes: Iterable<PersistentVolume>,
  options: MatchOptions = {},
): PersistentVolume | undefined {
  let best: PersistentVolume | undefined;
  for (const volume of volumes) {
    if (
      options.taken?.has(volume.metadata.name) !== true &&
      isUsable(volume, claim, options) &&
      isBetter(volume, best, claim)
    )
      best = volume;
  }
  return best !== undefined && options.node !== undefined && !canReach(options.node, best) ? undefined : best;
}

function isUsable(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  { node, isDelayed = false }: MatchOptions,
): boolean {
  const { metadata, spec, status } = volume;
  const isReserved = isVolumeBoundTo(volume, claim);
  if (spec.claimRef !== undefined && !isReserved) return false;
  if (metadata.deletionTimestamp !== undefined || !hasModes(volume, claim) || !isLargeEnough(volume, claim))
    return false;
  if (!hasSameVolumeMode(volume, claim) || !hasSameAttributes(volume, claim)) return false;
  if (isReserved) return true;
  if (node === undefined && isDelayed) return false;
  if (status.phase !== 'Available' || storageClassOf(volume) !== storageClassOf(claim)) return false;
  if (claim.spec.selector !== undefined && !matchesSelector(claim.spec.selector, metadata.labels)) return false;
  return node === undefined || canReach(node, volume);
}

function isBetter(volume: PersistentVolume, best: PersistentVolume | undefined, claim: PersistentVolumeClaim): boolean {
  if (best === undefined) return true;
  const modes = (volume.spec.accessModes?.length ?? 0) - (best.spec.accessModes?.length ?? 0);
  if (modes !== 0) return modes < 0;
  const reserved = Number(isVolumeBoundTo(volume, claim)) - Number(isVolumeBoundTo(best, claim));
  return reserved === 0 ? compareQuantities(sizeOf(volume), sizeOf(best)) < 0 : reserved > 0;
}

/** Why a volume that the claim names cannot be bound to it. Models checkVolumeSatisfyClaim. */
export function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (volume.metadata.deletionTimestamp !== undefined)
    return `the volume is marked for deletion ${JSON.stringify(volume.metadata.name)}`;
  if (!isLargeEnough(volume, claim)) return 'requested PV is too small';
  if (storageClassOf(volume) !== storageClassOf(claim)) return 'storageClassName does not match';
  if (!hasSameAttributes(volume, claim)) return 'volumeAttributesClassName does not match';
  if (!hasSameVolumeMode(volume, claim)) return 'incompatible volumeMode';
  return hasModes(volume, claim) ? undefined : 'incompatible accessMode';
}

/** The volume with a reference to the claim, or the same volume if it is complete. Models GetBindVolumeToClaim. */
export function boundToClaim(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const isMarked = isVolumeBoundTo(volume, claim) || volume.metadata.annotations?.[BOUND_BY_CONTROLLER] !== undefined;
  if (isMarked && volume.spec.claimRef?.uid === uid) return volume;
  invariant(namespace !== undefined, () => `claim ${name} has no namespace`);
  const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion };
  const bound = { ...volume, spec: { ...volume.spec, claimRef } };
  return isMarked ? bound : withAnnotations(bound, { [BOUND_BY_CONTROLLER]: 'yes' });
}

export function withAnnotations<T extends PersistentVolume | PersistentVolumeClaim>(
  object: T,
  added: Readonly<Record<string, string>>,
): T {
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...added } } };
}

/** Absent if no annotation remains. */
export function withoutAnnotation<T extends PersistentVolume | PersistentVolumeClaim>(object: T, name: string): T {
  const { annotations = {}, ...metadata } = object.metadata;
  const { [name]: _removed, ...kept } = annotations;
  return { ...object, metadata: Object.keys(kept).length === 0 ? metadata : { ...metadata, annotations: kept } };
}

export function hasSameVolumeMode(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeMode ?? 'Filesystem') === (claim.spec.volumeMode ?? 'Filesystem');
}

function hasSameAttributes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeAttributesClassName ?? '') === (claim.spec.volumeAttributesClassName ?? '');
}

function hasModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (claim.spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode) === true);
}

function isLargeEnough(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return compareQuantities(sizeOf(volume), claim.spec.resources?.requests?.['storage'] ?? '0') >= 0;
}

function sizeOf({ spec }: PersistentVolume): string {
  return spec.capacity?.['storage'] ?? '0';
}

/** The name of a driver's volume in the status of nodes. */
export function uniqueVolumeName({ spec: { csi } }: PersistentVolume): string {
  return `kubernetes.io/csi/${csi?.driver ?? ''}^${csi?.volumeHandle ?? ''}`;
}
