// Decodes nodes into typed values as Go's JSON decoder does, with its errors, and remembers where each entry was
// written.
import { fail } from '../failure.ts';
import { isNull, type Node, type Spot, valueOf } from '../tree/nodes.ts';

export interface Struct {
  /** Go's name, for errors. */
  readonly name: string;
  readonly fields: Readonly<Record<string, Shape>>;
}

/** A list has the shape of its items. `pairs` is a map of texts. A `node` is left as it is. */
export type Shape = 'string' | 'bool' | 'int64' | 'pairs' | 'node' | readonly [Shape] | Struct;

export function struct(name: string, texts: string, others: Struct['fields'] = {}): Struct {
  return {
    name,
    fields: { ...Object.fromEntries(texts.split(' ').flatMap((key) => (key ? [[key, 'string']] : []))), ...others },
  };
}

const spots = new WeakMap<object, ReadonlyMap<string | number | undefined, Spot>>();

/** Where a decoded value, or one of its fields or items, was written. */
export function spotOf(owner: object, key?: string | number): Spot {
  const known = spots.get(owner);
  const spot = known?.get(key) ?? known?.get(undefined);
  if (spot === undefined) throw new Error('The value was not decoded from a file.');
  return spot;
}

/** The items of a decoded list, each with its spot. */
export function placed<T>(list: readonly T[] | undefined): readonly (readonly [T, Spot])[] {
  return list?.map((item, index) => [item, spotOf(list, index)] as const) ?? [];
}

/**
 * A kustomization is strict. The configuration of a plugin is lenient: it may have unknown fields, and numbers for
 * texts.
 */
export function decode<T>(node: Node, shape: Shape, mode: 'strict' | 'lenient'): T {
  return decoded(node, shape, { mode, owner: '', path: '' }) as T;
}

interface Where {
  readonly mode: 'strict' | 'lenient';
  readonly owner: string;
  readonly path: string;
}

function decoded(node: Node, shape: Shape, where: Where): unknown {
  if (shape === 'node') return node;
  if (shape === 'string' && isNull(node)) return '';
  if (shape === 'string' || shape === 'bool' || shape === 'int64') {
    const value = node.form === 'scalar' ? valueOf(node) : undefined;
    if (shape === 'string' && value !== undefined && (typeof value === 'string' || where.mode === 'lenient'))
      return String(value as string | number | boolean);
    const fits = shape === 'bool' ? typeof value === 'boolean' : shape === 'int64' && Number.isInteger(value);
    return fits ? value : mismatch(node, shape, where);
  }
  const known = new Map<string | number | undefined, Spot>([[undefined, node.spot]]);
  const result =
    shape === 'pairs' || 'fields' in shape
      ? decodedMap(node, shape, where, known)
      : decodedList(node, shape, where, known);
  spots.set(result, known);
  return result;
}

function decodedList(node: Node, shape: readonly [Shape], where: Where, known: Map<unknown, Spot>): object {
  if (node.form !== 'list') return mismatch(node, shape, where);
  return node.items.map((item, index) => {
    known.set(index, item.spot);
    return decoded(item, shape[0], where);
  });
}

function decodedMap(node: Node, shape: Struct | 'pairs', where: Where, known: Map<unknown, Spot>): object {
  if (isNull(node)) return {};
  if (node.form !== 'map') return mismatch(node, shape, where);
  const entries = [...node.fields].flatMap(([key, inner]): (readonly [string, unknown])[] => {
    if (shape === 'pairs') return known.set(key, inner.spot) && [[key, decoded(inner, 'string', where)]];
    // Go ignores the case of field names.
    const [name, own] = Object.entries(shape.fields).find(([field]) => field.toLowerCase() === key.toLowerCase()) ?? [];
    if (name === undefined || own === undefined)
      return where.mode === 'strict' ? fail(`json: unknown field ${JSON.stringify(key)}`, inner.spot) : [];
    if (isNull(inner)) return [];
    known.set(name, inner.spot);
    return [[name, decoded(inner, own, { mode: where.mode, owner: shape.name, path: `${where.path}.${name}` })]];
  });
  return Object.fromEntries(entries);
}

function goType(shape: Shape): string {
  if (typeof shape === 'string') return shape === 'pairs' ? 'map[string]string' : shape;
  return 'fields' in shape ? `types.${shape.name}` : `[]${goType(shape[0])}`;
}

function mismatch(node: Node, shape: Shape, { owner, path }: Where): never {
  const found =
    node.form === 'scalar'
      ? (typeof valueOf(node)).replace('boolean', 'bool')
      : node.form === 'map'
        ? 'object'
        : 'array';
  const into = owner === '' ? 'value' : `struct field ${owner}${path}`;
  return fail(`json: cannot unmarshal ${found} into Go ${into} of type ${goType(shape)}`, node.spot);
}
