// A position in a YAML text that only moves forward. It knows its line, and reports errors in libyaml's words.

/** Stops parsing. Thrown and caught only in the YAML reader. Not an Error, because nothing uses the stack. */
export class YamlStop {
  readonly problem: string;
  /** The line of the error, from 0, if known. Upstream's message may name the line before it, or none. */
  readonly line: number | undefined;

  constructor(problem: string, line?: number) {
    this.problem = problem;
    this.line = line;
  }
}

export const TAB = 9;
const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
export const SPACE = 32;

export function isBreak(code: number): boolean {
  return code === LINE_FEED || code === CARRIAGE_RETURN || code === 0x85 || code === 0x2028 || code === 0x2029;
}

export function isBlank(code: number): boolean {
  return code === SPACE || code === TAB;
}

/** A blank, a line break, or the end of the text. */
export function isBlankOrEnd(code: number): boolean {
  return code === SPACE || code === 0 || isBreak(code) || code === TAB;
}

/** Characters that names can contain. */
export function isWord(code: number): boolean {
  return (
    (code >= 48 && code <= 57) ||
    (code >= 65 && code <= 90) ||
    (code >= 97 && code <= 122) ||
    code === 95 ||
    code === 45
  );
}

export class YamlCursor {
  readonly text: string;
  readonly end: number;
  at = 0;
  /** From 0. */
  line = 0;
  #lineStart = 0;

  constructor(text: string) {
    this.text = text;
    this.end = text.length;
    if (text.charCodeAt(0) === 0xfeff) this.at = this.#lineStart = 1;
  }

  get column(): number {
    return this.at - this.#lineStart;
  }

  /** The character at this position, or `further` characters later. 0 at the end, because no valid text contains it. */
  code(further = 0): number {
    const at = this.at + further;
    return at < this.end ? this.text.charCodeAt(at) : 0;
  }

  /** Moves past a line break, and returns the character that it adds to a text. */
  takeBreak(): string {
    const code = this.code();
    this.at += code === CARRIAGE_RETURN && this.code(1) === LINE_FEED ? 2 : 1;
    this.line++;
    this.#lineStart = this.at;
    return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n';
  }

  /** If the text ends within a line, upstream's scanner moves to another line. */
  endLine(): void {
    if (this.column === 0) return;
    this.line++;
    this.#lineStart = this.at;
  }

  takeBlanks(): void {
    while (isBlank(this.code())) this.at++;
  }

  /** Whether a line starts here with `---` or `...`. */
  isDocumentMark(): boolean {
    if (this.column !== 0) return false;
    const code = this.code();
    return (code === 45 || code === 46) && this.code(1) === code && this.code(2) === code && isBlankOrEnd(this.code(3));
  }

  /** Stops with an error at this position. Upstream's message omits the number of the first line. */
  fail(problem: string): never {
    throw new YamlStop(this.line === 0 ? problem : `line ${this.line + 1}: ${problem}`, this.line);
  }
}
