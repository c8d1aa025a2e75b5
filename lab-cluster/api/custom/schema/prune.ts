// Removes the fields that a schema does not know, and the nulls that it does not allow.
// Models apiextensions-apiserver/pkg/apiserver/schema/pruning and defaulting/prunenulls.go.
import type { Path } from '../../shared/schema/field-path.ts';
import { isResourceField, type SchemaNode } from './schema-node.ts';

export interface UnknownField {
  readonly path: Path;
  /** The fields of the schema that the object around it does not have. */
  readonly unused: () => readonly string[];
}

export interface Pruned {
  readonly unknown: readonly UnknownField[];
  readonly hadNulls: boolean;
}

interface Walk extends Pruned {
  readonly unknown: UnknownField[];
  hadNulls: boolean;
  readonly path: (string | number)[];
  readonly removes: boolean;
}

type Fields = Record<string, unknown>;

/** Changes `value` only with `removes`. A resource keeps its `apiVersion`, `kind` and `metadata`. */
export function prune(
  node: SchemaNode,
  value: unknown,
  options: { readonly removes: boolean; readonly isResource: boolean },
): Pruned {
  const walk: Walk = { unknown: [], hadNulls: false, path: [], removes: options.removes };
  if (typeof value === 'object' && value !== null) {
    if (Array.isArray(value)) pruneValue(walk, node, value, false);
    else pruneFields(walk, node, value as Fields, node.keepsUnknown, options.isResource);
  }
  return walk;
}

/** The items of a list that keeps unknown fields inherit this, which `inherited` says. */
function pruneValue(walk: Walk, node: SchemaNode | undefined, value: object, inherited: boolean): void {
  const keeps = inherited || node?.keepsUnknown === true;
  if (keeps && node === undefined) return;
  if (!Array.isArray(value)) return pruneFields(walk, node, value as Fields, keeps, node?.isEmbedded === true);
  for (let index = 0; index < value.length; index++) {
    const item: unknown = value[index];
    if (typeof item !== 'object' || item === null) continue;
    walk.path.push(index);
    pruneValue(walk, node?.items, item, keeps);
    walk.path.pop();
  }
}

function pruneFields(
  walk: Walk,
  node: SchemaNode | undefined,
  fields: Fields,
  keeps: boolean,
  isResource: boolean,
): void {
  for (const key in fields) {
    const value = fields[key];
    const child = node?.field(key);
    if (value === null && child !== undefined) {
      if (child.isNullable || child.defaultValue !== undefined) continue;
      walk.hadNulls = true;
      if (walk.removes) delete fields[key];
    } else if (value === undefined || (isResource && isResourceField(key))) continue;
    else if (child === undefined && node?.isMap !== true) {
      if (keeps) continue;
      const unused = (): readonly string[] =>
        [...(node?.properties?.keys() ?? [])].filter((name) => !Object.hasOwn(fields, name));
      walk.unknown.push({ path: [...walk.path, key], unused });
      if (walk.removes) delete fields[key];
    } else if (typeof value === 'object' && value !== null) {
      walk.path.push(key);
      pruneValue(walk, child, value, false);
      walk.path.pop();
    }
  }
}
