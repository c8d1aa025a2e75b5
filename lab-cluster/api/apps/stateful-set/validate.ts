// Rules for StatefulSets. Models pkg/apis/apps/validation/validation.go.
import { validateClaimSpec } from '../../core/persistent-volume-claim/validate-spec.ts';
import type { PodTemplateSpec } from '../../core/pod/spec/pod-spec.ts';
import type { Volume } from '../../core/pod/spec/volume.ts';
import { isUsableSelector, validateEndless } from '../../core/pod/template/validate.ts';
import { validatePodTemplate, validateTemplateMetadata } from '../../core/pod/validate/pod.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Label } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Release } from '../../shared/releases/release.ts';
import { isEmptySelector, matchesSelector } from '../../shared/selectors/selector.ts';
import {
  type Errors,
  follow,
  notMoreThan100Percent,
  intOrPercentValue,
  notNegative,
  printedLabelSelector,
  sortedMap,
  validateIntOrPercent,
  validateSelector,
  IMMUTABLE,
  immutable,
  immutableSelector,
} from '../../shared/validation/common-rules.ts';
import { countsWithin, notDecremented } from '../common-rules.ts';
import type { ClaimTemplate, StatefulSet, StatefulSetSpec } from './types.ts';

const RETENTION = ['Retain', 'Delete'];
const CHANGEABLE = [
  'replicas',
  'template',
  'updateStrategy',
  'minReadySeconds',
  'ordinals',
  'persistentVolumeClaimRetentionPolicy',
];
const FIXED_SPEC =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

export function validateStatefulSet({ spec }: StatefulSet, release: Release): readonly FieldError[] {
  return rulesOf(spec, release, undefined);
}

