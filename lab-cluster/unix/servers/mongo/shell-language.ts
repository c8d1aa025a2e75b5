// Reads what people type into mongosh: calls such as `db.items.find({ price: { $gt: 3 } }).limit(2)`, with their
// arguments as values.
// Simplified: the language has no variables, functions or loops.
import type { Bytes } from '../../program.ts';
import { notSimulated, ShellError, unknownName } from './missing-parts.ts';

/** A value of a document. Dates and object ids are objects with one key, as in Extended JSON. */
export type Value = Bytes | number | boolean | null | readonly Value[] | Document;
export interface Document {
  readonly [name: string]: Value;
}

/** `.find(…)` is a call, `.items` and `.ok` are names. */
export interface Step {
  readonly name: Bytes;
  readonly args?: readonly Value[];
}

const TOKEN =
  /\s+|\/\/[^\n]*|(?<text>'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`)|(?<number>-?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)|(?<name>[A-Za-z_$][\w$]*)|(?<sign>[{}[\](),:;.])/gy;

interface Token {
  readonly kind: 'name' | 'number' | 'sign' | 'text';
  readonly text: Bytes;
}

/** The steps of each statement. */
export function parseShell(text: Bytes): readonly (readonly Step[])[] {
  return new ShellParser(tokensOf(text)).statements();
}

function tokensOf(text: Bytes): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (const match of text.matchAll(TOKEN)) {
    at = match.index + match[0].length;
    const { text: quoted, number, name, sign } = match.groups ?? {};
    if (quoted !== undefined)
      tokens.push({
        kind: 'text',
        text: quoted.slice(1, -1).replace(/\\(.)/g, (_, letter: string) => (letter === 'n' ? '\n' : letter)),
      });
    else if (number !== undefined) tokens.push({ kind: 'number', text: number });
    else if (name !== undefined) tokens.push({ kind: 'name', text: name });
    else if (sign !== undefined) tokens.push({ kind: 'sign', text: sign });
  }
  if (/[=+*<>!&|?/]/.test(text.charAt(at)))
    throw notSimulated('variables and operators in mongosh. Use plain calls on db');
  if (at < text.length) throw new ShellError(`SyntaxError: Unexpected character '${text.charAt(at)}'.`);
  return tokens;
}

class ShellParser {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  statements(): readonly (readonly Step[])[] {
    const all: (readonly Step[])[] = [];
    while (this.#at < this.#tokens.length) if (!this.#accept(';')) all.push(this.#steps());
    return all;
  }

  #steps(): readonly Step[] {
    const steps: Step[] = [];
    do {
      const { kind, text } = this.#take();
      if (kind !== 'name') throw unexpected(text);
      steps.push(this.#accept('(') ? { name: text, args: this.#list(')') } : { name: text });
    } while (this.#accept('.'));
    return steps;
  }

  #value(): Value {
    const { kind, text } = this.#take();
    if (kind === 'text') return text;
    if (kind === 'number') return Number(text);
    if (text === '[') return this.#list(']');
    if (text === '{') return this.#document();
    if (kind !== 'name') throw unexpected(text);
    if (text === 'true' || text === 'false') return text === 'true';
    if (text === 'null' || text === 'undefined') return null;
    if (text === 'new') return this.#value();
    const [first = null] = this.#accept('(') ? this.#list(')') : [];
    if (text === 'ObjectId') return { $oid: first };
    if (text === 'ISODate' || text === 'Date') return { $date: first };
    if (/^(?:Number(?:Int|Long|Decimal)|Int32|Long|Double)$/.test(text)) return Number(first);
    throw unknownName('global', text, `ReferenceError: ${text} is not defined`);
  }

  #document(): Document {
    const entries: [Bytes, Value][] = [];
    while (!this.#accept('}')) {
      const name = this.#take().text;
      if (!this.#accept(':')) throw unexpected(this.#tokens[this.#at]?.text ?? '');
      entries.push([name, this.#value()]);
      this.#accept(',');
    }
    return Object.fromEntries(entries);
  }

  #list(end: Bytes): readonly Value[] {
    const items: Value[] = [];
    while (!this.#accept(end)) {
      items.push(this.#value());
      this.#accept(',');
    }
    return items;
  }

  #take(): Token {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw new ShellError('SyntaxError: Unexpected end of input');
    return token;
  }

  #accept(sign: Bytes): boolean {
    const { kind, text } = this.#tokens[this.#at] ?? {};
    const found = kind === 'sign' && text === sign;
    if (found) this.#at++;
    return found;
  }
}

function unexpected(text: Bytes): ShellError {
  return new ShellError(`SyntaxError: Unexpected token '${text}'`);
}

/** A text without quotes, and other values as JSON. */
export function plainText(value: Value | undefined): Bytes {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}

/** As mongosh prints a value: on one line if it is short. */
export function printed(value: Value, indent = ''): Bytes {
  if (typeof value === 'string')
    return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "\\'").replaceAll('\n', '\\n')}'`;
  if (value === null || typeof value !== 'object') return String(value);
  const isList = Array.isArray(value);
  if (!isList && '$oid' in value) return `ObjectId('${plainText(value['$oid'])}')`;
  if (!isList && '$date' in value) return `ISODate('${plainText(value['$date'])}')`;
  const inner = `${indent}  `;
  const parts = isList
    ? value.map((item: Value) => printed(item, inner))
    : Object.entries(value).map(
        ([name, item]) => `${/^[\w$]+$/.test(name) && !/^\d/.test(name) ? name : `'${name}'`}: ${printed(item, inner)}`,
      );
  const [open, close] = isList ? ['[', ']'] : ['{', '}'];
  if (parts.length === 0) return open + close;
  const line = `${open} ${parts.join(', ')} ${close}`;
  const isShort = !line.includes('\n') && line.length + indent.length <= 76 && (parts.length <= 6 || !isList);
  return isShort ? line : `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
}
