// mkdir: makes folders.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { changedMode } from '../shared/mode-text.ts';

export const mkdir = defineTool({
  names: ['mkdir'],
  run: textTool({
    options: { letters: 'm:pv', long: { mode: 'm', parents: 'p', verbose: 'v' } },
    usage: '[-m MODE] [-p] DIRECTORY...',
    *run(io, options) {
      const { operands } = options;
      if (operands.length === 0) throw new UsageFailure('');
      const { umask } = io.process;
      const text = options.value('m');
      const mode = text === undefined ? undefined : changedMode(text, 0o777, { isFolder: true, umask });
      if (text !== undefined && mode === undefined) throw new ToolFailure(`invalid mode '${text}'`);
      let exitCode = 0;
      for (const path of operands) {
        if (!(yield* make(io, path, mode, options))) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

function* make(io: ToolIo, path: Bytes, mode: number | undefined, options: Options): Task<boolean> {
  const { files } = io.process;
  const withParents = options.has('p');
  const report = (folder: Bytes): void => {
    if (io.isGnu && options.has('v')) io.print(`mkdir: created directory '${folder}'\n`);
  };
  if (withParents) {
    for (let end = path.indexOf('/', 1); end > 0 && end < path.length - 1; end = path.indexOf('/', end + 1)) {
      const parent = files.makeFolder(path.slice(0, end));
      if (parent.ok) report(path.slice(0, end));
      const facts = files.facts(path.slice(0, end));
      if (facts.ok && facts.value.type === 'folder') continue;
      const error = parent.ok || parent.error === 'EEXIST' ? 'ENOTDIR' : parent.error;
      yield* io.complain(`can't create directory '${path.slice(0, end + 1)}': ${errorText(error)}`);
      return false;
    }
  }
  const made = files.makeFolder(path, mode);
  if (made.ok) {
    // The umask does not apply to a mode that is given.
    if (mode !== undefined) files.changeMode(path, mode);
    report(path);
    return true;
  }
  const facts = files.facts(path);
  if (withParents && made.error === 'EEXIST' && facts.ok && facts.value.type === 'folder') return true;
  yield* io.complain(`can't create directory '${path}': ${errorText(made.error)}`);
  return false;
}
