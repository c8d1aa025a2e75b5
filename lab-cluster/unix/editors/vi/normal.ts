// The normal mode of vi: reads one command with its count and register, and runs it.
import type { Task } from '../../../base/sim/sim.ts';
import { controlText, indentOf } from '../characters.ts';
import { ESCAPE, isNamedKey, KEY } from '../keys.ts';
import { addToNumber, joinLines, travelInHistory, withCase } from './changes.ts';
import type { Editor, Prefix } from './editor.ts';
import { runExLine } from './ex/run-line.ts';
import { notSimulated, refuse } from './failure.ts';
import { nextCharacter, nextKey, readPasted, readPrompt } from './input.ts';
import { type Insertion, insertText } from './insert.ts';
import { lineBelow, readMotion } from './motions.ts';
import { applyOperator, OPERATORS, regionOfSpan } from './operators.ts';
import { putClip, registerClip } from './put.ts';
import { mapRegion } from './region.ts';
import { clipText } from './registers.ts';
import { isBefore, type Position } from './text.ts';
import { type Span, textObject } from './text-objects.ts';
import { Typing } from './typing.ts';
import { placeLine, scrollLines, scrollPages, scrollWithCursor, showLine, textRows } from './view.ts';
import {
  endVisual,
  runOnSelection,
  SHAPE_KEYS,
  selectAgain,
  selectExtent,
  selectSpan,
  toggleVisual,
} from './visual.ts';

type Command = (ed: Editor, times: number, prefix: Prefix) => Task<unknown> | void;

const MAX_COUNT = 999_999_999;
/** These become the last change, for `.` and `u`, also when they find nothing to put or to add to. */
const COUNT_EVEN_IF_FAILED = ['p', 'P', '\x01', '\x18'];
const SHORTHANDS: Readonly<Record<string, string>> = {
  x: 'dl',
  [KEY.delete]: 'dl',
  X: 'dh',
  D: 'd$',
  C: 'c$',
  s: 'cl',
  S: 'cc',
  Y: 'yy',
};
const EX_KEYS: Readonly<Record<string, string>> = { ZZ: 'x', ZQ: 'q!', '&': 's', 'g&': '%s//~/&', '\x07': 'file' };

/** Commands that `.` repeats. */
const CHANGES: Readonly<Record<string, Command>> = {
  i: (ed, count) => insertAt(ed, ed.cursor, { count }),
  [KEY.insert]: (ed, count) => insertAt(ed, ed.cursor, { count }),
  a: (ed, count) => insertAt(ed, ed.after(ed.cursor), { count }),
  I: (ed, count) => insertAt(ed, { line: ed.cursor.line, column: indentOf(ed.line()).length }, { count }),
  gI: (ed, count) => insertAt(ed, { line: ed.cursor.line, column: 0 }, { count }),
  A: (ed, count) => insertAt(ed, ed.endOf(ed.cursor.line), { count }),
  gi: (ed, count) => {
    const { line, column } = ed.text.marks.get('^') ?? ed.cursor;
    const end = ed.endOf(Math.min(line, ed.lastLine));
    return insertAt(ed, { line: end.line, column: Math.min(column, end.column) }, { count });
  },
  o: (ed, count) => insertAt(ed, ed.cursor, { count, begin: 'below' }),
  O: (ed, count) => insertAt(ed, ed.cursor, { count, begin: 'above' }),
  R: (ed, count) => insertAt(ed, ed.cursor, { count, mode: 'replace' }),
  r: replaceCharacters,
  p: (ed, times, { register }) => putClip(ed, registerClip(ed, register), 'after', times),
  P: (ed, times, { register }) => putClip(ed, registerClip(ed, register), 'before', times),
  J: (ed, times) => joinLines(ed, ed.cursor.line, lastJoined(ed, times), { addsSpaces: true }),
  gJ: (ed, times) => joinLines(ed, ed.cursor.line, lastJoined(ed, times), { addsSpaces: false }),
  '~': (ed, times) => {
    const end = ed.line() === '' ? refuse() : (afterCharacters(ed, times) ?? ed.endOf(ed.cursor.line));
    mapRegion(ed, { shape: 'characters', start: ed.cursor, end }, (text) => withCase(text, '~'));
    ed.moveTo(end);
  },
  '\x01': (ed, times) => addToNumber(ed, times),
  '\x18': (ed, times) => addToNumber(ed, -times),
  *[KEY.pasteStart](ed) {
    const at = ed.cursor.column === 0 ? ed.cursor : ed.after(ed.cursor);
    const end = ed.replaceText(at, at, yield* readPasted(ed));
    ed.moveTo({ line: end.line, column: Math.max(0, end.column - 1) });
  },
};

const OUTSIDE_SELECTION: Readonly<Record<string, Command>> = {
  u: (ed, times) => travelInHistory(ed, 'undo', times),
  '\x12': (ed, times) => travelInHistory(ed, 'redo', times),
  '.': repeatChange,
};

