// comm: compares two sorted files line by line.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: '123' },
  usage: '[-123] FILE1 FILE2',
  *run(io, options) {
    const [first, second, ...more] = options.operands;
    if (first === undefined || second === undefined || more.length > 0) throw new UsageFailure('');
    const [left, right] = [io.lines(io.openOrFail(first)), io.lines(io.openOrFail(second))];
    let [a, b] = [yield* left.next(), yield* right.next()];
    const indent = (column: number): string =>
      [1, 2, 3]
        .filter((before) => before < column && !options.has(`${before}`))
        .map(() => '\t')
        .join('');
    const unordered = new Set<number>();
    while (a !== undefined || b !== undefined) {
      const column = b === undefined || (a !== undefined && a < b) ? 1 : a === undefined || a > b ? 2 : 3;
      if (!options.has(`${column}`)) io.print(`${indent(column)}${column === 2 ? b : a}\n`);
      const before = [a, b];
      if (column !== 2) a = yield* left.next();
      if (column !== 1) b = yield* right.next();
      for (const [index, line] of [a, b].entries()) {
        if (!io.isGnu || unordered.has(index) || line === undefined || line >= (before[index] ?? '')) continue;
        unordered.add(index);
        yield* io.complain(`file ${index + 1} is not in sorted order`);
      }
    }
    if (unordered.size === 0) return 0;
    yield* io.complain('input is not in sorted order');
    return 1;
  },
});

export const comm = defineTool({ names: ['comm'], run });
