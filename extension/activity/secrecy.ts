// Says what the window may reveal of what it finds out itself, such as the warnings in a file, and which commands it
// refuses. The answers of the lab arrive without the causes already.
import { type Hidden, isShown, type SecretPart } from '../../webview/secrecy-table.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import { type Activity, hasLesson } from './activity.ts';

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

  /** Returns the value, or undefined while that part of the window is hidden. */
  shown<Value>(part: SecretPart, value: Value): Value | undefined {
    return isShown(part, this.#hidden) ? value : undefined;
  }

  /** Calls `close` when a drill, an exam or a question begins that hides this part. */
  onHide(part: SecretPart, close: () => void): Subscription {
    return this.onChange(() => isShown(part, this.#hidden) || close());
  }

  /** Undefined if the command may run. */
  whyRefused({ title, reveals }: { readonly title: string; readonly reveals: Reveals }): string | undefined {
    if (isShown(reveals, this.#hidden)) return undefined;
    return this.#hidden === 'answer'
      ? 'Answer the lesson’s question first.'
      : `“${title}” would give away the cause. You can use it when the drill or exam task has ended.`;
  }

  /** Only `Activities` calls this. */
  hide(hidden: Hidden): void {
    if (hidden === this.#hidden) return;
    this.#hidden = hidden;
    this.#changes.fire();
  }
}
