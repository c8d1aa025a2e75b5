// The card of one step: filled if it is done, outlined if it is open, and with a cross if it was missed.
import { html, nothing, type TemplateResult } from 'lit';
import type { StepKind } from '../../../lab-cluster/features/paths/course-types.ts';
import type { StepState } from '../../../lab-cluster/features/paths/path-state.ts';
import type { DatedResult } from '../../../lab-cluster/features/paths/results.ts';
import { counted } from '../../lesson/protocol.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import type { Route } from '../routes.ts';
import { kindTitle } from './words.ts';
import styles from './step-card.css' with { type: 'text' };

interface CardOptions {
  readonly isNext?: boolean;
  readonly showsKind?: boolean;
  readonly showsSummary?: boolean;
}

export function stepCard(
  { href }: HomeContext,
  state: StepState,
  { isNext, showsKind, showsSummary }: CardOptions,
): TemplateResult {
  const { step, status, isBegun, minutes, minutesLeft } = state;
  const look = isNext === true ? 'next' : status;
  const missed = status === 'missed' ? state.latest : undefined;
  return html`<a class="card step-card is-${step.kind} is-${look}" href=${href(missed ? reviewOf(missed) : { page: 'step', step: step.id })}>
    ${stepTile(step.kind, look)}
    <span class="grow">
      <b>${step.title}</b>
      ${showsSummary === true && step.summary !== '' ? html`<p>${step.summary}</p>` : nothing}
      <small>
        ${status === 'done' ? html`${icon('check', 'ok')}<span class="screen-reader">Done.</span>` : nothing}
        <span class=${showsKind === true ? '' : 'screen-reader'}>${kindTitle(step)} ·</span>
        ${isBegun && status === 'open' ? `${minutesLeft} min left` : `${minutes} min`}
        ${missed && html`· <span class="bad">${missed.points} of ${counted(missed.maxPoints, 'point')}</span>`}
      </small>
    </span>
    ${isNext === true ? html`<span class="button">${isBegun ? 'Continue' : 'Start'}</span>` : nothing}
  </a>`;
}

export function stepGrid(context: HomeContext, states: readonly StepState[]): TemplateResult {
  return html`<div class="step-grid">${states.map((state) => stepCard(context, state, { showsKind: true }))}</div>`;
}

export function stepTile(kind: StepKind, look: StepState['status'] | 'next'): TemplateResult {
  return html`<span class="tile medium is-${kind} ${look}">${icon(look === 'missed' ? 'cross' : kind)}</span>`;
}

export function reviewOf({ attempt, task }: DatedResult): Route {
  return { page: 'review', attempt: attempt.id, task: attempt.exam && String(task + 1) };
}

addStyles(styles);
