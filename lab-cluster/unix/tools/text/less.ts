// less, more and Debian's pager: print files.
// Simplified: they do not stop after a screen, also in a terminal, which scrolls back itself.
import { errorText } from '../../files/error-text.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'EFIMmNSRhX~de' },
  usage: '[FILE]...',
  *run(io, options) {
    const { operands } = options;
    let exitCode = 0;
    let number = 0;
    for (const path of operands.length === 0 ? ['-'] : operands) {
      const file = io.open(path);
      if (!file.ok) {
        yield* io.complain(`can't open '${path}': ${errorText(file.error)}`);
        exitCode = 1;
        continue;
      }
      if (!options.has('N')) {
        for (let bytes = yield* io.read(file.value); bytes !== ''; bytes = yield* io.read(file.value)) io.print(bytes);
        continue;
      }
      const lines = io.lines(file.value);
      for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next())
        io.print(`${`${++number}`.padStart(7)} ${line}\n`);
    }
    return exitCode;
  },
});

export const less = defineTool({ names: ['less', 'more', 'pager'], run });
