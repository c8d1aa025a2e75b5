// tee: copies its input to standard output and to files.
import { errorText } from '../../files/error-text.ts';
import type { OpenFile } from '../../program.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'ai', long: { append: 'a', 'ignore-interrupts': 'i' } },
  usage: '[-ai] [FILE]...',
  *run(io, options) {
    const { process } = io;
    if (options.has('i')) process.onSignal('INT', 'ignore');
    const appends = options.has('a');
    const files = new Set<readonly [path: string, file: OpenFile]>();
    for (const path of options.operands) {
      const file = process.files.open(path, { write: true, create: true, append: appends, truncate: !appends });
      if (file.ok) files.add([path, file.value]);
      else {
        io.hasFailed = true;
        yield* io.complain(`${path}: ${errorText(file.error)}`);
      }
    }
    for (;;) {
      const bytes = yield* process.read();
      if (bytes === '') break;
      yield* process.print(bytes);
      for (const output of files) {
        const [path, file] = output;
        const written = yield* file.write(bytes);
        if (written.ok) continue;
        io.hasFailed = true;
        files.delete(output);
        yield* io.complain(`${path}: ${errorText(written.error)}`);
      }
    }
    return Number(io.hasFailed);
  },
});

export const tee = defineTool({ names: ['tee'], run });
