// Reads and checks the query parameters of requests: the options of list, create, update and delete.
// Models apimachinery/pkg/apis/meta/v1/validation and internalversion/validation.
import { labelMessageIn } from '../../../api/shared/errors/release-wording.ts';
import { badRequest, invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import {
  forbidden,
  goQuote,
  notSupported,
  required,
  type FieldError,
} from '../../../api/shared/errors/field-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import { BASE_RELEASE, type Release } from '../../../api/shared/releases/release.ts';
import { parseLabelSelector } from '../../../api/shared/selectors/label-selector-text.ts';
import { type FieldRequirement, type Requirement, parseFieldSelector } from '../../../api/shared/selectors/selector.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { parseIntProblem } from '../../../api/shared/go/parse-int.ts';
import { checkManagerName } from '../fields/manager-name.ts';

type Query = ApiRequest['query'];

const NO_TEXTS: readonly string[] = [];
/** The version of options that name none. */
export const META_VERSION = 'meta.k8s.io/v1';

export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

export interface WriteQuery {
  readonly dryRun: boolean;
  readonly fieldValidation: FieldValidation;
  /** Empty if the name comes from the user agent. */
  readonly fieldManager: string;
  /** For an apply: whether to take fields from their present owners. */
  readonly force: boolean;
}

export interface ListQuery {
  readonly labels: readonly Requirement[];
  readonly fields: readonly FieldRequirement[];
  /** Undefined for the newest version, 0 for any version in the cache. */
  readonly resourceVersion: number | undefined;
  readonly match: 'Exact' | 'NotOlderThan' | undefined;
  readonly limit: number;
  readonly continueToken: string;
  readonly timeoutSeconds: number | undefined;
  readonly bookmarks: boolean;
  readonly sendInitialEvents: boolean | undefined;
}

/**
 * Returns the first value of a parameter. Values that are no text do not count. Models Convert_Slice_string_To_string.
 */
export function queryText(query: Query, name: string): string {
  return query === undefined ? '' : (queryTexts(query, name)[0] ?? '');
}

/** Returns all values of a parameter, for options that are lists. */
export function queryTexts(query: Query, name: string): readonly string[] {
  if (query === undefined) return NO_TEXTS;
  const value: unknown = Object.hasOwn(query, name) ? query[name] : undefined;
  if (typeof value === 'string') return [value];
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : NO_TEXTS;
}

type WriteOptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions';

/** The options of a request without a query. Components write without one. */
const DEFAULTS: WriteQuery = { dryRun: false, fieldValidation: 'Warn', fieldManager: '', force: false };

/** `isApply`: the patch is a server-side apply, which must name its field manager. */
export function parseWriteQuery(query: Query, optionsKind: WriteOptionsKind, isApply = false): Result<WriteQuery> {
  if (query === undefined && !isApply) return { ok: true, value: DEFAULTS };
  const fieldManager = queryText(query, 'fieldManager');
  const errors: FieldError[] = [];
  if (isApply && fieldManager === '') errors.push(required('fieldManager', 'is required for apply patch'));
  if (optionsKind === 'PatchOptions' && !isApply && hasQuery(query, 'force'))
    errors.push(forbidden('force', 'may not be specified for non-apply patch'));
  errors.push(...checkManagerName(fieldManager));
  const dryRun = queryTexts(query, 'dryRun');
  const fieldValidation = queryText(query, 'fieldValidation');
  if (dryRun.some((one) => one !== 'All')) errors.push(notSupported('dryRun', dryRun, ['All']));
  if (!['', 'Strict', 'Warn', 'Ignore'].includes(fieldValidation)) {
    errors.push(notSupported('fieldValidation', fieldValidation, ['', 'Ignore', 'Strict', 'Warn']));
  }
  if (errors.length > 0) return { ok: false, status: invalidOptions(optionsKind, errors) };
  const level = fieldValidation === '' ? 'Warn' : (fieldValidation as FieldValidation);
  return {
    ok: true,
    value: { dryRun: dryRun.length > 0, fieldValidation: level, fieldManager, force: isSet(query, 'force') },
  };
}

/**
 * The options of a list, a watch or a deletecollection. Errors come in upstream's order: syntax, rules, labels,
 * versions.
 */
export function parseListQuery(kind: Kind, query: Query, watch: boolean, release = BASE_RELEASE): Result<ListQuery> {
  // Upstream parses numbers before selectors, because it first converts the query to the options of a version.
  const timeout = wholeNumber(query, 'timeoutSeconds');
  if (!timeout.ok) return timeout;
  const limit = wholeNumber(query, 'limit');
  if (!limit.ok) return limit;
  const labels = parseLabelSelector(queryText(query, 'labelSelector'));
  if (!labels.ok) return { ok: false, status: badRequest(labelMessageIn(release, labels.problem)) };
  const fields = parseFieldSelector(queryText(query, 'fieldSelector'));
  if (!fields.ok) return { ok: false, status: badRequest(fields.problem) };
  const errors = watch ? checkWatchQuery(query) : checkListQuery(query);
  if (errors.length > 0) return { ok: false, status: invalidOptions('ListOptions', errors) };
  const unknown = fields.value.find((requirement) => !isSelectable(kind, requirement.field, release));
  if (unknown !== undefined) return { ok: false, status: badRequest(unknownField(kind, unknown.field)) };
  const version = parseVersion(queryText(query, 'resourceVersion'));
  if (!version.ok)
    return {
      ok: false,
      status: watch ? versionFailure(version.problem) : badRequest(`invalid resource version: ${version.problem}`),
    };
  const value: ListQuery = {
    labels: labels.value,
    fields: fields.value,
    resourceVersion: version.value,
    match: (queryText(query, 'resourceVersionMatch') as ListQuery['match'] | '' | undefined) || undefined,
    limit: Math.max(0, limit.value ?? 0),
    continueToken: queryText(query, 'continue'),
    timeoutSeconds: timeout.value !== undefined && timeout.value > 0 ? Math.min(timeout.value, 1e9) : undefined,
    bookmarks: isSet(query, 'allowWatchBookmarks'),
    sendInitialEvents: hasQuery(query, 'sendInitialEvents') ? isSet(query, 'sendInitialEvents') : undefined,
  };
  return { ok: true, value };
}

/** A get has only this option. */
export function parseGetVersion(query: Query): Result<number | undefined> {
  const version = parseVersion(queryText(query, 'resourceVersion'));
  return version.ok ? version : { ok: false, status: versionFailure(version.problem) };
}

export function invalidOptions(optionsKind: string, errors: readonly FieldError[]): Status {
  return invalidStatus({ group: 'meta.k8s.io', kind: optionsKind }, '', errors);
}

export function hasQuery(query: Query, name: string): boolean {
  return queryTexts(query, name).length > 0;
}

/** A parameter without a value counts as true. Models Convert_Slice_string_To_bool. */
export function isSet(query: Query, name: string): boolean {
  if (!hasQuery(query, name)) return false;
  const text = queryText(query, name);
  return text !== '0' && text.toLowerCase() !== 'false';
}

export function wholeNumber(query: Query, name: string): Result<number | undefined> {
  if (!hasQuery(query, name)) return { ok: true, value: undefined };
  const text = queryText(query, name);
  const problem = parseIntProblem(text);
  return problem === undefined ? { ok: true, value: Number(text) } : { ok: false, status: badRequest(problem) };
}

const MATCH = 'resourceVersionMatch';
const NOT_OLDER = 'NotOlderThan';

function checkListQuery(query: Query): readonly FieldError[] {
  const match = queryText(query, MATCH);
  const version = queryText(query, 'resourceVersion');
  const errors: FieldError[] = [];
  if (match !== '') {
    if (version === '')
      errors.push(forbidden(MATCH, 'resourceVersionMatch is forbidden unless resourceVersion is provided'));
    if (queryText(query, 'continue') !== '')
      errors.push(forbidden(MATCH, 'resourceVersionMatch is forbidden when continue is provided'));
    if (match !== 'Exact' && match !== NOT_OLDER) errors.push(notSupported(MATCH, match, ['Exact', NOT_OLDER, '']));
    if (match === 'Exact' && version === '0') {
      errors.push(forbidden(MATCH, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'));
    }
  }
  if (hasQuery(query, 'sendInitialEvents'))
    errors.push(forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return errors;
}

function checkWatchQuery(query: Query): readonly FieldError[] {
  const match = queryText(query, MATCH);
  const initial = hasQuery(query, 'sendInitialEvents');
  const errors: FieldError[] = [];
  if (initial && match !== NOT_OLDER) {
    errors.push(forbidden(MATCH, 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'));
  }
  if (match === '') return errors;
  if (!initial)
    errors.push(forbidden(MATCH, 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'));
  if (match !== NOT_OLDER) errors.push(notSupported(MATCH, match, [NOT_OLDER]));
  if (queryText(query, 'continue') !== '')
    errors.push(forbidden(MATCH, 'resourceVersionMatch is forbidden when continue is provided'));
  return errors;
}

function parseVersion(
  text: string,
): { readonly ok: true; readonly value: number | undefined } | { readonly ok: false; readonly problem: string } {
  if (text === '') return { ok: true, value: undefined };
  const why = !/^\d+$/.test(text)
    ? 'invalid syntax'
    : BigInt(text) !== BigInt.asUintN(64, BigInt(text))
      ? 'value out of range'
      : '';
  if (why === '') return { ok: true, value: Number(text) };
  return {
    ok: false,
    problem: `resourceVersion: Invalid value: ${goQuote(text)}: strconv.ParseUint: parsing ${goQuote(text)}: ${why}`,
  };
}

/** For watches and gets, upstream answers an invalid version with an internal error. */
function versionFailure(message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}

function isSelectable(kind: Kind, field: string, release: Release): boolean {
  if (kind.collection === 'resourceslices' && field === 'spec.pool.name') return release.has('SlicesSelectableByPool');
  return isMetadataField(kind, field) || selectableNames(kind).has(field);
}

/** Cluster-scoped kinds that define their own fields do not have this field. */
function isMetadataField(kind: Kind, field: string): boolean {
  if (field === 'metadata.name') return true;
  return field === 'metadata.namespace' && (kind.namespaced || kind.selectableFields === undefined);
}

const selectable = new WeakMap<Kind, ReadonlySet<string>>();

/** A kind defines its fields by a function of an object, which also works for an empty one. */
function selectableNames(kind: Kind): ReadonlySet<string> {
  let names = selectable.get(kind);
  if (names === undefined) {
    const blank = {
      apiVersion: kind.apiVersion,
      kind: kind.kind,
      metadata: {},
      spec: {},
      status: {},
      involvedObject: {},
    };
    names = new Set(Object.keys(kind.selectableFields?.(blank as never) ?? {}));
    selectable.set(kind, names);
  }
  return names;
}

/** Kinds that register a conversion of field labels have another message than all others. */
function unknownField(kind: Kind, field: string): string {
  if (kind.collection === 'resourceslices')
    return `field label not supported for ${kind.apiVersion}, Kind=${kind.kind}: ${field}`;
  if (kind.collection === 'jobs') return `field label ${goQuote(field)} not supported for Job`;
  if (kind.selectableFields === undefined)
    return `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`;
  return `field label not supported: ${field}`;
}
