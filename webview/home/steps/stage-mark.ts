// The circle of a stage, with its number or a tick.
import { html, type TemplateResult } from 'lit';
import { stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import type { PathState, StepState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import { icon } from '../frame/icons.ts';
import styles from './stage-mark.css' with { type: 'text' };

export interface StageState {
  readonly title: string;
  /** From 1. */
  readonly number: number;
  readonly steps: readonly StepState[];
  /** `tried`: no step is open, but at least one was missed. */
  readonly status: 'done' | 'tried' | 'current' | 'open';
}

export function stageStates({ stages }: Path, progress: PathState): readonly StageState[] {
  return stages.map((stage, index) => {
    const ids = stepsIn([stage]);
    const steps = progress.steps.filter(({ step }) => ids.includes(step.id));
    const has = (wanted: StepState['status']): boolean => steps.some((step) => step.status === wanted);
    const closed = has('missed') ? 'tried' : 'done';
    const status = !has('open') ? closed : index === progress.stage ? 'current' : 'open';
    return { title: stage.title, number: index + 1, steps, status };
  });
}

export function stageMark({ status, number }: StageState): TemplateResult {
  return html`<span class="stage-mark is-${status}" aria-hidden="true">${status === 'done' ? icon('check') : number}</span>`;
}

addStyles(styles);
