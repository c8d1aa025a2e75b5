// Remembers what was made from a text, so that a keystroke in one file does not cause the others to be read again.

export class TextCache<T> {
  readonly #maxCharacters: number;
  /** From the least to the most recently used. */
  readonly #known = new Map<string, T>();
  #characters = 0;

  /** The texts that it remembers have at most this length together. */
  constructor(maxCharacters: number) {
    this.#maxCharacters = maxCharacters;
  }

  get(text: string, make: (text: string) => T): T {
    const value = this.#known.get(text) ?? make(text);
    if (!this.#known.delete(text)) this.#characters += costOf(text);
    this.#known.set(text, value);
    if (this.#characters <= this.#maxCharacters) return value;
    for (const oldest of this.#known.keys()) {
      if (this.#characters <= this.#maxCharacters / 2) break;
      this.#known.delete(oldest);
      this.#characters -= costOf(oldest);
    }
    return value;
  }
}

/** Even the entry of an empty text takes memory. */
function costOf(text: string): number {
  return text.length + 100;
}
