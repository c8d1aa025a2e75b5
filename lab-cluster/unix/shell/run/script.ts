// Runs the lines of a parsed script, and reports its syntax error after the lines before it.
import type { Task } from '../../../base/sim/sim.ts';
import { ShellError } from '../errors.ts';
import type { Place, Shell } from '../shell.ts';
import type { Script } from '../syntax.ts';

export function* runLines(shell: Shell, script: Script, place: Place): Task<number> {
  const { lines, error } = script;
  let status = 0;
  for (const [index, line] of lines.entries()) {
    shell.linesRead++;
    if (shell.has('verbose') && shell.isReadingFile) yield* shell.process.complain(line.source);
    if (shell.has('noexec') && !shell.isInteractive) continue;
    const isLast = place !== 'last' || (index === lines.length - 1 && error === undefined);
    status = yield* shell.interpreter.run(shell, line.body, isLast ? place : 'plain');
    if (shell.skip !== undefined) return status;
  }
  if (error === undefined) return status;
  shell.line = error.line;
  shell.status = 2;
  throw new ShellError(`syntax error: ${error.text}`);
}
