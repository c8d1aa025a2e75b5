// Reads a values.schema.json: its draft, its references, and whether it is a valid schema at all.
// Simplified: of the rules for schemas themselves, those for rare keywords, such as `$vocabulary` and `$anchor`, are
// not checked.
import { goRegex } from '../../../../base/text/user-pattern.ts';
import { jsonProblem } from '../../../../api/shared/go/json-problem.ts';
import { quoted } from '../../../go-template/strings.ts';
import { type GoMap, type GoValue, isList, isMap } from '../../../go-template/values.ts';
import { jsonValueOf, type ValuePath } from '../set-flags.ts';
import { duplicateProblems } from './scalar-rules.ts';
import {
  BrokenSchema,
  errorLines,
  JSON_TYPES,
  jsonTypeOf,
  numberText,
  SCHEMA_URL,
  type SchemaError,
  singleQuoted,
} from './schema-errors.ts';

export interface SchemaDocument {
  readonly root: GoValue;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** The schema that each schema with `$ref` means. A reference that the simulation cannot follow is missing. */
  readonly targets: ReadonlyMap<GoMap, GoValue>;
  /** The references to the internet, as written. */
  readonly remote: readonly string[];
}

const TOO_SHORT = 'minItems: got 0, want 1';
const ONE_SCHEMA = [
  'not',
  'if',
  'then',
  'else',
  'items',
  'contains',
  'propertyNames',
  'additionalItems',
  'additionalProperties',
];
const SCHEMAS = ['allOf', 'anyOf', 'oneOf', 'prefixItems', 'items'];
const NAMED_SCHEMAS = ['properties', 'patternProperties', 'definitions', '$defs', 'dependentSchemas', 'dependencies'];
const KEYWORD_TYPES = new Map(
  Object.entries({
    string: '$ref $id $schema $comment title description pattern format',
    array: 'required enum examples allOf anyOf oneOf',
    object: 'properties patternProperties definitions dependencies',
    boolean: 'uniqueItems',
    number: 'minimum maximum multipleOf',
    integer: 'minLength maxLength minItems maxItems minProperties maxProperties',
  }).flatMap(([type, keywords]) => keywords.split(' ').map((keyword) => [keyword, type])),
);
/** Earlier drafts do not know these keywords. */
const LATER_TYPES = new Map(
  Object.entries({ $defs: 'object', dependentRequired: 'object', dependentSchemas: 'object', deprecated: 'boolean' }),
);

/** Throws a `BrokenSchema`. */
export function readSchema(text: string): SchemaDocument {
  const root = jsonValueOf(text);
  if (root === undefined)
    throw new BrokenSchema(
      text.trim() === '' ? 'EOF' : (jsonProblem(text) ?? 'exceeded max depth').replace('end of JSON input', 'EOF'),
    );
  const named = isMap(root) ? root.get('$schema') : undefined;
  const draft = Number(/json-schema\.org\/draft[-/](\d+)/.exec(typeof named === 'string' ? named : '')?.[1] ?? 2020);
  const errors = metaErrors(root, [], draft);
  if (errors.length > 0) {
    const meta =
      draft < 2019
        ? `http://json-schema.org/draft-0${draft}`
        : `https://json-schema.org/draft/${draft === 2019 ? '2019-09' : '2020-12'}`;
    const lines = errorLines(errors).trimEnd();
    throw new BrokenSchema(
      `"${SCHEMA_URL}#" is not valid against metaschema: jsonschema validation failed with '${meta}/schema#'\n${lines}`,
    );
  }
  return { root, draft, ...new References(root, draft).follow() };
}

function* subschemasOf(schema: GoMap): Iterable<readonly [ValuePath, GoValue]> {
  for (const [keyword, value] of schema) {
    if (isList(value) && SCHEMAS.includes(keyword))
      yield* value.map((item, index) => [[keyword, index], item] as const);
    else if (ONE_SCHEMA.includes(keyword) || keyword.startsWith('unevaluated')) yield [[keyword], value];
    else if (isMap(value) && NAMED_SCHEMAS.includes(keyword))
      for (const [name, part] of value) if (keyword !== 'dependencies' || !isList(part)) yield [[keyword, name], part];
  }
}

