// PersistentVolumeClaim: a request for storage, and the volume that is bound to it.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../../shared/columns.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { writable } from '../../shared/object/writable.ts';
import { BETA_CLASS, storageClassOf } from '../../storage/storage-class-name.ts';
import { printedAccessModes } from '../persistent-volume/access-modes.ts';
import { setClaimSpecDefaults } from '../pod/volume-defaults.ts';
import { warningsOfClaimSpec } from './size-warnings.ts';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from './types.ts';
import { validateClaim, validateClaimStatusUpdate, validateClaimUpdate } from './validate.ts';

export const persistentVolumeClaims: Kind<PersistentVolumeClaim> = defineKind<PersistentVolumeClaim>({
  group: '',
  version: 'v1',
  kind: 'PersistentVolumeClaim',
  plural: 'persistentvolumeclaims',
  singular: 'persistentvolumeclaim',
  shortNames: ['pvc'],
  categories: [],
  namespaced: true,
  showsDeleted: true,
  subresources: ['status'],
  setDefaults: (claim) => {
    setClaimSpecDefaults((claim.spec ??= {}));
    writable((claim.status ??= {})).phase ??= 'Pending';
  },
  prepareForCreate: (claim) => {
    claim.status = { phase: 'Pending' };
    claim.spec = withNormalSources(claim.spec);
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
    next.spec = withNormalSources(next.spec);
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
    // Simplified: the gate CSIVolumeHealth is always off.
    dropUnlessStored(next, previous, ['status', 'healthStatus']);
  },
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  validateStatusUpdate: validateClaimStatusUpdate,
  warnings: warningsOfClaim,
  columns: [
    nameColumn,
    column('Status', 'Pending until a volume is bound to it.', ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined ? (status.phase ?? '') : 'Terminating',
    ),
    column('Volume', 'The volume that is bound to this claim.', ({ spec }) => spec.volumeName ?? ''),
    column('Capacity', 'The size of the bound volume.', ({ spec, status }) =>
      spec.volumeName ? (status.capacity?.['storage'] ?? '0') : '',
    ),
    column('Access Modes', 'How many nodes can mount it at once, for reading or writing.', ({ spec, status }) =>
      spec.volumeName ? printedAccessModes(status.accessModes) : '',
    ),
    column('StorageClass', 'The requested storage class.', storageClassOf),
    column(
      'VolumeAttributesClass',
      'The requested class of changeable properties.',
      ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
    ),
    ageColumn,
    wideColumn('VolumeMode', 'A file system, or a raw block device.', ({ spec }) => spec.volumeMode ?? '<unset>'),
  ],
});

const SNAPSHOT_GROUP = 'snapshot.storage.k8s.io';

/**
 * `dataSource` accepts only claims and snapshots. If one of the two fields is absent, it gets a copy of the other.
 * Models pkg/api/persistentvolumeclaim EnforceDataSourceBackwardsCompatibility and NormalizeDataSources.
 */
function withNormalSources(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef, ...rest } = spec;
  if (dataSource === undefined && dataSourceRef === undefined) return spec;
  // Sources in other namespaces need a feature gate that is off by default.
  const reference = dataSourceRef?.namespace ? undefined : dataSourceRef;
  const isKnown =
    dataSource !== undefined &&
    ((dataSource.kind === 'PersistentVolumeClaim' && !dataSource.apiGroup) ||
      (dataSource.kind === 'VolumeSnapshot' && dataSource.apiGroup === SNAPSHOT_GROUP));
  const older = isKnown ? dataSource : undefined;
  const normal: { -readonly [Key in keyof PersistentVolumeClaimSpec]: PersistentVolumeClaimSpec[Key] } = rest;
  const source = older ?? reference;
  const target = reference ?? older;
  if (source !== undefined) normal.dataSource = source;
  if (target !== undefined) normal.dataSourceRef = target;
  return normal;
}

function warningsOfClaim({ metadata, spec }: PersistentVolumeClaim): readonly string[] {
  const warnings: string[] = [];
  if (metadata.annotations?.[BETA_CLASS] !== undefined) {
    warnings.push(
      `metadata.annotations[${BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`,
    );
  }
  return [...warnings, ...warningsOfClaimSpec('spec', spec)];
}
