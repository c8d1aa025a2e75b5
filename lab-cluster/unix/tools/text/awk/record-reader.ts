// Cuts a stream into records. RS may change between two of them.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../../program.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import { awkRegex } from './patterns.ts';
import { withoutTrailing } from '../../../text/without-trailing.ts';

export class RecordReader {
  readonly #io: ToolIo;
  readonly #file: OpenFile;
  #buffer: Bytes = '';
  #at = 0;
  #hasEnded = false;

  constructor(io: ToolIo, file: OpenFile) {
    this.#io = io;
    this.#file = file;
  }

  /** `separator` is the value of RS. An empty one separates paragraphs. */
  *next(separator: Bytes): Task<Bytes | undefined> {
    if (separator === '') yield* this.#skipNewlines();
    for (;;) {
      const found = this.#find(separator);
      // A regular expression might match more after the next read.
      const isSure =
        found !== undefined && (separator.length === 1 || found.end < this.#buffer.length || this.#hasEnded);
      if (found !== undefined && isSure) {
        const record = this.#buffer.slice(this.#at, found.start);
        this.#at = found.end;
        return record;
      }
      if (this.#hasEnded) break;
      const bytes = yield* this.#io.read(this.#file);
      this.#hasEnded = bytes === '';
      this.#buffer = this.#buffer.slice(this.#at) + bytes;
      this.#at = 0;
    }
    const rest = this.#buffer.slice(this.#at);
    this.#at = this.#buffer.length;
    return rest === '' ? undefined : separator === '' ? withoutTrailing(rest, '\n') : rest;
  }

  #find(separator: Bytes): { readonly start: number; readonly end: number } | undefined {
    if (separator.length > 1) {
      const found = awkRegex(separator).find(this.#buffer, this.#at);
      return found === undefined || found.end === found.start ? undefined : found;
    }
    const start = this.#buffer.indexOf(separator === '' ? '\n\n' : separator, this.#at);
    if (start === -1) return undefined;
    let end = start + 1;
    while (separator === '' && this.#buffer[end] === '\n') end += 1;
    return { start, end };
  }

  *#skipNewlines(): Task<void> {
    for (;;) {
      while (this.#buffer[this.#at] === '\n') this.#at += 1;
      if (this.#at < this.#buffer.length || this.#hasEnded) return;
      this.#buffer = yield* this.#io.read(this.#file);
      this.#at = 0;
      this.#hasEnded = this.#buffer === '';
    }
  }
}
