// Lists the schemas inside a schema that validation has not accepted yet.
import { isPlainObject } from '../../shared/object/plain-object.ts';
import type { JSONSchemaProps } from './types.ts';

/** Undefined also if `items` is a list of schemas. */
export function itemSchema({ items }: JSONSchemaProps): JSONSchemaProps | undefined {
  return Array.isArray(items) ? undefined : items;
}

export function propertySchema({ properties }: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  return properties !== undefined && Object.hasOwn(properties, name) ? properties[name] : undefined;
}

export type Subschema = readonly [schema: JSONSchemaProps, path: string];

/** The schemas of `anyOf`, `allOf`, `oneOf` and `not`. */
export function alternativesOf(schema: JSONSchemaProps, at: string): readonly Subschema[] {
  const { anyOf, allOf, oneOf, not } = schema;
  if ((anyOf ?? allOf ?? oneOf ?? not) === undefined) return [];
  const lists = Object.entries({ allOf, oneOf, anyOf });
  const listed = lists.flatMap(([name, list = []]) =>
    list.map((one, index): Subschema => [one, `${at}.${name}[${index}]`]),
  );
  return not === undefined ? listed : [[not, `${at}.not`], ...listed];
}

/** Calls `visit` for the schema and all schemas below it, until it returns a value. */
export function findInSchema<T>(
  schema: JSONSchemaProps,
  visit: (schema: JSONSchemaProps) => T | undefined,
): T | undefined {
  const { items, properties, additionalProperties } = schema;
  let found = visit(schema);
  const enter = (part: unknown): void => {
    if (found === undefined && isPlainObject(part)) found = findInSchema(part, visit);
  };
  enter(items);
  for (const [one] of alternativesOf(schema, '')) enter(one);
  for (const name in properties) enter(properties[name]);
  enter(additionalProperties);
  return found;
}
