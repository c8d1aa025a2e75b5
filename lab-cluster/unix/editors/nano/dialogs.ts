// The commands of nano that ask a question: write, exit, read a file, search, replace and go to a line.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import { nextColumn, previousColumn } from '../characters.ts';
import { BACKSPACE, isNamedKey, KEY } from '../keys.ts';
import { decodeFile, encodeFile, typedPath } from '../text-file.ts';
import { notSimulated, refuse } from '../vi/failure.ts';
import { isBefore, type Position } from '../vi/text.ts';
import { drawNano } from './draw.ts';
import type { Nano, Shortcut } from './state.ts';

const CANCEL: Shortcut = ['^C', 'Cancel'];

/** A key with Alt is `M-` and its lower-case letter. */
export function* readKey(nano: Nano): Task<string> {
  const read = (): Task<string> => nano.host.readKey(() => drawNano(nano));
  const key = yield* read();
  return key === KEY.alt || key === '\x1b' ? `M-${(yield* read()).toLowerCase()}` : key;
}

export function isText(key: string): boolean {
  return key >= ' ' && key !== BACKSPACE && !key.startsWith('M-') && !isNamedKey(key);
}

export function plural(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}

function* ask(nano: Nano, question: () => string, start = '', shortcuts: readonly Shortcut[] = []): Task<string> {
  let [left, right] = [start, ''];
  for (;;) {
    nano.prompt = { text: `${question()}: ${left}`, after: right, shortcuts: [...shortcuts, CANCEL] };
    const key = yield* readKey(nano);
    const [back, forth] = [previousColumn(left, left.length), nextColumn(right, 0)];
    if (key === '\r' || key === '\n') return left + right;
    if (key === '\x03') refuse('Cancelled');
    if (key === BACKSPACE || key === '\b') left = left.slice(0, back);
    else if (key === KEY.delete) right = right.slice(forth);
    else if (key === KEY.left) [left, right] = [left.slice(0, back), left.slice(back) + right];
    else if (key === KEY.right) [left, right] = [left + right.slice(0, forth), right.slice(forth)];
    else if (key === KEY.home || key === '\x01') [left, right] = ['', left + right];
    else if (key === KEY.end || key === '\x05') [left, right] = [left + right, ''];
    else if (key === '\x0b') [left, right] = [right === '' ? '' : left, ''];
    else if (key === 'M-c') nano.search.isCaseSensitive = !nano.search.isCaseSensitive;
    else if (key === 'M-r' || key === 'M-b') notSimulated('this kind of search');
    else if (isText(key) || key === '\t') left += key;
  }
}

function* choose(nano: Nano, question: string, answers = 'yn'): Task<string> {
  const shortcuts: Shortcut[] = [[' Y', 'Yes'], [' N', 'No'], answers.includes('a') ? [' A', 'All'] : ['', ''], CANCEL];
  nano.prompt = { text: `${question} `, shortcuts };
  for (;;) {
    const key = (yield* readKey(nano)).toLowerCase();
    if (key === '\x03') refuse('Cancelled');
    if (answers.includes(key)) return key;
  }
}

export function* writeOut(nano: Nano): Task<void> {
  const { selection } = nano;
  if (selection !== undefined) notSimulated('writing a selection. M-A removes the mark');
  const name = (yield* ask(nano, () => 'File Name to Write', nano.name)) || refuse('Cancelled');
  if (name !== nano.name) {
    const exists = nano.host.files.facts(typedPath(name, nano.host.home)).ok;
    if (nano.name !== '' && (yield* choose(nano, 'Save file under DIFFERENT NAME?')) === 'n')
      return yield* writeOut(nano);
    if (exists && (yield* choose(nano, `File "${name}" exists; OVERWRITE?`)) === 'n') return yield* writeOut(nano);
  }
  save(nano, name);
}

export function save(nano: Nano, name: string): void {
  const lines = nano.text.lines.slice(0, nano.lastLine);
  const written = nano.host.files.writeFile(typedPath(name, nano.host.home), encodeFile(lines, nano.format));
  if (!written.ok) refuse(`Error writing ${name}: ${errorText(written.error)}`);
  nano.text.savedVersion = nano.text.version;
  [nano.name, nano.status] = [name, `Wrote ${plural(lines.length, 'line')}`];
}

export function* leave(nano: Nano): Task<void> {
  nano.mark = undefined;
  if (nano.text.isModified && (yield* choose(nano, 'Save modified buffer?')) === 'y') yield* writeOut(nano);
  nano.isDone = true;
}

