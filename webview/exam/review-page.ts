// The page after a mock exam: its score, and that of each domain. Home has the review of its tasks.
import { html, nothing, svg, type TemplateResult } from 'lit';
import { button, footer, handInLink, heading } from '../lesson/parts.ts';
import { bar, type Send } from './parts.ts';
import type { ReviewPage } from './protocol.ts';
import { spentText } from './times.ts';

export function reviewPage(page: ReviewPage, send: Send): TemplateResult {
  const { exam, score, passPercent, tasks } = page;
  const solved = tasks.filter(({ points, maxPoints }) => points === maxPoints).length;
  const missed = tasks.findIndex(({ results }) => results?.some(({ isMet }) => !isMet));
  const time = page.isTimeUp ? 'before time ran out' : `in ${spentText(page.usedMs)}`;
  const domain = ({ title, weight, percent }: ReviewPage['score']['domains'][number]): TemplateResult =>
    html`<li class=${percent >= passPercent ? 'passed' : 'failed'}>
      <span>${title} <span class="small weight">weight ${weight} %</span></span><b>${percent} %</b>${bar(percent)}</li>`;
  return html`<div class="result ${score.isPassed ? 'passed' : 'failed'}">${ring(score.percent, passPercent)}
      <div><p class="small">${exam} mock exam, seed ${page.seed}</p>${heading(score.isPassed ? 'You passed' : 'Not passed yet')}
        <p class="muted">You solved ${solved} of ${tasks.length} tasks completely, ${time}. The pass mark is ${passPercent} %.</p></div>
    </div>
    <h2 class="ruled">Domains</h2><ul class="domains marked" .style=${`--mark:${passPercent}%`}>${score.domains.map(domain)}</ul>
    ${footer(
      button('Review my tasks', () =>
        send({ type: 'go', route: `#/review/${page.attempt}${missed < 0 ? '' : `/${missed + 1}`}` }),
      ),
      button('Take another exam', () => send({ type: 'intro', exam }), 'link'),
      handInLink(page, page.attempt, send),
      button('Back to my files', () => send({ type: 'leave' }), 'link'),
    )}`;
}

/** The short line across the ring is the pass mark. */
function ring(percent: number, passPercent: number): TemplateResult {
  const arc = svg`<circle class="arc" r="44" pathLength="100" stroke-dasharray="${percent} 100" transform="rotate(-90)"/>`;
  return html`<div class="ring"><svg viewBox="-54 -54 108 108" aria-hidden="true"><circle r="44"/>${percent > 0 ? arc : nothing}
    <path d="M0-36V-52" transform="rotate(${passPercent * 3.6})"/></svg><span><b>${percent}</b> %</span></div>`;
}
