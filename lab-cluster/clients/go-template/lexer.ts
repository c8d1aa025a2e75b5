// Splits a template into text and the tokens of its actions. Models text/template/parse/lex.go.
import { quoted } from './strings.ts';

export type TokenType =
  | 'text'
  | 'open'
  | 'close'
  | 'word'
  | 'keyword'
  | 'field'
  | 'variable'
  | 'string'
  | 'character'
  | 'number'
  /** `|`, `(`, `)`, `:=`, `=`, `,` and other signs. */
  | 'sign'
  | 'error'
  | 'end';

export interface Token {
  readonly type: TokenType;
  /** For an error, its message. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
  readonly followsSpace: boolean;
}

const KEYWORDS = new Set([
  'block',
  'break',
  'continue',
  'define',
  'else',
  'end',
  'if',
  'range',
  'template',
  'with',
  'nil',
  '.',
]);
const LETTERS = /[\p{L}\p{Nd}_]*/uy;
const NUMBER =
  /[-+]?(?:0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][-+]?[\d_]*)?|0[oO][0-7_]*|0[bB][01_]*|[\d_]*(?:\.[\d_]*)?(?:[eE][-+]?[\d_]*)?)i?/y;
const UNTERMINATED: Readonly<Record<string, string>> = {
  '"': 'unterminated quoted string',
  "'": 'unterminated character constant',
  '`': 'unterminated raw quoted string',
};

export class Lexer {
  readonly #text: string;
  #at = 0;
  #isInAction = false;
  #parentheses = 0;
  #followsSpace = false;

  constructor(text: string) {
    this.#text = text;
  }

  next(): Token {
    this.#followsSpace = false;
    return this.#isInAction ? this.#inAction() : this.#outside();
  }

  #outside(): Token {
    const text = this.#text;
    for (;;) {
      const open = text.indexOf('{{', this.#at);
      if (open < 0) return this.#token(this.#at < text.length ? 'text' : 'end', text.length);
      const trims = text[open + 2] === '-' && isSpace(text.charCodeAt(open + 3));
      let end = open;
      if (trims) while (end > this.#at && isSpace(text.charCodeAt(end - 1))) end--;
      if (end > this.#at) return this.#token('text', end);
      this.#at = open;
      const inside = open + (trims ? 4 : 2);
      if (!text.startsWith('/*', inside)) {
        this.#isInAction = true;
        return this.#token('open', inside);
      }
      const commentEnd = text.indexOf('*/', inside + 2);
      if (commentEnd < 0) return this.#error('unclosed comment');
      const close = this.#closeAt(commentEnd + 2);
      if (close === undefined) return this.#error('comment ends before closing delimiter');
      this.#at = close - commentEnd > 4 ? this.#afterSpace(close) : close;
    }
  }

  #inAction(): Token {
    const text = this.#text;
    for (; ; this.#at++) {
      const close = this.#closeAt(this.#at);
      if (close !== undefined) return this.#close(close);
      if (!isSpace(text.charCodeAt(this.#at))) break;
      this.#followsSpace = true;
    }
    const at = this.#at;
    const sign = text.charAt(at);
    if (sign === '') return this.#error('unclosed action');
    if (sign === '$') return this.#word('variable', at + 1);
    if (sign === '.' && !isDigit(text.charAt(at + 1))) return this.#word('field', at + 1);
    if (sign === '"' || sign === "'" || sign === '`') return this.#quoted(sign);
    if (sign === '.' || sign === '+' || sign === '-' || isDigit(sign)) return this.#number();
    if (sign === ':') return text[at + 1] === '=' ? this.#token('sign', at + 2) : this.#error('expected :=');
    if (this.#endOfLetters(at) > at) return this.#word('word', at);
    if (sign === '(') this.#parentheses++;
    if (sign === ')' && --this.#parentheses < 0) return this.#error('unexpected right paren');
    return sign > ' ' && sign <= '~'
      ? this.#token('sign', at + 1)
      : this.#error(`unrecognized character in action: ${this.#nameOfCharacter(at)}`);
  }

  /** The end of `}}` or ` -}}`, if one begins there. */
  #closeAt(at: number): number | undefined {
    const code = this.#text.charCodeAt(at);
    if (code === 125) return this.#text.charCodeAt(at + 1) === 125 ? at + 2 : undefined;
    return isSpace(code) && this.#text.startsWith('-}}', at + 1) ? at + 4 : undefined;
  }

  #close(end: number): Token {
    if (this.#parentheses > 0) return this.#error('unclosed left paren');
    const token = this.#token('close', end);
    if (token.text.length > 2) this.#at = this.#afterSpace(end);
    this.#isInAction = false;
    return token;
  }

  #word(type: TokenType, from: number): Token {
    const end = this.#endOfLetters(from);
    const isEnded =
      isSpace(this.#text.charCodeAt(end)) ||
      '.,|:()'.includes(this.#text.charAt(end)) ||
      this.#text.startsWith('}}', end);
    if (!isEnded) return this.#error(`bad character ${this.#nameOfCharacter(end)}`);
    const isKeyword = type === 'word' ? KEYWORDS.has(this.#text.slice(from, end)) : type === 'field' && end === from;
    return this.#token(isKeyword ? 'keyword' : type, end);
  }

  #quoted(quote: string): Token {
    const text = this.#text;
    for (let at = this.#at + 1; at < text.length; at++) {
      if (text[at] === quote) return this.#token(quote === "'" ? 'character' : 'string', at + 1);
      if (quote === '`') continue;
      if (text[at] === '\\') at++;
      if (text[at] === '\n') break;
    }
    return this.#error(UNTERMINATED[quote] ?? '');
  }

  #number(): Token {
    NUMBER.lastIndex = this.#at;
    NUMBER.test(this.#text);
    const end = NUMBER.lastIndex;
    // A sign after a number begins the imaginary part of a complex number.
    if (this.#endOfLetters(end) === end && !/[-+]/.test(this.#text.charAt(end))) return this.#token('number', end);
    return this.#error(`bad number syntax: ${quoted(this.#text.slice(this.#at, end + 1))}`);
  }

  #endOfLetters(from: number): number {
    for (let at = from; ; at++) {
      const code = this.#text.charCodeAt(at);
      if ((code >= 97 && code <= 122) || (code >= 65 && code <= 90) || (code >= 48 && code <= 57) || code === 95)
        continue;
      if (!(code > 127)) return at;
      LETTERS.lastIndex = at;
      LETTERS.test(this.#text);
      return LETTERS.lastIndex;
    }
  }

  #afterSpace(from: number): number {
    let at = from;
    while (isSpace(this.#text.charCodeAt(at))) at++;
    return at;
  }

  /** `%#U`. */
  #nameOfCharacter(at: number): string {
    const code = this.#text.codePointAt(at) ?? 0;
    const sign = String.fromCodePoint(code);
    return `U+${code.toString(16).toUpperCase().padStart(4, '0')}${/[\p{C}\p{Z}]/u.test(sign) ? '' : ` '${sign}'`}`;
  }

  #token(type: TokenType, end: number): Token {
    const start = this.#at;
    this.#at = end;
    return { type, text: this.#text.slice(start, end), start, end, followsSpace: this.#followsSpace };
  }

  #error(message: string): Token {
    return { type: 'error', text: message, start: this.#at, end: this.#at + 1, followsSpace: this.#followsSpace };
  }
}

function isSpace(code: number): boolean {
  return code === 32 || code === 10 || code === 9 || code === 13;
}

function isDigit(sign: string): boolean {
  return sign >= '0' && sign <= '9';
}
