// CustomResourceDefinition: adds a kind to the API. Models
// apiextensions-apiserver/pkg/registry/customresourcedefinition.
import { markedForDeletion } from '../../custom/conditions.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec } from '../../shared/object/generation-and-status.ts';
import { definitionColumns } from './columns.ts';
import { setDefinitionDefaults, withStorageVersion } from './defaults.ts';
import type { CustomResourceDefinition } from './types.ts';
import { validateDefinition, validateDefinitionStatus, validateDefinitionUpdate } from './validate.ts';
import { formatWarnings } from './validate-schema.ts';

export const customResourceDefinitions: Kind<CustomResourceDefinition> = defineKind<CustomResourceDefinition>({
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  singular: 'customresourcedefinition',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: setDefinitionDefaults,
  prepareForCreate: (definition) => {
    definition.status = {
      conditions: null,
      acceptedNames: { plural: '', kind: '' },
      storedVersions: withStorageVersion([], definition.spec),
    };
    beginGeneration(definition);
  },
  prepareForUpdate: (next, previous) => {
    const storedVersions = withStorageVersion(previous.status.storedVersions, next.spec);
    next.status =
      storedVersions === previous.status.storedVersions ? previous.status : { ...previous.status, storedVersions };
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  // Unlike those of other kinds, an update of this status can change labels, annotations and finalizers.
  prepareForStatusUpdate: keepSpec,
  validate: validateDefinition,
  validateUpdate: validateDefinitionUpdate,
  validateStatusUpdate: validateDefinitionStatus,
  warnings: formatWarnings,
  markedFirst: markedForDeletion,
  columns: definitionColumns,
});
