// Reads JSON values that follow each other, also while the text still arrives.
import { toText } from '../../../bytes.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { Json } from './json.ts';

const MAX_DEPTH = 256;
const PARSE_ERROR = 4;
/** Simplified: the real jq reads on until it has no memory left. */
const MAX_VALUE_BYTES = 64 * 1024 * 1024;

/** A value of which more text must come. */
interface OpenValue {
  /** Each part is read only once, so that a long value does not take time with its square. */
  readonly parts: Bytes[];
  bytes: number;
  /** A number, `true`, `false` or `null`. */
  readonly isWord: boolean;
  /** Open lists and objects. */
  depth: number;
  isInString: boolean;
  isEscaped: boolean;
}

/** The input is no JSON. jq prints this message without its name. */
export class JsonSyntaxError extends ToolFailure {}

/** Finds whole values in text that arrives in parts. */
export class JsonReader {
  #text = '';
  #at = 0;
  #open: OpenValue | undefined;
  /** Where the next value begins. */
  #place: Place = { line: 1, column: 0 };
  #hasEnded = false;

  /** UTF-8. `''`: the end. */
  add(text: Bytes): void {
    if (text === '') this.#hasEnded = true;
    this.#text = this.#text.slice(this.#at) + text;
    this.#at = 0;
  }

