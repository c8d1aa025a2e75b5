// Checks a value against a JSON schema, with the errors of Helm 4 in its order. Helm's order of a map's keys is random;
// ours is sorted.
import { type GoList, type GoMap, type GoValue, isList, isMap, sortedKeys } from '../../../go-template/values.ts';
import type { ValuePath } from '../set-flags.ts';
import { duplicateProblems, firstProblem, matches, scalarProblems, sizeProblems } from './scalar-rules.ts';
import type { SchemaDocument } from './schema-document.ts';
import { BrokenSchema, GROUP, SCHEMA_URL, type SchemaError, singleQuoted } from './schema-errors.ts';

/** One schema at one value. */
interface Visit {
  readonly schema: GoMap;
  readonly path: ValuePath;
  readonly errors: SchemaError[];
  /** The keys or indexes that a keyword has checked, for `unevaluatedProperties` and `unevaluatedItems`. */
  readonly evaluated: Set<string | number>;
  /** The visit of the same value that led here. */
  readonly outer: Visit | undefined;
}

/** References can make the work grow exponentially. */
const MAX_VISITS = 2_000_000;

/** Throws a `BrokenSchema`. */
export function validate(document: SchemaDocument, value: GoValue): readonly SchemaError[] {
  return ungrouped(new Validator(document).check(document.root, value, [], undefined));
}

function ungrouped(error: SchemaError | undefined): readonly SchemaError[] {
  return error === undefined
    ? []
    : error.message === GROUP && error.isReferred !== true
      ? (error.causes ?? [])
      : [error];
}

function renumbered(error: SchemaError, depth: number, index: number): SchemaError {
  const { path, shownPath = path, causes = [] } = error;
  return {
    ...error,
    shownPath: shownPath.map((step, at) => (at === depth ? index : step)),
    causes: causes.map((cause) => renumbered(cause, depth, index)),
  };
}

function listed(names: readonly GoValue[]): string {
  return names.map((name) => singleQuoted(typeof name === 'string' ? name : '')).join(', ');
}

function mapAt(schema: GoMap, keyword: string): ReadonlyMap<string, GoValue> {
  const value = schema.get(keyword);
  return isMap(value) ? value : NOTHING;
}

const NOTHING: ReadonlyMap<string, GoValue> = new Map();

class Validator {
  readonly #document: SchemaDocument;
  #visits = 0;

  constructor(document: SchemaDocument) {
    this.#document = document;
  }

  check(
    schema: GoValue | undefined,
    value: GoValue,
    path: ValuePath,
    outer: Visit | undefined,
  ): SchemaError | undefined {
    if (!isMap(schema)) return schema === false ? { path, message: 'false schema' } : undefined;
    if (++this.#visits > MAX_VISITS)
      throw new BrokenSchema(`the simulation limits the check of a schema to ${MAX_VISITS} steps`);
    for (let earlier = outer; earlier !== undefined; earlier = earlier.outer)
      if (earlier.schema === schema)
        return { path, message: `both /$ref and  resolve to "${SCHEMA_URL}#" causing reference cycle` };
    const { draft, targets } = this.#document;
    const visit: Visit = { schema, path, errors: [], evaluated: new Set(), outer };
    // Before 2019, `$ref` hides the keywords beside it.
    const isOnlyReference = draft < 2019 && schema.has('$ref');
    const message = isOnlyReference ? undefined : firstProblem(schema, value, draft);
    if (message !== undefined) return { path, message };
    const referred = this.check(targets.get(schema), value, path, visit);
    this.#add(visit, referred && { ...referred, isReferred: true });
    if (!isOnlyReference) {
      if (isMap(value)) this.#object(visit, value);
      else if (isList(value)) this.#array(visit, value);
      else this.#say(visit, scalarProblems(schema, value));
      this.#combinations(visit, value);
      if (draft >= 2019) this.#unevaluated(visit, value);
    }
    if (visit.errors.length === 0 && outer !== undefined) for (const key of visit.evaluated) outer.evaluated.add(key);
    return visit.errors.length > 1 ? { path, message: GROUP, causes: visit.errors } : visit.errors[0];
  }

  #add(visit: Visit, error: SchemaError | undefined): void {
    if (error !== undefined) visit.errors.push(error);
  }

