// Gives an editor the terminal of its process: raw mode and the alternate screen, which end with the process, even if
// it is killed.
import type { Task } from '../../base/sim/sim.ts';
import { ENTER_ALTERNATE_SCREEN, LEAVE_ALTERNATE_SCREEN } from '../../base/text/alternate-screen.ts';
import { atExit } from '../at-exit.ts';
import { toBytes, toText } from '../bytes.ts';
import { contentFile } from '../files/open-regular-file.ts';
import type { TerminalControl } from '../open-file.ts';
import type { Bytes, OpenFile, Process } from '../program.ts';
import { readAll } from '../read-all.ts';
import { type EditorHost, InputEnded } from './editor-host.ts';
import { ESCAPE, escapedKey, KEY } from './keys.ts';
import { type Frame, Painter, type ScreenSize } from './screen.ts';

const MAX_SEQUENCE = 12;

export class TerminalHost implements EditorHost {
  readonly files: EditorHost['files'];
  readonly home: string;
  readonly #process: Process;
  readonly #input: OpenFile;
  readonly #screen: TerminalControl | undefined;
  readonly #painter = new Painter();
  readonly #readsAlt: boolean;
  /** Set while the editor waits for a key. */
  #draw: (() => Frame) | undefined;
  #isEntered = false;
  #isPasting = false;
  /** Ends the use of the terminal. */
  readonly close: () => void;

  /** Without a terminal, the keys come from a file, and nothing is drawn. */
  constructor(process: Process, input: OpenFile, options: { readonly readsAlt?: boolean } = {}) {
    this.#process = process;
    this.#input = input;
    this.#screen = process.descriptors.get(1)?.terminal;
    this.#readsAlt = options.readsAlt === true;
    this.files = process.files;
    this.home = toText(process.environment.get('HOME') ?? '/root');
    this.close = atExit(process, () => this.#leave());
    process.onSignal('WINCH', () => {
      this.#painter.forget();
      this.#paint();
    });
    this.#enter();
  }

  get size(): ScreenSize {
    return { columns: Math.max(12, this.#screen?.columns || 80), rows: Math.max(2, this.#screen?.rows || 24) };
  }

  *readKey(draw: () => Frame): Task<string> {
    this.#draw = draw;
    if (this.#ahead === '') this.#paint();
    const key = yield* this.#decodeKey();
    this.#draw = undefined;
    if (key === '\f') this.#painter.forget();
    if (key === KEY.pasteStart || key === KEY.pasteEnd) this.#isPasting = key === KEY.pasteStart;
    if (!this.#isPasting) yield* this.#process.work(1);
    return key;
  }

  *work(steps: number): Task<boolean> {
    yield* this.#process.work(steps);
    return this.#input.terminal?.typedAhead.some((bytes) => bytes === '\x03') !== true;
  }

  *capture(command: string, input: Bytes): Task<{ readonly output: Bytes; readonly exitCode: number }> {
    const { reader, writer } = this.#process.system.createPipe();
    const descriptors = new Map([
      [0, contentFile(input)],
      [1, writer],
      [2, writer],
    ]);
    reader.retain?.();
    const started = this.#withSignalKeys(() => this.#process.start(this.#shellLine(command), { descriptors }));
    const output = started.ok ? yield* readAll(this.#process, reader) : '';
    const exitCode = started.ok ? yield* started.value.wait() : 127;
    reader.release?.();
    this.#enter();
    return { output, exitCode };
  }

  *runVisibly(command: string): Task<string> {
    this.#leave();
    const descriptors = new Map([[0, this.#input]]);
    const started = this.#withSignalKeys(() => this.#process.start(this.#shellLine(command), { descriptors }));
    const exitCode = started.ok ? yield* started.value.wait() : 127;
    this.#screen?.show(
      `${exitCode === 0 ? '' : `\nshell returned ${exitCode}\n`}\nPress ENTER or type command to continue`,
    );
    this.#setRaw({ isRaw: true });
    const key = yield* this.#decodeKey();
    this.#screen?.show('\n');
    this.#enter();
    return key;
  }

  *suspend(): Task<void> {
    const process = this.#process;
    const { terminal } = this.#input;
    if (terminal === undefined) return;
    this.#leave();
    process.system.kill(-process.group, 'TSTP', process);
    yield* process.compute(1);
    this.#enter();
  }

  get #ahead(): Bytes {
    return this.#input.terminal?.typedAhead[0]?.slice(0, MAX_SEQUENCE) ?? '';
  }

  #shellLine(command: string): readonly Bytes[] {
    return [this.#process.environment.get('SHELL') ?? 'sh', '-c', toBytes(command)];
  }

  /** Ctrl-C ends the command, and not the editor. */
  #withSignalKeys<Result>(start: () => Result): Result {
    this.#process.onSignal('INT', () => {});
    this.#setRaw({ isRaw: false });
    return start();
  }

  /** Reads single bytes, so that the shell gets what the user types after the editor's last key. */
  *#decodeKey(): Task<string> {
    let bytes = yield* this.#input.read(1);
    if (bytes === '') throw new InputEnded();
    if (bytes === ESCAPE) return yield* this.#decodeEscape();
    const length = bytes >= '\xf0' ? 4 : bytes >= '\xe0' ? 3 : bytes >= '\xc2' ? 2 : 1;
    for (let read = 1; read < length; read++) bytes += yield* this.#input.read(1);
    return String.fromCodePoint(toText(bytes).codePointAt(0) ?? 0);
  }

  *#decodeEscape(): Task<string> {
    if (this.#isPasting) {
      // A long paste arrives in pieces, which can divide its end mark.
      for (const expected of '[201~') if ((yield* this.#input.read(1)) !== expected) return KEY.unknown;
      return KEY.pasteEnd;
    }
    const found = escapedKey(this.#ahead);
    if (found === undefined) return this.#readsAlt && this.#ahead !== '' ? KEY.alt : ESCAPE;
    yield* this.#input.read(found.length);
    return found.key;
  }

  #paint(): void {
    if (this.#draw === undefined || this.#isPasting || !this.#isEntered) return;
    this.#screen?.show(toBytes(this.#painter.paint(this.#draw(), this.size)));
  }

  #setRaw({ isRaw }: { readonly isRaw: boolean }): void {
    if (this.#input.terminal !== undefined) this.#input.terminal.isRaw = isRaw;
  }

  #enter(): void {
    this.#setRaw({ isRaw: true });
    if (!this.#isEntered) this.#screen?.show(ENTER_ALTERNATE_SCREEN);
    this.#isEntered = true;
    this.#painter.forget();
  }

  #leave(): void {
    if (!this.#isEntered) return;
    this.#isEntered = false;
    this.#setRaw({ isRaw: false });
    this.#screen?.show(LEAVE_ALTERNATE_SCREEN);
  }
}
