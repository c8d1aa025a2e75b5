// readlink: prints where a symbolic link leads.
import { errorText } from '../../files/error-text.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { resolveNew } from '../shared/resolve-new.ts';

export const readlink = defineTool({
  names: ['readlink'],
  run: textTool({
    options: { letters: 'fnv', long: { canonicalize: 'f', 'no-newline': 'n', verbose: 'v' } },
    usage: '[-fnv] FILE',
    *run(io, options) {
      const [path] = options.operands;
      if (path === undefined || options.operands.length > 1) throw new UsageFailure('');
      const { files } = io.process;
      const found = options.has('f') ? resolveNew(files, path) : files.readLink(path);
      if (!found.ok) {
        if (options.has('v')) yield* io.complain(`${path}: ${errorText(found.error)}`);
        return 1;
      }
      io.print(options.has('n') ? found.value : `${found.value}\n`);
      return 0;
    },
  }),
});