export function* insertFile(nano: Nano): Task<void> {
  const name = (yield* ask(nano, () => 'File to insert [from ./]')) || refuse('Cancelled');
  const read = nano.host.files.readFile(typedPath(name, nano.host.home));
  if (!read.ok)
    refuse(read.error === 'ENOENT' ? `File "${name}" not found` : `Error reading ${name}: ${errorText(read.error)}`);
  const { lines, lacksLastBreak } = decodeFile(read.value);
  nano.insert(lines.join('\n') + (lacksLastBreak || lines.length === 0 ? '' : '\n'));
  nano.status = `Read ${plural(lines.length, 'line')}`;
}

export function* goToLine(nano: Nano): Task<void> {
  const answer = (yield* ask(nano, () => 'Enter line number, column number')) || refuse('Cancelled');
  const [, line = '', column = '1'] =
    /^\s*(-?\d+)(?:[\s,.;]+(\d+))?\s*$/.exec(answer) ?? refuse('Invalid line or column number');
  nano.moveTo(Number(line) < 0 ? nano.lastLine + 1 + Number(line) : Number(line) - 1, Number(column) - 1);
}

function* askForSearch(nano: Nano, purpose: string): Task<void> {
  const { search } = nano;
  const question = (): string =>
    `Search${search.isCaseSensitive ? ' [Case Sensitive]' : ''}${purpose}${search.text && ` [${search.text}]`}`;
  search.text = (yield* ask(nano, question, '', [['M-C', 'Case Sens']])) || search.text || refuse('Cancelled');
}

/** The first match at or behind a place, or the last one at or before it. It does not wrap. */
function find(nano: Nano, from: Position, direction: 1 | -1): Position | undefined {
  const folded = (text: string): string => (nano.search.isCaseSensitive ? text : text.toLowerCase());
  const wanted = folded(nano.search.text);
  for (let { line } = from; line >= 0 && line <= nano.lastLine; line += direction) {
    const [text, at] = [folded(nano.line(line)), line === from.line ? from.column : undefined];
    const column = direction > 0 ? text.indexOf(wanted, at) : at === -1 ? -1 : text.lastIndexOf(wanted, at);
    if (column >= 0) return { line, column };
  }
  return undefined;
}

export function* search(nano: Nano, direction: 1 | -1): Task<void> {
  yield* askForSearch(nano, direction < 0 ? ' [Backwards]' : '');
  searchAgain(nano, direction);
}

export function searchAgain(nano: Nano, direction: 1 | -1): void {
  const { line, column } = nano.cursor;
  if (nano.search.text === '') refuse('No current search pattern');
  const near = find(nano, { line, column: column + direction }, direction);
  const found =
    near ??
    find(nano, { line: direction > 0 ? 0 : nano.lastLine, column: 0 }, direction) ??
    refuse(`"${nano.search.text}" not found`);
  if (near === undefined)
    nano.status = found.line === line && found.column === column ? 'This is the only occurrence' : 'Search Wrapped';
  nano.moveTo(found.line, found.column);
}

export function* replace(nano: Nano): Task<void> {
  const { cursor, selection } = nano;
  yield* askForSearch(nano, selection === undefined ? ' (to replace)' : ' (to replace) in selection');
  const replacement = yield* ask(nano, () => 'Replace with');
  const { length } = nano.search.text;
  const bottom = { line: nano.lastLine, column: 0 };
  let [answer, count] = ['', 0];
  for (const part of selection === undefined
    ? [[cursor, bottom] as const, [{ line: 0, column: 0 }, cursor] as const]
    : [selection]) {
    let end = part[1];
    for (let at = find(nano, part[0], 1); at !== undefined && isBefore(at, end); at = find(nano, nano.cursor, 1)) {
      nano.cursor = at;
      nano.spotlight = [at, { line: at.line, column: at.column + length }];
      if (answer !== 'a') answer = yield* choose(nano, 'Replace this instance?', 'yna');
      nano.cursor = nano.spotlight[1];
      if (answer === 'n') continue;
      nano.replace(...nano.spotlight, replacement);
      if (at.line === end.line) end = { line: end.line, column: end.column + replacement.length - length };
      count++;
    }
  }
  nano.moveTo(cursor.line, cursor.column);
  nano.status = answer === '' ? `"${nano.search.text}" not found` : `Replaced ${plural(count, 'occurrence')}`;
}
