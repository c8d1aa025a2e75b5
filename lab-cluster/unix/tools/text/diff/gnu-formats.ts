// The formats of diff that only the GNU one has: the normal one, that with context, and two columns.
import type { Edit } from '../../../../base/text/line-edits.ts';
import type { Bytes } from '../../../program.ts';
import { type ComparedTexts, groupEdits, marked } from './compared-texts.ts';

/** `3c3`, the old lines after `<`, and the new ones after `>`. */
export function normalDiff({ edits, oldLines, newLines }: ComparedTexts): Bytes {
  return edits
    .map(({ from, to, newFrom, newTo }) => {
      const action = from === to ? 'a' : newFrom === newTo ? 'd' : 'c';
      const old = marked('< ', oldLines.slice(from, to));
      return `${lineNumbers(from, to)}${action}${lineNumbers(newFrom, newTo)}\n${old}${action === 'c' ? '---\n' : ''}${marked('> ', newLines.slice(newFrom, newTo))}`;
    })
    .join('');
}

/** An empty range names the line before it. */
function lineNumbers(from: number, end: number): string {
  return end - from < 2 ? String(end === from ? from : end) : `${from + 1},${end}`;
}

export function contextDiff(texts: ComparedTexts, context: number): Bytes {
  return groupEdits(texts.edits, context)
    .map((group) => contextHunk(group, texts, context))
    .join('');
}

function contextHunk(edits: readonly Edit[], { oldLines, newLines }: ComparedTexts, context: number): Bytes {
  const [first, last] = [edits[0], edits.at(-1)];
  if (first === undefined || last === undefined) return '';
  const before = Math.min(context, first.from);
  const after = Math.min(context, oldLines.length - last.to);
  const old = { lines: oldLines, mark: '- ', ranges: edits.map(({ from, to }) => [from, to] as const) };
  const changed = { lines: newLines, mark: '+ ', ranges: edits.map(({ newFrom, newTo }) => [newFrom, newTo] as const) };
  const isChange = edits.map(({ from, to, newFrom, newTo }) => from < to && newFrom < newTo);
  const numbers = ({ ranges }: Side): Bytes =>
    lineNumbers((ranges[0]?.[0] ?? 0) - before, (ranges.at(-1)?.[1] ?? 0) + after);
  const body = ({ lines, mark, ranges }: Side): Bytes => {
    // A side on which nothing changes has only its line numbers.
    if (ranges.every(([from, to]) => from === to)) return '';
    const parts: Bytes[] = [];
    let at = (ranges[0]?.[0] ?? 0) - before;
    for (const [index, [from, to]] of ranges.entries()) {
      parts.push(
        marked('  ', lines.slice(at, from)),
        marked(isChange[index] === true ? '! ' : mark, lines.slice(from, to)),
      );
      at = to;
    }
    return parts.join('') + marked('  ', lines.slice(at, at + after));
  };
  return `***************\n*** ${numbers(old)} ****\n${body(old)}--- ${numbers(changed)} ----\n${body(changed)}`;
}

interface Side {
  readonly lines: readonly Bytes[];
  readonly mark: string;
  readonly ranges: readonly (readonly [from: number, to: number])[];
}

const TAB = 8;
/** Between the two columns, at least. */
const MIN_GUTTER = 3;

/** Two columns, with `|`, `<` or `>` between lines that differ. */
export function sideBySide({ edits, oldLines, newLines }: ComparedTexts, width: number, hidesCommon: boolean): Bytes {
  const second = Math.floor((width + TAB + MIN_GUTTER) / (2 * TAB)) * TAB;
  const half = Math.max(0, Math.min(second - MIN_GUTTER, width - second));
  const rows: Bytes[] = [];
  const add = (left: Bytes | undefined, mark: string, right: Bytes | undefined): void => {
    let text = (left ?? '').replace(/\n$/, '').slice(0, half);
    let column = text.length;
    if (mark !== ' ') {
      const at = Math.floor((half + second - 1) / 2);
      text += blanks(column, at) + mark;
      column = at + 1;
    }
    const other = (right ?? '').replace(/\n$/, '').slice(0, half);
    rows.push(`${text}${other === '' ? '' : blanks(column, second) + other}\n`);
  };
  let at = 0;
  let newAt = 0;
  for (const { from, to, newFrom, newTo } of [
    ...edits,
    { from: oldLines.length, to: 0, newFrom: newLines.length, newTo: 0 },
  ]) {
    if (!hidesCommon)
      for (let offset = 0; at + offset < from; offset++) add(oldLines[at + offset], ' ', newLines[newAt + offset]);
    for (let offset = 0; offset < Math.max(to - from, newTo - newFrom); offset++) {
      const [left, right] = [
        from + offset < to ? oldLines[from + offset] : undefined,
        newFrom + offset < newTo ? newLines[newFrom + offset] : undefined,
      ];
      add(left, left === undefined ? '>' : right === undefined ? '<' : '|', right);
    }
    [at, newAt] = [to, newTo];
  }
  return rows.join('');
}

/** Tabs as far as possible, then spaces. */
function blanks(from: number, to: number): Bytes {
  let text = '';
  let at = from;
  for (let next = at + TAB - (at % TAB); next <= to; next += TAB) {
    text += '\t';
    at = next;
  }
  return text + ' '.repeat(Math.max(0, to - at));
}
