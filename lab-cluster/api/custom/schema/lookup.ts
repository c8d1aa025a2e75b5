// Finds what the schema of a custom kind says about a position in a document, for hover, completion and quick fixes.
import type { Path } from '../../shared/schema/field-path.ts';
import { isResourceField, nodeOf, type SchemaNode } from './schema-node.ts';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';

export interface CustomPlace {
  /** The schema of the value. */
  readonly node: SchemaNode;
  readonly isResource: boolean;
  /** The field that holds the value, or the list or map around it. Undefined at the root. */
  readonly field: { readonly name: string; readonly node: SchemaNode; readonly isRequired: boolean } | undefined;
}

/** In the three fields that all resources share, the result is the rest of the path, from that field on. */
export function placeInSchema(
  schema: JSONSchemaProps,
  path: Path,
): CustomPlace | { readonly shared: Path } | undefined {
  let place: CustomPlace = { node: nodeOf(schema), isResource: true, field: undefined };
  for (const [at, step] of path.entries()) {
    const { node, field } = place;
    const name = String(step);
    if (place.isResource && isResourceField(name)) return { shared: path.slice(at) };
    const named = node.properties?.get(name);
    const child =
      node.type === 'array' ? (typeof step === 'number' ? node.items : undefined) : (named ?? node.additional);
    if (child === undefined) return undefined;
    const own = child === named ? { name, node: child, isRequired: isRequiredIn(node, name) } : field;
    place = { node: child, isResource: child.isEmbedded, field: own };
  }
  return place;
}

/** The server adds a field with a default before it validates. */
export function isRequiredIn(node: SchemaNode, name: string): boolean {
  return node.required.includes(name) && node.properties?.get(name)?.defaultValue === undefined;
}

/** The schema of the items of a list or map, at any depth. */
export function innermostNode(node: SchemaNode): SchemaNode {
  const inner = node.type === 'array' ? node.items : node.additional;
  return inner === undefined ? node : innermostNode(inner);
}

/** In the notation for built-in kinds: `[]object`, `map[string]integer`. */
export function typeName(node: SchemaNode): string {
  if (node.type === 'array') return `[]${node.items === undefined ? 'any' : typeName(node.items)}`;
  if (node.additional !== undefined) return `map[string]${typeName(node.additional)}`;
  return node.isIntOrString ? 'integer or string' : node.type || 'any';
}

const LIMIT_WORDS: readonly (readonly [keyof JSONSchemaProps, string])[] = [
  ['format', 'format'],
  ['pattern', 'pattern'],
  ['minimum', 'minimum'],
  ['maximum', 'maximum'],
  ['multipleOf', 'multiple of'],
  ['minLength', 'minimum length'],
  ['maxLength', 'maximum length'],
  ['minItems', 'fewest items'],
  ['maxItems', 'most items'],
  ['minProperties', 'fewest entries'],
  ['maxProperties', 'most entries'],
  ['x-kubernetes-list-map-keys', 'unique by'],
];

/** The limits and rules of a value, each as a word and a text. */
export function limitsOf({ source }: SchemaNode): readonly (readonly [word: string, text: string])[] {
  const isExclusive = { minimum: source.exclusiveMinimum, maximum: source.exclusiveMaximum } as Readonly<
    Record<string, unknown>
  >;
  const limits = LIMIT_WORDS.filter(([name]) => source[name] !== undefined).map(([name, word]) => {
    const value = source[name] as string | number | readonly string[];
    return [
      isExclusive[name] === true ? `exclusive ${word}` : word,
      typeof value === 'object' ? value.join(', ') : String(value),
    ] as const;
  });
  return [...limits, ...(source['x-kubernetes-validations'] ?? []).map(({ rule }) => ['rule', rule] as const)];
}
