// The motions of vi: where a key moves the cursor, and how much of the way an operator takes.
import type { Task } from '../../../base/sim/sim.ts';
import { indentOf, previousColumn } from '../characters.ts';
import { BACKSPACE, KEY } from '../keys.ts';
import { matchingBracket } from './brackets.ts';
import type { Editor } from './editor.ts';
import { Failure, notSimulated, refuse } from './failure.ts';
import { nextCharacter, readPrompt } from './input.ts';
import { compilePattern, splitPattern } from './pattern.ts';
import { findMatch, searchFrom, usePattern } from './search.ts';
import { isBefore, type Position } from './text.ts';
import { bottomLine, lineInView } from './view.ts';
import { Walker, WORD_CHARACTER, wordAtCursor } from './words.ts';

export interface Target {
  readonly to: Position;
  /** `exact` is exclusive, and keeps a line break at its end. */
  readonly kind: 'exclusive' | 'inclusive' | 'lines' | 'exact';
  readonly wantedCell?: number;
  readonly isJump?: boolean;
  /** Without an operator, the cursor moves, but the command fails. */
  readonly isShort?: boolean;
}

interface Move {
  readonly ed: Editor;
  readonly key: string;
  /** At least 1. */
  readonly times: number;
  readonly hasCount: boolean;
  /** Empty if the cursor only moves. */
  readonly operator: string;
}

const ALIASES: Readonly<Record<string, string>> = {
  [KEY.left]: 'h',
  [KEY.right]: 'l',
  [KEY.up]: 'k',
  [KEY.down]: 'j',
  [KEY.home]: '0',
  [KEY.end]: '$',
  [KEY.wordLeft]: 'b',
  [KEY.wordRight]: 'w',
  [BACKSPACE]: '\b',
  '\n': 'j',
  '\x0e': 'j',
  '\x10': 'k',
  '\r': '+',
};

const MOTIONS: Readonly<Record<string, (move: Move) => Target>> = {
  h: left,
  '\b': left,
  l: right,
  ' ': right,
  j: ({ ed, times }) => vertical(ed, times),
  k: ({ ed, times }) => vertical(ed, -times),
  '+': ({ ed, times }) => ({ to: ed.firstWord(lineBelow(ed, times)), kind: 'lines' }),
  '-': ({ ed, times }) => ({ to: ed.firstWord(lineBelow(ed, -times)), kind: 'lines' }),
  _: ({ ed, times }) => ({ to: ed.firstWord(lineBelow(ed, times - 1)), kind: 'lines' }),
  '0': ({ ed }) => ({ to: { line: ed.cursor.line, column: 0 }, kind: 'exclusive' }),
  '^': ({ ed }) => ({ to: ed.firstWord(ed.cursor.line), kind: 'exclusive' }),
  $: ({ ed, times }) => ({
    to: ed.clamped(ed.endOf(lineBelow(ed, times - 1))),
    kind: 'inclusive',
    wantedCell: Number.POSITIVE_INFINITY,
  }),
  g_: ({ ed, times }) => {
    const line = lineBelow(ed, times - 1);
    return { to: { line, column: previousColumn(ed.line(line), ed.line(line).trimEnd().length) }, kind: 'inclusive' };
  },
  '|': ({ ed, times }) => ({ to: ed.atCell(ed.cursor.line, times - 1), kind: 'exclusive', wantedCell: times - 1 }),
  G: ({ ed, times, hasCount }) => jumpToLine(ed, hasCount ? times - 1 : ed.lastLine),
  gg: ({ ed, times }) => jumpToLine(ed, times - 1),
  H: (move) => jumpInView(move, move.ed.view.top + move.times - 1),
  L: (move) => jumpInView(move, bottomLine(move.ed) - move.times + 1),
  M: (move) => jumpInView(move, (move.ed.view.top + bottomLine(move.ed)) >> 1),
  '%': ({ ed, times, hasCount }) => {
    if (hasCount) return times > 100 ? refuse() : jumpToLine(ed, Math.ceil((times * (ed.lastLine + 1)) / 100) - 1);
    return { to: matchingBracket(ed) ?? refuse(), kind: 'inclusive', isJump: true };
  },
  ...Object.fromEntries(['w', 'W', 'e', 'E'].map((key) => [key, wordsForward])),
  ...Object.fromEntries(['b', 'B', 'ge', 'gE'].map((key) => [key, wordsBackward])),
  ...Object.fromEntries(['*', '#', 'g*', 'g#'].map((key) => [key, searchWord])),
  '{': paragraphs,
  '}': paragraphs,
  ';': findAgain,
  ',': findAgain,
  n: (move) => searchAgain(move, move.ed.cursor),
  N: (move) => searchAgain(move, move.ed.cursor),
};

