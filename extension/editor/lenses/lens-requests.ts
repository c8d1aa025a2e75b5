// Announces changed CodeLenses until VS Code has requested them. VS Code requests them some time after an announcement,
// and drops that request if the editor loses the focus meanwhile. Without another announcement, the old state would
// stay on the screen.

/** Longer than VS Code's usual delay, because each announcement restarts that delay. */
const firstRepeatMs = 2000;
/**
 * Each pause is twice the one before. VS Code never requests CodeLenses if the user has switched them off, so there is
 * a limit.
 */
const maxRepeats = 5;

export class LensRequests {
  readonly #visible: () => readonly string[];
  readonly #fire: () => void;
  readonly #answers: Set<Promise<unknown>>;
  #isWaiting = false;
  /** The visible documents whose CodeLenses were not requested since the last change. */
  #stale = new Set<string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `visible` returns the URIs of the visible documents that can have CodeLenses. `fire` tells VS Code of a change. */
  constructor(visible: () => readonly string[], fire: () => void, answers = new Set<Promise<unknown>>()) {
    this.#answers = answers;
    this.#visible = visible;
    this.#fire = fire;
  }

  announce(): void {
    const visible = this.#visible();
    // VS Code's delay grows on a slow computer. A busy cluster would restart it again and again.
    if (this.#timer !== undefined && visible.length > 0 && visible.every((uri) => this.#stale.has(uri))) return;
    this.#stale = new Set(visible);
    this.#announce(0);
  }

  noteRequest(uri: string): void {
    this.#stale.delete(uri);
  }

  /**
   * VS Code drops a slow answer at its next request. So all providers that share `answers` announce nothing until it is
   * there.
   */
  protect<T>(answer: Promise<T>): Promise<T> {
    this.#answers.add(answer);
    return answer.finally(() => this.#answers.delete(answer));
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#isWaiting = false;
  }

  async #fireAfterAnswers(): Promise<void> {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    await Promise.allSettled(this.#answers);
    if (this.#isWaiting) this.#fire();
    this.#isWaiting = false;
  }

  #announce(repeats: number): void {
    clearTimeout(this.#timer);
    if (this.#answers.size === 0) this.#fire();
    else void this.#fireAfterAnswers();
    if (repeats === maxRepeats) return;
    const repeat = (): void => {
      this.#timer = undefined;
      if (this.#visible().some((uri) => this.#stale.has(uri))) this.#announce(repeats + 1);
    };
    this.#timer = setTimeout(repeat, firstRepeatMs * 2 ** repeats);
  }
}
