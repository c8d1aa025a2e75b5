// CSIDriver: the properties of a storage driver, for the whole cluster.
// Models pkg/apis/storage/validation/validation.go.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, booleanColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, immutable } from '../../shared/validation/common-rules.ts';

export interface CSIDriverSpec {
  readonly attachRequired?: boolean;
  readonly podInfoOnMount?: boolean;
  readonly storageCapacity?: boolean;
  readonly fsGroupPolicy?: 'ReadWriteOnceWithFSType' | 'File' | 'None';
  readonly volumeLifecycleModes?: readonly ('Persistent' | 'Ephemeral')[];
  readonly tokenRequests?: readonly { readonly audience: string; readonly expirationSeconds?: number }[];
  readonly requiresRepublish?: boolean;
  readonly seLinuxMount?: boolean;
  readonly nodeAllocatableUpdatePeriodSeconds?: number;
  readonly serviceAccountTokenInSecrets?: boolean;
  readonly preventPodSchedulingIfMissing?: boolean;
}

export interface CSIDriver extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'CSIDriver';
  readonly spec: CSIDriverSpec;
}

export const csiDrivers: Kind<CSIDriver> = defineKind<CSIDriver>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIDriver',
  plural: 'csidrivers',
  singular: 'csidriver',
  shortNames: [],
  categories: [],
  namespaced: false,
  simplified: 'Only the driver of the cloud provider is simulated. Other drivers need a program that does their work.',
  unconditionalUpdate: false,
  showsDeleted: true,
  subresources: [],
  setDefaults: (driver, release) => {
    const spec = writable((driver.spec ??= {}));
    spec.attachRequired ??= true;
    spec.podInfoOnMount ??= false;
    spec.storageCapacity ??= false;
    spec.fsGroupPolicy ??= 'ReadWriteOnceWithFSType';
    spec.requiresRepublish ??= false;
    spec.seLinuxMount ??= false;
    for (const request of spec.tokenRequests ?? []) request.audience ??= '';
    if ((spec.volumeLifecycleModes?.length ?? 0) === 0) spec.volumeLifecycleModes = ['Persistent'];
    driver.spec = withGatedDefaults(spec, release);
  },
  withNewDefaults(driver, release) {
    const spec = withGatedDefaults(driver.spec, release);
    return deepEqual(spec, driver.spec) ? driver : { ...driver, spec };
  },
  prepareForCreate: (driver, release) => dropDisabledFields(driver, undefined, release),
  prepareForUpdate: (next, previous, release) => {
    dropDisabledFields(next, previous, release);
    if (deepEqual(next.spec, withGatedDefaults(previous.spec, release))) return;
    // A new driver has no generation until its first update.
    const generation = (previous.metadata.generation ?? 0) + 1;
    next.metadata = { ...next.metadata, generation };
  },
  validate: validateCsiDriver,
  validateUpdate: validateCsiDriverUpdate,
  warnings: warningsOfCsiDriver,
  columns: [
    nameColumn,
    booleanColumn(
      'AttachRequired',
      'Whether volumes must be attached before pods can use them.',
      ({ spec }) => spec.attachRequired ?? true,
    ),
    booleanColumn(
      'PodInfoOnMount',
      'Whether the driver receives information about the pod.',
      ({ spec }) => spec.podInfoOnMount ?? false,
    ),
    booleanColumn(
      'StorageCapacity',
      'Whether the scheduler considers the free storage.',
      ({ spec }) => spec.storageCapacity ?? false,
    ),
    // An empty list is stored as absent.
    column(
      'TokenRequests',
      'The audiences for which the driver receives tokens of the pod.',
      ({ spec: { tokenRequests = [] } }) =>
        tokenRequests.length === 0 ? '<unset>' : tokenRequests.map(({ audience }) => audience ?? '').join(','),
    ),
    booleanColumn(
      'RequiresRepublish',
      'Whether the kubelet calls the driver repeatedly to update the volume.',
      ({ spec }) => spec.requiresRepublish ?? false,
    ),
    column(
      'Modes',
      'Whether it supports persistent volumes, ephemeral ones, or both.',
      ({ spec }) => spec.volumeLifecycleModes?.join(',') || NONE,
    ),
    ageColumn,
  ],
});

