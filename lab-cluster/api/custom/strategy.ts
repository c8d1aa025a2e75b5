// What a write of a custom object keeps, counts and validates. Models
// apiextensions-apiserver/pkg/registry/customresource.
import type { CustomKind, KindDefinition } from '../kind.ts';
import { type FieldError, goQuote, invalid } from '../shared/errors/field-errors.ts';
import { qualifiedName } from '../shared/names/names.ts';
import { deepEqual } from '../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../shared/object/generation-and-status.ts';
import type { KubeObject } from '../shared/object/object.ts';
import {
  STANDARD_FINALIZERS,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../shared/object/validate-metadata.ts';
import type { Release } from '../shared/releases/release.ts';
import { runRules } from './rules/run-rules.ts';
import { scaleSpecErrors, scaleStatusErrors } from './scale.ts';
import { applyDefaults } from './schema/defaults.ts';
import { validateCustomObject } from './schema/validate-object.ts';

type Fields = Record<string, unknown>;
type Strategy = Pick<
  KindDefinition<KubeObject>,
  | 'setDefaults'
  | 'prepareForCreate'
  | 'prepareForUpdate'
  | 'prepareForStatusUpdate'
  | 'validate'
  | 'validateUpdate'
  | 'validateStatusUpdate'
  | 'warnings'
  | 'validationWarnings'
>;

/** The failures of rules that validation accepted for an object, because the update did not change their values. */
const ratcheted = new WeakMap<KubeObject, readonly string[]>();

/** `kind` is the accepted name. The validation includes the metadata, because its errors decide whether rules run. */
export function strategyOf(kind: string, custom: CustomKind): Strategy {
  const { spec, version, schema } = custom;
  const { status, scale } = version.subresources ?? {};
  const apiVersion = `${spec.group}/${version.name}`;
  const scope = { namespaced: spec.scope === 'Namespaced', plural: spec.names.plural, custom };
  const errorsOf = (
    object: KubeObject,
    previous: KubeObject | undefined,
    part: 'whole' | 'status',
    release: Release,
  ): readonly FieldError[] => {
    const mistyped = typeErrors(object, apiVersion, kind);
    if (mistyped.length > 0) return mistyped;
    const metadata =
      previous === undefined
        ? validateObjectMeta(scope, object.metadata)
        : validateObjectMetaUpdate(object.metadata, previous.metadata);
    const between =
      scale === undefined
        ? []
        : [...(part === 'whole' ? scaleSpecErrors(object, scale) : []), ...scaleStatusErrors(object, scale)];
    const values = validateCustomObject(schema, object, previous, { between, release, ofStatus: part === 'status' });
    const errorsSoFar = metadata.length === 0 ? values : [...metadata, ...values];
    const { errors, warnings } = runRules(schema, object, previous, { errorsSoFar, release });
    if (warnings.length > 0) ratcheted.set(object, warnings);
    return errors.length === 0 ? errorsSoFar : [...errorsSoFar, ...errors];
  };
  return {
    setDefaults: (object) => applyDefaults(schema, object),
    prepareForCreate(object) {
      if (status !== undefined) copyField('status', {}, object);
      beginGeneration(object);
    },
    prepareForUpdate(next, previous) {
      if (status !== undefined) copyField('status', previous, next);
      countGeneration(next, previous, hasOtherContent(next, previous));
    },
    prepareForStatusUpdate(next, previous) {
      for (const field of Object.keys({ ...next, ...previous }))
        if (field !== 'status') copyField(field, previous, next);
    },
    validate: (object, release) => errorsOf(object, undefined, 'whole', release),
    validateUpdate: (next, previous, release) => errorsOf(next, previous, 'whole', release),
    validateStatusUpdate: (next, previous, release) => errorsOf(next, previous, 'status', release),
    warnings: finalizerWarnings,
    validationWarnings: (object) => ratcheted.get(object) ?? [],
  };
}

/** Removes the field if the source does not have it. */
function copyField(field: string, source: object, target: object): void {
  if (Object.hasOwn(source, field)) (target as Fields)[field] = (source as Fields)[field];
  else if (field in target) delete (target as Fields)[field];
}

/** Every field but the metadata counts for the generation. */
function hasOtherContent(next: object, previous: object): boolean {
  const [one, other] = [next as Fields, previous as Fields];
  for (const field in one) if (field !== 'metadata' && !deepEqual(one[field], other[field])) return true;
  for (const field in other) if (!Object.hasOwn(one, field)) return true;
  return false;
}

function typeErrors(object: KubeObject, apiVersion: string, kind: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (object.kind !== kind) errors.push(invalid('kind', object.kind, `must be ${kind}`));
  if (object.apiVersion !== apiVersion)
    errors.push(invalid('apiVersion', object.apiVersion ?? '', `must be ${apiVersion}`));
  return errors;
}

/** Built-in kinds reject such names. */
function finalizerWarnings({ metadata }: KubeObject, previous: KubeObject | undefined): readonly string[] {
  if (metadata.finalizers === undefined) return [];
  const known = new Set(previous?.metadata.finalizers);
  const added = new Set(metadata.finalizers.filter((name) => !known.has(name)));
  return [...added].sort().flatMap((name) => {
    const advice = `prefer a domain-qualified finalizer name${name.includes('.') ? ' including a path (/)' : ''}`;
    const isQualified = name.includes('/') || STANDARD_FINALIZERS.includes(name);
    const problems = [
      ...qualifiedName(name),
      ...(isQualified ? [] : [`${advice} to avoid accidental conflicts with other finalizer writers`]),
    ];
    return problems.map((problem) => `metadata.finalizers: ${goQuote(name)}: ${problem}`);
  });
}
