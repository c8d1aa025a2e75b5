// shuf: prints lines in random order.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: {
    letters: 'ei:n:o:zr',
    ignored: 'r',
    long: { echo: 'e', 'head-count': 'n', 'input-range': 'i', output: 'o', 'zero-terminated': 'z' },
  },
  usage: '[-n NUM] [-o FILE] [-z] [FILE | -e [ARG...] | -i L-H]',
  *run(io, options) {
    const { operands } = options;
    const lines: Bytes[] = [];
    const range = options.value('i');
    if (range !== undefined) {
      const [, from, to] = /^(\d+)-(\d+)$/.exec(range) ?? [];
      if (from === undefined || Number(to) < Number(from)) throw new ToolFailure(`bad range '${range}'`);
      for (let number = Number(from); number <= Number(to); number++) lines.push(`${number}`);
    } else if (options.has('e')) lines.push(...operands);
    else {
      if (operands.length > 1) throw new UsageFailure('');
      const reader = io.lines(io.openOrFail(operands[0] ?? '-'), options.has('z') ? '\0' : '\n');
      for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) lines.push(line);
    }
    const count = Math.min(lines.length, parseCount(options.value('n') ?? '2147483647'));
    const picked: Bytes[] = [];
    for (let index = 0; index < count; index++) {
      const other = index + io.process.system.rng.below(lines.length - index);
      picked.push(lines[other] ?? '');
      lines[other] = lines[index] ?? '';
    }
    const text = picked.map((line) => line + (options.has('z') ? '\0' : '\n')).join('');
    const output = options.value('o');
    if (output === undefined) io.print(text);
    else {
      const written = io.process.files.writeFile(output, text);
      if (!written.ok) throw new ToolFailure(`can't open '${output}': ${errorText(written.error)}`);
    }
    return 0;
  },
});

export const shuf = defineTool({ names: ['shuf'], run });
