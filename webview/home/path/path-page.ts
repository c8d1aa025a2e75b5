// The page of a path: its stages, and the map of one of them.
import { html, nothing, type TemplateResult } from 'lit';
import { stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import { askLink } from '../ask/ask-page.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { cafePage, isCafe } from '../project/cafe-page.ts';
import type { Route } from '../routes.ts';
import { ownPath, shownPaths } from '../steps/shown-paths.ts';
import { pathProgress } from '../steps/words.ts';
import { stageList } from './stage-list.ts';
import { stageMap } from './stage-map.ts';
import styles from './path-page.css' with { type: 'text' };

type PathRoute = Extract<Route, { page: 'paths' }>;

/** Each navigation makes a new route. */
let shownRoute: PathRoute | undefined;

export function pathPage(context: HomeContext, route: PathRoute): TemplateResult {
  const { course, memory } = context.state;
  if (route !== shownRoute) {
    shownRoute = route;
    queueMicrotask(revealPlace);
  }
  const named = shownPaths(course).find(({ name }) => name === route.path);
  const path = named ?? ownPath(context.state);
  if (path === undefined) return html`<h1>Paths</h1><p class="muted">This course has no lessons.</p>`;
  if (isCafe(context, path)) return cafePage(context, path, pathSwitch(context, path));
  const progress = pathState(course, memory, path);
  const number =
    named !== undefined && route.stage !== undefined && route.stage <= path.stages.length
      ? route.stage
      : progress.stage + 1;
  const stage = path.stages[number - 1];
  const inStage = stepsIn(stage === undefined ? [] : [stage]);
  const next = [progress.next, ...progress.steps].find(
    (state) => state?.status === 'open' && inStage.includes(state.step.id),
  );
  const hasStages = path.stages.length > 1 || path.exam !== undefined;
  return html`
    ${route.path === undefined || named ? nothing : html`<p class="home-notice">${icon('warning')}This course has no path “${route.path}”.</p>`}
    <div class="row page-head path-head">
      <div class="grow">
        <h1>${path.title} ${stage && hasStages ? html`<span class="muted">/ ${stage.title}</span>` : nothing}</h1>
        <p class="muted smaller">${pathProgress(progress)}</p>
      </div>
      ${pathSwitch(context, path)}${askLink(context)}
    </div>
    <div class="path-columns ${hasStages ? 'has-stages' : ''}">
      ${hasStages ? stageList(context, path, progress, stage && number) : nothing}
      <div class="box dots">
        ${stage && stageMap(context, path, stage, next?.step.id)}
      </div>
    </div>`;
}

function pathSwitch({ state, href }: HomeContext, shown: Path): TemplateResult | typeof nothing {
  const links = shownPaths(state.course).map(
    ({ name, label }) =>
      html`<a href=${href({ page: 'paths', path: name })} aria-current=${name === shown.name ? 'page' : nothing}>${label}</a>`,
  );
  return links.length < 2 ? nothing : html`<nav class="switch" aria-label="Paths">${links}</nav>`;
}

/** The blue button must be visible on arrival. */
function revealPlace(): void {
  const stage = document.querySelector<HTMLElement>('.stage-list [aria-current]');
  stage?.parentElement?.scrollTo(stage.offsetLeft - 32, 0);
  document.querySelector('.step-card.is-next')?.scrollIntoView({ block: 'nearest' });
}

addStyles(styles);
