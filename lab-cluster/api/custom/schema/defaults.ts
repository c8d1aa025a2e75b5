// Fills in the defaults of a schema. Models apiextensions-apiserver/pkg/apiserver/schema/defaulting.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { cloneValue } from '../../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { dropMalformed, malformedField, metadataProblems, type Resource, resourcesIn } from './embedded.ts';
import { prune } from './prune.ts';
import { nodeOf, type SchemaNode } from './schema-node.ts';

/**
 * Defaults inside defaults can multiply without limit. An object with more characters of defaults than this is too
 * large for etcd anyway, so it gets no further ones.
 */
const MAX_ADDED_LENGTH = 4 * 1024 * 1024;

interface Walk {
  readonly fills: boolean;
  addedLength: number;
}

type Container = Record<string | number, unknown>;

/** Changes `object`, so callers must pass their own copy. */
export function applyDefaults(schema: JSONSchemaProps, object: object): void {
  fill({ fills: true, addedLength: 0 }, nodeOf(schema), object);
}

/**
 * The object as a read from etcd gives it: pruned and defaulted by today's schema. Returns `stored` itself if nothing
 * changes.
 */
export function asRead<T extends KubeObject>(schema: JSONSchemaProps, stored: T): T {
  const node = nodeOf(schema);
  if (isSettled(node, stored)) return stored;
  const object = cloneValue(stored);
  prune(node, object, { removes: true, isResource: true });
  for (const resource of resourcesIn(node, object, '')) dropMalformed(resource);
  applyDefaults(schema, object);
  return object;
}

function isSettled(node: SchemaNode, object: object): boolean {
  const { unknown, hadNulls } = prune(node, object, { removes: false, isResource: true });
  const walk: Walk = { fills: false, addedLength: 0 };
  fill(walk, node, object);
  if (unknown.length > 0 || hadNulls || walk.addedLength > 0) return false;
  const isValid = (resource: Resource): boolean =>
    resource.fields['metadata'] !== null &&
    metadataProblems(resource, { prune: false }).length === 0 &&
    !malformedField(resource);
  return !node.hasEmbedded || resourcesIn(node, object, '').every(isValid);
}

function fill(walk: Walk, node: SchemaNode, value: unknown): void {
  if (!node.hasDefaultsBelow || typeof value !== 'object' || value === null) return;
  const container = value as Container;
  if (Array.isArray(value)) {
    if (node.items !== undefined)
      for (let index = 0; index < value.length; index++) fillPart(walk, node.items, container, index);
    return;
  }
  for (const [name, child] of node.defaulted)
    if (container[name] === undefined || !Object.hasOwn(container, name)) setDefault(walk, child, container, name);
  for (const key in container) {
    const child = typeof container[key] === 'object' ? node.field(key) : undefined;
    if (child !== undefined) fillPart(walk, child, container, key);
  }
}

/** A null that the schema does not allow counts as absent. */
function fillPart(walk: Walk, node: SchemaNode, container: Container, key: string | number): void {
  if (container[key] === null && !node.isNullable && node.defaultValue !== undefined)
    setDefault(walk, node, container, key);
  fill(walk, node, container[key]);
}

function setDefault(walk: Walk, node: SchemaNode, container: Container, key: string | number): void {
  if (walk.addedLength > MAX_ADDED_LENGTH) return;
  walk.addedLength += node.defaultLength + (typeof key === 'string' ? key.length : 0);
  if (walk.fills) container[key] = cloneValue(node.defaultValue);
}
