// Plays a stretch of time by going from one instant of its lanes to the next.

const stepMs = 600;

export class InstantPlayer {
  readonly #changed: () => void;
  /** Goes to the next instant. The screen renews it, because its lanes change. */
  advance: () => void = () => {};
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get isPlaying(): boolean {
    return this.#timer !== undefined;
  }

  toggle(): void {
    if (this.isPlaying) return this.stop();
    this.#timer = setInterval(() => this.advance(), stepMs);
    this.#changed();
  }

  stop(): void {
    if (!this.isPlaying) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#changed();
  }
}
