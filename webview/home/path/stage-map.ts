// The map of one stage: a row for each lesson, with its drill and its exam task.
import { html, nothing, type TemplateResult } from 'lit';
import { STEP_KINDS, stepsIn } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Path, Stage, StepKind } from '../../../lab-cluster/features/paths/course-types.ts';
import { type StepState, stepStates } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { stepCard, stepGrid } from '../steps/step-card.ts';
import { KIND_TITLES } from '../steps/words.ts';
import styles from './stage-map.css' with { type: 'text' };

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

addStyles(styles);
