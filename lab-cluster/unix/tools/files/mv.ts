// mv: renames files and folders, or moves them into a folder.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { confirm } from '../shared/confirm.ts';
import { copyTree, type CopyTraits } from '../shared/copy-tree.ts';
import { removeTree } from '../shared/remove-tree.ts';
import { findTargets } from '../shared/targets.ts';

/** How mv copies to another file system. */
const MOVED: CopyTraits = {
  isRecursive: true,
  links: 'keep',
  keepsFacts: true,
  isForced: true,
  asks: false,
  keepsExisting: false,
  onlyNewer: false,
};

export const mv = defineTool({
  names: ['mv'],
  run: textTool({
    options: {
      letters: 'finTt:v',
      long: { force: 'f', interactive: 'i', 'no-clobber': 'n', 'target-directory': 't', verbose: 'v' },
    },
    usage: '[-finT] SOURCE... DEST',
    *run(io, options) {
      let exitCode = 0;
      for (const { from, to } of findTargets(io, options)) if (!(yield* move(io, from, to, options))) exitCode = 1;
      return exitCode;
    },
  }),
});

function* move(io: ToolIo, from: Bytes, to: Bytes, options: Options): Task<boolean> {
  const { files } = io.process;
  const target = files.linkFacts(to);
  if (!target.ok && target.error === 'ENOTDIR') {
    yield* io.complain(`can't stat '${to}': Path has non-directory component`);
    return false;
  }
  if (target.ok) {
    const last = options.given.findLast(({ letter }) => 'fin'.includes(letter))?.letter;
    if (last === 'n') return true;
    if (last === 'i' && !(yield* confirm(io, `overwrite '${to}'`))) return true;
  }
  const moved = files.rename(from, to);
  if (moved.ok) {
    if (io.isGnu && options.has('v')) io.print(`renamed '${from}' -> '${to}'\n`);
    return true;
  }
  if (moved.error !== 'EXDEV') {
    const gnuText = files.linkFacts(from).ok ? `cannot move '${from}' to '${to}'` : `cannot stat '${from}'`;
    yield* io.complain(`${io.isGnu ? gnuText : `can't rename '${from}'`}: ${errorText(moved.error)}`);
    return false;
  }
  return (
    (yield* copyTree(io, from, to, MOVED)) &&
    (yield* removeTree(io, from, { isRecursive: true, isForced: true, asks: false }))
  );
}
