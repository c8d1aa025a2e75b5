// A line that the user edits: its text, the cursor, earlier lines, and what the terminal must print after each key.
// Models the Emacs mode of GNU Readline. Simplified: dash and BusyBox's sh have all these keys too.
import { toBytes, toText } from '../../bytes.ts';
import type { Bytes } from '../../program.ts';
import { EditedLine } from './edited-line.ts';
import { HistorySearch } from './history-search.ts';
import type { Key, KeyName } from './keys.ts';
import { KillRing } from './kill-ring.ts';
import {
  endOfWord,
  lastArgument,
  nextCharacter,
  previousCharacter,
  startOfBlankWord,
  startOfWord,
} from './line-words.ts';

/** What can stand in place of the word before the cursor. */
export interface Completion {
  /** Where that word begins. */
  readonly start: number;
  readonly choices: readonly Bytes[];
}

export interface EditorOptions {
  /** The last line of the prompt. */
  readonly prompt: Bytes;
  readonly columns: number;
  /** Earlier lines, the latest last. */
  readonly history: readonly Bytes[];
  readonly complete: (text: Bytes) => Completion;
}

export interface Step {
  readonly output: Bytes;
  /** Set when the line is finished. */
  readonly end?: 'line' | 'end of input' | 'interrupt';
}

/** What a shell keeps from one line to the next. */
export class EditorMemory {
  readonly killRing = new KillRing();
  searched: Bytes = '';
}

/** Some keys continue what the key before them did. */
type LastKey =
  | { readonly did: 'cut' | 'yank' }
  | { readonly did: 'last argument'; readonly line: number; readonly added: Bytes }
  | undefined;

const BELL = '\x07';

export class LineEditor {
  readonly #options: EditorOptions;
  #columns: number;
  /**
   * The history, and the new line at its end. Simplified: changes to an earlier line last only until the new line is
   * entered.
   */
  readonly #lines: readonly EditedLine[];
  readonly #memory: EditorMemory;
  #current: number;
  #cursor = 0;
  /** The row of the cursor, from the row of the prompt. */
  #row = 0;
  #hasAskedTwice = false;
  #lastKey: LastKey;
  #search: HistorySearch | undefined;

  constructor(options: EditorOptions, memory = new EditorMemory()) {
    this.#memory = memory;
    this.#options = options;
    this.#columns = options.columns;
    this.#lines = [...options.history, ''].map((text) => new EditedLine(text));
    this.#current = options.history.length;
  }

  get text(): Bytes {
    return this.#line.text;
  }

  get isSearching(): boolean {
    return this.#search !== undefined;
  }