/** Immutable fields are checked only when the object is created. */
function rulesOf(spec: StatefulSetSpec, release: Release, previous: StatefulSetSpec | undefined): Errors {
  const isNew = previous === undefined;
  const errors: Errors = [];
  const policy: string = spec.podManagementPolicy ?? '';
  if (policy === '') errors.push(required('spec.podManagementPolicy'));
  else if (policy !== 'OrderedReady' && policy !== 'Parallel')
    errors.push(invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"));
  validateUpdateStrategy(errors, spec);
  for (const when of ['whenDeleted', 'whenScaled'] as const) {
    const retention: string = spec.persistentVolumeClaimRetentionPolicy?.[when] ?? '';
    if (!RETENTION.includes(retention))
      errors.push(notSupported(`spec.persistentVolumeClaimRetentionPolicy.${when}`, retention, RETENTION));
  }
  if (isNew)
    for (const [index, claim] of (spec.volumeClaimTemplates ?? []).entries())
      validateClaimSpec(errors, `spec.volumeClaimTemplates[${index}].spec`, claim.spec ?? {}, true);
  notNegative(errors, 'spec.replicas', spec.replicas);
  notNegative(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  notNegative(errors, 'spec.ordinals.start', spec.ordinals?.start);
  if (isNew && spec.serviceName) follow(errors, 'spec.serviceName', spec.serviceName, dns1123Label);
  validateSelectorAndTemplate(errors, spec, release, previous);
  return errors;
}

function validateUpdateStrategy(errors: Errors, { updateStrategy }: StatefulSetSpec): void {
  const type: string = updateStrategy?.type ?? '';
  const rolling = updateStrategy?.rollingUpdate;
  const at = 'spec.updateStrategy';
  // Upstream's message prints its internal struct, so the field names start with capital letters.
  const internal =
    rolling === undefined
      ? null
      : { Partition: rolling.partition ?? 0, MaxUnavailable: rolling.maxUnavailable ?? null };
  if (type === '') errors.push(required(at));
  else if (type === 'OnDelete') {
    if (rolling !== undefined)
      errors.push(invalid(`${at}.rollingUpdate`, internal, "only allowed for updateStrategy 'RollingUpdate'"));
  } else if (type !== 'RollingUpdate') {
    errors.push(invalid(at, { Type: type, RollingUpdate: internal }, "must be 'RollingUpdate' or 'OnDelete'"));
  } else if (rolling !== undefined) {
    notNegative(errors, `${at}.rollingUpdate.partition`, rolling.partition);
    const { maxUnavailable } = rolling;
    if (maxUnavailable === undefined) return;
    validateIntOrPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
    if (intOrPercentValue(maxUnavailable) === 0)
      errors.push(invalid(`${at}.rollingUpdate.maxUnavailable`, maxUnavailable, 'cannot be 0'));
    notMoreThan100Percent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
  }
}

function validateSelectorAndTemplate(
  errors: Errors,
  spec: StatefulSetSpec,
  release: Release,
  previous: StatefulSetSpec | undefined,
): void {
  const { selector, template, volumeClaimTemplates = [] } = spec;
  if ((selector as unknown) === undefined) errors.push(required('spec.selector'));
  else {
    validateSelector(errors, 'spec.selector', selector);
    const printed = printedLabelSelector(selector);
    if (isEmptySelector(selector))
      errors.push(invalid('spec.selector', printed, 'empty selector is invalid for statefulset'));
  }
  if (selector !== undefined && !isUsableSelector(selector))
    errors.push(invalid('spec.selector', printedLabelSelector(selector), ''));
  else {
    const labels = template.metadata?.labels;
    if (!matchesSelector(selector, labels))
      errors.push(
        invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
      );
    // Upstream checks the metadata of this template twice, so each error has two causes.
    validateTemplateMetadata(errors, 'spec.template', template);
    const before = errors.length;
    validatePodTemplate(
      errors,
      'spec.template',
      withClaims(template, volumeClaimTemplates),
      release,
      previous?.template,
    );
    // If the stored template breaks a newer rule, upstream accepts any template.
    if (errors.length > before && previous !== undefined && isBroken(previous, release)) errors.length = before;
  }
  validateEndless(errors, template, 'StatefulSet');
}

function isBroken({ template, volumeClaimTemplates = [] }: StatefulSetSpec, release: Release): boolean {
  const errors: Errors = [];
  validatePodTemplate(errors, 'spec.template', withClaims(template, volumeClaimTemplates), release, template);
  return errors.length > 0;
}

/**
 * The template with the volumes that its pods will have. A claim replaces a volume of the same name, and containers can
 * mount it.
 */
function withClaims(template: PodTemplateSpec, claims: readonly ClaimTemplate[]): PodTemplateSpec {
  if (claims.length === 0) return template;
  const own = template.spec.volumes ?? [];
  const claimed = claims.map(({ metadata }): Volume => {
    const name = metadata?.name ?? '';
    return { name, persistentVolumeClaim: { claimName: name } } as Volume;
  });
  const kept = own.map((volume) => claimed.find(({ name }) => name === volume.name) ?? volume);
  const added = claimed.filter(({ name }) => !own.some((volume) => volume.name === name));
  return { ...template, spec: { ...template.spec, volumes: [...kept, ...added] } };
}

export function validateStatefulSetUpdate(
  next: StatefulSet,
  previous: StatefulSet,
  release: Release,
): readonly FieldError[] {
  if (next.spec === previous.spec) return [];
  const errors = rulesOf(next.spec, release, previous.spec);
  if (release.has('StatefulSetNamesImmutableFields')) return [...errors, ...changedFields(next.spec, previous.spec)];
  const fixed = (spec: StatefulSetSpec): object => {
    const entries = Object.entries(spec).filter(
      ([field]) => !CHANGEABLE.includes(field) && field !== 'revisionHistoryLimit',
    );
    return Object.fromEntries(entries);
  };
  if (!deepEqual(fixed(next.spec), fixed(previous.spec))) errors.push(forbidden('spec', FIXED_SPEC));
  return errors;
}

function changedFields(next: StatefulSetSpec, previous: StatefulSetSpec): Errors {
  const errors: Errors = [];
  immutableSelector(errors, 'spec.selector', next.selector, previous.selector);
  // Simplified: upstream also prints the status of each claim.
  if (!deepEqual(next.volumeClaimTemplates, previous.volumeClaimTemplates))
    errors.push(
      invalid(
        'spec.volumeClaimTemplates',
        internalForm('[]PersistentVolumeClaimTemplate', next.volumeClaimTemplates),
        IMMUTABLE,
      ),
    );
  immutable(errors, 'spec.serviceName', next.serviceName ?? '', previous.serviceName ?? '');
  immutable(errors, 'spec.podManagementPolicy', next.podManagementPolicy, previous.podManagementPolicy);
  return errors;
}

export function validateStatefulSetStatus({ status }: StatefulSet, previous: StatefulSet): readonly FieldError[] {
  const errors: Errors = [];
  const counts = ['replicas', 'readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;
  for (const field of [...counts, 'observedGeneration', 'collisionCount'] as const)
    notNegative(errors, `status.${field}`, status[field]);
  const parts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;
  countsWithin(errors, status, parts, 'status.readyReplicas');
  notDecremented(errors, status.collisionCount, previous.status.collisionCount);
  return errors;
}
