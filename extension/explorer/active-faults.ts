// Keeps the list of active faults while the explorer is visible. Terminals, lessons and other programs can apply
// faults, too.
import type { FaultMark } from '../../lab-cluster/index.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';

/**
 * Inputs within this time cause one request. While a fault is active the request is repeated, because it may end by
 * itself.
 */
const delayMs = 250;
const pollMs = 1000;

export class ActiveFaults {
  readonly #lab: LabClient;
  readonly #changes = new Emitter<void>();
  #marks: readonly FaultMark[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isVisible = false;

  constructor(lab: LabClient) {
    this.#lab = lab;
    let seen = '';
    lab.onState((state) => {
      // Each fault and each repair begins an episode. A rewind can undo both.
      const news = `${state?.newest} ${state?.paused} ${state?.past?.timeline}`;
      if (state === null) this.#set([]);
      else if (news !== seen) this.#updateAfter(delayMs);
      seen = news;
    });
    // The end of a drill brings both its verdicts and its faults to light.
    lab.onVerdicts(() => this.#updateAfter(delayMs));
  }

  readonly onChange = this.#changes.event;

  get marks(): readonly FaultMark[] {
    return this.#marks;
  }

  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#updateAfter(delayMs);
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #updateAfter(ms: number): void {
    if (this.#isVisible && this.#lab.isRunning) this.#timer ??= setTimeout(() => void this.#update(), ms);
  }

  async #update(): Promise<void> {
    this.#timer = undefined;
    // The cluster may end meanwhile.
    this.#set(this.#lab.isRunning ? await this.#lab.call('activeFaults', null).catch(() => []) : []);
    if (this.#marks.length > 0 && this.#lab.state?.paused === false) this.#updateAfter(pollMs);
  }

  #set(marks: readonly FaultMark[]): void {
    if (JSON.stringify(marks) === JSON.stringify(this.#marks)) return;
    this.#marks = marks;
    this.#changes.fire();
  }
}
