// join: joins the lines of two sorted files that have the same field.
import type { Bytes } from '../../program.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Options } from '../../text/options.ts';

interface Row {
  readonly key: Bytes;
  readonly fields: readonly Bytes[];
}

export const join = defineTool({
  names: ['join'],
  run: textTool({
    options: { letters: 'a:v:e:o:t:1:2:j:i', long: { 'ignore-case': 'i' } },
    usage: '[OPTION]... FILE1 FILE2',
    *run(io, options) {
      const [first, second, ...more] = options.operands;
      if (first === undefined || second === undefined) throw new UsageFailure('');
      if (more.length > 0) throw new UsageFailure(`extra operand '${more[0]}'`);
      const [left, right] = [yield* readRows(io, first, options, '1'), yield* readRows(io, second, options, '2')];
      const print = rowPrinter(io, options);
      const wanted = (file: string): boolean =>
        options.values('a').includes(file) || options.values('v').includes(file);
      const isJoined = !options.has('v');
      for (let [l, r] = [0, 0]; l < left.length || r < right.length;) {
        const [a, b] = [left[l], right[r]];
        if (b === undefined || (a !== undefined && a.key < b.key)) {
          if (a !== undefined && wanted('1')) print(a, undefined);
          l++;
        } else if (a === undefined || b.key < a.key) {
          if (wanted('2')) print(undefined, b);
          r++;
        } else {
          const ends = [endOfKey(left, l), endOfKey(right, r)] as const;
          if (isJoined)
            for (const one of left.slice(l, ends[0])) for (const other of right.slice(r, ends[1])) print(one, other);
          [l, r] = ends;
        }
      }
      return 0;
    },
  }),
});

function* readRows(io: ToolIo, path: Bytes, options: Options, file: '1' | '2'): Task<readonly Row[]> {
  const field = Number(options.value(file) ?? options.value('j') ?? 1);
  if (!Number.isInteger(field) || field < 1) throw new ToolFailure(`invalid field number: '${options.value(file)}'`);
  const separator = options.value('t');
  const text = yield* io.readAll(io.openOrFail(path));
  return text
    .replace(/\n$/, '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const fields = separator === undefined ? line.trim().split(/[ \t]+/) : line.split(separator);
      const key = fields[field - 1] ?? '';
      return {
        key: options.has('i') ? key.toLowerCase() : key,
        fields: [key, ...fields.filter((_, index) => index !== field - 1)],
      };
    });
}

function endOfKey(rows: readonly Row[], from: number): number {
  let end = from;
  while (rows[end]?.key === rows[from]?.key && end < rows.length) end++;
  return end;
}

/** `-o 0,1.2` chooses the fields of each file as they stand in it. Without it, the common field comes first. */
function rowPrinter(io: ToolIo, options: Options): (a: Row | undefined, b: Row | undefined) => void {
  const separator = options.value('t') ?? ' ';
  const empty = options.value('e') ?? '';
  const format = options.values('o').flatMap((list) => list.split(/[, ]+/));
  const fieldOf = (row: Row | undefined, number: number, keyField: number): Bytes => {
    const index = number === keyField ? 0 : number < keyField ? number : number - 1;
    return row?.fields[index] || empty;
  };
  const keys = {
    1: Number(options.value('1') ?? options.value('j') ?? 1),
    2: Number(options.value('2') ?? options.value('j') ?? 1),
  };
  return (a, b) => {
    const chosen = format.map((part) => {
      const [, file = '0', number = '1'] = /^([012])(?:\.(\d+))?$/.exec(part) ?? [];
      if (file === '0') return (a ?? b)?.fields[0] ?? '';
      return file === '1' ? fieldOf(a, Number(number), keys[1]) : fieldOf(b, Number(number), keys[2]);
    });
    const all = [...((a ?? b)?.fields.slice(0, 1) ?? []), ...(a?.fields.slice(1) ?? []), ...(b?.fields.slice(1) ?? [])];
    io.print(`${(format.length > 0 ? chosen : all).join(separator)}\n`);
  };
}
