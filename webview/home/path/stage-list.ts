// The stages of a path, each with a small cell for every step. An exam path ends with its mock exam.
import { html, nothing, type TemplateResult } from 'lit';
import type { ExamName } from '../../../lab-cluster/features/exam/curricula.ts';
import { EXAM_MINUTES } from '../../../lab-cluster/features/exam/sitting.ts';
import type { Path } from '../../../lab-cluster/features/paths/course-types.ts';
import type { PathState, StepState } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { stageMark, type StageState, stageStates } from '../steps/stage-mark.ts';
import styles from './stage-list.css' with { type: 'text' };

/** `shown`: the number of the stage on the map. */
export function stageList(
  context: HomeContext,
  path: Path,
  progress: PathState,
  shown: number | undefined,
): TemplateResult {
  const cell = (state: StepState): TemplateResult =>
    state.status === 'missed'
      ? icon('cross')
      : html`<i class="is-${state.step.kind} is-${state === progress.next ? 'next' : state.status}"></i>`;
  const link = (stage: StageState): TemplateResult => {
    const { title, number, steps } = stage;
    const count = (wanted: StepState['status']): number => steps.filter(({ status }) => status === wanted).length;
    const label = `${count('done')} of ${steps.length} done${count('missed') === 0 ? '' : `, ${count('missed')} missed`}`;
    return html`<a href=${context.href({ page: 'paths', path: path.name, stage: number })} aria-current=${number === shown ? 'step' : nothing}>
      ${stageMark(stage)}
      <span class="grow">
        <span class="row"><span class="grow name">${title}</span><small class="number">${steps.reduce((sum, { minutes }) => sum + minutes, 0)} min</small></span>
        <span class="cells" role="img" aria-label=${label}>${steps.map(cell)}</span>
      </span>
    </a>`;
  };
  return html`<nav class="stage-list" aria-label="Stages">${stageStates(path, progress).map(link)}${path.exam && mockExam(context, path.exam)}</nav>`;
}

function mockExam({ state, send }: HomeContext, exam: ExamName): TemplateResult {
  const last = state.memory.attempts.findLast((attempt) => attempt.exam?.name === exam)?.exam;
  return html`<button @click=${() => send({ type: 'exam', exam })}>
    <span class="stage-mark">${icon('flag')}</span>
    <span class="grow">
      <span class="row"><span class="grow name">Mock exam</span><small class="number">${EXAM_MINUTES} min</small></span>
      <small>${last === undefined ? 'Open at any time' : `Last time ${last.percent} %`}</small>
    </span>
  </button>`;
}

addStyles(styles);
