// Rules for FlowSchemas. Models pkg/apis/flowcontrol/validation/validation.go.
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Label, dns1123Subdomain } from '../../shared/names/names.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';
import type { FlowResourceRule, FlowRule, FlowSchema, FlowSubject } from './types.ts';

const METHODS = ['ByNamespace', 'ByUser'];
const SUBJECTS = ['Group', 'ServiceAccount', 'User'];
const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];
const MAX_PRECEDENCE = 10_000;

export function validateFlowSchema({ metadata, spec }: FlowSchema): readonly FieldError[] {
  const errors: Errors = [];
  const {
    matchingPrecedence: precedence = 0,
    distinguisherMethod: method,
    priorityLevelConfiguration: level,
    rules = [],
  } = spec;
  const at = 'spec.matchingPrecedence';
  if (precedence <= 0) errors.push(invalid(at, precedence, 'must be a positive value'));
  if (precedence > MAX_PRECEDENCE) errors.push(invalid(at, precedence, `must not be greater than ${MAX_PRECEDENCE}`));
  if (precedence === 1 && metadata.name !== 'exempt')
    errors.push(invalid(at, precedence, "only the schema named 'exempt' may have matchingPrecedence 1"));
  if (method !== undefined && !METHODS.includes(method.type))
    errors.push(
      notSupported('spec.distinguisherMethod.type', internalForm('FlowDistinguisherMethod', method), METHODS),
    );
  const here = 'spec.priorityLevelConfiguration.name';
  if (level?.name) follow(errors, here, level.name, dns1123Subdomain);
  else errors.push(required(here, 'must reference a priority level'));
  for (const [index, rule] of rules.entries()) validateRule(errors, `spec.rules[${index}]`, rule);
  return errors;
}

function validateRule(
  errors: Errors,
  at: string,
  { subjects = [], resourceRules = [], nonResourceRules = [] }: FlowRule,
): void {
  if (subjects.length === 0) errors.push(required(`${at}.subjects`, 'subjects must contain at least one value'));
  for (const [index, subject] of subjects.entries()) validateSubject(errors, `${at}.subjects[${index}]`, subject);
  if (resourceRules.length === 0 && nonResourceRules.length === 0)
    errors.push(required(at, 'at least one of resourceRules and nonResourceRules has to be non-empty'));
  for (const [index, rule] of resourceRules.entries())
    validateResourceRule(errors, `${at}.resourceRules[${index}]`, rule);
  for (const [index, { verbs = [], nonResourceURLs = [] }] of nonResourceRules.entries()) {
    const here = `${at}.nonResourceRules[${index}]`;
    validateVerbs(errors, `${here}.verbs`, verbs);
    if (nonResourceURLs.length === 0)
      errors.push(required(`${here}.nonResourceURLs`, 'nonResourceURLs must contain at least one value'));
    else if (nonResourceURLs.includes('*'))
      aloneOnly(errors, `${here}.nonResourceURLs`, nonResourceURLs, 'non-resource URLs');
    else
      for (const [place, url] of nonResourceURLs.entries())
        validateUrl(errors, `${here}.nonResourceURLs[${place}]`, url);
  }
}

function validateSubject(errors: Errors, at: string, subject: FlowSubject): void {
  const { kind } = subject;
  if (!SUBJECTS.includes(kind)) {
    errors.push(notSupported(`${at}.kind`, kind ?? '', SUBJECTS));
    return;
  }
  for (const other of ['ServiceAccount', 'User', 'Group']) {
    const field = `${other.slice(0, 1).toLowerCase()}${other.slice(1)}` as 'user' | 'group' | 'serviceAccount';
    const value = subject[field];
    if (other !== kind) {
      if (value !== undefined)
        errors.push(forbidden(`${at}.${field}`, `${field} is forbidden when subject kind is not '${other}'`));
    } else if (value === undefined)
      errors.push(required(`${at}.${field}`, `${field} is required when subject kind is '${other}'`));
    else if (!value.name) errors.push(required(`${at}.${field}.name`));
    else if (field === 'serviceAccount' && value.name !== '*')
      follow(errors, `${at}.${field}.name`, value.name, dns1123Subdomain);
  }
  const account = subject.serviceAccount;
  if (kind !== 'ServiceAccount' || account === undefined) return;
  if (account.namespace) follow(errors, `${at}.serviceAccount.namespace`, account.namespace, dns1123Label);
  else errors.push(required(`${at}.serviceAccount.namespace`, 'must specify namespace for service account'));
}

function validateVerbs(errors: Errors, at: string, verbs: readonly string[]): void {
  if (verbs.length === 0) errors.push(required(at, 'verbs must contain at least one value'));
  else if (verbs.includes('*')) aloneOnly(errors, at, verbs, 'verbs');
  else if (verbs.some((verb) => !VERBS.includes(verb))) errors.push(notSupported(at, verbs, VERBS));
}

function aloneOnly(errors: Errors, at: string, list: readonly string[], what: string): void {
  if (list.length > 1) errors.push(invalid(at, list, `if '*' is present, must not specify other ${what}`));
}

function validateResourceRule(errors: Errors, at: string, rule: FlowResourceRule): void {
  const { verbs = [], apiGroups = [], resources = [], clusterScope } = rule;
  const namespaces = rule.namespaces ?? [];
  validateVerbs(errors, `${at}.verbs`, verbs);
  if (apiGroups.length === 0)
    errors.push(required(`${at}.apiGroups`, 'resource rules must supply at least one api group'));
  else if (apiGroups.includes('*')) aloneOnly(errors, `${at}.apiGroups`, apiGroups, 'api groups');
  if (resources.length === 0)
    errors.push(required(`${at}.resources`, 'resource rules must supply at least one resource'));
  else if (resources.includes('*')) aloneOnly(errors, `${at}.resources`, resources, 'resources');
  if (namespaces.length === 0 && clusterScope !== true)
    errors.push(
      required(`${at}.namespaces`, 'resource rules that are not cluster scoped must supply at least one namespace'),
    );
  else if (namespaces.includes('*')) aloneOnly(errors, `${at}.namespaces`, namespaces, 'namespaces');
  else
    for (const [index, namespace] of namespaces.entries())
      for (const problem of dns1123Label(namespace)) {
        const rule = `each member of this list must be '*' or a DNS-1123 label; ${problem}`;
        errors.push(invalid(`${at}.namespaces[${index}]`, namespace, rule));
      }
}

function validateUrl(errors: Errors, at: string, path: string): void {
  const stars = path.split('*').length - 1;
  if (path === '/') return;
  if (path === '') errors.push(invalid(at, path, 'must not be empty'));
  else if (!path.startsWith('/')) errors.push(invalid(at, path, 'must start with slash'));
  else if (path.includes(' ')) errors.push(invalid(at, path, 'must not contain white-space'));
  else if (path.includes('//')) errors.push(invalid(at, path, 'must not contain double slash'));
  else if (stars > 1 || (stars === 1 && !path.endsWith('/*')))
    errors.push(invalid(at, path, 'wildcard can only do suffix matching'));
}
