// VolumeAttributesClass: properties of a volume that can change while it is in use, such as its speed.
// Models pkg/apis/storage/validation/validation.go.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { validateParameters, validateProvisioner } from '../validate-class.ts';

export interface VolumeAttributesClass extends KubeObject {
  readonly apiVersion: 'storage.k8s.io/v1';
  readonly kind: 'VolumeAttributesClass';
  readonly driverName: string;
  readonly parameters?: Readonly<Record<string, string>>;
}

const DEFAULT_MARK = 'volumeattributesclass.alpha.kubernetes.io/is-default-class';

export const volumeAttributesClasses: Kind<VolumeAttributesClass> = defineKind<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttributesClass',
  plural: 'volumeattributesclasses',
  singular: 'volumeattributesclass',
  shortNames: ['vac'],
  categories: [],
  namespaced: false,
  simplified: 'Volumes get the class that their claim names; its parameters change nothing that a pod can measure.',
  showsDeleted: true,
  subresources: [],
  validate: validateAttributesClass,
  validateUpdate: validateAttributesClassUpdate,
  columns: [
    {
      ...nameColumn,
      cell: ({ metadata }) => `${metadata.name}${metadata.annotations?.[DEFAULT_MARK] === 'true' ? ' (default)' : ''}`,
    },
    column('DriverName', 'The driver for which the parameters are.', ({ driverName }) => driverName ?? ''),
    ageColumn,
  ],
});

function validateAttributesClass({ driverName, parameters }: VolumeAttributesClass): readonly FieldError[] {
  const errors: Errors = [];
  validateProvisioner(errors, 'driverName', driverName);
  validateParameters(errors, parameters, false);
  return errors;
}

function validateAttributesClassUpdate(
  next: VolumeAttributesClass,
  previous: VolumeAttributesClass,
): readonly FieldError[] {
  const errors: Errors = [];
  if (next.driverName !== previous.driverName)
    errors.push(forbidden('driverName', 'updates to driverName are forbidden.'));
  if (!deepEqual(next.parameters, previous.parameters))
    errors.push(forbidden('parameters', 'updates to parameters are forbidden.'));
  return [...errors, ...validateAttributesClass(next)];
}
