// Reads the words and symbols of a jq program. Blanks and comments between them do not matter.
import { ToolFailure } from '../../../text/tool-failure.ts';

const COMPILE_ERROR = 3;

export class Scanner {
  readonly #source: string;
  #at = 0;

  constructor(source: string) {
    this.#source = source;
  }

  /** Reads a match of a sticky expression, after blanks. `''`: it does not match. */
  read(expression: RegExp): string {
    const found = this.peek(expression);
    this.#at += found.length;
    return found;
  }

  readRaw(expression: RegExp): string {
    expression.lastIndex = this.#at;
    const found = expression.exec(this.#source)?.[0] ?? '';
    this.#at += found.length;
    return found;
  }

  peek(expression: RegExp): string {
    this.readRaw(/(?:\s|#[^\n]*)*/y);
    expression.lastIndex = this.#at;
    return expression.exec(this.#source)?.[0] ?? '';
  }

  take(symbol: string): boolean {
    this.peek(/$/y);
    if (!this.#source.startsWith(symbol, this.#at)) return false;
    this.#at += symbol.length;
    return true;
  }

  takeWord(word: string): boolean {
    if (this.peek(/[A-Za-z_]\w*/y) !== word) return false;
    return this.take(word);
  }

  expect(expression: RegExp): string {
    const found = this.read(expression);
    if (found === '') throw this.unexpected();
    return found;
  }

  expectSymbol(symbol: string): void {
    if (!this.take(symbol)) throw this.unexpected();
  }

  isAtEnd(): boolean {
    this.peek(/$/y);
    return this.#at >= this.#source.length;
  }

  unescape(text: string): string {
    try {
      const value: unknown = JSON.parse(
        `"${text.replace(/[\0-\x1f]/g, (unit) => `\\u00${unit.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`,
      );
      return typeof value === 'string' ? value : '';
    } catch {
      throw this.fail('syntax error, unexpected INVALID_CHARACTER (Unix shell quoting issues?)');
    }
  }

  unexpected(): ToolFailure {
    const next = this.peek(/[A-Za-z_]\w*|\$\w+|"|\d+|\S/y);
    const name =
      next === ''
        ? '$end'
        : /^[A-Za-z_]/.test(next)
          ? 'IDENT'
          : next === '"'
            ? 'QQSTRING_START'
            : /^\d/.test(next)
              ? 'LITERAL'
              : `'${next}'`;
    return this.fail(`syntax error, unexpected ${name} (Unix shell quoting issues?)`);
  }

  fail(message: string): ToolFailure {
    return compileError(message, this.#source);
  }
}

export function compileError(message: string, source: string): ToolFailure {
  return new ToolFailure(`error: ${message} at <top-level>, line 1:\n${source}\njq: 1 compile error`, COMPILE_ERROR);
}
