// DaemonSet: runs one pod of a template on every matching node.
import { templateColumns } from '../../core/pod/template/columns.ts';
import { warningsOfTemplate } from '../../core/pod/template/warnings.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, integerColumn, joinLabels, nameColumn, NONE, wideColumn } from '../../shared/columns.ts';
import { parseIntProblem } from '../../shared/go/parse-int.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Editable } from '../../shared/object/writable.ts';
import { printSelector } from '../../shared/selectors/selector.ts';
import { setDaemonSetDefaults, TEMPLATE_GENERATION } from './defaults.ts';
import type { DaemonSet } from './types.ts';
import { validateDaemonSet, validateDaemonSetStatus, validateDaemonSetUpdate } from './validate.ts';

export const daemonSets: Kind<DaemonSet> = defineKind<DaemonSet>({
  group: 'apps',
  version: 'v1',
  kind: 'DaemonSet',
  plural: 'daemonsets',
  singular: 'daemonset',
  shortNames: ['ds'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  numericAnnotation: TEMPLATE_GENERATION,
  setDefaults: setDaemonSetDefaults,
  prepareForCreate: (set) => {
    set.status = {
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      desiredNumberScheduled: 0,
      numberReady: 0,
    };
    beginGeneration(set);
    writeTemplateGeneration(set, Math.max(templateGeneration(set), 1));
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    const changed = !deepEqual(next.spec.template, previous.spec.template);
    writeTemplateGeneration(next, templateGeneration(previous) + (changed ? 1 : 0));
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    // Upstream's internal type has this annotation in the spec, which a status update must not change.
    if (templateGeneration(next) !== templateGeneration(previous))
      writeTemplateGeneration(next, templateGeneration(previous));
  },
  validate: validateDaemonSet,
  validateUpdate: validateDaemonSetUpdate,
  validateStatusUpdate: validateDaemonSetStatus,
  warnings: warningsOfDaemonSet,
  columns: [
    nameColumn,
    integerColumn('Desired', 'Nodes that should run its pod.', ({ status }) => status.desiredNumberScheduled),
    integerColumn('Current', 'Nodes that run at least one of its pods.', ({ status }) => status.currentNumberScheduled),
    integerColumn('Ready', 'Nodes where its pod is ready.', ({ status }) => status.numberReady),
    integerColumn(
      'Up-to-date',
      'Nodes with pods of the current template.',
      ({ status }) => status.updatedNumberScheduled ?? 0,
    ),
    integerColumn(
      'Available',
      'Nodes where its pod has been ready for at least minReadySeconds.',
      ({ status }) => status.numberAvailable ?? 0,
    ),
    column('Node Selector', 'Labels a node must have.', ({ spec }) => joinLabels(spec.template.spec.nodeSelector)),
    ageColumn,
    ...templateColumns<DaemonSet>(({ spec }) => spec.template),
    wideColumn('Selector', 'Labels of the pods that belong to it.', ({ spec }) => printSelector(spec.selector) || NONE),
  ],
});

function templateGeneration({ metadata }: DaemonSet): number {
  const text = metadata.annotations?.[TEMPLATE_GENERATION] ?? '';
  return parseIntProblem(text) === undefined ? Number(text) : 0;
}

function writeTemplateGeneration(set: Editable<DaemonSet>, generation: number): void {
  const annotations = { ...set.metadata.annotations, [TEMPLATE_GENERATION]: String(generation) };
  set.metadata = { ...set.metadata, annotations };
}

function warningsOfDaemonSet(set: DaemonSet, previous?: DaemonSet): readonly string[] {
  const [generation, before] = [set, previous].map((one) => one?.metadata.annotations?.[TEMPLATE_GENERATION]);
  return warningsOfTemplate('spec.template', set.spec.template, previous !== undefined && generation === before);
}
