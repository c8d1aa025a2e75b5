// Functions that only calculate with values. The first parameter is the input, the others are the arguments.
import { calculate, splitText } from './arithmetic.ts';
import { formatValue } from './formats.ts';
import { compareJson, isArray, isObject, JqError, type Json, sortedKeys, typeOf } from './json.ts';
import { indexesOf } from './paths.ts';
import { printJson } from './print-json.ts';
import { parseJson } from './read-json.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { toBytes } from '../../../bytes.ts';

type Calculation = (values: readonly Json[]) => Json;

/** A name without a number of arguments stands for the function without and the one with one argument. */
export const valueFunctions: Readonly<Record<string, Calculation>> = {
  'length/0': ([value = null]) => lengthOf(value),
  'utf8bytelength/0': ([value = null]) => toBytes(text(value)).length,
  'keys/0': ([value = null]) => keysOf(value, true),
  'keys_unsorted/0': ([value = null]) => keysOf(value, false),
  'has/1': ([value = null, key = null]) => {
    if (isObject(value) && typeof key === 'string') return value.has(key);
    if (isArray(value) && typeof key === 'number') return key >= 0 && key < value.length;
    throw new JqError(
      `Cannot check whether ${typeOf(value)} has a ${typeof key === 'string' ? 'string' : typeOf(key)} key`,
    );
  },
  'in/1': ([key = null, value = null]) => valueFunctions['has/1']?.([value, key]) ?? false,
  'contains/1': ([value = null, part = null]) => contains(value, part),
  'inside/1': ([part = null, value = null]) => contains(value, part),
  add: ([value = null]) => list(value).reduce<Json>((sum, item) => calculate('+', sum, item), null),
  'any/0': ([value = null]) => list(value).some((item) => item !== null && item !== false),
  'all/0': ([value = null]) => list(value).every((item) => item !== null && item !== false),
  'flatten/0': ([value = null]) => flatten(list(value), Infinity),
  'flatten/1': ([value = null, depth = null]) => flatten(list(value), number(depth)),
  'sort/0': ([value = null]) => [...sortable(value)].sort(compareJson),
  'unique/0': ([value = null]) =>
    [...sortable(value)]
      .sort(compareJson)
      .filter((item, at, all) => at === 0 || compareJson(all[at - 1] ?? null, item) !== 0),
  'min/0': ([value = null]) =>
    sortable(value).reduce<Json | undefined>(
      (best, item) => (best === undefined || compareJson(item, best) < 0 ? item : best),
      undefined,
    ) ?? null,
  'max/0': ([value = null]) =>
    sortable(value).reduce<Json | undefined>(
      (best, item) => (best === undefined || compareJson(item, best) >= 0 ? item : best),
      undefined,
    ) ?? null,
  sort_by: ([pairs = null]) => sortPairs(pairs).map(([, value]) => value),
  group_by: ([pairs = null]) => groups(pairs),
  unique_by: ([pairs = null]) => groups(pairs).map(([first = null]) => first),
  min_by: ([pairs = null]) => sortPairs(pairs)[0]?.[1] ?? null,
  max_by: ([pairs = null]) => sortPairs(pairs).at(-1)?.[1] ?? null,
  'reverse/0': ([value = null]) =>
    typeof value === 'string' ? Array.from(value).reverse().join('') : value === null ? [] : list(value).toReversed(),
  'first/0': ([value = null]) => list(value)[0] ?? null,
  'last/0': ([value = null]) => list(value).at(-1) ?? null,
  'nth/1': ([value = null, index = null]) => list(value)[number(index)] ?? null,
  'transpose/0': ([value = null]) => {
    const rows = list(value).map(list);
    return Array.from({ length: Math.max(0, ...rows.map((row) => row.length)) }, (_, at) =>
      rows.map((row) => row[at] ?? null),
    );
  },
  'tostring/0': ([value = null]) => (typeof value === 'string' ? value : printJson(value)),
  'tojson/0': ([value = null]) => printJson(value),
  'fromjson/0': ([value = null]) => parseText(text(value)),
  'tonumber/0': ([value = null]) => {
    if (typeof value === 'number') return value;
    if (typeof value !== 'string')
      throw new JqError(`${typeOf(value)} (${printJson(value)}) cannot be parsed as a number`);
    const parsed = parseText(value);
    if (typeof parsed !== 'number') throw new JqError(`Cannot be parsed as a number: ${value}`);
    return parsed;
  },
  'type/0': ([value = null]) => typeOf(value),
  'infinite/0': () => Infinity,
  'nan/0': () => Number.NaN,
  'isinfinite/0': ([value = null]) => Math.abs(number(value)) === Infinity,
  'isnan/0': ([value = null]) => Number.isNaN(number(value)),
  'isnormal/0': ([value = null]) => Number.isFinite(number(value)) && value !== 0,
  'null/0': () => null,
  'true/0': () => true,
  'false/0': () => false,
  'floor/0': ([value = null]) => Math.floor(number(value)),
  'ceil/0': ([value = null]) => Math.ceil(number(value)),
  'round/0': ([value = null]) => Math.sign(number(value)) * Math.round(Math.abs(number(value))),
  'trunc/0': ([value = null]) => Math.trunc(number(value)),
  'fabs/0': ([value = null]) => Math.abs(number(value)),
  'abs/0': ([value = null]) => Math.abs(number(value)),
  'sqrt/0': ([value = null]) => Math.sqrt(number(value)),
  'log/0': ([value = null]) => Math.log(number(value)),
  'log2/0': ([value = null]) => Math.log2(number(value)),
  'log10/0': ([value = null]) => Math.log10(number(value)),
  'exp/0': ([value = null]) => Math.exp(number(value)),
  'pow/2': ([, base = null, power = null]) => number(base) ** number(power),
  'ascii_downcase/0': ([value = null]) => text(value).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  'ascii_upcase/0': ([value = null]) => text(value).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  'explode/0': ([value = null]) => Array.from(text(value), (character) => character.codePointAt(0) ?? 0),
  'implode/0': ([value = null]) => String.fromCodePoint(...list(value).map(number)),
  'ltrimstr/1': ([value = null, part = null]) =>
    typeof value === 'string' && typeof part === 'string' && value.startsWith(part) ? value.slice(part.length) : value,
  'rtrimstr/1': ([value = null, part = null]) =>
    typeof value === 'string' && typeof part === 'string' && part !== '' && value.endsWith(part)
      ? value.slice(0, -part.length)
      : value,
  'trim/0': ([value = null]) => text(value).trim(),
  'ltrim/0': ([value = null]) => text(value).trimStart(),
  'rtrim/0': ([value = null]) => text(value).trimEnd(),
  'startswith/1': ([value = null, part = null]) => {
    if (typeof value !== 'string' || typeof part !== 'string') throw new JqError('startswith() requires string inputs');
    return value.startsWith(part);
  },
  'endswith/1': ([value = null, part = null]) => {
    if (typeof value !== 'string' || typeof part !== 'string') throw new JqError('endswith() requires string inputs');
    return value.endsWith(part);
  },
  'split/1': ([value = null, separator = null]) => {
    if (typeof value !== 'string' || typeof separator !== 'string')
      throw new JqError('split input and separator must be strings');
    return splitText(value, separator);
  },
  'join/1': ([value = null, separator = null]) => joinTexts(list(value), separator),
  'index/1': ([value = null, part = null]) => positions(value, part)?.[0] ?? null,
  'rindex/1': ([value = null, part = null]) => positions(value, part)?.at(-1) ?? null,
  'indices/1': ([value = null, part = null]) => positions(value, part),
  'ascii/0': ([value = null]) => String.fromCharCode(number(value)),
};

