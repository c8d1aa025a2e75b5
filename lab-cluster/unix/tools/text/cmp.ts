// cmp: finds the first byte in which two files differ, or all.
import type { Bytes } from '../../program.ts';
import { parseCount, parseSize } from '../../text/numbers.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'ln:s', long: { bytes: 'n', quiet: 's', silent: 's', verbose: 'l' } },
  usage: '[-ls] [-n NUM] FILE1 [FILE2 [SKIP1 [SKIP2]]]',
  errorCode: 2,
  *run(io, options) {
    const [first, second = '-', skipFirst = '0', skipSecond = '0', ...more] = options.operands;
    if (first === undefined || more.length > 0 || (options.has('l') && options.has('s'))) throw new UsageFailure('', 1);
    const limit = parseCount(options.value('n') ?? '2147483647');
    const contents: Bytes[] = [];
    for (const [path, skip] of [
      [first, parseSize(skipFirst)],
      [second, parseSize(skipSecond)],
    ] as const) {
      const file = io.open(path);
      const content = yield* io.readAll(file.ok ? file.value : io.openOrFail(path));
      contents.push(content.slice(skip, skip + limit));
    }
    const [a = '', b = ''] = contents;
    const isSilent = options.has('s');
    let exitCode = 0;
    for (let at = 0, line = 1; at < Math.min(a.length, b.length); at++) {
      const [left, right] = [a.charCodeAt(at), b.charCodeAt(at)];
      if (left !== right) {
        exitCode = 1;
        if (isSilent) return 1;
        if (!options.has('l')) {
          io.print(`${first} ${second} differ: char ${at + 1}, line ${line}\n`);
          return 1;
        }
        io.print(`${at + 1} ${left.toString(8).padStart(3)} ${right.toString(8).padStart(3)}\n`);
      }
      if (left === 10) line += 1;
    }
    if (a.length === b.length) return exitCode;
    const [shorter, name] = a.length < b.length ? [a, first] : [b, second];
    const place =
      io.isGnu && shorter !== ''
        ? ` after byte ${shorter.length}, in line ${shorter.split('\n').length}`
        : io.isGnu
          ? ' which is empty'
          : '';
    if (!isSilent) yield* io.complain(`EOF on ${name}${place}`);
    return 1;
  },
});

export const cmp = defineTool({ names: ['cmp'], run });
