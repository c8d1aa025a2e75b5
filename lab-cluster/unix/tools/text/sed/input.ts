// The lines that sed reads: of all files as one stream, or of one file at a time.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import { errorText } from '../../../files/error-text.ts';
import type { LineReader } from '../../../text/line-reader.ts';
import type { ToolIo } from '../../../text/tool-io.ts';

export class SedInput {
  /** The number of the line that was read last. */
  line = 0;
  path: Bytes = '-';
  /** False if the last line has no newline, so that the output has none either. */
  hadNewline = true;
  hasFailed = false;
  readonly #separator: Bytes;
  readonly #io: ToolIo;
  readonly #paths: Bytes[];
  #reader: LineReader | undefined;

  constructor(io: ToolIo, paths: readonly Bytes[], separator: Bytes) {
    this.#separator = separator;
    this.#io = io;
    this.#paths = [...paths];
  }

  *next(): Task<Bytes | undefined> {
    if (yield* this.isLast()) return undefined;
    const line = yield* this.#reader?.next() ?? none();
    this.line += 1;
    this.hadNewline = this.#reader?.hadSeparator ?? true;
    return line;
  }

  /** True if no line follows. Opens the next files to find out. */
  *isLast(): Task<boolean> {
    while (this.#reader === undefined || !(yield* this.#reader.hasMore())) {
      const path = this.#paths.shift();
      if (path === undefined) return true;
      const file = this.#io.open(path);
      if (file.ok) {
        this.#reader = this.#io.lines(file.value, this.#separator);
        this.path = path;
      } else if (file.error !== 'EISDIR') {
        this.hasFailed = true;
        yield* this.#io.complain(`${path}: ${errorText(file.error)}`);
      }
    }
    return false;
  }
}

function* none(): Task<undefined> {}
