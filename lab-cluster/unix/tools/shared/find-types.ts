// What the parts of find share.
import type { Task } from '../../../base/sim/sim.ts';
import type { FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';

/** A file that find has reached. */
export interface Found {
  readonly path: Bytes;
  readonly name: Bytes;
  readonly facts: FileFacts;
  readonly depth: number;
  /** -prune: find does not enter the folder. */
  isPruned: boolean;
}

/** What the actions change for the whole run. */
export interface FindRun {
  exitCode: number;
  hasQuit: boolean;
}

export type Step = (found: Found, run: FindRun) => Task<boolean>;
