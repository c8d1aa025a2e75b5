// The texts that the user has cut at the prompt, for Ctrl-Y and Alt-Y. They last as long as the shell.
import type { Bytes } from '../../program.ts';

const MAX_TEXTS = 10;

export class KillRing {
  readonly #texts: Bytes[] = [];
  #index = 0;

  get current(): Bytes {
    return this.#texts[this.#index] ?? '';
  }

  /** Cuts that follow each other become one text. `join` is the side on which this one belongs. */
  add(text: Bytes, join: 'before' | 'after' | undefined): void {
    const earlier = join === undefined ? '' : (this.#texts.pop() ?? '');
    this.#texts.push(join === 'before' ? text + earlier : earlier + text);
    if (this.#texts.length > MAX_TEXTS) this.#texts.shift();
    this.#index = this.#texts.length - 1;
  }

  rotate(): void {
    this.#index = (this.#index || this.#texts.length) - 1;
  }
}