function lengthOf(value: Json): number {
  if (value === null) return 0;
  if (typeof value === 'boolean') throw new JqError(`boolean (${value}) has no length`);
  if (typeof value === 'number') return Math.abs(value);
  if (typeof value === 'string') return Array.from(value).length;
  return isArray(value) ? value.length : isObject(value) ? value.size : 0;
}

function keysOf(value: Json, isSorted: boolean): Json {
  if (isArray(value)) return [...value.keys()];
  if (!isObject(value)) throw new JqError(`${typeOf(value)} (${printJson(value)}) has no keys`);
  return isSorted ? sortedKeys(value) : [...value.keys()];
}

function contains(value: Json, part: Json): boolean {
  if (isObject(value) && isObject(part))
    return [...part].every(([key, item]) => value.has(key) && contains(value.get(key) ?? null, item));
  if (isArray(value) && isArray(part))
    return part.every((item) =>
      value.some((candidate) => typeOf(candidate) === typeOf(item) && contains(candidate, item)),
    );
  if (typeof value === 'string' && typeof part === 'string') return value.includes(part);
  if (typeOf(value) === typeOf(part)) return compareJson(value, part) === 0;
  throw new JqError(
    `${typeOf(value)} (${printJson(value)}) and ${typeOf(part)} (${printJson(part)}) cannot have their containment checked`,
  );
}

