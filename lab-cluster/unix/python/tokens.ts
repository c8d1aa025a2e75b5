// Splits a Python program into tokens. Indentation becomes tokens, too.
import type { Span } from './syntax.ts';

/** An f-string as the tokenizer leaves it: the expressions in it are parsed later. */
export type RawPart =
  | string
  | {
      readonly source: string;
      readonly line: number;
      readonly column: number;
      readonly conversion: string;
      readonly format: readonly RawPart[];
      readonly label: string;
    };

export type Token = { readonly at: Span } & (
  | { readonly type: 'name' | 'operator' | 'newline' | 'indent' | 'dedent' | 'end'; readonly text: string }
  | { readonly type: 'number'; readonly text: string; readonly value: bigint | number }
  | { readonly type: 'string'; readonly text: string; readonly value: string; readonly isBytes: boolean }
  | { readonly type: 'format'; readonly text: string; readonly parts: readonly RawPart[] }
);

/** `kind`: SyntaxError, IndentationError … */
export class SyntaxFailure extends Error {
  readonly at: Span;
  readonly kind: string;

  constructor(message: string, at: Span, kind = 'SyntaxError') {
    super(message);
    this.at = at;
    this.kind = kind;
  }
}

const NUMBER = /0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*(?:\.[\d_]*)?|\.\d[\d_]*)(?:[eE][-+]?\d+)?/y;
const NAME = /[\p{L}_][\p{L}\p{N}_]*/uy;
const STRING = /([rRbBuUfF]{0,2})('''|"""|'|")/y;
const OPERATOR =
  /\*\*=|\/\/=|>>=|<<=|\.\.\.|!=|->|:=|\*\*|\/\/|>>|<<|<=|>=|==|[-+*/%@&|^]=|[-+*/%@&|^~<>()[\]{},:;.=]/y;
const BLANK = /(?:[ \t\f]|\\\r?\n)+|#[^\n]*/y;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
};
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };
const TAB = 8;

/** `line` and `column`: where the source begins, for an expression in an f-string. */
export function tokenize(source: string, line = 1, column = 0): readonly Token[] {
  return new Tokenizer(source, line, column).run();
}

function unescape(text: string, isBytes: boolean): string {
  return text.replace(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{1,3})|([^]))/g,
    (whole, x, u, long, octal, other) => {
      if (x !== undefined) return String.fromCharCode(Number.parseInt(x, 16));
      if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8));
      const code: string | undefined = u ?? long;
      if (code !== undefined) return isBytes ? whole : String.fromCodePoint(Number.parseInt(code, 16));
      return ESCAPES[other] ?? whole;
    },
  );
}

class Tokenizer {
  readonly #source: string;
  readonly #tokens: Token[] = [];
  readonly #indents = [0];
  readonly #open: { readonly sign: string; readonly at: Span }[] = [];
  readonly #isPart: boolean;
  #at = 0;
  #line: number;
  /** The position in the source where the line begins. */
  #lineStart: number;

  constructor(source: string, line: number, column: number) {
    this.#source = source;
    this.#line = line;
    this.#lineStart = -column;
    this.#isPart = line > 1 || column > 0;
  }

  run(): readonly Token[] {
    if (!this.#isPart) this.#indent();
    while (this.#at < this.#source.length) this.#next();
    const open = this.#open.at(-1);
    if (open !== undefined) throw new SyntaxFailure(`'${open.sign}' was never closed`, open.at);
    if (!this.#isPart && this.#tokens.length > 0 && this.#tokens.at(-1)?.type !== 'newline')
      this.#add('newline', '', this.#at);
    for (; this.#indents.length > 1; this.#indents.pop()) this.#add('dedent', '', this.#at);
    this.#add('end', '', this.#at);
    return this.#tokens;
  }

  #next(): void {
    if (this.#match(BLANK) !== undefined) return;
    const start = this.#at;
    const character = this.#source[start] ?? '';
    if (character === '\n' || character === '\r') return this.#endLine();
    const quote = this.#match(STRING);
    if (quote !== undefined) return this.#string(start, quote[1] ?? '', quote[2] ?? '');
    const number = this.#match(NUMBER);
    if (number !== undefined) return this.#number(start, number[0]);
    const name = this.#match(NAME);
    if (name !== undefined) return this.#add('name', name[0], start);
    const operator = this.#match(OPERATOR)?.[0];
    if (operator === undefined) throw new SyntaxFailure('invalid syntax', this.#span(start, start + 1));
    this.#bracket(operator, start);
    this.#add('operator', operator, start);
  }

  #match(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#source);
    if (found === null) return undefined;
    for (let at = found[0].indexOf('\n'); at >= 0; at = found[0].indexOf('\n', at + 1))
      this.#newLine(this.#at + at + 1);
    this.#at = pattern.lastIndex;
    return found;
  }

  #newLine(start: number): void {
    this.#line++;
    this.#lineStart = start;
  }

  #endLine(): void {
    if (this.#source[this.#at] === '\r') this.#at++;
    if (this.#open.length === 0 && !this.#isPart && this.#tokens.length > 0 && this.#tokens.at(-1)?.type !== 'newline')
      this.#add('newline', '\n', this.#at);
    this.#at++;
    this.#newLine(this.#at);
    if (this.#open.length === 0 && !this.#isPart) this.#indent();
  }

  /** Compares the indentation of a line with those around it. Empty lines and comments have none. */
  #indent(): void {
    let width = 0;
    let at = this.#at;
    for (; this.#source[at] === ' ' || this.#source[at] === '\t'; at++)
      width = this.#source[at] === '\t' ? (Math.floor(width / TAB) + 1) * TAB : width + 1;
    if (/^(?:#|\r?\n|$)/.test(this.#source.slice(at, at + 2))) return;
    this.#at = at;
    if (width > (this.#indents.at(-1) ?? 0)) {
      this.#indents.push(width);
      this.#add('indent', '', at);
    }
    while (width < (this.#indents.at(-1) ?? 0)) {
      this.#indents.pop();
      this.#add('dedent', '', at);
    }
    if (width === this.#indents.at(-1)) return;
    throw new SyntaxFailure(
      'unindent does not match any outer indentation level',
      this.#span(at, at + 1),
      'IndentationError',
    );
  }

  #bracket(sign: string, start: number): void {
    if (sign in CLOSERS) this.#open.push({ sign, at: this.#span(start, start + 1) });
    if (sign !== ')' && sign !== ']' && sign !== '}') return;
    const open = this.#open.pop();
    if (open === undefined) throw new SyntaxFailure(`unmatched '${sign}'`, this.#span(start, start + 1));
    if (CLOSERS[open.sign] === sign) return;
    const line = open.at.line === this.#line ? '' : ` on line ${open.at.line}`;
    throw new SyntaxFailure(
      `closing parenthesis '${sign}' does not match opening parenthesis '${open.sign}'${line}`,
      this.#span(start, start + 1),
    );
  }

  #number(start: number, text: string): void {
    const digits = text.replaceAll('_', '');
    const isWhole = /^(?:0[xXoObB].*|\d+)$/.test(digits);
    const value = isWhole ? BigInt(digits) : Number(digits);
    this.#tokens.push({ type: 'number', text, value, at: this.#span(start, this.#at) });
  }

  #string(start: number, prefix: string, quote: string): void {
    const flags = prefix.toLowerCase();
    const [line, lineStart] = [this.#line, this.#lineStart];
    const isRaw = flags.includes('r');
    const end = (): Span => ({
      line,
      column: start - lineStart,
      endLine: this.#line,
      endColumn: this.#at - this.#lineStart,
    });
    if (flags.includes('f')) {
      const parts = this.#parts(quote, isRaw, end);
      this.#tokens.push({ type: 'format', text: '', parts, at: end() });
      return;
    }
    const text = this.#until(quote, end);
    const isBytes = flags.includes('b');
    this.#tokens.push({ type: 'string', text: '', value: isRaw ? text : unescape(text, isBytes), isBytes, at: end() });
  }

  #until(quote: string, span: () => Span): string {
    const start = this.#at;
    while (!this.#source.startsWith(quote, this.#at)) this.#character(quote, span);
    const text = this.#source.slice(start, this.#at);
    this.#at += quote.length;
    return text;
  }

  /** Goes on by one character of a string, or by an escaped one. */
  #character(quote: string, span: () => Span): string {
    const character = this.#source[this.#at];
    if (character === undefined || (character === '\n' && quote.length === 1)) {
      const kind = quote.length === 1 ? 'unterminated string literal' : 'unterminated triple-quoted string literal';
      throw new SyntaxFailure(`${kind} (detected at line ${this.#line})`, span());
    }
    const text = character === '\\' ? this.#source.slice(this.#at, this.#at + 2) : character;
    this.#at += text.length;
    if (text.endsWith('\n')) this.#newLine(this.#at);
    return text;
  }

  /** The parts of an f-string, up to its quote, or those of a format, up to `}`. */
  #parts(quote: string, isRaw: boolean, span: () => Span, isFormat = false): readonly RawPart[] {
    const parts: RawPart[] = [];
    let text = '';
    const isOver = (): boolean => this.#source.startsWith(isFormat ? '}' : quote, this.#at);
    while (!isOver()) {
      const pair = this.#source.slice(this.#at, this.#at + 2);
      if (!isFormat && (pair === '{{' || pair === '}}')) {
        text += pair[0];
        this.#at += 2;
      } else if (pair.startsWith('{')) {
        if (text !== '') parts.push(isRaw ? text : unescape(text, false));
        text = '';
        this.#at++;
        parts.push(this.#replacement(quote, isRaw, span));
      } else if (pair.startsWith('}')) {
        throw new SyntaxFailure("f-string: single '}' is not allowed", span());
      } else text += this.#character(quote, span);
    }
    if (!isFormat) this.#at += quote.length;
    if (text !== '') parts.push(isRaw ? text : unescape(text, false));
    return parts;
  }

  #replacement(quote: string, isRaw: boolean, span: () => Span): RawPart {
    const start = this.#at;
    const [line, column] = [this.#line, start - this.#lineStart];
    let depth = 0;
    for (;;) {
      const rest = this.#source.slice(this.#at, this.#at + 2);
      if (depth === 0 && (/^[:}]/.test(rest) || /^![^=]/.test(rest))) break;
      if (rest[0] === '"' || rest[0] === "'") {
        if (
          quote.startsWith(rest[0]) &&
          quote.length === 1 &&
          !/["'].*}/s.test(this.#source.slice(this.#at + 1).split('\n')[0] ?? '')
        )
          throw new SyntaxFailure("f-string: expecting '}'", span());
        this.#at++;
        this.#until(rest[0], span);
        continue;
      }
      if (/^[([{]/.test(rest)) depth++;
      if (/^[)\]}]/.test(rest)) depth--;
      this.#character(quote, span);
    }
    const whole = this.#source.slice(start, this.#at);
    const label = /^[^]*[^=!<>]=\s*$/.test(whole) ? whole : '';
    const conversion = /^!([rsa])/.exec(this.#source.slice(this.#at, this.#at + 2))?.[1] ?? '';
    if (conversion !== '') this.#at += 2;
    const hasFormat = this.#source[this.#at] === ':';
    if (hasFormat) this.#at++;
    const format = hasFormat ? this.#parts(quote, isRaw, span, true) : [];
    if (this.#source[this.#at] !== '}') throw new SyntaxFailure("f-string: expecting '}'", span());
    this.#at++;
    const source = label === '' ? whole : label.replace(/=\s*$/, '');
    if (source.trim() === '') throw new SyntaxFailure("f-string: valid expression required before '}'", span());
    return { source, line, column, conversion, format, label };
  }

  #add(type: 'name' | 'operator' | 'newline' | 'indent' | 'dedent' | 'end', text: string, start: number): void {
    this.#tokens.push({ type, text, at: this.#span(start, start + text.length) });
  }

  #span(start: number, end: number): Span {
    return { line: this.#line, column: start - this.#lineStart, endLine: this.#line, endColumn: end - this.#lineStart };
  }
}
