// Follows a claim to its class, volume, disk and pod, as the objects were at one instant.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { isVolumeBoundTo, PROVISIONED_BY, SELECTED_NODE } from '../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { CSIDriver } from '../../../api/storage/csi-driver/kind.ts';
import type { StorageClass } from '../../../api/storage/storage-class/kind.ts';
import type { VolumeAttachment } from '../../../api/storage/volume-attachment/kind.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { claimWish } from '../../../components/controllers/volumes/binder-decisions.ts';
import type {
  ClaimClass,
  ClaimState,
  ClaimUser,
  ClaimVolume,
} from '../../../pictures/architecture/subjects/storage-record.ts';
import type { FlowSource } from '../flow-source.ts';

const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/**
 * Of several pods with the claim, it takes one of `pods`, or else the one that changed last. Undefined if the claim
 * does not exist.
 */
export function claimStateAt(
  source: FlowSource,
  key: string,
  timeUs: Micros,
  pods: readonly string[],
): ClaimState | undefined {
  const claim = source.objectAt<PersistentVolumeClaim>(key, timeUs);
  if (claim === undefined) return undefined;
  const { size, storageClass } = claimWish(claim);
  const volume = volumeOf(source, claim, timeUs);
  const users = source.listAt<Pod>('pods', timeUs).filter((pod) => claimsOf(pod).includes(key));
  const active = users.filter((pod) => !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined);
  const newest = active
    .toSorted((one, other) => Number(one.metadata.resourceVersion) - Number(other.metadata.resourceVersion))
    .at(-1);
  const pod = users.find((each) => pods.includes(`pods/${keyOf(each)}`)) ?? newest;
  return {
    key,
    size,
    phase: claim.status.phase ?? 'Pending',
    storageClass: classOf(source, storageClass, timeUs),
    volume: volume && shownVolume(source, volume, claim, timeUs),
    user: pod && userOf(source, { claim, volume, pod }, timeUs),
  };
}

/** As `plural/namespace/name`, in the order of the pod's volumes. */
export function claimsOf(pod: Pod): readonly string[] {
  const names = pod.spec.volumes?.flatMap((volume) => claimNameOf(pod, volume) ?? []) ?? [];
  return names.map((name) => `persistentvolumeclaims/${pod.metadata.namespace}/${name}`);
}

/** A new volume names its claim before the claim names it. */
function volumeOf(source: FlowSource, claim: PersistentVolumeClaim, timeUs: Micros): PersistentVolume | undefined {
  const { volumeName } = claim.spec;
  if (volumeName) return source.objectAt<PersistentVolume>(`persistentvolumes/${volumeName}`, timeUs);
  return source.listAt<PersistentVolume>('persistentvolumes', timeUs).find((volume) => isVolumeBoundTo(volume, claim));
}

function classOf(source: FlowSource, name: string, timeUs: Micros): ClaimClass {
  if (name === '') return { type: 'none' };
  const stored = source.listAt<StorageClass>('storageclasses', timeUs).find(({ metadata }) => metadata.name === name);
  if (stored === undefined) return { type: 'missing', name, waitsForPod: false };
  const type = stored.provisioner === NO_PROVISIONER ? 'manual' : 'dynamic';
  return { type, name, waitsForPod: stored.volumeBindingMode === 'WaitForFirstConsumer' };
}

function shownVolume(
  source: FlowSource,
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  timeUs: Micros,
): ClaimVolume {
  const { metadata, spec, status } = volume;
  return {
    name: metadata.name,
    size: spec.capacity?.['storage'] ?? '0',
    phase: status.phase ?? 'Pending',
    otherClaim: isVolumeBoundTo(volume, claim) ? undefined : spec.claimRef?.name,
    isProvisioned: metadata.annotations?.[PROVISIONED_BY] !== undefined,
    disk: diskOf(volume, source.listAt<CSIDriver>('csidrivers', timeUs)),
  };
}

function diskOf({ spec }: PersistentVolume, drivers: readonly CSIDriver[]): ClaimVolume['disk'] {
  const { csi } = spec;
  if (csi) {
    const needsAttachment = drivers.find(({ metadata }) => metadata.name === csi.driver)?.spec.attachRequired !== false;
    return { type: 'csi', name: csi.volumeHandle, needsAttachment };
  }
  const folder = spec.hostPath?.path ?? valueAt(spec, ['local', 'path']);
  if (typeof folder === 'string') return { type: 'folder', name: folder, needsAttachment: false };
  const server = valueAt(spec, ['nfs', 'server']);
  return { type: 'remote', name: typeof server === 'string' ? server : 'outside', needsAttachment: false };
}

interface Use {
  readonly claim: PersistentVolumeClaim;
  readonly volume: PersistentVolume | undefined;
  readonly pod: Pod;
}

function userOf(source: FlowSource, { claim, volume, pod }: Use, timeUs: Micros): ClaimUser {
  const { nodeName, volumes = [], containers, initContainers = [] } = pod.spec;
  const own = volumes.find((each) => claimNameOf(pod, each) === claim.metadata.name)?.name;
  const paths = [...containers, ...initContainers].flatMap(({ volumeMounts = [], volumeDevices = [] }) => [
    ...volumeMounts.filter(({ name }) => name === own).map(({ mountPath }) => mountPath),
    ...volumeDevices.filter(({ name }) => name === own).map(({ devicePath }) => devicePath),
  ]);
  // The claim keeps the annotation for good, but it says nothing about a pod that is newer than the volume.
  const isFirstUse =
    claim.status.phase !== 'Bound' || pod.metadata.creationTimestamp <= (volume?.metadata.creationTimestamp ?? '');
  const selected = isFirstUse ? claim.metadata.annotations?.[SELECTED_NODE] : undefined;
  const node = nodeName || pod.status.nominatedNodeName || selected;
  const isAttached = source
    .listAt<VolumeAttachment>('volumeattachments', timeUs)
    .some(
      ({ spec, status }) =>
        status.attached && spec.nodeName === node && spec.source.persistentVolumeName === volume?.metadata.name,
    );
  const isMounted = source
    .podRecords(pod.metadata.uid)
    .some(
      (record) =>
        record.kind === 'mount' && record.name === own && record.result === 'mounted' && record.atUs <= timeUs,
    );
  return { pod: `pods/${keyOf(pod)}`, node, isOnNode: Boolean(nodeName), path: paths[0] ?? '', isAttached, isMounted };
}
