// Knows whether the user has turned away from the cluster view while their action was running.

export class RunningActions {
  #timesLeft = 0;
  /** The oldest one comes first. */
  readonly #running: { timesLeft: number }[] = [];

  /** The user has covered or closed the view since their newest running action began. That choice is newer. */
  get isOvertaken(): boolean {
    const newest = this.#running.at(-1);
    return newest !== undefined && newest.timesLeft < this.#timesLeft;
  }

  noteLeaving(): void {
    this.#timesLeft += 1;
  }

  /** Call this when the newest action has rearranged the window itself. That wasn't the user turning away. */
  beginAgain(): void {
    const newest = this.#running.at(-1);
    if (newest !== undefined) newest.timesLeft = this.#timesLeft;
  }

  /** Every command runs through here, and so does every button of the page. */
  async run<Result>(action: () => Result | PromiseLike<Result>): Promise<Result> {
    const start = { timesLeft: this.#timesLeft };
    this.#running.push(start);
    try {
      return await action();
    } finally {
      this.#running.splice(this.#running.indexOf(start), 1);
    }
  }
}
