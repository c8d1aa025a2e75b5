// The command `kubelab undo-files`. The editor does the work, because it has the earlier content of the real files.
import type { Task } from '../../../base/sim/sim.ts';
import type { Process } from '../../../unix/program.ts';
import { terminalOf } from '../live-terminal.ts';

export const UNDO_FILES = 'undo-files';

const USAGE = `Usage: kubelab ${UNDO_FILES}

Undoes what the last shell command did to your real files: it restores removed, overwritten and moved files, and removes new ones.
A file that you have edited since stays as it is. Run it again to undo the command before. The cluster does not change.
`;

export function* undoFiles(process: Process, args: readonly string[]): Task<number> {
  if (args.includes('--help') || args.includes('-h')) {
    yield* process.print(USAGE);
    return 0;
  }
  const terminal = terminalOf(process);
  if (args.length > 0 || terminal === undefined) {
    yield* process.complain(
      `error: ${UNDO_FILES} ${args.length > 0 ? 'takes no arguments' : 'needs a terminal of the editor'}\n`,
    );
    return 1;
  }
  yield* terminal.syncFiles('ifChanged');
  const { report = [], problems = [] } = yield* terminal.askEditor({ type: 'undo' });
  for (const sentence of [...report, ...problems]) terminal.note(sentence);
  yield* terminal.syncFiles('always');
  return problems.length === 0 ? 0 : 1;
}
