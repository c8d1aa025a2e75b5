// chmod: changes the permissions of files.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { forTree } from '../shared/for-tree.ts';
import { changedMode, modeText } from '../shared/mode-text.ts';

export const chmod = defineTool({
  names: ['chmod'],
  run: textTool({
    // A mode such as `-x` looks like options.
    options: { letters: 'RcvfrwxXst', long: { recursive: 'R', changes: 'c', verbose: 'v', quiet: 'f' } },
    usage: '[-Rcvf] MODE[,MODE]... FILE...',
    *run(io, options) {
      const removed = options.given.map(({ letter }) => letter).filter((letter) => 'rwxXst'.includes(letter));
      const [change, ...paths] =
        removed.length === 0 ? options.operands : [`-${removed.join('')}`, ...options.operands];
      if (change === undefined || paths.length === 0) throw new UsageFailure('');
      let exitCode = 0;
      for (const operand of paths) {
        if (!(yield* forTree(io, operand, options.has('R'), (path) => changeMode(io, path, change, options))))
          exitCode = 1;
      }
      return exitCode;
    },
  }),
});

function* changeMode(io: ToolIo, path: Bytes, change: Bytes, options: Options): Task<boolean> {
  const { files, umask } = io.process;
  const facts = files.facts(path);
  const mode = changedMode(change, facts.ok ? facts.value.mode : 0, {
    isFolder: facts.ok && facts.value.type === 'folder',
    umask,
  });
  if (mode === undefined)
    throw io.isGnu ? new UsageFailure(`invalid mode: '${change}'`) : new ToolFailure(`invalid mode '${change}'`);
  const changed = facts.ok ? files.changeMode(path, mode) : facts;
  if (!changed.ok && !options.has('f')) yield* io.complain(`${path}: ${errorText(changed.error)}`);
  if (changed.ok && facts.ok && (options.has('v') || (options.has('c') && mode !== facts.value.mode))) {
    const text = (bits: number): Bytes =>
      `${bits.toString(8).padStart(4, '0')} (${modeText({ type: facts.value.type, mode: bits }).slice(1)})`;
    const old = facts.value.mode;
    const from = io.isGnu && old !== mode ? ` from ${text(old)}` : '';
    io.print(`mode of '${path}' ${io.isGnu && old === mode ? 'retained as' : `changed${from} to`} ${text(mode)}\n`);
  }
  return changed.ok;
}
