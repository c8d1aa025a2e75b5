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

addStyles(`
.stage-list{position:relative;display:flex;flex-direction:column}
.stage-list>*{position:relative;display:flex;align-items:start;gap:12px;min-height:54px;padding:8px 10px;border-radius:10px;font-size:13px;outline-offset:-2px}
.stage-list>:hover{background:var(--tint)}
.stage-list>[aria-current]{background:var(--tint2);box-shadow:inset 0 0 0 1px var(--bd)}
.stage-list .name{white-space:normal}
.stage-list>[aria-current] .name{font-weight:600;color:var(--hi)}
.stage-list>:not(:last-child)::after{content:"";position:absolute;z-index:1;left:20px;top:34px;bottom:-4px;border-left:1.5px solid var(--quiet)}
.stage-list .cells{display:flex;gap:3px;flex-wrap:wrap;margin-top:5px}
.stage-list .cells>*{width:8px;height:8px;flex:none}
.stage-list .cells .icon{scale:1.8;stroke-width:2;color:var(--bad)}
.stage-list i{border-radius:2.5px;box-shadow:inset 0 0 0 1px var(--quiet)}
.stage-list i.is-done{background:var(--c);box-shadow:inset 0 0 0 1px var(--k)}
.stage-list i.is-next{box-shadow:inset 0 0 0 2px var(--k)}
@media(max-width:1100px){
  .stage-list{flex-direction:row;overflow:auto;scrollbar-width:thin}
  .stage-list>*{flex:none;max-width:256px}
  .stage-list>::after{display:none}}
`);
