// Fields, defaults and validation that both kinds of admission policies share. Models
// pkg/apis/admissionregistration/validation.
import { type CelScope, checkExpression, conditionScope, isCelIdentifier } from '../cel/environment.ts';
import { policyScope } from '../cel/policy-scope.ts';
import { BOOL, type CelType } from '../cel/types.ts';
import type { Column } from '../kind.ts';
import { column } from '../shared/columns.ts';
import { invalid, notSupported, required } from '../shared/errors/field-errors.ts';
import { dns1035Label, dns1123Subdomain } from '../shared/names/names.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { writable } from '../shared/object/writable.ts';
import type { Release } from '../shared/releases/release.ts';
import type { Errors } from '../shared/validation/common-rules.ts';
import { completeMatch, type MatchCondition, type MatchResources } from './match-rules.ts';
import { FAILURE_POLICIES, validateMatchConditions, validateMatchResources } from './validate-match-rules.ts';

export interface SharedPolicySpec {
  readonly paramKind?: { readonly apiVersion?: string; readonly kind?: string };
  readonly matchConstraints?: MatchResources;
  readonly failurePolicy?: string;
  readonly matchConditions?: readonly MatchCondition[];
  readonly variables?: readonly { readonly name: string; readonly expression: string }[];
}

export interface AdmissionPolicy extends KubeObject {
  readonly spec: SharedPolicySpec;
}

export const paramKindColumn: Column<AdmissionPolicy> = column(
  'ParamKind',
  'The kind of the objects with its parameters.',
  ({ spec }) =>
    spec.paramKind === undefined ? '<unset>' : `${spec.paramKind.apiVersion ?? ''}/${spec.paramKind.kind ?? ''}`,
);

export function completePolicy(policy: { spec?: SharedPolicySpec }): void {
  const spec = writable((policy.spec ??= {}));
  spec.failurePolicy ??= 'Fail';
  if (spec.matchConstraints !== undefined) completeMatch(spec.matchConstraints);
}

export function validateConstraints(
  errors: Errors,
  { failurePolicy, paramKind, matchConstraints }: SharedPolicySpec,
): void {
  if (failurePolicy === undefined) errors.push(required('spec.failurePolicy'));
  else if (!FAILURE_POLICIES.includes(failurePolicy))
    errors.push(notSupported('spec.failurePolicy', failurePolicy, FAILURE_POLICIES));
  if (paramKind !== undefined) validateParamKind(errors, 'spec.paramKind', paramKind);
  if (matchConstraints === undefined) errors.push(required('spec.matchConstraints'));
  else {
    validateMatchResources(errors, 'spec.matchConstraints', matchConstraints);
    if ((matchConstraints.resourceRules ?? []).length === 0)
      errors.push(required('spec.matchConstraints.resourceRules'));
  }
}

export function validateConditionsAndVariables(errors: Errors, spec: SharedPolicySpec, release: Release): void {
  validateMatchConditions(errors, 'spec.matchConditions', spec.matchConditions ?? [], (text) =>
    checkExpression(text, [BOOL], conditionScope(spec.paramKind !== undefined, release)),
  );
  for (const [index, variable] of (spec.variables ?? []).entries()) {
    validateVariable(errors, `spec.variables[${index}]`, variable, policyScope(spec, { before: index, release }));
  }
}

function validateParamKind(
  errors: Errors,
  at: string,
  { apiVersion = '', kind = '' }: NonNullable<SharedPolicySpec['paramKind']>,
): void {
  if (apiVersion === '') errors.push(required(`${at}.apiVersion`));
  else if (apiVersion.split('/').length > 2) {
    errors.push(invalid(`${at}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  } else {
    const [first = '', second] = apiVersion.split('/');
    const [group, version] = second === undefined ? ['', first] : [first, second];
    const groupProblems = group === '' ? [] : dns1123Subdomain(group);
    if (groupProblems.length > 0) errors.push(invalid(`${at}.apiVersion`, group, groupProblems.join(',')));
    const versionProblems = version === '' ? ['version must be specified'] : dns1035Label(version);
    if (versionProblems.length > 0)
      errors.push(invalid(`${at}.apiVersion`, version === '' ? apiVersion : version, versionProblems.join(',')));
  }
  if (kind === '') errors.push(required(`${at}.kind`));
  else {
    const problems = dns1035Label(kind.toLowerCase());
    if (problems.length > 0) {
      errors.push(
        invalid(`${at}.kind`, kind, `may have mixed case, but should otherwise match: ${problems.join(',')}`),
      );
    }
  }
}

function validateVariable(
  errors: Errors,
  at: string,
  { name = '', expression = '' }: { readonly name?: string; readonly expression?: string },
  scope: CelScope,
): void {
  if (name.trim() === '') errors.push(required(`${at}.name`, 'name is not specified'));
  else if (!isCelIdentifier(name)) errors.push(invalid(`${at}.name`, name, 'must be a valid CEL identifier'));
  validateExpression(errors, `${at}.expression`, expression, [], scope);
}

export function validateExpression(
  errors: Errors,
  at: string,
  expression: string,
  types: readonly CelType[],
  scope: CelScope,
): void {
  if (expression.trim() === '') {
    errors.push(required(at, 'expression is not specified'));
    return;
  }
  const why = checkExpression(expression, types, scope);
  if (why !== undefined) errors.push(invalid(at, expression, why));
}
