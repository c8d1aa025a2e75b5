// Moves through the tokens of a statement. What it does not expect is a syntax error.
import type { Bytes } from '../../program.ts';
import { syntaxError } from './errors.ts';
import { missingSyntax } from './missing-parts.ts';
import { type Token, tokensOf } from './tokens.ts';
import type { Dialect } from './values.ts';

export class Cursor {
  readonly statement: Bytes;
  readonly dialect: Dialect;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(statement: Bytes, dialect: Dialect) {
    this.statement = statement;
    this.dialect = dialect;
    this.#tokens = tokensOf(statement, dialect);
  }

  peek(ahead = 0): Token {
    return this.#tokens[this.#at + ahead] ?? (this.#tokens.at(-1) as Token);
  }

  take(): Token {
    const token = this.peek();
    this.#at++;
    return token;
  }

  get isAtEnd(): boolean {
    return this.peek().kind === 'end';
  }

  /** Whether these keywords or signs come next. */
  isNext(...words: readonly Bytes[]): boolean {
    return words.every((word, ahead) => {
      const { kind, text } = this.peek(ahead);
      return (kind === 'name' || kind === 'sign') && text.toLowerCase() === word;
    });
  }

  /** Takes them if they come next. */
  accept(...words: readonly Bytes[]): boolean {
    const found = this.isNext(...words);
    if (found) this.#at += words.length;
    return found;
  }

  expect(...words: readonly Bytes[]): void {
    for (const word of words) if (!this.accept(word)) this.fail();
  }

  /** PostgreSQL makes names without quotes lower-case. */
  name(): Bytes {
    const { kind, text } = this.peek();
    if (kind !== 'name' && kind !== 'quoted') this.fail();
    this.#at++;
    return kind === 'name' && this.dialect === 'postgres' ? text.toLowerCase() : text;
  }

  /** One or more of the same, with commas. */
  list<T>(read: () => T): readonly T[] {
    const items = [read()];
    while (this.accept(',')) items.push(read());
    return items;
  }

  inBrackets<T>(read: () => T): T {
    this.expect('(');
    const result = read();
    this.expect(')');
    return result;
  }

  /** The text from a token to the last one that was taken. */
  textFrom(start: Token): Bytes {
    return this.statement.slice(start.at, this.#tokens[this.#at - 1]?.end ?? start.end);
  }

  end(): void {
    this.accept(';');
    if (!this.isAtEnd) this.fail();
  }

  fail(): never {
    const { at, end } = this.peek();
    const { dialect, statement } = this;
    throw (
      missingSyntax(dialect, statement, [this.#tokens[this.#at - 1]?.at ?? at, at]) ??
      syntaxError(dialect, statement, at, statement.slice(at, end))
    );
  }
}
