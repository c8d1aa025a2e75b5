// The table of a class: a row for each file, and a mark for each goal.
import { html, nothing, type TemplateResult } from 'lit';
import {
  type ClassTable,
  isComplete,
  isPassed,
  scoreText,
  taskIn,
  taskNumber,
} from '../../../lab-cluster/features/hand-in/class/class-table.ts';
import type { ClassRow, TaskGrade } from '../../../lab-cluster/features/hand-in/class/class-types.ts';
import { platformSender } from '../../../lab-cluster/features/hand-in/class/sender.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { goalMark, withCode } from './goal-mark.ts';

interface TableOptions {
  /** The ids of the rows to show. Default: all. */
  readonly only: readonly number[] | undefined;
  readonly hidesNames: boolean;
}

export function marksTable(
  context: HomeContext,
  table: ClassTable,
  { only, hidesNames }: TableOptions,
): TemplateResult {
  const { columns, graded } = table;
  const rows = (hidesNames ? withoutNames(table.rows) : table.rows).filter(({ id }) => only?.includes(id) ?? true);
  const head = ({ title, isOptional }: TaskGrade, column: number): TemplateResult =>
    html`<th scope="col" class=${heat(table, column)} title=${title}>${isOptional ? 'Optional' : `Task ${taskNumber(table, column)}`}<b class="task-title">${withCode(title)}</b></th>`;
  const passed = (task: TaskGrade, column: number): TemplateResult =>
    html`<td class=${heat(table, column)}><b>${table.rows.filter((row) => isPassed(taskIn(row, task))).length}</b></td>`;
  return html`<div class="box marks" tabindex="0" role="region" aria-label="Marks"><table>
    <thead><tr><th scope="col"><b>Name</b></th><th scope="col" class="right"><b>${table.unit}</b></th>${columns.map(head)}
      <th scope="col" class="right"><b>Hints</b></th><th scope="col"><span class="screen-reader">Cluster</span></th></tr></thead>
    <tbody>${rows.map((row) => rowOf(context, table, row))}</tbody>
    <tfoot><tr><td colspan="2">Passed, of ${graded}</td>${columns.map(passed)}<td colspan="2" class="right">${table.unverified > 0 ? '? claimed, ' : ''}– not tried</td></tr></tfoot>
  </table></div>`;
}

function rowOf({ send }: HomeContext, table: ClassTable, row: ClassRow): TemplateResult {
  const { id, name, file, grade, hints, problem } = row;
  const sender = platformSender(file)?.name;
  const shown = sender !== undefined && name === file ? file.replace(/.*\//, '') : name;
  const from = sender === undefined || sender === name ? nothing : html`<small class="muted"> from ${sender}</small>`;
  const head = html`<th scope="row" title=${file}><bdi>${shown}${from}</bdi></th>`;
  const remark = (text: unknown): TemplateResult =>
    html`<td class="remark" colspan=${table.columns.length + 3}>${text}</td>`;
  if (grade === undefined)
    return html`<tr>${head}${remark(problem === undefined ? 'Grading…' : [icon('warning'), problem])}</tr>`;
  const open = (task?: string): void => send({ type: 'teach', action: 'openCluster', row: id, task });
  const cell = (column: TaskGrade, index: number): TemplateResult => {
    const task = taskIn(row, column);
    const marks = task?.goals.map(goalMark);
    // Each task of an exam has its own cluster.
    const hasCluster = table.unit === 'Percent' && task?.place !== undefined;
    const content = hasCluster
      ? html`<button class="row" @click=${() => open(task.key)}><span class="screen-reader">Open cluster.</span>${marks}</button>`
      : marks;
    return html`<td class=${heat(table, index)}><div class="row">${content}</div></td>`;
  };
  const notes = [row.isShared && icon('warning'), grade.notes.join(' '), grade.claim && ' Open the cluster to decide.'];
  const score = grade.claim
    ? html`<span class="claim">${scoreText(grade).replace(', ', ',\n')}</span>`
    : html`<b>${grade.points}</b><span class="muted">/${grade.maxPoints}</span>`;
  return html`<tr class=${grade.notes.length > 0 ? 'has-note' : ''}>${head}
      <td class="right number">${score}</td>${table.columns.map(cell)}
      <td class="right muted number">${hints}</td>
      <td class="right"><button class="link ${isComplete(grade) ? 'calm' : ''}" aria-label="Open cluster of ${name}" @click=${() => open()}>Open cluster</button></td>
    </tr>${grade.notes.length > 0 ? html`<tr><td></td>${remark(notes)}</tr>` : nothing}`;
}

function heat({ mostMissed }: ClassTable, column: number): string {
  return column === mostMissed?.column ? 'hot' : '';
}

/** Notes, file names and the order of the alphabet would give names away, too. */
function withoutNames(rows: readonly ClassRow[]): readonly ClassRow[] {
  const graded = rows.flatMap(({ grade, ...row }) =>
    grade === undefined ? [] : [{ ...row, file: '', grade: { ...grade, notes: [] } }],
  );
  return graded
    .sort((a, b) => b.grade.points - a.grade.points)
    .map((row, index) => ({ ...row, name: `Learner ${index + 1}` }));
}
