// Where sed writes: standard output or the edited file, and the files of `w`.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../../program.ts';
import { errorText } from '../../../files/error-text.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';

export class SedOutputs {
  readonly #io: ToolIo;
  /** Ends each line. */
  readonly #separator: Bytes;
  readonly #files = new Map<Bytes, OpenFile>();
  /** With `-i`: what goes into the edited file instead of standard output. */
  #edited: Bytes[] | undefined;
  #lacksNewline = false;

  constructor(io: ToolIo, separator: Bytes) {
    this.#io = io;
    this.#separator = separator;
  }

  /** Creates the files of `w`, even if nothing is ever written to them. */
  openFiles(paths: readonly Bytes[]): void {
    for (const path of paths) {
      if (path === '/dev/stdout' || this.#files.has(path)) continue;
      const file = this.#io.process.files.open(path, { write: true, create: true, truncate: true });
      if (!file.ok) throw new ToolFailure(`can't open '${path}': ${errorText(file.error)}`);
      this.#files.set(path, file.value);
    }
  }

  startEdit(): void {
    this.#edited = [];
    this.#lacksNewline = false;
  }

  finishEdit(): Bytes {
    const text = this.#edited?.join('') ?? '';
    this.#edited = undefined;
    return text;
  }

  /** The last line of a file without a newline is printed without one. What follows begins on a new line. */
  printLine(line: Bytes, hasNewline: boolean): void {
    this.printText(hasNewline ? line + this.#separator : line);
    this.#lacksNewline = !hasNewline;
  }

  printText(text: Bytes): void {
    this.#add(this.#lacksNewline ? this.#separator + text : text);
    this.#lacksNewline = false;
  }

  /** For `=`, which does not add a newline that is missing before. */
  printNumber(line: number): void {
    this.#add(`${line}\n`);
  }

  printFile(content: Bytes): void {
    if (content !== '') this.printText(content.endsWith('\n') ? content : `${content}\n`);
  }

  #add(text: Bytes): void {
    if (this.#edited === undefined) this.#io.print(text);
    else this.#edited.push(text);
  }

  *writeLine(path: Bytes, line: Bytes): Task<void> {
    if (path === '/dev/stdout') return this.#io.print(`${line}\n`);
    const file = this.#files.get(path);
    const written = file && (yield* file.write(`${line}\n`));
    if (written?.ok === false) throw new ToolFailure(`couldn't write to ${path}: ${errorText(written.error)}`, 4);
  }
}
