// Deployment: keeps a number of pods of one template, and replaces them a few at a time when the template changes.
// Models pkg/apis/apps/v1/defaults.go.
import { joinContainers } from '../../core/pod/template/columns.ts';
import { setTemplateDefaults } from '../../core/pod/template/defaults.ts';
import { warningsOfReplicas } from '../../core/pod/template/warnings.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, keepSpec } from '../../shared/object/generation-and-status.ts';
import { type WithoutDefaults, writable } from '../../shared/object/writable.ts';
import { selectorText } from '../../shared/selectors/selector.ts';
import { dropTerminating } from '../common-rules.ts';
import type { Deployment } from './types.ts';
import { validateDeployment, validateDeploymentStatus, validateDeploymentUpdate } from './validate.ts';

export const deployments: Kind<Deployment> = defineKind<Deployment>({
  group: 'apps',
  version: 'v1',
  kind: 'Deployment',
  plural: 'deployments',
  singular: 'deployment',
  shortNames: ['deploy'],
  categories: ['all'],
  namespaced: true,
  subresources: ['scale', 'status'],
  setDefaults: setDeploymentDefaults,
  prepareForCreate: (deployment) => {
    beginGeneration(deployment);
    deployment.status = {};
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
    const same =
      deepEqual(next.spec, previous.spec) && deepEqual(next.metadata.annotations, previous.metadata.annotations);
    const generation = previous.metadata.generation ?? 0;
    next.metadata = { ...next.metadata, generation: same ? generation : generation + 1 };
  },
  prepareForStatusUpdate: (next, previous, _now, release) => {
    keepSpec(next, previous);
    const { labels: _, ...metadata } = next.metadata;
    next.metadata =
      previous.metadata.labels === undefined ? metadata : { ...metadata, labels: previous.metadata.labels };
    dropTerminating(next, previous, release);
  },
  validate: validateDeployment,
  validateUpdate: validateDeploymentUpdate,
  validateStatusUpdate: validateDeploymentStatus,
  warnings: warningsOfReplicas,
  columns: [
    nameColumn,
    column(
      'Ready',
      'Pods that are ready, of those wanted.',
      (deployment) => `${deployment.status.readyReplicas ?? 0}/${deployment.spec.replicas ?? 0}`,
    ),
    column('Up-to-date', 'Pods of the current template.', (deployment) => deployment.status.updatedReplicas ?? 0),
    column(
      'Available',
      'Pods that have been ready for at least minReadySeconds.',
      (deployment) => deployment.status.availableReplicas ?? 0,
    ),
    ageColumn,
    wideColumn('Containers', 'Containers in the template.', (deployment) =>
      joinContainers(deployment.spec.template.spec.containers, (one) => one.name),
    ),
    wideColumn('Images', 'Images in the template.', (deployment) =>
      joinContainers(deployment.spec.template.spec.containers, (one) => one.image),
    ),
    wideColumn('Selector', 'Labels of the pods that belong to it.', (deployment) =>
      selectorText(deployment.spec.selector),
    ),
  ],
});

const REVISION_HISTORY_LIMIT = 10;
const PROGRESS_DEADLINE_SECONDS = 600;

function setDeploymentDefaults(deployment: WithoutDefaults<Deployment>): void {
  const spec = writable((deployment.spec ??= {}));
  deployment.status ??= {};
  spec.replicas ??= 1;
  spec.revisionHistoryLimit ??= REVISION_HISTORY_LIMIT;
  spec.progressDeadlineSeconds ??= PROGRESS_DEADLINE_SECONDS;
  spec.strategy ??= {};
  spec.strategy.type ||= 'RollingUpdate';
  if (spec.strategy.type === 'RollingUpdate') {
    spec.strategy.rollingUpdate ??= {};
    spec.strategy.rollingUpdate.maxUnavailable ??= '25%';
    spec.strategy.rollingUpdate.maxSurge ??= '25%';
  }
  setTemplateDefaults(spec);
}
