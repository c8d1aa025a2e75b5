// ValidatingAdmissionPolicyBinding: applies a policy to some requests, with parameters, and sets what happens when a
// request breaks it.
// Models pkg/apis/admissionregistration/validation ValidateValidatingAdmissionPolicyBinding.
import { defineKind, type Kind } from '../../kind.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { bindingErrors, type PolicyBinding, policyBinding } from '../bindings.ts';
import { withReservedNames } from '../static-names.ts';

export interface ValidatingAdmissionPolicyBinding extends PolicyBinding {
  readonly apiVersion: 'admissionregistration.k8s.io/v1';
  readonly kind: 'ValidatingAdmissionPolicyBinding';
  readonly spec: PolicyBinding['spec'] & { readonly validationActions?: readonly string[] };
}

export const validatingAdmissionPolicyBindings: Kind<ValidatingAdmissionPolicyBinding> =
  defineKind<ValidatingAdmissionPolicyBinding>({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind: 'ValidatingAdmissionPolicyBinding',
    plural: 'validatingadmissionpolicybindings',
    singular: 'validatingadmissionpolicybinding',
    ...policyBinding,
    ...withReservedNames(validateBinding),
  });

const ACTIONS = ['Audit', 'Deny', 'Warn'];

function validateBinding({ spec }: ValidatingAdmissionPolicyBinding): readonly FieldError[] {
  const errors = bindingErrors(spec);
  validateActions(errors, 'spec.validationActions', spec.validationActions ?? []);
  return errors;
}

function validateActions(errors: Errors, at: string, actions: readonly string[]): void {
  if (actions.length === 0) errors.push(required(at, 'at least one validation action is required'));
  const seen = new Set<string>();
  for (const [index, action] of actions.entries()) {
    if (!ACTIONS.includes(action)) errors.push(notSupported(`${at}[${index}]`, action, ACTIONS));
    if (seen.has(action)) errors.push(duplicate(`${at}[${index}]`, action));
    seen.add(action);
  }
  if (seen.has('Deny') && seen.has('Warn')) {
    const rule =
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
    errors.push(invalid(at, actions, rule));
  }
}
