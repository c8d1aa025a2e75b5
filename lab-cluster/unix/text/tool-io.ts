// What the text tools share: buffered output, input by lines, and messages in the form of busybox or of the GNU tools.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import type { Attempt } from '../files/files.ts';
import { contentFile } from '../files/open-regular-file.ts';
import type { Bytes, OpenFile, Process, Program } from '../program.ts';
import { holdBytes, readAll } from '../read-all.ts';
import { helpHint, missingOperand, sayLikeGnu, versionText } from './gnu-messages.ts';
import { LineReader } from './line-reader.ts';
import { type Options, type OptionSpec, parseOptions } from './options.ts';
import { ToolFailure, UsageFailure } from './tool-failure.ts';
import { noteIgnored, recordError } from '../unsimulated.ts';

const FULL = 1 << 16;

export class ToolIo {
  readonly process: Process;
  readonly name: Bytes;
  /** The tool behaves as GNU's, and not as busybox's. */
  readonly isGnu: boolean;
  /** True after an input file could not be read. */
  hasFailed = false;
  #pending: Bytes[] = [];
  #pendingLength = 0;

  /** What the tool says about a folder that it should read. Without it, a folder counts as an empty file. */
  readonly #folderError: string | undefined;

  constructor(process: Process, folderError?: string) {
    this.#folderError = folderError;
    this.process = process;
    this.isGnu = process.toolkit === 'gnu';
    this.name = (process.argv[0] ?? '').replace(/^.*\//, '');
  }

  /**
   * Adds text to the output. It is written when the tool waits for input, reports an error or ends.
   * Simplified: real tools write to pipes only in blocks of 4096 bytes.
   */
  print(text: Bytes): void {
    this.#pending.push(text);
    this.#pendingLength += text.length;
  }

  /** For loops that print without reading. */
  get isFull(): boolean {
    return this.#pendingLength >= FULL;
  }

  *flush(): Task<void> {
    if (this.#pendingLength === 0) return;
    const text = this.#pending.join('');
    this.#pending = [];
    this.#pendingLength = 0;
    const error = yield* this.process.print(text);
    if (error !== undefined) throw new ToolFailure(`standard output: ${errorText(error)}`);
  }

  /** Prints `NAME: MESSAGE` to standard error. */
  *complain(message: Bytes): Task<void> {
    yield* this.flush();
    yield* this.process.complain(`${this.name}: ${this.isGnu ? sayLikeGnu(this.name, message) : message}\n`);
  }

  /** Opens a file to read. `-` is standard input. A folder counts as an empty file, as it does for busybox. */
  open(path: Bytes): Attempt<OpenFile> {
    const { files, descriptors } = this.process;
    if (path === '-') return { ok: true, value: descriptors.get(0) ?? contentFile('') };
    const facts = files.facts(path);
    if (facts.ok && facts.value.type === 'folder') return { ok: true, value: contentFile('') };
    return files.open(path, { read: true });
  }

  /** Reports a file that cannot be opened, and returns undefined. */
  *openOrReport(path: Bytes): Task<OpenFile | undefined> {
    const file = this.open(path);
    if (file.ok) {
      const facts = this.#folderError === undefined || path === '-' ? undefined : this.process.files.facts(path);
      if (facts?.ok !== true || facts.value.type !== 'folder') return file.value;
      this.hasFailed = true;
      yield* this.complain(this.#folderError?.replace('%s', path) ?? '');
      return file.value;
    }
    this.hasFailed = true;
    yield* this.complain(`${path}: ${errorText(file.error)}`);
    return undefined;
  }

  /** Fails if the file cannot be opened. */
  openOrFail(path: Bytes, describe = (name: Bytes, error: string): Bytes => `${name}: ${error}`): OpenFile {
    const file = this.open(path);
    if (!file.ok) throw new ToolFailure(describe(path, errorText(file.error)));
    return file.value;
  }

  /** Calls `act` for each line of the files. Without paths, those of standard input. Returns the exit code. */
  *forEachLine(paths: readonly Bytes[], act: (line: Bytes, hasNewline: boolean) => void): Task<number> {
    for (const path of paths.length === 0 ? ['-'] : paths) {
      const file = yield* this.openOrReport(path);
      if (file === undefined) continue;
      const lines = this.lines(file);
      for (;;) {
        const line = yield* lines.next();
        if (line === undefined) break;
        act(line, lines.hadSeparator);
      }
    }
    return Number(this.hasFailed);
  }

  /** Up to `maxBytes` bytes of an open file. `''`: the end. */
  *read(file: OpenFile, maxBytes = FULL): Task<Bytes> {
    yield* this.flush();
    const bytes = yield* file.read(maxBytes);
    yield* this.process.work(1 + (bytes.length >> 10));
    return bytes;
  }

  lines(file: OpenFile, separator?: Bytes): LineReader {
    return new LineReader(
      () => this.read(file),
      separator,
      (size) => holdBytes(this.process, size),
    );
  }

  /** The rest of an open file. Only for tools that need all of it before they can print. */
  *readAll(file: OpenFile): Task<Bytes> {
    yield* this.flush();
    return yield* readAll(this.process, file);
  }
}

export interface TextTool {
  readonly options: OptionSpec;
  /** The arguments, for the message about wrong ones: `[-ins] PATTERN [FILE]...`. */
  readonly usage: string;
  /** The message for a folder, with `%s` for its path. */
  readonly folderError?: string;
  /** The GNU tool does not say where to find help. */
  readonly hasNoHint?: boolean;
  /** For errors. 1 if absent. */
  readonly errorCode?: number;
  /** That of the GNU tool, if it differs. */
  readonly gnuErrorCode?: number;
  run(io: ToolIo, options: Options): Task<number>;
}

/** Makes a program from a tool: parses its options, and turns failures into messages and exit codes. */
export function textTool(tool: TextTool): Program {
  return function* program(process) {
    const io = new ToolIo(process, tool.folderError);
    if (process.argv.length === 2 && (yield* describeTool(io, tool, process.argv[1]))) return 0;
    try {
      const options = parseOptions(process.argv, tool.options, io.isGnu);
      yield* noteIgnored(process, options.ignored);
      const exitCode = yield* tool.run(io, options);
      yield* io.flush();
      return exitCode;
    } catch (error) {
      if (!(error instanceof ToolFailure)) throw error;
      recordError(io.process, error);
      if (error instanceof UsageFailure) yield* explainUsage(io, tool, error.message);
      else if (error.message !== '') yield* io.complain(error.message);
      return error.exitCode ?? (io.isGnu ? tool.gnuErrorCode : undefined) ?? tool.errorCode ?? 1;
    }
  };
}

/** Answers `--help` and `--version`. Simplified: without the list of options. */
function* describeTool({ isGnu, name, process }: ToolIo, tool: TextTool, option: Bytes | undefined): Task<boolean> {
  if (isGnu && option === '--version') yield* process.print(versionText(name));
  else if (option !== '--help') return false;
  else if (isGnu) yield* process.print(`Usage: ${name} ${tool.usage}\n`);
  else yield* process.complain(busyboxUsage(name, tool));
  return true;
}

function busyboxUsage(name: Bytes, { usage }: TextTool): Bytes {
  return `BusyBox v1.35.0 multi-call binary.\n\nUsage: ${name} ${usage}\n`;
}

function* explainUsage(io: ToolIo, tool: TextTool, message: Bytes): Task<void> {
  const { isGnu, name, process } = io;
  const isSearch = /^[ef]?grep$/.test(name);
  const text = isGnu && message === '' && !isSearch ? missingOperand(name, process.argv.slice(1)) : message;
  if (text !== '') yield* io.complain(text);
  if (!isGnu) yield* process.complain(busyboxUsage(name, tool));
  else if (tool.hasNoHint !== true) yield* process.complain(helpHint(name));
}
