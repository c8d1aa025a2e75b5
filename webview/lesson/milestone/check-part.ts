// The requirements of a milestone with the result of the last check, and the button that checks them.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { html, nothing, type TemplateResult } from 'lit';
import type { GoalState, LessonTask, MilestoneResult, RequirementResult } from '../../../lab-cluster/index.ts';
import { icon } from '../../theme/icons.ts';
import { button, fold, goalList, inline, type Part, type Send } from '../parts.ts';
import { type CheckState, counted, type MilestoneState } from '../protocol.ts';
import { rejectionCard } from './rejection-card.ts';

const STATUS_WORDS = { met: 'Met: ', failed: 'Not met: ', untried: 'Not tried: ' } as const;

export function requirementList({ check, requirements }: MilestoneState, send: Send): Part {
  const all = check.progress?.requirements.map(withoutLinks) ?? check.result?.requirements ?? requirements;
  if (all.length === 0) return nothing;
  const isOld = check.isStale && check.progress === undefined;
  const list = (shown: readonly RequirementResult[]): TemplateResult =>
    html`<ul class="goals requirements ${isOld ? 'is-old' : ''}">${shown.map((each) => row(each, all.indexOf(each), send))}</ul>`;
  const folded = all.filter(({ goal, status }) => goal === undefined && status !== 'failed');
  return html`<h2 class="screen-reader">Requirements</h2>${list(all.filter((each) => !folded.includes(each)))}
    ${folded.length === 0 ? nothing : fold(foldTitle(folded, check), list(folded))}`;
}

/** The links lead into the check's history, which arrives only with its end. */
function withoutLinks({
  moment: _moment,
  place: _place,
  rejection: _rejection,
  ...result
}: RequirementResult): RequirementResult {
  return result;
}

function foldTitle(earlier: readonly RequirementResult[], { progress, isStale }: CheckState): string {
  const all = counted(earlier.length, 'earlier requirement');
  const met = earlier.filter(({ status }) => status === 'met').length;
  if (met === earlier.length && (progress !== undefined || !isStale)) return `${all} still met`;
  if (met > 0 && progress !== undefined) return `${met} of ${all} met so far`;
  return `${all} still ${earlier.length === 1 ? 'counts' : 'count'}`;
}

/** An author may add goals that follow the running cluster, as in any lesson. */
export function otherGoals(
  { requirements }: MilestoneState,
  { goals }: LessonTask,
  states: readonly GoalState[],
): Part {
  const isOther = (_: unknown, index: number): boolean => !requirements.some(({ goal }) => goal === index);
  return goalList({ goals: goals.filter(isOther) }, states.filter(isOther), { showsFound: true, showsPoints: false });
}

function row(
  { title, goal, milestone, status, text, moment, place, rejection }: RequirementResult,
  requirement: number,
  send: Send,
): TemplateResult {
  const mark = { met: icon('check', 'met'), failed: icon('broken', 'lost'), untried: html`<span class="open"></span>` }[
    status
  ];
  const found = text === '' ? nothing : html`<span class="found">${text}</span>`;
  const label = moment?.type === 'request' ? 'Show this request' : 'Look Inside at that moment';
  return html`<li class=${status}>${mark}<span><span class="screen-reader">${STATUS_WORDS[status]}</span>${inline(title)}
    ${goal === undefined ? html`<span class="small">(milestone ${milestone})</span>` : nothing}
    ${rejection === undefined ? found : rejectionCard(rejection, place, requirement, send)}
    ${rejection === undefined && place ? button(`Go to line ${place.line} of ${place.file}`, () => send({ type: 'milestone', act: 'showLine', requirement }), 'link') : nothing}
    ${moment && button(label, () => send({ type: 'detour', to: 'moment', requirement }), 'link')}</span></li>`;
}

/** One button starts and cancels, so it keeps the keyboard's focus. */
export function checkBar(
  { check, requirements, application }: MilestoneState,
  kind: 'main' | 'second',
  send: Send,
): Part {
  if (requirements.length === 0) return openAppButton(application, send);
  const { progress } = check;
  // The second click of a double click must not cancel.
  const click = ({ detail }: MouseEvent): unknown =>
    detail < 2 && send({ type: 'milestone', act: progress ? 'cancel' : 'check' });
  return html`<div class="check-bar ${kind === 'main' ? 'onwards' : ''}">
    <div class="split"><p class="small ${progress ? 'one-line' : ''}">${progress ? inline(progress.text) : checkSummary(check)}</p>
      <span class="check-links">${watchLink(check, send)}${kind === 'main' ? helpLink() : nothing}</span></div>
    <div class="check-buttons"><button class=${progress ? 'second' : kind} @click=${click}>${progress ? 'Cancel the check' : 'Check my files'}</button>
      ${openAppButton(application, send)}</div></div>`;
}

/** A failed check starts at its first failure. */
function watchLink({ progress, acts = [] }: CheckState, send: Send): Part {
  if (progress !== undefined || acts.length === 0) return nothing;
  const act = Math.max(
    0,
    acts.findIndex(({ isMet }) => !isMet),
  );
  return button('Watch the check', () => send({ type: 'detour', to: 'film', act }), 'link');
}

export function openAppButton(application: string | undefined, send: Send): TemplateResult {
  return button(
    application === undefined ? ACTION_NAMES.openApp : `Open ${application}`,
    () => send({ type: 'milestone', act: 'openApp' }),
    'second',
  );
}

/** The bar stays in sight, so it looks like the end of the page. This link leads to what follows it. */
function helpLink(): TemplateResult {
  const showHelp = (): void => {
    const first = document.querySelector<HTMLElement>('.check-bar ~ details > summary');
    first?.scrollIntoView({ block: 'center' });
    first?.focus();
  };
  return button('Hints', showHelp, 'link');
}

export function checkSummary({ result, isStale, problem }: CheckState): string {
  if (problem !== '') return problem;
  if (result === undefined) return 'The check uses an empty cluster.';
  if (isStale) return 'Your files have changed since the last check.';
  if (result.hasPassed) return 'Your files meet every requirement.';
  const count = (wanted: RequirementResult['status']): number =>
    result.requirements.filter(({ status }) => status === wanted).length;
  return `Last check: ${count('met')} met, ${count('failed')} failed${count('untried') === 0 ? '' : `, ${count('untried')} not tried`}.`;
}

export function assumptions(result: MilestoneResult | undefined): Part {
  const sentences = (result?.assumptions ?? []).map((sentence) => html`<li>${sentence}</li>`);
  return sentences.length === 0 ? nothing : fold('What the check assumes', html`<ul class="review">${sentences}</ul>`);
}
