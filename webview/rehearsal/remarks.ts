// Draws what a rehearsal says about one object. The texts quote the user's files, so they are never read as Markdown.
import { withPageLabels } from '../../lab-cluster/base/text/manual-reference.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../theme/icons.ts';
import type { FromRehearsalPage, ReportPage, ShownRemark, ShownRepair } from './protocol.ts';

export type Send = (message: FromRehearsalPage) => void;

export function findingCard(finding: ShownRemark, { state, findings }: ReportPage, send: Send): TemplateResult {
  const { id, repair, advice } = finding;
  const isApplied = repair?.state === 'applied';
  const isOffered = repair?.state === 'offered' && state !== 'stale';
  // All cards have the same buttons, so a screen reader needs the heading with each.
  const heading = `finding-${id}`;
  return html`<article class=${state === 'stale' ? 'skipped' : isApplied ? 'busy' : 'failed'} tabindex="-1" aria-labelledby=${heading}>
    <h2 id=${heading}>${titleOf(finding, findings)}</h2>
    <p>because ${finding.because}.</p>
    ${facts(finding, send)}
    ${repair === undefined ? (advice ? html`<p class="repair"><b>Not proven:</b> ${withPageLabels(advice)}.</p>` : nothing) : repairPart(repair)}
    <div class="actions">
      ${isOffered ? html`<button class="second" aria-describedby=${heading} @click=${() => send({ type: 'repair', id })}>Apply repair</button>` : nothing}
      ${isApplied ? html`<b>${icon('check')}Applied</b>` : nothing}
      <button class="link" aria-describedby=${heading} @click=${() => send({ type: 'showInstant', id })}>${icon('replay')}Show the moment it fails</button>
    </div>
  </article>`;
}

/** Findings with the same effect have the name of their cause in the title. */
function titleOf({ id, what, cause }: ShownRemark, all: readonly ShownRemark[]): string {
  const others = new Set(all.flatMap((other) => (other.id === id ? [] : [other.what])));
  return others.has(what) ? `${what} (${cause})` : what;
}

export function sentenceOf({
  what,
  because,
  isOfChange,
}: Pick<ShownRemark, 'what' | 'because' | 'isOfChange'>): TemplateResult {
  return isOfChange ? html`${because}.` : html`<b>${what}</b>, because ${because}.`;
}

export function remarkRow(remark: ShownRemark, send: Send): TemplateResult {
  const { advice } = remark;
  return html`${sentenceOf(remark)} ${advice ? `${withPageLabels(advice)}.` : nothing}${facts(remark, send)}`;
}

function facts({ id, place, scenarios, cause }: ShownRemark, send: Send): TemplateResult {
  return html`<p class="facts small">
    ${place === undefined ? nothing : html`<button class="link" @click=${() => send({ type: 'openPlace', id })}>${icon('file')}${place}</button>`}
    <span>in ${scenarios.join(', ')}</span><code>${cause}</code>
  </p>`;
}

function repairPart({ text, lines, state, proof }: ShownRepair): TemplateResult {
  const rows = lines.map(
    (line) =>
      html`<code class=${line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : ''}>${line}</code>`,
  );
  return html`<div class="repair">
    <p><b>${text}.</b></p>
    ${state === 'applied' || rows.length === 0 ? nothing : html`<div class="change">${rows}</div>`}
    <p class="small proof">${icon('check', 'met')}${proof}
      ${state === 'manual' ? 'Make this change yourself: the editor changes only plain manifests.' : nothing}</p>
  </div>`;
}
