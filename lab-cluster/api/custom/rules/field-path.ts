// Follows a simple JSON path, such as `.spec.labels['a.b']`, through a schema. Models ValidFieldPath in
// apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { propertySchema } from './schema-types.ts';

export interface FieldPath {
  /** As field errors print it: `spec.labels[a.b]`. */
  readonly path: string;
  /** Undefined for the values of a map that allows everything. */
  readonly schema: JSONSchemaProps | undefined;
}

/** A quoted text, a delimiter, or a name. */
const TOKEN = /'(?:[^']|(?<=\\)')*(?:'|$)|[.[\]]|[^.[\]]+/g;
const ESCAPES = new Map(
  Object.entries({ a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v', "'": "'", '\\': '\\' }),
);
const TOO_SHORT = 'unexpected end of JSON path';

/** Returns the field, or the problem. */
export function validFieldPath(
  jsonPath: string,
  root: JSONSchemaProps,
  { arrayNotation = true } = {},
): FieldPath | string {
  const tokens = (jsonPath.match(TOKEN) ?? []).reverse();
  let found: FieldPath = { path: '', schema: root };
  for (let start = tokens.pop(); start !== undefined; start = tokens.pop()) {
    if (start !== '.' && start !== '[') return `expected [ or . but got: ${start}`;
    if (start === '[' && !arrayNotation) return 'array notation is not allowed';
    const token = tokens.pop();
    if (token === undefined) return TOO_SHORT;
    const name = start === '[' ? unquoted(token) : { text: token };
    if (typeof name === 'string') return name;
    const child = childOf(found, name.text);
    if (child === undefined) return 'does not refer to a valid field';
    found = child;
    const end = start === '[' ? tokens.pop() : ']';
    if (end !== ']') return end === undefined ? TOO_SHORT : `expected ] but got ${end}`;
  }
  return found;
}

function unquoted(token: string): { readonly text: string } | string {
  if (!/^'.*'$/s.test(token)) return `expected single quoted string but got ${token}`;
  let problem: string | undefined;
  const text = token.slice(1, -1).replace(/\\(.)/g, (all, sign: string) => {
    if (!ESCAPES.has(sign)) problem = `invalid string literal: invalid escape char ${all}`;
    return ESCAPES.get(sign) ?? '';
  });
  return problem ?? { text };
}

function childOf({ path, schema }: FieldPath, name: string): FieldPath | undefined {
  if (schema === undefined) return undefined;
  if (Object.keys(schema.properties ?? {}).length > 0) {
    const property = propertySchema(schema, name);
    return property && { path: path === '' ? name : `${path}.${name}`, schema: property };
  }
  const values = schema.additionalProperties;
  return values === undefined
    ? undefined
    : { path: `${path}[${name}]`, schema: typeof values === 'object' ? values : undefined };
}
