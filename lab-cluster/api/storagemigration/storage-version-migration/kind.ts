// StorageVersionMigration: asks for all objects of one resource to be stored again, in today's version and with today's
// key.
// Models pkg/apis/storagemigration/validation.
import { defineKind, type Kind } from '../../kind.ts';
import { column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { dns1035Label, dns1123Subdomain } from '../../shared/names/names.ts';
import { keepMetadata, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { follow, immutable } from '../../shared/validation/common-rules.ts';

export interface StorageVersionMigration extends KubeObject {
  readonly spec: { readonly resource?: { readonly group?: string; readonly resource?: string } };
  readonly status: { readonly conditions?: readonly Condition[]; readonly resourceVersion?: string };
}

export const storageVersionMigrations: Kind<StorageVersionMigration> = defineKind<StorageVersionMigration>({
  group: 'storagemigration.k8s.io',
  version: 'v1',
  kind: 'StorageVersionMigration',
  plural: 'storageversionmigrations',
  singular: 'storageversionmigration',
  shortNames: [],
  categories: [],
  namespaced: false,
  needs: 'StorageVersionMigrator',
  simplified: 'The objects are stored again; its conditions do not count them meanwhile.',
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: (migration) => {
    migration.spec = { resource: { group: '', resource: '', ...migration.spec?.resource } };
    migration.status ??= {};
  },
  prepareForCreate: (migration) => {
    migration.status = {};
  },
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
  },
  validate: validateMigration,
  validateUpdate: (next, previous) => {
    const errors = validateMigration(next);
    immutable(errors, 'spec', next.spec, previous.spec);
    return errors;
  },
  validateStatusUpdate: validateProgress,
  columns: [
    column('Name', nameColumn.description, ({ metadata }) => metadata.name),
    column('Resource', 'The resource to migrate.', migratedResource),
    column('Status', 'Running, Succeeded or Failed.', (migration) => statesOf(migration).at(-1) ?? 'Unknown'),
  ],
});

/** For example `secrets` or `deployments.apps`. */
export function migratedResource({ spec }: StorageVersionMigration): string {
  const { group, resource = '' } = spec.resource ?? {};
  return group ? `${resource}.${group}` : resource;
}

/** The types of its true conditions. */
export function statesOf({ status: { conditions = [] } }: StorageVersionMigration): readonly string[] {
  return conditions.flatMap(({ type, status }) =>
    status === 'True' && ['Running', 'Succeeded', 'Failed'].includes(type) ? type : [],
  );
}

function validateMigration({ spec }: StorageVersionMigration): FieldError[] {
  const errors: FieldError[] = [];
  const { group, resource } = spec.resource ?? {};
  if (resource) follow(errors, 'spec.resource.resource', resource, dns1035Label);
  else errors.push(required('spec.resource.resource', 'resource is required to be set'));
  if (group) follow(errors, 'spec.resource.group', group, dns1123Subdomain);
  return errors;
}

function validateProgress(next: StorageVersionMigration, previous: StorageVersionMigration): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { resourceVersion = '', conditions = [] } = next.status;
  if (!/^(?:[1-9]\d*)?$/.test(resourceVersion))
    errors.push(
      invalid('status.resourceVersion', resourceVersion, `resource version is not well formed: ${resourceVersion}`),
    );
  validateConditions(errors, 'status.conditions', conditions);
  if (previous.status.resourceVersion)
    immutable(errors, 'status.resourceVersion', resourceVersion, previous.status.resourceVersion);
  const states = statesOf(next);
  const isLost = (state: string): boolean => statesOf(previous).includes(state) && !states.includes(state);
  const problems = [
    states.includes('Succeeded') &&
      states.includes('Failed') &&
      'Both success and failed conditions cannot be true at the same time',
    isLost('Succeeded') && 'Success condition cannot be set to false once it is true',
    isLost('Failed') && 'Failed condition cannot be set to false once it is true',
  ];
  return [
    ...errors,
    ...problems.flatMap((problem) => (problem === false ? [] : invalid('status.conditions', conditions, problem))),
  ];
}
