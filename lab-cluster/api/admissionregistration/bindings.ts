// Fields, defaults and validation that the bindings of both kinds of admission policies share.
import type { KindDefinition } from '../kind.ts';
import { ageColumn, column, nameColumn } from '../shared/columns.ts';
import { type FieldError, forbidden, notSupported, required } from '../shared/errors/field-errors.ts';
import { goSelector } from '../shared/go/printed-selector.ts';
import { dns1123Subdomain, pathSegment } from '../shared/names/names.ts';
import { deepEqual } from '../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../shared/object/generation-and-status.ts';
import type { KubeObject } from '../shared/object/object.ts';
import type { LabelSelector } from '../shared/selectors/label-selector.ts';
import { type Errors, follow, validateSelector } from '../shared/validation/common-rules.ts';
import { completeMatch, type MatchResources } from './match-rules.ts';
import { validateMatchResources } from './validate-match-rules.ts';

export interface ParamRef {
  readonly name?: string;
  readonly namespace?: string;
  readonly selector?: LabelSelector;
  readonly parameterNotFoundAction?: string;
}

export interface PolicyBinding extends KubeObject {
  readonly spec: {
    readonly policyName?: string;
    readonly paramRef?: ParamRef;
    readonly matchResources?: MatchResources;
  };
}

/** The definition of both kinds, without their names and rules. */
export const policyBinding = {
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
  columns: [
    nameColumn,
    column('PolicyName', 'The policy that it applies.', ({ spec }: PolicyBinding) => spec.policyName ?? ''),
    column('ParamRef', 'The object with the parameters.', ({ spec }: PolicyBinding) => paramText(spec.paramRef)),
    ageColumn,
  ],
} satisfies Partial<KindDefinition<PolicyBinding>>;

function paramText(ref: ParamRef | undefined): string {
  if (ref?.name) return `${ref.namespace || '*'}/${ref.name}`;
  return ref?.selector === undefined ? '<unset>' : goSelector(ref.selector);
}

const NOT_FOUND_ACTIONS = ['Allow', 'Deny'];
const EXCLUSIVE = 'name and selector are mutually exclusive';

export function bindingErrors(spec: PolicyBinding['spec']): FieldError[] {
  const errors: FieldError[] = [];
  const { policyName = '', paramRef, matchResources } = spec;
  if (policyName === '') errors.push(required('spec.policyName'));
  else follow(errors, 'spec.policyName', policyName, dns1123Subdomain);
  if (paramRef !== undefined) validateParamRef(errors, 'spec.paramRef', paramRef);
  if (matchResources !== undefined) validateMatchResources(errors, 'spec.matchResources', matchResources);
  return errors;
}

function validateParamRef(
  errors: Errors,
  at: string,
  { name = '', selector, parameterNotFoundAction = '' }: ParamRef,
): void {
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