/** Undefined if the key is no motion. */
export function* readMotion(ed: Editor, typed: string, count: number, operator = ''): Task<Target | undefined> {
  const key = ALIASES[typed] ?? typed;
  const move = { ed, key, times: Math.max(1, count), hasCount: count > 0, operator };
  if (key === '/' || key === '?') return yield* searchTyped(move);
  if (key === "'" || key === '`') {
    const mark = markPosition(ed, yield* nextCharacter(ed));
    return key === '`' ? { to: ed.clamped(mark), kind: 'exclusive', isJump: true } : jumpToLine(ed, mark.line);
  }
  if (/^[fFtT]$/.test(key)) {
    ed.lastFind = { key, character: yield* nextCharacter(ed) };
    return findAgain(move);
  }
  // Simplified: these move by lines of the text, also where a line takes several rows.
  return MOTIONS[key === 'gj' || key === 'gk' ? key.charAt(1) : key]?.(move);
}

export function markPosition(ed: Editor, name: string): Position {
  const isLastJump = name === '`' || name === "'";
  const mark =
    ed.text.marks.get(isLastJump ? "'" : name) ?? (isLastJump ? { line: 0, column: 0 } : refuse('E20: Mark not set'));
  return mark.line > ed.lastLine && name !== '.' ? refuse('E19: Mark has invalid line number') : mark;
}

/** A count that is too large reaches the last line, unless the cursor is there already. */
export function lineBelow(ed: Editor, lines: number): number {
  if (lines !== 0 && ed.cursor.line === (lines > 0 ? ed.lastLine : 0)) refuse();
  return Math.max(0, Math.min(ed.cursor.line + lines, ed.lastLine));
}

function vertical(ed: Editor, lines: number): Target {
  const wantedCell = ed.wantedCell ?? ed.cursorCell;
  return { to: ed.atCell(lineBelow(ed, lines), wantedCell), kind: 'lines', wantedCell };
}

function jumpToLine(ed: Editor, line: number): Target {
  return { to: ed.firstWord(line), kind: 'lines', isJump: true };
}

function jumpInView({ ed, operator }: Move, line: number): Target {
  return jumpToLine(ed, operator === '' ? lineInView(ed, line) : line);
}

function left({ ed, key, times, operator }: Move): Target {
  const walker = new Walker(ed, ed.cursor);
  let kind: Target['kind'] = 'exclusive';
  for (let step = 0; step < times; step++) {
    if (walker.column === 0 && (key === 'h' || walker.line === 0))
      return step === 0 && operator === '' ? refuse() : { to: walker.position, kind };
    if (walker.backward() !== 'otherLine' || walker.column === 0) continue;
    if (operator === 'd' || operator === 'c') kind = 'exact';
    else if (ed.visual === undefined) walker.backward();
  }
  return { to: walker.position, kind };
}

function right({ ed, key, times, operator }: Move): Target {
  let to = ed.cursor;
  let kind: Target['kind'] = 'exclusive';
  for (let step = 0; step < times; step++) {
    const { length } = ed.line(to.line);
    if ((ed.visual === undefined ? ed.after(to) : to).column < length) to = ed.after(to);
    else if (key !== ' ' || to.line === ed.lastLine) {
      if (operator === '' && step === 0) refuse();
      return { to, kind: length > 0 ? 'inclusive' : kind };
    } else if (operator !== '' && kind === 'exclusive' && length > 0) kind = 'inclusive';
    else [to, kind] = [{ line: to.line + 1, column: 0 }, 'exclusive'];
  }
  return { to, kind };
}

function wordsForward({ ed, key, times, operator }: Move): Target {
  const walker = new Walker(ed, ed.cursor, { isBig: key < 'a' });
  const isEnd = key === 'e' || key === 'E';
  // `cw` leaves the blanks behind the word.
  const changesWord = operator === 'c' && !isEnd && walker.kind !== 'blank';
  let isShort = false;
  for (let step = 1; step <= times && !isShort; step++) {
    if (isEnd || changesWord) isShort = !walker.toWordEnd({ staysAtEnd: changesWord && step === 1 });
    else isShort = !walker.toNextWord({ stopsAtLineEnd: operator !== '' && step === times });
  }
  const isBehindLine =
    isBefore(ed.cursor, walker) && walker.column > 0 && walker.character === '' && ed.visual === undefined;
  if (isBehindLine) walker.backward();
  return { to: walker.position, kind: isEnd || changesWord || isBehindLine ? 'inclusive' : 'exclusive', isShort };
}

