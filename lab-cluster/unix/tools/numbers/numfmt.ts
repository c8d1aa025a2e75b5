// numfmt: turns sizes such as `2K` into numbers, and back.
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const UNITS = ['', 'K', 'M', 'G', 'T', 'P', 'E'];

export const numfmt = defineTool({
  names: ['numfmt'],
  run: textTool({
    options: {
      letters: 'd:f:t:F:s:p:gzh::i:r:a:',
      ignored: 'az',
      long: {
        delimiter: 'd',
        field: 'F',
        format: 'a',
        from: 'f',
        grouping: 'g',
        header: 'h',
        invalid: 'i',
        padding: 'p',
        round: 'r',
        suffix: 's',
        to: 't',
        'zero-terminated': 'z',
      },
    },
    usage: '[OPTION]... [NUMBER]...',
    errorCode: 2,
    *run(io, options) {
      if (options.operands.length > 0) {
        for (const number of options.operands) io.print(`${convertLine(number, options)}\n`);
        return 0;
      }
      let headers = options.has('h') ? Number(options.value('h') || 1) : 0;
      return yield* io.forEachLine([], (line) => io.print(`${headers-- > 0 ? line : convertLine(line, options)}\n`));
    },
  }),
});

/** Converts the chosen field, and keeps the others. */
function convertLine(line: Bytes, options: Options): Bytes {
  const delimiter = options.value('d');
  const wanted = options.value('F') ?? '1';
  const isWanted = (field: number): boolean =>
    wanted === '-' || wanted.split(',').some((part) => Number(part) === field);
  let field = 0;
  if (delimiter !== undefined)
    return line
      .split(delimiter)
      .map((text) => (isWanted(++field) ? convert(text, options) : text))
      .join(delimiter);
  return line.replace(
    /([ \t]*)([^ \t]+)/g,
    (_, blanks: string, text: string) => blanks + (isWanted(++field) ? convert(text, options) : text),
  );
}

function convert(text: Bytes, options: Options): Bytes {
  const value = parse(text, options.value('f') ?? 'none');
  const suffix = options.value('s') ?? '';
  const printed = print(value, options.value('t') ?? 'none', options.value('r') ?? 'from-zero') + suffix;
  const width = Number(options.value('p') ?? 0);
  return width < 0 ? printed.padEnd(-width) : printed.padStart(width);
}

function parse(text: Bytes, from: Bytes): number {
  const [, number, unit = '', binary = ''] = /^(-?\d+(?:\.\d+)?)([KkMGTPE]?)(i?)$/.exec(text) ?? [];
  if (number === undefined)
    throw new ToolFailure(/^-?\d/.test(text) ? `invalid suffix in input: '${text}'` : `invalid number: '${text}'`);
  if (unit === '') return Number(number);
  if (from === 'none') throw new ToolFailure(`rejecting suffix in input: '${text}' (consider using --from)`);
  const isBinary = from === 'iec' || from === 'iec-i' || (from === 'auto' && binary === 'i');
  return Number(number) * (isBinary ? 1024 : 1000) ** UNITS.indexOf(unit.toUpperCase());
}

/** One digit after the point below 10. */
function print(value: number, to: Bytes, rounding: Bytes): Bytes {
  if (to === 'none') return String(Number.isInteger(value) ? value : value.toFixed(1));
  const base = to === 'si' ? 1000 : 1024;
  let size = Math.abs(value);
  let unit = 0;
  for (; size >= base && unit < UNITS.length - 1; unit++) size /= base;
  const round =
    rounding === 'down' || rounding === 'towards-zero' ? Math.floor : rounding === 'nearest' ? Math.round : Math.ceil;
  const name = `${UNITS[unit]}${to === 'iec-i' && unit > 0 ? 'i' : ''}`;
  const sign = value < 0 ? '-' : '';
  if (unit === 0) return `${sign}${round(size)}`;
  const tenths = round(size * 10 - 1e-9) / 10;
  return `${sign}${tenths < 10 ? tenths.toFixed(1) : round(size - 1e-9)}${name}`;
}
