// Calls a function for a path, and with -R for everything below it.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { joinPath } from './paths.ts';

/** Folders come before their content. Returns whether `act` was true for all. */
export function* forTree(
  io: ToolIo,
  path: Bytes,
  isRecursive: boolean,
  act: (path: Bytes) => Task<boolean>,
): Task<boolean> {
  yield* io.process.work(1);
  let isDone = yield* act(path);
  if (!isRecursive) return isDone;
  const { files } = io.process;
  const facts = files.linkFacts(path);
  const names = facts.ok && facts.value.type === 'folder' ? files.list(path) : undefined;
  for (const name of names?.ok === true ? names.value : []) {
    const inside = joinPath(path, name);
    const below = files.linkFacts(inside);
    // A link below the path is not followed, so it is left out.
    if (below.ok && below.value.type !== 'link' && !(yield* forTree(io, inside, true, act))) isDone = false;
  }
  return isDone;
}
