// What typed keys do to the text in the insert and replace modes of vi: characters, line breaks, indents and erasing.
import { columnAt, indentOf, isBlank, previousColumn, withoutTrailingBlanks } from '../characters.ts';
import type { Editor } from './editor.ts';
import { blanksBetween, indentsYaml, indentWidth, shiftedWidth, withIndent, yamlIndent } from './indent.ts';
import { isBefore, type Position } from './text.ts';
import { Walker } from './words.ts';

export class Typing {
  /** Ctrl-W and Ctrl-U stop here once. */
  #start: Position;
  /** The editor has made the blanks before the cursor, and removes them if no text follows. */
  #hasAutoIndent = false;
  /** False after the user has changed the indent of this line. */
  #mayReindent = true;
  /** After a typed space, Backspace removes single spaces instead of a soft tab. */
  #followsSpace = false;
  /** What the replace mode has overwritten. Empty for an added character. */
  #replaced: string[] = [];
  readonly #ed: Editor;

  constructor(ed: Editor) {
    this.#ed = ed;
    this.#start = ed.cursor;
  }

  get #before(): string {
    return this.#ed.line().slice(0, this.#ed.cursor.column);
  }

  get #keepsIndent(): boolean {
    const { autoindent, smartindent, paste } = this.#ed.options;
    // Simplified: `smartindent` only keeps the indent, like `autoindent`.
    return (autoindent || smartindent) && !paste;
  }

  get #softTab(): number {
    const { softtabstop, smarttab, paste } = this.#ed.options;
    if (paste) return 0;
    return softtabstop < 0 || (smarttab && isBlank(this.#before)) ? this.#ed.shiftWidth : softtabstop;
  }

  /** Call this after the cursor has moved. */
  restart(): void {
    [this.#start, this.#replaced, this.#mayReindent] = [this.#ed.cursor, [], true];
    [this.#hasAutoIndent, this.#followsSpace] = [false, false];
  }

  /** Call this before the cursor leaves. */
  dropAutoIndent(): void {
    const ed = this.#ed;
    const blanks = indentOf(ed.line().slice(ed.cursor.column)).length;
    if (this.#hasAutoIndent && blanks > 0)
      ed.replaceText(ed.cursor, { ...ed.cursor, column: ed.cursor.column + blanks }, '');
    if (this.#hasAutoIndent && ed.cursor.column === ed.line().length)
      this.#erase(withoutTrailingBlanks(ed.line()).length);
    this.#hasAutoIndent = false;
  }

  /** Inserts text as it is. */
  insert(text: string): void {
    const ed = this.#ed;
    ed.moveTo(ed.replaceText(ed.cursor, ed.cursor, text));
    this.#hasAutoIndent = false;
  }

  character(character: string): void {
    const ed = this.#ed;
    const isFirst = isBlank(this.#before);
    if (ed.mode === 'replace') {
      this.#replaced.push(ed.characterAt());
      ed.replaceText(ed.cursor, ed.after(ed.cursor), '');
    }
    this.insert(character);
    this.#followsSpace ||= character === ' ';
    if (isFirst && character === ' ') this.#mayReindent = false;
    if (this.#mayReindent && (character === ':' || (isFirst && '#}]-'.includes(character)))) this.#reindent();
  }

  tab(): void {
    const ed = this.#ed;
    const { expandtab, paste, tabstop } = ed.options;
    if (isBlank(this.#before)) this.#mayReindent = false;
    if (paste || (!expandtab && this.#softTab === 0)) return this.character('\t');
    const step = this.#softTab || tabstop;
    const [cell, wanted] = [ed.cellAt(), (Math.floor(ed.cellAt() / step) + 1) * step];
    this.character(' ');
    if (expandtab || ed.mode === 'replace') this.insert(' '.repeat(wanted - cell - 1));
    else {
      this.#erase(withoutTrailingBlanks(this.#before).length);
      this.insert(blanksBetween(ed, ed.cellAt(), wanted));
    }
    this.#followsSpace = false;
  }

  /** Ctrl-T and Ctrl-D. */
  shift(shifts: number): void {
    const ed = this.#ed;
    this.#setIndent(shiftedWidth(ed, indentWidth(ed, ed.cursor.line), shifts, { rounds: true }));
    if (!isBlank(ed.line())) this.#hasAutoIndent = false;
    [this.#mayReindent, this.#followsSpace] = [false, false];
  }

  lineBreak(): void {
    const ed = this.#ed;
    const [before, rest] = [this.#before, ed.line().slice(ed.cursor.column)];
    const start = this.#startAfter(before);
    const kept = this.#hasAutoIndent ? withoutTrailingBlanks(before) : before;
    ed.replaceLines(ed.cursor.line, 1, [kept, start + (this.#keepsIndent ? rest.slice(indentOf(rest).length) : rest)]);
    this.#replaced = [];
    this.#beginLine(ed.cursor.line + 1, start);
  }

  /** `o` and `O`. */
  openLine(place: 'above' | 'below'): void {
    const ed = this.#ed;
    const [line, start] = [ed.cursor.line + Number(place === 'below'), this.#startAfter(ed.line())];
    ed.replaceLines(line, 0, [start]);
    this.#beginLine(line, start);
    this.#start = ed.cursor;
  }

  /** `cc` */
  clearLine(): void {
    const ed = this.#ed;
    const start = this.#keepsIndent ? indentOf(ed.line()) : '';
    ed.setLine(ed.cursor.line, start);
    this.#beginLine(ed.cursor.line, start);
    this.#start = ed.cursor;
  }

  deleteForward(): void {
    const ed = this.#ed;
    const { cursor } = ed;
    if (ed.characterAt() !== '') ed.replaceText(cursor, ed.after(cursor), '');
    else if (cursor.line < ed.lastLine) ed.replaceText(cursor, { line: cursor.line + 1, column: 0 }, '');
    this.#hasAutoIndent = false;
  }

  backspace(unit: 'character' | 'word' | 'line'): void {
    const ed = this.#ed;
    const { line, column } = ed.cursor;
    if (isBlank(this.#before)) this.#mayReindent = false;
    if (column === 0 && line > 0) {
      const end = ed.endOf(line - 1);
      if (ed.mode === 'insert' || line > this.#start.line) ed.replaceText(end, ed.cursor, '');
      ed.moveTo(end);
      this.#hasAutoIndent = false;
    } else if (column > 0 && unit === 'character') this.#eraseCharacter();
    else if (column > 0) {
      const start = this.#start.line === line && this.#start.column < column ? this.#start.column : 0;
      this.#eraseTyped(Math.max(start, unit === 'word' ? this.#wordStart() : this.#lineStart()));
    }
    if (ed.cursor.column <= 1) this.#hasAutoIndent = false;
    if (isBefore(ed.cursor, this.#start)) this.#start = ed.cursor;
  }

  #lineStart(): number {
    const { length } = indentOf(this.#ed.line());
    return (this.#keepsIndent || indentsYaml(this.#ed)) && length < this.#ed.cursor.column ? length : 0;
  }

  #wordStart(): number {
    const column = previousColumn(this.#before, withoutTrailingBlanks(this.#before).length);
    const walker = new Walker(this.#ed, { line: this.#ed.cursor.line, column });
    walker.toStartOfRun();
    return walker.column;
  }

  #eraseCharacter(): void {
    const ed = this.#ed;
    const [before, step] = [this.#before, this.#softTab];
    const isInIndent = ed.options.smarttab && isBlank(before);
    const isSoft =
      step > 0 &&
      ed.mode === 'insert' &&
      (before.endsWith('\t') || (before.endsWith(' ') && (!this.#followsSpace || isInIndent)));
    if (!isSoft) return this.#eraseTyped(previousColumn(before, before.length));
    this.#followsSpace = false;
    const wanted = Math.floor((ed.cellAt() - 1) / step) * step;
    this.#erase(Math.max(withoutTrailingBlanks(before).length, columnAt(before, wanted, ed.options.tabstop)));
    if (ed.cellAt() < wanted) this.insert(' '.repeat(wanted - ed.cellAt()));
  }

  /** In replace mode, the earlier characters come back. */
  #eraseTyped(column: number): void {
    const ed = this.#ed;
    if (ed.mode === 'insert') return this.#erase(column);
    while (ed.cursor.column > column) {
      const previous = { line: ed.cursor.line, column: previousColumn(ed.line(), ed.cursor.column) };
      const old = this.#replaced.pop();
      if (old !== undefined) ed.replaceText(previous, ed.cursor, old);
      ed.moveTo(previous);
    }
  }

  #erase(column: number): void {
    const ed = this.#ed;
    ed.moveTo(ed.replaceText({ line: ed.cursor.line, column }, ed.cursor, ''));
  }

  /** What a new line takes from its neighbour: the indent, and in YAML the sign of a comment. */
  #startAfter(neighbour: string): string {
    const ed = this.#ed;
    const continuesComments = ed.features.plugin && ed.options.filetype === 'yaml' && !ed.options.paste;
    const start =
      (continuesComments ? /^[ \t]*#[ \t]*/.exec(neighbour)?.[0] : undefined) ??
      (this.#keepsIndent ? indentOf(neighbour) : '');
    return this.#keepsIndent
      ? withIndent(ed, start, ed.cellAt({ line: ed.cursor.line, column: indentOf(neighbour).length }))
      : start;
  }

  #beginLine(line: number, start: string): void {
    this.#ed.moveTo({ line, column: start.length });
    this.#hasAutoIndent = this.#keepsIndent || start !== '';
    [this.#mayReindent, this.#followsSpace] = [true, false];
    this.#reindent();
  }

  #reindent(): void {
    const ed = this.#ed;
    if (!indentsYaml(ed) || ed.options.paste) return;
    this.#setIndent(yamlIndent(ed, ed.cursor.line));
    if (isBlank(ed.line())) this.#hasAutoIndent = true;
  }

  #setIndent(width: number): void {
    const ed = this.#ed;
    const { line, column } = ed.cursor;
    const old = ed.line();
    ed.setLine(line, withIndent(ed, old, width));
    const growth = ed.line().length - old.length;
    ed.moveTo({ line, column: Math.max(0, column + growth) });
    if (this.#start.line === line && this.#start.column > 0)
      this.#start = { line, column: Math.max(0, this.#start.column + growth) };
  }
}
