// CSIStorageCapacity: the free storage of a class in one part of the cluster, as a driver reports it.
// Models pkg/apis/storage/validation/validation.go.
import { warningsOfNodeSelector } from '../../core/node/renamed-labels.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid } from '../../shared/errors/field-errors.ts';
import { dns1123Subdomain } from '../../shared/names/names.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { milliValue } from '../../shared/quantities/quantity.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import {
  type Errors,
  follow,
  immutable,
  immutableSelector,
  NOT_NEGATIVE,
  validateSelector,
} from '../../shared/validation/common-rules.ts';

export interface CSIStorageCapacity extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'CSIStorageCapacity';
  readonly storageClassName: string;
  readonly nodeTopology?: LabelSelector;
  readonly capacity?: string;
  readonly maximumVolumeSize?: string;
}

export const csiStorageCapacities: Kind<CSIStorageCapacity> = defineKind<CSIStorageCapacity>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIStorageCapacity',
  plural: 'csistoragecapacities',
  singular: 'csistoragecapacity',
  shortNames: [],
  categories: [],
  namespaced: true,
  simplified: 'Stored and checked as in Kubernetes; no driver reports capacity yet.',
  unconditionalUpdate: false,
  subresources: [],
  validate: validateStorageCapacity,
  validateUpdate: validateStorageCapacityUpdate,
  warnings: warningsOfCapacity,
  columns: [
    nameColumn,
    column('StorageClassName', 'The storage class.', ({ storageClassName }) => storageClassName ?? ''),
    column('Capacity', 'The free storage.', ({ capacity }) => capacity ?? '<unset>'),
  ],
});

function warningsOfCapacity({ nodeTopology = {} }: CSIStorageCapacity): readonly string[] {
  return warningsOfNodeSelector('nodeTopology', nodeTopology);
}

function validateStorageCapacity({
  storageClassName = '',
  nodeTopology,
  capacity,
}: CSIStorageCapacity): readonly FieldError[] {
  const errors: Errors = [];
  if (nodeTopology !== undefined) validateSelector(errors, 'nodeTopology', nodeTopology);
  follow(errors, 'storageClassName', storageClassName, dns1123Subdomain);
  if (capacity !== undefined && milliValue(capacity) < 0) errors.push(invalid('capacity', capacity, NOT_NEGATIVE));
  return errors;
}

function validateStorageCapacityUpdate(next: CSIStorageCapacity, previous: CSIStorageCapacity): readonly FieldError[] {
  const errors: Errors = [...validateStorageCapacity(next)];
  immutableSelector(errors, 'nodeTopology', next.nodeTopology, previous.nodeTopology);
  immutable(errors, 'storageClassName', next.storageClassName ?? '', previous.storageClassName ?? '');
  return errors;
}