function wordsBackward({ ed, key, times }: Move): Target {
  const walker = new Walker(ed, ed.cursor, { isBig: /[BE]/.test(key) });
  for (let step = 0; step < times; step++) {
    if (key.length === 1 ? walker.toWordStart() : walker.toPreviousEnd()) continue;
    ed.moveTo(walker.position);
    refuse();
  }
  return { to: walker.position, kind: key.length === 1 ? 'exclusive' : 'inclusive' };
}

function paragraphs({ ed, key, times }: Move): Target {
  const [direction, edge] = key === '}' ? [1, ed.lastLine] : [-1, 0];
  let { line } = ed.cursor;
  for (let step = 1; step <= times; step++) {
    for (let hasSeenText = false; !hasSeenText || ed.line(line) !== ''; line += direction) {
      hasSeenText ||= ed.line(line) !== '';
      if (line !== edge) continue;
      if (step < times) refuse();
      break;
    }
  }
  const isAtEnd = key === '}' && line === ed.lastLine && ed.line(line) !== '';
  const column = isAtEnd ? previousColumn(ed.line(line), ed.line(line).length) : 0;
  return { to: { line, column }, kind: isAtEnd ? 'inclusive' : 'exclusive', isJump: true };
}

function findAgain({ ed, key, times }: Move): Target {
  const last = ed.lastFind ?? refuse();
  const isForward = last.key >= 'a' !== (key === ',');
  const stopsBefore = last.key.toLowerCase() === 't';
  const text = ed.line();
  // A repeated `t` passes the character next to the cursor.
  let at = ed.cursor.column + (stopsBefore && times === 1 && key !== last.key ? (isForward ? 1 : -1) : 0);
  for (let step = 0; step < times; step++) {
    at = isForward ? text.indexOf(last.character, at + 1) : at <= 0 ? -1 : text.lastIndexOf(last.character, at - 1);
    if (at < 0) refuse();
  }
  const column = !stopsBefore ? at : isForward ? previousColumn(text, at) : at + last.character.length;
  return { to: { line: ed.cursor.line, column }, kind: isForward ? 'inclusive' : 'exclusive' };
}

function searchAgain({ ed, key, times }: Move, from: Position): Target {
  const pattern = usePattern(ed, '');
  const isForward = ed.search?.isForward === (key !== 'N');
  ed.say(`${isForward ? '/' : '?'}${ed.search?.pattern}`);
  let to = from;
  for (let step = 0; step < Math.min(times, ed.lastLine + 1000); step++)
    to = searchFrom(ed, pattern, to, { isForward });
  return { to: ed.clamped(to), kind: 'exclusive', isJump: true };
}

function searchWord(move: Move): Target {
  const { ed, key } = move;
  const { word, column } = wordAtCursor(ed) ?? refuse('E348: No string under cursor');
  const isWhole = key.length === 1 && WORD_CHARACTER.test(word);
  usePattern(ed, isWhole ? `\\<${word}\\>` : word.replace(/[\\/.*$^~[]/g, '\\$&'), key.endsWith('*'));
  return searchAgain(move, { line: ed.cursor.line, column });
}

function* searchTyped(move: Move): Task<Target> {
  const { ed, key } = move;
  const isForward = key === '/';
  const { top } = ed.view;
  const preview = (line: string): void => {
    [ed.spotlight, ed.view.top] = [undefined, top];
    if (!ed.options.incsearch || line === '' || ed.pending.length > 0) return;
    try {
      ed.spotlight = findMatch(ed, compilePattern(splitPattern(line, key)[0], ed.options), ed.cursor, { isForward });
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
    }
  };
  const line = yield* readPrompt(ed, key, '', preview);
  ed.view.top = top;
  const [pattern, offset = ''] = splitPattern(line ?? refuse(), key);
  if (offset !== '') notSimulated(`the offset "${offset}" of a search. Write \\${key} for a ${key} in the pattern`);
  usePattern(ed, pattern, isForward);
  return searchAgain(move, ed.cursor);
}

/** Only blanks stand before the place. */
export function isInIndent(ed: Editor, { line, column }: Position): boolean {
  return indentOf(ed.line(line)).length >= column;
}
