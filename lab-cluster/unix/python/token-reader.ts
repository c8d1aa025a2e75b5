// Reads the tokens of a program one after the other, for the parsers of expressions and statements.
import type { Span } from './syntax.ts';
import { SyntaxFailure, type Token } from './tokens.ts';
import { limitError } from '../unsimulated.ts';

const KEYWORDS = new Set(
  `False None True and as assert async await break class continue def del elif else except finally for from global if import in is lambda
   nonlocal not or pass raise return try while with yield`.split(/\s+/),
);

/** The names that a function assigns, and whether it yields. */
export interface FunctionFacts {
  readonly assigned: Set<string>;
  readonly outer: Set<string>;
  isGenerator: boolean;
}

export class TokenReader {
  readonly #tokens: readonly Token[];
  #at = 0;
  /** The functions around the current position. */
  readonly functions: FunctionFacts[] = [{ assigned: new Set(), outer: new Set(), isGenerator: false }];

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  get next(): Token {
    return this.#tokens[Math.min(this.#at, this.#tokens.length - 1)] as Token;
  }

  get previous(): Token {
    return this.#tokens[Math.max(0, this.#at - 1)] as Token;
  }

  isAt(type: Token['type']): boolean {
    return this.next.type === type;
  }

  take(): Token {
    const token = this.next;
    this.#at++;
    return token;
  }

  /** Whether an operator or keyword comes next. */
  sees(...words: readonly string[]): boolean {
    const { type, text } = this.next;
    return (type === 'operator' || type === 'name') && words.includes(text);
  }

  /** Whether this operator or keyword follows the next token. */
  seesLater(word: string): boolean {
    return this.#tokens[this.#at + 1]?.text === word;
  }

  takes(word: string): boolean {
    if (!this.sees(word)) return false;
    this.#at++;
    return true;
  }

  expect(
    word: string,
    message = this.next.type === 'newline' || word === ':' ? `expected '${word}'` : 'invalid syntax',
  ): void {
    if (!this.takes(word)) this.fail(message);
  }

  get seesName(): boolean {
    return this.next.type === 'name' && !KEYWORDS.has(this.next.text);
  }

  /** The name of a variable, function or module. */
  name(): string {
    if (!this.seesName) this.fail();
    return this.take().text;
  }

  assign(name: string): void {
    this.functions.at(-1)?.assigned.add(name);
  }

  /** The span from a token or expression to the last token that was read. */
  from({ line, column }: Span): Span {
    const { endLine, endColumn } = this.previous.at;
    return { line, column, endLine, endColumn };
  }

  notSimulated(keyword: string): never {
    throw limitError(`${keyword} in Python`, (message) => new SyntaxFailure(message, this.next.at));
  }

  fail(message = 'invalid syntax', kind?: string): never {
    throw new SyntaxFailure(message, this.next.at, kind);
  }
}
