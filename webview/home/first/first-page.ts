// Home for a learner who has tried no task yet: one button, a running cluster, and the paths.
import './small-cluster-element.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { findStep } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path, Step } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { type HomeIcon, icon } from '../frame/icons.ts';
import { pasteBox } from '../paste/paste-box.ts';
import { pathCard } from '../steps/path-cards.ts';
import { ownPath, shownPaths } from '../steps/shown-paths.ts';
import { stepCard } from '../steps/step-card.ts';
import { courseSize, kindTitle } from '../steps/words.ts';
import styles from './first-page.css' with { type: 'text' };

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
        ${pasteBox(context)}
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

addStyles(styles);
