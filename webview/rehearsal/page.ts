// Draws a rehearsal: its progress, or its verdict with the scenarios, the findings and all that limits the verdict.
import { html, nothing, type TemplateResult } from 'lit';
import { notRunText, SHARED_TITLE, sharedTexts } from '../../lab-cluster/features/rehearsal/change/shared-text.ts';
import { counted } from '../lesson/protocol.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { changePart, needsReview } from './effects.ts';
import type { RehearsalPage, ReportPage, RunningPage, ShownChange } from './protocol.ts';
import { findingCard, remarkRow, type Send, sentenceOf } from './remarks.ts';

type Tone = RunningPage['scenarios'][number]['outcome'];

interface Verdict {
  readonly tone: Tone | 'busy' | 'risky';
  readonly mark: IconName;
  readonly title: string;
  readonly text: string;
}

const MARKS: Readonly<Record<Tone, IconName>> = {
  passed: 'check',
  failed: 'close',
  'not-judged': 'warning',
  skipped: 'minus',
  running: 'play',
  waiting: 'clock',
};

export function rehearsalPage(page: RehearsalPage, send: Send): TemplateResult {
  const { tone, mark, title, text } = verdictOf(page);
  return html`<main class="page rehearsal">
    <p class="small">Rehearsal of <b>${page.title}</b></p>
    <div class="verdict ${tone}" role="status">
      <span class="seal">${icon(mark)}</span><div><h1 tabindex="-1">${title}</h1><p class="muted">${text}</p></div>
    </div>
    ${bodyOf(page, send)}
  </main>`;
}

function verdictOf(page: RehearsalPage): Verdict {
  if (page.kind === 'running')
    return isProving(page)
      ? {
          tone: 'busy',
          mark: 'replay',
          title: 'Proving the repairs',
          text: 'The scenarios run again, with a repaired copy of your files.',
        }
      : {
          tone: 'busy',
          mark: 'play',
          title: 'Rehearsing',
          text: 'Each run uses a separate cluster. Yours is not affected.',
        };
  if (page.kind === 'ended')
    return page.errors.length === 0
      ? { tone: 'skipped', mark: 'minus', title: 'Cancelled', text: 'Nothing was judged.' }
      : { tone: 'not-judged', mark: 'warning', title: 'Not rehearsed', text: 'Nothing was judged.' };
  const { state, outcome, findings, changedFiles, ignored } = page;
  if (state === 'stale')
    return {
      tone: 'skipped',
      mark: 'clock',
      title: 'Out of date',
      text: `This result is from before you changed ${changedFiles.slice(0, 3).join(', ')}.`,
    };
  if (state === 'repaired') {
    const applied = findings.filter(({ repair }) => repair?.state === 'applied').length;
    return {
      tone: 'busy',
      mark: 'replay',
      title: `${counted(applied, 'repair')} applied`,
      text: 'Rehearse again to check the changed files.',
    };
  }
  if (page.change !== undefined) return changeVerdict(page, page.change);
  const words = {
    passed: {
      title: 'Passed',
      text: `No findings under the assumptions below${ignored.length > 0 ? `, apart from ${ignored.length} that you ignore` : ''}.`,
    },
    failed: { title: counted(findings.length, 'finding'), text: 'A finding says what can happen, not how often.' },
    'not-judged': { title: 'Open questions', text: 'The application passes only when they are answered.' },
  };
  return { tone: outcome, mark: MARKS[outcome], ...words[outcome] };
}

function changeVerdict({ outcome, findings }: ReportPage, change: ShownChange): Verdict {
  const { effects, tools, notRun } = change;
  const failing = effects.filter(({ fails }) => fails).length;
  const harms = [
    ...(failing > 0 ? [counted(failing, 'harmful effect')] : []),
    ...(findings.length > 0 ? [counted(findings.length, 'finding')] : []),
  ];
  const applied = `${tools.length === 0 ? 'The' : `Applied with ${tools.join(' and ')}, the`} change has ${effects.length === 0 ? 'no effect' : counted(effects.length, 'effect')}`;
  const words = {
    passed: { title: 'Passed', text: `${applied} under the assumptions below.` },
    failed: { title: harms.join(' and '), text: `${applied}.` },
    'not-judged': { title: 'Open questions', text: `${applied} on the parts that the rehearsal can judge.` },
  }[outcome];
  const review = effects.some(needsReview) ? ', with effects to review' : '';
  if (outcome !== 'failed' && (review !== '' || notRun.length > 0))
    return { tone: 'risky', mark: 'warning', title: `${words.title}${review}${notRunText(change)}`, text: words.text };
  return { tone: outcome, mark: MARKS[outcome], ...words };
}

