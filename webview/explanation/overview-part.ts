// What the explanation shows about the whole cluster: its state, its problems, and what the user can do next.
import { html, nothing, type TemplateResult } from 'lit';
import type { FaultMark, Micros } from '../../lab-cluster/index.ts';
import { type Attention, needsAttention, overviewText } from '../store/attention.ts';
import { lastRefusal, refusedBy, stateText } from '../store/cluster-state.ts';
import type { UserActions } from '../store/user-actions.ts';
import { bookmarksOf, isPast, type ViewData } from '../store/view-data.ts';
import { clockText } from '../protocol.ts';
import { count, forkMeans, plural, span } from '../store/format.ts';
import { firstAdvice, firstOffer } from '../store/first-step.ts';
import { isOwn } from '../store/loops.ts';
import { addStyles } from '../theme/styles.ts';
import { icon } from '../theme/icons.ts';
import { ownAssumptions } from '../store/verdicts.ts';
import { assumedList } from './assumed-part.ts';
import { type Part, prose, section } from './inspector-parts.ts';
import { shortNamesIn } from '../elements/short-name.ts';
import styles from './overview-part.css' with { type: 'text' };

const most = 8;

/** The instant that the picture shows, and what the user can do from there. */
export function pastPart({ picture, lab }: ViewData, timeUs: Micros, actions: UserActions): TemplateResult {
  const { revision } = picture;
  const head = lab?.revision ?? 0;
  const ago = span(Math.max(0, (lab?.timeUs ?? 0) - timeUs));
  const place = html`<table class="facts">
    <tr><td>revision</td><td>${count(revision)} of ${count(head)}</td></tr>
    <tr><td>virtual time</td><td>${clockText(timeUs, true)}, ${ago} ago</td></tr>
  </table>`;
  const way = (label: string, act: () => void, text: string) =>
    html`<p class="muted note"><button class="link" @click=${act}>${label}</button><br>${text}</p>`;
  const restore = `etcd returns to revision ${count(revision)}, and every process restarts from that data. Disks and the clock are unchanged.`;
  const ways = html`<p class="muted note">Viewing the past changes nothing.</p>
    ${way('Continue from here', () => actions.forkHere(), forkMeans(revision, head))}
    ${way('Restore this revision', () => actions.restoreHere(), restore)}`;
  return html`${section('Where you are', place)}${section('Ways to continue', ways)}`;
}

export function forecastPart(fault: FaultMark | undefined): Part {
  if (fault === undefined || fault.forecast.length === 0) return nothing;
  const items = fault.forecast.map(({ text }) => html`<li><span>${prose(text)}</span></li>`);
  return section(`Forecast from ${clockText(fault.beganUs)}`, html`<ol class="steps">${items}</ol>`);
}

function bookmarksPart(view: ViewData, actions: UserActions): TemplateResult | typeof nothing {
  const all = bookmarksOf(view);
  const rows = all.slice(-most).map((mark) => {
    const { name, revision, timeUs, isHere } = mark;
    const [title, act] = isHere
      ? ['Look at it', () => actions.lookAt(timeUs)]
      : ['Continue from it', () => actions.goToBookmark(mark)];
    return html`<tr><td><button class="link" title=${title} @click=${act}>${name}</button></td>
      <td>revision ${count(revision)}${isHere ? '' : ', other timeline'}</td></tr>`;
  });
  const more =
    all.length > most
      ? html`<p class="muted note">and ${plural(all.length - most, 'earlier one')}, under More</p>`
      : nothing;
  return all.length === 0 ? nothing : section('Bookmarks', html`<table class="needs">${rows}</table>${more}`);
}

/** The state of the cluster, what needs attention, and how to begin. It does not repeat a sentence of the answer. */
export function overview(view: ViewData, answerText: string, actions: UserActions, assumed?: Part): TemplateResult {
  const { picture } = view;
  const state = stateText(view);
  const text = `${overviewText(picture)} ${answerText.includes(state) ? '' : state}`;
  const hasWorkloads = picture.loops.some(isOwn);
  return html`${section('', html`<p class="sentence">${text}</p>`)}
    ${isPast(view) ? nothing : refusalPart(view, actions)}
    ${attentionPart(needsAttention(picture), actions)}
    ${assumed ?? assumedList(ownAssumptions(picture), actions)}
    ${bookmarksPart(view, actions)}
    ${isPast(view) || hasWorkloads || view.lesson !== undefined ? nothing : beginPart(view, actions)}
    ${isPast(view) ? nothing : html`<kl-activity .actions=${actions} .timeUs=${view.lab?.timeUs}></kl-activity>`}`;
}

function attentionPart(items: readonly Attention[], actions: UserActions): TemplateResult | typeof nothing {
  if (items.length === 0) {
    return nothing;
  }
  const rows = items.slice(0, most).map((item) => {
    const { object, process, name, text } = item;
    const select = () => (object === '' ? actions.selectComponent(process) : actions.selectObject(object));
    return html`<tr><td><button class="link" @click=${select}>${shortNamesIn(name)}</button></td><td>${text}</td></tr>`;
  });
  const more = html`<p class="muted note">and ${items.length - most} more</p>`;
  return section('Needs attention', html`<table class="needs">${rows}</table>${items.length > most ? more : nothing}`);
}

function beginPart({ firstStep }: ViewData, actions: UserActions): TemplateResult {
  const text = `${firstAdvice(firstStep)}. The request is drawn here as it travels.`;
  const link = html`<button class="link" @click=${actions.takeFirstStep}>${firstOffer(firstStep).label}</button>`;
  return section('Get started', html`<p class="muted note">${text}</p>${link}`);
}

/** The newest request, if it was refused. */
function refusalPart(view: ViewData, actions: UserActions) {
  const refusal = lastRefusal(view);
  if (refusal === undefined) {
    return nothing;
  }
  const { title, why, code, atUs } = refusal;
  const link = html`<button class="link" @click=${() => actions.showTrace(refusal.span)}>${title}</button>`;
  const rest = html`<span class="muted">, ${code} at ${clockText(atUs, true)}</span>`;
  return section(
    refusedBy(refusal),
    html`<p class="refusal">${icon('warning', 'size-14 bad')}<span>${link}${rest}<br>${prose(why)}</span></p>`,
  );
}

addStyles(styles);
