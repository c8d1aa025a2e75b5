// basename: prints the last name of a path.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { baseName } from '../shared/paths.ts';

export const basename = defineTool({
  names: ['basename'],
  run: textTool({
    options: { letters: 'as:', stopsAtOperand: true },
    usage: 'FILE [SUFFIX] | -a FILE... | -s SUFFIX FILE...',
    *run(io, options) {
      const isList = options.has('a') || options.has('s');
      const { operands } = options;
      if (operands.length === 0 || (!isList && operands.length > 2)) throw new UsageFailure('');
      const suffix = options.value('s') ?? (isList ? undefined : operands[1]);
      for (const path of isList ? operands : operands.slice(0, 1)) {
        const name = baseName(path);
        const isLonger = suffix !== undefined && suffix !== '' && name !== suffix && name.endsWith(suffix);
        io.print(`${isLonger ? name.slice(0, -suffix.length) : name}\n`);
      }
      return 0;
    },
  }),
});
