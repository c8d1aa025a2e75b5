// mkfifo: makes pipes with names.
import { errorText } from '../../files/error-text.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { changedMode } from '../shared/mode-text.ts';

export const mkfifo = defineTool({
  names: ['mkfifo'],
  run: textTool({
    options: { letters: 'm:', long: { mode: 'm' } },
    usage: '[-m MODE] NAME...',
    *run(io, options) {
      if (options.operands.length === 0) throw new UsageFailure('');
      const { files, umask } = io.process;
      const text = options.value('m');
      const mode = text === undefined ? undefined : changedMode(text, 0o666, { isFolder: false, umask });
      if (text !== undefined && mode === undefined) throw new ToolFailure(`invalid mode '${text}'`);
      let exitCode = 0;
      for (const path of options.operands) {
        const made = files.makePipe(path, mode);
        if (made.ok) continue;
        exitCode = 1;
        yield* io.complain(`${io.isGnu ? `cannot create fifo '${path}'` : path}: ${errorText(made.error)}`);
      }
      return exitCode;
    },
  }),
});
