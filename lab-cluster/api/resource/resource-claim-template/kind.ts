// ResourceClaimTemplate: each pod that names it gets a claim of its own. Models
// pkg/registry/resource/resourceclaimtemplate.
import { writable } from '../../shared/object/writable.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Release } from '../../shared/releases/release.ts';
import { IMMUTABLE, validateAnnotations, validateLabels } from '../../shared/validation/common-rules.ts';
import { enabledSpec, setClaimDefaults, validateClaimSpec } from '../resource-claim/spec.ts';
import type { ResourceClaimTemplate } from '../types.ts';
import { errorsOf } from '../validate-parts.ts';

export const resourceClaimTemplates: Kind<ResourceClaimTemplate> = defineKind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  singular: 'resourceclaimtemplate',
  shortNames: [],
  categories: [],
  namespaced: true,
  needs: 'DynamicResourceAllocation',
  showsDeleted: true,
  simplified: 'Pods get their claims from it; the simulated GPUs do no work, and their driver ignores config.',
  subresources: [],
  setDefaults: (template) => {
    const spec = writable((template.spec ??= {}));
    spec.metadata ??= {};
    setClaimDefaults((spec.spec ??= { devices: {} }));
  },
  prepareForCreate: (template, release) => {
    template.spec = { ...template.spec, spec: enabledSpec(template.spec.spec, undefined, release) };
  },
  prepareForUpdate: (next, previous, release) => {
    next.spec = { ...next.spec, spec: enabledSpec(next.spec.spec, previous.spec.spec, release) };
  },
  validate: validateDeviceTemplate,
  validateUpdate: (next, previous, release) =>
    deepEqual(next.spec, previous.spec)
      ? []
      : [
          ...validateDeviceTemplate(next, release),
          invalid('spec', internalForm('ResourceClaimTemplateSpec', next.spec), IMMUTABLE),
        ],
  columns: [nameColumn, ageColumn],
});

function validateDeviceTemplate({ spec }: ResourceClaimTemplate, release: Release): readonly FieldError[] {
  return errorsOf(release, (check) => {
    const { annotations, labels, ...others } = spec.metadata ?? {};
    validateAnnotations(check.errors, 'spec.metadata.annotations', annotations);
    validateLabels(check.errors, 'spec.metadata.labels', labels);
    for (const [field, value] of Object.entries(others))
      if (value) check.errors.push(forbidden(`spec.metadata.${field}`, 'cannot be set'));
    validateClaimSpec(check, 'spec.spec', spec.spec);
  });
}
