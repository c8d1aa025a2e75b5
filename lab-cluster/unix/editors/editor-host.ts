// All that an editor needs from outside: keys, a screen, files and a shell. The editors know nothing of processes and
// terminals.
import type { Task } from '../../base/sim/sim.ts';
import type { Files } from '../files/files.ts';
import type { Bytes } from '../program.ts';
import type { Frame, ScreenSize } from './screen.ts';

export interface EditorHost {
  readonly size: ScreenSize;
  readonly files: Pick<Files, 'readFile' | 'writeFile' | 'facts' | 'mayAccess' | 'changeMode' | 'list'>;
  readonly home: string;
  /**
   * Returns one character, or a key of `KEY`. Calls `draw` before it waits, and after a resize. Throws `InputEnded`.
   */
  readKey(draw: () => Frame): Task<string>;
  /** Uses CPU time. Returns false if the user has pressed Ctrl-C meanwhile. */
  work(steps: number): Task<boolean>;
  /** Runs a line of the shell with this input, and collects its output and errors. */
  capture(command: string, input: Bytes): Task<{ readonly output: Bytes; readonly exitCode: number }>;
  /** Runs a line of the shell on the normal screen, and returns the key with which the user comes back. */
  runVisibly(command: string): Task<string>;
  /** Stops the editor until the shell's `fg`. */
  suspend(): Task<void>;
}

/** No more keys can arrive. */
export class InputEnded extends Error {}
