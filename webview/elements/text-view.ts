// The text view: the content of the picture as text, for screen readers and for users who prefer text.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state as stateProperty } from 'lit/decorators.js';
import type { LoopRow, NodeRow, ServiceRow } from '../../lab-cluster/index.ts';
import { overviewText } from '../store/attention.ts';
import type { Conductor } from '../store/conductor.ts';
import { partOf, placeOf } from '../store/places.ts';
import { type Picture, podsOn } from '../store/picture.ts';
import { podLabel, podLook, podObject, rollouts } from '../store/pods.ts';
import { lastRefusal, waitingClients } from '../store/cluster-state.ts';
import { pictureOf } from '../store/subject.ts';
import { textContentOf } from '../store/text-content.ts';
import type { TextContent } from '../store/text-types.ts';
import { lastingProblems, ownAssumptions } from '../store/verdicts.ts';
import { bookmarksOf, dueOf, isPast, nowOf, shownClock } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { count, countdown, nameOf, percent, plural, sentence } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';
import { podTile, workloadTile } from './pod-tile.ts';
import { ScrollMemory } from './scroll-memory.ts';
import { ViewElement } from './view-element.ts';
import { loopObject } from '../store/loops.ts';
import type { Evidence, EvidenceCell } from '../../lab-cluster/pictures/flow-types.ts';
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import { architectureOf } from '../../lab-cluster/explain/view-model/architecture/architecture-of.ts';
import { subjectText } from '../../lab-cluster/pictures/architecture/subjects/shown-subject.ts';
import { plainText } from '../store/steps.ts';
import styles from './text-view.css' with { type: 'text' };

const maxPods = 40;

@customElement('kl-text')
export class TextView extends ViewElement {
  @property({ attribute: false }) state!: ViewState;
  @property({ attribute: false }) conductor!: Conductor;

  /** The nodes whose pods are all listed. */
  @stateProperty() private opened: readonly string[] = [];
  readonly #scroll = new ScrollMemory('text');

  #open(node: string): void {
    this.opened = [...this.opened, node];
  }

  protected override updated(): void {
    this.#scroll.restore(this.querySelector('.text-view'), 'text', this.state);
  }

  protected override render() {
    const { state, conductor } = this;
    const { picture } = state;
    const content = textContentOf(state);
    const rolling = rollouts(picture.pods.values());
    const keepScroll = (event: Event) => this.#scroll.keep(event.currentTarget as HTMLElement, conductor);
    return html`<div class="text-view" tabindex="0" role="document" aria-label="The cluster as text" @scroll=${keepScroll}>
      ${now(state, content)}${isPast(state) ? nothing : requests(state)}${due(state)}${verdicts(state)}${this.#steps(content)}${subject(picture, content)}
      <h2>Workloads</h2>
      <ul>${picture.loops.map((loop) => workload(loop, rolling.get(loop.key)))}</ul>
      <h2>Services</h2>
      <ul>${picture.services.map(service)}</ul>
      <h2>Nodes</h2>
      <ul>${picture.nodes.map((row) => node(row, picture, content, this.opened.includes(row.name) ? undefined : () => this.#open(row.name)))}</ul>
      <h2>Control plane</h2>
      <ul>${controlPlane(content)}</ul>
    </div>`;
  }

  #steps({ flow }: TextContent) {
    if (flow === undefined || flow.steps.length === 0) return nothing;
    const items = flow.steps.map(
      ({ number, sentence: text, evidence, note = '', caveat = '' }) =>
        html`<li aria-current=${number === pictureOf(this.state).step ? 'step' : nothing}>
        <button @click=${() => this.conductor.goToStep(number)}>${plainText(text)}</button>
        <p class="muted">${evidenceText(evidence)} ${note} ${caveat}</p></li>`,
    );
    const { headline } = flow;
    const lead = headline && html`<p>${plainText(headline.sentence)} ${headline.caveat}</p>`;
    return html`<h2>Replay “${flow.title}”, ${plural(items.length, 'step')}</h2>${lead}<ol>${items}</ol>`;
  }
}

