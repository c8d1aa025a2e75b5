// The card of an open box: its point, and its actions. At the side it also has the small map.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { badgeOf } from '../../lab-cluster/pictures/inside/badge.ts';
import type { Point, CardAction } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import { hexagonSvg } from '../../lab-cluster/pictures/paint/marks.ts';
import { withShortNames } from '../../lab-cluster/pictures/short-names.ts';
import { phrase } from '../card/evidence.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { plainText } from '../store/steps.ts';
import { explainsSelection } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { partNamed } from './open-button.ts';
import { createSmallMap } from './small-map.ts';
import { inSamePlaces } from './action-places.ts';
import { withReplayedStep } from './replayed-step.ts';

/** The card takes the first of these forms in which its content fits. The text view has what that form leaves out. */
const forms = {
  side: ['', 'no-map', 'no-map small', 'no-map small snug', 'no-map small snug no-note'],
  below: [
    '',
    'small',
    'snug small',
    'snug small wide-note',
    'snug no-note',
    'snug small no-note',
    'snug small no-note row',
    'snug small no-note tall',
  ],
};

@customElement('kl-box-card')
export class BoxCard extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) box!: Box;
  @property() shape = 'usual';
  @property({ type: Boolean }) isLow = false;
  /** Changes with the size. */
  @property() room = '';
  readonly #map = createSmallMap();
  #labels: readonly string[] = [];

  get #subject(): string {
    const { subject } = this.box;
    return 'object' in subject ? subject.object : subject.component;
  }

  /** The focus returns to the part that was open. */
  override disconnectedCallback(): void {
    super.disconnectedCallback();
    requestAnimationFrame(() => {
      if (document.activeElement !== document.body || !document.hasFocus()) return;
      const part = partNamed(this.#subject)?.closest<SVGElement>('[tabindex]');
      (part ?? document.querySelector<HTMLElement>('.in-picture [tabindex="0"]'))?.focus({ preventScroll: true });
    });
  }

  protected override render() {
    const { conductor, view, box, shape } = this;
    const point = view.opened?.isMissing === true ? missingPoint(box) : withReplayedStep(view, box.point);
    const { icon: sign, ink } = badgeOf(point);
    const isExplained = explainsSelection(view);
    const why = html`<button class="link why-button" aria-expanded=${isExplained} title="${isExplained ? 'Close' : 'Open'} the explanation (W)"
      @click=${conductor.why}>Why?</button>`;
    const hasFields = (box.kind === 'pod' || (box.kind === 'workload' && box.object !== box.autoscaler)) && !view.opened?.isMissing;
    const whatIf = html`<button class="link what-if-button" title="Run this again on a copy, with one field changed"
      @click=${() => conductor.boxes.whatIfs.choose()}>What if?</button>`;
    const isInCluster = box.address.kind !== 'container';
    const map =
      () => html`<div class="small-map">${this.#map(view.picture, box.kind === 'workload' ? box.object : this.#subject, box.parent?.address.name)}
      <span>You are here</span><button class="link" @click=${conductor.boxes.close}>Back (Esc)</button></div>`;
    return html`<section class="card box-card ${shape} tone-${point.tone}" aria-label="Card">
      <span class="card-sign">${unsafeHTML(hexagonSvg(sign, ink))}</span>
      <p class="card-sentence" aria-live="polite" title=${`${plainText(point.sentence)} ${point.note}`}>${phrase(point.sentence)}</p>
      <p class="card-note">${phrase([point.note])}</p>
      <div class="box-links">${hasFields ? whatIf : nothing}${isInCluster ? why : nothing}</div>
      <div class="card-actions">${this.#cardActions(point)}</div>
      ${shape === 'side' && !this.isLow && isInCluster ? map() : nothing}
    </section>`;
  }

  /** The past cannot be changed. */
  #cardActions({ cardActions }: Point) {
    const { conductor, view } = this;
    const isPast = view.goal.at === 'past';
    if (this.box.kind === 'container') return nothing;
    const offered = cardActions.filter((cardAction) => !isPast || ['open', 'describeImage'].some((name) => name in cardAction));
    const room = (this.shape === 'side' ? 3 : 2) - Number(this.isLow) - Number(isPast);
    const placed = inSamePlaces(offered.slice(0, room), this.#labels);
    if (placed.length > 1) this.#labels = placed.map(({ label }) => label);
    // A button that is replaced while it is pressed gets no click.
    const buttons = placed.map((cardAction) =>
      keyed(
        cardAction.label,
        actionButton(
          cardAction.label,
          cardAction.icon ?? iconOf(cardAction),
          () => conductor.boxes.cardAction(cardAction),
          cardAction.effect,
        ),
      ),
    );
    return isPast ? [...buttons, actionButton('Continue from here', 'run', conductor.forkHere)] : buttons;
  }

  protected override updated(): void {
    const card = this.querySelector<HTMLElement>('.card');
    if (card === null) return;
    for (const form of forms[this.shape === 'side' ? 'side' : 'below']) {
      card.dataset['fit'] = form;
      if (card.scrollHeight <= card.clientHeight + 1 && card.scrollWidth <= card.clientWidth) break;
    }
  }
}

