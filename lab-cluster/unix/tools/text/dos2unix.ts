// dos2unix and unix2dos: change the ends of lines.
import type { Bytes } from '../../program.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { errorText } from '../../files/error-text.ts';
import { ToolFailure } from '../../text/tool-failure.ts';

const run = textTool({
  options: { letters: 'ud' },
  usage: '[-ud] [FILE]',
  *run(io, options) {
    const toDos = options.has('d') || (io.name === 'unix2dos' && !options.has('u'));
    const convert = (text: Bytes): Bytes => text.replace(/\r?\n/g, toDos ? '\r\n' : '\n');
    if (options.operands.length === 0) io.print(convert(yield* io.readAll(io.openOrFail('-'))));
    for (const path of options.operands) {
      const written = io.process.files.writeFile(path, convert(yield* io.readAll(io.openOrFail(path))));
      if (!written.ok) throw new ToolFailure(`${path}: ${errorText(written.error)}`);
    }
    return 0;
  },
});

export const dos2unix = defineTool({ names: ['dos2unix', 'unix2dos'], run });
