// ReplicationController: the predecessor of ReplicaSet. Its selector is a plain map of labels.
// Models pkg/apis/core/validation ValidateReplicationController.
import { countsWithin } from '../../apps/common-rules.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, integerColumn, joinLabels, nameColumn, wideColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { type Editable, type WithoutDefaults, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { matchesSelector } from '../../shared/selectors/selector.ts';
import { type Errors, notNegative, sortedMap } from '../../shared/validation/common-rules.ts';
import type { PodTemplateSpec } from '../pod/spec/pod-spec.ts';
import { templateColumns } from '../pod/template/columns.ts';
import { setTemplateDefaults } from '../pod/template/defaults.ts';
import { validateEndless } from '../pod/template/validate.ts';
import { warningsOfReplicas } from '../pod/template/warnings.ts';
import { validatePodTemplate } from '../pod/validate/pod.ts';

type Labels = Readonly<Record<string, string>>;

export interface ReplicationControllerSpec {
  readonly replicas?: number;
  readonly minReadySeconds?: number;
  readonly selector?: Labels;
  readonly template?: PodTemplateSpec;
}

export interface ReplicationControllerStatus {
  readonly replicas: number;
  readonly fullyLabeledReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly observedGeneration?: number;
  readonly conditions?: readonly Condition[];
}

export interface ReplicationController extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'ReplicationController';
  readonly spec: ReplicationControllerSpec;
  readonly status: ReplicationControllerStatus;
}

export const replicationControllers: Kind<ReplicationController> = defineKind<ReplicationController>({
  group: '',
  version: 'v1',
  kind: 'ReplicationController',
  plural: 'replicationcontrollers',
  singular: 'replicationcontroller',
  shortNames: ['rc'],
  categories: ['all'],
  namespaced: true,
  nameRule: (_name, release) => (release.has('ReplicationControllerLongName') ? 'long-name' : 'dns1123-subdomain'),
  defaultPropagation: 'Orphan',
  subresources: ['scale', 'status'],
  setDefaults: setReplicationControllerDefaults,
  prepareForCreate: (controller) => {
    controller.status = { replicas: 0 };
    beginGeneration(controller);
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateReplicationController,
  validateUpdate: validateReplicationControllerUpdate,
  validateStatusUpdate: validateReplicationControllerStatus,
  warnings: warningsOfReplicas,
  columns: [
    nameColumn,
    integerColumn('Desired', 'Pods wanted.', ({ spec }) => spec.replicas ?? 0),
    integerColumn('Current', 'Pods that exist.', ({ status }) => status.replicas),
    integerColumn('Ready', 'Pods that are ready.', ({ status }) => status.readyReplicas ?? 0),
    ageColumn,
    ...templateColumns<ReplicationController>(({ spec }) => spec.template),
    wideColumn('Selector', 'Labels of the pods that belong to it.', ({ spec }) => joinLabels(spec.selector)),
  ],
  selectableFields: ({ status }) => ({ 'status.replicas': String(status.replicas) }),
});

/** Models SetDefaults_ReplicationController: selector and labels default to the template's labels. */
function setReplicationControllerDefaults(controller: WithoutDefaults<ReplicationController>): void {
  const spec: Editable<ReplicationControllerSpec> = (controller.spec ??= {});
  writable((controller.status ??= {})).replicas ??= 0;
  spec.replicas ??= 1;
  if (spec.template === undefined) return;
  setTemplateDefaults(spec);
  const labels = spec.template.metadata?.labels;
  if (labels === undefined) return;
  if (spec.selector === undefined) spec.selector = { ...labels };
  if (controller.metadata.labels === undefined) controller.metadata = { ...controller.metadata, labels: { ...labels } };
}

function validateReplicationController(
  { spec }: ReplicationController,
  release: Release,
  previous?: ReplicationController,
): readonly FieldError[] {
  const errors: Errors = [];
  const { replicas, minReadySeconds, selector = {}, template } = spec;
  notNegative(errors, 'spec.minReadySeconds', minReadySeconds);
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) errors.push(required('spec.selector'));
  if (replicas === undefined) errors.push(required('spec.replicas'));
  notNegative(errors, 'spec.replicas', replicas);
  if (template === undefined) {
    errors.push(required('spec.template'));
    return errors;
  }
  const labels = template.metadata?.labels;
  if (!isEmpty && !matchesSelector({ matchLabels: selector }, labels))
    errors.push(
      invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
    );
  validatePodTemplate(errors, 'spec.template', template, release, previous?.spec.template);
  validateEndless(errors, template, 'ReplicationController');
  return errors;
}

function validateReplicationControllerUpdate(
  next: ReplicationController,
  previous: ReplicationController,
  release: Release,
): readonly FieldError[] {
  if (next.spec === previous.spec) return [];
  // Upstream first validates the object like a new one and then as an update, which repeats the same checks. See
  // `skipsFirstCheck`.
  const once = validateReplicationController(next, release, previous);
  return [...once, ...once];
}

function validateReplicationControllerStatus({ status }: ReplicationController): readonly FieldError[] {
  const errors: Errors = [];
  const parts = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
  for (const field of ['replicas', ...parts, 'observedGeneration'] as const)
    notNegative(errors, `status.${field}`, status[field]);
  countsWithin(errors, status, parts, 'readyReplicas');
  return errors;
}
