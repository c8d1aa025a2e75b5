// Rules for Deployments. Models pkg/apis/apps/validation/validation.go.
import { validateSelectorAndTemplate } from '../../core/pod/template/validate.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import type { Release } from '../../shared/releases/release.ts';
import {
  type Errors,
  immutableSelector,
  intOrPercentValue,
  notMoreThan100Percent,
  notNegative,
  validateIntOrPercent,
} from '../../shared/validation/common-rules.ts';
import { countsWithin, notDecremented } from '../common-rules.ts';
import type { Deployment, DeploymentStrategy } from './types.ts';

const DEPLOYMENT_COUNTS = [
  'observedGeneration',
  'replicas',
  'updatedReplicas',
  'readyReplicas',
  'availableReplicas',
  'unavailableReplicas',
  'terminatingReplicas',
  'collisionCount',
] as const;

export function validateDeployment(
  { spec }: Deployment,
  release: Release,
  previous?: Deployment,
): readonly FieldError[] {
  const errors: Errors = [];
  notNegative(errors, 'spec.replicas', spec.replicas);
  validateSelectorAndTemplate(errors, spec.selector, spec.template, release, previous?.spec.template);
  validateStrategy(errors, spec.strategy ?? {});
  notNegative(errors, 'spec.minReadySeconds', spec.minReadySeconds);
  notNegative(errors, 'spec.revisionHistoryLimit', spec.revisionHistoryLimit);
  const deadline = spec.progressDeadlineSeconds;
  notNegative(errors, 'spec.progressDeadlineSeconds', deadline);
  if (deadline !== undefined && deadline <= (spec.minReadySeconds ?? 0)) {
    errors.push(invalid('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'));
  }
  return errors;
}

export function validateDeploymentUpdate(
  next: Deployment,
  previous: Deployment,
  release: Release,
): readonly FieldError[] {
  // An update of the status keeps the stored spec, which is already valid.
  if (next.spec === previous.spec) return [];
  const errors: Errors = [...validateDeployment(next, release, previous)];
  immutableSelector(errors, 'spec.selector', next.spec.selector, previous.spec.selector);
  return errors;
}

export function validateDeploymentStatus({ status }: Deployment, previous: Deployment): readonly FieldError[] {
  const errors: Errors = [];
  for (const field of DEPLOYMENT_COUNTS) notNegative(errors, `status.${field}`, status[field]);
  countsWithin(errors, status, ['updatedReplicas', 'readyReplicas', 'availableReplicas'], 'readyReplicas');
  notDecremented(errors, status.collisionCount, previous.status.collisionCount);
  return errors;
}

function validateStrategy(errors: Errors, strategy: DeploymentStrategy): void {
  const { type, rollingUpdate } = strategy;
  const at = 'spec.strategy.rollingUpdate';
  if (type === 'Recreate') {
    if (rollingUpdate !== undefined)
      errors.push(forbidden(at, "may not be specified when strategy `type` is 'Recreate'"));
    return;
  }
  if (type !== 'RollingUpdate') {
    errors.push(
      notSupported('spec.strategy', internalForm('DeploymentStrategy', strategy), ['Recreate', 'RollingUpdate']),
    );
    return;
  }
  if (rollingUpdate === undefined) {
    errors.push(required(at, 'this should be defaulted and never be nil'));
    return;
  }
  const { maxUnavailable, maxSurge } = rollingUpdate;
  validateIntOrPercent(errors, `${at}.maxUnavailable`, maxUnavailable);
  validateIntOrPercent(errors, `${at}.maxSurge`, maxSurge);
  if (intOrPercentValue(maxUnavailable) === 0 && intOrPercentValue(maxSurge) === 0) {
    errors.push(invalid(`${at}.maxUnavailable`, maxUnavailable ?? 0, 'may not be 0 when `maxSurge` is 0'));
  }
  notMoreThan100Percent(errors, `${at}.maxUnavailable`, maxUnavailable);
}
