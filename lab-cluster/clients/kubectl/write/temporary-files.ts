// Lets another program of the user's computer work on temporary files, as the editor of `kubectl edit` and the `diff`
// of `kubectl diff` do.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';

/** A path that does not exist yet. */
export function temporaryPath(process: Process, prefix: string, suffix = ''): string {
  const folder = toText(process.environment.get('TMPDIR') || '/tmp');
  for (;;) {
    const path = `${folder}/${prefix}${process.system.rng.below(2 ** 31)}${suffix}`;
    if (!process.files.linkFacts(toBytes(path)).ok) return path;
  }
}

export function* runEditor({ process }: Context, path: string): Task<void> {
  const editor = toText(process.environment.get('KUBE_EDITOR') || process.environment.get('EDITOR') || 'vi');
  const exitCode = yield* runWithPaths(process, editor, [path]);
  if (exitCode === undefined) process.files.remove(toBytes(path));
  if (exitCode !== 0)
    fail(
      `${exitCode === undefined ? 'unable to launch' : 'there was a problem with'} the editor ${JSON.stringify(editor)}`,
    );
}

/**
 * `command` may have arguments, and a shell reads it if it has quotes. Returns the exit code, or undefined if there is
 * no such program.
 */
export function* runWithPaths(process: Process, command: string, paths: readonly string[]): Task<number | undefined> {
  const words = /["'\\]/.test(command)
    ? ['sh', '-c', `${command} "$@"`, 'sh']
    : command.split(' ').filter((word) => word !== '');
  const started = process.start([...words, ...paths].map(toBytes));
  return started.ok ? yield* started.value.wait() : undefined;
}
