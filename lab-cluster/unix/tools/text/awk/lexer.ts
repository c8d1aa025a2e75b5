// Cuts an awk program into tokens. The parser says where a `/` begins a regular expression.
import type { Bytes } from '../../../program.ts';
import { leadingNumber } from '../../../text/numbers.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';

export type Token =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly text: Bytes }
  /** `isCall`: a parenthesis follows directly. */
  | { readonly kind: 'name'; readonly text: Bytes; readonly isCall: boolean }
  | { readonly kind: 'word'; readonly text: Bytes }
  /** An operator, `newline` or `end`. */
  | { readonly kind: 'symbol'; readonly text: Bytes };

const keywords = new Set(
  'BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf'.split(
    ' ',
  ),
);
export const builtinNames = new Set(
  (
    'atan2 cos exp int log rand sin sqrt srand gsub index length match split sprintf sub substr tolower toupper close system fflush ' +
    'gensub systime strftime mktime and or xor lshift rshift compl'
  ).split(' '),
);

const symbols = /\*\*=|\*\*|&&|\|\||\+\+|--|[-+*/%^!=<>]=|>>|!~|[-+*/%^!<>=~?:,;(){}[\]$|]/y;
const blanks = /(?:[ \t\r]|\\\r?\n|#[^\n]*)*/y;
const stringEscapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
  '/': '/',
};

export class Lexer {
  line = 1;
  readonly #source: Bytes;
  /** The position after the current token. */
  #at = 0;
  #start = 0;

  constructor(source: Bytes) {
    this.#source = source;
  }

  next(): Token {
    this.#skip(blanks);
    this.#start = this.#at;
    const byte = this.#source.charAt(this.#at);
    if (byte === '') return { kind: 'symbol', text: 'end' };
    if (byte === '\n') {
      this.#at += 1;
      this.line += 1;
      return { kind: 'symbol', text: 'newline' };
    }
    if (byte === '"') return { kind: 'string', text: this.#readString() };
    if (/[\d.]/.test(byte)) {
      const text = this.#skip(/0[xX][\da-fA-F]+|\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?/y);
      if (text !== '') return { kind: 'number', value: numberOf(text) };
    }
    const name = this.#skip(/[A-Za-z_]\w*/y);
    if (name !== '') {
      if (keywords.has(name) || builtinNames.has(name)) return { kind: 'word', text: name };
      return { kind: 'name', text: name, isCall: this.#source[this.#at] === '(' };
    }
    const symbol = this.#skip(symbols);
    if (symbol === '') throw this.error('Unexpected token');
    return { kind: 'symbol', text: symbol.replace('**', '^') };
  }

  /** Reads the regular expression whose first slash was the current token, `/` or `/=`. */
  readRegex(): Bytes {
    this.#at = this.#start + 1;
    const text = this.#skip(/(?:\\[^\n]|\[\^?\]?(?:\[:\w+:\]|[^\]\n])*\]|[^/\\\n])*/y);
    if (this.#source[this.#at] !== '/') throw this.error('Unexpected token');
    this.#at += 1;
    return text;
  }

  /** True if this stands after the current token. */
  isFollowedBy(expression: RegExp): boolean {
    expression.lastIndex = this.#at;
    return expression.test(this.#source);
  }

  error(message: string): ToolFailure {
    return new ToolFailure(`cmd. line:${this.line}: ${message}`);
  }

  #readString(): Bytes {
    this.#at += 1;
    const text = this.#skip(/(?:\\[^]|[^"\\\n])*/y);
    if (this.#source[this.#at] !== '"') throw this.error('Unterminated string');
    this.#at += 1;
    this.line += text.split('\n').length - 1;
    return unescapeString(text);
  }

  #skip(expression: RegExp): Bytes {
    expression.lastIndex = this.#at;
    const found = expression.exec(this.#source)?.[0] ?? '';
    this.#at += found.length;
    this.line += expression === blanks ? found.split('\n').length - 1 : 0;
    return found;
  }
}

/** A leading zero means octal. */
function numberOf(text: Bytes): number {
  return /^0[0-7]+$/.test(text) ? Number.parseInt(text, 8) : (leadingNumber(text) ?? 0);
}

/** Also for `-v` and assignments among the operands. A backslash before another character disappears. */
export function unescapeString(text: Bytes): Bytes {
  return text.replace(
    /\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|\n|([^]))/g,
    (_, octal?: string, hex?: string, letter?: string) => {
      if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8) & 255);
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      return letter === undefined ? '' : (stringEscapes[letter] ?? letter);
    },
  );
}
