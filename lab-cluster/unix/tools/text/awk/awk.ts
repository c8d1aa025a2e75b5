// awk: runs a program for each line of its input.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes } from '../../../program.ts';
import type { Options } from '../../../text/options.ts';
import { UsageFailure } from '../../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { unescapeString } from './lexer.ts';
import { parseAwk } from './parse.ts';
import { AwkRun } from './run.ts';
import { Runtime } from './runtime.ts';

const run = textTool({
  options: {
    letters: 'F:v:f:e:W:',
    stopsAtOperand: true,
    long: { assign: 'v', 'field-separator': 'F', file: 'f', source: 'e' },
  },
  usage: '[OPTIONS] [AWK_PROGRAM] [FILE]...',
  gnuErrorCode: 2,
  *run(io, options) {
    const operands = [...options.operands];
    const source = yield* readProgram(io, options, operands);
    const runtime = new Runtime(io, operands);
    const separator = options.value('F');
    if (separator !== undefined) runtime.global('FS').value = separator === 't' ? '\t' : unescapeString(separator);
    for (const assignment of options.values('v')) if (!runtime.assign(assignment)) throw new UsageFailure('');
    return yield* new AwkRun(parseAwk(source), runtime).run();
  },
});

export const awk = defineTool({ names: ['awk'], run });

/** The program of `-f` and `-e`, or else the first operand, which it removes. */
function* readProgram(io: ToolIo, options: Options, operands: Bytes[]): Task<Bytes> {
  const parts: Bytes[] = [];
  for (const { letter, value } of options.given) {
    if (letter === 'e') parts.push(value);
    if (letter === 'f')
      parts.push(yield* io.readAll(io.openOrFail(value, (path, error) => `can't open '${path}': ${error}`)));
  }
  const first = parts.length > 0 ? parts.join('\n') : operands.shift();
  if (first === undefined) throw new UsageFailure('');
  return first.replace(/^#!.*/, '');
}