  get textBeforeCursor(): Bytes {
    return this.text.slice(0, this.#cursor);
  }

  /** Prints the line again for a terminal whose width has changed. */
  resize(columns: number): Bytes {
    this.#columns = columns;
    return this.#redraw();
  }

  press(key: Key): Step {
    const search = this.#search;
    const before = this.#lastKey;
    this.#lastKey = undefined;
    if (search !== undefined) return this.#pressInSearch(search, key);
    if ('text' in key) return { output: this.#insert(key.text) };
    if (key.name !== 'complete') this.#hasAskedTwice = false;
    switch (key.name) {
      case 'enter':
      case 'line feed':
        return { output: `${this.#moveTo(this.text.length)}\n`, end: 'line' };
      case 'interrupt':
        return { output: `${this.#moveTo(this.text.length)}^C\n`, end: 'interrupt' };
      case 'end of input':
        return this.text === '' ? { output: '', end: 'end of input' } : this.press({ name: 'delete' });
      case 'complete':
        return { output: this.#complete() };
      case 'clear':
        this.#row = 0;
        return { output: `\x1b[H\x1b[J${this.#redraw()}` };
      case 'search': {
        const lines = this.#lines.map(({ text }) => text);
        this.#search = new HistorySearch(lines, { line: this.#current, cursor: this.#cursor }, this.#memory.searched);
        return { output: this.#redraw() };
      }
      default:
        return { output: this.#move(key.name) ?? this.#change(key.name, before) };
    }
  }

  get #line(): EditedLine {
    return this.#lines[this.#current] as EditedLine;
  }

  /** A key that the search does not use ends it, and then acts on the line that was found. */
  #pressInSearch(search: HistorySearch, key: Key): Step {
    const name = 'name' in key ? key.name : undefined;
    const isUsed = search.press(key);
    const { line, cursor } = name === 'abort' ? search.origin : search.place;
    [this.#current, this.#cursor] = [line, cursor];
    if (isUsed) return { output: this.#redraw() };
    this.#search = undefined;
    if (name === 'abort') return { output: this.#redraw() };
    this.#memory.searched = search.text;
    if (search.hasFailed) this.#cursor = 0;
    const output = this.#redraw();
    const step = name === 'line feed' ? { output: '' } : this.press(key);
    return { ...step, output: output + step.output };
  }

  #move(name: KeyName): Bytes | undefined {
    const { text } = this;
    const cursor = this.#cursor;
    switch (name) {
      case 'left':
        return this.#moveTo(previousCharacter(text, cursor));
      case 'right':
        return this.#moveTo(nextCharacter(text, cursor));
      case 'start':
        return this.#moveTo(0);
      case 'end':
        return this.#moveTo(text.length);
      case 'word left':
        return this.#moveTo(startOfWord(text, cursor));
      case 'word right':
        return this.#moveTo(endOfWord(text, cursor));
      case 'up':
        return this.#show(this.#current - 1);
      case 'down':
        return this.#show(this.#current + 1);
      case 'oldest':
        return this.#show(0);
      case 'newest':
        return this.#show(this.#lines.length - 1);
      default:
        return undefined;
    }
  }

  #change(name: KeyName, before: LastKey): Bytes {
    const { text } = this;
    const cursor = this.#cursor;
    switch (name) {
      case 'erase':
        return this.#replace(previousCharacter(text, cursor), cursor, '');
      case 'delete':
        return this.#replace(cursor, nextCharacter(text, cursor), '');
      case 'erase word':
        return this.#cutTo(startOfBlankWord(text, cursor), before);
      case 'erase word left':
        return this.#cutTo(startOfWord(text, cursor), before);
      case 'erase word right':
        return this.#cutTo(endOfWord(text, cursor), before);
      case 'erase to start':
        return this.#cutTo(0, before);
      case 'erase to end':
        return this.#cutTo(text.length, before);
      case 'yank':
        return this.#yank();
      case 'yank earlier':
        return before?.did === 'yank' ? this.#yankEarlier() : BELL;
      case 'last argument':
        return this.#insertLastArgument(before);
      case 'swap characters':
        return this.#swapCharacters();
      case 'upper case':
        return this.#changeWord((word) => word.toUpperCase());
      case 'lower case':
        return this.#changeWord((word) => word.toLowerCase());
      case 'capitalise':
        return this.#changeWord((word) => word.toLowerCase().replace(/[\p{L}\d]/u, (first) => first.toUpperCase()));
      case 'undo':
        return this.#undo();
      default:
        return '';
    }
  }

  #insert(added: Bytes): Bytes {
    const isAtEnd = this.#cursor === this.text.length;
    this.#line.replace(this.#cursor, this.#cursor, added);
    this.#cursor += added.length;
    const isAtEdge = this.#cellOf(this.#cursor) % this.#columns === 0;
    return isAtEnd && !isAtEdge ? added : this.#redraw();
  }

  #replace(from: number, to: number, added: Bytes, cursorAfterUndo?: number): Bytes {
    if (from === to && added === '') return '';
    this.#line.replace(from, to, added, cursorAfterUndo);
    this.#cursor = from + added.length;
    return this.#redraw();
  }

  #undo(): Bytes {
    const cursor = this.#line.undo();
    if (cursor === undefined) return BELL;
    this.#cursor = cursor;
    return this.#redraw();
  }

  #cutTo(position: number, before: LastKey): Bytes {
    const [from, to] = [Math.min(position, this.#cursor), Math.max(position, this.#cursor)];
    if (from === to) return '';
    const side = position === from ? 'before' : 'after';
    this.#memory.killRing.add(this.text.slice(from, to), before?.did === 'cut' ? side : undefined);
    this.#lastKey = { did: 'cut' };
    return this.#replace(from, to, '');
  }

  #yank(): Bytes {
    const { current } = this.#memory.killRing;
    if (current === '') return BELL;
    this.#lastKey = { did: 'yank' };
    return this.#replace(this.#cursor, this.#cursor, current);
  }

  #yankEarlier(): Bytes {
    const { killRing } = this.#memory;
    const erased = this.#replace(this.#cursor - killRing.current.length, this.#cursor, '');
    killRing.rotate();
    return erased + this.#yank();
  }

