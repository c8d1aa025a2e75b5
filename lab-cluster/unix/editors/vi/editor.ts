// The state of a running vi, and the small steps that all commands share.
import { cellAt, cellsOf, characterAt, columnAt, indentOf, nextColumn, previousColumn } from '../characters.ts';
import type { EditorHost } from '../editor-host.ts';
import { checkSize } from './failure.ts';
import { DEFAULT_OPTIONS, type Options } from './options.ts';
import { Registers, type Shape } from './registers.ts';
import { type Position, Text } from './text.ts';

/** What the user types before a command. A count of 0 and an empty name mean none. */
export interface Prefix {
  readonly count: number;
  readonly register: string;
}

/** The size of a selection, with which `.` selects as much again. */
export interface Extent {
  readonly shape: Shape;
  readonly lines: number;
  readonly cells: number;
}

export interface Message {
  readonly text: string;
  readonly kind?: 'error' | 'question';
}

export class Editor {
  readonly host: EditorHost;
  readonly options: Options = { ...DEFAULT_OPTIONS };
  readonly registers = new Registers();
  text = new Text([]);
  file = { name: '', isLatin1: false, wasDos: false };
  /** The files of the command line. */
  readonly queue = { names: [] as readonly string[], at: 0, hasWarned: false };
  /** What `:filetype`, `:syntax` and `:autocmd` have switched on. */
  readonly features = { plugin: false, indent: false, colours: false, readsOctal: true, forYaml: [] as string[] };
  cursor: Position = { line: 0, column: 0 };
  /** The cell that moves up and down aim for. Undefined: that of the cursor. */
  wantedCell: number | undefined;
  mode: 'normal' | 'insert' | 'replace' = 'normal';
  visual: { readonly shape: Shape; readonly anchor: Position } | undefined;
  lastVisual: { readonly shape: Shape; readonly wantedCell: number | undefined } | undefined;
  /** The first line and cell on the screen. */
  readonly view = { top: 0, left: 0 };
  messages: Message[] = [];
  /** The line that the user types at the bottom. */
  prompt: { readonly text: string; readonly column: number } | undefined;
  readonly histories = { ':': [] as string[], '/': [] as string[] };
  search: { readonly pattern: string; readonly isForward: boolean } | undefined;
  showsMatches = true;
  /** A match that the screen shows while the user searches or confirms. */
  spotlight: { readonly start: Position; readonly length: number } | undefined;
  substitution: { readonly pattern: string; readonly replacement: string; readonly flags: string } | undefined;
  lastFind: { readonly key: string; readonly character: string } | undefined;
  lastChange: (Prefix & { readonly keys: string; readonly extent?: Extent | undefined }) | undefined;
  lastMacro = '';
  recording: { readonly register: string; keys: string } | undefined;
  /** The keys of the current command. */
  typed = '';
  /** Keys of a macro or a repeated command, the next one last. */
  pending: string[] = [];
  /** Above 0 during `:normal`, whose commands never wait for the user. */
  scriptDepth = 0;
  isInGlobal = false;
  exitCode: number | undefined;

  constructor(host: EditorHost) {
    this.host = host;
  }

  get lastLine(): number {
    return this.text.lines.count - 1;
  }

  get shiftWidth(): number {
    return this.options.shiftwidth || this.options.tabstop;
  }

  line(index = this.cursor.line): string {
    return this.text.lines.at(index);
  }

  characterAt({ line, column }: Position = this.cursor): string {
    return characterAt(this.line(line), column);
  }

  cellAt({ line, column }: Position = this.cursor): number {
    return cellAt(this.line(line), column, this.options.tabstop);
  }

  lastCellAt(position: Position): number {
    const cell = this.cellAt(position);
    return cell + cellsOf(this.characterAt(position) || ' ', cell, this.options.tabstop) - 1;
  }

  /** The cell that the cursor covers: in normal mode, the last one of a tab. */
  get cursorCell(): number {
    const isAtStart =
      this.visual !== undefined &&
      this.cursor.line <= this.visual.anchor.line &&
      this.cursor.column <= this.visual.anchor.column;
    const isAtEnd = this.mode === 'normal' && !isAtStart && !this.options.list && this.characterAt() === '\t';
    return isAtEnd ? this.lastCellAt(this.cursor) : this.cellAt();
  }

  /** The place in a line that a move up or down reaches. */
  atCell(line: number, cell: number): Position {
    return this.clamped({ line, column: columnAt(this.line(line), cell, this.options.tabstop) });
  }

  firstWord(index: number): Position {
    const line = Math.max(0, Math.min(index, this.lastLine));
    return {
      line,
      column: Math.min(indentOf(this.line(line)).length, previousColumn(this.line(line), this.line(line).length)),
    };
  }

  endOf(line: number): Position {
    return { line, column: this.line(line).length };
  }

  after({ line, column }: Position): Position {
    return { line, column: nextColumn(this.line(line), column) };
  }

  /** Only a selection and the insert mode let the cursor stand behind the last character. */
  clamped(position: Position): Position {
    const line = Math.max(0, Math.min(position.line, this.lastLine));
    const text = this.line(line);
    if (position.column < text.length) return { line, column: previousColumn(text, position.column + 1) };
    return {
      line,
      column: this.mode === 'normal' && this.visual === undefined ? previousColumn(text, text.length) : text.length,
    };
  }

  moveTo(position: Position): void {
    this.cursor = position;
    this.wantedCell = undefined;
  }

  replaceLines(at: number, count: number, lines: readonly string[]): void {
    this.text.replace(at, count, lines, this.cursor);
  }

  setLine(index: number, text: string): void {
    this.replaceLines(index, 1, [text]);
  }

  /** Replaces the characters from `start` to before `end`. Returns the place behind the new ones. */
  replaceText(start: Position, end: Position, text: string): Position {
    const lines = (this.line(start.line).slice(0, start.column) + text).split('\n');
    const last = lines.pop() ?? '';
    this.replaceLines(start.line, end.line - start.line + 1, [...lines, last + this.line(end.line).slice(end.column)]);
    return { line: start.line + lines.length, column: last.length };
  }

  say(text: string): void {
    this.messages = [{ text }];
  }

  /** Says how many lines a command has added or removed, if they are more than two. */
  reportLines(difference: number): void {
    if (Math.abs(difference) > 2) this.say(`${Math.abs(difference)} ${difference > 0 ? 'more' : 'fewer'} lines`);
  }

  /** These keys come before all others. */
  feed(keys: string, times = 1): void {
    checkSize(0, this.pending.length + keys.length * times);
    for (const key of Array.from(keys.repeat(times)).reverse()) this.pending.push(key);
  }
}
