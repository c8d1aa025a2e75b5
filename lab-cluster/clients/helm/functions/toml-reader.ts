// Reads TOML 1.0 for `fromToml`.
// Simplified: Helm returns a syntax error as data, in its library's words. Here such a text fails by name, and so do dates.
import { failCall } from '../../go-template/template-function.ts';
import { type GoList, type GoMap, type GoValue, Int64, isList, isMap, typed } from '../../go-template/values.ts';

const TABLES = '[]map[string]interface {}';
const MAX_DEPTH = 200;
const SPACE = /[ \t]*/y;
const BLANK = /(?:\s|#[^\n]*)*/y;
const LINE_END = /[ \t]*(?:#[^\n]*)?(?:\r?\n|$)/y;
const BASIC = /"""(?:\r?\n)?((?:[^"\\]|\\.|"(?!""(?!")))*)"""|"((?:[^"\\\n]|\\.)*)"/sy;
const LITERAL = /'''(?:\r?\n)?(.*?)'''(?!')|'([^'\n]*)'/sy;
const INTEGER = /^(?:[-+]?(?:0|[1-9](?:_?\d)*)|0x[\da-fA-F](?:_?[\da-fA-F])*|0o[0-7](?:_?[0-7])*|0b[01](?:_?[01])*)$/;
const FLOAT = /^[-+]?(?:0|[1-9](?:_?\d)*)(?:\.\d(?:_?\d)*)?(?:[eE][-+]?\d(?:_?\d)*)?$/;
const ESCAPES: Readonly<Record<string, string>> = { b: '\b', t: '\t', n: '\n', f: '\f', r: '\r', e: '\x1b', '"': '"', '\\': '\\' };

export function readToml(text: string): GoMap {
  return new TomlReader(text).document();
}

class TomlReader {
  readonly #text: string;
  /** The tables that a header or braces have defined. */
  readonly #defined = new Set<GoMap>();
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): GoMap {
    const root: GoMap = new Map();
    let table = root;
    for (this.#take(BLANK); this.#at < this.#text.length; this.#take(BLANK)) {
      const brackets = this.#take(/\[\[?/y)?.[0];
      if (brackets === undefined) this.#pair(table, 0);
      else table = this.#header(root, brackets);
      if (this.#take(LINE_END) === undefined) this.#fail();
    }
    return root;
  }

  #header(root: GoMap, brackets: string): GoMap {
    const [parent, key] = this.#key(root);
    if (this.#take(brackets === '[' ? /\]/y : /\]\]/y) === undefined) this.#fail();
    const old = parent.get(key) ?? (brackets === '[' ? new Map<string, GoValue>() : typed<GoList>(TABLES, []));
    parent.set(key, old);
    if (brackets === '[') {
      if (!isMap(old) || this.#defined.has(old)) return this.#fail();
      this.#defined.add(old);
      return old;
    }
    if (!isList(old) || old.goType !== TABLES) return this.#fail();
    const table: GoMap = new Map();
    old.push(table);
    return table;
  }

  /** Reads a key with dots. Returns the table that holds its last part, and that part. */
  #key(start: GoMap): readonly [GoMap, string] {
    for (let table = start; ; ) {
      this.#take(SPACE);
      const key = this.#string() ?? this.#take(/[\w-]+/y)?.[0] ?? this.#fail();
      this.#take(SPACE);
      if (this.#take(/\./y) === undefined) return [table, key];
      if (!table.has(key)) table.set(key, new Map());
      const found = table.get(key);
      const inner = isList(found) && found.goType === TABLES ? found.at(-1) : found;
      table = isMap(inner) ? inner : this.#fail();
    }
  }

  #pair(start: GoMap, depth: number): void {
    const [table, key] = this.#key(start);
    if (table.has(key) || this.#take(/=[ \t]*/y) === undefined) this.#fail();
    table.set(key, this.#value(depth));
  }

  #value(depth: number): GoValue {
    if (depth > MAX_DEPTH) this.#fail();
    if (this.#take(/\[/y) !== undefined) {
      const list: GoList = [];
      this.#items(/\]/y, () => list.push(this.#value(depth + 1)));
      return list;
    }
    if (this.#take(/\{/y) !== undefined) {
      const table: GoMap = new Map();
      this.#items(/\}/y, () => this.#pair(table, depth + 1));
      this.#defined.add(table);
      return table;
    }
    return this.#string() ?? this.#word(this.#take(/[\w.:+-]+/y)?.[0] ?? '');
  }

  #items(close: RegExp, read: () => unknown): void {
    for (let isSeparated = true; ; isSeparated = this.#take(/,/y) !== undefined) {
      this.#take(BLANK);
      if (this.#take(close) !== undefined) return;
      if (!isSeparated) this.#fail();
      read();
      this.#take(BLANK);
    }
  }

  #word(word: string): GoValue {
    if (word === 'true' || word === 'false') return word === 'true';
    if (/^[-+]?(?:inf|nan)$/.test(word)) return Number(word.replace('inf', 'Infinity'));
    const plain = word.replaceAll('_', '');
    if (!INTEGER.test(word)) return FLOAT.test(word) ? Number(plain) : this.#fail();
    return BigInt.asIntN(64, BigInt(plain)) === BigInt(plain) ? new Int64(BigInt(plain)) : this.#fail();
  }

  #string(): string | undefined {
    const literal = this.#take(LITERAL);
    if (literal !== undefined) return literal[1] ?? literal[2];
    const basic = this.#take(BASIC);
    return (basic?.[1] ?? basic?.[2])?.replace(
      /\\(?:[ \t\r]*\n\s*|(u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|.))/gs,
      (_, code?: string) => {
        if (code === undefined) return '';
        return code.length > 1 ? String.fromCodePoint(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? this.#fail());
      },
    );
  }

  #take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.#text);
    this.#at += match?.[0].length ?? 0;
    return match ?? undefined;
  }

  #fail(): never {
    const line = this.#text.slice(0, this.#at).split('\n').length;
    failCall(`the simulation cannot read line ${line} of this TOML: it is invalid, or has a date`);
  }
}
