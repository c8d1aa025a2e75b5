// rm: removes files, and with -r folders.
import type { Bytes } from '../../program.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { baseName } from '../shared/paths.ts';
import { removeTree } from '../shared/remove-tree.ts';

export const rm = defineTool({
  names: ['rm'],
  run: textTool({
    options: { letters: 'firRvdI', ignored: 'dI', long: { force: 'f', recursive: 'r', verbose: 'v' } },
    usage: '[-irf] FILE...',
    *run(io, options) {
      const { operands, given } = options;
      const isForced = options.has('f');
      if (operands.length === 0 && !isForced) throw new UsageFailure('');
      const asks = given.findLast(({ letter }) => letter === 'f' || letter === 'i')?.letter === 'i';
      const isRecursive = options.has('r') || options.has('R');
      const traits = { isForced, asks, isRecursive, isVerbose: io.isGnu && options.has('v') };
      let exitCode = 0;
      for (const operand of operands) {
        // A slash at the end does not lead through a link.
        const path = operand.replace(/(?<=.)(?<!.\/)\/+$/, '');
        if (['.', '..'].includes(baseName(path))) {
          yield* io.complain(io.isGnu ? dotMessage(path, isRecursive) : `can't remove '.' or '..'`);
          exitCode = 1;
        } else if (!(yield* removeTree(io, path, traits))) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

function dotMessage(path: Bytes, isRecursive: boolean): Bytes {
  return isRecursive
    ? `refusing to remove '.' or '..' directory: skipping '${path}'`
    : `cannot remove '${path}': Is a directory`;
}
