// seq: prints a sequence of numbers.
import type { Bytes } from '../../program.ts';
import { formatText } from '../../text/format.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'ws:f:', long: { 'equal-width': 'w', format: 'f', separator: 's' }, stopsAtOperand: true },
  usage: '[-w] [-s SEP] [FIRST [INC]] LAST',
  *run(io, options) {
    const { operands } = options;
    if (io.isGnu) checkOperands(operands);
    const numbers = operands.map(Number);
    if (
      operands.length === 0 ||
      operands.length > 3 ||
      operands.some((text, index) => text.trim() === '' || Number.isNaN(numbers[index]))
    ) {
      throw new UsageFailure('');
    }
    const last = numbers.at(-1) ?? 0;
    const first = numbers.length > 1 ? (numbers[0] ?? 1) : 1;
    const step = numbers.length > 2 ? (numbers[1] ?? 1) : 1;
    const decimals = Math.max(0, ...operands.slice(0, -1).map((text) => /\.(\d*)/.exec(text)?.[1]?.length ?? 0));
    const widest = (value: number): number => value.toFixed(decimals).length;
    const width = options.has('w') ? Math.max(widest(first), widest(last)) : 0;
    const pattern = options.value('f');
    const separator = options.value('s') ?? '\n';
    let isFirst = true;
    for (let index = 0; ; index++) {
      // A multiple of the step, so that rounding errors do not add up.
      const value = first + index * step;
      if (step >= 0 ? value > last + step * 1e-9 : value < last + step * 1e-9) break;
      const text = pattern === undefined ? padZeros(value.toFixed(decimals), width) : formatText(pattern, [value]);
      io.print(isFirst ? text : separator + text);
      isFirst = false;
      if (io.isFull) {
        yield* io.flush();
        yield* io.process.work(1000);
      }
    }
    if (!isFirst) io.print('\n');
    return 0;
  },
});

export const seq = defineTool({ names: ['seq'], run });

/** The errors of GNU's seq. busybox shows its usage instead, and repeats a number for a step of 0. */
function checkOperands(operands: readonly Bytes[]): void {
  const wrong = operands.find((text) => text.trim() === '' || Number.isNaN(Number(text)));
  if (operands[3] !== undefined) throw new UsageFailure(`extra operand '${operands[3]}'`);
  if (wrong !== undefined) throw new UsageFailure(`invalid floating point argument: '${wrong}'`);
  if (operands.length === 3 && Number(operands[1]) === 0)
    throw new UsageFailure(`invalid Zero increment value: '${operands[1]}'`);
}

function padZeros(text: string, width: number): string {
  return text.startsWith('-') ? `-${text.slice(1).padStart(width - 1, '0')}` : text.padStart(width, '0');
}
