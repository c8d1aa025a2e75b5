// Objects with a kind of their own inside a custom resource: `x-kubernetes-embedded-resource`.
// Models apiextensions-apiserver/pkg/apiserver/schema/objectmeta.
import { append } from '../../shared/append.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { dns1035Label } from '../../shared/names/names.ts';
import type { ObjectMeta } from '../../shared/object/object.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';
import { validateEmbeddedMeta } from '../../shared/object/validate-metadata.ts';
import type { Path } from '../../shared/schema/field-path.ts';
import { decodeProblem, type ShapeProblem, walkShape } from '../../shared/schema/schema.ts';
import { structOf } from '../../shared/schema/schema-types.ts';
import type { SchemaNode } from './schema-node.ts';

export interface Resource {
  readonly fields: Record<string, unknown>;
  readonly path: Path;
  /** The path in errors, where the keys of maps are in brackets. Empty for the root. */
  readonly at: string;
}

/** The embedded resources in `value`, outer ones first. */
export function resourcesIn(root: SchemaNode, rootValue: unknown, rootAt: string): readonly Resource[] {
  const found: Resource[] = [];
  const visit = (node: SchemaNode | undefined, value: unknown, path: Path, at: string): void => {
    if (node?.hasEmbedded !== true) return;
    if (Array.isArray(value))
      for (const [index, item] of value.entries()) visit(node.items, item, [...path, index], `${at}[${index}]`);
    if (!isPlainObject(value)) return;
    if (node.isEmbedded) found.push({ fields: value, path, at });
    for (const key in value) {
      const child = node.field(key);
      if (child?.hasEmbedded === true) visit(child, value[key], [...path, key], fieldPath(node, at, key));
    }
  };
  visit(root, rootValue, [], rootAt);
  return found;
}

export function fieldPath(node: SchemaNode, at: string, key: string): string {
  return node.properties?.has(key) === true ? childOf(at, key) : `${at}[${key}]`;
}

function childOf(at: string, name: string): string {
  return at === '' ? name : `${at}.${name}`;
}

/** What Go's decoder finds in the metadata. With `prune` it also normalises the metadata. */
export function metadataProblems(
  { fields, path, at }: Resource,
  options: { readonly prune: boolean },
): readonly ShapeProblem[] {
  if (fields['metadata'] === null && options.prune) fields['metadata'] = {};
  const problems = walkShape(structOf('ObjectMeta'), fields['metadata'] ?? {}, options);
  return problems.map((problem) => {
    const field = childOf(at, problem.field === '' ? 'metadata' : `metadata.${problem.field}`);
    const message = problem.what === 'unknown' ? `unknown field "${field}"` : problem.message;
    return { ...problem, path: [...path, 'metadata', ...problem.path], field, message };
  });
}

/** The first of the three fields of a resource that has the wrong type, with the position of the wrong value. */
export function malformedField(resource: Resource): { readonly error: FieldError; readonly path: Path } | undefined {
  const { fields, path, at } = resource;
  for (const name of ['apiVersion', 'kind']) {
    const value = fields[name];
    if (value !== undefined && typeof value !== 'string')
      return { error: invalid(childOf(at, name), sortedValue(value), 'must be a string'), path: [...path, name] };
  }
  const problem = decodeProblem(metadataProblems(resource, { prune: false }));
  return (
    problem && {
      error: invalid(childOf(at, 'metadata'), sortedValue(fields['metadata']), problem.message),
      path: problem.path,
    }
  );
}

/** For stored objects, whose schema may have been looser when they were written. */
export function dropMalformed(resource: Resource): void {
  const { fields, path } = resource;
  for (const name of ['apiVersion', 'kind']) if (typeof fields[name] !== 'string') delete fields[name];
  const { metadata } = fields;
  if (metadata === null) fields['metadata'] = {};
  if (!isPlainObject(metadata)) return;
  for (const problem of metadataProblems(resource, { prune: true }))
    if (problem.what !== 'unknown') delete (metadata as Resource['fields'])[problem.path[path.length + 1] as string];
}

export function validateResource(errors: FieldError[], resource: Resource): void {
  const { fields, at } = resource;
  for (const name of ['apiVersion', 'kind']) {
    const value = fields[name];
    const problem = typeof value === 'string' ? nameProblem(name, value) : 'must be a string';
    if (value === undefined) errors.push(required(childOf(at, name)));
    else if (problem !== undefined) errors.push(invalid(childOf(at, name), sortedValue(value), problem));
  }
  const { metadata } = fields;
  if (metadata === undefined || metadata === null) return;
  const broken = decodeProblem(metadataProblems(resource, { prune: false }));
  if (broken !== undefined) errors.push(invalid(childOf(at, 'metadata'), sortedValue(metadata), broken.message));
  else {
    const normal = { ...resource, fields: { metadata: sortedValue(metadata) } };
    metadataProblems(normal, { prune: true });
    const own = validateEmbeddedMeta(normal.fields.metadata as Partial<ObjectMeta>);
    append(
      errors,
      own.map((error) => ({ ...error, field: childOf(at, error.field) })),
    );
  }
}

function nameProblem(name: string, value: string): string | undefined {
  if (value === '') return 'must not be empty';
  if (name === 'apiVersion')
    return value.split('/').length > 2 ? `unexpected GroupVersion string: ${value}` : undefined;
  const problems = dns1035Label(value.toLowerCase());
  return problems.length === 0 ? undefined : `may have mixed case, but should otherwise match: ${problems.join(',')}`;
}
