// What each key does in nano.
import type { Task } from '../../../base/sim/sim.ts';
import { controlText, indentOf } from '../characters.ts';
import { BACKSPACE, isNamedKey, KEY } from '../keys.ts';
import { notSimulated, refuse } from '../vi/failure.ts';
import {
  goToLine,
  insertFile,
  isText,
  leave,
  readKey,
  replace,
  save,
  search,
  searchAgain,
  writeOut,
} from './dialogs.ts';
import { editRows } from './draw.ts';
import type { Nano } from './state.ts';

type Command = readonly [keys: readonly string[], action: string, run: (nano: Nano) => Task<void> | void];

const HELP = 'M- is Alt or Esc. M-U undo, M-A mark, M-6 copy, Tab indents, M-3 comments';

const COMMANDS: readonly Command[] = [
  [[KEY.left, '\x02'], 'move', (nano) => step(nano, -1)],
  [[KEY.right, '\x06'], 'move', (nano) => step(nano, 1)],
  [[KEY.up, '\x10'], 'move', (nano) => nano.moveDown(-1)],
  [[KEY.down, '\x0e'], 'move', (nano) => nano.moveDown(1)],
  [[KEY.pageUp, '\x19'], 'move', (nano) => turnPage(nano, -1)],
  [[KEY.pageDown, '\x16'], 'move', (nano) => turnPage(nano, 1)],
  [[KEY.home, '\x01'], 'move', (nano) => nano.moveTo(nano.cursor.line, 0)],
  [[KEY.end, '\x05'], 'move', (nano) => nano.moveTo(nano.cursor.line, nano.line().length)],
  [[KEY.wordLeft, 'M- '], 'move', (nano) => toWord(nano, -1)],
  [[KEY.wordRight, '\0'], 'move', (nano) => toWord(nano, 1)],
  [['M-\\', 'M-|'], 'move', (nano) => nano.moveTo(0, 0)],
  [['M-/', 'M-?'], 'move', (nano) => nano.moveTo(nano.lastLine, 0)],
  [['\x1f', 'M-g'], 'move', goToLine],
  [['\x17'], 'move', (nano) => search(nano, 1)],
  [['\x11'], 'move', (nano) => search(nano, -1)],
  [['M-w'], 'move', (nano) => searchAgain(nano, 1)],
  [['M-q'], 'move', (nano) => searchAgain(nano, -1)],
  [['\x1c', 'M-r'], 'other', replace],
  [['\r'], 'other', (nano) => nano.lineBreak()],
  [['\t'], 'type', tab],
  [[BACKSPACE, '\b'], 'backspace', (nano) => nano.erase(-1)],
  [[KEY.delete, '\x04'], 'delete', (nano) => nano.erase(1)],
  [[KEY.pasteStart], 'other', paste],
  [['\x0b'], 'cut', (nano) => nano.take('cut')],
  [['M-6', 'M-^'], 'copy', (nano) => nano.take('copy')],
  [['\x15'], 'other', (nano) => nano.insert(nano.clipboard || refuse('Cutbuffer is empty'))],
  [['M-a', '\x1e'], 'other', toggleMark],
  [['M-}'], 'other', indent],
  [['M-{', KEY.backTab], 'other', unindent],
  [['M-3'], 'other', comment],
  [['M-u'], 'other', (nano) => travel(nano, 'undo')],
  [['M-e'], 'other', (nano) => travel(nano, 'redo')],
  [['\x0f'], 'other', writeOut],
  [['\x13'], 'other', (nano) => (nano.name === '' ? writeOut(nano) : save(nano, nano.name))],
  [['\x12', KEY.insert], 'other', insertFile],
  [['\x18'], 'other', leave],
  [['\x03'], 'other', showLocation],
  [['\x07'], 'other', (nano) => void (nano.status = HELP)],
  [['\f'], 'other', (nano) => void (nano.top = Math.max(0, nano.cursor.line - (editRows(nano) >> 1)))],
  [['M-n', 'M-#'], 'other', (nano) => toggle(nano, 'linenumbers', 'Line numbering')],
  [['M-i'], 'other', (nano) => toggle(nano, 'autoindent', 'Auto indent')],
  [['M-o'], 'other', (nano) => toggle(nano, 'tabstospaces', 'Conversion of typed tabs to spaces')],
  [['M-c'], 'other', (nano) => toggle(nano, 'constantshow', 'Constant cursor position display')],
];