  #say(visit: Visit, messages: readonly string[]): void {
    for (const message of messages) visit.errors.push({ path: visit.path, message });
  }

  #part(visit: Visit, schema: GoValue | undefined, key: string | number, value: GoValue | undefined): void {
    if (schema === undefined) return;
    visit.evaluated.add(key);
    this.#add(visit, this.check(schema, value ?? null, [...visit.path, key], undefined));
  }

  #object(visit: Visit, map: GoMap): void {
    const { schema, path } = visit;
    const missing = (names: GoValue | undefined): GoList =>
      isList(names) ? names.filter((name) => !map.has(name as string)) : [];
    const dependencies = (keyword: string): void => {
      for (const [key, needs] of mapAt(schema, keyword)) {
        if (!map.has(key)) continue;
        if (missing(needs).length > 0)
          this.#say(visit, [`properties ${listed(missing(needs))} required, if ${singleQuoted(key)} exists`]);
        this.#add(visit, this.check(needs, map, path, visit));
      }
    };
    this.#say(visit, sizeProblems(schema, 'Properties', map.size));
    const absent = missing(schema.get('required'));
    if (absent.length > 0)
      this.#say(visit, [`missing ${absent.length === 1 ? 'property' : 'properties'} ${listed(absent)}`]);
    dependencies('dependencies');
    const keys = sortedKeys(map);
    const unknown: string[] = [];
    for (const key of keys) {
      const named = mapAt(schema, 'properties').get(key);
      const own = named === undefined ? [] : [named];
      for (const [pattern, part] of mapAt(schema, 'patternProperties')) if (matches(pattern, key)) own.push(part);
      if (own.length === 0 && schema.get('additionalProperties') === false) unknown.push(key);
      else
        for (const part of own.length > 0 ? own : [schema.get('additionalProperties')])
          this.#part(visit, part, key, map.get(key));
    }
    if (unknown.length > 0)
      this.#add(visit, { path, message: `additional properties ${listed(unknown)} not allowed`, keys: unknown });
    for (const key of schema.has('propertyNames') && this.#document.draft > 4 ? keys : []) {
      const causes = ungrouped(this.check(schema.get('propertyNames'), key, [], undefined));
      if (causes.length > 0)
        this.#add(visit, { path: [], message: `invalid propertyName ${singleQuoted(key)}`, causes });
    }
    if (this.#document.draft >= 2019)
      for (const keyword of ['dependentSchemas', 'dependentRequired']) dependencies(keyword);
  }

  #array(visit: Visit, list: GoList): void {
    const { schema, path } = visit;
    const { draft } = this.#document;
    this.#say(visit, sizeProblems(schema, 'Items', list.length));
    if (schema.get('uniqueItems') === true) this.#say(visit, duplicateProblems(list));
    const items = schema.get('items');
    const start = draft === 2020 ? schema.get('prefixItems') : items;
    const surplus = isList(items) && schema.get('additionalItems') === false ? list.length - items.length : 0;
    const others = surplus > 0 ? undefined : isList(items) ? schema.get('additionalItems') : items;
    const prefix = isList(start) ? start : [];
    for (const [index, item] of list.entries()) {
      const known = visit.errors.length;
      this.#part(visit, prefix[index] ?? others, index, item);
      // In its messages, Helm counts the items after the prefix from 0 again.
      if (prefix.length > 0 && index >= prefix.length)
        visit.errors.push(
          ...visit.errors.splice(known).map((error) => renumbered(error, path.length, index - prefix.length)),
        );
    }
    if (surplus > 0) this.#say(visit, [`last ${surplus} additionalItem(s) not allowed`]);
    if (!schema.has('contains') || draft === 4) return;
    const results = list.map((item, index) => this.check(schema.get('contains'), item, [...path, index], undefined));
    const causes = results.filter((error) => error !== undefined);
    const count = list.length - causes.length;
    const [min, max] = ['minContains', 'maxContains'].map((keyword) =>
      draft >= 2019 ? schema.get(keyword) : undefined,
    );
    for (const [index, error] of results.entries()) if (error === undefined) visit.evaluated.add(index);
    if (typeof min !== 'number' && count === 0)
      this.#add(visit, { path, message: 'no items match contains schema', causes });
    if (typeof min === 'number' && count < min)
      this.#add(visit, {
        path,
        message: `min ${min} items required to match contains schema, but matched ${count} items`,
        causes,
      });
    if (typeof max === 'number' && count > max)
      this.#say(visit, [`max ${max} items required to match contains schema, but matched ${count} items`]);
  }

  #combinations(visit: Visit, value: GoValue): void {
    const { schema, path } = visit;
    if (schema.has('not') && this.check(schema.get('not'), value, path, visit) === undefined)
      this.#say(visit, ["'not' failed"]);
    for (const keyword of ['allOf', 'anyOf', 'oneOf']) {
      const parts = schema.get(keyword);
      if (!isList(parts)) continue;
      const results = parts.map((part) => this.check(part, value, path, visit));
      const causes = results.filter((error) => error !== undefined);
      const matched = [...results.keys()].filter((index) => results[index] === undefined);
      if (keyword === 'allOf' ? causes.length > 0 : matched.length === 0)
        this.#add(visit, {
          path,
          message: `'${keyword}' failed${keyword === 'oneOf' ? ', none matched' : ''}`,
          causes,
        });
      else if (keyword === 'oneOf' && matched.length > 1)
        this.#say(visit, [`'oneOf' failed, subschemas ${matched[0]}, ${matched[1]} matched`]);
    }
    if (!schema.has('if') || this.#document.draft < 7) return;
    const branch = this.check(schema.get('if'), value, path, visit) === undefined ? 'then' : 'else';
    this.#add(visit, this.check(schema.get(branch), value, path, visit));
  }

  #unevaluated(visit: Visit, value: GoValue): void {
    if (!isMap(value) && !isList(value)) return;
    const schema = visit.schema.get(isMap(value) ? 'unevaluatedProperties' : 'unevaluatedItems');
    if (schema !== undefined)
      for (const [key, part] of value.entries()) if (!visit.evaluated.has(key)) this.#part(visit, schema, key, part);
  }
}
