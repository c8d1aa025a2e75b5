// cut: prints parts of each line.
import type { Bytes } from '../../program.ts';
import { compileOrFail } from '../../text/line-pattern.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

/** Positions from 1, both included. */
interface Range {
  readonly from: number;
  readonly to: number;
}

const run = textTool({
  options: {
    letters: 'b:c:f:F:d:O:Dsnz!',
    ignored: 'z',
    long: {
      bytes: 'b',
      characters: 'c',
      complement: '!',
      delimiter: 'd',
      fields: 'f',
      'only-delimited': 's',
      'output-delimiter': 'O',
    },
  },
  usage: '[OPTIONS] [FILE]...',
  *run(io, options) {
    const lists = options.given.filter(({ letter }) => 'bcfF'.includes(letter));
    const list = lists[0];
    if (list === undefined)
      throw new (io.isGnu ? UsageFailure : ToolFailure)('expected a list of bytes, characters, or fields');
    if (lists.length > 1) throw new UsageFailure('');
    const keepsOrder = options.has('D');
    if (io.isGnu) checkArguments(list.value, options);
    const ranges = options.has('!') ? complementOf(parseList(list.value, false)) : parseList(list.value, keepsOrder);
    const pickParts = keepsOrder ? pickInOrder : pickOnce;
    const delimiter = options.value('d') ?? (list.letter === 'F' ? '[[:space:]][[:space:]]*' : '\t');
    const isBytes = list.letter === 'b' || list.letter === 'c';
    if (isBytes && options.has('d'))
      throw new ToolFailure('a delimiter may be specified only when operating on fields');
    if (isBytes && options.has('s'))
      throw new ToolFailure('suppressing non-delimited lines makes sense only when operating on fields');
    if (isBytes) {
      return yield* io.forEachLine(options.operands, (line) => io.print(`${pickParts(line, ranges).join('')}\n`));
    }
    const split =
      list.letter === 'f' ? (line: Bytes) => line.split(delimiter.slice(0, 1) || '\0') : splitter(delimiter);
    const joiner = options.value('O') ?? (list.letter === 'F' ? ' ' : delimiter.slice(0, 1));
    return yield* io.forEachLine(options.operands, (line) => {
      const fields = split(line);
      if (fields.length < 2) {
        // busybox prints an empty line also with -s.
        if (!options.has('s') || (line === '' && !io.isGnu)) io.print(`${line}\n`);
      } else
        io.print(
          `${joinFields(pickParts(fields, ranges), ranges, { count: io.isGnu ? Infinity : fields.length, joiner })}\n`,
        );
    });
  },
});

export const cut = defineTool({ names: ['cut'], run });

function parseList(text: Bytes, keepsOrder: boolean): readonly Range[] {
  const ranges = text.split(',').map((part): Range => {
    const [, from = '', dash = '', to = ''] = /^(\d*)(-?)(\d*)$/.exec(part) ?? [];
    if (from === '' && to === '') throw new ToolFailure(`invalid number '${part}'`);
    const first = Math.max(1, Number(from));
    return { from: first, to: dash === '' ? first : to === '' ? Infinity : Math.max(first, Number(to)) };
  });
  return keepsOrder ? ranges : ranges.sort((a, b) => a.from - b.from);
}

/** What GNU's cut rejects, and busybox accepts. */
function checkArguments(list: Bytes, options: Options): void {
  if ((options.value('d')?.length ?? 1) > 1) throw new UsageFailure('the delimiter must be a single character');
  if (/(?:^|,)0*(?:-|,|$)/.test(list.replace(/(^|,)-/g, '$11-')))
    throw new UsageFailure(`${options.has('f') ? 'fields' : 'byte/character positions'} are numbered from 1`);
}

function complementOf(ranges: readonly Range[]): readonly Range[] {
  const others: Range[] = [];
  let next = 1;
  for (const { from, to } of ranges) {
    if (from > next) others.push({ from: next, to: from - 1 });
    next = Math.max(next, to + 1);
  }
  return next === Infinity ? others : [...others, { from: next, to: Infinity }];
}

/** The chosen parts, each at most once. */
function pickOnce<T extends Bytes | readonly Bytes[]>(
  whole: T,
  ranges: readonly Range[],
): readonly (Bytes | readonly Bytes[])[] {
  let taken = 0;
  return ranges.map(({ from, to }) => {
    const part = whole.slice(Math.max(from - 1, taken), to);
    taken = Math.max(taken, to);
    return part;
  });
}

/** With -D: in the order of the list. */
function pickInOrder<T extends Bytes | readonly Bytes[]>(
  whole: T,
  ranges: readonly Range[],
): readonly (Bytes | readonly Bytes[])[] {
  return ranges.map(({ from, to }) => whole.slice(from - 1, to));
}

interface FieldStyle {
  readonly count: number;
  readonly joiner: Bytes;
}

/** For a range after the last field, busybox prints a delimiter and nothing else. */
function joinFields(
  parts: readonly (Bytes | readonly Bytes[])[],
  ranges: readonly Range[],
  { count, joiner }: FieldStyle,
): Bytes {
  const shown = parts.filter((part, index) => part.length > 0 || (ranges[index]?.from ?? 0) > count);
  return shown.map((part) => (typeof part === 'string' ? part : part.join(joiner))).join(joiner);
}

function splitter(pattern: Bytes): (line: Bytes) => readonly Bytes[] {
  const regex = compileOrFail(pattern, false, false);
  return (line) => {
    const fields: Bytes[] = [];
    let at = 0;
    for (let found = regex.find(line); found !== undefined && found.end > found.start; found = regex.find(line, at)) {
      fields.push(line.slice(at, found.start));
      at = found.end;
    }
    return [...fields, line.slice(at)];
  };
}
