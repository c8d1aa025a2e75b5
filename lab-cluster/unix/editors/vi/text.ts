// The text that vi edits, with its marks and its history of changes.
import { LineStore } from '../line-store.ts';
import { checkSize } from './failure.ts';

/** Both count from 0. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

interface Change {
  readonly at: number;
  /** The lines that an undo removes. */
  readonly count: number;
  readonly lines: readonly string[];
}

interface UndoStep {
  readonly changes: Change[];
  readonly cursor: Position;
  readonly marks: ReadonlyMap<string, Position>;
  readonly wasEmpty: boolean;
  readonly version: number;
}

const MAX_UNDO_STEPS = 1000;

export function isBefore(a: Position, b: Position): boolean {
  return a.line < b.line || (a.line === b.line && a.column < b.column);
}

export function inOrder(a: Position, b: Position): readonly [Position, Position] {
  return isBefore(b, a) ? [b, a] : [a, b];
}

export class Text {
  readonly lines: LineStore;
  readonly marks = new Map<string, Position>();
  /** The text has no line, although the screen shows one. */
  isEmpty: boolean;
  /** The same number means the same text. */
  version = 0;
  savedVersion = 0;
  #versions = 0;
  #characters: number;
  readonly #history = { undo: [] as UndoStep[], redo: [] as UndoStep[] };
  #open: UndoStep | undefined;

  constructor(lines: readonly string[]) {
    this.isEmpty = lines.length === 0;
    this.lines = new LineStore(this.isEmpty ? [''] : lines);
    this.#characters = lengthOf(lines);
  }

  get isModified(): boolean {
    return this.version !== this.savedVersion;
  }

  /** The next change begins a new step of the history. */
  closeStep(): void {
    this.#open = undefined;
  }

  /** `cursor`: where an undo returns to. */
  replace(at: number, count: number, given: readonly string[], cursor: Position): void {
    const becomesEmpty = count === this.lines.count && given.length === 0;
    const lines = becomesEmpty ? [''] : given;
    const growth = lengthOf(lines) - lengthOf(this.lines.slice(at, at + count));
    if (growth > 0 || lines.length > count)
      checkSize(this.#characters + growth, this.lines.count + lines.length - count);
    if (this.#open === undefined) {
      this.#open = { changes: [], cursor, marks: new Map(this.marks), wasEmpty: this.isEmpty, version: this.version };
      if (this.#history.undo.push(this.#open) > MAX_UNDO_STEPS) this.#history.undo.shift();
      this.#history.redo = [];
    }
    const change = this.#apply({ at, count, lines });
    const last = this.#open.changes.at(-1);
    const isCovered = last !== undefined && at >= last.at && at + count <= last.at + last.count;
    if (isCovered) this.#open.changes.splice(-1, 1, { ...last, count: last.count + lines.length - count });
    else this.#open.changes.push(change);
    this.isEmpty = becomesEmpty;
    this.version = ++this.#versions;
    this.marks.set('.', { line: at, column: at === cursor.line ? cursor.column : 0 });
  }

  /** Adds a step to the history that changes nothing, as a command does that finds nothing to change. */
  touch(cursor: Position): void {
    const { version, isEmpty } = this;
    this.replace(cursor.line, 1, [this.lines.at(cursor.line)], cursor);
    [this.version, this.isEmpty] = [version, isEmpty];
  }

  /** Returns the new cursor, whose column is undefined for the first word. Undefined at the end of the history. */
  travel(direction: 'undo' | 'redo'): { readonly line: number; readonly column: number | undefined } | undefined {
    this.closeStep();
    const step = this.#history[direction].pop();
    if (step === undefined) return undefined;
    const { cursor } = step;
    const opposite: UndoStep = {
      changes: [],
      cursor,
      marks: new Map(this.marks),
      wasEmpty: this.isEmpty,
      version: this.version,
    };
    let [top, line] = [Number.POSITIVE_INFINITY, 0];
    for (const change of step.changes.toReversed()) {
      const reverse = this.#apply(change);
      opposite.changes.push(reverse);
      if (change.at >= top) continue;
      const differing = change.lines.findIndex((text, index) => text !== reverse.lines[index]);
      const holdsCursor = cursor.line >= change.at - 1 && cursor.line <= change.at + change.lines.length;
      line = holdsCursor ? cursor.line : change.at + Math.max(0, differing);
      top = line;
    }
    this.#history[direction === 'undo' ? 'redo' : 'undo'].push(opposite);
    for (const [name, position] of step.marks) if (/[a-z<>]/.test(name)) this.marks.set(name, position);
    [this.isEmpty, this.version] = [step.wasEmpty, step.version];
    if (line === cursor.line + 1) line--;
    return { line, column: line >= this.lines.count ? 0 : line === cursor.line ? cursor.column : undefined };
  }

  #apply({ at, count, lines }: Change): Change {
    const old = this.lines.splice(at, count, lines);
    this.#characters += lengthOf(lines) - lengthOf(old);
    if (count !== lines.length) {
      for (const [name, { line, column }] of this.marks) {
        if (line >= at + count) this.marks.set(name, { line: line + lines.length - count, column });
        else if (line < at + lines.length) continue;
        else if (/[a-z]/i.test(name)) this.marks.delete(name);
        else this.marks.set(name, { line: at, column });
      }
    }
    return { at, count: lines.length, lines: old };
  }
}

function lengthOf(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + line.length, 0);
}
