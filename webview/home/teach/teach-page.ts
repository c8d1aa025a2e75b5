// The page for teachers: empty until they add hand-ins, and then the results of their class.
import './styles.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { type ClassTable, summaryOf, tablesOf } from '../../../lab-cluster/features/hand-in/class/class-table.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { stepTile } from '../steps/step-card.ts';
import { dropTarget, fileChooser, privacyNote } from './drop-zone.ts';
import { marksTable } from './marks-table.ts';
import { type ClassChoices, mostMissed } from './most-missed.ts';

let choices: ClassChoices = {};

export function teachPage(context: HomeContext): TemplateResult {
  const { rows = [] } = context.state.teach ?? {};
  if (rows.length === 0) choices = {};
  return dropTarget(context, rows.length === 0 ? emptyPage(context) : classPage(context, tablesOf(rows)));
}

function emptyPage(context: HomeContext): TemplateResult {
  const { state, send } = context;
  const { hasClass = false } = state.memory;
  const example = html`<button class="link" @click=${() => send({ type: 'teach', action: 'example' })}>See an example class</button>`;
  return html`<div class="row page-head">
      <div class="grow"><h1>Teach</h1><p class="muted">Send a link to any step. Learners click Hand in, and send you one file.</p></div>
      <button class="button" @click=${() => send({ type: 'teach', action: 'copyLink', address: addressOf(context) })}>Choose homework</button>
    </div>${copiedLink(context)}
    <div class="drop tall">${icon('save')}<h2>Drop hand-ins, a folder or a zip archive here</h2>
      <span>You can also ${fileChooser(context)}.</span>
      <span class="muted">They are graded on this computer. ${privacyNote(context)}</span>
      ${state.teach?.isExample ? html`<span role="status">Simulating an example class…</span>` : example}
    </div>
    <p class="muted smaller">Are you a learner? Hand in appears once you open your teacher’s link.
      <button class="link" @click=${() => send({ type: 'hasClass', hasClass: !hasClass })}>${hasClass ? 'Hide Hand in' : 'Show Hand in now'}</button></p>`;
}

function classPage(context: HomeContext, tables: readonly ClassTable[]): TemplateResult {
  const { state, send, redraw } = context;
  const table = tables.find((each) => each.step === choices.step) ?? (tables[0] as ClassTable);
  const { step } = table;
  const choose = (change: ClassChoices): void => {
    choices = { ...choices, ...change };
    redraw();
  };
  const { rows = [], expectedRows = rows.length } = state.teach ?? {};
  const waiting =
    expectedRows - rows.filter(({ grade, problem }) => grade !== undefined || problem !== undefined).length;
  const tab = (each: ClassTable): TemplateResult =>
    html`<button aria-pressed=${each === table} @click=${() => choose({ step: each.step, cause: undefined })}>${each.title} (${each.graded})</button>`;
  const only = waiting > 0 ? undefined : table.mostMissed?.causes.find(({ text }) => text === choices.cause)?.rows;
  return html`<div class="row page-head">
      <div class="grow"><h1>${state.teach?.isExample ? 'Example' : 'Homework'}${step === '' ? '' : `: ${table.title}`}</h1>
        <p class="muted smaller" role="status" aria-busy=${waiting > 0}>${waiting > 0 ? gradingProgress(expectedRows - waiting, expectedRows) : summaryOf(table)}</p></div>
      ${choices.hidesNames ? html`<button class="button second" @click=${() => choose({ hidesNames: false })}>Show names</button>` : nothing}
      <button class="button second" ?disabled=${step === ''} @click=${() => send({ type: 'teach', action: 'copyLink', step, address: addressOf(context) })}>Copy homework link</button>
      <button class="button" ?disabled=${waiting > 0} @click=${() => send({ type: 'teach', action: 'saveCsv', step })}>${icon('save')}Save CSV</button>
    </div>${copiedLink(context)}
    ${tables.length > 1 ? html`<div class="switch" role="group" aria-label="Homework">${tables.map(tab)}</div>` : nothing}
    <div class="class-columns">${marksTable(context, table, { only, hidesNames: choices.hidesNames === true })}
      <div class="class-side">${waiting > 0 ? nothing : [mostMissed(context, table, choices, choose), nextDrill(context, table)]}
        <div class="drop"><span>Drop more hand-ins, ${fileChooser(context)}</span>
          <small>${privacyNote(context)} <button class="link" @click=${() => send({ type: 'teach', action: 'clear' })}>Clear the table</button></small></div>
      </div>
    </div>`;
}

/** It takes the place of the summary and of the most missed goal, which would look final. */
function gradingProgress(done: number, all: number): TemplateResult {
  return html`<progress aria-label="Graded files" value=${done} max=${all}></progress><b>Grading…</b> ${done} of ${all} done.`;
}

/** The single file has no address that works on another computer. Learners append the fragment to their own. */
function addressOf({ state }: HomeContext): string | undefined {
  return state.host === 'web' ? state.address || 'kubelab.html' : undefined;
}

function copiedLink({ state }: HomeContext): TemplateResult {
  const link = state.teach?.link;
  return html`<div role="status">${link && html`<p class="copied smaller">Link copied. Send it to your class: <code>${link}</code></p>`}</div>`;
}

/** A drill of the homework's lesson. For a mock exam, that is the lesson of the most missed task. */
function nextDrill(
  { state: { course }, href }: HomeContext,
  { step, columns, mostMissed: missed }: ClassTable,
): unknown {
  const id = step.startsWith('exam/') ? `task/${columns[missed?.column ?? 0]?.key}` : step;
  const lesson = course.steps.find((each) => each.id === id)?.lesson ?? id;
  const drills = course.steps.filter((each) => each.kind === 'drill' && each.lesson === lesson && each.id !== id);
  const rows = course.paths.flatMap(({ stages }) => stages.flatMap((stage) => stage.rows));
  const drill = drills.find((each) => rows.some((row) => row.drill === each.id)) ?? drills[0];
  if (drill === undefined) return nothing;
  return html`<a class="box entry" href=${href({ page: 'step', step: drill.id })}>${stepTile('drill', 'open')}
    <span class="grow"><small>A drill for next time · ${drill.minutes} min</small><b>${drill.title}</b></span>${icon('right')}</a>`;
}
