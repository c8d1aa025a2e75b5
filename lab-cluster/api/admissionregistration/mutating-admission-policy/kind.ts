// MutatingAdmissionPolicy: changes, written in CEL, that the API server makes to objects before it stores them.
// Models pkg/apis/admissionregistration/validation ValidateMutatingAdmissionPolicy.
import type { CelScope } from '../../cel/environment.ts';
import { JSON_PATCH } from '../../cel/functions/mutations.ts';
import { policyScope } from '../../cel/policy-scope.ts';
import { listType, structType } from '../../cel/types.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import {
  completePolicy,
  paramKindColumn,
  type SharedPolicySpec,
  validateConditionsAndVariables,
  validateConstraints,
  validateExpression,
} from '../policies.ts';
import { withReservedNames } from '../static-names.ts';
import { REINVOCATION_POLICIES, validateMutatingOperations } from '../validate-match-rules.ts';

export interface Mutation {
  readonly patchType?: string;
  readonly applyConfiguration?: { readonly expression?: string };
  readonly jsonPatch?: { readonly expression?: string };
}

export interface MutatingAdmissionPolicy extends KubeObject {
  readonly spec: SharedPolicySpec & { readonly mutations?: readonly Mutation[]; readonly reinvocationPolicy?: string };
}

export const mutatingAdmissionPolicies: Kind<MutatingAdmissionPolicy> = defineKind<MutatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicy',
  plural: 'mutatingadmissionpolicies',
  singular: 'mutatingadmissionpolicy',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  needs: 'MutatingAdmissionPolicy',
  unconditionalUpdate: false,
  subresources: [],
  setDefaults: completePolicy,
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next, previous) => countGeneration(next, previous, !deepEqual(next.spec, previous.spec)),
  ...withReservedNames(validatePolicy),
  columns: [
    nameColumn,
    integerColumn('Mutations', 'The number of its mutations.', ({ spec }) => spec.mutations?.length ?? 0),
    paramKindColumn,
    ageColumn,
  ],
});

const PATCH_TYPES = ['ApplyConfiguration', 'JSONPatch'];

function validatePolicy({ spec }: MutatingAdmissionPolicy, release: Release): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { mutations = [], reinvocationPolicy = '' } = spec;
  validateConstraints(errors, spec);
  validateMutatingOperations(errors, 'spec.matchConstraints', spec.matchConstraints ?? {});
  validateConditionsAndVariables(errors, spec, release);
  if (mutations.length === 0) errors.push(required('spec.mutations', 'mutations must contain at least one item'));
  const scope = { ...policyScope(spec, { release }), isMutation: true };
  for (const [index, mutation] of mutations.entries())
    validateMutation(errors, `spec.mutations[${index}]`, mutation, scope);
  if (reinvocationPolicy === '') errors.push(required('spec.reinvocationPolicy'));
  else if (!REINVOCATION_POLICIES.includes(reinvocationPolicy))
    errors.push(notSupported('spec.reinvocationPolicy', reinvocationPolicy, REINVOCATION_POLICIES));
  return errors;
}

function validateMutation(errors: Errors, at: string, mutation: Mutation, scope: CelScope): void {
  const { patchType = '' } = mutation;
  if (patchType === '') return void errors.push(required(`${at}.patchType`));
  if (!PATCH_TYPES.includes(patchType))
    return void errors.push(notSupported(`${at}.patchType`, patchType, PATCH_TYPES));
  const [field, other, type] =
    patchType === 'JSONPatch'
      ? (['jsonPatch', 'applyConfiguration', listType(JSON_PATCH)] as const)
      : (['applyConfiguration', 'jsonPatch', structType('Object')] as const);
  const expression = mutation[field]?.expression?.trim() ?? '';
  if (mutation[field] === undefined)
    errors.push(required(`${at}.${field}`, `must be specified when patchType is ${patchType}`));
  else if (expression === '') errors.push(required(`${at}.${field}.expression`));
  else validateExpression(errors, `${at}.${field}.expression`, expression, [type], scope);
  if (mutation[other] !== undefined)
    errors.push(invalid(`${at}.${other}`, `{${other}}`, `must not be specified when patchType is ${patchType}`));
}
