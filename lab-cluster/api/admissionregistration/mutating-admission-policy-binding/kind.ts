// MutatingAdmissionPolicyBinding: applies a mutating policy to some requests, with parameters.
import { defineKind, type Kind } from '../../kind.ts';
import { bindingErrors, type PolicyBinding, policyBinding } from '../bindings.ts';
import { withReservedNames } from '../static-names.ts';
import { validateMutatingOperations } from '../validate-match-rules.ts';

export const mutatingAdmissionPolicyBindings: Kind<PolicyBinding> = defineKind<PolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicyBinding',
  plural: 'mutatingadmissionpolicybindings',
  singular: 'mutatingadmissionpolicybinding',
  needs: 'MutatingAdmissionPolicy',
  ...policyBinding,
  ...withReservedNames(({ spec }: PolicyBinding) => {
    const errors = bindingErrors(spec);
    validateMutatingOperations(errors, 'spec.matchResources', spec.matchResources ?? {});
    return errors;
  }),
});