  /** Undefined: no further value is complete. */
  next(): Json | undefined {
    this.#open ??= this.#begin();
    const open = this.#open;
    if (open === undefined) return undefined;
    const end = this.#findEnd(open);
    const part = this.#text.slice(this.#at, end);
    this.#at += part.length;
    open.parts.push(part);
    open.bytes += part.length;
    if (open.bytes > MAX_VALUE_BYTES) throw new ToolFailure('error: a value is longer than 64 MiB', PARSE_ERROR);
    if (end === undefined && !this.#hasEnded) return undefined;
    this.#open = undefined;
    const source = toText(open.parts.join(''));
    const value = new JsonParser(source, this.#place).read();
    this.#place = placeAfter(this.#place, source);
    return value;
  }

  /** Skips the space before the next value. */
  #begin(): OpenValue | undefined {
    const blanks = this.#at;
    while (/[\s\x1e]/.test(this.#text.charAt(this.#at))) this.#at += 1;
    this.#place = placeAfter(this.#place, this.#text.slice(blanks, this.#at));
    const first = this.#text.charAt(this.#at);
    if (first === '') return undefined;
    return { parts: [], bytes: 0, isWord: !/["[{]/.test(first), depth: 0, isInString: false, isEscaped: false };
  }

  /** Where the value ends in the present text. Undefined: it does not end there. */
  #findEnd(open: OpenValue): number | undefined {
    const text = this.#text;
    if (open.isWord) {
      const delimiter = /[\s[\]{}",:]/g;
      // A delimiter that begins a value is a syntax error, which the parser reports.
      delimiter.lastIndex = this.#at + (open.bytes === 0 ? 1 : 0);
      return delimiter.exec(text)?.index;
    }
    for (let at = this.#at; at < text.length; at++) {
      const byte = text.charAt(at);
      if (open.isEscaped) open.isEscaped = false;
      else if (open.isInString) {
        if (byte === '\\') open.isEscaped = true;
        else if (byte === '"') {
          open.isInString = false;
          if (open.depth === 0) return at + 1;
        }
      } else if (byte === '"') open.isInString = true;
      else if (byte === '[' || byte === '{') open.depth += 1;
      else if ((byte === ']' || byte === '}') && --open.depth === 0) return at + 1;
    }
    return undefined;
  }
}

interface Place {
  readonly line: number;
  readonly column: number;
}

function placeAfter({ line, column }: Place, text: string): Place {
  const newline = text.lastIndexOf('\n');
  return newline === -1
    ? { line, column: column + text.length }
    : { line: line + text.split('\n').length - 1, column: text.length - newline - 1 };
}

function endOfString(text: string, start: number): number | undefined {
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '\\') at += 1;
    else if (text[at] === '"') return at + 1;
  }
  return undefined;
}

/** Parses one whole value. Throws a ToolFailure with jq's message. */
export function parseJson(text: string): Json {
  return new JsonParser(text, { line: 1, column: 0 }).read();
}

class JsonParser {
  readonly #text: string;
  readonly #start: Place;
  #at = 0;

  constructor(text: string, start: Place) {
    this.#text = text;
    this.#start = start;
  }

  read(): Json {
    const value = this.#readValue(0);
    this.#skipBlanks();
    if (this.#at < this.#text.length) throw this.#fail('Invalid numeric literal');
    return value;
  }

  #readValue(depth: number): Json {
    if (depth > MAX_DEPTH) throw this.#fail('Exceeds depth limit for parsing');
    this.#skipBlanks();
    const first = this.#text.charAt(this.#at);
    if (first === '"') return this.#readString();
    if (first === '[') return this.#readArray(depth);
    if (first === '{') return this.#readObject(depth);
    if (first === '') throw this.#fail('Unfinished JSON term');
    const word = this.#skip(/[^\s[\]{}",:]+/y);
    if (word === 'null' || word === 'nan') return word === 'null' ? null : Number.NaN;
    if (word === 'true' || word === 'false') return word === 'true';
    if (!/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(word)) throw this.#fail('Invalid numeric literal');
    return Number(word);
  }

  #readArray(depth: number): Json {
    const items: Json[] = [];
    this.#at += 1;
    if (this.#take(']')) return items;
    for (;;) {
      this.#skipBlanks();
      if (this.#text[this.#at] === ']') throw this.#fail('Expected another array element');
      items.push(this.#readValue(depth + 1));
      if (this.#take(']')) return items;
      if (!this.#take(','))
        throw this.#fail(this.#at < this.#text.length ? 'Expected separator between values' : 'Unfinished JSON term');
    }
  }

  #readObject(depth: number): Json {
    const object = new Map<string, Json>();
    this.#at += 1;
    if (this.#take('}')) return object;
    for (;;) {
      this.#skipBlanks();
      if (this.#at >= this.#text.length) throw this.#fail('Unfinished JSON term');
      if (this.#text[this.#at] !== '"')
        throw this.#fail(this.#text[this.#at] === '}' ? 'Expected another key-value pair' : 'Invalid numeric literal');
      const key = this.#readString();
      if (!this.#take(':'))
        throw this.#fail(
          this.#at < this.#text.length ? 'Objects must consist of key:value pairs' : 'Unfinished JSON term',
        );
      object.set(key, this.#readValue(depth + 1));
      if (this.#take('}')) return object;
      if (!this.#take(','))
        throw this.#fail(this.#at < this.#text.length ? 'Expected separator between values' : 'Unfinished JSON term');
    }
  }

  #readString(): string {
    const end = endOfString(this.#text, this.#at);
    if (end === undefined) throw this.#fail('Unfinished string');
    const source = this.#text.slice(this.#at, end);
    this.#at = end;
    // Control characters are allowed inside a string, unlike in strict JSON.
    const strict = source.replace(/[\0-\x1f]/g, (unit) => `\\u00${unit.charCodeAt(0).toString(16).padStart(2, '0')}`);
    if (/\\(?:[^"\\/bfnrtu]|u(?![\da-fA-F]{4}))/.test(strict.replaceAll('\\\\', '')))
      throw this.#fail('Invalid escape');
    const text: unknown = JSON.parse(strict);
    return typeof text === 'string' ? text : '';
  }

  #take(symbol: string): boolean {
    this.#skipBlanks();
    if (this.#text[this.#at] !== symbol) return false;
    this.#at += 1;
    return true;
  }

  #skipBlanks(): void {
    this.#skip(/\s+/y);
  }

  #skip(expression: RegExp): string {
    expression.lastIndex = this.#at;
    const found = expression.exec(this.#text)?.[0] ?? '';
    this.#at += found.length;
    return found;
  }

  #fail(message: string): JsonSyntaxError {
    // jq notices an error when it has read the next character.
    const { line, column } = placeAfter(this.#start, this.#text.slice(0, this.#at + 1));
    const end = this.#at >= this.#text.length ? 'EOF at ' : '';
    return new JsonSyntaxError(`parse error: ${message} at ${end}line ${line}, column ${column}`, PARSE_ERROR);
  }
}
