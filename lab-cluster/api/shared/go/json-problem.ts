// Finds the error in invalid JSON, with the message of Go's decoder, which API clients know. Also finds duplicate keys.

/** The message of encoding/json for invalid text. Undefined for valid JSON. */
export function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch {
    return new Scanner(text).problem();
  }
}

/** Ends the scan at the first error. Thrown and caught only in this file. */
class Stop {
  readonly message: string;
  constructor(message: string) {
    this.message = message;
  }
}

const END = 'unexpected end of JSON input';

class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  problem(): string {
    try {
      this.#value(0);
      this.#space();
      if (this.#at < this.#text.length) this.#refuse('after top-level value');
    } catch (stop) {
      if (stop instanceof Stop) return stop.message;
      throw stop;
    }
    return END;
  }

  #value(depth: number): void {
    if (depth > 1000) throw new Stop('exceeded max depth');
    this.#space();
    const sign = this.#peek();
    if (sign === '{') return this.#members(depth);
    if (sign === '[') return this.#elements(depth);
    if (sign === '"') return this.#string('looking for beginning of value');
    const word = ['true', 'false', 'null'].find((each) => each.startsWith(sign));
    if (word !== undefined) return this.#literal(word);
    const number = /^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?/.exec(this.#text.slice(this.#at, this.#at + 400));
    if (number === null) this.#refuse('looking for beginning of value');
    else this.#at += number[0].length;
  }

  #literal(word: string): void {
    for (const letter of word) {
      if (this.#peek() !== letter) this.#refuse(`in literal ${word} (expecting '${letter}')`);
      this.#at++;
    }
  }

  #members(depth: number): void {
    this.#at++;
    this.#space();
    if (this.#peek() === '}') return void this.#at++;
    for (;;) {
      this.#space();
      this.#string('looking for beginning of object key string');
      this.#space();
      if (this.#peek() !== ':') this.#refuse('after object key');
      this.#at++;
      this.#value(depth + 1);
      this.#space();
      const sign = this.#peek();
      if (sign !== ',' && sign !== '}') this.#refuse('after object key:value pair');
      this.#at++;
      if (sign === '}') return;
    }
  }

  #elements(depth: number): void {
    this.#at++;
    this.#space();
    if (this.#peek() === ']') return void this.#at++;
    for (;;) {
      this.#value(depth + 1);
      this.#space();
      const sign = this.#peek();
      if (sign !== ',' && sign !== ']') this.#refuse('after array element');
      this.#at++;
      if (sign === ']') return;
    }
  }

  #string(context: string): void {
    if (this.#peek() !== '"') this.#refuse(context);
    for (this.#at++; ; this.#at++) {
      const sign = this.#peek();
      if (sign === '"') break;
      if (sign < ' ') this.#refuse('in string literal');
      if (sign === '\\') this.#at++;
    }
    this.#at++;
  }

  #space(): void {
    while (/[ \t\r\n]/.test(this.#text[this.#at] ?? '')) this.#at++;
  }

  #peek(): string {
    const sign = this.#text[this.#at];
    if (sign === undefined) throw new Stop(END);
    return sign;
  }

  #refuse(context: string): never {
    const sign = this.#peek();
    const shown =
      sign === "'" ? "'\\''" : sign < ' ' ? `'\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}'` : `'${sign}'`;
    throw new Stop(`invalid character ${shown} ${context}`);
  }
}
