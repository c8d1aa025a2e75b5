// rmdir: removes empty folders.
import { errorText } from '../../files/error-text.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { folderName } from '../shared/paths.ts';

export const rmdir = defineTool({
  names: ['rmdir'],
  run: textTool({
    options: { letters: 'piv', long: { verbose: 'v', parents: 'p', 'ignore-fail-on-non-empty': 'i' } },
    usage: '[-p] DIRECTORY...',
    *run(io, options) {
      if (options.operands.length === 0) throw new UsageFailure('');
      let exitCode = 0;
      for (const operand of options.operands) {
        for (let path = operand; ; path = folderName(path)) {
          if (io.isGnu && options.has('v')) io.print(`rmdir: removing directory, '${path}'\n`);
          const removed = io.process.files.removeFolder(path);
          if (!removed.ok && !(removed.error === 'ENOTEMPTY' && options.has('i'))) {
            yield* io.complain(`'${path}': ${errorText(removed.error)}`);
            exitCode = 1;
          }
          if (!removed.ok || !options.has('p') || ['.', '/'].includes(folderName(path))) break;
        }
      }
      return exitCode;
    },
  }),
});
