// Reads, validates and sets the fields that a definition names for the scale subresource.
// Models apiextensions-apiserver/pkg/registry/customresource: scaleFromCustomResource, ValidateScaleSpec and
// ValidateScaleStatus.
import type { CustomResourceSubresources } from '../apiextensions/custom-resource-definition/types.ts';
import { type FieldError, invalid } from '../shared/errors/field-errors.ts';
import { plainText, typeName } from '../shared/go/go-values.ts';
import { isPlainObject } from '../shared/object/plain-object.ts';

export type ScalePaths = NonNullable<CustomResourceSubresources['scale']>;

/** A field that is absent has neither a value nor a problem. */
interface Found<T> {
  readonly value?: T;
  readonly problem?: string;
}

const MAX_REPLICAS = 2_147_483_647;

export function fieldsOfPath(path: string): readonly string[] {
  return path.replace(/^\./, '').split('.');
}

export function replicasAt(object: object, path: string): Found<number> {
  return typedAt(object, path, 'int64');
}

export function selectorAt(object: object, path: string | undefined): Found<string> {
  return path === undefined || path === '' ? {} : typedAt(object, path, 'string');
}

/** Models NestedInt64 and NestedString of apimachinery's unstructured objects. */
function typedAt<T>(object: object, path: string, type: 'int64' | 'string'): Found<T> {
  const fields = fieldsOfPath(path);
  const mismatch = (depth: number, found: unknown, expected: string): Found<T> => ({
    problem: `.${fields.slice(0, depth).join('.')} accessor error: ${plainText(found)} is of the type ${typeName(found)}, expected ${expected}`,
  });
  let value: unknown = object;
  for (const [at, field] of fields.entries()) {
    if (value === null) return {};
    if (!isPlainObject(value)) return mismatch(at + 1, value, 'map[string]interface{}');
    value = Object.hasOwn(value, field) ? value[field] : undefined;
    if (value === undefined) return {};
  }
  return typeName(value) === type ? { value: value as T } : mismatch(fields.length, value, type);
}

/** Returns a copy that shares all other parts. */
export function withReplicas(object: unknown, fields: readonly string[], replicas: number): unknown {
  const [field, ...rest] = fields;
  if (field === undefined) return replicas;
  const parent = isPlainObject(object) ? object : {};
  return { ...parent, [field]: withReplicas(Object.hasOwn(parent, field) ? parent[field] : undefined, rest, replicas) };
}

export function scaleSpecErrors(object: object, { specReplicasPath }: ScalePaths): readonly FieldError[] {
  return replicasErrors(object, specReplicasPath);
}

export function scaleStatusErrors(
  object: object,
  { statusReplicasPath, labelSelectorPath }: ScalePaths,
): readonly FieldError[] {
  const { problem } = selectorAt(object, labelSelectorPath);
  const errors = replicasErrors(object, statusReplicasPath);
  return problem === undefined ? errors : [...errors, invalid(labelSelectorPath ?? '', '', problem)];
}

function replicasErrors(object: object, path: string): readonly FieldError[] {
  const { value = 0, problem } = replicasAt(object, path);
  if (problem !== undefined) return [invalid(path, value, problem)];
  if (value < 0) return [invalid(path, value, 'should be a non-negative integer')];
  return value > MAX_REPLICAS ? [invalid(path, value, `should be less than or equal to ${MAX_REPLICAS}`)] : [];
}
