// StatefulSet: pods with stable names and a volume each, created and deleted one after the other.
import { warningsOfClaimSpec } from '../../core/persistent-volume-claim/size-warnings.ts';
import { templateColumns } from '../../core/pod/template/columns.ts';
import { isSame, warningsOfTemplate } from '../../core/pod/template/warnings.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Editable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { setStatefulSetDefaults, withMaxUnavailable } from './defaults.ts';
import type { StatefulSet, StatefulSetSpec } from './types.ts';
import { validateStatefulSet, validateStatefulSetStatus, validateStatefulSetUpdate } from './validate.ts';

export const statefulSets: Kind<StatefulSet> = defineKind<StatefulSet>({
  group: 'apps',
  version: 'v1',
  kind: 'StatefulSet',
  plural: 'statefulsets',
  singular: 'statefulset',
  shortNames: ['sts'],
  categories: ['all'],
  namespaced: true,
  nameRule: 'dns1123-label',
  subresources: ['scale', 'status'],
  setDefaults: setStatefulSetDefaults,
  withNewDefaults(set, release) {
    const spec = withMaxUnavailable(set.spec, release);
    return spec === set.spec ? set : { ...set, spec };
  },
  prepareForCreate: (set, release) => {
    set.status = { replicas: 0, availableReplicas: 0 };
    beginGeneration(set);
    dropMaxUnavailable(set, undefined, release);
    nameService(set.spec);
  },
  prepareForUpdate: (next, previous, release) => {
    keepStatus(next, previous);
    dropMaxUnavailable(next, previous, release);
    nameService(next.spec);
    countGeneration(
      next,
      previous,
      !deepEqual(withMaxUnavailable(next.spec, release), withMaxUnavailable(previous.spec, release)),
    );
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateStatefulSet,
  validateUpdate: validateStatefulSetUpdate,
  validateStatusUpdate: validateStatefulSetStatus,
  warnings: warningsOfStatefulSet,
  columns: [
    nameColumn,
    column(
      'Ready',
      'Pods that are ready, of those wanted.',
      ({ status, spec }) => `${status.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    ),
    ageColumn,
    ...templateColumns<StatefulSet>(({ spec }) => spec.template),
  ],
});

/**
 * The server prints an empty service name too. It is set here and not as a default, so that no client owns a field it
 * did not write.
 */
function nameService(spec: Editable<StatefulSetSpec>): void {
  spec.serviceName ??= '';
}

function dropMaxUnavailable(set: StatefulSet, previous: StatefulSet | undefined, release: Release): void {
  if (!release.has('MaxUnavailableStatefulSet'))
    dropUnlessStored(set, previous, ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable']);
}

function warningsOfStatefulSet(set: StatefulSet, previous?: StatefulSet): readonly string[] {
  const { template, volumeClaimTemplates = [], revisionHistoryLimit = 0 } = set.spec;
  const warnings = [...warningsOfTemplate('spec.template', template, isSame(set, previous))];
  // Upstream uses different paths for create and update.
  const inside = previous === undefined ? '' : '.Spec';
  for (const [index, { spec }] of volumeClaimTemplates.entries())
    warnings.push(...warningsOfClaimSpec(`spec.volumeClaimTemplates[${index}]${inside}`, spec ?? {}));
  if (revisionHistoryLimit < 0)
    warnings.push(
      'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
    );
  return warnings;
}
