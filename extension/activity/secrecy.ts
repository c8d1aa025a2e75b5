// Says what the window may reveal. Every screen asks here, so none has to know about drills, exams or questions.
import { Emitter } from '../lab/emitter.ts';

/**
 * `causes`: the learner must find the problems of a drill or an exam. `answer`: a lesson's question is still open.
 */
export type Hidden = 'nothing' | 'answer' | 'causes';

export class Secrecy {
  readonly #changes = new Emitter<void>();
  #hidden: Hidden = 'nothing';

  readonly onChange = this.#changes.event;

  get hidesCauses(): boolean {
    return this.#hidden === 'causes';
  }

  get hidesAnswer(): boolean {
    return this.#hidden === 'answer';
  }

  get hidesExplanations(): boolean {
    return this.#hidden !== 'nothing';
  }

  hide(hidden: Hidden): void {
    if (hidden === this.#hidden) return;
    this.#hidden = hidden;
    this.#changes.fire();
  }
}
