// The page Exams: a new mock exam, the past ones, and the single tasks of each domain.
import { html, nothing, type TemplateResult } from 'lit';
import {
  curricula,
  type Domain,
  EXAM_NAMES,
  EXAM_TITLES,
  type ExamName,
} from '../../../lab-cluster/features/exam/curricula.ts';
import { PASS_PERCENT } from '../../../lab-cluster/features/exam/score.ts';
import { EXAM_MINUTES } from '../../../lab-cluster/features/exam/sitting.ts';
import { stepStates } from '../../../lab-cluster/features/paths/path-state.ts';
import { counted } from '../../lesson/protocol.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { pathTile } from '../steps/path-cards.ts';
import { ownPath } from '../steps/shown-paths.ts';
import { stepCard } from '../steps/step-card.ts';
import { pastExams } from './past-exams.ts';
import styles from './exams-page.css' with { type: 'text' };

/** Whose single tasks are listed. */
let listed: { readonly exam: ExamName; readonly domain?: string } | undefined;

export function examsPage(context: HomeContext): TemplateResult {
  const { memory } = context.state;
  const own =
    memory.runningExam ??
    ownPath(context.state)?.exam ??
    memory.attempts.findLast(({ exam }) => exam)?.exam?.name ??
    'CKA';
  const shown = listed?.exam ?? own;
  const past = pastExams(context);
  return html`<div class="exams-page">
    <h1>Exams</h1>
    <p class="muted">A mock exam takes ${EXAM_MINUTES} minutes, and you pass with ${PASS_PERCENT} %. Afterwards, the review explains each lost point.</p>
    <div class="exam-cards">${EXAM_NAMES.map((exam) => examCard(context, exam, own))}</div>
    <div class="two-columns">
      <section>
        <div class="row section-head">
          <h2>Single tasks</h2><span class="grow muted smaller"><span class="no-phone">No clock, and new values each time</span></span>
          <div class="switch" role="group" aria-label="Exam">
            ${EXAM_NAMES.map((exam) => html`<button aria-pressed=${exam === shown} @click=${() => list(context, { exam })}>${exam}</button>`)}
          </div>
        </div>
        <div class="box">${curricula[shown].map((domain) => domainTasks(context, shown, domain))}</div>
      </section>
      <section>
        <div class="row section-head"><h2>Your mock exams</h2></div>
        ${past.length === 0 ? html`<p class="box empty-note">None yet. Each exam will appear here with its review.</p>` : past}
      </section>
    </div>
  </div>`;
}

export function openDomain({ open }: HomeContext, exam: ExamName, domain: string): void {
  listed = { exam, domain };
  open({ page: 'exams' });
  const title = document.querySelector<HTMLElement>('.domain-tasks [aria-expanded=true]');
  title?.scrollIntoView({ block: 'center' });
  title?.focus();
}

function list({ redraw }: HomeContext, wanted: typeof listed): void {
  listed = wanted;
  redraw();
}

function examCard({ state, send }: HomeContext, exam: ExamName, own: ExamName): TemplateResult {
  const isRunning = state.memory.runningExam === exam;
  const percents = state.memory.attempts.flatMap((attempt) =>
    attempt.exam?.name === exam ? [attempt.exam.percent] : [],
  );
  const record =
    percents.length === 0 ? '' : `${counted(percents.length, 'attempt')} · best ${Math.max(...percents)} %`;
  return html`<section class="box">
    <div class="row">${pathTile(exam.toLowerCase())}<div class="grow"><h2>${exam}</h2><p class="muted smaller">${EXAM_TITLES[exam]}</p></div></div>
    <div class="row">
      <button class="button large ${exam === own ? '' : 'second'}" @click=${() => send(isRunning ? { type: 'continueExam' } : { type: 'exam', exam })}>
        ${icon('play')}${isRunning ? 'Continue your' : 'Start a'} ${exam} mock exam
      </button>
      <span class="muted smaller">${isRunning ? 'Its clock does not stop.' : record}</span>
    </div>
  </section>`;
}

function domainTasks(context: HomeContext, exam: ExamName, { title, weight }: Domain): TemplateResult {
  const states = [...stepStates(context.state.course, context.state.memory).values()];
  const tasks = states.filter(({ step }) => step.kind === 'task' && step.domains[exam] === title);
  const isOpen = listed?.domain === title;
  return html`<div class="domain-tasks">
    <button class="entry" aria-expanded=${isOpen} @click=${() => list(context, isOpen ? { exam } : { exam, domain: title })}>
      <span class="grow"><b>${title}</b><small>${weight} % of the exam</small></span>
      <small class="number">${tasks.filter(({ status }) => status === 'done').length} of ${tasks.length} solved</small>${icon(isOpen ? 'up' : 'down', 'size-12')}
    </button>
    ${isOpen ? html`<div class="step-grid">${tasks.map((task) => stepCard(context, task, {}))}</div>` : nothing}
  </div>`;
}

addStyles(styles);
