// The search of Ctrl-R: finds the typed text in earlier lines, from the cursor backwards.
import type { Bytes } from '../../program.ts';
import type { Key } from './keys.ts';
import { endOfLetters, previousCharacter } from './line-words.ts';

export interface LinePlace {
  readonly line: number;
  readonly cursor: number;
}

export class HistorySearch {
  readonly origin: LinePlace;
  /** The last match, or else the origin. */
  place: LinePlace;
  text: Bytes = '';
  hasFailed = false;
  readonly #lines: readonly Bytes[];
  readonly #earlierText: Bytes;

  /** `earlierText`: that of the last search, which a second Ctrl-R repeats. */
  constructor(lines: readonly Bytes[], origin: LinePlace, earlierText: Bytes) {
    this.#lines = lines;
    this.#earlierText = earlierText;
    this.origin = this.place = origin;
  }

  get prompt(): Bytes {
    return `(${this.hasFailed ? 'failed ' : ''}reverse-i-search)\`${this.text}': `;
  }

  /** Returns false for a key that ends the search. */
  press(key: Key): boolean {
    const { text } = this;
    const { line, cursor } = this.place;
    const rest = this.#lines[line]?.slice(cursor + text.length) ?? '';
    if ('text' in key) this.#find(text + key.text, cursor);
    else if (key.name === 'search') this.#find(text || this.#earlierText, text === '' ? cursor : cursor - 1);
    else if (key.name === 'erase') this.#find(text.slice(0, previousCharacter(text, text.length)), cursor);
    else if (key.name === 'erase word') this.#find(text + rest.slice(0, endOfLetters(rest, 0)), cursor);
    else if (key.name === 'yank') this.#find(text + rest, cursor);
    else return false;
    return true;
  }

  /** Like bash, it skips copies of the line that it has found, and after a failure also the rest of that line. */
  #find(text: Bytes, from: number): void {
    const { line } = this.place;
    const shown = this.#lines[line] ?? '';
    const cursor = from < 0 || this.hasFailed ? -1 : shown.lastIndexOf(text, from);
    this.text = text;
    if (text === '') return;
    this.hasFailed = false;
    if (cursor >= 0) return void (this.place = { line, cursor });
    const found = this.place === this.origin ? undefined : shown;
    const earlier = this.#lines.findLastIndex(
      (other, index) => index < line && other !== found && other.includes(text),
    );
    if (earlier < 0) this.hasFailed = true;
    else this.place = { line: earlier, cursor: this.#lines[earlier]?.lastIndexOf(text) ?? 0 };
  }
}
