// Tells what kind of storage a claim gets, from its class and its volume.
import type { PersistentVolume } from '../../../../api/core/persistent-volume/types.ts';
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import type { StorageClass } from '../../../../api/storage/storage-class/kind.ts';
import { storageClassOf } from '../../../../api/storage/storage-class-name.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';

/** The classes that clouds and small clusters bring with them. */
const WELL_KNOWN: ReadonlyMap<string, string> = new Map([
  ['gp2', 'ebs.csi.aws.com'],
  ['gp3', 'ebs.csi.aws.com'],
  ['standard-rwo', 'pd.csi.storage.gke.io'],
  ['premium-rwo', 'pd.csi.storage.gke.io'],
  ['managed-csi', 'disk.csi.azure.com'],
  ['managed-premium', 'disk.csi.azure.com'],
  ['do-block-storage', 'dobs.csi.digitalocean.com'],
  ['hcloud-volumes', 'csi.hetzner.cloud'],
  ['local-path', 'rancher.io/local-path'],
]);

export function classOf(claim: PersistentVolumeClaim, around: Surroundings): StorageClass | undefined {
  return around.named<StorageClass>({ kind: 'StorageClass', name: storageClassOf(claim) })[0];
}

export function provisionerOf(claim: PersistentVolumeClaim, around: Surroundings): string | undefined {
  return (
    classOf(claim, around)?.provisioner ??
    (around.scope === 'files' ? WELL_KNOWN.get(storageClassOf(claim)) : undefined)
  );
}

/** The volume that the claim names, or else those of its class. */
export function volumesFor(claim: PersistentVolumeClaim, around: Surroundings): readonly PersistentVolume[] {
  const { volumeName } = claim.spec;
  if (volumeName) return around.named<PersistentVolume>({ kind: 'PersistentVolume', name: volumeName });
  return around.index(volumesByClass).get(storageClassOf(claim)) ?? [];
}

export function volumesByClass(around: Surroundings): ReadonlyMap<string, readonly PersistentVolume[]> {
  return grouped(around.ofKind<PersistentVolume>('PersistentVolume'), (volume) => [storageClassOf(volume)]);
}

/** Folders of a node and file shares are not attached, so nothing enforces ReadWriteOnce between nodes. */
export function mayBeAttached(claim: PersistentVolumeClaim, around: Surroundings): boolean {
  const name = `${provisionerOf(claim, around)} ${storageClassOf(claim)}`;
  if (/local|hostpath|nfs|efs|file|cephfs|smb|topolvm|no-provisioner/i.test(name)) return false;
  const isAvailable = ({ metadata }: PersistentVolume): boolean =>
    metadata.name === claim.spec.volumeName || !around.index(claimedVolumes).has(metadata.name);
  const volumes = volumesFor(claim, around).slice(0, 20).filter(isAvailable);
  // By convention, the class `manual` stands for a volume that the user writes, usually with hostPath.
  if (volumes.length === 0) return storageClassOf(claim) !== 'manual' || provisionerOf(claim, around) !== undefined;
  return volumes.some(
    ({ spec }) =>
      (spec.hostPath ?? spec['local'] ?? spec['nfs']) === undefined &&
      !/nfs|efs|file|smb|fuse/.test(spec.csi?.driver ?? ''),
  );
}

function claimedVolumes(around: Surroundings): ReadonlySet<string | undefined> {
  return new Set(around.ofKind<PersistentVolumeClaim>('PersistentVolumeClaim').map(({ spec }) => spec.volumeName));
}