function metaErrors(schema: GoValue, path: ValuePath, draft: number): readonly SchemaError[] {
  if (!isMap(schema))
    return typeof schema === 'boolean' ? [] : [{ path, message: `got ${jsonTypeOf(schema)}, want boolean or object` }];
  const errors = [...schema].flatMap(([keyword, value]) => keywordErrors(keyword, value, [...path, keyword], draft));
  for (const [steps, part] of subschemasOf(schema))
    if (steps[0] !== '$defs' || draft >= 2019) errors.push(...metaErrors(part, [...path, ...steps], draft));
  return errors.length > 0 && draft >= 2019 ? [{ path, message: "'allOf' failed", causes: errors }] : errors;
}

function keywordErrors(keyword: string, value: GoValue, path: ValuePath, draft: number): readonly SchemaError[] {
  const found = jsonTypeOf(value);
  if (keyword === 'type') return typeErrors(value, path);
  const isExclusive = keyword === 'exclusiveMinimum' || keyword === 'exclusiveMaximum';
  const wanted = isExclusive
    ? draft === 4
      ? 'boolean'
      : 'number'
    : (KEYWORD_TYPES.get(keyword) ?? (draft >= 2019 ? LATER_TYPES.get(keyword) : undefined));
  if (keyword === 'items' && draft === 2020 && isList(value))
    return [{ path, message: 'got array, want boolean or object' }];
  if (wanted !== undefined && found !== wanted && !(wanted === 'integer' && Number.isInteger(value)))
    return [{ path, message: `got ${found}, want ${wanted}` }];
  if (typeof value === 'number' && keyword === 'multipleOf' && value <= 0)
    return [{ path, message: `exclusiveMinimum: got ${numberText(value)}, want 0` }];
  if (typeof value === 'number' && wanted === 'integer' && value < 0)
    return [{ path, message: `minimum: got ${numberText(value)}, want 0` }];
  if (isList(value) && value.length === 0 && keyword.endsWith('Of') && wanted === 'array')
    return [{ path, message: TOO_SHORT }];
  if (isList(value) && keyword === 'required' && value.some((name) => typeof name !== 'string'))
    return value.flatMap((name, at) =>
      typeof name === 'string' ? [] : [{ path: [...path, at], message: `got ${jsonTypeOf(name)}, want string` }],
    );
  if (isList(value) && (keyword === 'required' || (keyword === 'enum' && draft < 2019))) {
    const isTooShort = value.length === 0 && (keyword === 'enum' || draft === 4);
    return (isTooShort ? [TOO_SHORT] : duplicateProblems(value)).map((message) => ({ path, message }));
  }
  const patterns =
    keyword === 'pattern' ? [value as string] : keyword === 'patternProperties' ? [...(value as GoMap).keys()] : [];
  return patterns.flatMap((pattern) => {
    const regex = goRegex(pattern);
    return typeof regex === 'string'
      ? [{ path, message: `${singleQuoted(pattern)} is not valid regex: ${regex}` }]
      : [];
  });
}

function typeErrors(value: GoValue, path: ValuePath): readonly SchemaError[] {
  const message = `value must be one of ${JSON_TYPES.toSorted().map(singleQuoted).join(', ')}`;
  const failed = (second: SchemaError): readonly SchemaError[] => [
    { path, message: "'anyOf' failed", causes: [{ path, message }, second] },
  ];
  if (!isList(value))
    return JSON_TYPES.includes(value as string)
      ? []
      : failed({ path, message: `got ${jsonTypeOf(value)}, want array` });
  const wrong = value.findIndex((type) => !JSON_TYPES.includes(type as string));
  if (wrong >= 0) return failed({ path: [...path, wrong], message });
  const [problem] = value.length === 0 ? [TOO_SHORT] : duplicateProblems(value);
  return problem === undefined ? [] : failed({ path, message: problem });
}

