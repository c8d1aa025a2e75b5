// Validates a CustomResourceDefinition: names, status and conversion. Models
// apiextensions-apiserver/pkg/apis/apiextensions/validation. Upstream relaxes some rules for definitions that were
// stored through v1beta1. The lab has no such definitions.
import { type FieldError, goQuote, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { parseGoUrl } from '../../shared/go/parse-url.ts';
import { dns1035Label, dns1123Subdomain } from '../../shared/names/names.ts';
import { type Errors, immutable } from '../../shared/validation/common-rules.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionNames } from './types.ts';
import { validateConversion } from './validate-conversion.ts';
import { validateLabel, validateVersions } from './validate-versions.ts';
import type { Release } from '../../shared/releases/release.ts';

export function validateDefinition(definition: CustomResourceDefinition, release: Release): readonly FieldError[] {
  const { metadata, spec } = definition;
  const errors: Errors = [];
  for (const field of ['generateName', 'name'] as const) {
    const name = metadata[field] ?? '';
    if (name !== '' && name !== `${spec.names.plural}.${spec.group ?? ''}`)
      errors.push(invalid(`metadata.${field}`, name, 'must be spec.names.plural+"."+spec.group'));
  }
  validateSpec(errors, definition, undefined, release);
  validateRest(errors, definition, undefined);
  return errors;
}

export function validateDefinitionUpdate(
  next: CustomResourceDefinition,
  previous: CustomResourceDefinition,
  release: Release,
): readonly FieldError[] {
  const errors: Errors = [];
  if (next.spec !== previous.spec) validateSpec(errors, next, previous, release);
  // Stored objects depend on these two fields.
  if (isEstablished(previous)) {
    immutable(errors, 'spec.scope', next.spec.scope ?? '', previous.spec.scope);
    immutable(errors, 'spec.names.kind', next.spec.names.kind, previous.spec.names.kind);
  }
  immutable(errors, 'spec.group', next.spec.group ?? '', previous.spec.group);
  immutable(errors, 'spec.names.plural', next.spec.names.plural, previous.spec.names.plural);
  validateRest(errors, next, previous);
  return errors;
}

export function validateDefinitionStatus({ status }: CustomResourceDefinition): readonly FieldError[] {
  const errors: Errors = [];
  validateNames(errors, 'status.acceptedNames', status.acceptedNames ?? {});
  return errors;
}

function isEstablished({ status }: CustomResourceDefinition): boolean {
  return status.conditions?.find(({ type }) => type === 'Established')?.status === 'True';
}

const SCOPES = ['Cluster', 'Namespaced'];

function validateSpec(
  errors: Errors,
  { spec }: CustomResourceDefinition,
  previous: CustomResourceDefinition | undefined,
  release: Release,
): void {
  const { group = '', scope, names } = spec;
  const problems = dns1123Subdomain(group);
  if (group === '') errors.push(required('spec.group'));
  else if (problems.length > 0) errors.push(invalid('spec.group', group, problems.join(',')));
  else if (!group.includes('.')) errors.push(invalid('spec.group', group, 'should be a domain with at least one dot'));
  if (!scope) errors.push(required('spec.scope'));
  else if (!SCOPES.includes(scope)) errors.push(notSupported('spec.scope', scope, SCOPES));
  validateVersions(errors, spec, previous?.spec, release, () => {
    for (const field of ['plural', 'singular', 'kind', 'listKind'] as const)
      if (!names[field]) errors.push(required(`spec.names.${field}`));
    validateNames(errors, 'spec.names', names);
  });
  validateConversion(errors, spec, previous !== undefined && isEstablished(previous) ? previous.spec : undefined);
}

function validateNames(errors: Errors, at: string, names: Partial<CustomResourceDefinitionNames>): void {
  const { plural, singular, kind, listKind, shortNames = [], categories = [] } = names;
  if (plural) validateLabel(errors, `${at}.plural`, plural);
  if (singular) validateLabel(errors, `${at}.singular`, singular);
  for (const [field, name] of Object.entries({ kind, listKind })) {
    const problems = name ? dns1035Label(name.toLowerCase()) : [];
    if (problems.length > 0)
      errors.push(
        invalid(`${at}.${field}`, name, `may have mixed case, but should otherwise match: ${problems.join(',')}`),
      );
  }
  for (const [index, name] of shortNames.entries()) validateLabel(errors, `${at}.shortNames[${index}]`, name);
  if (kind && kind === listKind)
    errors.push(invalid(`${at}.listKind`, listKind, 'kind and listKind may not be the same'));
  for (const [index, name] of categories.entries()) validateLabel(errors, `${at}.categories[${index}]`, name);
}

function validateRest(
  errors: Errors,
  definition: CustomResourceDefinition,
  previous: CustomResourceDefinition | undefined,
): void {
  errors.push(...validateDefinitionStatus(definition));
  validateStoredVersions(errors, definition);
  validateApproval(errors, definition, previous);
  if (definition.spec.preserveUnknownFields === true) {
    const advice =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
    errors.push(invalid('spec.preserveUnknownFields', true, advice));
  }
}

function validateStoredVersions(errors: Errors, { spec, status: { storedVersions } }: CustomResourceDefinition): void {
  const at = 'status.storedVersions';
  if (storedVersions.length === 0) {
    errors.push(invalid(at, null, 'must have at least one stored version'));
    return;
  }
  const left = new Map(storedVersions.map((name, index) => [name, index]));
  for (const { name, storage } of spec.versions ?? []) {
    if (!left.delete(name) && storage)
      errors.push(invalid(at, storedVersions, `must have the storage version ${name}`));
  }
  for (const [name, index] of left) {
    const until = `until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    const rule = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions ${until}`;
    errors.push(invalid(`${at}[${index}]`, name, rule));
  }
}

const APPROVAL = 'api-approved.kubernetes.io';

/** The groups of Kubernetes itself need a link to the review of their API. Models apihelpers.GetAPIApprovalState. */
function validateApproval(
  errors: Errors,
  definition: CustomResourceDefinition,
  previous: CustomResourceDefinition | undefined,
): void {
  if (!/(?:^|\.)(?:k8s|kubernetes)\.io$/.test(definition.spec.group ?? '')) return;
  const state = approvalOf(definition);
  if (state === 'given' || (previous !== undefined && approvalOf(previous) === state)) return;
  const at = `metadata.annotations[${APPROVAL}]`;
  const rule = `protected groups must have approval annotation ${goQuote(APPROVAL)}`;
  const link = ', see https://github.com/kubernetes/enhancements/pull/1111';
  const either = ' with either a URL or a reason starting with "unapproved"';
  errors.push(
    state === 'missing'
      ? required(at, rule + link)
      : invalid(at, definition.metadata.annotations?.[APPROVAL], rule + either + link),
  );
}

function approvalOf({ metadata }: CustomResourceDefinition): 'missing' | 'given' | 'invalid' {
  const text = metadata.annotations?.[APPROVAL] ?? '';
  if (text === '') return 'missing';
  const url = parseGoUrl(text);
  return text.startsWith('unapproved') || (typeof url !== 'string' && url.scheme !== '' && url.host !== '')
    ? 'given'
    : 'invalid';
}
