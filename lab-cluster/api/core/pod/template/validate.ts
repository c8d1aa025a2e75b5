// Validation that all kinds with a pod template share. Models pkg/apis/apps/validation/validation.go.
import { forbidden, invalid, notSupported, required } from '../../../shared/errors/field-errors.ts';
import { labelValue, qualifiedName } from '../../../shared/names/names.ts';
import type { Release } from '../../../shared/releases/release.ts';
import type { LabelSelector } from '../../../shared/selectors/label-selector.ts';
import { isEmptySelector, matchesSelector } from '../../../shared/selectors/selector.ts';
import {
  type Errors,
  printedLabelSelector,
  sortedMap,
  validateSelector,
} from '../../../shared/validation/common-rules.ts';
import type { PodTemplateSpec } from '../spec/pod-spec.ts';
import { validatePodTemplate } from '../validate/pod.ts';

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'];

export function validateSelectorAndTemplate(
  errors: Errors,
  selector: LabelSelector | undefined,
  template: PodTemplateSpec,
  release: Release,
  stored?: PodTemplateSpec,
): void {
  if (selector === undefined) {
    errors.push(required('spec.selector'));
  } else {
    validateSelector(errors, 'spec.selector', selector);
    const printed = printedLabelSelector(selector);
    if (isEmptySelector(selector))
      errors.push(invalid('spec.selector', printed, 'empty selector is invalid for deployment'));
    if (!isUsableSelector(selector)) {
      errors.push(invalid('spec.selector', printed, 'invalid label selector'));
      return;
    }
  }
  const labels = template.metadata?.labels;
  if (!matchesSelector(selector, labels)) {
    errors.push(
      invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
    );
  }
  validatePodTemplate(errors, 'spec.template', template, release, stored);
  validateEndless(errors, template, 'ReplicaSet');
}

/** Pods of these owners must run until they are deleted. */
export function validateEndless(errors: Errors, { spec }: PodTemplateSpec, owner: string): void {
  const { restartPolicy = '', activeDeadlineSeconds } = spec;
  if (restartPolicy !== 'Always')
    errors.push(notSupported('spec.template.spec.restartPolicy', restartPolicy, ['Always']));
  if (activeDeadlineSeconds !== undefined)
    errors.push(
      forbidden('spec.template.spec.activeDeadlineSeconds', `activeDeadlineSeconds in ${owner} is not Supported`),
    );
}

/** Whether upstream can build a matcher from the selector, that is, its keys and values are valid. */
export function isUsableSelector(selector: LabelSelector): boolean {
  const isGood = (key: string, values: readonly string[]): boolean =>
    qualifiedName(key).length === 0 && values.every((value) => labelValue(value).length === 0);
  if (!Object.entries(selector.matchLabels ?? {}).every(([key, value]) => isGood(key, [value]))) return false;
  return (selector.matchExpressions ?? []).every(({ key = '', operator, values = [] }) => {
    if (!OPERATORS.includes(operator) || !isGood(key, values)) return false;
    return operator === 'In' || operator === 'NotIn' ? values.length > 0 : values.length === 0;
  });
}
