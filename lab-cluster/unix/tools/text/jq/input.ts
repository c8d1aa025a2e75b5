// The values that jq reads: from files or standard input, as JSON or as lines of text.
import type { Task } from '../../../../base/sim/sim.ts';
import { toText } from '../../../bytes.ts';
import { errorText } from '../../../files/error-text.ts';
import type { Bytes, OpenFile } from '../../../program.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import type { Json } from './json.ts';
import { JsonReader } from './read-json.ts';

export interface InputStyle {
  /** Lines of text, and not JSON. */
  readonly isRaw: boolean;
  /** One value with everything. */
  readonly isSlurped: boolean;
}

export class JqInput {
  hasFailed = false;
  /** Newlines that were read, for messages. */
  lines = 0;
  readonly #io: ToolIo;
  readonly #style: InputStyle;
  readonly #paths: Bytes[];
  readonly #json = new JsonReader();
  readonly #waiting: Json[] = [];
  #file: OpenFile | undefined;
  #text = '';
  #isSlurped = false;

  constructor(io: ToolIo, paths: readonly Bytes[], style: InputStyle) {
    this.#io = io;
    this.#style = style;
    this.#paths = paths.length === 0 ? ['-'] : [...paths];
  }

  *next(): Task<Json | undefined> {
    if (!this.#style.isSlurped) return yield* this.#readOne();
    if (this.#isSlurped) return undefined;
    this.#isSlurped = true;
    const all: Json[] = [];
    for (let value = yield* this.#readOne(); value !== undefined; value = yield* this.#readOne()) all.push(value);
    return this.#style.isRaw ? all.map((line) => (typeof line === 'string' ? line : '')).join('') : all;
  }

  /** Reads everything, because `input` in a filter cannot wait. */
  *readAll(): Task<void> {
    const all: Json[] = [];
    for (let value = yield* this.next(); value !== undefined; value = yield* this.next()) all.push(value);
    this.#waiting.push(...all);
  }

  /** For `input` and `inputs`. */
  take(): Json | undefined {
    return this.#waiting.shift();
  }

  *#readOne(): Task<Json | undefined> {
    for (;;) {
      const value = this.#style.isRaw ? this.#takeLine() : this.#json.next();
      if (value !== undefined) return value;
      const bytes = yield* this.#read();
      if (bytes === undefined) {
        if (!this.#style.isRaw) {
          this.#json.add('');
          return this.#json.next();
        }
        const rest = this.#text;
        this.#text = '';
        return rest === '' ? undefined : toText(rest);
      }
      if (this.#style.isRaw) this.#text += bytes;
      else this.#json.add(bytes);
    }
  }

  #takeLine(): string | undefined {
    const end = this.#text.indexOf('\n');
    if (end === -1) return undefined;
    const line = this.#text.slice(0, this.#style.isSlurped ? end + 1 : end);
    this.#text = this.#text.slice(end + 1);
    return toText(line);
  }

  /** The next bytes of the files. Undefined: the end. */
  *#read(): Task<Bytes | undefined> {
    for (;;) {
      const bytes = this.#file === undefined ? '' : yield* this.#io.read(this.#file);
      this.lines += bytes.split('\n').length - 1;
      if (bytes !== '') return bytes;
      const path = this.#paths.shift();
      if (path === undefined) return undefined;
      const file = this.#io.open(path);
      this.#file = file.ok ? file.value : undefined;
      if (file.ok) continue;
      this.hasFailed = true;
      yield* this.#io.complain(`error: Could not open file ${path}: ${errorText(file.error)}`);
    }
  }
}