function subject(picture: Picture, content: TextContent): TemplateResult | typeof nothing {
  if (content.subject === undefined) return nothing;
  const { title, shown } = content.subject;
  const items = subjectText(shown, architectureOf(picture)).map((text) => html`<li>${text}</li>`);
  return html`<h2>${title}</h2><ul>${items}</ul>`;
}

function now(state: ViewState, { progress }: TextContent): TemplateResult {
  const { picture, lab } = state;
  const bookmarks = bookmarksOf(state);
  const pending = progress?.unscheduled ?? [];
  const place = isPast(state) ? 'in the past' : lab?.paused === true ? 'live and paused' : 'live';
  const pods = pending.length === 0 ? 'Every pod has a node.' : `${plural(pending.length, 'pod')} unscheduled.`;
  const text = `Virtual time ${shownClock(state)}, revision ${count(picture.revision)}, ${place}.`;
  const items = pending
    .slice(0, maxPods)
    .map(
      (pod) =>
        html`<li>${podTile(pod)}${objectLink(podObject(pod))}: ${pod.reason || 'waiting for the scheduler'}</li>`,
    );
  const marks = bookmarks
    .map((mark) => `${mark.name} (revision ${count(mark.revision)}${mark.isHere ? '' : ' of another timeline'})`)
    .join(', ');
  return html`<h2>Now</h2>
    <p>${text} ${overviewText(picture)} ${progress === undefined ? nothing : `${progress.summary} ${pods}`}</p>
    ${pending.length === 0 ? nothing : html`<ul>${items}</ul>`}
    ${bookmarks.length === 0 ? nothing : html`<p>Bookmarks: ${marks}.</p>`}`;
}

/** The problems, and what the simulation only assumes. */
function verdicts(state: ViewState): TemplateResult {
  const links = lastingProblems(state.picture).map(
    (link) =>
      html`<li>${objectLink(link.object)}: ${link.title} ${link.state}: ${sentence(link.because)} ${link.repair}</li>`,
  );
  const assumed = ownAssumptions(state.picture).map(
    ({ object, title, texts }) => html`<li>${objectLink(object)} (${title.split(' ')[0]}): ${texts.join(' ')}</li>`,
  );
  return html`${list('Problems', links)}${list('Assumed', assumed)}`;
}

/** Clients that wait for an answer, and the newest request if it was refused. */
function requests(state: ViewState): TemplateResult {
  const refusal = lastRefusal(state);
  const waiting = waitingClients(state).map(
    ({ client, request }) => html`<p>${client} is waiting for a response to ${request}.</p>`,
  );
  if (refusal === undefined) {
    return html`${waiting}`;
  }
  const { title, by, code, why } = refusal;
  const outcome = by === '' ? 'got no answer' : `was refused by the ${by}`;
  return html`${waiting}<p>The last request, ${title}, ${outcome} (${code}): ${sentence(why)}</p>`;
}

function evidenceText(evidence: Evidence): string {
  const fact = ({ title, count: amount, value, mark }: EvidenceCell) =>
    [title && `${title}:`, amount ?? '', plainText(value), mark === undefined ? '' : `(${mark})`]
      .filter((word) => word !== '')
      .join(' ');
  const facts =
    'cells' in evidence
      ? evidence.cells.map(fact)
      : evidence.rows.map(({ cells, isChosen }) =>
          [
            ...cells.map((cell, index) => fact({ ...cell, title: evidence.columns[index] ?? '' })),
            ...(isChosen ? ['chosen'] : []),
          ].join(', '),
        );
  return facts.map(sentence).join(' ');
}

/** The active faults, and what will happen unless something changes. */
function due(state: ViewState): TemplateResult {
  const faults = state.picture.faults ?? [];
  const rows = dueOf(state)
    .slice(0, maxPods)
    .map(({ title, atUs, effect, objects, node }) => {
      const place =
        objects.length > 1 ? `${plural(objects.length, 'pod')} on ${node}` : nameOf(objects[0] ?? 'a fault');
      return html`<li>${title} in ${countdown(atUs - nowOf(state))}, for ${place}. ${sentence(effect)}</li>`;
    });
  const active = faults.map(({ title }) => html`<li>${sentence(title)}</li>`);
  return html`${list('Faults', active)}${list('Due', rows)}`;
}

