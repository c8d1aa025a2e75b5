// Answers the shell when it asks a program how an argument can go on.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';

/** The last line says that no file names are wanted. Returns the exit code. */
export function* printChoices(process: Process, choices: readonly string[]): Task<number> {
  yield* process.print(toBytes([...choices, ':4\n'].join('\n')));
  return 0;
}
