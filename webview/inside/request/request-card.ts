// The card of a request: the sentence of its step, the two fields that disagree, and what the user can send or fix.
import { html, nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Icon } from '../../../lab-cluster/pictures/paint/icons.ts';
import { hexagonSvg } from '../../../lab-cluster/pictures/paint/marks.ts';
import type { CitedField, RequestCause } from '../../../lab-cluster/pictures/request/cause-types.ts';
import type { Station } from '../../../lab-cluster/pictures/request/request-types.ts';
import { causeTone } from '../../../lab-cluster/pictures/request/wording.ts';
import { withShortNames } from '../../../lab-cluster/pictures/short-names.ts';
import { phrase } from '../../card/evidence.ts';
import { ViewElement } from '../../elements/view-element.ts';
import type { Conductor } from '../../store/conductor.ts';
import type { ShownRequest } from '../../store/shown-request.ts';
import { plainText } from '../../store/steps.ts';
import { pictureOf } from '../../store/subject.ts';
import type { ViewState } from '../../store/view-state.ts';
import { insideOffer } from '../../subjects/packet.ts';
import { addStyles } from '../../theme/styles.ts';
import { actionButton } from '../box-card.ts';
import { causeAt, noteOf, offersOf, sentenceOf } from './card-content.ts';

const signs: Readonly<Record<Station, Icon>> = {
  lookup: 'client',
  entry: 'balancer',
  route: 'route',
  service: 'service',
  egress: 'policy',
  crossing: 'swap',
  ingress: 'policy',
  port: 'plug',
  server: 'pod',
  answer: 'client',
};

/** The card takes the first of these forms in which its content fits. The explanation has what that form leaves out. */
const forms = ['', 'small', 'small snug', 'small snug no-note', 'small snug no-note tall'];

@customElement('kl-request-card')
export class RequestCard extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) request!: ShownRequest;
  @property() shape = 'usual';
  @property({ type: Number }) width = 0;
  /** `api.yaml:34`, for the fields that come from a file. */
  @state() private lines: ReadonlyMap<CitedField, string> = new Map();
  #cited: RequestCause['fields'];

  protected override willUpdate(): void {
    const fields = this.request.path.failure?.cause.fields;
    if (fields === this.#cited) return;
    this.#cited = fields;
    this.lines = new Map();
    for (const field of fields ?? [])
      if (field.place) void this.conductor.findLine(field.place).then((line) => (this.lines = new Map(this.lines).set(field, line)));
  }

  protected override render() {
    const { conductor, view, shape, width } = this;
    const { flow, step } = this.request;
    const { walk } = pictureOf(view);
    const cause = causeAt(flow, step);
    const tone = cause ? causeTone(cause) : step.isFailed ? 'bad' : 'traffic';
    const sentence = sentenceOf(flow, step);
    const note = noteOf(flow, step);
    const fields =
      cause?.fields &&
      html`<div class="cited">${this.#field(cause.fields[0])}<span class="differs" role="img" aria-label="does not match">≠</span>${this.#field(cause.fields[1])}</div>`;
    const offers = offersOf(flow, width, walk && insideOffer(walk, view));
    const isCrowded = shape === 'short' && fields !== undefined && width < 800;
    const buttons = offers
      .slice(0, isCrowded ? 1 : undefined)
      .map((offer) => actionButton(offer.label, offer.icon, () => conductor.accept(offer), offer.tooltip));
    return html`<section class="card request-card ${shape} tone-${tone}" aria-label="Card" data-number=${step.number}>
      <div class="card-head"><span class="card-sign">${unsafeHTML(hexagonSvg(signs[step.place?.station ?? 'service'], tone))}</span>
        <p class="card-sentence" aria-live="polite" title=${plainText(sentence)}>${phrase(sentence)}${step.caveat ? html` <span class="card-caveat">${step.caveat}</span>` : nothing}</p>
        <span class="card-buttons"><button class="link why-button" aria-expanded=${view.isExplained}
          title="${view.isExplained ? 'Close' : 'Open'} the explanation (W)" @click=${conductor.why}>Why?</button></span></div>
      ${shape === 'short' ? nothing : fields}
      <div class="request-foot">${(shape === 'short' && fields) || html`<p class="card-note" title=${note}>${phrase([note])}</p>`}<div class="card-actions">${buttons}</div></div>
    </section>`;
  }

  #field(field: CitedField) {
    const { title, name, value, place } = field;
    const whole = `${title}, ${name}: ${value}`;
    const content = html`<span class="cited-title"><span class="ellipsis">${withShortNames(title)}</span>
        ${place ? html`<span class="cited-line ellipsis">${this.lines.get(field) || 'YAML'}</span>` : nothing}</span>
      <span class="cited-value monospace"><span class="ellipsis">${name}:</span> <mark class="ellipsis">${value}</mark></span>`;
    if (place === undefined) return html`<div class="cited-field" title=${whole}>${content}</div>`;
    const show = () => this.conductor.accept({ ask: { type: 'showField', place, purpose: 'look' } });
    return html`<button class="cited-field" title="Show the line: ${whole}" @click=${show}>${content}</button>`;
  }

  protected override updated(): void {
    const card = this.querySelector<HTMLElement>('.card');
    if (card === null) return;
    for (const form of forms) {
      card.dataset['fit'] = form;
      if (card.scrollHeight <= card.clientHeight + 1) break;
    }
  }
}

