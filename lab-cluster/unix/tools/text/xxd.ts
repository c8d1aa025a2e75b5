// xxd: prints bytes in base 16, and reads them back.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { dumpRows, printable } from '../../text/dump.ts';
import { parseSize } from '../../text/numbers.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'pirg:c:n:l:s:o:' },
  usage: '[-pri] [-g N] [-c N] [-n LEN] [-s OFS] [-o OFS] [FILE]',
  *run(io, options) {
    if (options.operands.length > 1) throw new UsageFailure('');
    const path = options.operands[0] ?? '-';
    const file = io.openOrFail(path);
    const isPlain = options.has('p');
    if (options.has('r')) return yield* readBack(io, file, isPlain);
    const isSource = options.has('i');
    const width = parseSize(options.value('c') ?? (isPlain ? '30' : isSource ? '12' : '16')) || 16;
    const limit = options.value('l') ?? options.value('n');
    const skip = parseSize(options.value('s') ?? '0');
    const range = { skip, limit: limit === undefined ? Infinity : parseSize(limit), width, foldsRepeats: false };
    const name = path === '-' ? '' : path.replace(/[^A-Za-z0-9]/g, '_');
    if (isSource && name !== '') io.print(`unsigned char ${name}[] = {\n`);
    const group = parseSize(options.value('g') ?? '2') || width;
    const added = parseSize(options.value('o') ?? '0');
    const end = yield* dumpRows(io, [file], range, (row, offset) => {
      const bytes = Array.from(row, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'));
      if (isSource) io.print(`  ${bytes.map((byte) => `0x${byte},`).join(' ')}\n`);
      else if (isPlain) io.print(`${bytes.join('')}\n`);
      else
        io.print(
          `${(offset + added).toString(16).padStart(8, '0')}: ${inGroups(bytes, group, width)}  ${printable(row)}\n`,
        );
    });
    if (isSource && name !== '') io.print(`};\nunsigned int ${name}_len = ${end - skip};\n`);
    return 0;
  },
});

export const xxd = defineTool({ names: ['xxd'], run });

function inGroups(bytes: readonly string[], group: number, width: number): string {
  const text = bytes.map((byte, index) => (index > 0 && index % group === 0 ? ` ${byte}` : byte)).join('');
  return text.padEnd(2 * width + Math.ceil(width / group) - 1);
}

/** Turns a dump into bytes again. Positions in it are not used. */
function* readBack(io: ToolIo, file: OpenFile, isPlain: boolean): Task<number> {
  const lines = io.lines(file);
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    const digits = isPlain ? line : line.replace(/^[\da-f]+:/i, '').replace(/ {2}.*$/s, '');
    io.print(fromHex(digits.replace(/\s/g, '')));
  }
  return 0;
}

function fromHex(digits: Bytes): Bytes {
  const valid = /^(?:[\da-f]{2})*/i.exec(digits)?.[0] ?? '';
  return valid.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
}
