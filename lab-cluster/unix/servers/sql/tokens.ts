// Splits a SQL statement into words, texts, numbers and signs.
import type { Bytes } from '../../program.ts';
import { syntaxError } from './errors.ts';
import { missingSyntax } from './missing-parts.ts';
import type { Dialect } from './values.ts';

export interface Token {
  /** `quoted`: a name in quotes, which keeps its upper-case letters and is no keyword. */
  readonly kind: 'end' | 'name' | 'number' | 'quoted' | 'sign' | 'text';
  readonly text: Bytes;
  /** Where it begins and ends in the statement. */
  readonly at: number;
  readonly end: number;
}

const SPACE = String.raw`(?:\s+|--[^\n]*|/\*.*?\*/)+`;
const NUMBER = String.raw`(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?`;
const NAME = String.raw`@{0,2}[A-Za-z_\x80-\xff][\w$\x80-\xff]*`;
const SIGN = String.raw`::|<=|>=|<>|!=|\|\||->>|->|!~\*?|~\*|[-+*/%=<>(),.;[\]~]`;

const patterns: Readonly<Record<Dialect, RegExp>> = {
  mysql: new RegExp(
    `(?<space>${SPACE}|#[^\\n]*)|(?<text>'(?:[^'\\\\]|''|\\\\.)*'|"(?:[^"\\\\]|""|\\\\.)*")|\`(?<quoted>[^\`]+)\`|(?<number>${NUMBER})|(?<name>${NAME})|(?<sign>${SIGN}|@)`,
    'sy',
  ),
  postgres: new RegExp(
    `(?<space>${SPACE})|(?<text>'(?:[^']|'')*')|"(?<quoted>[^"]+)"|(?<number>${NUMBER})|(?<name>${NAME})|(?<sign>${SIGN})`,
    'sy',
  ),
};

const ESCAPES: Readonly<Record<string, string>> = { '0': '\0', n: '\n', r: '\r', t: '\t' };

export function tokensOf(statement: Bytes, dialect: Dialect): readonly Token[] {
  const pattern = patterns[dialect];
  const tokens: Token[] = [];
  let at = 0;
  while (at < statement.length) {
    pattern.lastIndex = at;
    const match = pattern.exec(statement);
    if (match === null)
      throw missingSyntax(dialect, statement, [at, at]) ?? syntaxError(dialect, statement, at, statement.charAt(at));
    const { space, text, quoted, number, name, sign } = match.groups ?? {};
    const end = at + match[0].length;
    if (text !== undefined) tokens.push({ kind: 'text', text: unquoted(text, dialect), at, end });
    else if (quoted !== undefined) tokens.push({ kind: 'quoted', text: quoted, at, end });
    else if (number !== undefined) tokens.push({ kind: 'number', text: number, at, end });
    else if (name !== undefined) tokens.push({ kind: 'name', text: name, at, end });
    else if (space === undefined) tokens.push({ kind: 'sign', text: sign ?? '', at, end });
    at = end;
  }
  return [...tokens, { kind: 'end', text: '', at, end: at }];
}

function unquoted(text: Bytes, dialect: Dialect): Bytes {
  const quote = text.charAt(0);
  const inner = text.slice(1, -1).replaceAll(quote + quote, quote);
  return dialect === 'mysql' ? inner.replace(/\\(.)/gs, (_, letter: string) => ESCAPES[letter] ?? letter) : inner;
}

/** Splits at semicolons outside of quotes and comments. */
export function splitStatements(text: Bytes): readonly Bytes[] {
  const parts = text.match(/(?:--[^\n]*(?:\n|$)|\/\*.*?\*\/|'(?:[^'\\]|''|\\.)*'|"[^"]*"|[^;'"])+/gs) ?? [];
  return parts.map((part) => part.replace(/^(?:\s+|--[^\n]*(?:\n|$))+/, '').trim()).filter((part) => part !== '');
}
