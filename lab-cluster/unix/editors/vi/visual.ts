// The visual modes of vi: begins, changes and ends a selection, and runs commands on it.
import type { Task } from '../../../base/sim/sim.ts';
import { KEY } from '../keys.ts';
import { deleteRegion, joinLines } from './changes.ts';
import type { Editor, Extent, Prefix } from './editor.ts';
import { refuse } from './failure.ts';
import { nextCharacter } from './input.ts';
import { type Insertion, insertText } from './insert.ts';
import { applyOperator, insertInBlock, OPERATORS } from './operators.ts';
import { putClip, registerClip } from './put.ts';
import { mapRegion, type Region, selectedRegion } from './region.ts';
import type { Shape } from './registers.ts';
import { inOrder } from './text.ts';
import type { Span } from './text-objects.ts';

export const SHAPE_KEYS: Readonly<Record<string, Shape>> = {
  v: 'characters',
  V: 'lines',
  '\x16': 'block',
  '\x11': 'block',
};

const AS_OPERATOR: Readonly<Record<string, string>> = {
  x: 'd',
  X: 'd',
  D: 'd',
  [KEY.delete]: 'd',
  s: 'c',
  S: 'c',
  C: 'c',
  R: 'c',
  Y: 'y',
  u: 'gu',
  U: 'gU',
  '~': 'g~',
};
const OTHER_CHANGES: readonly string[] = ['J', 'gJ', 'r', 'I', 'A', 'p', 'P'];

export function endVisual(ed: Editor): void {
  if (ed.visual === undefined) return;
  const { shape, anchor } = ed.visual;
  const [start, end] = inOrder(anchor, ed.cursor);
  ed.text.marks
    .set('<', shape === 'lines' ? { ...start, column: 0 } : start)
    .set('>', shape === 'lines' ? ed.endOf(end.line) : end);
  // `gv` restores which end has the cursor.
  ed.text.marks.set('<anchor', anchor).set('<cursor', ed.cursor);
  ed.lastVisual = { shape, wantedCell: ed.wantedCell };
  ed.visual = undefined;
}

export function toggleVisual(ed: Editor, shape: Shape): void {
  ed.messages = [];
  if (ed.visual?.shape === shape) endVisual(ed);
  else ed.visual = { shape, anchor: ed.visual?.anchor ?? ed.cursor };
}

/** `gv` */
export function selectAgain(ed: Editor): void {
  const [last, anchor, cursor] = [ed.lastVisual, ed.text.marks.get('<anchor'), ed.text.marks.get('<cursor')];
  if (last === undefined || anchor === undefined || cursor === undefined || anchor.line > ed.lastLine) refuse();
  ed.visual = { shape: last.shape, anchor };
  ed.visual = { shape: last.shape, anchor: ed.clamped(anchor) };
  [ed.cursor, ed.wantedCell, ed.messages] = [ed.clamped(cursor), last.wantedCell, []];
}

export function selectSpan(ed: Editor, { from, to, kind }: Span): void {
  ed.visual = {
    shape: kind === 'lines' ? 'lines' : ed.visual?.shape === 'block' ? 'block' : 'characters',
    anchor: from,
  };
  ed.moveTo(to);
}

/** Selects as much as a repeated command has changed. */
export function selectExtent(ed: Editor, { shape, lines, cells }: Extent): void {
  const isRelative = shape === 'block' || lines === 1;
  const wanted = isRelative ? ed.cellAt() + cells - 1 : cells - 1;
  ed.visual = { shape, anchor: ed.cursor };
  ed.cursor = ed.atCell(Math.min(ed.lastLine, ed.cursor.line + lines - 1), wanted);
  ed.wantedCell = wanted;
}