function missingPoint({ title, point }: Box): Point {
  const sentence = ['The cluster has no record of ', { strong: title }, ' at this moment.'];
  return { tone: 'plain', badge: point.badge, sentence, note: 'Move the handle, or go back to the cluster.', cardActions: [] };
}

export function actionButton(label: string, shape: IconName, act: () => void, effect = label) {
  return html`<button class="bar-button filled" title=${effect} @click=${act}>${icon(shape, 'size-12')}<span class="ellipsis">${withShortNames(label)}</span></button>`;
}

function iconOf(cardAction: CardAction): IconName {
  if ('fault' in cardAction) return 'bolt';
  if ('repair' in cardAction) return 'undo';
  if ('skipToUs' in cardAction) return 'skip';
  if ('requests' in cardAction) return cardAction.requests[0]?.method === 'DELETE' ? 'close' : 'bolt';
  if ('traffic' in cardAction) return cardAction.traffic.action === 'start' ? 'plus' : 'close';
  if ('command' in cardAction) return 'terminal';
  return 'addNode' in cardAction ? 'plus' : 'open' in cardAction ? 'inside' : 'edit';
}

addStyles(`
.card.box-card{--rim:var(--kl-runRim);display:grid;grid-template:"sign sentence sentence why" max-content "note note actions actions" max-content/20px minmax(0,1fr) auto max-content;align-content:safe center;align-items:center;gap:5px 7px;padding-block:6px}
.card.box-card[data-fit~=snug]{gap:1px 7px;padding-block:1px}
.card.box-card[data-fit~=wide-note]{grid-template-areas:"sign sentence actions why" "note note note note"}
.card.box-card[data-fit~=row]{grid-template:"sign sentence actions why" max-content/20px minmax(0,1fr) auto max-content}
.box-card.card.tone-bad{--rim:var(--kl-badRim)}
.box-card.card.tone-waiting{--rim:var(--kl-warnRim)}
.box-card.card.tone-assumed{--rim:var(--quiet)}
.box-card .card-sign{grid-area:sign}
.box-card .card-sentence{grid-area:sentence}
.box-card .card-note{grid-area:note;overflow-wrap:anywhere}
.box-links{grid-area:why;display:flex;margin:0 -4px;white-space:nowrap}
.what-if-button{padding:0 4px;border-radius:4px}
.box-card.short .box-links{margin-top:-3px}
.with-short-card kl-box-card.in-card{padding-bottom:2px}
.card-actions{grid-area:actions;display:flex;justify-content:flex-end;gap:6px}
.card-actions .bar-button{height:24px;max-width:190px;font-size:11px;font-weight:600;color:color-mix(in srgb,var(--kl-link) 80%,var(--kl-strong))}
.card.box-card.side{grid-template:"sign sentence" max-content "note note" max-content "why why" max-content "actions actions" max-content "map map" 1fr/20px minmax(0,1fr);align-items:start;gap:6px 7px;padding:12px 12px 6px}
.box-card.side:not([data-fit~=small]) .card-sentence{font-size:15px;line-height:21px}
.box-card.side .box-links{justify-self:start;margin-top:-6px}
.box-card.side .card-actions{flex-wrap:wrap;justify-content:flex-start}
.box-card.side .bar-button{height:28px;max-width:100%;font-size:12px}
.small-map{grid-area:map;align-self:end;display:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;color:var(--kl-muted)}
.small-map svg{width:100%;height:150px;pointer-events:none}
.small-map text,[data-fit~=no-map] .small-map{display:none}
`);
