// Removes a file, or a folder with everything in it.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { confirm } from './confirm.ts';
import { joinPath } from './paths.ts';

export interface RemoveTraits {
  readonly isRecursive: boolean;
  /** A missing file is no error. */
  readonly isForced: boolean;
  readonly asks: boolean;
  /** Prints each name, as the GNU rm does it. */
  readonly isVerbose?: boolean;
}

/** Returns whether everything was removed. Reports what was not. */
export function* removeTree(io: ToolIo, path: Bytes, traits: RemoveTraits): Task<boolean> {
  const { files } = io.process;
  yield* io.process.work(1);
  const facts = files.linkFacts(path);
  if (!facts.ok) {
    if (traits.isForced && facts.error === 'ENOENT') return true;
    yield* io.complain(`can't remove '${path}': ${errorText(facts.error)}`);
    return false;
  }
  if (facts.value.type !== 'folder') {
    if (traits.asks && !(yield* confirm(io, `remove '${path}'`))) return true;
    const removed = files.remove(path);
    if (!removed.ok) yield* io.complain(`can't remove '${path}': ${errorText(removed.error)}`);
    else if (traits.isVerbose === true) io.print(`removed '${path}'\n`);
    return removed.ok;
  }
  if (!traits.isRecursive) {
    yield* io.complain(`'${path}' is a directory`);
    return false;
  }
  if (traits.asks && !(yield* confirm(io, `descend into directory '${path}'`))) return true;
  const names = files.list(path);
  if (!names.ok) {
    yield* io.complain(`can't open '${path}': ${errorText(names.error)}`);
    return false;
  }
  let isDone = true;
  for (const name of names.value) if (!(yield* removeTree(io, joinPath(path, name), traits))) isDone = false;
  if (traits.asks && !(yield* confirm(io, `remove directory '${path}'`))) return isDone;
  const removed = files.removeFolder(path);
  if (!removed.ok) yield* io.complain(`can't remove '${path}': ${errorText(removed.error)}`);
  else if (traits.isVerbose === true) io.print(`removed directory '${path}'\n`);
  return isDone && removed.ok;
}
