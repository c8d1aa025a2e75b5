// Runs an editor in a container with a terminal, and shows its output as a terminal would, for tests.
import { invariant } from '../../base/sim/invariant.ts';
import { toBytes, toText } from '../bytes.ts';
import { ProcessFiles } from '../files/process-files.ts';
import type { Signal } from '../program.ts';
import { Terminal } from '../system/terminal.ts';
import { createTestSystem, type RunOptions } from '../testing.ts';
import { cellsOf } from './characters.ts';

const NAMED_KEYS: Readonly<Record<string, string>> = {
  Esc: '\x1b',
  CR: '\r',
  BS: '\x7f',
  Tab: '\t',
  Up: '\x1b[A',
  Down: '\x1b[B',
  Right: '\x1b[C',
  Left: '\x1b[D',
  Home: '\x1b[H',
  End: '\x1b[F',
  Del: '\x1b[3~',
  PasteStart: '\x1b[200~',
  PasteEnd: '\x1b[201~',
};
/** A key in Vim's notation, such as `<Esc>`, `<C-V>` or `<M-u>`. */
export const KEY_NOTATION = new RegExp(`<(?:${Object.keys(NAMED_KEYS).join('|')}|[CM]-.)>`, 'g');
const ROOT = { uid: 0, gid: 0, groups: [] };

export function bytesOfKey(notation: string): string {
  const name = notation.slice(1, -1);
  return (
    NAMED_KEYS[name] ?? (name.startsWith('M-') ? `\x1b${name.slice(2)}` : String.fromCharCode(name.charCodeAt(2) & 31))
  );
}

export class EditorRun {
  exitCode: number | undefined;
  /** All that the terminal has got since the last keys. */
  output = '';
  readonly terminal: Terminal;
  readonly #test: ReturnType<typeof createTestSystem>;
  #cells: string[][] = [];
  #cursor = { row: 0, column: 0 };

  constructor(argv: readonly string[], options: RunOptions = {}) {
    this.#test = createTestSystem({ toolkit: 'gnu', ...options });
    const { system } = this.#test;
    const signal = (group: number, name: Signal): void => void system.kill(-group, name, ROOT);
    this.terminal = new Terminal({ output: (bytes) => this.#show(toText(bytes)), signal });
    this.act(() => {
      system.launch({ argv: ['/bin/sleep', 'infinity'] });
      const descriptors = new Map([0, 1, 2].map((number) => [number, this.terminal]));
      const environment = new Map(Object.entries({ PATH: '/usr/bin:/bin', HOME: '/root' }));
      const started = system.launch({
        argv,
        environment,
        folder: '/tmp',
        descriptors,
        uid: options.uid ?? 0,
        onEnd: (code) => (this.exitCode = code),
      });
      invariant(started.ok, () => `${argv[0]} does not start`);
      this.terminal.foreground = started.value.pid;
    });
  }

  get rows(): readonly string[] {
    return Array.from({ length: this.terminal.rows }, (_, row) =>
      Array.from(this.#cells[row] ?? [], (cell) => cell ?? ' ')
        .slice(0, this.terminal.columns)
        .join('')
        .trimEnd(),
    );
  }

  /** Each Esc ends a piece of input, as it does when a person types. */
  type(keys: string): this {
    this.output = '';
    const pieces = keys.split(/(?<=<Esc>)/).map((piece) => toBytes(piece.replace(KEY_NOTATION, bytesOfKey)));
    this.act(() => pieces.forEach((piece) => piece !== '' && this.terminal.type(piece)));
    return this;
  }

  signal(name: Signal): void {
    this.act(() => void this.#test.system.kill(this.terminal.foreground, name, ROOT));
  }

  /** Then the programs run until they wait, or for a virtual second. */
  act(action: () => void): void {
    const { kernel } = this.#test;
    kernel.input('act', '', action);
    kernel.runUntil(kernel.nowUs + 1_000_000);
  }

  file(name: string): string | undefined {
    const files = new ProcessFiles(this.#test.system, {
      pid: 0,
      ...ROOT,
      folder: '/tmp',
      umask: 0,
      descriptors: new Map(),
    });
    const read = files.readFile(name);
    return read.ok ? read.value : undefined;
  }

  #show(text: string): void {
    this.output += text;
    for (const [part, numbers = '', command] of text.matchAll(/\x1b\[([?\d;]*)([A-Za-z])|[^]/gu)) {
      const { row, column } = this.#cursor;
      const cells = (this.#cells[row] ??= []);
      const [first = 1, second = 1] = numbers.split(';').map(Number);
      if (command === 'H') this.#cursor = { row: first - 1, column: second - 1 };
      else if (command === 'K') cells.length = Math.min(cells.length, column);
      else if (numbers === '?1049') [this.#cells, this.#cursor] = [[], { row: 0, column: 0 }];
      else if (part === '\r' || part === '\n') this.#cursor = { row: row + Number(part === '\n'), column: 0 };
      else if (command === undefined)
        for (let half = 0; half < cellsOf(part, 0, 8); half++) cells[this.#cursor.column++] = half === 0 ? part : '';
    }
  }
}
