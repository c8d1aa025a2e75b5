// Warnings about PersistentVolumes. Models pkg/api/persistentvolume/util.go.
import { BETA_CLASS } from '../../storage/storage-class-name.ts';
import { warningsOfTerm } from '../node/renamed-labels.ts';
import { warningsOfBytes } from '../persistent-volume-claim/size-warnings.ts';
import type { PersistentVolume } from './types.ts';

const MOUNT_OPTIONS = 'volume.beta.kubernetes.io/mount-options';

/** Deprecated drivers, by the field of their volume source. */
const OLD_DRIVERS: readonly (readonly [string, string])[] = [
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
];

export function warningsOfVolume({ metadata, spec }: PersistentVolume): readonly string[] {
  const warnings: string[] = [];
  if (metadata.annotations?.[BETA_CLASS] !== undefined) {
    warnings.push(
      `metadata.annotations[${BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`,
    );
  }
  if (metadata.annotations?.[MOUNT_OPTIONS] !== undefined) {
    warnings.push(
      `metadata.annotations[${MOUNT_OPTIONS}]: deprecated since v1.31; use "mountOptions" attribute instead`,
    );
  }
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    warnings.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    );
  }
  for (const [index, term] of (spec.nodeAffinity?.required?.nodeSelectorTerms ?? []).entries())
    warnings.push(...warningsOfTerm(`spec.nodeAffinity.required.nodeSelectorTerms[${index}]`, term));
  for (const [field, warning] of OLD_DRIVERS) {
    // Upstream spells this field differently in its warning.
    const at = field === 'storageos' ? 'storageOS' : field;
    if (spec[field] !== undefined) warnings.push(`spec.${at}: ${warning}`);
  }
  warnings.push(...warningsOfBytes('spec.capacity', 'storage', spec.capacity));
  return warnings;
}
