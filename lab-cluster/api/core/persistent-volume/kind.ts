// PersistentVolume: storage that outlives pods. An administrator or a provisioner creates it.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../../shared/columns.ts';
import { writable } from '../../shared/object/writable.ts';
import { storageClassOf } from '../../storage/storage-class-name.ts';
import { setVolumeSourceDefaults } from '../pod/volume-defaults.ts';
import { printedAccessModes } from './access-modes.ts';
import type { PersistentVolume } from './types.ts';
import { validatePersistentVolume, validatePersistentVolumeUpdate } from './validate.ts';
import { warningsOfVolume } from './warnings.ts';

export const persistentVolumes: Kind<PersistentVolume> = defineKind<PersistentVolume>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolume',
  plural: 'persistentvolumes',
  singular: 'persistentvolume',
  shortNames: ['pv'],
  categories: [],
  namespaced: false,
  simplified:
    'Only nodes are NFS servers, and volumes on other file servers cannot be mounted. Containers do not see raw block devices.',
  showsDeleted: true,
  subresources: ['status'],
  setDefaults: (volume) => {
    const spec = writable((volume.spec ??= {}));
    writable((volume.status ??= {})).phase ??= 'Pending';
    spec.persistentVolumeReclaimPolicy ??= 'Retain';
    spec.volumeMode ??= 'Filesystem';
    setVolumeSourceDefaults(spec);
  },
  prepareForCreate: (volume) => {
    writable(volume).status = { phase: 'Pending', lastPhaseTransitionTime: volume.metadata.creationTimestamp };
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
  },
  prepareForStatusUpdate: (next, previous, now) => {
    next.spec = previous.spec;
    const before = previous.status.lastPhaseTransitionTime;
    const { phase, lastPhaseTransitionTime: given = before } = next.status;
    // If a client changes the phase without a new time, the server sets the time.
    const lastPhaseTransitionTime = phase !== previous.status.phase && given === before ? now : given;
    if (lastPhaseTransitionTime !== undefined) next.status = { ...next.status, lastPhaseTransitionTime };
  },
  validate: validatePersistentVolume,
  validateUpdate: validatePersistentVolumeUpdate,
  validateStatusUpdate: () => [],
  warnings: warningsOfVolume,
  columns: [
    nameColumn,
    column('Capacity', 'The size of the volume.', ({ spec }) => spec.capacity?.['storage'] ?? '0'),
    column('Access Modes', 'How many nodes can mount it at once, for reading or writing.', ({ spec }) =>
      printedAccessModes(spec.accessModes),
    ),
    column(
      'Reclaim Policy',
      'What happens to the volume when its claim is deleted.',
      ({ spec }) => spec.persistentVolumeReclaimPolicy ?? '',
    ),
    column('Status', 'Available, Bound to a claim, or Released after its claim was deleted.', ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined ? (status.phase ?? '') : 'Terminating',
    ),
    column('Claim', 'The claim it belongs to.', ({ spec }) =>
      spec.claimRef === undefined ? '' : `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`,
    ),
    column('StorageClass', 'The storage class of the volume.', storageClassOf),
    column(
      'VolumeAttributesClass',
      'The class of its changeable properties.',
      ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
    ),
    column('Reason', 'The reason for the status.', ({ status }) => status.reason ?? ''),
    ageColumn,
    wideColumn('VolumeMode', 'A file system, or a raw block device.', ({ spec }) => spec.volumeMode ?? '<unset>'),
  ],
});
