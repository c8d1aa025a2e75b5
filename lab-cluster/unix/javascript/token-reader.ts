// Splits a JavaScript program into tokens, one at a time, because the meaning of a slash depends on what stands before
// it.

export type Token = { readonly at: number; readonly end: number; readonly hasLineBefore: boolean } & (
  | { readonly type: 'name' | 'sign' | 'end'; readonly text: string }
  | { readonly type: 'number'; readonly text: string; readonly value: number | bigint }
  | { readonly type: 'string'; readonly text: string; readonly value: string }
  | { readonly type: 'pattern'; readonly text: string; readonly source: string; readonly flags: string }
  /** The positions of the expressions between the texts. */
  | {
      readonly type: 'template';
      readonly text: string;
      readonly texts: readonly string[];
      readonly codes: readonly { source: string; at: number }[];
    }
);

export class SyntaxFailure extends Error {
  readonly at: number;

  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

const BLANK = /(?:\s|\/\/[^\n]*|\/\*[^]*?\*\/)+/y;
const NUMBER =
  /0[xX][\da-fA-F_]+n?|0[bB][01_]+n?|0[oO][0-7_]+n?|(?:\d[\d_]*n|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][-+]?\d+)?)/y;
const NAME = /#?[\p{L}_$][\p{L}\p{N}_$]*/uy;
const STRING = /"((?:[^"\\\n]|\\[^])*)"|'((?:[^'\\\n]|\\[^])*)'/y;
const PATTERN = /\/((?:[^/\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+)\/([a-z]*)/y;
const SIGN =
  />>>=|\.\.\.|===|!==|\*\*=|<<=|>>=|>>>|&&=|\|\|=|\?\?=|=>|==|!=|<=|>=|&&|\|\||\?\?|\?\.(?!\d)|\+\+|--|\+=|-=|\*=|\/=|%=|&=|\|=|\^=|<<|>>|\*\*|[-+*/%&|^!~<>=?:;,.(){}[\]@]/y;
/** After these, a slash begins a pattern. */
const BEFORE_PATTERN = /^(?:return|typeof|case|in|of|delete|void|throw|new|await|else|do)$/;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
  v: '\v',
  0: '\0',
  '\n': '',
};

function unescape(text: string): string {
  return text.replace(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|u\{([\da-fA-F]+)\}|([^]))/g,
    (_, x, u, long, other: string) => {
      const code: string | undefined = x ?? u ?? long;
      return code === undefined ? (ESCAPES[other] ?? other) : String.fromCodePoint(Number.parseInt(code, 16));
    },
  );
}

export class TokenReader {
  readonly #source: string;
  readonly #offset: number;
  #at = 0;
  #previous: Token | undefined;
  next: Token;

  constructor(source: string, offset = 0) {
    this.#source = source;
    this.#offset = offset;
    if (source.startsWith('#!')) this.#at = source.indexOf('\n');
    this.next = this.#read();
  }

  get previous(): Token {
    return this.#previous ?? this.next;
  }

  /** For arrow functions, which show only at their `=>`. */
  mark(): () => void {
    const [at, previous, next] = [this.#at, this.#previous, this.next];
    return () => {
      this.#at = at;
      this.#previous = previous;
      this.next = next;
    };
  }

  take(): Token {
    const token = this.next;
    this.#previous = token;
    this.next = this.#read();
    return token;
  }

  sees(...texts: readonly string[]): boolean {
    return (this.next.type === 'sign' || this.next.type === 'name') && texts.includes(this.next.text);
  }

  isAt(type: Token['type']): boolean {
    return this.next.type === type;
  }

  takes(text: string): boolean {
    if (!this.sees(text)) return false;
    this.take();
    return true;
  }

  expect(text: string): void {
    if (!this.takes(text)) this.fail();
  }

  name(): string {
    if (this.next.type !== 'name') this.fail();
    return this.take().text;
  }

  fail(): never {
    const { type, text, at } = this.next;
    const what =
      type === 'end'
        ? 'Unexpected end of input'
        : type === 'string'
          ? 'Unexpected string'
          : type === 'number'
            ? 'Unexpected number'
            : type === 'name'
              ? `Unexpected identifier '${text}'`
              : `Unexpected token '${text}'`;
    throw new SyntaxFailure(what, at);
  }

  #match(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#source) ?? undefined;
    if (found !== undefined) this.#at = pattern.lastIndex;
    return found;
  }

