// The first page of an exam's review: its score, that of each domain, and the list of its tasks.
import { html, nothing, type TemplateResult } from 'lit';
import { PASS_PERCENT } from '../../../lab-cluster/features/exam/score.ts';
import { findStep } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Attempt } from '../../../lab-cluster/features/paths/course-types.ts';
import { dayText, isSolved } from '../../../lab-cluster/features/paths/results.ts';
import { spentText } from '../../exam/times.ts';
import { type HomeContext, todayOf } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { phrase } from './prose.ts';
import type { ExamDetails, ReviewState } from './review-protocol.ts';
import { isMissed, resultMark, taskHref } from './task-grid.ts';

export function examOverview(context: HomeContext, attempt: Attempt, review: ReviewState | undefined): TemplateResult {
  const { name = 'CKA', percent, isPassed } = attempt.exam ?? {};
  const { results } = attempt;
  const details = review?.exam;
  const time =
    details === undefined ? '' : details.isTimeUp ? ', before time ran out' : `, in ${spentText(details.usedMs)}`;
  const missed = results.findIndex(isMissed);
  const rows = results.map((result, index) => {
    const task = details?.tasks[index];
    const spent = task?.isSeen ? `${spentText(task.spentMs)}, planned ${task.minutes} min` : 'not opened';
    return html`<a class="entry" href=${taskHref(context, attempt, index)}><span class="place muted">${index + 1}</span>${resultMark(result)}
      <span class="grow"><b>${phrase(task?.title ?? findStep(context.state.course, result.step)?.title ?? result.step)}</b>
        ${task && html`<small>${task.domain} · ${task.weight} % · ${spent}${task.isFlagged ? ' · flagged' : ''}</small>`}</span>
      <small>${result.goals.length === 0 ? 'not counted' : `${result.points} of ${result.maxPoints}`}</small>${icon('right', 'muted')}</a>`;
  });
  return html`<div class="review-overview"><div class="row page-head"><div class="grow">
      <small>${name} mock exam, ${dayText(attempt.atMs, todayOf(context))} · seed ${attempt.seed}</small>
      <h1>${isPassed ? 'You passed, with' : 'Not passed yet:'} ${percent} %</h1>
      <p class="muted">You solved ${results.filter(isSolved).length} of ${results.length} tasks completely${time}. The pass mark is ${PASS_PERCENT} %.</p></div>
      ${context.state.memory.hasClass ? html`<a class="button second" href=${context.href({ page: 'hand-in', subject: attempt.id })}>Hand in</a>` : undefined}
      <button class="button ${missed < 0 ? '' : 'second'}" @click=${() => context.send({ type: 'exam', exam: name })}>Take another exam</button>
      ${missed < 0 ? nothing : html`<a class="button" href=${taskHref(context, attempt, missed)}>Review the first missed task</a>`}</div>
    <div class="review"><div><h2 class="section-head">Score by domain</h2>${details === undefined ? html`<p class="muted">${review?.note}</p>` : details.domains.map(domainRow)}</div>
      <div><h2 class="section-head">Tasks</h2><div class="box">${rows}</div></div></div></div>`;
}

/** The short line across the bar is the pass mark. */
function domainRow({ title, weight, percent }: ExamDetails['domains'][number]): TemplateResult {
  return html`<div class="domain-score"><span>${title}<small>${weight} % of the exam</small></span><b>${percent} %</b>
    <span class="gauge ${percent >= PASS_PERCENT ? 'ok' : 'bad'}" .style=${`--value:${percent}%;--mark:${PASS_PERCENT}%`}></span></div>`;
}
