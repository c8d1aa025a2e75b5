// Cuts a stream into lines, and keeps only the line that is not complete yet.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes } from '../program.ts';
import { REPORTED_AT_ONCE } from '../read-all.ts';

export class LineReader {
  /** False after the last line of a file that does not end with a separator. */
  hadSeparator = true;
  readonly #readMore: () => Task<Bytes>;
  readonly #separator: Bytes;
  readonly #hold: ((size: number) => Task<void>) | undefined;
  #buffer: Bytes = '';
  #at = 0;
  #atEnd = false;

  /** `hold` hears how long an unfinished line has become, again after each megabyte. */
  constructor(readMore: () => Task<Bytes>, separator: Bytes = '\n', hold?: (size: number) => Task<void>) {
    this.#hold = hold;
    this.#readMore = readMore;
    this.#separator = separator;
  }

  /** The next line without its separator. Undefined: the end. */
  *next(): Task<Bytes | undefined> {
    let end = this.#buffer.indexOf(this.#separator, this.#at);
    if (end === -1 && !this.#atEnd) {
      yield* this.#fill();
      end = this.#buffer.indexOf(this.#separator, this.#at);
    }
    if (end === -1) {
      const rest = this.#buffer.slice(this.#at);
      this.#at = this.#buffer.length;
      if (rest === '') return undefined;
      this.hadSeparator = false;
      return rest;
    }
    const line = this.#buffer.slice(this.#at, end);
    this.#at = end + this.#separator.length;
    this.hadSeparator = true;
    return line;
  }

  /** True if another line follows. May wait for it. */
  *hasMore(): Task<boolean> {
    if (this.#at < this.#buffer.length) return true;
    if (!this.#atEnd) yield* this.#fill();
    return this.#at < this.#buffer.length;
  }

  /** Reads until a separator or the end arrives. */
  *#fill(): Task<void> {
    const parts = [this.#buffer.slice(this.#at)];
    let size = 0;
    let reported = 0;
    for (;;) {
      const part = yield* this.#readMore();
      if (part === '') this.#atEnd = true;
      parts.push(part);
      if (part === '' || part.includes(this.#separator)) break;
      size += part.length;
      if (this.#hold === undefined || size - reported < REPORTED_AT_ONCE) continue;
      reported = size;
      yield* this.#hold(size);
    }
    this.#buffer = parts.join('');
    this.#at = 0;
  }
}