addStyles(`
kl-request-card{display:block;height:100%}
.card.card.request-card{--rim:var(--kl-trafficRim);justify-content:space-between;gap:4px;padding:7px 10px}
.card.card.request-card:is(.short,[data-fit~=snug]){gap:1px;padding-block:3px}
.card.request-card.tone-bad{--rim:var(--kl-badRim);--tone:var(--kl-badText);--mark:var(--kl-bad)}
.card.request-card.tone-warn{--rim:var(--kl-warnRim);--tone:var(--kl-warnText);--mark:var(--kl-warn)}
.request-foot{display:flex;align-items:center;gap:2px 8px;flex:none}
.request-foot .card-actions{flex:none;max-width:100%;margin-left:auto}
.request-foot .card-actions .bar-button{max-width:max(190px,45vw)}
.request-foot .card-note{color:var(--fg);overflow-wrap:anywhere}
.card.request-card:is(.tone-bad,.tone-warn) .request-foot .card-note{display:block}
[data-fit~=tall] .request-foot{flex-wrap:wrap}
[data-fit~=tall] .request-foot .card-note{flex-basis:240px}
.short .request-foot .card-note{line-height:12px}
.cited{display:flex;align-items:center;gap:6px;min-width:0;max-width:900px}
.differs{font-size:17px;color:var(--tone)}
.cited-field{flex:1 1 auto;min-width:0;display:flex;flex-direction:column;justify-content:center;min-height:24px;padding:3px 8px;border-radius:7px;
 border:1px solid var(--bd);background:var(--kl-runFace);font-size:11px;line-height:16px}
button.cited-field:hover :is(.cited-line,mark){text-decoration:underline}
.cited-title,.cited-value{display:flex;gap:6px;width:100%}
.cited-title{justify-content:space-between;color:var(--kl-muted)}
.cited-line{flex:none;max-width:60%;color:var(--kl-link)}
.cited .cited-value{font-size:12px;color:var(--kl-strong)}
.cited-value>span{min-width:3ch}
.cited mark{flex:none;max-width:calc(100% - 3ch - 6px);padding:0 3px;border-radius:3px;font-weight:700;color:inherit;background:color-mix(in srgb,var(--mark) 22%,var(--bg))}
.differs+.cited-field{--mark:var(--kl-ok)}
.short .cited-field{flex-grow:0;padding:0;border:0;background:none}
.short .cited-title{display:none}
.short .cited .cited-value{font-size:11px}
@media (max-width:479px){.request-foot{flex-wrap:wrap}.request-foot .card-note{flex-basis:100%}.request-foot .bar-button{min-width:0;flex:0 1 auto}}
`);