const GATED_FIELDS = [
  ['nodeAllocatableUpdatePeriodSeconds', 'MutableCSINodeAllocatableCount'],
  ['serviceAccountTokenInSecrets', 'CSIServiceAccountTokenSecrets'],
  ['preventPodSchedulingIfMissing', 'VolumeLimitScaling'],
] as const;

function dropDisabledFields(driver: CSIDriver, previous: CSIDriver | undefined, release: Release): void {
  for (const [field, gate] of GATED_FIELDS) if (!release.has(gate)) dropUnlessStored(driver, previous, ['spec', field]);
}

function withGatedDefaults(spec: CSIDriverSpec, release: Release): CSIDriverSpec {
  return release.has('VolumeLimitScaling') ? { preventPodSchedulingIfMissing: false, ...spec } : spec;
}

function warningsOfCsiDriver(
  { spec }: CSIDriver,
  previous: CSIDriver | undefined,
  release: Release,
): readonly string[] {
  const hasNewRequests =
    Boolean(spec.tokenRequests?.length) && !deepEqual(spec.tokenRequests, previous?.spec.tokenRequests);
  if (
    !hasNewRequests ||
    spec.serviceAccountTokenInSecrets !== undefined ||
    !release.has('CSIServiceAccountTokenSecrets')
  )
    return [];
  return [
    'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
  ];
}

const GROUP_POLICIES = ['File', 'None', 'ReadWriteOnceWithFSType'];
const LIFECYCLE_MODES = ['Persistent', 'Ephemeral'];
const MIN_TOKEN_SECONDS = 600;
const MAX_TOKEN_SECONDS = 2 ** 32;

function validateCsiDriver({ spec }: CSIDriver): readonly FieldError[] {
  const errors: Errors = [];
  if (spec.attachRequired === undefined) errors.push(required('spec.attachedRequired'));
  if (spec.podInfoOnMount === undefined) errors.push(required('spec.podInfoOnMount'));
  if (spec.storageCapacity === undefined) errors.push(required('spec.storageCapacity'));
  const policy = spec.fsGroupPolicy;
  if (policy !== undefined && !GROUP_POLICIES.includes(policy))
    errors.push(notSupported('spec.fsGroupPolicy', policy, GROUP_POLICIES));
  validateTokenRequests(errors, spec.tokenRequests ?? []);
  for (const mode of spec.volumeLifecycleModes ?? [])
    if (!LIFECYCLE_MODES.includes(mode)) errors.push(notSupported('spec.volumeLifecycleModes', mode, LIFECYCLE_MODES));
  if (spec.seLinuxMount === undefined) errors.push(required('spec.seLinuxMount'));
  const { nodeAllocatableUpdatePeriodSeconds: period, serviceAccountTokenInSecrets: inSecrets } = spec;
  if (period !== undefined && period < 10)
    errors.push(
      invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, 'must be greater than or equal to 10 seconds'),
    );
  if (inSecrets !== undefined && !spec.tokenRequests?.length)
    errors.push(
      invalid(
        'spec.serviceAccountTokenInSecrets',
        inSecrets,
        'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
      ),
    );
  return errors;
}

function validateTokenRequests(errors: Errors, requests: NonNullable<CSIDriver['spec']['tokenRequests']>): void {
  const audiences = new Set<string>();
  for (const [index, { audience = '', expirationSeconds: seconds }] of requests.entries()) {
    const at = `spec.tokenRequests[${index}]`;
    if (audiences.has(audience)) {
      errors.push(duplicate(`${at}.audience`, audience));
      continue;
    }
    audiences.add(audience);
    if (seconds === undefined) continue;
    if (seconds < MIN_TOKEN_SECONDS)
      errors.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration less than 10 minutes'));
    if (seconds > MAX_TOKEN_SECONDS)
      errors.push(invalid(`${at}.expirationSeconds`, seconds, 'may not specify a duration larger than 2^32 seconds'));
  }
}

function validateCsiDriverUpdate(next: CSIDriver, previous: CSIDriver): readonly FieldError[] {
  const errors: Errors = [...validateCsiDriver(next)];
  immutable(errors, 'spec.attachedRequired', next.spec.attachRequired, previous.spec.attachRequired);
  immutable(errors, 'spec.volumeLifecycleModes', next.spec.volumeLifecycleModes, previous.spec.volumeLifecycleModes);
  return errors;
}
