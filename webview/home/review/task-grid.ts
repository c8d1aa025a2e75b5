// The tasks of a mock exam as a grid of links, and the mark of one result.
import { html, nothing, type TemplateResult } from 'lit';
import type { Attempt, StepResult } from '../../../lab-cluster/features/paths/course-types.ts';
import { isSolved } from '../../../lab-cluster/features/paths/results.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';

export function taskGrid(context: HomeContext, attempt: Attempt, current: number): TemplateResult {
  const cells = attempt.results.map(
    (
      result,
      index,
    ) => html`<a href=${taskHref(context, attempt, index)} aria-current=${index === current ? 'true' : nothing}
      aria-label="Task ${index + 1}, ${resultText(result)}">${index + 1}${resultMark(result)}</a>`,
  );
  return html`<div class="task-grid" role="navigation" aria-label="Tasks">${cells}</div>`;
}

export function taskHref({ href }: HomeContext, { id }: Attempt, index: number): string {
  return href({ page: 'review', attempt: id, task: String(index + 1) });
}

export function resultMark(result: StepResult): TemplateResult {
  if (isSolved(result)) return icon('check', 'ok');
  if (!isMissed(result)) return icon('minus');
  return result.points > 0 ? icon('half', 'partly') : icon('cross', 'bad');
}

function resultText(result: StepResult): string {
  if (isSolved(result)) return 'passed';
  if (!isMissed(result)) return 'not counted';
  return result.points > 0 ? `${result.points} of ${result.maxPoints} points` : 'missed';
}

export function isMissed({ goals }: StepResult): boolean {
  return goals.some(({ isMet }) => !isMet);
}