function flatten(items: readonly Json[], depth: number): readonly Json[] {
  if (depth < 0) throw new JqError('flatten depth must not be negative');
  return items.flatMap((item) => (isArray(item) && depth > 0 ? flatten(item, depth - 1) : [item]));
}

type Pair = readonly [key: Json, value: Json];

function sortPairs(pairs: Json): readonly Pair[] {
  const all = list(pairs).map((pair): Pair => [list(pair)[0] ?? null, list(pair)[1] ?? null]);
  return all.sort(([a], [b]) => compareJson(a, b));
}

function groups(pairs: Json): readonly (readonly Json[])[] {
  const found: { readonly key: Json; readonly values: Json[] }[] = [];
  for (const [key, value] of sortPairs(pairs)) {
    const last = found.at(-1);
    if (last !== undefined && compareJson(last.key, key) === 0) last.values.push(value);
    else found.push({ key, values: [value] });
  }
  return found.map(({ values }) => values);
}

function joinTexts(items: readonly Json[], separator: Json): Json {
  if (items.length === 0) return '';
  const parts = items.map((item) => {
    if (isArray(item) || isObject(item))
      throw new JqError(
        `string (${printJson(text(separator))}) and ${typeOf(item)} (${printJson(item)}) cannot be added`,
      );
    return item === null ? '' : formatValue('text', item);
  });
  return parts.join(text(separator));
}

function positions(value: Json, part: Json): readonly number[] | null {
  if (value === null) return null;
  if (isArray(value)) return indexesOf(value, isArray(part) ? part : [part]);
  if (typeof value !== 'string' || typeof part !== 'string')
    throw new JqError(`Cannot determine indices of ${typeOf(part)} in ${typeOf(value)}`);
  const found: number[] = [];
  for (let at = value.indexOf(part); at !== -1 && part !== ''; at = value.indexOf(part, at + 1))
    found.push(Array.from(value.slice(0, at)).length);
  return found;
}

function parseText(source: string): Json {
  try {
    return parseJson(source);
  } catch (error) {
    if (error instanceof ToolFailure)
      throw new JqError(`${error.message.replace('parse error: ', '')} (while parsing '${source}')`);
    throw error;
  }
}

function list(value: Json): readonly Json[] {
  if (isArray(value)) return value;
  if (isObject(value)) return [...value.values()];
  throw new JqError(`Cannot iterate over ${typeOf(value)}${value === null ? '' : ` (${printJson(value)})`}`);
}

function sortable(value: Json): readonly Json[] {
  if (isArray(value)) return value;
  throw new JqError(`${typeOf(value)} (${printJson(value)}) cannot be sorted, as it is not an array`);
}

function number(value: Json): number {
  if (typeof value === 'number') return value;
  throw new JqError(`${typeOf(value)} (${printJson(value)}) number required`);
}

function text(value: Json): string {
  if (typeof value === 'string') return value;
  throw new JqError(`${typeOf(value)} (${printJson(value)}) cannot be used as a string`);
}
