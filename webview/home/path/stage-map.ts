// The map of one stage: a row for each lesson, with its drill and its exam task.
import { html, nothing, type TemplateResult } from 'lit';
import { STEP_KINDS, stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path, Stage, StepKind } from '../../../lab-cluster/features/paths/course-types.ts';
import { type StepState, stepStates } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { stepCard, stepGrid } from '../steps/step-card.ts';
import { KIND_TITLES } from '../steps/words.ts';

const PURPOSES: Readonly<Record<StepKind, string>> = { lesson: 'learn it', drill: 'find a fault', task: 'do it alone' };

/** The lesson whose further practice is shown. */
let unfolded: string | undefined;

/** `next`: the id of the step with the button. */
export function stageMap(context: HomeContext, path: Path, { rows }: Stage, next: string | undefined): TemplateResult {
  const states = stepStates(context.state.course, context.state.memory, path);
  const { exam } = path;
  const hasTasks = exam !== undefined || rows.some(({ task }) => task !== undefined);
  const listed = new Set(stepsIn(path.stages));
  const further = [...states.values()].filter(
    ({ step }) => !listed.has(step.id) && exam !== undefined && exam in step.domains,
  );
  const rowOf = (row: Stage['rows'][number]): TemplateResult => {
    const steps = STEP_KINDS.flatMap((kind) => states.get(row[kind] ?? '') ?? []);
    const more = further.filter(({ step }) => row.lesson !== undefined && step.lesson === row.lesson);
    const cards = steps.map((state, index) => {
      const options = { isNext: state.step.id === next, showsSummary: !hasTasks && state.step.kind === 'lesson' };
      return html`${wire(steps[index - 1], state)}${stepCard(context, state, options)}`;
    });
    return html`<li class="map-row sky ${steps[0]?.status === 'done' ? 'is-passed' : ''}">${cards}${morePractice(context, steps[0], more)}</li>`;
  };
  const columns = STEP_KINDS.filter((kind) => rows.some((row) => kind in row));
  const isProject = rows.every(({ lesson = '' }) => states.get(lesson)?.step.project !== undefined);
  const columnTitle = (kind: StepKind): TemplateResult => {
    const [title, purpose] =
      isProject && kind === 'lesson' ? ['Milestone', 'build it yourself'] : [KIND_TITLES[kind], PURPOSES[kind]];
    return html`<span class="is-${kind}"><b>${title}</b> <span class="muted">${purpose}</span></span>`;
  };
  return html`<div class="stage-map ${hasTasks ? '' : 'is-short'}" data-path=${context.state.course.paths.includes(path) ? path.name : nothing}>
    <div class="map-row column-titles no-phone">
      ${columns.map(columnTitle)}
    </div>
    <ol>${rows.map(rowOf)}</ol>
  </div>`;
}

function wire(from: StepState | undefined, to: StepState): TemplateResult | typeof nothing {
  if (from === undefined) return nothing;
  const columnOf = ({ step }: StepState): number => 2 * STEP_KINDS.indexOf(step.kind) + 1;
  return html`<span class="wire no-phone ${to.status === 'open' ? 'dashed' : ''}" .style=${`grid-column:${columnOf(from) + 1}/${columnOf(to)}`}></span>`;
}

function morePractice(
  context: HomeContext,
  lesson: StepState | undefined,
  more: readonly StepState[],
): TemplateResult | typeof nothing {
  if (lesson === undefined || more.length === 0) return nothing;
  const isOpen = unfolded === lesson.step.id;
  const toggle = (): void => {
    unfolded = isOpen ? undefined : lesson.step.id;
    context.redraw();
  };
  return html`<button class="link" aria-expanded=${isOpen} @click=${toggle}>
      ${isOpen ? 'Fewer' : `${more.length} more`}<span class="screen-reader"> for ${lesson.step.title}</span>
    </button>${isOpen ? stepGrid(context, more) : nothing}`;
}

addStyles(`
.stage-map ol{margin:0;padding:0;list-style:none}
.map-row{position:relative;display:grid;grid-template-columns:minmax(0,1.08fr) 24px minmax(0,.94fr) 24px minmax(0,1.1fr) 58px;align-items:center;padding-bottom:18px}
.is-short .map-row{grid-template-columns:minmax(0,1fr) 24px 250px}
.is-short:not(:has(.is-drill)) .map-row{grid-template-columns:minmax(0,1fr)}
.map-row>.is-drill{grid-column:3}
.map-row>.is-task{grid-column:5}
.map-row .wire{--k:var(--quiet)}
.map-row>.link{grid-column:6;min-height:24px;font-size:12px;text-align:right;white-space:nowrap}
.map-row>.step-grid{grid-column:1/6;margin:14px 0 6px 52px;--card:220px}
li.map-row:not(:last-child)::before{content:"";position:absolute;left:26px;top:30px;bottom:-30px;border-left:1.5px dashed var(--quiet)}
li.map-row.is-passed:not(:last-child)::before{border-left:2px solid var(--k)}
.column-titles{padding-bottom:14px;font-size:13px}
.column-titles b{margin-right:3px}
@media(max-width:760px){
  .map-row{display:flex;flex-direction:column;align-items:stretch;gap:8px}
  .map-row>:is(.is-drill,.is-task,.step-grid){margin:0 0 0 44px}}
`);
