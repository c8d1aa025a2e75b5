// Draws what a goal wanted above what the learner's cluster has: as the two paths of a request, or as two values.
import { html, nothing, type TemplateResult } from 'lit';
import type { ReviewedGoal } from '../../../lab-cluster/index.ts';
import { icon } from '../frame/icons.ts';
import { withCode } from './prose.ts';

type Pair = NonNullable<ReviewedGoal['request']>;

export function comparison({ request, miss }: ReviewedGoal): TemplateResult | typeof nothing {
  if (request !== undefined)
    return html`<div class="box dots compared"><div class="ways stops-${request.wanted.stops.length}">${way(request, 'wanted')}${way(request, 'yours')}</div></div>`;
  if (miss === undefined) return nothing;
  return html`<div class="box dots compared">${miss.about === undefined ? nothing : html`<p class="smaller muted">${withCode(miss.about)}</p>`}
    <dl class="values"><dt><b>Wanted</b></dt><dd class="stop">${icon('check', 'ok')}${value(miss.wanted)}</dd>
    <dt><b>Yours</b></dt><dd class="stop faulty">${icon('cross', 'bad')}${value(miss.actual)}</dd></dl></div>`;
}

function value(text: string): TemplateResult {
  return text.includes(' ') ? html`<span>${withCode(text)}</span>` : html`<code>${text}</code>`;
}

function way(pair: Pair, side: 'wanted' | 'yours'): TemplateResult {
  const { stops, reached, result, source } = pair[side];
  const isYours = side === 'yours';
  const server = pair[side].server || pair.wanted.server || pair.yours.server || 'no pod';
  const colour = reached <= stops.length ? 'grey' : server === (pair.wanted.server || server) ? 'sky' : 'pink';
  const wire = (to: number): TemplateResult =>
    to < reached
      ? html`<span class="wire ${to === stops.length ? colour : ''}"></span>`
      : html`<span class="wire dashed">${to === reached ? html`<span class="cut" role="img" aria-label="The request ends here">${icon('cross')}</span>` : nothing}</span>`;
  const boxes = stops.map(({ title, settings }, index) => {
    const words = settings.map(
      ({ text, differs }) => html`${differs ? html`<b class=${isYours ? 'wrong' : ''}>${text}</b>` : text} `,
    );
    const isFaulty = isYours && settings.some(({ differs }) => differs);
    return html`${wire(index)}<div class="stop ${isFaulty ? 'faulty' : ''}"><small>${title}</small><code>${words}</code></div>`;
  });
  return html`<div class="trip ${side}"><b>${isYours ? 'Yours' : 'Wanted'}</b>
    <span class="pill row grey">${icon(pair.client === '' ? 'globe' : 'cube')}<code>${pair.client === '' ? '' : `${pair.client} → `}${pair.host}<wbr><b>${pair.path}</b></code></span>
    ${boxes}${wire(stops.length)}
    <span class="card row ${colour}"><span class="tile medium ${colour === 'grey' ? 'open' : ''}" aria-hidden="true">${server.charAt(0).toUpperCase()}</span><b>${server}</b></span>
    <span class="outcome ${isYours ? 'bad' : 'ok'}">${result}<small>${source}</small></span></div>`;
}
