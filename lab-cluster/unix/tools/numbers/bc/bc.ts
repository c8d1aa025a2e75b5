// bc: a calculator with as many digits as needed.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import { textTool } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { BcParser } from './parse.ts';
import { BcRun } from './run.ts';

const run = textTool({
  options: { letters: 'sqlwi', long: { mathlib: 'l', quiet: 'q', standard: 's', warn: 'w' } },
  usage: '[-sqlw] [FILE]...',
  *run(io, options) {
    const calculator = new BcRun(io, options.has('l'));
    for (const path of options.operands) {
      const file = io.openOrFail(path, (name, error) => `can't open '${name}': ${error}`);
      if (yield* runSource(calculator, yield* io.readAll(file))) return 0;
    }
    // Each line is answered when it arrives, unless a brace is still open.
    const lines = io.lines(io.openOrFail('-'));
    let source = '';
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      source += `${line}\n`;
      if (!isComplete(source)) continue;
      if (yield* runSource(calculator, source)) return 0;
      source = '';
    }
    yield* runSource(calculator, source);
    return 0;
  },
});

export const bc = defineTool({ names: ['bc'], run });

/** True after `quit`. */
function* runSource(bcRun: BcRun, source: Bytes): Task<boolean> {
  const parser = new BcParser(source);
  for (let statement = parser.next(); statement !== undefined; statement = parser.next()) {
    if ((yield* bcRun.run(statement)) === 'quit') return true;
  }
  return false;
}

function isComplete(source: Bytes): boolean {
  const code = source.replace(/"[^"]*"|\/\*[^]*?\*\//g, '');
  return code.split('{').length <= code.split('}').length && !/\\\n$|\/\*/.test(code);
}
