// What the customers of a film have experienced so far: their counts, whether their data is safe, and the last thing
// they got.
import { html, nothing, type TemplateResult } from 'lit';
import { beatAt, tallyOf } from '../../lab-cluster/pictures/film/film-time.ts';
import type { Film, FilmRequest } from '../../lab-cluster/pictures/film/film-types.ts';
import { harmlessPage } from '../elements/harmless-page.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { FilmPlayer } from './film-player.ts';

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

addStyles(`
.customers h2{margin:0;font-size:13px;line-height:18px;font-weight:600;color:var(--kl-strong)}
.customers p{margin:0}
.customers .served b,.customers .met,.browser .met{color:var(--kl-okText)}
.customers .is-bad,.customers .is-bad b{color:var(--kl-badText)}
.counts b{font-weight:600;color:var(--kl-muted)}
.kept{display:flex;align-items:center;gap:6px}
.kept .icon,.browser-answer .icon{stroke-width:1.8}
.customers.above{display:flex;flex:none;align-items:center;gap:14px;height:26px;padding:0 12px;border-bottom:1px solid var(--line);white-space:nowrap;overflow:hidden}
.customers.above h2{position:absolute;clip-path:inset(50%)}
.customers.above .counts{display:flex;gap:14px}
.customers.above .counts b{font-size:15px}
.customers.beside{display:flex;flex-direction:column;flex:none;gap:6px;width:var(--panel);padding:14px 14px 8px;border-left:1px solid var(--line);font-size:13px;line-height:18px}
.customers.beside .counts{display:grid;grid-template-columns:1fr 1fr;padding-bottom:8px;border-bottom:1px solid var(--line)}
.customers.beside .counts b{display:block;font-size:42px;line-height:48px;letter-spacing:-1.5px}
.customers.beside .kept{padding:2px 0 8px;border-bottom:1px solid var(--line)}
.customers.beside h2:not(:first-child){margin-top:6px}
.browser{display:flex;flex-direction:column;flex:1;min-height:0;border:1px solid var(--line);border-radius:12px;overflow:hidden}
.explanation .browser{height:340px;margin-block:6px}
.browser .browser-bar{display:flex;align-items:center;gap:6px;flex:none;height:32px;margin:0;padding:0 10px;background:var(--tint);border-bottom:1px solid var(--line)}
.browser-page{position:relative;flex:1;overflow:clip}
.browser iframe{position:absolute;width:160%;height:160%;border:0;background:#fff;scale:.625;transform-origin:0 0}
.browser.is-refused iframe{visibility:hidden}
.browser .browser-answer{position:absolute;inset:auto 0 0;display:flex;gap:6px;margin:0;padding:9px 10px;background:var(--bg);box-shadow:0 0 0 1px var(--line);overflow-wrap:anywhere}
.browser.is-refused .browser-answer{bottom:50%;translate:0 50%;box-shadow:none}
.browser-answer b{display:block;color:var(--kl-strong)}
`);
