// Rules for Jobs. Models pkg/apis/batch/validation/validation.go.
import type { PodTemplateSpec } from '../../core/pod/spec/pod-spec.ts';
import { isUsableSelector } from '../../core/pod/template/validate.ts';
import { validatePodTemplate } from '../../core/pod/validate/pod.ts';
import { type FieldError, invalid, notSupported, required, tooLong } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Label } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { Release } from '../../shared/releases/release.ts';
import { matchesSelector } from '../../shared/selectors/selector.ts';
import {
  type Errors,
  IMMUTABLE,
  immutable,
  immutableSelector,
  notNegative,
  printedLabelSelector,
  sortedMap,
  validateDomainPath,
  validateSelector,
} from '../../shared/validation/common-rules.ts';
import { CONTROLLER_UID, JOB_NAME, LEGACY_CONTROLLER_UID, LEGACY_JOB_NAME } from './generated-selector.ts';
import type { Job, JobSpec } from './types.ts';
import { validatePodFailurePolicy, validateSuccessPolicy } from './validate-policies.ts';

const MAX_INDEXED_PARALLELISM = 100_000;
const MAX_FAILED_INDEXES = 100_000;
const MANY_COMPLETIONS = 100_000;
const MAX_WITH_MANY = 10_000;
const MANAGED_BY_MAX = 63;
const MODES = ['NonIndexed', 'Indexed'];
const REPLACEMENT_POLICIES = ['Failed', 'TerminatingOrFailed'];
const RESTART_POLICIES = ['OnFailure', 'Never'];
const NEEDS_INDEXED = 'requires indexed completion mode';
const NOT_NEGATIVE_FIELDS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

export function validateJob(job: Job, release: Release): readonly FieldError[] {
  return rulesOf(job, release, undefined);
}

function rulesOf({ metadata, spec }: Job, release: Release, previous: JobSpec | undefined): Errors {
  const had = previous?.template.metadata?.labels ?? {};
  const requirePrefixedLabels =
    previous === undefined || (had[JOB_NAME] !== undefined && had[CONTROLLER_UID] !== undefined);
  const errors: Errors = [];
  validateGeneratedSelector(errors, { metadata, spec }, requirePrefixedLabels);
  validateWholeSpec(errors, spec, release, previous);
  const { completionMode, completions = 0 } = spec;
  if (completionMode !== 'Indexed' || completions <= 0) return errors;
  // The name of an indexed Job's pod ends with its index.
  const last = `${metadata.name}-${completions - 1}`;
  if (dns1123Label(last).length > 0)
    errors.push(invalid('metadata.name', metadata.name, `will not able to create pod with invalid DNS label: ${last}`));
  return errors;
}

/** Models validateGeneratedSelector: the selector and labels must match the Job's name and uid. */
function validateGeneratedSelector(
  errors: Errors,
  { metadata, spec }: Pick<Job, 'metadata' | 'spec'>,
  prefixed: boolean,
): void {
  const { manualSelector, selector, template } = spec;
  if (manualSelector === true || selector === undefined) return;
  const uid = metadata.uid ?? '';
  const labels = template.metadata?.labels ?? {};
  const expected: Record<string, string> = { [LEGACY_CONTROLLER_UID]: uid, [LEGACY_JOB_NAME]: metadata.name };
  if (prefixed) Object.assign(expected, { [CONTROLLER_UID]: uid, [JOB_NAME]: metadata.name });
  for (const [key, value] of Object.entries(expected)) {
    const at = `spec.template.metadata.labels[${key}]`;
    if (labels[key] === undefined) errors.push(required(at, `must be '${value}'`));
    else if (labels[key] !== value) errors.push(invalid(at, sortedMap(labels), `must be '${value}'`));
  }
  if (isUsableSelector(selector) && !matchesSelector(selector, expected))
    errors.push(invalid('spec.selector', printedLabelSelector(selector), '`selector` not auto-generated'));
}

/** Models ValidateJobSpec. */
function validateWholeSpec(errors: Errors, spec: JobSpec, release: Release, previous: JobSpec | undefined): void {
  validateJobSpec(errors, 'spec', spec, release, previous);
  const { selector, template } = spec;
  if (selector === undefined) errors.push(required('spec.selector'));
  else validateSelector(errors, 'spec.selector', selector);
  const labels = template.metadata?.labels;
  if ((selector === undefined || isUsableSelector(selector)) && !matchesSelector(selector, labels))
    errors.push(
      invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
    );
}

