// The one line at the foot of a picture that says what ≈ stands for. Objects carry only the mark.
import { counted, listed } from '../../base/text/phrases.ts';
import type { Pen } from '../paint/pen.ts';
import { firstThatFits, shortened } from '../paint/words.ts';
import { paintStateMark } from './state-marks.ts';

export const FOOT_HEIGHT = 18;

export interface AssumedObjects {
  /** The names of the workloads or containers whose programs are not simulated. */
  readonly programs: readonly string[];
  /** The number of other objects with the mark. */
  readonly others?: number;
}

/** The longest wording first. Empty if nothing is assumed. */
export function assumedWords({ programs, others = 0 }: AssumedObjects): readonly string[] {
  if (programs.length === 0) return others === 0 ? [] : [`Assumed: details of ${counted(others, 'object')}`];
  const isOne = programs.length === 1;
  const named = `how the ${isOne ? 'program' : 'programs'} of ${listed(programs, 3)} ${isOne ? 'behaves' : 'behave'}`;
  const brief = `how ${counted(programs.length, 'program')} ${isOne ? 'behaves' : 'behave'}`;
  const rest = others === 0 ? '' : `, and details of ${counted(others, 'other object')}`;
  return [named, brief].map((text) => `Assumed: ${text}${rest}`);
}

/** `y` is the middle of the line. */
export function paintAssumedFoot(pen: Pen, wordings: readonly string[], x: number, y: number, width: number): void {
  const choices = wordings.map((text) => [{ text, ink: 'job', size: 11 } as const]);
  const last = choices.at(-1);
  if (last === undefined) return;
  const whole = firstThatFits(pen.measure, choices, width - 19);
  paintStateMark(pen, 'assumed', { x: x + 7, y }, 7);
  pen.text(whole.length > 0 ? whole : shortened(pen.measure, last, width - 19), x + 19, y);
}
