// Home for a learner who comes back: where to continue, what to practise, and how far they are.
import { html, nothing, type TemplateResult } from 'lit';
import type { ExamName } from '../../../lab-cluster/features/exam/curricula.ts';
import { EXAM_MINUTES } from '../../../lab-cluster/features/exam/sitting.ts';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState } from '../../../lab-cluster/features/paths/path-state.ts';
import { type Proposal, proposalsOf } from '../../../lab-cluster/features/paths/proposals.ts';
import { addStyles } from '../../theme/styles.ts';
import { pastExams } from '../exams/past-exams.ts';
import { type HomeContext, todayOf } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { pasteBox } from '../paste/paste-box.ts';
import { pathEntry } from '../steps/path-cards.ts';
import { ownPath, shownPaths } from '../steps/shown-paths.ts';
import { stageMark, type StageState, stageStates } from '../steps/stage-mark.ts';
import { reviewOf, stepTile } from '../steps/step-card.ts';
import { KIND_TITLES, pathProgress } from '../steps/words.ts';
import { continueBox } from './continue-box.ts';
import { missedQuestion } from './missed-question.ts';
import { strengthBars } from './strength-bars.ts';
import styles from './return-page.css' with { type: 'text' };

const SHOWN_EXAMS = 3;

export function returnPage(context: HomeContext): TemplateResult {
  const { state, send } = context;
  const path = ownPath(state);
  const aside = [
    path?.exam === undefined ? otherPaths(context, path) : strengthBars(context, path.exam),
    mockExams(context, path?.exam),
  ];
  const hasAside = aside.some((part) => part !== undefined);
  return html`${continueBox(context)}
    <div class="return-page ${hasAside ? 'two-columns' : ''}">
      <div>${missedQuestion(context)}${practice(context)}${path && trail(context, path)}<section>${pasteBox(context)}</section></div>
      ${hasAside ? html`<div class="second-column">${aside}</div>` : nothing}
      <small>Your progress stays in this ${state.host === 'vscode' ? 'editor' : 'browser'}.
        <button class="link" @click=${() => send({ type: 'exportProgress' })}>Save a copy</button> ·
        <button class="link" @click=${() => send({ type: 'importProgress' })}>Load your progress</button> ·
        ${state.memory.hasClass ? 'You’ll find the “Hand in” button at the bottom of each step.' : html`In a class? <button class="link" @click=${() => send({ type: 'hasClass', hasClass: true })}>Turn on hand-ins</button>.`}</small>
    </div>`;
}

function practice(context: HomeContext): TemplateResult {
  const proposals = proposalsOf(context.state.course, context.state.memory, todayOf(context));
  const minutes = proposals.reduce((sum, { step }) => sum + step.minutes, 0);
  const entry = ({ step, reason, missed }: Proposal): TemplateResult =>
    html`<a class="entry" href=${context.href(missed ? reviewOf(missed) : { page: 'step', step: step.id })}>
      ${stepTile(step.kind, 'open')}<div class="grow"><b>${step.title}</b><p>${reason}</p></div>
      <small><span class="no-phone">${KIND_TITLES[step.kind]} · </span>${step.minutes} min</small>${icon('right')}
    </a>`;
  const none = html`<p class="empty-note">There’s nothing to practise today. When you finish a lesson, its drill shows up here, and so does any exam task that you miss.</p>`;
  return html`<section>
    <div class="row section-head"><h2>Practise today</h2>${minutes === 0 ? nothing : html`<span class="muted smaller">${minutes} min</span>`}</div>
    <div class="box">${proposals.length === 0 ? none : proposals.map(entry)}</div>
  </section>`;
}

function trail({ state, href }: HomeContext, path: Path): TemplateResult {
  const progress = pathState(state.course, state.memory, path);
  const stop = (stage: StageState): TemplateResult =>
    html`<a class="is-${stage.status}" href=${href({ page: 'paths', path: path.name, stage: stage.number })} title=${stage.title}>
      ${stageMark(stage)}<small class="no-phone ellipsis" aria-hidden="true">${stage.title.split(' and ')[0]}</small>
      <span class="screen-reader">${stage.title}, ${stage.status}</span>
    </a>`;
  return html`<section>
    <div class="row section-head">
      <h2>${path.title === path.exam ? `Your ${path.exam} path` : path.title}</h2><span class="muted smaller path-progress">${pathProgress(progress)}</span>
      <a class="link smaller" href=${href({ page: 'paths', path: path.name })}>Open the map</a>
    </div>
    ${path.stages.length < 2 ? nothing : html`<div class="trail">${stageStates(path, progress).map(stop)}</div>`}
  </section>`;
}

function otherPaths(context: HomeContext, own: Path | undefined): TemplateResult | undefined {
  const others = shownPaths(context.state.course).filter(({ name }) => name !== own?.name);
  if (others.length === 0) return undefined;
  return html`<section><div class="row section-head"><h2>Other paths</h2></div><div class="box">${others.map((path) => pathEntry(context, path))}</div></section>`;
}

function mockExams(context: HomeContext, exam: ExamName | undefined): TemplateResult | undefined {
  const past = pastExams(context);
  if (past.length === 0 && exam === undefined) return undefined;
  return html`<section>
    <div class="row section-head">
      <h2 class="grow">Mock exams</h2>
      ${past.length > SHOWN_EXAMS ? html`<a class="link smaller" href=${context.href({ page: 'exams' })}>Show all ${past.length}</a>` : nothing}
      ${exam && html`<button class="link smaller" @click=${() => context.send({ type: 'exam', exam })}>Start one · ${EXAM_MINUTES / 60} h</button>`}
    </div>
    ${past.length === 0 ? html`<p class="muted smaller">You haven’t taken one yet. Start whenever you feel ready.</p>` : past.slice(0, SHOWN_EXAMS)}
  </section>`;
}

addStyles(styles);
