// Reads the text of `--set` and its relatives, such as `a.b[0]=x,c={1,2}`, into values. Models pkg/strvals.
import { parseIntProblem } from '../../../api/shared/go/parse-int.ts';
import { quoted } from '../../go-template/strings.ts';
import {
  fromJson,
  type GoList,
  type GoMap,
  type GoValue,
  Int64,
  isList,
  isMap,
  typeOf,
} from '../../go-template/values.ts';
import { ValuesError } from './values-file.ts';

export type SetFlag = 'set' | 'set-string' | 'set-file' | 'set-json' | 'set-literal';

/** The keys and indexes that lead to a value. */
export type ValuePath = readonly (string | number)[];

const MAX_INDEX = 65_536;
const MAX_NESTING = 30;
const JSON_TOKEN = /\s*(?:"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*|true|false|null|[[\]{},:])/y;

/** Changes `values`, and returns the paths that the text sets. Throws a `ValuesError`. */
export function applySetFlag(
  values: GoMap,
  flag: SetFlag,
  text: string,
  readFile: (name: string) => string,
): readonly ValuePath[] {
  const parser = new SetParser(flag, text, readFile);
  while (!parser.isAtEnd) parser.readKey(values, [], 0);
  return parser.paths;
}

class SetParser {
  readonly paths: ValuePath[] = [];
  readonly #flag: SetFlag;
  readonly #text: string;
  readonly #readFile: (name: string) => string;
  #at = 0;

  constructor(flag: SetFlag, text: string, readFile: (name: string) => string) {
    this.#flag = flag;
    this.#text = text;
    this.#readFile = readFile;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#text.length;
  }

  readKey(map: GoMap, path: ValuePath, level: number): void {
    const [key, stop] = this.#until(this.#flag === 'set-literal' ? '=[.' : '=[,.');
    const set = (value: GoValue): void => void (key === '' || map.set(key, value));
    if (stop === '' && key !== '') fail(`key ${quoted(key)} has no value`);
    if (stop === ',') fail(`key ${quoted(key)} has no value (cannot end with ,)`);
    if (stop === '=') set(this.#value([...path, key]));
    if (stop === '[') {
      const index = this.#index();
      if (index !== undefined)
        set(this.#item(map.has(key) ? listFrom(map.get(key)) : [], index, [...path, key], level));
    }
    if (stop !== '.') return;
    if (level >= MAX_NESTING)
      fail(`value name nested level is greater than maximum supported nested level of ${MAX_NESTING}`);
    const inner = map.has(key) ? map.get(key) : new Map<string, GoValue>();
    if (!isMap(inner)) return failConversion(inner, 'map[string]interface {}');
    const wasAtEnd = this.isAtEnd;
    this.readKey(inner, [...path, key], level + 1);
    if (inner.size > 0) set(inner);
    else if (!wasAtEnd) fail(`key map ${quoted(key)} has no value`);
  }

  #index(): number | undefined {
    const [digits, stop] = this.#until(']');
    if (stop === '') return undefined;
    const problem = parseIntProblem(digits);
    if (problem !== undefined) fail(`error parsing index: ${problem.replace('ParseInt', 'Atoi')}`);
    const index = Number(digits);
    if (index < 0) fail(`negative ${index} index not allowed`);
    if (index > MAX_INDEX) fail(`index of ${index} is greater than maximum supported index of ${MAX_INDEX}`);
    return index;
  }

  #item(list: GoList, index: number, outer: ValuePath, level: number): GoList {
    const path = [...outer, index];
    // Simplified: Helm does not limit the depth of lists.
    if (path.length > 4 * MAX_NESTING) fail(`the simulation limits a key to ${4 * MAX_NESTING} parts`);
    const [rest, stop] = this.#until('[.=');
    if (rest !== '')
      fail(`unexpected data at end of array index: [${Array.from(rest, (sign) => `'${sign}'`).join(' ')}]`);
    const old = list[index] ?? null;
    let item: GoValue;
    if (stop === '=') item = this.#value(path);
    else if (this.isAtEnd) return list;
    else if (stop === '.') {
      item = isMap(old) ? old : new Map();
      this.readKey(item, path, level);
    } else {
      const next = this.#index();
      if (next === undefined) return list;
      item = this.#item(old === null ? [] : listFrom(old), next, path, level);
    }
    while (list.length < index) list.push(null);
    list[index] = item;
    return list;
  }

  #value(path: ValuePath): GoValue {
    this.paths.push(path);
    if (this.#flag === 'set-literal') return this.#until('')[0];
    if (this.#flag === 'set-json') return this.#json();
    if (this.isAtEnd) return '';
    if (this.#text[this.#at] !== '{') return this.#typed(this.#until(',')[0]);
    this.#at++;
    const items: GoList = [];
    for (;;) {
      const [text, stop] = this.#until(',}');
      if (stop === '') fail("list must terminate with '}'");
      items.push(this.#typed(text));
      if (stop === '}') break;
    }
    if (this.#text[this.#at] === ',') this.#at++;
    return items;
  }

  #typed(text: string): GoValue {
    if (this.#flag === 'set-file') return this.#readFile(text);
    if (this.#flag === 'set-string') return text;
    const word = text.toLowerCase();
    if (word === 'true' || word === 'false') return word === 'true';
    if (word === 'null') return null;
    const isNumber = text === '0' || (!text.startsWith('0') && parseIntProblem(text) === undefined);
    return isNumber ? new Int64(BigInt(text)) : text;
  }

  #json(): GoValue {
    if (this.#skipsSeparator()) return null;
    const start = this.#at;
    let depth = 0;
    do {
      JSON_TOKEN.lastIndex = this.#at;
      const token = JSON_TOKEN.exec(this.#text)?.[0] ?? fail('invalid JSON');
      this.#at += token.length;
      depth += /[[{]$/.test(token) ? 1 : /[\]}]$/.test(token) ? -1 : 0;
    } while (depth > 0);
    const value = jsonValueOf(this.#text.slice(start, this.#at));
    this.#skipsSeparator();
    return value === undefined ? fail('invalid JSON') : value;
  }

  /** Skips spaces. True if a comma, which it also skips, or the end follows. */
  #skipsSeparator(): boolean {
    while (/\s/.test(this.#text.charAt(this.#at))) this.#at++;
    if (this.#text[this.#at] !== ',') return this.isAtEnd;
    this.#at++;
    return true;
  }

  /** Returns the text up to one of `stops`, and that character. It is empty at the end. */
  #until(stops: string): readonly [string, string] {
    let text = '';
    while (!this.isAtEnd) {
      const sign = this.#text.charAt(this.#at++);
      if (stops.includes(sign)) return [text, sign];
      text += sign === '\\' && this.#flag !== 'set-literal' ? this.#text.charAt(this.#at++) : sign;
    }
    return [text, ''];
  }
}

/** Undefined for invalid JSON, and for JSON that is nested too deeply. */
export function jsonValueOf(text: string): GoValue | undefined {
  try {
    return fromJson(JSON.parse(text));
  } catch {
    return undefined;
  }
}

function listFrom(value: GoValue | undefined): GoList {
  return isList(value) ? value : failConversion(value, '[]interface {}');
}

function failConversion(value: GoValue | undefined, wanted: string): never {
  fail(
    `unable to parse key: interface conversion: interface {} is ${value === null ? 'nil' : typeOf(value)}, not ${wanted}`,
  );
}

function fail(message: string): never {
  throw new ValuesError(message);
}
