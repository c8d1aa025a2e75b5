// PodTemplate: a pod template as an object. No controller uses it.
import { defineKind, type Kind } from '../../kind.ts';
import { column, joinLabels, nameColumn } from '../../shared/columns.ts';
import type { FieldError } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { PodTemplateSpec } from '../pod/spec/pod-spec.ts';
import { joinContainers } from '../pod/template/columns.ts';
import { setTemplateDefaults } from '../pod/template/defaults.ts';
import { isSame, warningsOfTemplate } from '../pod/template/warnings.ts';
import { validatePodTemplate } from '../pod/validate/pod.ts';

export interface PodTemplate extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'PodTemplate';
  readonly template: PodTemplateSpec;
}

export const podTemplates: Kind<PodTemplate> = defineKind<PodTemplate>({
  group: '',
  version: 'v1',
  kind: 'PodTemplate',
  plural: 'podtemplates',
  singular: 'podtemplate',
  shortNames: [],
  categories: [],
  namespaced: true,
  showsDeleted: true,
  subresources: [],
  setDefaults: setTemplateDefaults,
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next, previous) => countGeneration(next, previous, !deepEqual(next.template, previous.template)),
  validate: validateTemplate,
  validateUpdate: (next, previous, release) => validateTemplate(next, release, previous),
  warnings: warningsOfPodTemplate,
  columns: [
    nameColumn,
    column('Containers', 'Containers in the template.', ({ template }) =>
      joinContainers(template.spec.containers, (one) => one.name),
    ),
    column('Images', 'Images in the template.', ({ template }) =>
      joinContainers(template.spec.containers, (one) => one.image),
    ),
    column('Pod Labels', 'Labels in the template.', ({ template }) => joinLabels(template.metadata?.labels)),
  ],
});

function validateTemplate({ template }: PodTemplate, release: Release, previous?: PodTemplate): readonly FieldError[] {
  const errors: FieldError[] = [];
  validatePodTemplate(errors, 'template', template, release, previous?.template);
  return errors;
}

function warningsOfPodTemplate(object: PodTemplate, previous?: PodTemplate): readonly string[] {
  return warningsOfTemplate('template', object.template, isSame(object, previous));
}
