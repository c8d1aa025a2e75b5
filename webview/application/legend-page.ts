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

type ClockKind = 'now' | 'replay' | 'copy';

const clockMeanings: Readonly<Record<ClockKind, string>> = {
  now: 'The cluster as it is.',
  replay: 'Something that happened, and how long ago.',
  copy: 'An experiment. Your cluster is untouched.',
};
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

addStyles(`
kl-legend{display:block;flex:1;min-height:0;height:100%}
.legend-page{height:100%;overflow:auto;scrollbar-width:thin;container-type:inline-size;outline-offset:-2px}
.legend-columns{display:grid;gap:22px 0;max-width:1100px;margin:0 auto;padding:14px 0}
.legend-columns>div{display:grid;gap:22px;align-content:start;min-width:0;padding:0 18px}
@container (min-width:960px){.legend-columns{grid-template-columns:1fr 1fr}.legend-columns>div+div{border-left:1px solid var(--line)}}
.legend-page h2{margin:0 0 8px;font-size:14px;line-height:20px;font-weight:600;color:var(--kl-strong)}
.legend-page h2 span{margin-left:6px;font-size:12px;font-weight:400;color:var(--kl-muted)}
.legend-page table{width:100%;border-collapse:collapse}
.legend-page :is(th,td){height:38px;padding:0 10px 0 0;text-align:left}
.legend-page thead :is(th,td){height:20px;font-weight:400;color:var(--kl-muted);white-space:nowrap}
.legend-page tbody tr{border-top:1px solid var(--line)}
.legend-page td{position:relative}
.legend-page :is(tbody th,b,code){font-weight:600;color:var(--kl-strong)}
.legend-page tbody .green{color:var(--kl-okText)}
.legend-page tbody .blue{color:var(--kl-startingText)}
.legend-page tbody .amber{color:var(--kl-warnText)}
.legend-page :is(tbody,dl) .red,.legend-page .red code{color:var(--kl-badText)}
.legend-page .sample{display:flex;align-items:center;gap:8px;margin:0}
.legend-page .no-colour{filter:grayscale(1)}
.legend-page code{padding:0;background:none;font-family:var(--mono);font-size:12px;font-variant-ligatures:none}
.legend-page dl{display:grid;grid-template-columns:minmax(0,170px) 1fr;align-items:center;gap:7px 6px;margin:0}
.legend-page dd{margin:0}
.legend-page ul{display:grid;grid-template-columns:repeat(auto-fill,minmax(136px,1fr));gap:10px 8px;margin:0;padding:0;list-style:none}
.legend-page li{display:grid}
.legend-page li svg{margin-bottom:4px}
.legend-page li span{color:var(--kl-muted)}
`);