const OTHERS: Readonly<Record<string, Command>> = {
  ':': typeExLine,
  gv: selectAgain,
  q: recordMacro,
  '@': playMacro,
  *m(ed) {
    const name = yield* nextCharacter(ed);
    ed.text.marks.set(/^[a-zA-Z<>']$/.test(name) ? name : refuse(), ed.cursor);
  },
  [ESCAPE]: endVisual,
  '\x03': (ed) =>
    ed.visual === undefined
      ? ed.say('Type  :qa!  and press <Enter> to abandon all changes and exit Vim')
      : endVisual(ed),
  '\f': (ed) => void (ed.messages = []),
  '\x1a': (ed) => ed.host.suspend(),
  '\x05': (ed, times) => scrollLines(ed, times),
  '\x19': (ed, times) => scrollLines(ed, -times),
  '\x06': (ed, times) => scrollPages(ed, times),
  '\x02': (ed, times) => scrollPages(ed, -times),
  [KEY.pageDown]: (ed, times) => scrollPages(ed, times),
  [KEY.pageUp]: (ed, times) => scrollPages(ed, -times),
  '\x04': (ed, _, { count }) => scrollWithCursor(ed, count || textRows(ed) >> 1),
  '\x15': (ed, _, { count }) => scrollWithCursor(ed, -(count || textRows(ed) >> 1)),
  zt: (ed) => placeLine(ed, 'top'),
  zz: (ed) => placeLine(ed, 'middle'),
  zb: (ed) => placeLine(ed, 'bottom'),
};

export function* runCommand(ed: Editor): Task<void> {
  ed.typed = '';
  try {
    let { key, count } = yield* readCounted(ed);
    let register = '';
    while (key === '"') {
      register = yield* nextCharacter(ed);
      if (!/^[\w"%./:-]$/.test(register)) notSimulated(`the register ${register}`);
      const more = yield* readCounted(ed);
      [key, count] = [more.key, product(count, more.count)];
    }
    ed.typed = key;
    yield* dispatch(ed, key, { count, register });
  } finally {
    ed.cursor = ed.clamped(ed.cursor);
    ed.typed = '';
    if (!ed.isInGlobal) showLine(ed);
  }
}

function* dispatch(ed: Editor, key: string, prefix: Prefix): Task<void> {
  const times = prefix.count || 1;
  const shape = SHAPE_KEYS[key];
  if (shape !== undefined) return toggleVisual(ed, shape);
  if (ed.visual !== undefined) {
    if (yield* runOnSelection(ed, key, prefix, runCommand)) return;
    if (key === 'i' || key === 'a')
      return selectSpan(ed, textObject(ed, yield* nextCharacter(ed), { isAround: key === 'a', times }));
    if (key === KEY.pasteStart) return ed.feed(`c${key}${yield* readPasted(ed)}${KEY.pasteEnd}${ESCAPE}`);
  } else if (key in SHORTHANDS || OPERATORS.includes(key)) return yield* runOperator(ed, key, prefix);
  const exLine = EX_KEYS[key];
  if (exLine !== undefined) return yield* runExLine(ed, exLine, runCommand);
  const command = OTHERS[key] ?? (ed.visual === undefined ? (CHANGES[key] ?? OUTSIDE_SELECTION[key]) : undefined);
  if (command !== undefined) {
    if (COUNT_EVEN_IF_FAILED.includes(key)) {
      ed.lastChange = { ...prefix, keys: key };
      ed.text.touch(ed.cursor);
    }
    yield* command(ed, times, prefix) ?? [];
    if (key in CHANGES && ed.typed !== '') ed.lastChange = { ...prefix, keys: ed.typed };
    return;
  }
  const target = (yield* readMotion(ed, key, prefix.count)) ?? unknownKey(key);
  if (target.isJump === true) ed.text.marks.set("'", ed.cursor);
  [ed.cursor, ed.wantedCell] = [target.to, target.wantedCell];
  if (target.isShort === true) refuse();
}

function unknownKey(key: string): never {
  if (isNamedKey(key) || key.endsWith(ESCAPE) || key > '~' || key === '\\') refuse();
  notSimulated(`the command ${Array.from(key, (character) => controlText(character) ?? character).join('')}`);
}

/** Reads a count and the keys that name a command. The count does not stay in `ed.typed`. */
function* readCounted(ed: Editor): Task<{ readonly key: string; readonly count: number }> {
  const { typed } = ed;
  let count = 0;
  let key = yield* nextKey(ed);
  for (; /^\d$/.test(key) && (key !== '0' || count > 0); key = yield* nextKey(ed))
    count = Math.min(MAX_COUNT, count * 10 + Number(key));
  if ('gzZ[]\x17'.includes(key)) key += yield* nextCharacter(ed);
  ed.typed = typed + key;
  return { key, count };
}

function product(first: number, second: number): number {
  return Math.min(MAX_COUNT, first * second || first || second);
}

function* runOperator(ed: Editor, typed: string, { count: own, register }: Prefix): Task<void> {
  const [operator = '', implied] = typed in SHORTHANDS ? (SHORTHANDS[typed] ?? '') : [typed];
  const { key, count: more } = implied === undefined ? yield* readCounted(ed) : { key: implied, count: 0 };
  const count = product(own, more);
  const span = yield* readSpan(ed, operator, key, count);
  yield* applyOperator(ed, regionOfSpan(ed, span, operator), { operator, register, runCommand });
  if (operator !== 'y' && operator !== '!' && ed.typed !== '') ed.lastChange = { count, register, keys: ed.typed };
}

function* readSpan(ed: Editor, operator: string, key: string, count: number): Task<Span> {
  const from = ed.cursor;
  if (key === operator || key === operator.slice(1)) {
    const line = lineBelow(ed, Math.max(0, count - 1));
    return { from, to: operator === 'y' ? { line, column: from.column } : ed.firstWord(line), kind: 'lines' };
  }
  if (key === 'i' || key === 'a')
    return textObject(ed, yield* nextCharacter(ed), { isAround: key === 'a', times: count || 1 });
  if (key === KEY.pasteStart) yield* readPasted(ed);
  const target = yield* readMotion(ed, key, count, operator);
  return { from, ...(target ?? (key in SHAPE_KEYS || /^[()[\]g]/.test(key) ? unknownKey(operator + key) : refuse())) };
}

function insertAt(ed: Editor, position: Position, insertion: Omit<Insertion, 'runCommand'>): Task<boolean> {
  ed.moveTo(position);
  return insertText(ed, { ...insertion, runCommand });
}

function lastJoined(ed: Editor, times: number): number {
  return ed.cursor.line === ed.lastLine && times <= 2
    ? refuse()
    : Math.min(ed.lastLine, ed.cursor.line + Math.max(1, times - 1));
}

/** Undefined if the line has fewer characters. */
function afterCharacters(ed: Editor, count: number): Position | undefined {
  let end = ed.cursor;
  for (let step = 0; step < count; step++, end = ed.after(end)) if (ed.characterAt(end) === '') return undefined;
  return end;
}

function* replaceCharacters(ed: Editor, times: number): Task<void> {
  const character = yield* nextCharacter(ed);
  const end = afterCharacters(ed, times) ?? refuse();
  const isBreak = character === '\r' || character === '\n';
  if (isBreak || character === '\t') {
    ed.replaceText(ed.cursor, end, '');
    const typing = new Typing(ed);
    if (isBreak) typing.lineBreak();
    else for (let step = 0; step < times; step++) typing.tab();
    typing.dropAutoIndent();
  } else ed.moveTo(ed.replaceText(ed.cursor, end, character.repeat(times)));
  ed.moveTo({ line: ed.cursor.line, column: Math.max(0, ed.cursor.column - 1) });
}

function repeatChange(ed: Editor, _times: number, given: Prefix): void {
  const { count, register, keys, extent } = ed.lastChange ?? refuse();
  if (extent !== undefined) selectExtent(ed, extent);
  const name = /^[1-8]$/.test(register) ? String(Number(register) + 1) : register || given.register;
  ed.feed(`${name && `"${name}`}${(extent === undefined && given.count) || count || ''}${keys}`);
}

function* typeExLine(ed: Editor, _times: number, { count }: Prefix): Task<void> {
  const range = ed.visual !== undefined ? "'<,'>" : count === 0 ? '' : count === 1 ? '.' : `.,.+${count - 1}`;
  const { visual } = ed;
  const start =
    visual === undefined ||
    isBefore(ed.cursor, visual.shape === 'lines' ? { ...visual.anchor, column: 0 } : visual.anchor)
      ? ed.cursor
      : visual.anchor;
  endVisual(ed);
  if (visual !== undefined)
    ed.moveTo(ed.clamped(visual.shape === 'lines' && start === visual.anchor ? { ...start, column: 0 } : start));
  const line = yield* readPrompt(ed, ':', range);
  if (line === undefined) return;
  if (line !== '') ed.registers.set(':', { shape: 'characters', lines: [line] });
  yield* runExLine(ed, line, runCommand);
}

function* recordMacro(ed: Editor): Task<void> {
  ed.messages = [];
  if (ed.recording !== undefined) {
    ed.registers.set(ed.recording.register, { shape: 'characters', lines: [ed.recording.keys.slice(0, -1)] });
    ed.recording = undefined;
    return;
  }
  const register = yield* nextCharacter(ed);
  if (':/?'.includes(register)) notSimulated(`the window of q${register}. To leave, type :q`);
  ed.recording = { register: /^[\da-zA-Z"]$/.test(register) ? register : refuse(), keys: '' };
}

function* playMacro(ed: Editor, times: number): Task<void> {
  const typed = yield* nextCharacter(ed);
  ed.lastMacro = typed === '@' ? ed.lastMacro || refuse('E748: No previously used register') : typed;
  const keys = clipText(ed.registers.get(ed.lastMacro) ?? refuse());
  ed.feed(ed.lastMacro === ':' ? `:${keys}\r` : keys, times);
}