  #read(): Token {
    const hasLineBefore = this.#match(BLANK)?.[0].includes('\n') === true;
    const start = this.#at;
    const common = (): { at: number; end: number; hasLineBefore: boolean } => ({
      at: this.#offset + start,
      end: this.#offset + this.#at,
      hasLineBefore,
    });
    const character = this.#source[start];
    if (character === undefined) return { type: 'end', text: '', ...common() };
    if (character === '`') return this.#template(common);
    if (/[\d.]/.test(character) && /^(?:\d|\.\d)/.test(this.#source.slice(start, start + 2))) {
      const text = (this.#match(NUMBER)?.[0] ?? '').replaceAll('_', '');
      return {
        type: 'number',
        text,
        value: text.endsWith('n') && !text.startsWith('0x') ? BigInt(text.slice(0, -1)) : Number(text),
        ...common(),
      };
    }
    const string = this.#match(STRING);
    if (string !== undefined)
      return { type: 'string', text: string[0], value: unescape(string[1] ?? string[2] ?? ''), ...common() };
    const name = this.#match(NAME);
    if (name !== undefined) return { type: 'name', text: name[0], ...common() };
    if (character === '/' && this.#mayBeginPattern()) {
      const pattern = this.#match(PATTERN);
      if (pattern !== undefined)
        return { type: 'pattern', text: pattern[0], source: pattern[1] ?? '', flags: pattern[2] ?? '', ...common() };
    }
    const sign = this.#match(SIGN);
    if (sign === undefined) throw new SyntaxFailure('Invalid or unexpected token', this.#offset + start);
    return { type: 'sign', text: sign[0], ...common() };
  }

  #mayBeginPattern(): boolean {
    const before = this.next as Token | undefined;
    if (before === undefined) return true;
    if (before.type === 'name') return BEFORE_PATTERN.test(before.text);
    return before.type === 'sign' && before.text !== ')' && before.text !== ']' && before.text !== '}';
  }

  #template(common: () => { at: number; end: number; hasLineBefore: boolean }): Token {
    const texts: string[] = [];
    const codes: { source: string; at: number }[] = [];
    let from = ++this.#at;
    for (;;) {
      const rest = this.#source.slice(this.#at, this.#at + 2);
      if (rest === '') throw new SyntaxFailure('Unterminated template literal', this.#offset + this.#at);
      if (rest.startsWith('\\')) this.#at += 2;
      else if (rest.startsWith('`') || rest === '${') {
        texts.push(unescape(this.#source.slice(from, this.#at)));
        if (rest.startsWith('`')) break;
        codes.push(this.#code());
        from = this.#at;
      } else this.#at++;
    }
    this.#at++;
    return { type: 'template', text: '`', texts, codes, ...common() };
  }

  /** The expression in `${…}`. */
  #code(): { source: string; at: number } {
    const start = this.#at + 2;
    const inner = new TokenReader(this.#source.slice(start));
    for (let depth = 0; depth > 0 || !inner.sees('}'); inner.take()) {
      if (inner.isAt('end')) throw new SyntaxFailure('Unterminated template literal', this.#offset + start);
      if (inner.sees('{')) depth++;
      else if (inner.sees('}')) depth--;
    }
    this.#at = start + inner.next.end;
    return { source: this.#source.slice(start, start + inner.next.at), at: this.#offset + start };
  }
}
