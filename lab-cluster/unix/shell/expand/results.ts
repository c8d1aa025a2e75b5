// Collects what a word expands to: one text, one pattern, or fields that are split at the characters of IFS.
import type { Bytes } from '../../program.ts';
import { checkLength } from '../errors.ts';
import { isPattern, quotePattern } from './pattern.ts';

/** Receives the parts of a word from left to right. */
export interface Result {
  /** Quoted text. It makes a field even if it is empty. */
  quoted(text: Bytes): void;
  /** Unquoted text of the script. */
  plain(text: Bytes): void;
  /** The value of an unquoted expansion. */
  expanded(text: Bytes): void;
  /** Between the elements of `$@`, or of an array. */
  nextElement(isQuoted: boolean): void;
}

export class TextResult implements Result {
  text = '';
  readonly #separator: Bytes;

  /** `separator` stands between the elements of `$@`. */
  constructor(separator: Bytes) {
    this.#separator = separator;
  }

  quoted(text: Bytes): void {
    this.add(text);
  }

  plain(text: Bytes): void {
    this.add(text);
  }

  expanded(text: Bytes): void {
    this.add(text);
  }

  protected add(text: Bytes): void {
    checkLength(this.text.length + text.length);
    this.text += text;
  }

  nextElement(): void {
    this.text += this.#separator;
  }
}

/** In the pattern, quoted characters have a backslash in front. */
export class PatternResult extends TextResult {
  readonly #quote: (text: Bytes) => Bytes;

  constructor(separator: Bytes, quote: (text: Bytes) => Bytes) {
    super(separator);
    this.#quote = quote;
  }

  override quoted(text: Bytes): void {
    this.add(this.#quote(text));
  }
}

export interface Field {
  readonly text: Bytes;
  /** The field as a pattern for file names. Undefined if it has no unquoted `*`, `?` or `[`. */
  readonly pattern: Bytes | undefined;
}

const WHITE_SPACE = ' \t\n';

export class FieldsResult implements Result {
  readonly fields: Field[] = [];
  readonly #separators: Bytes;
  #text = '';
  #pattern = '';
  #hasPattern = false;
  /** Whether there is a field now. It may be empty, if it was quoted. */
  #isOpen = false;
  /** White space has just ended a field. One other separator after it belongs to the same end. */
  #isAfterSpace = false;

  constructor(separators: Bytes) {
    this.#separators = separators;
  }

  quoted(text: Bytes): void {
    this.#add(text, quotePattern(text));
    this.#isOpen = true;
  }

  plain(text: Bytes): void {
    if (text === '') return;
    this.#add(text, text);
    this.#hasPattern ||= /[*?[]/.test(text);
  }

  expanded(text: Bytes): void {
    const separators = this.#separators;
    let start = 0;
    for (let at = 0; at < text.length; at++) {
      const character = text[at] ?? '';
      if (!separators.includes(character)) continue;
      if (at > start) this.plain(text.slice(start, at));
      start = at + 1;
      this.#separate(WHITE_SPACE.includes(character));
    }
    if (start < text.length) this.plain(start === 0 ? text : text.slice(start));
  }

  nextElement(isQuoted: boolean): void {
    if (isQuoted || this.#isOpen) this.#finish();
    this.#isAfterSpace = false;
  }

  end(): readonly Field[] {
    if (this.#isOpen) this.#finish();
    return this.fields;
  }

  #add(text: Bytes, pattern: Bytes): void {
    checkLength(this.#pattern.length + pattern.length);
    this.#text += text;
    this.#pattern += pattern;
    this.#isOpen = true;
    this.#isAfterSpace = false;
  }

  #separate(isSpace: boolean): void {
    if (isSpace) {
      if (!this.#isOpen) return;
      this.#finish();
      this.#isAfterSpace = true;
    } else if (this.#isAfterSpace) this.#isAfterSpace = false;
    else this.#finish();
  }

  #finish(): void {
    this.fields.push({
      text: this.#text,
      pattern: this.#hasPattern && isPattern(this.#pattern) ? this.#pattern : undefined,
    });
    this.#text = '';
    this.#pattern = '';
    this.#hasPattern = false;
    this.#isOpen = false;
  }
}