/** Returns false if the key is no command for a selection. */
export function* runOnSelection(
  ed: Editor,
  key: string,
  prefix: Prefix,
  runCommand: Insertion['runCommand'],
): Task<boolean> {
  const { visual, cursor } = ed;
  if (visual === undefined) return false;
  if (key === 'o' || key === 'O') {
    const swapsCorners = key === 'O' && visual.shape === 'block';
    ed.visual = { ...visual, anchor: swapsCorners ? ed.atCell(visual.anchor.line, ed.cellAt()) : cursor };
    ed.moveTo(swapsCorners ? ed.atCell(cursor.line, ed.cellAt(visual.anchor)) : visual.anchor);
    return true;
  }
  const operator = AS_OPERATOR[key] ?? key;
  if (!OPERATORS.includes(operator) && !OTHER_CHANGES.includes(key)) return false;
  const character = key === 'r' ? yield* nextCharacter(ed) : '';
  const isBlock = visual.shape === 'block';
  if (isBlock && (key === 'D' || key === 'C')) ed.wantedCell = Number.POSITIVE_INFINITY;
  const shape = /^[SR]$/.test(key) || (!isBlock && /^[XDYC]$/.test(key)) ? 'lines' : visual.shape;
  let region = selectedRegion(ed, { ...visual, shape });
  const last = inOrder(visual.anchor, cursor)[1];
  const extent = extentOf(ed, region, ed.lastCellAt(last) + 1);
  if (shape === 'characters' && ed.characterAt(last) === '' && last.line < ed.lastLine && /^[dcypP]$/.test(operator))
    region = { ...region, end: { line: last.line + 1, column: 0 } };
  endVisual(ed);
  if (operator === '!') ed.feed(":'<,'>!");
  else if (OPERATORS.includes(operator))
    yield* applyOperator(ed, region, { operator, register: prefix.register, shifts: prefix.count || 1, runCommand });
  else yield* changeSelection(ed, region, key + character, { ...prefix, runCommand });
  if (/^[pP]$/.test(key)) ed.lastChange = { count: 0, register: '', keys: 'd', extent };
  else if (!/^[y!]$/.test(operator) && ed.typed !== '') ed.lastChange = { ...prefix, keys: ed.typed, extent };
  return true;
}

function extentOf(ed: Editor, { shape, start, end, left = 0, right = 0 }: Region, endCell: number): Extent {
  const lines = end.line - start.line + 1;
  if (ed.wantedCell === Number.POSITIVE_INFINITY) return { shape, lines, cells: ed.wantedCell };
  return { shape, lines, cells: shape === 'block' ? right - left : lines === 1 ? endCell - ed.cellAt(start) : endCell };
}

function* changeSelection(
  ed: Editor,
  region: Region,
  keys: string,
  { count, register, runCommand }: Prefix & Insertion,
): Task<void> {
  const { shape, start, end } = region;
  ed.moveTo(start);
  if (keys.startsWith('r')) mapRegion(ed, region, (text) => text.replace(/[^]\p{Mn}*/gu, () => keys.slice(1)));
  else if (keys.endsWith('J')) {
    if (start.line === ed.lastLine) refuse();
    joinLines(ed, start.line, Math.max(end.line, start.line + 1), { addsSpaces: keys === 'J' });
  } else if (keys === 'p' || keys === 'P')
    replaceWithRegister(ed, region, { count, register }, keys === 'p' ? '' : '_');
  else if (shape === 'block')
    yield* insertInBlock(ed, region, keys === 'I' ? 'before' : 'after', { count: count || 1, runCommand });
  else {
    ed.moveTo(keys === 'I' ? { line: start.line, column: 0 } : end);
    yield* insertText(ed, { count: count || 1, runCommand });
  }
}

/** `target`: the register that gets the selected text. */
function replaceWithRegister(ed: Editor, region: Region, { count, register }: Prefix, target: string): void {
  const { shape, start, end } = region;
  let clip = registerClip(ed, register);
  deleteRegion(ed, region, target);
  const wasEmptied = ed.text.isEmpty;
  if (shape === 'lines') clip = { shape, lines: clip.lines };
  else if (shape === 'block' && clip.shape === 'characters' && clip.lines.length === 1)
    clip = { shape, lines: new Array<string>(end.line - start.line + 1).fill(clip.lines[0] ?? '') };
  else if (clip.shape === 'lines' && shape === 'characters') ed.replaceText(start, start, '\n');
  else if (clip.shape === 'lines') ed.moveTo(ed.firstWord(ed.text.marks.get('<cursor')?.line ?? end.line));
  const isBelow =
    shape === 'lines' ? start.line > ed.lastLine : clip.shape === 'lines' && (shape === 'characters' || target === '');
  putClip(ed, clip, isBelow ? 'after' : 'before', count || 1);
  if (wasEmptied && shape === 'lines') ed.replaceLines(ed.lastLine, 1, []);
}
