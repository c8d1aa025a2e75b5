// Lists the learner's mock exams, newest first. Each row opens its review.
import { html, nothing, type TemplateResult } from 'lit';
import { dayText, isSolved } from '../../../lab-cluster/features/paths/results.ts';
import { addStyles } from '../../theme/styles.ts';
import { type HomeContext, todayOf } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import styles from './past-exams.css' with { type: 'text' };

export function pastExams(context: HomeContext): readonly TemplateResult[] {
  return context.state.memory.attempts.toReversed().flatMap(({ id, exam, atMs, results }) => {
    if (exam === undefined) return [];
    return html`<a class="row past-exam" href=${context.href({ page: 'review', attempt: id })}>
      <b class="number">${exam.percent} %</b>
      <span class="grow ellipsis">${exam.name}, ${dayText(atMs, todayOf(context))}${exam.isPassed ? html` · <span class="ok">passed</span>` : nothing}</span>
      <span class="muted">${results.filter(isSolved).length} of ${results.length} solved</span>${icon('right')}
    </a>`;
  });
}

addStyles(styles);
