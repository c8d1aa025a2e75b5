// What the checks of an exam task can use besides the cluster.
import type { ScriptResult } from '../../computer/script-runner.ts';
import type { World } from '../../course/check.ts';

export interface ExamWorld extends World {
  /** Runs a script as the administrator, on a computer with a copy of the candidate's files. */
  readonly run: (script: string) => ScriptResult;
  /** A file of the candidate's computer. */
  readonly read: (path: string) => string | undefined;
}