function bodyOf(page: RehearsalPage, send: Send): TemplateResult {
  if (page.kind === 'report') return reportBody(page, send);
  if (page.kind === 'ended')
    return html`${page.errors.map((error) => html`<p class="note wrong">${error}</p>`)}
      <div class="actions"><button class="main" @click=${() => send({ type: 'again' })}>Rehearse again</button></div>`;
  return runningBody(page, send);
}

function isProving({ scenarios }: RunningPage): boolean {
  return scenarios.length > 0 && scenarios.every(({ outcome }) => outcome !== 'running');
}

/** The proofs have no bar, because each result decides how many runs follow. */
function runningBody(page: RunningPage, send: Send): TemplateResult {
  const { scenarios, findings, done, total, text } = page;
  const running = scenarios.find(({ outcome }) => outcome === 'running');
  const hasBar = !isProving(page);
  return html`${scenarioTiles(scenarios, 'current')}
    ${hasBar ? html`<progress aria-label="Finished runs" max=${Math.max(1, total)} value=${done}></progress>` : nothing}
    <p class="split muted present-run"><span>${running === undefined ? text : `Now ${running.summary}.`}</span>
      <span>${total === 0 ? '' : `run ${done + 1}${hasBar ? ` of ${total}` : ''}`}</span></p>
    <div class="actions"><button class="second" @click=${() => send({ type: 'cancel' })}>Cancel</button></div>
    ${section('warning', 'Found so far', findings.map(sentenceOf))}`;
}

function scenarioTiles(scenarios: RunningPage['scenarios'], state: ReportPage['state']): TemplateResult {
  return html`<ul class="scenarios ${state}" aria-label="Scenarios">
    ${scenarios.map(
      ({ name, summary, outcome }) => html`<li class=${outcome} title=${summary}>
        ${icon(MARKS[outcome])}<b>${name}</b><span class="small">${state === 'current' ? '' : 'before: '}${outcome.replace('-', ' ')}</span></li>`,
    )}
  </ul>`;
}

function reportBody(page: ReportPage, send: Send): TemplateResult {
  const { state, openRepairs, scenarios, previousFiles, change } = page;
  const isOnlyUpgrade = change !== undefined && scenarios.length === 1;
  const offersAll = openRepairs > 1;
  return html`${isOnlyUpgrade ? nothing : scenarioTiles(scenarios, state)}
    <div class="actions">
      ${offersAll ? html`<button class="main" @click=${() => send({ type: 'repairAll' })}>Apply all repairs (${openRepairs})</button>` : nothing}
      <button class=${state === 'current' || offersAll ? 'second' : 'main'} @click=${() => send({ type: 'again' })}>Rehearse again</button>
      <button class="link" @click=${() => send({ type: 'upgrade' })}>Upgrade from…</button>
      ${isOnlyUpgrade ? html`<button class="link" @click=${() => send({ type: 'allScenarios' })}>Run all scenarios</button>` : nothing}
    </div>
    ${change === undefined ? nothing : changePart(change, state, send)}
    ${page.findings.map((finding) => findingCard(finding, page, send))}
    ${section(
      'warning',
      'Open questions',
      page.notJudged.map((remark) => remarkRow(remark, send)),
    )}
    ${section(
      'minus',
      'Ignored by your settings',
      page.ignored.map((remark) => remarkRow(remark, send)),
    )}
    ${section(
      'clock',
      'Losses that no manifest can prevent',
      page.unavoidable.map((loss) =>
        remarkRow({ ...loss, advice: `Here that lasted ${loss.duration}. This does not count as a failure` }, send),
      ),
    )}
    ${section('minus', SHARED_TITLE, change === undefined ? [] : sharedTexts(change))}
    ${folded('assumed', `Assumed (${page.assumptions.length})`, page.assumptions)}
    ${folded(
      'play',
      'Scenarios',
      scenarios.map(
        ({ name, summary, outcome, runs }) =>
          html`<b>${name}</b>: ${summary} <span class="muted">(${outcome === 'skipped' ? 'it does not apply to any workload' : counted(runs, 'run')})</span>`,
      ),
    )}
    ${folded('file', 'Files', [page.files.join(', '), ...(previousFiles.length > 0 ? [`Older version: ${previousFiles.join(', ')}`] : [])])}`;
}

function section(mark: IconName, title: string, rows: readonly unknown[]): TemplateResult | typeof nothing {
  if (rows.length === 0) return nothing;
  return html`<section><h2>${icon(mark, `is-${mark}`)}${title}</h2><ul>${rows.map((row) => html`<li>${row}</li>`)}</ul></section>`;
}

function folded(mark: IconName, title: string, rows: readonly unknown[]): TemplateResult {
  return html`<section><details><summary><h2>${icon(mark, `is-${mark}`)}${title}</h2></summary><ul>${rows.map((row) => html`<li>${row}</li>`)}</ul></details></section>`;
}