/** Models validateJobSpec, the rules that also apply to a CronJob's job template. */
export function validateJobSpec(
  errors: Errors,
  at: string,
  spec: JobSpec,
  release: Release,
  previous: JobSpec | undefined,
): void {
  for (const field of NOT_NEGATIVE_FIELDS) notNegative(errors, `${at}.${field}`, spec[field]);
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined)
    errors.push(required(`${at}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  if (spec.managedBy !== undefined) {
    validateDomainPath(errors, `${at}.managedBy`, spec.managedBy);
    if (spec.managedBy.length > MANAGED_BY_MAX) errors.push(tooLong(`${at}.managedBy`, MANAGED_BY_MAX));
  }
  validateMode(errors, at, spec);
  if (spec.podFailurePolicy !== undefined) validatePodFailurePolicy(errors, `${at}.podFailurePolicy`, spec);
  if (spec.successPolicy !== undefined) {
    if (spec.completionMode !== 'Indexed')
      errors.push(invalid(`${at}.successPolicy`, internalForm('SuccessPolicy', spec.successPolicy), NEEDS_INDEXED));
    else validateSuccessPolicy(errors, `${at}.successPolicy`, spec);
  }
  validateReplacementPolicy(errors, `${at}.podReplacementPolicy`, spec);
  validatePodTemplate(errors, `${at}.template`, spec.template, release, previous?.template);
  validateRestartPolicy(errors, `${at}.template.spec.restartPolicy`, spec);
}

function validateMode(errors: Errors, at: string, spec: JobSpec): void {
  const { completionMode: mode, backoffLimitPerIndex, maxFailedIndexes } = spec;
  if (mode !== undefined && !MODES.includes(mode)) errors.push(notSupported(`${at}.completionMode`, mode, MODES));
  if (mode === 'Indexed') validateIndexed(errors, at, spec);
  if (mode !== undefined && mode !== 'NonIndexed') return;
  if (backoffLimitPerIndex !== undefined)
    errors.push(invalid(`${at}.backoffLimitPerIndex`, backoffLimitPerIndex, NEEDS_INDEXED));
  if (maxFailedIndexes !== undefined) errors.push(invalid(`${at}.maxFailedIndexes`, maxFailedIndexes, NEEDS_INDEXED));
}

function validateIndexed(errors: Errors, at: string, spec: JobSpec): void {
  const { completions, parallelism = 0, maxFailedIndexes: failed, backoffLimitPerIndex } = spec;
  if (completions === undefined) errors.push(required(`${at}.completions`, 'when completion mode is Indexed'));
  if (parallelism > MAX_INDEXED_PARALLELISM)
    errors.push(
      invalid(
        `${at}.parallelism`,
        parallelism,
        `must be less than or equal to ${MAX_INDEXED_PARALLELISM} when completion mode is Indexed`,
      ),
    );
  if (completions !== undefined && failed !== undefined && failed > completions)
    errors.push(invalid(`${at}.maxFailedIndexes`, failed, 'must be less than or equal to completions'));
  if (failed !== undefined && failed > MAX_FAILED_INDEXES)
    errors.push(invalid(`${at}.maxFailedIndexes`, failed, `must be less than or equal to ${MAX_FAILED_INDEXES}`));
  if (completions === undefined || completions <= MANY_COMPLETIONS || backoffLimitPerIndex === undefined) return;
  const rule = `must be less than or equal to ${MAX_WITH_MANY} when completions are above ${MANY_COMPLETIONS} and used with backoff limit per index`;
  if (failed === undefined)
    errors.push(required(`${at}.maxFailedIndexes`, `must be specified when completions is above ${MANY_COMPLETIONS}`));
  if (parallelism > MAX_WITH_MANY) errors.push(invalid(`${at}.parallelism`, parallelism, rule));
  if (failed !== undefined && failed > MAX_WITH_MANY) errors.push(invalid(`${at}.maxFailedIndexes`, failed, rule));
}

function validateReplacementPolicy(
  errors: Errors,
  at: string,
  { podReplacementPolicy: policy, podFailurePolicy }: JobSpec,
): void {
  if (policy === undefined) return;
  const supported = podFailurePolicy === undefined ? REPLACEMENT_POLICIES : ['Failed'];
  if (!supported.includes(policy)) errors.push(notSupported(at, policy, supported));
}

function validateRestartPolicy(errors: Errors, at: string, { template, podFailurePolicy }: JobSpec): void {
  const policy = template.spec.restartPolicy ?? '';
  if (policy === '' || policy === 'Always') errors.push(required(at, 'valid values: "OnFailure", "Never"'));
  else if (!RESTART_POLICIES.includes(policy)) errors.push(notSupported(at, policy, RESTART_POLICIES));
  else if (podFailurePolicy !== undefined && policy !== 'Never')
    errors.push(invalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified'));
}

export function validateJobUpdate(next: Job, previous: Job, release: Release): readonly FieldError[] {
  if (next.spec === previous.spec) return [];
  const errors = rulesOf(next, release, previous.spec);
  // Upstream first validates the spec like a new one, then the change.
  validateWholeSpec(errors, next.spec, release, previous.spec);
  validateCompletions(errors, next.spec, previous.spec);
  immutableSelector(errors, 'spec.selector', next.spec.selector, previous.spec.selector);
  validateTemplateChange(errors, next, previous, release);
  immutable(errors, 'spec.completionMode', next.spec.completionMode, previous.spec.completionMode);
  if (!deepEqual(next.spec.podFailurePolicy, previous.spec.podFailurePolicy))
    errors.push(
      invalid('spec.podFailurePolicy', internalForm('*PodFailurePolicy', next.spec.podFailurePolicy), IMMUTABLE),
    );
  immutable(errors, 'spec.backoffLimitPerIndex', next.spec.backoffLimitPerIndex, previous.spec.backoffLimitPerIndex);
  immutable(errors, 'spec.managedBy', next.spec.managedBy, previous.spec.managedBy);
  if (!deepEqual(next.spec.successPolicy, previous.spec.successPolicy))
    errors.push(invalid('spec.successPolicy', internalForm('*SuccessPolicy', next.spec.successPolicy), IMMUTABLE));
  return errors;
}

/** An indexed Job can change its completions if its parallelism changes to the same value. */
function validateCompletions(errors: Errors, next: JobSpec, previous: JobSpec): void {
  if (next.completionMode !== 'Indexed')
    return immutable(errors, 'spec.completions', next.completions, previous.completions);
  if (next.completions === previous.completions || next.completions === undefined) return;
  if (next.completions !== next.parallelism)
    errors.push(invalid('spec.completions', next.completions, 'can only be modified in tandem with spec.parallelism'));
}

/** Placement and resources can change only while the Job is suspended and has no pods. */
function validateTemplateChange(
  errors: Errors,
  { spec: { template } }: Job,
  { spec, status }: Job,
  release: Release,
): void {
  const isUnstarted = status.startTime === undefined;
  const isStopped = status.conditions?.some((one) => one.type === 'Suspended' && one.status === 'True') === true;
  const isIdle = spec.suspend === true && (isUnstarted || isStopped) && !status.active;
  const canMove = release.has('MutableSchedulingDirectivesForSuspendedJobs')
    ? isIdle
    : spec.suspend === true && isUnstarted;
  const allowed = canMove ? withPlacementOf(spec.template, template) : spec.template;
  if (!isIdle || !release.has('MutablePodResourcesForSuspendedJobs')) {
    if (!deepEqual(template, allowed))
      errors.push(invalid('spec.template', internalForm('PodTemplateSpec', template, release), IMMUTABLE));
  } else if (!deepEqual(withoutResources(template), withoutResources(allowed)))
    errors.push(invalid('spec.template.spec', internalForm('PodSpec', template.spec, release), IMMUTABLE));
}

function withoutResources({ spec }: PodTemplateSpec): object {
  const [containers, initContainers] = [spec.containers, spec.initContainers].map((list) =>
    list?.map((one) => ({ ...one, resources: {} })),
  );
  return { ...spec, containers, initContainers };
}

function withPlacementOf(before: PodTemplateSpec, now: PodTemplateSpec): PodTemplateSpec {
  const { affinity, nodeSelector, tolerations, schedulingGates } = now.spec;
  const had = before.spec.affinity;
  const { nodeAffinity: _, ...others } = had ?? {};
  const merged = affinity === undefined ? others : { ...others, nodeAffinity: affinity.nodeAffinity };
  const cleared = affinity === undefined && Object.keys(others).length === 0;
  const { labels, annotations } = now.metadata ?? {};
  const spec = { ...before.spec, affinity: cleared ? undefined : merged, nodeSelector, tolerations, schedulingGates };
  return { ...before, metadata: { ...before.metadata, labels, annotations }, spec } as PodTemplateSpec;
}
