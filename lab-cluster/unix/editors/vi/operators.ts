// Applies an operator of vi, such as `d`, `c` or `>`, to the region of a motion or a selection.
import type { Task } from '../../../base/sim/sim.ts';
import { columnAt, isBlank } from '../characters.ts';
import { deleteRegion, reindentRegion, shiftRegion, withCase, yankRegion } from './changes.ts';
import type { Editor } from './editor.ts';
import { type Insertion, insertText } from './insert.ts';
import { isInIndent } from './motions.ts';
import { clipOf, lineCells, mapRegion, type Region, splitAtBlock } from './region.ts';
import { inOrder } from './text.ts';
import type { Span } from './text-objects.ts';

export const OPERATORS: readonly string[] = ['d', 'c', 'y', '<', '>', '=', '!', 'g~', 'gu', 'gU'];

export interface Operation extends Pick<Insertion, 'runCommand'> {
  readonly operator: string;
  readonly register: string;
  readonly shifts?: number;
}

export function regionOfSpan(ed: Editor, { from, to, kind }: Span, operator: string): Region {
  const [start, last] = inOrder(from, to);
  if (kind === 'lines') return { shape: 'lines', start, end: last };
  // A motion to the start of a line leaves that line alone.
  const stopsEarlier = kind === 'exclusive' && last.column === 0 && last.line > start.line;
  const end = stopsEarlier ? ed.endOf(last.line - 1) : kind === 'inclusive' ? ed.after(last) : last;
  const deletesLines = operator === 'd' && end.line > start.line && isBlank(ed.line(end.line).slice(end.column));
  return { shape: (stopsEarlier || deletesLines) && isInIndent(ed, start) ? 'lines' : 'characters', start, end };
}

export function* applyOperator(ed: Editor, region: Region, operation: Operation): Task<void> {
  const { operator, register, shifts = 1 } = operation;
  const { start, end } = region;
  ed.moveTo(start);
  if (operator === 'y') yankRegion(ed, region, register);
  else if (operator === 'd') deleteRegion(ed, region, register);
  else if (operator === '<' || operator === '>') shiftRegion(ed, region, operator === '<' ? -shifts : shifts);
  else if (operator === '=') reindentRegion(ed, region);
  else if (operator === '!') ed.feed(end.line === start.line ? ':.!' : `:.,.+${end.line - start.line}!`);
  else if (operator === 'c') yield* change(ed, region, operation);
  else mapRegion(ed, region, (text) => withCase(text, operator.slice(-1)));
}

function* change(ed: Editor, region: Region, { register, runCommand }: Operation): Task<void> {
  const { shape, start, end } = region;
  if (shape === 'lines') {
    if (!ed.text.isEmpty) ed.registers.delete(register, clipOf(ed, region));
    if (end.line > start.line) ed.replaceLines(start.line + 1, end.line - start.line, []);
    return void (yield* insertText(ed, { begin: 'clear', runCommand }));
  }
  deleteRegion(ed, region, register);
  if (shape === 'block') yield* insertInBlock(ed, region, 'change', { runCommand });
  else yield* insertText(ed, { runCommand });
}

/** What the user types in the first line of a block also goes into the others. */
export function* insertInBlock(
  ed: Editor,
  region: Region,
  place: 'before' | 'after' | 'change',
  insertion: Insertion,
): Task<void> {
  const { start, end, left = 0, right = 0 } = region;
  const cell = place === 'after' ? right : left;
  const split = (line: string): readonly [string, string] => {
    const [before, , after] = splitAtBlock(ed, line, { left: cell });
    return [before + ' '.repeat(place === 'after' && Number.isFinite(cell) ? cell - lineCells(ed, before) : 0), after];
  };
  const own = ed.line(start.line);
  if (place === 'after' && lineCells(ed, own) < cell && Number.isFinite(cell)) ed.setLine(start.line, split(own)[0]);
  const old = ed.line(start.line);
  const column = columnAt(old, cell, ed.options.tabstop);
  ed.moveTo({ line: start.line, column });
  const { lastLine } = ed;
  const isComplete = yield* insertText(ed, insertion);
  const now = ed.line(start.line);
  if (!isComplete || ed.cursor.line !== start.line || ed.lastLine !== lastLine || now.length <= old.length) return;
  const added = now.slice(column, column + now.length - old.length);
  const lines = ed.text.lines.slice(start.line + 1, end.line + 1);
  const changed = lines.map((line) =>
    place !== 'after' && lineCells(ed, line) < cell ? line : split(line).join(added),
  );
  ed.replaceLines(start.line + 1, lines.length, changed);
  if (place !== 'change') ed.moveTo(start);
}
