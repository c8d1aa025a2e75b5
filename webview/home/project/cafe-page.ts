// The café's first screen: the finished café, what's behind it, the lessons to know first, and the milestones. Nothing
// is locked.
import { html, nothing, type TemplateResult } from 'lit';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import {
  type PathState,
  pathState,
  type StepState,
  stepStates,
} from '../../../lab-cluster/features/paths/path-state.ts';
import type { Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import { harmlessPage } from '../../elements/harmless-page.ts';
import { goalSketch } from '../../lesson/milestone/goal-sketch.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { pathProgress } from '../steps/words.ts';
import showcase from './cafe-showcase.json' with { type: 'json' };
import styles from './cafe-page.css' with { type: 'text' };

const LESSONS_FIRST = ['lesson/first-pod', 'lesson/deployments', 'lesson/services', 'lesson/configmaps-and-secrets'];

/** A teacher's course may have only a part of the café, or a project of its own. */
export function isCafe({ state: { course, memory } }: HomeContext, path: Path): boolean {
  const ids = pathState(course, memory, path).steps.map(({ step }) => step.id);
  return ids[0] === 'lesson/cafe-pod' && ids.at(-1) === 'lesson/cafe-opening-day';
}

export function cafePage(context: HomeContext, path: Path, pathSwitch: unknown): TemplateResult {
  const progress = pathState(context.state.course, context.state.memory, path);
  return html`<div class="cafe">
    <div class="cafe-words">${introduction(context, progress)}${lessonsFirst(context)}</div>
    <section class="box cafe-window" aria-label="The finished café">
      <p class="row cafe-bar">${icon('globe')}<code class="grow">${showcase.host}</code><span class="muted">What your customers will see</span></p>
      <div class="cafe-view"><iframe inert sandbox="" title="The finished café" .srcdoc=${harmlessPage(showcase.page)}></iframe></div>
    </section>
    <section class="box cafe-window" aria-label="What you’ll build behind it">
      <p class="row cafe-bar">${icon('layers')}What you’ll build behind it</p>
      <div class="dots cafe-diagram">${goalSketch(showcase.diagram as Diagram, 'down')}
        <p class="smaller"><b>web</b> shows the menu, <b>api</b> takes the orders, and <b>store</b> remembers them.</p></div>
    </section>
    <section class="cafe-milestones"><div class="row section-head"><h2 class="grow">${progress.steps.length} milestones</h2>${pathSwitch}</div>
      <ol>${progress.steps.map((state, index) => milestoneCard(context, state, index + 1, state === progress.next))}</ol></section>
  </div>`;
}

function introduction({ href }: HomeContext, progress: PathState): TemplateResult {
  const { steps, done, minutes } = progress;
  const isReturning = done > 0 || steps.some(({ isBegun }) => isBegun);
  const next = progress.next ?? steps.at(-1);
  const onwards = progress.next === undefined ? 'Go back to' : 'Continue with';
  return html`<div><p class="muted smaller">A project · ${isReturning ? pathProgress(progress) : `about ${Math.round(minutes / 60)} hours, at your own pace`}</p>
    <h1>Open your own café</h1>
    <p class="cafe-lead">We’ve written the programs, and you’ll get them running. You’ll start with one pod and end up with a café that can handle a lunchtime rush. You write every manifest, and the folder is yours to keep.</p>
    ${next && html`<a class="button large" href=${href({ page: 'step', step: next.step.id })}>${icon('play')}${isReturning ? onwards : 'Start'} milestone ${steps.indexOf(next) + 1}</a>`}</div>`;
}

function lessonsFirst({ state: { course, memory }, href }: HomeContext): TemplateResult | typeof nothing {
  const states = stepStates(course, memory);
  const lessons = LESSONS_FIRST.flatMap((id) => states.get(id) ?? []);
  if (lessons.length === 0) return nothing;
  const done = lessons.filter(({ status }) => status === 'done').length;
  const chip = ({ step, status, minutes }: StepState): TemplateResult =>
    html`<a class="cafe-chip is-${status}" href=${href({ page: 'step', step: step.id })}>${
      status === 'done'
        ? html`${icon('check', 'ok')}<span class="screen-reader">Done: </span>${step.title}`
        : html`${icon('lesson')}${step.title} · ${minutes} min`
    }</a>`;
  return html`<div class="smaller"><h2>What you should know first</h2>
    <p class="muted">${done === 0 ? 'If any of this is new to you, start with its lesson.' : `You’ve done ${done} of these ${lessons.length} lessons.`}</p>
    <p class="cafe-chips">${lessons.map(chip)}</p>
    <p class="muted">Later on you’ll also use volumes, Gateways, NetworkPolicies, probes and Kustomize. We’ll point you to each lesson when you get there.</p></div>`;
}

function milestoneCard(
  { href }: HomeContext,
  { step, status, minutes }: StepState,
  number: number,
  isNext: boolean,
): TemplateResult {
  const mark = status === 'done' ? html`${icon('check', 'ok')}<span class="screen-reader">Done: </span>` : number;
  return html`<li><a class="cafe-milestone" aria-current=${isNext ? 'step' : nothing} href=${href({ page: 'step', step: step.id })}>
    <span class="cafe-number">${mark}</span><span><b>${step.title}</b><p>${step.summary}</p><small>${minutes} min</small></span></a></li>`;
}

addStyles(styles);
