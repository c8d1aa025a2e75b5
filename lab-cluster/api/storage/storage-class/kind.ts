// StorageClass: a type of storage, and the provisioner that creates its volumes.
// Models pkg/apis/storage/validation/validation.go.
import { renamedLabelWarning } from '../../core/node/renamed-labels.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../shared/errors/field-errors.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { newestOf } from '../../shared/object/newest.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow, IMMUTABLE, sortedMap } from '../../shared/validation/common-rules.ts';
import { validateParameters, validateProvisioner } from '../validate-class.ts';

export interface StorageClass extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'StorageClass';
  readonly provisioner: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly reclaimPolicy?: 'Delete' | 'Retain';
  readonly mountOptions?: readonly string[];
  readonly allowVolumeExpansion?: boolean;
  readonly volumeBindingMode?: 'Immediate' | 'WaitForFirstConsumer';
  readonly allowedTopologies?: readonly {
    readonly matchLabelExpressions?: readonly { readonly key: string; readonly values: readonly string[] }[];
  }[];
}

const DEFAULT_MARKS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/** Whether claims without a class get this one. */
export function isDefaultClass({ metadata }: StorageClass): boolean {
  return DEFAULT_MARKS.some((mark) => metadata.annotations?.[mark] === 'true');
}

export const storageClasses: Kind<StorageClass> = defineKind<StorageClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'StorageClass',
  plural: 'storageclasses',
  singular: 'storageclass',
  shortNames: ['sc'],
  categories: [],
  namespaced: false,
  simplified:
    'Classes for minikube, Docker Desktop, MicroK8s, Amazon EBS, Google Persistent Disk and Azure Disk get disks of the simulated provider.',
  showsDeleted: true,
  subresources: [],
  setDefaults: (storageClass) => {
    const draft = writable(storageClass);
    draft.reclaimPolicy ??= 'Delete';
    draft.volumeBindingMode ??= 'Immediate';
  },
  prepareForCreate: (storageClass) => {
    // Upstream's stored format has no empty maps.
    if (Object.keys(storageClass.parameters ?? {}).length === 0) delete writable(storageClass).parameters;
  },
  validate: validateStorageClass,
  validateUpdate: validateStorageClassUpdate,
  warnings: warningsOfClass,
  columns: [
    { ...nameColumn, cell: printedName },
    column('Provisioner', 'The provisioner that creates its volumes.', ({ provisioner }) => provisioner ?? ''),
    column(
      'ReclaimPolicy',
      'What happens to a volume when its claim is deleted.',
      ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete',
    ),
    column(
      'VolumeBindingMode',
      'Whether a volume is created at once or when a pod needs it.',
      (one) => one.volumeBindingMode ?? 'Immediate',
    ),
    column(
      'AllowVolumeExpansion',
      'Whether its volumes can be expanded.',
      ({ allowVolumeExpansion }) => allowVolumeExpansion ?? false,
    ),
    ageColumn,
  ],
});

function printedName(
  one: StorageClass,
  _dateUs: number,
  release: Release,
  listed: readonly StorageClass[] = [one],
): string {
  const isMarked =
    isDefaultClass(one) &&
    (!release.has('OneDefaultStorageClassInTable') || newestOf(listed.filter(isDefaultClass)) === one);
  return isMarked ? `${one.metadata.name} (default)` : one.metadata.name;
}

function warningsOfClass({ allowedTopologies = [] }: StorageClass): readonly string[] {
  return allowedTopologies.flatMap(({ matchLabelExpressions = [] }, index) =>
    matchLabelExpressions.flatMap(({ key }, place) => {
      const message = renamedLabelWarning(key);
      return message === undefined
        ? []
        : [`allowedTopologies[${index}].matchLabelExpressions[${place}].key: ${message}`];
    }),
  );
}

const RECLAIM_POLICIES = ['Delete', 'Retain'];
const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer'];

function validateStorageClass(storageClass: StorageClass): readonly FieldError[] {
  const errors: Errors = [];
  const { provisioner, parameters, reclaimPolicy, volumeBindingMode } = storageClass;
  validateProvisioner(errors, 'provisioner', provisioner);
  validateParameters(errors, parameters, true);
  if (reclaimPolicy && !RECLAIM_POLICIES.includes(reclaimPolicy))
    errors.push(notSupported('reclaimPolicy', reclaimPolicy, RECLAIM_POLICIES));
  if (volumeBindingMode === undefined) errors.push(required('volumeBindingMode'));
  else if (!BINDING_MODES.includes(volumeBindingMode))
    errors.push(notSupported('volumeBindingMode', volumeBindingMode, BINDING_MODES));
  validateTopologies(errors, storageClass.allowedTopologies ?? []);
  return errors;
}

/** Stops at this number, because a response has no room for more. */
const MAX_DUPLICATES = 20_000;

function validateTopologies(errors: Errors, topologies: NonNullable<StorageClass['allowedTopologies']>): void {
  // Upstream compares each term with all entries of a list that it fills on the way. An empty term equals entries that
  // are not yet filled.
  const places = new Map([['[]', topologies.length]]);
  for (const [index, { matchLabelExpressions = [] }] of topologies.entries()) {
    const at = `allowedTopologies[${index}]`;
    const terms = new Map<string, readonly string[]>();
    for (const [place, { key = '', values = [] }] of matchLabelExpressions.entries()) {
      const here = `${at}.matchLabelExpressions[${place}]`;
      if (values.length === 0) errors.push(required(`${here}.values`));
      const different = new Set<string>();
      for (const [position, value] of values.entries()) {
        if (different.has(value)) errors.push(duplicate(`${here}.values[${position}]`, value));
        different.add(value);
      }
      follow(errors, `${here}.key`, key, qualifiedName);
      if (terms.has(key)) errors.push(duplicate(`${here}.key`, key));
      terms.set(key, [...different].sort());
    }
    const all = JSON.stringify([...terms].sort(([left], [right]) => (left < right ? -1 : 1)));
    const equal = Math.min(places.get(all) ?? 0, MAX_DUPLICATES - errors.length);
    for (let count = 0; count < equal; count++) errors.push(duplicate(`${at}.matchLabelExpressions`, ''));
    places.set('[]', (places.get('[]') ?? 0) - 1);
    places.set(all, (places.get(all) ?? 0) + 1);
  }
}

/** Upstream first validates the class like a new one, then the change. */
function validateStorageClassUpdate(
  next: StorageClass,
  previous: StorageClass,
  release: Release,
): readonly FieldError[] {
  const errors: Errors = [...validateStorageClass(next)];
  for (const field of ['parameters', 'provisioner', 'reclaimPolicy'] as const) {
    if (deepEqual(next[field], previous[field])) continue;
    const value = field === 'parameters' ? sortedMap(next.parameters) : next[field];
    errors.push(
      release.has('DeclarativeWording')
        ? invalid(field, value, IMMUTABLE)
        : forbidden(field, `updates to ${field} are forbidden.`),
    );
  }
  if (next.volumeBindingMode !== previous.volumeBindingMode)
    errors.push(invalid('volumeBindingMode', next.volumeBindingMode ?? null, IMMUTABLE));
  return errors;
}
