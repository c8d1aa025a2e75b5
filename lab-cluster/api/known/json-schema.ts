// Converts a JSON Schema, as kubeconform reads it, into the schema of a custom kind. The input can be any JSON.
// Simplified: conditions (`if`, `dependencies`), formats, and references to other files allow anything.
import type { JSONSchemaProps } from '../apiextensions/custom-resource-definition/types.ts';
import { isPlainObject } from '../shared/object/plain-object.ts';
import { valueAt } from '../shared/schema/field-path.ts';

type Json = Readonly<Record<string, unknown>>;

const ANYTHING: JSONSchemaProps = { 'x-kubernetes-preserve-unknown-fields': true };
/** References can make a small file expand without end. */
const MAX_PARTS = 200_000;
const MAX_DEPTH = 100;
const NUMBERS = /^(?:m(?:in|ax)(?:imum|Length|Items|Properties)|multipleOf)$/;
const FLAGS = /^(?:nullable|exclusiveM(?:in|ax)imum|x-kubernetes-int-or-string)$/;

/** Throws an error for a schema that is too large. */
export function schemaOfJson(root: Json): JSONSchemaProps {
  let parts = 0;
  const convert = (json: unknown, around: readonly unknown[]): JSONSchemaProps => {
    if (++parts > MAX_PARTS || around.length > MAX_DEPTH) throw new Error('it has too many parts');
    if (!isPlainObject(json) || around.includes(json)) return ANYTHING;
    const inner = (part: unknown): JSONSchemaProps => convert(part, [...around, json]);
    const { $ref } = json;
    if (typeof $ref === 'string')
      return inner($ref.startsWith('#/') ? valueAt(root, $ref.split('/').slice(1)) : undefined);
    return {
      ...Object.fromEntries(Object.entries(json).filter(isPlainRule)),
      ...typeOf(json),
      ...childrenOf(json, inner),
    };
  };
  return convert(root, []);
}

function isPlainRule([keyword, value]: readonly [string, unknown]): boolean {
  if (keyword === 'default') return true;
  if (Array.isArray(value))
    return keyword === 'enum' || (keyword === 'required' && value.every((name) => typeof name === 'string'));
  if (typeof value === 'string') return keyword === 'pattern' || keyword === 'description';
  return typeof value === 'number' ? NUMBERS.test(keyword) : value === true && FLAGS.test(keyword);
}

function typeOf(json: Json): JSONSchemaProps {
  const all = [json['type']].flat().filter((type) => typeof type === 'string');
  const types = all.filter((type) => type !== 'null').map((type) => ({ type }));
  return {
    ...(types.length > 1 ? { anyOf: types } : types[0]),
    ...(all.includes('null') && { nullable: true }),
    ...('const' in json && { enum: [json['const']] }),
  };
}

function childrenOf(json: Json, inner: (part: unknown) => JSONSchemaProps): JSONSchemaProps {
  const { properties, items, additionalProperties, not } = json;
  const choices = ['allOf', 'anyOf', 'oneOf'].flatMap((keyword): [string, JSONSchemaProps[]][] => {
    const list = json[keyword];
    return Array.isArray(list) ? [[keyword, list.map(inner)]] : [];
  });
  // Unlike a definition, a JSON Schema allows unknown fields unless it forbids them.
  const isClosed =
    additionalProperties === false && !json['patternProperties'] && !json['x-kubernetes-preserve-unknown-fields'];
  return {
    ...(isPlainObject(properties) && {
      properties: Object.fromEntries(Object.entries(properties).map(([key, one]) => [key, inner(one)])),
    }),
    ...(isPlainObject(additionalProperties) && { additionalProperties: inner(additionalProperties) }),
    ...(items === undefined ? !isClosed && ANYTHING : { items: inner(items) }),
    ...(not !== undefined && { not: inner(not) }),
    ...Object.fromEntries(choices),
  };
}