  /** Each further press replaces the argument with that of the line before. */
  #insertLastArgument(before: LastKey): Bytes {
    const earlier = before?.did === 'last argument' ? before : { line: this.#current, added: '' };
    const undone = earlier.added === '' ? '' : this.#undo();
    const line = earlier.line - 1;
    const added = lastArgument(this.#lines[line]?.text ?? '');
    this.#lastKey = { did: 'last argument', line, added };
    return undone + (this.#replace(this.#cursor, this.#cursor, added, this.#cursor) || BELL);
  }

  /** At the end of the line, it swaps the last two. */
  #swapCharacters(): Bytes {
    const { text } = this;
    const middle = Math.min(this.#cursor, previousCharacter(text, text.length));
    if (middle === 0) return BELL;
    const [from, to] = [previousCharacter(text, middle), nextCharacter(text, middle)];
    return this.#replace(from, to, text.slice(middle, to) + text.slice(from, middle), middle);
  }

  #changeWord(change: (word: string) => string): Bytes {
    const end = endOfWord(this.text, this.#cursor);
    return this.#replace(this.#cursor, end, toBytes(change(toText(this.text.slice(this.#cursor, end)))));
  }

  #moveTo(position: number): Bytes {
    if (position === this.#cursor) return '';
    this.#cursor = position;
    return this.#redraw();
  }

  #show(line: number): Bytes {
    if (this.#lines[line] === undefined || line === this.#current) return BELL;
    this.#current = line;
    this.#cursor = this.text.length;
    return this.#redraw();
  }

  /** Adds what all choices have in common. Asked again, it lists them. */
  #complete(): Bytes {
    const { start, choices } = this.#options.complete(this.textBeforeCursor);
    const [first] = choices;
    if (first === undefined) return BELL;
    const common = choices.length > 1 ? commonStart(choices) : first + (/[/=]$/.test(first) ? '' : ' ');
    const word = this.text.slice(start, this.#cursor);
    if (common.length > word.length || choices.length === 1) return this.#replace(start, this.#cursor, common);
    if (!this.#hasAskedTwice) {
      this.#hasAskedTwice = true;
      return BELL;
    }
    const list = `${this.#moveTo(this.text.length)}\n${inColumns(choices, this.#columns)}`;
    this.#row = 0;
    return list + this.#redraw();
  }

  /** Prints the prompt and the line again, and puts the cursor in its place. The line can have several rows. */
  #redraw(): Bytes {
    const { prompt } = this.#search ?? this.#options;
    const columns = this.#columns;
    const end = this.#cellOf(this.text.length);
    const cursor = this.#cellOf(this.#cursor);
    const [endRow, row, column] = [Math.floor(end / columns), Math.floor(cursor / columns), cursor % columns];
    const toStart = `${this.#row > 0 ? `\x1b[${this.#row}A` : ''}\r\x1b[J`;
    // A terminal goes to the next row only when something follows.
    const text = `${prompt}${this.#markedText()}${end % columns === 0 && end > 0 ? '\n' : ''}`;
    const back = `${endRow > row ? `\x1b[${endRow - row}A` : ''}\r${column > 0 ? `\x1b[${column}C` : ''}`;
    this.#row = row;
    return toStart + text + (cursor === end ? '' : back);
  }

  /** The match of a search is highlighted. */
  #markedText(): Bytes {
    const match = this.#search?.hasFailed === false ? this.#search.text : '';
    return match === ''
      ? this.text
      : `${this.textBeforeCursor}\x1b[7m${match}\x1b[27m${this.text.slice(this.#cursor + match.length)}`;
  }

  /** The number of cells from the start of the prompt to a position in the line. */
  #cellOf(position: number): number {
    return widthOf((this.#search ?? this.#options).prompt) + widthOf(this.text.slice(0, position));
  }
}

/** Simplified: every character takes one cell. */
function widthOf(text: Bytes): number {
  return text.replace(/\x1b\[[\d;]*[A-Za-z]|[\0-\x1f\x80-\xbf]/g, '').length;
}

function commonStart(choices: readonly Bytes[]): Bytes {
  let common = choices[0] ?? '';
  for (const choice of choices) while (!choice.startsWith(common)) common = common.slice(0, -1);
  return common;
}

/** The last part of each path, in columns from top to bottom. */
function inColumns(choices: readonly Bytes[], columns: number): Bytes {
  const names = choices.map((choice) => /[^/]*\/?$/.exec(choice)?.[0] ?? choice);
  const width = Math.max(...names.map(widthOf)) + 2;
  const across = Math.max(1, Math.floor(columns / width));
  const rows = Math.ceil(names.length / across);
  const lines = Array.from({ length: rows }, (_, row) => names.filter((_name, index) => index % rows === row));
  return lines
    .map(
      (line) =>
        `${line
          .map((name) => name.padEnd(width))
          .join('')
          .trimEnd()}\n`,
    )
    .join('');
}
