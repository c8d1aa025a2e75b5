// Sprig's functions for maps. `set`, `unset` and the merges change their first argument.
// Simplified: `keys` and `values` are sorted by key. Go's order is random.
import { MAX_LIST_LENGTH } from '../../go-template/limits.ts';
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../go-template/template-function.ts';
import {
  type GoList,
  type GoMap,
  type GoValue,
  isList,
  isMap,
  isNil,
  sortedKeys,
  typeOf,
} from '../../go-template/values.ts';
import { stringList, stringOf } from './convert.ts';
import { isEmpty } from './defaults.ts';
import { withMustNames } from './must.ts';

export const dictionaryFunctions: TemplateFunctions = {
  dict: defineFunction(['...any'], (...items) => {
    const map: GoMap = new Map();
    for (let at = 0; at < items.length; at += 2)
      map.set(stringOf(items[at] ?? null), at + 1 < items.length ? (items[at + 1] ?? null) : '');
    return map;
  }),
  get: defineFunction(['map', 'string'], (map, key) => (map.has(key) ? map.get(key) : '')),
  set: defineFunction(['map', 'string', 'any'], (map, key, value) =>
    isNil(map) ? failCall('assignment to entry in nil map') : map.set(key, value),
  ),
  unset: defineFunction(['map', 'string'], (map, key) => {
    map.delete(key);
    return map;
  }),
  hasKey: defineFunction(['map', 'string'], (map, key) => map.has(key)),
  pluck: defineFunction(['string', '...map'], (key, ...maps) =>
    maps.filter((map) => map.has(key)).map((map) => map.get(key) ?? null),
  ),
  keys: defineFunction(['...map'], (...maps) => stringList(maps.flatMap(sortedKeys))),
  values: defineFunction(['map'], (map) => sortedKeys(map).map((key) => map.get(key) ?? null)),
  pick: defineFunction(
    ['map', '...string'],
    (map, ...keys) => new Map(keys.filter((key) => map.has(key)).map((key) => [key, map.get(key) ?? null])),
  ),
  omit: defineFunction(
    ['map', '...string'],
    (map, ...keys) => new Map([...map].filter(([key]) => !keys.includes(key))),
  ),
  dig: defineFunction(['...any'], dig),
  ...withMustNames({
    merge: merging('keep'),
    mergeOverwrite: merging('overwrite'),
    deepCopy: defineFunction(['any'], (value) =>
      value === null ? failCall('reflect: call of reflect.Value.Type on zero Value') : deepCopy(value, { count: 0 }),
    ),
  }),
};

function dig(...args: GoValue[]): GoValue {
  if (args.length < 3) failCall('dig needs at least three arguments');
  const wrongType = (value: GoValue, wanted: string): never =>
    failCall(`interface conversion: interface {} is ${value === null ? 'nil' : typeOf(value)}, not ${wanted}`);
  const mapOf = (value: GoValue): GoMap =>
    isMap(value) && value.goType === undefined ? value : wrongType(value, 'map[string]interface {}');
  let value: GoValue | undefined = mapOf(args.at(-1) ?? null);
  for (const key of args.slice(0, -2).map((each) => (typeof each === 'string' ? each : wrongType(each, 'string')))) {
    value = mapOf(value).get(key);
    if (value === undefined) return args.at(-2) ?? null;
  }
  return value;
}

function merging(existing: 'keep' | 'overwrite'): TemplateFunction {
  return defineFunction(['map', '...map'], (first, ...sources) => {
    const target: GoMap = isNil(first) ? new Map() : first;
    for (const source of sources) mergeInto(target, source, existing);
    return target;
  });
}

/** Models dario.cat/mergo. Without `overwrite`, it still replaces empty values such as `false` and 0. */
function mergeInto(target: GoMap, source: GoMap, existing: 'keep' | 'overwrite'): void {
  if (target === source) return;
  for (const [key, value] of source) {
    const old = target.get(key);
    const areMaps = isMap(old) && isMap(value);
    if (areMaps && !isNil(old)) mergeInto(old, value, existing);
    if (existing === 'overwrite' ? !areMaps || isEmpty(old) : value !== null && isEmpty(old)) target.set(key, value);
  }
}

function deepCopy(value: GoValue, copied: { count: number }): GoValue {
  if ((!isMap(value) && !isList(value)) || isNil(value)) return value;
  if (++copied.count > MAX_LIST_LENGTH) failCall(`the simulation limits a copy to ${MAX_LIST_LENGTH} maps and lists`);
  let copy: GoMap | GoList;
  if (isList(value)) copy = value.map((item) => deepCopy(item, copied));
  else {
    copy = new Map();
    for (const [key, part] of value) copy.set(key, deepCopy(part, copied));
  }
  if (value.goType !== undefined) copy.goType = value.goType;
  return copy;
}
