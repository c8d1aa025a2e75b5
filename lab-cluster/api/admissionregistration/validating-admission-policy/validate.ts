// Validates policies: the rules that select requests must be complete, and every expression must compile.
// Models pkg/apis/admissionregistration/validation ValidateValidatingAdmissionPolicy.
import type { CelScope } from '../../cel/environment.ts';
import { policyScope } from '../../cel/policy-scope.ts';
import { BOOL, NULL, STRING } from '../../cel/types.ts';
import { type FieldError, duplicate, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';
import type { Release } from '../../shared/releases/release.ts';
import { validateConditionsAndVariables, validateConstraints, validateExpression } from '../policies.ts';
import type { PolicySpec, ValidatingAdmissionPolicy, Validation } from './types.ts';

const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];
const MAX_ANNOTATIONS = 20;

export function validatePolicy({ metadata, spec }: ValidatingAdmissionPolicy, release: Release): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { validations = [], auditAnnotations = [] } = spec;
  validateConstraints(errors, spec);
  validateConditionsAndVariables(errors, spec, release);
  if (validations.length === 0 && auditAnnotations.length === 0) {
    const rule = 'validations or auditAnnotations must contain at least one item';
    errors.push(required('spec.validations', rule), required('spec.auditAnnotations', rule));
    return errors;
  }
  const scope = policyScope(spec, { release });
  for (const [index, validation] of validations.entries())
    validateValidation(errors, `spec.validations[${index}]`, validation, scope);
  validateAnnotations(errors, 'spec.auditAnnotations', metadata.name ?? '', auditAnnotations, scope);
  return errors;
}

/** Simplified: does not check that a `fieldRef` is a JSONPath. */
export function validatePolicyStatus({ status }: ValidatingAdmissionPolicy): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const [index, { fieldRef, warning }] of (status?.typeChecking?.expressionWarnings ?? []).entries()) {
    const at = `status.typeChecking.expressionWarnings[${index}]`;
    if (!warning) errors.push(required(`${at}.warning`));
    if (!fieldRef) errors.push(required(`${at}.fieldRef`));
  }
  validateConditions(errors, 'status.conditions', status?.conditions ?? []);
  return errors;
}

function validateValidation(
  errors: Errors,
  at: string,
  { expression = '', message = '', messageExpression = '', reason }: Validation,
  scope: CelScope,
): void {
  validateExpression(errors, `${at}.expression`, expression, [BOOL], scope);
  if (messageExpression !== '') {
    if (messageExpression.trim() === '') {
      errors.push(invalid(`${at}.messageExpression`, messageExpression, 'must be non-empty if specified'));
    } else
      validateExpression(errors, `${at}.messageExpression`, messageExpression, [STRING], {
        ...scope,
        authorizer: false,
      });
  }
  if (message !== '' && message.trim() === '')
    errors.push(invalid(`${at}.message`, message, 'must be non-empty if specified'));
  else if (message.trim().includes('\n'))
    errors.push(invalid(`${at}.message`, message, 'must not contain line breaks'));
  // The field's description demands a message for an expression with line breaks, but the server never checks that.
  if (reason !== undefined && !REASONS.includes(reason)) errors.push(notSupported(`${at}.reason`, reason, REASONS));
}

function validateAnnotations(
  errors: Errors,
  at: string,
  policy: string,
  annotations: NonNullable<PolicySpec['auditAnnotations']>,
  scope: CelScope,
): void {
  if (annotations.length > MAX_ANNOTATIONS) {
    errors.push(invalid(at, annotations, `must not have more than ${MAX_ANNOTATIONS} auditAnnotations`));
  }
  const seen = new Set<string>();
  for (const [index, { key = '', valueExpression = '' }] of annotations.entries()) {
    const here = `${at}[${index}]`;
    follow(errors, `${here}.key`, policy === '' ? key : `${policy}/${key}`, qualifiedName);
    if (valueExpression.trim() === '')
      errors.push(required(`${here}.valueExpression`, 'valueExpression is not specified'));
    else validateExpression(errors, `${here}.valueExpression`, valueExpression, [STRING, NULL], scope);
    if (seen.has(key)) errors.push(duplicate(`${here}.key`, key));
    seen.add(key);
  }
}
