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

addStyles(`
main:has(>.cafe){max-width:1350px;padding-top:20px}
.cafe{display:grid;grid-template-columns:minmax(0,1fr);gap:14px 16px}
.cafe h1{margin:2px 0 10px;font-size:clamp(28px,2.8vw,38px);line-height:1.2;letter-spacing:-1px}
.cafe-words{display:flex;flex-direction:column;justify-content:space-between;gap:16px;padding-right:16px}
.cafe-lead{margin-bottom:16px;font-size:15px;line-height:23px}
.cafe-chips{display:flex;flex-wrap:wrap;gap:6px;margin:8px 0}
.cafe-chip{display:flex;align-items:center;gap:6px;min-height:28px;padding:0 11px 0 8px;border:1px solid var(--quiet);border-radius:14px;color:var(--acct)}
.cafe-chip.is-done{border-color:var(--bd);background:var(--tint2);color:var(--fg)}
.cafe-chip:hover,.cafe-milestone:hover b{text-decoration:underline}
.cafe-window{display:flex;flex-direction:column;min-height:446px;box-shadow:var(--sh)}
.cafe-bar{flex:none;gap:8px;height:36px;padding:0 12px;border-bottom:1px solid var(--line);background:var(--tint);font-size:13px}
.cafe-view{position:relative;flex:1;overflow:clip}
.cafe-view iframe{position:absolute;width:133.4%;height:133.4%;border:0;scale:.75;transform-origin:0 0}
.cafe-diagram{display:flex;flex-direction:column;flex:1;justify-content:space-between;gap:10px;padding:14px 16px 12px}
.cafe-milestones{grid-column:1/-1}
.cafe-milestones .section-head{align-items:center;margin-bottom:8px}
.cafe-milestones ol{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(230px,100%),1fr));gap:10px;margin:0;padding:0;list-style:none}
.cafe-milestone{display:flex;gap:8px;height:100%;padding:9px 6px 7px 10px;border:1px solid var(--line);border-radius:10px;font-size:13px;line-height:18px}
.cafe-milestone[aria-current]{border-color:var(--acct);background:var(--acc0);box-shadow:inset 0 0 0 1px var(--acct)}
.cafe-milestone[aria-current] small{color:var(--fg)}
.cafe-number{display:grid;place-items:center;flex:none;width:22px;height:22px;border:1.5px solid var(--quiet);border-radius:50%;font-size:12px;font-weight:600}
[aria-current]>.cafe-number{border-color:var(--acct);background:var(--vscode-button-background);color:var(--vscode-button-foreground)}
@media(min-width:761px){.cafe{grid-template-columns:minmax(0,1fr) 384px}.cafe-words{grid-column:1/-1}}
@media(min-width:1101px){.cafe{grid-template-columns:minmax(0,400fr) minmax(0,470fr) 384px}.cafe-words{grid-column:auto}}
@media(min-width:1101px) and (max-height:700px){
.top-bar:has(~main>.cafe) a{line-height:35px}
main:has(>.cafe){--air:clamp(0px,(100vh - 604px)/16,5px);padding:calc(8px + 2*var(--air)) 20px 4px}
.cafe{grid-template-columns:minmax(0,452fr) minmax(314px,314fr) 384px;row-gap:calc(6px + 2*var(--air))}
.cafe .button{height:36px}
.cafe h1{margin:0 0 6px;font-size:30px}
.cafe-lead{margin-bottom:10px;font-size:14px;line-height:20px}
.cafe-words{gap:8px;padding-right:0}
.cafe-window{min-height:0}
.cafe-bar{gap:6px;height:30px;padding:0 8px;font-size:12px}
.cafe-view iframe{width:160%;height:160%;scale:.625}
.cafe .sketch-tier{grid-template-columns:92px 18px 108px minmax(0,1fr);height:50px}
.cafe .sketch-tiles{position:absolute;top:3px;right:6px}
.cafe .sketch-workload small{margin-top:3px}
.cafe-diagram{gap:calc(6px + 2*var(--air));padding:calc(8px + var(--air)) 16px calc(6px + var(--air))}
.cafe-milestones .section-head{margin-bottom:calc(2px + var(--air))}
.cafe-milestones ol{grid-template-columns:repeat(5,1fr);gap:calc(6px + var(--air))}
.cafe-milestone{gap:5px;padding:calc(3px + var(--air)) 2px calc(3px + var(--air)) calc(4px + var(--air));line-height:17px}
.cafe-milestone p{display:inline;margin-right:6px}
.cafe-milestone b{display:block}
.cafe-milestone small{display:inline-block}
}
`);
