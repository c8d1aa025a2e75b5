// The page after a mock exam: its score, that of each domain, and every task with its goals, its solution and its lesson.
import { html, nothing, svg, type TemplateResult } from 'lit';
import { button, fold, footer, heading, inline, text } from '../lesson/parts.ts';
import { icon } from '../theme/icons.ts';
import { bar, goalsOf, notice, type Send, solutionOf, spentText } from './parts.ts';
import type { GradedTask, ReviewPage } from './protocol.ts';

export function reviewPage(page: ReviewPage, send: Send): TemplateResult {
  const { exam, score, passPercent, tasks } = page;
  const solved = tasks.filter(({ points, maxPoints }) => points === maxPoints).length;
  const time = page.isTimeUp ? 'before time ran out' : `in ${spentText(page.usedMs)}`;
  const domain = ({ title, weight, percent }: ReviewPage['score']['domains'][number]): TemplateResult =>
    html`<li class=${percent >= passPercent ? 'passed' : 'failed'}>
      <span>${title} <span class="small weight">weight ${weight} %</span></span><b>${percent} %</b>${bar(percent)}</li>`;
  return html`<div class="result ${score.isPassed ? 'passed' : 'failed'}">${ring(score.percent, passPercent)}
      <div><p class="small">${exam} mock exam, seed ${page.seed}</p>${heading(score.isPassed ? 'You passed' : 'Not passed yet')}
        <p class="muted">You solved ${solved} of ${tasks.length} tasks completely, ${time}. The pass mark is ${passPercent} %.</p></div>
    </div>
    <h2 class="ruled">Domains</h2><ul class="domains marked" .style=${`--mark:${passPercent}%`}>${score.domains.map(domain)}</ul>
    <h2 class="ruled">Tasks</h2><div class="graded">${tasks.map((task, index) => taskRow(task, index, page.seed, send))}</div>
    ${footer(
      button('Take another exam', () => send({ type: 'intro', exam })),
      button('Back to my files', () => send({ type: 'leave' }), 'link'),
    )}`;
}

/** The short line across the ring is the pass mark. */
function ring(percent: number, passPercent: number): TemplateResult {
  const arc = svg`<circle class="arc" r="44" pathLength="100" stroke-dasharray="${percent} 100" transform="rotate(-90)"/>`;
  return html`<div class="ring"><svg viewBox="-54 -54 108 108" aria-hidden="true"><circle r="44"/>${percent > 0 ? arc : nothing}
    <path d="M0-36V-52" transform="rotate(${passPercent * 3.6})"/></svg><span><b>${percent}</b> %</span></div>`;
}

function taskRow(task: GradedTask, index: number, seed: number, send: Send): TemplateResult {
  const { points, maxPoints, problem, lesson } = task;
  const mark = points === maxPoints ? icon('check', 'met') : points > 0 ? icon('half', 'partly') : icon('close', 'lost');
  const time = task.isSeen ? `${spentText(task.spentMs)}, planned ${task.minutes} min` : 'not opened';
  return html`<details><summary><span class="number">${index + 1}</span>${problem === undefined ? mark : icon('minus')}
      <span>${inline(task.title)}<span class="found small">${task.domain} · ${task.weight} % · ${time}${task.isFlagged ? ' · flagged' : ''}</span></span>
      <span class="points">${problem === undefined ? html`${points} of ${maxPoints}<span class="screen-reader"> points</span>` : 'not counted'}</span>
      ${icon('next', 'turn')}</summary>
    <div class="folded">${notice(problem === undefined ? '' : `This task does not count, because ${problem}.`)}
      ${goalsOf(task)}${fold('The task', text(task.text))}<h3>A solution</h3>${solutionOf(task)}
      <p class="links">${button('Practise this task', () => send({ type: 'practise', name: task.name, seed }), 'link')}
        ${lesson === undefined ? nothing : button(lesson.title, () => send({ type: 'lesson', id: lesson.id }), 'link')}</p>
    </div></details>`;
}
