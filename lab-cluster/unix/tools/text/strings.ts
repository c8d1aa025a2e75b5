// strings: prints the readable texts in files.
import { parseCount } from '../../text/numbers.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const bases: Readonly<Record<string, number>> = { o: 8, d: 10, x: 16 };

const run = textTool({
  options: { letters: 'fon:t:a' },
  usage: '[-fo] [-t o|d|x] [-n LEN] [FILE]...',
  *run(io, options) {
    const length = parseCount(options.value('n') ?? '4', 1);
    const base = options.has('t') ? bases[options.value('t') ?? ''] : options.has('o') ? 8 : undefined;
    const texts = new RegExp(`[\\t -~]{${length},}`, 'g');
    for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
      const file = yield* io.openOrReport(path);
      if (file === undefined) continue;
      const content = yield* io.readAll(file);
      for (const { 0: text, index } of content.matchAll(texts)) {
        const place = base === undefined ? '' : `${index.toString(base).padStart(7)} `;
        io.print(`${options.has('f') ? `${path}: ` : ''}${place}${text}\n`);
      }
    }
    return Number(io.hasFailed);
  },
});

export const strings = defineTool({ names: ['strings'], run });
