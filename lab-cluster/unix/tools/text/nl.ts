// nl: prints lines with their numbers.
import { parseCount } from '../../text/numbers.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: {
    letters: 'b:i:s:v:w:p',
    long: {
      'body-numbering': 'b',
      'line-increment': 'i',
      'number-separator': 's',
      'number-width': 'w',
      'starting-line-number': 'v',
    },
  },
  usage: '[OPTIONS] [FILE]...',
  *run(io, options) {
    const style = options.value('b') ?? 't';
    const width = parseCount(options.value('w') ?? '6');
    const step = parseCount(options.value('i') ?? '1', -0x80000000);
    const separator = options.value('s') ?? '\t';
    let number = parseCount(options.value('v') ?? '1', -0x80000000);
    return yield* io.forEachLine(options.operands, (line) => {
      if (style === 'a' || (style === 't' && line !== '')) {
        io.print(`${`${number}`.padStart(width)}${separator}${line}\n`);
        number += step;
      } else io.print(`${' '.repeat(width + separator.length)}${line}\n`);
    });
  },
});

export const nl = defineTool({ names: ['nl'], run });
