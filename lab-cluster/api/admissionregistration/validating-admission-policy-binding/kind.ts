// ValidatingAdmissionPolicyBinding: applies a policy to some requests, with parameters, and sets what happens when a request breaks it.
// Models pkg/apis/admissionregistration/validation ValidateValidatingAdmissionPolicyBinding.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { duplicate, type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { goSelector } from '../../shared/go/printed-selector.ts';
import { dns1123Subdomain, pathSegment } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import { type Errors, follow, validateSelector } from '../../shared/validation/common-rules.ts';
import { completeMatch, type MatchResources } from '../match-rules.ts';
import { validateMatchResources } from '../validate-match-rules.ts';

export interface ParamRef {
  readonly name?: string;
  readonly namespace?: string;
  readonly selector?: LabelSelector;
  readonly parameterNotFoundAction?: string;
}

export interface BindingSpec {
  readonly policyName?: string;
  readonly paramRef?: ParamRef;
  readonly matchResources?: MatchResources;
  readonly validationActions?: readonly string[];
}

export interface ValidatingAdmissionPolicyBinding extends KubeObject {
  readonly apiVersion: 'admissionregistration.k8s.io/v1';
  readonly kind: 'ValidatingAdmissionPolicyBinding';
  readonly spec: BindingSpec;
}

export const validatingAdmissionPolicyBindings: Kind<ValidatingAdmissionPolicyBinding> = defineKind<ValidatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  singular: 'validatingadmissionpolicybinding',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  subresources: [],
  setDefaults: (binding) => {
    const spec = (binding.spec ??= {});
    if (spec.matchResources !== undefined) completeMatch(spec.matchResources);
  },
  prepareForCreate: beginGeneration,
  prepareForUpdate: (next, previous) => countGeneration(next, previous, !deepEqual(next.spec, previous.spec)),
  validate: validateBinding,
  columns: [
    nameColumn,
    column('PolicyName', 'The policy that it applies.', ({ spec }) => spec.policyName ?? ''),
    column('ParamRef', 'The object with the parameters.', ({ spec }) => paramText(spec.paramRef)),
    ageColumn,
  ],
});

function paramText(ref: ParamRef | undefined): string {
  if (ref?.name) return `${ref.namespace || '*'}/${ref.name}`;
  return ref?.selector === undefined ? '<unset>' : goSelector(ref.selector);
}

const ACTIONS = ['Audit', 'Deny', 'Warn'];
const NOT_FOUND_ACTIONS = ['Allow', 'Deny'];
const EXCLUSIVE = 'name and selector are mutually exclusive';

function validateBinding({ spec }: ValidatingAdmissionPolicyBinding): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { policyName = '', paramRef, matchResources, validationActions = [] } = spec;
  if (policyName === '') errors.push(required('spec.policyName'));
  else follow(errors, 'spec.policyName', policyName, dns1123Subdomain);
  if (paramRef !== undefined) validateParamRef(errors, 'spec.paramRef', paramRef);
  // Upstream misspells this field.
  if (matchResources !== undefined) validateMatchResources(errors, 'spec.matchResources', matchResources);
  validateActions(errors, 'spec.validationActions', validationActions);
  return errors;
}

function validateParamRef(errors: Errors, at: string, { name = '', selector, parameterNotFoundAction = '' }: ParamRef): void {
  if (name !== '') {
    follow(errors, `${at}.name`, name, pathSegment);
    if (selector !== undefined) errors.push(forbidden(`${at}.name`, EXCLUSIVE));
  }
  if (selector !== undefined) {
    validateSelector(errors, `${at}.selector`, selector);
    if (name !== '') errors.push(forbidden(`${at}.selector`, EXCLUSIVE));
  }
  if (name === '' && selector === undefined) errors.push(required(at, 'one of name or selector must be specified'));
  if (parameterNotFoundAction === '') errors.push(required(`${at}.parameterNotFoundAction`));
  else if (!NOT_FOUND_ACTIONS.includes(parameterNotFoundAction)) {
    errors.push(notSupported(`${at}.parameterNotFoundAction`, parameterNotFoundAction, ['Deny', 'Allow']));
  }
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