export function* runKey(nano: Nano, key: string): Task<void> {
  const typing: Command = [[], 'type', () => nano.insert(key)];
  const [, action, run] = isText(key) ? typing : (COMMANDS.find(([keys]) => keys.includes(key)) ?? unknownKey(key));
  nano.status = '';
  if (action === 'other' || action !== nano.lastAction) nano.text.closeStep();
  yield* run(nano) ?? [];
  nano.lastAction = action;
  if (nano.settings.constantshow && nano.status === '') showLocation(nano);
}

function unknownKey(key: string): never {
  return isNamedKey(key.slice(-1))
    ? refuse('Unbound key')
    : notSimulated(`the key ${controlText(key) ?? key.toUpperCase()}`);
}

function step(nano: Nano, direction: 1 | -1): void {
  const { line, column } = nano.neighbour(direction);
  nano.moveTo(line, column);
}

function turnPage(nano: Nano, direction: 1 | -1): void {
  const lines = direction * Math.max(1, editRows(nano) - 2);
  nano.moveDown(nano.top + lines - nano.cursor.line);
  nano.top = nano.cursor.line;
}

function toWord(nano: Nano, direction: 1 | -1): void {
  const isLetter = (column: number): boolean => /[\p{L}\p{N}]/u.test(nano.line().charAt(column));
  for (let from = nano.cursor; ; from = nano.cursor) {
    step(nano, direction);
    const { line, column } = nano.cursor;
    if ((line === from.line && column === from.column) || (isLetter(column) && !isLetter(column - 1))) return;
  }
}

function tab(nano: Nano): void {
  const { tabsize, tabstospaces } = nano.settings;
  if (nano.mark !== undefined && nano.mark.line !== nano.cursor.line) indent(nano);
  else nano.insert(tabstospaces ? ' '.repeat(tabsize - (nano.cell % tabsize)) : '\t');
}

function indent(nano: Nano): void {
  const blanks = nano.settings.tabstospaces ? ' '.repeat(nano.settings.tabsize) : '\t';
  nano.changeLines((lines) => lines.map((line) => line && blanks + line));
}

function unindent(nano: Nano): void {
  const { tabsize } = nano.settings;
  nano.changeLines((lines) =>
    lines.map((line) => line.replace(new RegExp(`^(?: {0,${tabsize - 1}}\t| {0,${tabsize}})`), '')),
  );
}

function comment(nano: Nano): void {
  nano.changeLines((lines) => {
    const isCommented =
      lines.some((line) => line.startsWith('#')) &&
      lines.every((line) => line.startsWith('#') || indentOf(line) === line);
    return lines.map((line) => (isCommented ? line.replace(/^#/, '') : `#${line}`));
  });
}

function* paste(nano: Nano): Task<void> {
  let text = '';
  for (let key = yield* readKey(nano); key !== KEY.pasteEnd; key = yield* readKey(nano))
    if (!isNamedKey(key)) text += key;
  nano.insert(text.replace(/\r\n?/g, '\n'));
}

function toggleMark(nano: Nano): void {
  nano.mark = nano.mark === undefined ? nano.cursor : undefined;
  nano.status = nano.mark === undefined ? 'Mark Unset' : 'Mark Set';
}

function toggle(nano: Nano, name: Exclude<keyof Nano['settings'], 'tabsize'>, label: string): void {
  nano.settings[name] = !nano.settings[name];
  nano.status = `${label} ${nano.settings[name] ? 'enabled' : 'disabled'}`;
}

function travel(nano: Nano, direction: 'undo' | 'redo'): void {
  const { line, column = 0 } = nano.text.travel(direction) ?? refuse(`Nothing to ${direction}`);
  nano.moveTo(line, column);
  [nano.mark, nano.status] = [undefined, direction === 'undo' ? 'Undid the last change' : 'Redid the last change'];
}

function showLocation(nano: Nano): void {
  const { cursor, lastLine } = nano;
  const part = (label: string, at: number, all: number): string =>
    `${label} ${at}/${all} (${Math.floor((100 * at) / (all || 1))}%)`;
  const charactersTo = (end: Nano['cursor']): number => nano.between({ line: 0, column: 0 }, end).length;
  const characters = part('char', charactersTo(cursor), charactersTo({ line: lastLine, column: 0 }));
  nano.status = `${part('line', cursor.line + 1, lastLine + 1)}, ${part('col', cursor.column + 1, nano.line().length + 1)}, ${characters}`;
}
