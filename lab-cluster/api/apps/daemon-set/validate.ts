// Rules for DaemonSets. Models pkg/apis/apps/validation/validation.go and the update rules of
// pkg/registry/apps/daemonset.
import { isUsableSelector, validateEndless } from '../../core/pod/template/validate.ts';
import { validatePodTemplate } from '../../core/pod/validate/pod.ts';
import { type FieldError, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import type { Release } from '../../shared/releases/release.ts';
import { isEmptySelector, matchesSelector } from '../../shared/selectors/selector.ts';
import {
  type Errors,
  immutableSelector,
  intOrPercentValue,
  notMoreThan100Percent,
  notNegative,
  printedLabelSelector,
  sortedMap,
  validateIntOrPercent,
  validateSelector,
} from '../../shared/validation/common-rules.ts';
import { notDecremented } from '../common-rules.ts';
import type { DaemonSet, DaemonSetSpec } from './types.ts';

const COUNTS = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const;

export function validateDaemonSet({ spec }: DaemonSet, release: Release, previous?: DaemonSet): readonly FieldError[] {
  const errors: Errors = [];
  const { selector, template } = spec;
  validateSelector(errors, 'spec.selector', selector);
  const labels = template.metadata?.labels;
  if (((selector as unknown) === undefined || isUsableSelector(selector)) && !matchesSelector(selector, labels))
    errors.push(
      invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
    );
  if (selector !== undefined && isEmptySelector(selector))
    errors.push(invalid('spec.selector', printedLabelSelector(selector), 'empty selector is invalid for daemonset'));
  validatePodTemplate(errors, 'spec.template', template, release, previous?.spec.template);
  validateEndless(errors, template, 'DaemonSet');
  notNegative(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  validateUpdateStrategy(errors, spec);
  notNegative(errors, 'spec.revisionHistoryLimit', spec.revisionHistoryLimit);
  return errors;
}

function validateUpdateStrategy(errors: Errors, { updateStrategy }: DaemonSetSpec): void {
  const type: string = updateStrategy?.type ?? '';
  const rolling = updateStrategy?.rollingUpdate;
  const at = 'spec.updateStrategy';
  if (type === 'OnDelete') return;
  if (type !== 'RollingUpdate') {
    errors.push(
      notSupported(at, internalForm('DaemonSetUpdateStrategy', updateStrategy), ['RollingUpdate', 'OnDelete']),
    );
    return;
  }
  if (rolling === undefined) {
    errors.push(required(`${at}.rollingUpdate`));
    return;
  }
  const { maxUnavailable, maxSurge } = rolling;
  validateIntOrPercent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
  validateIntOrPercent(errors, `${at}.rollingUpdate.maxSurge`, maxSurge);
  notMoreThan100Percent(errors, `${at}.rollingUpdate.maxUnavailable`, maxUnavailable);
  notMoreThan100Percent(errors, `${at}.rollingUpdate.maxSurge`, maxSurge);
  const unavailable = intOrPercentValue(maxUnavailable) !== 0;
  const surge = intOrPercentValue(maxSurge) !== 0;
  if (unavailable && surge)
    errors.push(invalid(`${at}.rollingUpdate.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  if (!unavailable && !surge)
    errors.push(required(`${at}.rollingUpdate.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
}

export function validateDaemonSetUpdate(next: DaemonSet, previous: DaemonSet, release: Release): readonly FieldError[] {
  if (next.spec === previous.spec) return [];
  const errors: Errors = [];
  immutableSelector(errors, 'spec.selector', next.spec.selector, previous.spec.selector);
  return [...errors, ...validateDaemonSet(next, release, previous)];
}

export function validateDaemonSetStatus({ status }: DaemonSet, previous: DaemonSet): readonly FieldError[] {
  const errors: Errors = [];
  for (const field of COUNTS) notNegative(errors, `status.${field}`, status[field]);
  notDecremented(errors, status.collisionCount, previous.status.collisionCount);
  return errors;
}
