// The page of a path: its stages, the map of one of them, and the search of the whole course.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import { pathState, stepStates } from '../../../lab-cluster/features/paths/path-state.ts';
import { counted } from '../../lesson/protocol.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import type { Route } from '../routes.ts';
import { ownPath, shownPaths } from '../steps/shown-paths.ts';
import { stepGrid } from '../steps/step-card.ts';
import { pathProgress } from '../steps/words.ts';
import { searchSteps } from './search.ts';
import { stageList } from './stage-list.ts';
import { stageMap } from './stage-map.ts';

type PathRoute = Extract<Route, { page: 'paths' }>;

let query = '';
/** Each navigation makes a new route, and ends the search. */
let shownRoute: PathRoute | undefined;

export function pathPage(context: HomeContext, route: PathRoute): TemplateResult {
  const { course, memory } = context.state;
  if (route !== shownRoute) {
    [shownRoute, query] = [route, ''];
    queueMicrotask(revealPlace);
  }
  const named = shownPaths(course).find(({ name }) => name === route.path);
  const path = named ?? ownPath(context.state);
  if (path === undefined) return html`<h1>Paths</h1><p class="muted">This course has no lessons.</p>`;
  const progress = pathState(course, memory, path);
  const number = named !== undefined && route.stage !== undefined && route.stage <= path.stages.length ? route.stage : progress.stage + 1;
  const stage = query.trim() === '' ? path.stages[number - 1] : undefined;
  const inStage = stepsIn(stage === undefined ? [] : [stage]);
  const next = [progress.next, ...progress.steps].find((state) => state?.status === 'open' && inStage.includes(state.step.id));
  const hasStages = path.stages.length > 1 || path.exam !== undefined;
  const states = stepStates(course, memory);
  const found = stage === undefined ? searchSteps(course, query).flatMap(({ id }) => states.get(id) ?? []) : undefined;
  return html`
    ${route.path === undefined || named ? nothing : html`<p class="home-notice">${icon('warning')}This course has no path “${route.path}”.</p>`}
    <div class="row page-head path-head">
      <div class="grow">
        <h1>${path.title} ${stage && hasStages ? html`<span class="muted">/ ${stage.title}</span>` : nothing}</h1>
        <p class="muted smaller">${pathProgress(progress)}</p>
      </div>
      ${pathSwitch(context, path)}${searchField(context)}
    </div>
    <div class="path-columns ${hasStages ? 'has-stages' : ''}">
      ${hasStages ? stageList(context, path, progress, stage && number) : nothing}
      <div class="box dots">
        <div role="status">${found && html`<h2>${foundText(found.length)}</h2>`}</div>
        ${stage === undefined ? stepGrid(context, found ?? []) : stageMap(context, path, stage, next?.step.id)}
      </div>
    </div>`;
}

export function openSearch({ open }: HomeContext): void {
  open({ page: 'paths' });
  document.querySelector<HTMLElement>('.path-head input')?.focus();
}

function foundText(count: number): string {
  return count === 0 ? 'Nothing found. Try a kind, such as Ingress.' : `${counted(count, 'step')} in the whole course`;
}

function pathSwitch({ state, href }: HomeContext, shown: Path): TemplateResult | typeof nothing {
  const links = shownPaths(state.course).map(
    ({ name, label }) =>
      html`<a href=${href({ page: 'paths', path: name })} aria-current=${name === shown.name ? 'page' : nothing}>${label}</a>`,
  );
  return links.length < 2 ? nothing : html`<nav class="switch" aria-label="Paths">${links}</nav>`;
}

function searchField({ redraw }: HomeContext): TemplateResult {
  const search = (text: string): void => {
    query = text;
    redraw();
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') search('');
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    document.querySelector<HTMLElement>('.step-card')?.focus();
  };
  return html`<div role="search" class="field row">${icon('search')}
    <input type="search" aria-label="Search the course" placeholder="Search lessons, drills and exam tasks" maxlength="200" .value=${live(query)}
      @input=${(event: InputEvent) => search((event.target as HTMLInputElement).value)} @keydown=${onKey}>
  </div>`;
}

/** The blue button must be visible on arrival. */
function revealPlace(): void {
  const stage = document.querySelector<HTMLElement>('.stage-list [aria-current]');
  stage?.parentElement?.scrollTo(stage.offsetLeft - 32, 0);
  document.querySelector('.step-card.is-next')?.scrollIntoView({ block: 'nearest' });
}

addStyles(`
.path-head h1 span{font-weight:400}
.path-columns{display:grid;grid-template-columns:minmax(0,1fr);gap:20px}
.path-columns>.box{padding:16px 20px 0 24px}
.path-columns>.box>.step-grid{margin:14px 0 20px}
@media(min-width:1101px){.path-columns.has-stages{grid-template-columns:256px minmax(0,1fr)}}
@media(max-width:760px){.path-columns{gap:12px}.path-columns>.box{padding:14px 12px 0}.path-head .switch{width:100%}}
`);
