// The state of a running nano, and the changes that its keys make to the text.
import { cellAt, columnAt, indentOf, nextColumn, previousColumn } from '../characters.ts';
import type { EditorHost } from '../editor-host.ts';
import type { FileFormat } from '../text-file.ts';
import { inOrder, type Position, Text } from '../vi/text.ts';

export const DEFAULT_SETTINGS = {
  tabsize: 8,
  tabstospaces: false,
  autoindent: false,
  linenumbers: false,
  constantshow: false,
};

/** A key and what it does, for the two rows at the bottom. */
export type Shortcut = readonly [key: string, action: string];

export class Nano {
  readonly host: EditorHost;
  readonly settings: typeof DEFAULT_SETTINGS;
  /** Its last line is always empty, so that the user can type below the file's last one. */
  text = new Text(['']);
  name = '';
  format: Partial<FileFormat> = {};
  cursor: Position = { line: 0, column: 0 };
  wantedCell: number | undefined;
  mark: Position | undefined;
  top = 0;
  status = '';
  prompt: { readonly text: string; readonly shortcuts: readonly Shortcut[]; readonly after?: string } | undefined;
  clipboard = '';
  readonly search = { text: '', isCaseSensitive: false };
  spotlight: readonly [Position, Position] | undefined;
  /** The kind of the previous key. Keys of one kind share an undo, and cuts add to each other. */
  lastAction = '';
  isDone = false;

  constructor(host: EditorHost, settings: typeof DEFAULT_SETTINGS) {
    this.host = host;
    this.settings = settings;
  }

  get lastLine(): number {
    return this.text.lines.count - 1;
  }

  get selection(): readonly [Position, Position] | undefined {
    return this.mark && inOrder(this.mark, this.cursor);
  }

  get cell(): number {
    return cellAt(this.line(), this.cursor.column, this.settings.tabsize);
  }

  line(index = this.cursor.line): string {
    return this.text.lines.at(index);
  }

  moveTo(line: number, column: number): void {
    const index = Math.max(0, Math.min(line, this.lastLine));
    this.cursor = { line: index, column: Math.max(0, Math.min(column, this.line(index).length)) };
    this.wantedCell = undefined;
  }

  moveDown(lines: number): void {
    const cell = this.wantedCell ?? this.cell;
    this.moveTo(this.cursor.line + lines, 0);
    this.moveTo(this.cursor.line, columnAt(this.line(), cell, this.settings.tabsize));
    this.wantedCell = cell;
  }

  neighbour(direction: 1 | -1): Position {
    const { line, column } = this.cursor;
    if (direction < 0)
      return column > 0 || line === 0
        ? { line, column: previousColumn(this.line(), column) }
        : { line: line - 1, column: this.line(line - 1).length };
    return column < this.line().length || line === this.lastLine
      ? { line, column: nextColumn(this.line(), column) }
      : { line: line + 1, column: 0 };
  }

  between(start: Position, end: Position): string {
    const text = this.text.lines.slice(start.line, end.line + 1).join('\n');
    return text.slice(start.column, text.length - this.line(end.line).length + end.column);
  }

  /** The cursor ends behind the new text. */
  replace(start: Position, end: Position, text: string): void {
    const lines = (this.line(start.line).slice(0, start.column) + text).split('\n');
    const head = lines.pop() ?? '';
    const last = head + this.line(end.line).slice(end.column);
    const needsEmptyLine = end.line === this.lastLine && last !== '';
    this.text.replace(
      start.line,
      end.line - start.line + 1,
      [...lines, last, ...(needsEmptyLine ? [''] : [])],
      this.cursor,
    );
    this.moveTo(start.line + lines.length, head.length);
    this.mark = undefined;
  }

  insert(text: string): void {
    this.replace(this.cursor, this.cursor, text);
  }

  lineBreak(): void {
    const indent = this.settings.autoindent ? indentOf(this.line().slice(0, this.cursor.column)) : '';
    const isOnlyIndent = indent !== '' && indent.length === this.cursor.column;
    this.replace(isOnlyIndent ? { line: this.cursor.line, column: 0 } : this.cursor, this.cursor, `\n${indent}`);
  }

  erase(direction: 1 | -1): void {
    const [start, end] = inOrder(this.cursor, this.neighbour(direction));
    if (end.line === this.lastLine && start.column > 0) this.moveTo(start.line, start.column);
    else if (this.between(start, end) !== '') this.replace(start, end, '');
  }

  /** Takes the selection, or else the cursor's line. */
  take(action: 'cut' | 'copy'): void {
    const { line } = this.cursor;
    const [start, end] = this.selection ?? [
      { line, column: 0 },
      { line: Math.min(line + 1, this.lastLine), column: 0 },
    ];
    const text = this.between(start, end);
    if (text === '') return void (this.status = action === 'cut' ? 'Nothing was cut' : 'Copied nothing');
    this.clipboard = (this.lastAction === action && this.mark === undefined ? this.clipboard : '') + text;
    if (action === 'cut') this.replace(start, end, '');
    else if (this.mark === undefined) this.moveTo(end.line, 0);
    this.mark = undefined;
  }

  /** Changes the selected lines, or else the cursor's. The selection stays. */
  changeLines(change: (lines: readonly string[]) => readonly string[]): void {
    const [start, end] = this.selection ?? [this.cursor, this.cursor];
    const old = this.text.lines.slice(
      start.line,
      Math.min(this.lastLine, end.line + Number(end.column > 0 || end.line === start.line)),
    );
    if (old.length === 0) return;
    const lines = change(old);
    const moved = ({ line, column }: Position): Position => {
      const growth = (lines[line - start.line]?.length ?? 0) - (old[line - start.line]?.length ?? 0);
      return { line, column: column === 0 ? 0 : Math.max(0, column + growth) };
    };
    this.text.replace(start.line, old.length, lines, this.cursor);
    [this.cursor, this.mark] = [moved(this.cursor), this.mark && moved(this.mark)];
  }
}
