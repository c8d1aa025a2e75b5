// The Legend page: the states, shapes and short names of all pictures. It is ordinary text with small drawings, so
// screen readers can read it.
import { html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { assumedWords } from '../../lab-cluster/pictures/legend/assumed-foot.ts';
import { kindSamples, lineSamples, podSample, SAMPLE_POD } from '../../lab-cluster/pictures/legend/samples.ts';
import { nameForms } from '../../lab-cluster/pictures/legend/short-names.ts';
import { stateMarkSvg } from '../../lab-cluster/pictures/legend/state-marks.ts';
import { type ObjectState, STATES } from '../../lab-cluster/pictures/legend/states.ts';
import '../elements/pod-tile.ts';
import { ViewElement } from '../elements/view-element.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './legend-page.css' with { type: 'text' };

type ClockKind = 'now' | 'replay' | 'copy';

const clockMeanings: Readonly<Record<ClockKind, string>> = {
  now: 'The cluster as it is.',
  replay: 'Something that happened, and how long ago.',
  copy: 'An experiment. Your cluster is untouched.',
};
const draftMarks = [
  ['a dashed outline', 'Apply would create this object or pod.'],
  ['3 → 5', 'Apply would change this value.'],
  ['a dashed, grey pod', 'Apply would remove it.'],
  ['a dashed cross', 'Apply would break this link. A solid cross means that it’s broken now.'],
] as const;
const nameUses = ['whenever it fits', 'next, the hash goes', 'last, and only inside its workload'];

/** It fills its parent, and scrolls. */
@customElement('kl-legend')
export class LegendElement extends ViewElement {
  /** Draws the clock as the header does. */
  @property({ attribute: false }) chipOf: (kind: ClockKind) => unknown = (kind) => kind;

  protected override render() {
    return legendPage(this.chipOf);
  }
}

function legendPage(chipOf: (kind: ClockKind) => unknown): TemplateResult {
  const clocks = Object.entries(clockMeanings).map(([kind, text]) => [chipOf(kind as ClockKind), text] as const);
  const lines = lineSamples(drawingMeasure()).map(
    ({ title, text, svg }) => [html`${unsafeHTML(svg)}${title}`, text] as const,
  );
  const assumed = html`<p class="sample">${unsafeHTML(stateMarkSvg('assumed', 14))}${assumedWords({ programs: ['web', 'orders'] })[0]}</p>`;
  return html`<div class="legend-page" tabindex="0" role="document" aria-label="Legend"><div class="legend-columns">
    <div>
      ${section('States', 'one word, one colour, one mark', states())}
      ${section('Names', 'shortened only with a visible ellipsis', names())}
      ${section('Assumed', 'marked on each object, said once', assumed)}
    </div>
    <div>
      ${section('Kinds', 'one shape at every size', kinds())}
      ${section('The clock', 'always in the header', pairs(clocks))}
      ${section('Your edits', 'not applied yet', pairs(draftMarks))}
      ${section('Calls', 'in the colour of the caller', pairs(lines))}
    </div>
  </div></div>`;
}

function section(title: string, remark: string, content: TemplateResult): TemplateResult {
  return html`<section><h2>${title} <span>${remark}</span></h2>${content}</section>`;
}

function states(): TemplateResult {
  const rows = (Object.keys(STATES) as ObjectState[]).map((state) => {
    const { colour, mark, meaning } = STATES[state];
    const [sign, pod] = [stateMarkSvg(state, 16), podSample(state)];
    return html`<tr><th scope="row" class=${colour}>${state}</th>
      <td>${unsafeHTML(sign)}<span class="screen-reader">${colour}, ${mark}</span></td>
      <td aria-hidden="true">${unsafeHTML(pod)}</td>
      <td aria-hidden="true"><span class="sample no-colour">${unsafeHTML(sign + pod)}</span></td>
      <td>${meaning}</td></tr>`;
  });
  return html`<table><thead><tr><th scope="col">Word</th><th scope="col">Mark</th><td aria-hidden="true">Pod</td>
    <td aria-hidden="true">No colour</td><th scope="col">Means</th></tr></thead><tbody>${rows}</tbody></table>`;
}

function names(): TemplateResult {
  const forms = nameForms(SAMPLE_POD, 'in-workload').map(
    (form, index) => [html`<code>${form}</code>`, nameUses[index]] as const,
  );
  return pairs([
    ...forms,
    [html`<code>pvc-8eb2…</code>`, 'other names lose their end'],
    [html`<s class="red"><code>web-5g6g7</code></s>`, html`<b class="red">never: kubectl would not find it</b>`],
  ]);
}

function kinds(): TemplateResult {
  const items = kindSamples(drawingMeasure()).map(
    ({ title, text, svg }) => html`<li>${unsafeHTML(svg)}<b>${title}</b> <span>${text}</span></li>`,
  );
  return html`<ul>${items}</ul>`;
}

function pairs(rows: readonly (readonly [unknown, unknown])[]): TemplateResult {
  return html`<dl>${rows.map(([term, text]) => html`<dt class="sample">${term}</dt><dd>${text}</dd>`)}</dl>`;
}

addStyles(styles);
