// Home for a learner who has tried no task yet: one button, a running cluster, and the paths.
import './small-cluster-element.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { findStep } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path, Step } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { type HomeIcon, icon } from '../frame/icons.ts';
import { pathCard } from '../steps/path-cards.ts';
import { ownPath, shownPaths } from '../steps/shown-paths.ts';
import { stepCard } from '../steps/step-card.ts';
import { courseSize, kindTitle } from '../steps/words.ts';

/** It gets a large card, like a project and the path of the main button. */
const BUILD_PATH = 'build';

export function firstPage(context: HomeContext): TemplateResult {
  const { state, href, send } = context;
  const paths = shownPaths(state.course);
  const project = paths.find(
    (path) => path.name !== ownPath(state)?.name && firstStep(context, path)?.project !== undefined,
  );
  const largeNames = project === undefined ? [] : [ownPath(state)?.name, BUILD_PATH, project.name];
  const large = paths.filter(({ name }) => largeNames.includes(name));
  const small = paths.filter((path) => !large.includes(path));
  return html`<div class="first-page">
    <section class="hero">
      <div>
        <h1>See what Kubernetes <br>does, and why.</h1>
        <p class="lead">Type a command, and watch what Kubernetes does with it, step by step.
          <span class="no-phone">It all runs in ${state.host === 'vscode' ? 'your editor' : 'this tab'}.</span></p>
        ${startButton(context)}
      </div>
      <kl-small-cluster .answer=${state.smallCluster} .send=${send}></kl-small-cluster>
    </section>
    <div class="row section-head">
      <h2 class="grow">${paths.length > 1 ? 'Or choose a path' : 'Or choose a step'}</h2>
      <a class="link smaller" href=${href({ page: 'ask' })}>Ask a question<span class="no-phone">, or search ${courseSize(state.course)}</span></a>
    </div>
    <div class="all-choices">
      ${project && html`<div class="choices are-large">${large.map((path) => pathCard(context, path))}</div>`}
      <div class="choices ${small.length > 4 ? 'has-many' : ''} ${project ? 'are-small' : ''}">
        ${project ? small.map((path) => pathCard(context, path)) : choices(context, paths)}</div>
    </div>
    <div class="other-places">
      ${place(href({ page: 'playground' }), 'terminal', 'Playground', 'Try out your own manifests.')}
      ${place(href({ page: 'teach' }), 'board', 'Teach', 'Set and grade homework.')}
      ${place(href({ page: 'manual' }), 'lesson', 'Manual', 'Guides, reference and search.')}
    </div>
    <small>Did you start on another computer? <button class="link" @click=${() => send({ type: 'importProgress' })}>Load your progress</button></small>
  </div>`;
}

function firstStep({ state }: HomeContext, { stages }: Path): Step | undefined {
  return findStep(state.course, stages[0]?.rows[0]?.lesson);
}

/** A teacher's course may have only one path. Its first steps then stand beside it. */
function choices(context: HomeContext, paths: readonly Path[]): readonly TemplateResult[] {
  const { course, memory } = context.state;
  const steps = paths.length === 1 ? paths.flatMap((path) => pathState(course, memory, path).steps.slice(0, 3)) : [];
  return [
    ...steps.map((step) => stepCard(context, step, { showsKind: true })),
    ...paths.map((path) => pathCard(context, path)),
  ];
}

function startButton({ state, href }: HomeContext): TemplateResult | typeof nothing {
  const path = ownPath(state);
  const step = path && pathState(state.course, state.memory, path).next?.step;
  if (step === undefined) return nothing;
  return html`<div class="row start">
    <a class="button large" href=${href({ page: 'step', step: step.id })}>${icon('play')}Start ${kindTitle(step).toLowerCase()} 1</a>
    <span class="muted">${step.title} · ${step.minutes} min</span>
  </div>`;
}

function place(link: string, shape: HomeIcon, title: string, sentence: string): TemplateResult {
  return html`<a class="box row" href=${link}>
    ${icon(shape)}<b>${title}</b><span class="muted wide-only ellipsis">${sentence}</span><span class="grow"></span>${icon('right')}
  </a>`;
}

addStyles(`
.hero{display:grid;grid-template-columns:repeat(2,minmax(0,1fr));gap:16px;align-items:center;margin:16px 0 36px}
.hero h1{font-size:44px;line-height:50px;letter-spacing:-1.4px}
.hero .lead{font-size:17px;line-height:26px;margin:16px 0 28px;max-width:430px;color:var(--mute)}
.hero .start{gap:8px 16px;flex-wrap:wrap;white-space:normal}
.first-page .choices{display:grid;grid-template-columns:repeat(auto-fit,minmax(22%,1fr));gap:16px}
.first-page .has-many{grid-template-columns:repeat(3,1fr)}
@media(min-width:1101px){
  .are-large{margin-bottom:12px}
  .are-large .path-card{grid-template:auto 1fr auto/auto minmax(0,1fr);gap:0 12px;padding:10px 14px}
  .are-large .path-card h3{font-size:16px}
  .are-large .path-card .tile{grid-row:1/4;width:40px;height:40px}
  .are-large .path-card :is(p,small){grid-column:2;margin:0;line-height:18px}
  .are-large .path-card p{font-size:13px}
  .all-choices:has(.are-small)+.other-places{margin-top:12px}
  .are-small .tile{grid-row:1/3}
  .are-small .path-card small{grid-area:1/3;margin:0;align-self:center}
  .are-small .path-card{grid-template:auto auto/auto minmax(0,1fr) auto;gap:0 14px;padding:8px 16px}
  .are-small .path-card p{grid-area:2/2/3/4;font-size:13px;color:var(--mute)}
  .are-small .wide-only{display:none}}
.first-page>small{margin-top:12px}
.other-places{display:grid;grid-template-columns:repeat(3,minmax(0,1fr));gap:16px;margin-top:16px}
.other-places a{height:52px;padding:0 14px 0 18px;border-radius:10px;gap:8px}
.other-places a:hover{background:var(--tint)}
.other-places .icon:first-child{margin-right:7px}
@media(max-height:740px){.hero{margin:8px 0 28px}}
@media(max-height:700px){.hero{margin:0 0 18px}}
@media(max-width:1100px){
  .all-choices{display:grid;grid-template-columns:repeat(auto-fit,minmax(40%,1fr));gap:8px 16px}
  .first-page .choices{display:contents}
  .hero{grid-template-columns:minmax(0,3fr) minmax(0,4fr)}
  .hero h1{font-size:34px;line-height:40px}}
@media(max-width:760px){
  .hero,.all-choices{grid-template-columns:minmax(0,1fr);gap:8px}
  .hero{margin:0 0 18px;gap:0}
  .hero>div{display:contents}
  .hero h1{font-size:28px;line-height:33px;letter-spacing:-.8px}
  .hero .lead{font-size:15px;line-height:22px;margin:8px 0 14px}
  .hero .start{order:2;flex-direction:column;gap:6px;margin-top:14px;font-size:13px}
  .hero .button{width:100%}
  .other-places{grid-template-columns:repeat(3,auto);gap:8px;margin-top:8px}
  .other-places :is(.grow,.icon:last-child){display:none}
  .other-places a{height:44px;padding:0 6px;gap:0;justify-content:center}}
@media(max-width:760px) and (max-height:500px){.hero .start{order:0;margin:0 0 14px}}
`);
