// The text of one line at the prompt, with what undoes each change.
import type { Bytes } from '../../program.ts';

interface Change {
  readonly at: number;
  readonly removed: Bytes;
  addedBytes: number;
  /** Where an undo leaves the cursor. Default: behind the restored text. */
  readonly cursor: number | undefined;
}

/** Readline undoes typed characters in runs of this length. */
const MAX_RUN = 20;

export class EditedLine {
  #text: Bytes;
  readonly #changes: Change[] = [];

  constructor(text: Bytes) {
    this.#text = text;
  }

  get text(): Bytes {
    return this.#text;
  }

  /** A change with `cursorAfterUndo` is undone on its own, even if the user goes on typing behind it. */
  replace(from: number, to: number, added: Bytes, cursorAfterUndo?: number): void {
    if (from === to && added === '') return;
    const last = this.#changes.at(-1);
    const isTyped = from === to && added.length === 1 && cursorAfterUndo === undefined;
    const isInRun =
      last?.removed === '' &&
      last.cursor === undefined &&
      last.at + last.addedBytes === from &&
      last.addedBytes < MAX_RUN;
    if (isTyped && isInRun) last.addedBytes++;
    else
      this.#changes.push({
        at: from,
        removed: this.#text.slice(from, to),
        addedBytes: added.length,
        cursor: cursorAfterUndo,
      });
    this.#text = this.#text.slice(0, from) + added + this.#text.slice(to);
  }

  /** Returns the place of the cursor, or undefined if there is no change to undo. */
  undo(): number | undefined {
    const change = this.#changes.pop();
    if (change === undefined) return undefined;
    const { at, removed, addedBytes, cursor } = change;
    this.#text = this.#text.slice(0, at) + removed + this.#text.slice(at + addedBytes);
    return cursor ?? at + removed.length;
  }
}
