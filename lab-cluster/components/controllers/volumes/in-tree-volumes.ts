// Volumes of the only provisioner inside the controller manager, `kubernetes.io/host-path`, which upstream has for
// tests (--enable-hostpath-provisioner). Models pkg/volume/hostpath/host_path.go, and the finalizer of volumes from
// in-tree provisioners.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { BOUND_BY_CONTROLLER, PROVISIONED_BY } from '../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import type { StorageClass } from '../../../api/storage/storage-class/kind.ts';
import { withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';

export const HOST_PATH = 'kubernetes.io/host-path';
/** Keeps a deleted volume until its storage is deleted. */
export const DELETION_FINALIZER = 'kubernetes.io/pv-controller';

export function isInTree(provisioner: string): boolean {
  return provisioner.startsWith('kubernetes.io/');
}

/** The volume for a claim, in a folder with a random name. It is valid only on the node that writes it, as upstream. */
export function hostPathVolume(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
  folder: string,
): Draft<PersistentVolume> {
  const { name, namespace = '', uid, resourceVersion } = claim.metadata;
  const policy = storageClass.reclaimPolicy ?? 'Delete';
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: `pvc-${uid}`,
      annotations: {
        'kubernetes.io/createdby': 'hostpath-dynamic-provisioner',
        [BOUND_BY_CONTROLLER]: 'yes',
        [PROVISIONED_BY]: HOST_PATH,
      },
      ...(policy === 'Delete' ? { finalizers: [DELETION_FINALIZER] } : {}),
    },
    spec: {
      accessModes: claim.spec.accessModes ?? ['ReadWriteOnce'],
      capacity: { storage: claim.spec.resources?.requests?.['storage'] ?? '0' },
      claimRef: { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion },
      hostPath: { path: `/tmp/hostpath_pv/${folder}` },
      persistentVolumeReclaimPolicy: policy,
      storageClassName: storageClass.metadata.name,
    },
  };
}

/**
 * The volume with the finalizer that its reclaim policy asks for, or the same volume. Models modifyDeletionFinalizers.
 */
export function withDeletionFinalizer(volume: PersistentVolume): PersistentVolume {
  if (!isInTree(volume.metadata.annotations?.[PROVISIONED_BY] ?? '')) return volume;
  const isProtected = volume.metadata.finalizers?.includes(DELETION_FINALIZER) === true;
  const mustBe = volume.spec.persistentVolumeReclaimPolicy === 'Delete';
  if (isProtected === mustBe) return volume;
  return mustBe ? withFinalizer(volume, DELETION_FINALIZER) : withoutFinalizer(volume, DELETION_FINALIZER);
}
