// What an ex command of vi is, and what it gets.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Editor } from '../editor.ts';

export interface ExCall {
  readonly ed: Editor;
  /** The lines of the range. The address 0 is -1 here. */
  readonly first: number;
  readonly last: number;
  /** How many addresses the user has typed. */
  readonly addresses: number;
  readonly isForced: boolean;
  readonly argument: string;
  readonly runLine: (line: string) => Task<void>;
  /** Runs one command of the normal mode. */
  readonly runCommand: (ed: Editor) => Task<void>;
}

export interface ExCommand {
  /** As in Vim's help: `d[elete]`. */
  readonly names: readonly string[];
  /**
   * What it works on without a range. Absent: it takes none. `place`: the current line, and the address 0 is allowed.
   */
  readonly range?: 'line' | 'all' | 'place';
  /** A `|` belongs to its argument. */
  readonly takesRest?: boolean;
  readonly run: (call: ExCall) => Task<void> | void;
}
