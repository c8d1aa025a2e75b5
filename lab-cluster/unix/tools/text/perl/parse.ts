// Reads a program of simple Perl statements: print, say, sleep and exit, with texts, numbers, operators and bpi().
import type { Bytes } from '../../../program.ts';
import { piDigits } from './pi.ts';

export interface PerlStatement {
  readonly name: Bytes;
  readonly values: readonly (() => Bytes)[];
}

export type PerlProgram = readonly PerlStatement[];

type Value = Bytes | number;
type Expression = () => Value;
type Limiter = (count: number) => number;

const TOKEN = /\s*(?:(\d+(?:\.\d+)?)|'((?:[^'\\]|\\.)*)'|"((?:[^"\\$@]|\\.)*)"|(\*\*|[-+*/%().,;]|[a-z]+))/y;
const STATEMENTS = ['print', 'say', 'sleep', 'exit'];
const MAX_DIGITS = 20_000;

/** From the operators that bind least to those that bind most. */
const OPERATORS: readonly Readonly<Record<string, (left: Value, right: Value, limited: Limiter) => Value>>[] = [
  {
    '+': (left, right) => Number(left) + Number(right),
    '-': (left, right) => Number(left) - Number(right),
    '.': (left, right) => `${left}${right}`,
  },
  {
    '*': (left, right) => Number(left) * Number(right),
    '/': (left, right) => Number(left) / Number(right),
    '%': (left, right) => Number(left) % Number(right),
    x: (left, right, limited) => String(left).repeat(limited(Math.max(0, Number(right)))),
  },
  { '**': (left, right) => Number(left) ** Number(right) },
];

/**
 * Undefined: the program has something else. `onLimit` is called when the running program asks for too long a text or
 * number.
 */
export function parsePerl(text: Bytes, onLimit: (limit: string) => void = () => {}): PerlProgram | undefined {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  const source = text.trimEnd();
  while (TOKEN.lastIndex < source.length) {
    const [, number, single, double, word] = TOKEN.exec(source) ?? [];
    if (number !== undefined) tokens.push({ value: Number(number) });
    else if (single !== undefined) tokens.push({ value: single.replace(/\\(['\\])/g, '$1') });
    else if (double !== undefined)
      tokens.push({ value: double.replace(/\\(.)/g, (_, escaped: string) => ESCAPES[escaped] ?? escaped) });
    else if (word !== undefined) tokens.push({ word });
    else return undefined;
  }
  const limited: Limiter = (count) => {
    if (count > MAX_DIGITS) onLimit(`more than ${MAX_DIGITS} repetitions or digits`);
    return Math.min(MAX_DIGITS, count);
  };
  return new Parser(tokens, limited).program();
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

type Token = { readonly value: Value; readonly word?: undefined } | { readonly word: string };

class Parser {
  readonly #tokens: readonly Token[];
  readonly #limited: Limiter;
  #at = 0;

  constructor(tokens: readonly Token[], limited: Limiter) {
    this.#limited = limited;
    this.#tokens = tokens;
  }

  program(): PerlProgram | undefined {
    const statements: PerlStatement[] = [];
    while (this.#at < this.#tokens.length) {
      if (this.#takes(';')) continue;
      const name = this.#tokens[this.#at++]?.word;
      if (name === undefined || !STATEMENTS.includes(name)) return undefined;
      const values: (() => Bytes)[] = [];
      while (this.#at < this.#tokens.length && !this.#takes(';')) {
        if (values.length > 0 && !this.#takes(',')) return undefined;
        const value = this.#expression(0);
        if (value === undefined) return undefined;
        values.push(() => String(value()));
      }
      statements.push({ name, values });
    }
    return statements;
  }

  #expression(level: number): Expression | undefined {
    const operators = OPERATORS[level];
    if (operators === undefined) return this.#operand();
    let left = this.#expression(level + 1);
    for (
      let word = this.#tokens[this.#at]?.word;
      left !== undefined && word !== undefined;
      word = this.#tokens[this.#at]?.word
    ) {
      const act = Object.hasOwn(operators, word) ? operators[word] : undefined;
      if (act === undefined) break;
      this.#at++;
      const [before, right] = [left, this.#expression(level + 1)];
      left = right && (() => act(before(), right(), this.#limited));
    }
    return left;
  }

  #operand(): Expression | undefined {
    const token = this.#tokens[this.#at++];
    if (token === undefined) return undefined;
    if (token.word === undefined) return () => token.value;
    if (token.word === 'bpi' && this.#takes('(')) {
      const digits = this.#expression(0);
      return digits !== undefined && this.#takes(')') ? () => piDigits(this.#limited(Number(digits()))) : undefined;
    }
    if (token.word !== '(') return undefined;
    const inner = this.#expression(0);
    return this.#takes(')') ? inner : undefined;
  }

  #takes(word: string): boolean {
    if (this.#tokens[this.#at]?.word !== word) return false;
    this.#at++;
    return true;
  }
}
