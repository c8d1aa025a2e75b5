// What the customers of a film have experienced so far: their counts, whether their data is safe, and the last thing
// they got.
import { html, nothing, type TemplateResult } from 'lit';
import { beatAt, tallyOf } from '../../lab-cluster/pictures/film/film-time.ts';
import type { Film, FilmRequest } from '../../lab-cluster/pictures/film/film-types.ts';
import { harmlessPage } from '../elements/harmless-page.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { FilmPlayer } from './film-player.ts';
import styles from './customer-panel.css' with { type: 'text' };

/** The requests of the current act that have ended on screen. */
export function endedRequests({ current, countedSecond }: FilmPlayer): readonly FilmRequest[] {
  return current?.act.requests.slice(0, beatAt(current.timing, countedSecond).ended) ?? [];
}

/** `shape`: a column beside the picture, or one line above it. */
export function customerPanel(player: FilmPlayer, film: Film, shape: 'beside' | 'above'): TemplateResult {
  const earlier = player.acts.slice(0, player.index).map(({ act }) => act);
  const ended = endedRequests(player);
  const { served, turnedAway } = tallyOf([...earlier.flatMap(({ requests }) => requests), ...ended]);
  const judged = [
    ...earlier,
    ...(ended.some(({ isServed }) => !isServed) && player.current ? [player.current.act] : []),
  ];
  const isBad = judged.some(({ verdict }) => verdict.type === 'failed' && verdict.blames === 'requests');
  return html`<section class="customers ${shape}" aria-label="Customers">
    <h2>Customers so far</h2>
    <p class="counts number"><span class="served"><b>${served}</b> served</span> <span class=${isBad ? 'is-bad' : ''}><b>${turnedAway}</b> turned away</span></p>
    ${keptLine(player, film)}${shape === 'beside' ? lastAnswer(player, film) : nothing}</section>`;
}

/** It appears once the check has put some data to the test. */
function keptLine({ acts, index, countedSecond }: FilmPlayer, { noun = 'data' }: Film): unknown {
  const fates = acts.slice(0, index + 1).flatMap(({ act: { kept }, timing }, number) => {
    const atUs = number < index ? Infinity : beatAt(timing, countedSecond).atUs;
    if (kept === undefined) return [];
    if (kept.found === undefined || kept.found.atUs > atUs) return ['open'];
    return [kept.found.isLost ? 'lost' : 'kept'];
  });
  if (fates.includes('lost')) return html`<p class="kept is-bad">${icon('close')}Confirmed ${noun} lost</p>`;
  if (fates.includes('open')) return html`<p class="kept">${icon('clock')}Is the earlier ${noun} safe?</p>`;
  return fates.length === 0 ? nothing : html`<p class="kept">${icon('check', 'met')}The earlier ${noun} is safe.</p>`;
}

/** A customer who only sends a form gets no page, so the last page stays below that answer. */
export function lastAnswer(player: FilmPlayer, { pages }: Film): unknown {
  const act = player.current?.act;
  const ended = endedRequests(player);
  const last = ended.at(-1);
  const page = pages[ended.findLast((request) => request.page !== undefined)?.page ?? act?.pageBefore ?? -1];
  if (last === undefined && page === undefined) return nothing;
  const isTurnedAway = last?.isServed === false && last.page === undefined;
  const answer = last !== undefined && last.page === undefined ? last : undefined;
  const words =
    answer?.isServed && answer.text
      ? answer.text
      : html`<b>${answer?.status}</b> ${answer?.text?.replace(`${answer.status}: `, '')}`;
  return html`<h2>What they last got</h2><div class="browser ${isTurnedAway ? 'is-refused' : ''}">
    <p class="browser-bar">${icon('globe', 'size-14')}<span class="monospace ellipsis">${act?.entrance?.host || act?.workloads[0]?.service || act?.workloads[0]?.name}</span></p>
    <div class="browser-page">${page === undefined ? nothing : html`<iframe inert sandbox="" title="The page that customers last got" .srcdoc=${harmlessPage(page)}></iframe>`}
      ${answer && html`<p class="browser-answer">${icon(answer.isServed ? 'check' : 'close', answer.isServed ? 'met' : 'bad')}<span>${words}</span></p>`}</div></div>`;
}

addStyles(styles);
