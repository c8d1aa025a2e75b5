// factor: prints the prime factors of numbers.
import type { Task } from '../../../base/sim/sim.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: '' },
  usage: '[NUMBER]...',
  *run(io, { operands }) {
    for (const operand of operands) yield* printFactors(io, operand);
    if (operands.length > 0) return 0;
    const lines = io.lines(io.openOrFail('-'));
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      for (const word of line.split(/\s+/).filter((part) => part !== '')) yield* printFactors(io, word);
    }
    return 0;
  },
});

export const factor = defineTool({ names: ['factor'], run });

function* printFactors(io: ToolIo, text: string): Task<void> {
  // Simplified: no numbers above 2^53.
  if (!/^\s*\+?\d+$/.test(text) || Number(text) > Number.MAX_SAFE_INTEGER) throw new UsageFailure('');
  let rest = Number(text);
  const factors: number[] = [];
  for (let divisor = 2; divisor * divisor <= rest; divisor += divisor === 2 ? 1 : 2) {
    while (rest % divisor === 0) {
      factors.push(divisor);
      rest /= divisor;
    }
    if (divisor % 100_000 === 1) yield* io.process.work(100);
  }
  if (rest > 1) factors.push(rest);
  io.print(`${Number(text)}:${factors.map((prime) => ` ${prime}`).join('')}\n`);
}
