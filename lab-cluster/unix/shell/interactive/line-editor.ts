// A line that the user edits: its text, the cursor, earlier lines, and what the terminal must print after each key.
import type { Bytes } from '../../program.ts';
import type { Key, KeyName } from './keys.ts';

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

const BELL = '\x07';

export class LineEditor {
  readonly #options: EditorOptions;
  #columns: number;
  /** The history, and the new line at its end. Changes to an earlier line last until the new line is entered. */
  readonly #lines: Bytes[];
  #current: number;
  #cursor = 0;
  /** The row of the cursor, from the row of the prompt. */
  #row = 0;
  #hasAskedTwice = false;

  constructor(options: EditorOptions) {
    this.#options = options;
    this.#columns = options.columns;
    this.#lines = [...options.history, ''];
    this.#current = options.history.length;
  }

  get text(): Bytes {
    return this.#lines[this.#current] ?? '';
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
    if ('text' in key) return { output: this.#insert(key.text) };
    if (key.name !== 'complete') this.#hasAskedTwice = false;
    switch (key.name) {
      case 'enter':
        return { output: `${this.#moveTo(this.text.length)}\n`, end: 'line' };
      case 'interrupt':
        return { output: `${this.#moveTo(this.text.length)}^C\n`, end: 'interrupt' };
      case 'end of input':
        return this.text === ''
          ? { output: '', end: 'end of input' }
          : { output: this.#erase(this.#cursor, nextCharacter(this.text, this.#cursor)) };
      case 'complete':
        return { output: this.#complete() };
      case 'clear':
        this.#row = 0;
        return { output: `\x1b[H\x1b[J${this.#redraw()}` };
      default:
        return { output: this.#edit(key.name) };
    }
  }

  #edit(name: Exclude<KeyName, 'enter' | 'interrupt' | 'end of input' | 'complete' | 'clear'>): Bytes {
    const { text } = this;
    const cursor = this.#cursor;
    switch (name) {
      case 'erase':
        return this.#erase(previousCharacter(text, cursor), cursor);
      case 'delete':
        return this.#erase(cursor, nextCharacter(text, cursor));
      case 'erase word':
        return this.#erase(startOfWord(text, cursor), cursor);
      case 'erase to start':
        return this.#erase(0, cursor);
      case 'erase to end':
        return this.#erase(cursor, text.length);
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
        return this.#moveTo(cursor + (/^\s*\S*/.exec(text.slice(cursor))?.[0].length ?? 0));
      case 'up':
        return this.#show(this.#current - 1);
      case 'down':
        return this.#show(this.#current + 1);
      case 'none':
        return '';
    }
  }

  #insert(added: Bytes): Bytes {
    const { text } = this;
    const isAtEnd = this.#cursor === text.length;
    this.#lines[this.#current] = text.slice(0, this.#cursor) + added + text.slice(this.#cursor);
    this.#cursor += added.length;
    const isAtEdge = this.#cellOf(this.#cursor) % this.#columns === 0;
    return isAtEnd && !isAtEdge ? added : this.#redraw();
  }

  #erase(from: number, to: number): Bytes {
    if (from === to) return '';
    const { text } = this;
    this.#lines[this.#current] = text.slice(0, from) + text.slice(to);
    this.#cursor = from;
    return this.#redraw();
  }

  #moveTo(position: number): Bytes {
    if (position === this.#cursor) return '';
    this.#cursor = position;
    return this.#redraw();
  }

  #show(line: number): Bytes {
    if (this.#lines[line] === undefined) return BELL;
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
    if (common.length > word.length || choices.length === 1) {
      const rest = this.text.slice(this.#cursor);
      this.#lines[this.#current] = this.text.slice(0, start) + common + rest;
      this.#cursor = start + common.length;
      return this.#redraw();
    }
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
    const { prompt } = this.#options;
    const columns = this.#columns;
    const end = this.#cellOf(this.text.length);
    const cursor = this.#cellOf(this.#cursor);
    const [endRow, row, column] = [Math.floor(end / columns), Math.floor(cursor / columns), cursor % columns];
    const toStart = `${this.#row > 0 ? `\x1b[${this.#row}A` : ''}\r\x1b[J`;
    // A terminal goes to the next row only when something follows.
    const text = `${prompt}${this.text}${end % columns === 0 && end > 0 ? '\n' : ''}`;
    const back = `${endRow > row ? `\x1b[${endRow - row}A` : ''}\r${column > 0 ? `\x1b[${column}C` : ''}`;
    this.#row = row;
    return toStart + text + (cursor === end ? '' : back);
  }

  /** The number of cells from the start of the prompt to a position in the line. */
  #cellOf(position: number): number {
    return widthOf(this.#options.prompt) + widthOf(this.text.slice(0, position));
  }
}

/** Simplified: every character takes one cell. */
function widthOf(text: Bytes): number {
  return text.replace(/\x1b\[[\d;]*[A-Za-z]|[\0-\x1f\x80-\xbf]/g, '').length;
}

function previousCharacter(text: Bytes, position: number): number {
  let at = Math.max(0, position - 1);
  while (at > 0 && /[\x80-\xbf]/.test(text.charAt(at))) at--;
  return at;
}

function nextCharacter(text: Bytes, position: number): number {
  let at = Math.min(text.length, position + 1);
  while (/[\x80-\xbf]/.test(text.charAt(at))) at++;
  return at;
}

function startOfWord(text: Bytes, position: number): number {
  return position - (/\S*\s*$/.exec(text.slice(0, position))?.[0].length ?? 0);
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
