// Says what the window may reveal of what it finds out itself, such as the warnings in a file, and which commands it
// refuses. The answers of the lab arrive without the causes already.
import { Emitter } from '../lab/emitter.ts';
import { type Activity, hasLesson } from './activity.ts';

/**
 * `causes`: the learner must find the problems of a drill or an exam. `answer`: a lesson's question is still open.
 */
export type Hidden = 'nothing' | 'answer' | 'causes';

/**
 * What a command can give away. `causes` are hidden in a drill or an exam, and `explanations` also while a question is
 * open.
 */
export type Reveals = 'nothing' | 'causes' | 'explanations';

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

  /** Undefined if the command may run. */
  whyRefused({ title, reveals }: { readonly title: string; readonly reveals: Reveals }): string | undefined {
    if (this.hidesCauses && reveals !== 'nothing')
      return `“${title}” would give away the cause. You can use it when the drill or exam task has ended.`;
    return this.hidesAnswer && reveals === 'explanations' ? 'Answer the lesson’s question first.' : undefined;
  }

  /** Only `Activities` calls this. */
  hide(hidden: Hidden): void {
    if (hidden === this.#hidden) return;
    this.#hidden = hidden;
    this.#changes.fire();
  }
}
