// Says what the window may reveal. Every screen asks here, so none has to know about drills, exams or questions.
import { Emitter } from '../lab/emitter.ts';
import { type Activity, hasLesson } from './activity.ts';

/**
 * `causes`: the learner must find the problems of a drill or an exam. `answer`: a lesson's question is still open.
 */
export type Hidden = 'nothing' | 'answer' | 'causes';

export function hiddenIn(activity: Activity): Hidden {
  if (activity.kind === 'exam') return 'causes';
  if (!hasLesson(activity) || activity.puzzle === undefined) return 'nothing';
  return activity.puzzle === 'drill' ? 'causes' : 'answer';
}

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

  /** Only `Activities` calls this. */
  hide(hidden: Hidden): void {
    if (hidden === this.#hidden) return;
    this.#hidden = hidden;
    this.#changes.fire();
  }
}
