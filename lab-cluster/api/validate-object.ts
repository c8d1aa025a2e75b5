// Decodes and validates objects without a server: types, defaults, rules. API server and editor both use these
// functions, so their results always agree.
import { coerceObject } from './custom/schema/coerce.ts';
import { claimedSchema } from './custom/versions.ts';
import type { Kind } from './kind.ts';
import { deprecationOf, warningsOf } from './object-warnings.ts';
import { prepareForCreate } from './prepare-object.ts';
import { append } from './shared/append.ts';
import type { FieldError } from './shared/errors/field-errors.ts';
import { errorsIn } from './shared/errors/release-wording.ts';
import {
  changesLast,
  type MetadataCheck,
  namesFinalizers,
  repeatsChecksForStatus,
  repeatsRules,
  updateChecksOf,
  skipsFirstCheck,
} from './shared/object/metadata-update-checks.ts';
import type { KubeObject } from './shared/object/object.ts';
import {
  validateCommonMeta,
  validateFinalizerNames,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from './shared/object/validate-metadata.ts';
import type { Release } from './shared/releases/release.ts';
import { conformShape, decodeProblem, type ShapeReader } from './shared/schema/schema.ts';
import { withZeroValues } from './shared/schema/zero-values.ts';

export interface ConformedObject {
  readonly object: KubeObject;
  /**
   * For example `unknown field "spec.foo"`, in document order. The request's fieldValidation decides if it is an error
   * or a warning.
   */
  readonly unknown: readonly string[];
}

export type ConformResult =
  { readonly ok: true; readonly value: ConformedObject } | { readonly ok: false; readonly problem: string };

/**
 * Converts a decoded value to an object of this kind, or returns the decoder's error. Changes `value`, so callers must
 * pass their own copy.
 */
export function conformToKind(
  kind: Kind,
  value: Readonly<Record<string, unknown>>,
  release: Release,
  reader?: ShapeReader,
): ConformResult {
  const problems =
    kind.custom === undefined
      ? conformShape(kind, value, release, reader)
      : coerceObject(claimedSchema(kind, kind.custom, value), value);
  const broken = decodeProblem(problems);
  if (broken !== undefined) return { ok: false, problem: broken.message };
  return {
    ok: true,
    value: { object: value as unknown as KubeObject, unknown: problems.map((problem) => problem.message) },
  };
}

/** The errors of a new object, and the warnings that it would cause without errors. */
export interface CheckResult {
  readonly errors: readonly FieldError[];
  readonly warnings: readonly string[];
}

/** Changes `object`, so callers must pass their own copy. */
export function checkCreate(kind: Kind, object: KubeObject, release: Release): CheckResult {
  kind.setDefaults?.(object, release);
  const errors = kind.beginWrite?.(object, undefined, release) ?? [];
  const arrival = kind.arrivalWarnings?.(object, release) ?? [];
  prepareForCreate(kind, object, release);
  return {
    errors: withZeroValues(kind, errors.length > 0 ? errors : validateCreate(kind, object, release)),
    warnings: [...deprecationOf(kind), ...arrival, ...warningsOf(kind, object, undefined, undefined, release)],
  };
}

/** All errors of a new object with defaults. Errors in metadata come first. */
export function validateCreate(kind: Kind, object: KubeObject, release: Release): readonly FieldError[] {
  const own = kind.validate?.(object, release) ?? [];
  // If the kind's own validation skips metadata, the generic part checks it, and only if there are no other errors.
  if (kind.custom !== undefined || (kind.checksMetadata === false && own.length > 0))
    return errorsIn(release, kind.resource, own);
  const errors = validateObjectMeta(kind, object.metadata, release);
  return errorsIn(release, kind.resource, own.length === 0 ? errors : [...errors, ...own]);
}

/** All errors of an object with defaults that replaces `previous`. */
export function validateUpdate(
  kind: Kind,
  next: KubeObject,
  previous: KubeObject,
  release: Release,
): readonly FieldError[] {
  const all = kind.validateUpdate?.(next, previous, release) ?? kind.validate?.(next, release) ?? [];
  const common = validateCommonMeta(next.metadata, previous.metadata);
  if (kind.custom !== undefined) return errorsIn(release, kind.resource, [...common, ...all]);
  const checks = updateChecksOf(kind);
  // Without any error and with unchanged finalizers, the repeated checks below cannot find one.
  const { generateName, finalizers } = previous.metadata;
  const isSame = next.metadata.generateName === generateName && next.metadata.finalizers === finalizers;
  if (all.length + common.length === 0 && isSame) return all;
  const errors = [...common];
  const isCreate = (check: MetadataCheck): boolean => check.endsWith('create');
  // Upstream validates an update partly with the rules for new objects. Their errors are reported at that step, the
  // others with the update.
  const ofCreate =
    checks.some(isCreate) && all.length > 0 ? split(kind.validate?.(next, release) ?? [], all).shared : [];
  const ofCreates = checks.filter(isCreate).flatMap(() => ofCreate);
  const ofUpdate = repeatsRules(kind) ? all : split(all, ofCreates).rest;
  const isLast = changesLast(kind) || !checks.some((check) => !isCreate(check));
  for (const [index, check] of checks.entries()) {
    if (index === 0 && skipsFirstCheck(kind, release)) continue;
    append(errors, metadataErrors(kind, check, next, previous));
    if (!isCreate(check)) append(errors, isLast ? [] : ofUpdate);
    else if (index === 0 || !repeatsRules(kind)) append(errors, ofCreate);
  }
  return errorsIn(release, kind.resource, isLast ? [...errors, ...ofUpdate] : errors);
}

/** Splits the errors into those that `some` has too, each as often as there, and the rest. */
function split(
  errors: readonly FieldError[],
  some: readonly FieldError[],
): Readonly<Record<'shared' | 'rest', readonly FieldError[]>> {
  const left = new Map<string, number>();
  for (const text of some.map((error) => JSON.stringify(error))) left.set(text, (left.get(text) ?? 0) + 1);
  const shared: FieldError[] = [];
  const rest: FieldError[] = [];
  for (const error of errors) {
    const text = JSON.stringify(error);
    const count = left.get(text) ?? 0;
    left.set(text, count - 1);
    (count > 0 ? shared : rest).push(error);
  }
  return { shared, rest };
}

function metadataErrors(
  kind: Kind,
  check: MetadataCheck,
  next: KubeObject,
  previous: KubeObject,
): readonly FieldError[] {
  switch (check) {
    case 'create':
    case 'generic create':
      return validateObjectMeta(kind, next.metadata);
    case 'update':
      return [...validateObjectMetaUpdate(next.metadata, previous.metadata), ...validateFinalizerNames(next.metadata)];
    case 'generic update':
      return validateObjectMetaUpdate(next.metadata, previous.metadata);
  }
}

/** All errors of an update of the status. */
export function validateStatusUpdate(
  kind: Kind,
  next: KubeObject,
  previous: KubeObject,
  release: Release,
): readonly FieldError[] {
  if (kind.validateStatusUpdate === undefined) return validateUpdate(kind, next, previous, release);
  const own = kind.validateStatusUpdate(next, previous, release);
  const isCheckedOnce = kind.custom !== undefined || !repeatsChecksForStatus(kind);
  const all = isCheckedOnce
    ? [...validateCommonMeta(next.metadata, previous.metadata), ...own]
    : afterMetadata(kind, next, previous, own);
  return errorsIn(release, kind.resource, all);
}

/** All errors of an update through another subresource. */
export function validateSubresource(
  kind: Kind,
  subresource: string,
  next: KubeObject,
  previous: KubeObject,
  release: Release,
): readonly FieldError[] {
  const rules = kind.subresourceRules?.[subresource];
  return rules === undefined
    ? validateUpdate(kind, next, previous, release)
    : errorsIn(release, kind.resource, afterMetadata(kind, next, previous, rules.validate(next, previous, release)));
}

function afterMetadata(
  kind: Kind,
  next: KubeObject,
  previous: KubeObject,
  own: readonly FieldError[],
): readonly FieldError[] {
  // Upstream checks metadata in the generic part and again in each kind's own validation, so each error has several
  // causes.
  const common = validateCommonMeta(next.metadata, previous.metadata);
  const again = common.length > 0 && kind.checksMetadata !== false;
  const named =
    namesFinalizers(kind) && next.metadata.finalizers !== previous.metadata.finalizers
      ? validateFinalizerNames(next.metadata)
      : [];
  const errors =
    again || named.length > 0
      ? [...common, ...validateObjectMetaUpdate(next.metadata, previous.metadata), ...named]
      : common;
  return own.length === 0 ? errors : errors.length === 0 ? own : [...errors, ...own];
}
