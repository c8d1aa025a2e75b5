// shuf: prints lines in random order.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { checkLines } from '../../size-limits.ts';

type Lines = Pick<readonly Bytes[], 'length' | 'at'>;

const run = textTool({
  options: {
    letters: 'ei:n:o:zr',
    ignored: 'r',
    long: { echo: 'e', 'head-count': 'n', 'input-range': 'i', output: 'o', 'zero-terminated': 'z' },
  },
  usage: '[-n NUM] [-o FILE] [-z] [FILE | -e [ARG...] | -i L-H]',
  *run(io, options) {
    const range = options.value('i');
    const lines = range === undefined ? yield* readLines(io, options) : numbersIn(range);
    const count = Math.min(lines.length, parseCount(options.value('n') ?? '2147483647'));
    checkLines(count);
    const picked: Bytes[] = [];
    // Only the lines that have changed places are stored, so a range can be of any size.
    const moved = new Map<number, number>();
    for (let index = 0; index < count; index++) {
      const other = index + io.process.system.rng.below(lines.length - index);
      picked.push(lines.at(moved.get(other) ?? other) ?? '');
      moved.set(other, moved.get(index) ?? index);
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

function numbersIn(range: Bytes): Lines {
  const [, from, to] = /^(\d+)-(\d+)$/.exec(range) ?? [];
  if (from === undefined || Number(to) < Number(from)) throw new ToolFailure(`bad range '${range}'`);
  return { length: Number(to) - Number(from) + 1, at: (index) => `${Number(from) + index}` };
}

function* readLines(io: ToolIo, options: Options): Task<Lines> {
  const { operands } = options;
  const lines: Bytes[] = [];
  if (options.has('e')) return operands;
  if (operands.length > 1) throw new UsageFailure('');
  const reader = io.lines(io.openOrFail(operands[0] ?? '-'), options.has('z') ? '\0' : '\n');
  for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next()) checkLines(lines.push(line));
  return lines;
}
