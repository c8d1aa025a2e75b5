// The end of a project. Pride comes first, then the honest note, and then the folder to take along.
import { html, nothing, type TemplateResult } from 'lit';
import { COMMANDS_FILE } from '../../../lab-cluster/pictures/real-clusters.ts';
import { realCommandsFold } from '../../elements/real-commands.ts';
import { icon } from '../../theme/icons.ts';
import { addStyles } from '../../theme/styles.ts';
import { button, footer, heading, inline, type Send, text } from '../parts.ts';
import { type ActResult, counted, type EndPage } from '../protocol.ts';
import { figuresFold } from './figures-table.ts';
import styles from './end-page.css' with { type: 'text' };

/** A longer first paragraph of the explanation is no headline. */
const MAX_HEADLINE = 60;

export function endPage(page: EndPage, send: Send): TemplateResult {
  const { milestones, acts, figures, notice, isBusy, isInBrowser } = page;
  const [headline, note] = splitExplanation(page.explanation);
  const watch = (act: number) => (): void => send({ type: 'detour', to: 'film', act });
  const row = (act: ActResult, index: number): TemplateResult =>
    html`<li>${icon('check', 'met')}<span class="day-name">${inline(act.title)}</span><span class="muted">${tally(act)}</span>
      <button class="link" aria-label="Watch: ${act.title}" @click=${watch(index)}>Watch</button></li>`;
  const gift = isInBrowser ? 'You’ll get a zip of your project' : 'Your project opens in a window of its own';
  return html`<div class="end"><p class="all-passed">${icon('check', 'met')}${milestones === 1 ? 'Milestone' : `All ${milestones} milestones`} passed</p>
    ${heading(headline)}<p class="pride">${pride(page)}</p>
    <p class="muted" role="status">${isBusy ? 'We’re bringing back the check’s cluster, so you can try it yourself…' : 'It’s running on your files. Go on, try it!'}</p>
    <ul class="day">${acts.map(row)}</ul>
    ${note === '' ? nothing : html`<div class="honest">${text(note)}</div>`}${notice === '' ? nothing : html`<p class="note">${notice}</p>`}
    <div class="end-buttons">${button('Take the folder along', () => send({ type: 'detour', to: 'folder' }))}${button('Watch the day again', watch(0), 'second')}</div>
    <p class="small">${gift}. Its file ${COMMANDS_FILE} has the commands for a real cluster.</p>
    ${realCommandsFold(page.commands, (commands) => void navigator.clipboard.writeText(commands))}
    ${figuresFold(figures)}
    ${footer(
      button('Back to the milestone', () => send({ type: 'detour', to: 'milestone' }), 'link'),
      button('Go to Home', () => send({ type: 'go', route: '#/' }), 'link'),
    )}</div>`;
}

function splitExplanation(explanation: string): readonly [headline: string, note: string] {
  const [first = '', ...rest] = explanation.trim().split(/\n\s*\n/);
  return first !== '' && first.length <= MAX_HEADLINE
    ? [first, rest.join('\n\n')]
    : ['Your application is running!', explanation.trim()];
}

function pride({ acts, noun, isOwnWork }: EndPage): TemplateResult {
  const served = acts.reduce((sum, act) => sum + act.served, 0);
  const keeping = acts.some(({ hasKeptData }) => hasKeptData)
    ? `, and the confirmed ${noun ?? 'data'} came through safely`
    : '';
  return html`You served <b>${counted(served, 'customer')}</b> on a very rough day${keeping}.${isOwnWork ? ' And you wrote every manifest yourself.' : ''}`;
}

function tally({ served, turnedAway }: ActResult): string {
  if (turnedAway > 0) return `${served} served, ${turnedAway} turned away`;
  return served > 1 ? `all ${served} served` : `${served} served`;
}

addStyles(styles);