class References {
  readonly #root: GoValue;
  readonly #draft: number;
  /** By URL, and by URL with an anchor. */
  readonly #named = new Map<string, GoValue>();
  readonly #bases = new Map<GoMap, string>();

  constructor(root: GoValue, draft: number) {
    this.#root = root;
    this.#draft = draft;
    this.#named.set(SCHEMA_URL, root);
    this.#index(root, SCHEMA_URL);
  }

  /** Like Helm, it visits only the definitions that something refers to. */
  follow(): Pick<SchemaDocument, 'targets' | 'remote'> {
    const targets = new Map<GoMap, GoValue>();
    const remote = new Set<string>();
    const reached = new Set([this.#root]);
    for (const schema of reached) {
      if (!isMap(schema)) continue;
      const reference = schema.get('$ref') ?? schema.get('$dynamicRef') ?? schema.get('$recursiveRef');
      if (typeof reference === 'string') {
        const target = this.#target(reference, this.#bases.get(schema) ?? SCHEMA_URL);
        if (target === undefined) remote.add(reference);
        else reached.add(targets.set(schema, target).get(schema) ?? null);
      }
      for (const [[keyword], part] of subschemasOf(schema))
        if (keyword !== 'definitions' && keyword !== '$defs') reached.add(part);
    }
    return { targets, remote: [...remote] };
  }

  #index(schema: GoValue, outer: string): void {
    if (!isMap(schema) || this.#bases.has(schema)) return;
    const id = this.#draft < 2019 && schema.has('$ref') ? undefined : schema.get(this.#draft === 4 ? 'id' : '$id');
    const [url = '', fragment = ''] = typeof id === 'string' ? id.split('#') : [];
    const base = resolved(url, outer);
    if (url !== '') this.#named.set(base, schema);
    for (const anchor of [fragment, schema.get('$anchor'), schema.get('$dynamicAnchor')])
      if (typeof anchor === 'string' && anchor !== '') this.#named.set(`${base}#${anchor}`, schema);
    this.#bases.set(schema, base);
    for (const [, part] of subschemasOf(schema)) this.#index(part, base);
  }

  #target(reference: string, base: string): GoValue | undefined {
    const [written = '', fragment = ''] = reference.split('#');
    const url = resolved(written, base);
    let target = this.#named.get(url);
    if (target === undefined) {
      if (url.startsWith('file://'))
        throw new BrokenSchema(`failing loading ${quoted(url)}: open ${url.slice(7)}: no such file or directory`);
      // Helm accepts everything for a URN.
      return url.startsWith('urn:') ? true : undefined;
    }
    if (fragment !== '' && !fragment.startsWith('/')) target = this.#named.get(`${url}#${fragment}`);
    else
      for (const step of fragment.split('/').slice(1)) {
        const key = step.replace(/%([0-7][\da-f])/gi, (_, hex: string) =>
          String.fromCharCode(Number.parseInt(hex, 16)),
        );
        target = isList(target)
          ? target[Number(key)]
          : isMap(target)
            ? target.get(key.replaceAll('~1', '/').replaceAll('~0', '~'))
            : undefined;
      }
    if (target === undefined)
      throw new BrokenSchema(
        `${fragment.startsWith('/') ? 'json-pointer' : 'anchor'} in "${url}#${fragment}" not found`,
      );
    this.#index(target, url);
    return target;
  }
}

function resolved(url: string, base: string): string {
  if (url === '' || /^[a-z][\w+.-]*:/i.test(url)) return url || base;
  const start = url.startsWith('/')
    ? (/^[^/]*\/\/[^/]*/.exec(base)?.[0] ?? '')
    : base.slice(0, base.lastIndexOf('/') + 1);
  return start + url.replace(/^\.\//, '');
}
