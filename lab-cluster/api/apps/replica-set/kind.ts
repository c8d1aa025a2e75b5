// ReplicaSet: keeps a fixed number of pods of one template. A Deployment creates one for each version of its template.
// Models pkg/apis/apps/v1/defaults.go and pkg/apis/apps/validation/validation.go.
import type { PodTemplateSpec } from '../../core/pod/spec/pod-spec.ts';
import { joinContainers } from '../../core/pod/template/columns.ts';
import { setTemplateDefaults } from '../../core/pod/template/defaults.ts';
import { validateSelectorAndTemplate } from '../../core/pod/template/validate.ts';
import { warningsOfReplicas } from '../../core/pod/template/warnings.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, integerColumn, nameColumn, wideColumn } from '../../shared/columns.ts';
import type { FieldError } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { type WithoutDefaults, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import { printSelector } from '../../shared/selectors/selector.ts';
import { type Errors, notNegative } from '../../shared/validation/common-rules.ts';
import { countsWithin, dropTerminating, updateErrors } from '../common-rules.ts';

export interface ReplicaSetSpec {
  readonly replicas?: number;
  readonly minReadySeconds?: number;
  readonly selector: LabelSelector;
  readonly template: PodTemplateSpec;
}

export interface ReplicaSetStatus {
  readonly replicas: number;
  readonly fullyLabeledReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly observedGeneration?: number;
  readonly conditions?: readonly Condition[];
}

export interface ReplicaSet extends KubeObject {
  readonly apiVersion: 'apps/v1';
  readonly kind: 'ReplicaSet';
  readonly spec: ReplicaSetSpec;
  readonly status: ReplicaSetStatus;
}

export const replicaSets: Kind<ReplicaSet> = defineKind<ReplicaSet>({
  group: 'apps',
  version: 'v1',
  kind: 'ReplicaSet',
  plural: 'replicasets',
  singular: 'replicaset',
  shortNames: ['rs'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  setDefaults: setReplicaSetDefaults,
  prepareForCreate: (replicaSet) => {
    beginGeneration(replicaSet);
    replicaSet.status = { replicas: 0 };
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
    const generation = previous.metadata.generation ?? 0;
    next.metadata = { ...next.metadata, generation: deepEqual(next.spec, previous.spec) ? generation : generation + 1 };
  },
  prepareForStatusUpdate: (next, previous, _now, release) => {
    next.spec = previous.spec;
    dropTerminating(next, previous, release);
  },
  validate: validateReplicaSet,
  validateUpdate: validateReplicaSetUpdate,
  validateStatusUpdate: validateReplicaSetStatus,
  warnings: warningsOfReplicas,
  columns: [
    nameColumn,
    integerColumn('Desired', 'Pods wanted.', (replicaSet) => replicaSet.spec.replicas ?? 0),
    integerColumn('Current', 'Pods that exist.', (replicaSet) => replicaSet.status.replicas),
    integerColumn('Ready', 'Pods that are ready.', (replicaSet) => replicaSet.status.readyReplicas ?? 0),
    ageColumn,
    wideColumn('Containers', 'Containers in the template.', (replicaSet) =>
      joinContainers(replicaSet.spec.template.spec.containers, (one) => one.name),
    ),
    wideColumn('Images', 'Images in the template.', (replicaSet) =>
      joinContainers(replicaSet.spec.template.spec.containers, (one) => one.image),
    ),
    wideColumn('Selector', 'Labels of the pods that belong to it.', (replicaSet) =>
      printSelector(replicaSet.spec.selector),
    ),
  ],
});

function validateReplicaSet({ spec }: ReplicaSet, release: Release, previous?: ReplicaSet): readonly FieldError[] {
  const errors: Errors = [];
  notNegative(errors, 'spec.replicas', spec.replicas);
  notNegative(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  validateSelectorAndTemplate(errors, spec.selector, spec.template, release, previous?.spec.template);
  return errors;
}

function validateReplicaSetUpdate(next: ReplicaSet, previous: ReplicaSet, release: Release): readonly FieldError[] {
  return updateErrors(next, previous, release, validateReplicaSet);
}

function validateReplicaSetStatus({ status }: ReplicaSet): readonly FieldError[] {
  const errors: Errors = [];
  const parts = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
  for (const field of ['replicas', ...parts, 'observedGeneration', 'terminatingReplicas'] as const)
    notNegative(errors, `status.${field}`, status[field]);
  countsWithin(errors, status, parts, 'readyReplicas');
  return errors;
}

function setReplicaSetDefaults(replicaSet: WithoutDefaults<ReplicaSet>): void {
  const spec = writable((replicaSet.spec ??= {}));
  replicaSet.status ??= { replicas: 0 };
  spec.replicas ??= 1;
  setTemplateDefaults(spec);
}
