// dirname: prints a path without its last name.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { folderName } from '../shared/paths.ts';

export const dirname = defineTool({
  names: ['dirname'],
  run: textTool({
    options: { letters: '' },
    usage: 'FILENAME',
    *run(io, { operands: [path, more] }) {
      if (path === undefined || more !== undefined) throw new UsageFailure('');
      io.print(`${folderName(path)}\n`);
      return 0;
    },
  }),
});