function list(title: string, items: readonly TemplateResult[]) {
  return items.length === 0 ? nothing : html`<h2>${title}</h2><ul>${items}</ul>`;
}

/** Follows the name of a component. */
function jobOf(component: string): string {
  const part = partOf(component);
  return part === undefined || part === 'pod' ? '' : ` (${PARTS[part].jobs[0]})`;
}

/** A click selects the object, as in the picture, and it has the same menu. */
function objectLink(object: string): TemplateResult {
  return html`<button class="link" data-object=${object}>${nameOf(object)}</button>`;
}

function workload(loop: LoopRow, rollout: string | undefined): TemplateResult {
  const { kind, namespace, desired, actual, health, healthReason, reason } = loop;
  const problem = health === 'broken' ? html`, <b class="bad">${healthReason}</b>` : '';
  const rest = `${reason === '' ? '' : `, ${reason}`}${loop.isAssumed === true ? ', assumed' : ''}.${rollout === undefined ? '' : ` Pods: ${rollout}.`}`;
  return html`<li>${workloadTile(loop)}${objectLink(loopObject(loop))} (${kind}, namespace ${namespace}): wants ${desired}, has ${actual}${problem}${rest}</li>`;
}

function service({
  namespace,
  name,
  type,
  clusterIp,
  externalIp,
  readyEndpoints,
  isAssumed,
}: ServiceRow): TemplateResult {
  const facts = [clusterIp, externalIp, plural(readyEndpoints, 'ready endpoint'), isAssumed === true ? 'assumed' : '']
    .filter((fact) => fact !== '')
    .join(', ');
  return html`<li>${objectLink(`services/${namespace}/${name}`)} (${type}, namespace ${namespace}): ${facts}.</li>`;
}

/** With `listAll`, a long list has only the pods that are not ready, and a button for the others. */
function node(
  { name, state, runtime, cpuMilli, memoryBytes }: NodeRow,
  picture: Picture,
  { stopped }: TextContent,
  listAll: (() => void) | undefined,
): TemplateResult {
  const cpu = percent(cpuMilli.requested, cpuMilli.allocatable);
  const memory = percent(memoryBytes.requested, memoryBytes.allocatable);
  const text = `, ${state}, its pods request ${cpu} % of its CPU and ${memory} % of its memory.${downOn(stopped, name)}`;
  const agents = ['kubelet', runtime, 'kube-proxy'].map((agent) => html` ${componentLink(`${agent}/${name}`, agent)}`);
  const pods = podsOn(picture, name);
  const shown =
    listAll && pods.length > maxPods ? pods.filter((pod) => podLook(pod) !== 'ready').slice(0, maxPods) : pods;
  const items = shown.map(
    (pod) =>
      html`<li>${podTile(pod)}${objectLink(podObject(pod))}${podLabel(pod).slice(pod.name.length)}${pod.ip === '' ? '' : `, ${pod.ip}`}</li>`,
  );
  const rest = pods.length - shown.length;
  const more = html`<li><button class="link" @click=${listAll}>${plural(rest, 'other pod')}</button></li>`;
  return html`<li>${objectLink(`nodes/${name}`)}${text} Agents:${agents}<ul>${items}${rest > 0 ? more : nothing}</ul></li>`;
}

function componentLink(component: string, title: string): TemplateResult {
  return html`<button class="link" data-component=${component}>${title}</button>${jobOf(component)}`;
}

function downOn(stopped: readonly string[], node: string): string {
  const down = stopped.filter((name) => placeOf(name).node === node).map((name) => name.split('/')[0]);
  return down.length === 0 ? '' : ` Down: ${down.join(', ')}.`;
}

function controlPlane({ store, controlPlane: lines }: TextContent): readonly TemplateResult[] {
  return [
    ...(store === undefined ? [] : [html`<li>${componentLink('etcd', 'Store')}: ${store}</li>`]),
    ...lines.map(
      ({ name, title, state }) =>
        html`<li>${componentLink(name, title)}${state === undefined ? '' : `: ${state}.`}</li>`,
    ),
  ];
}

addStyles(styles);
