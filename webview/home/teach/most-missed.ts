// The goal that most learners missed, with their mistakes grouped by the hint that fits.
import { html, nothing, type TemplateResult } from 'lit';
import {
  type ClassTable,
  type MissedGoal,
  taskNumber,
} from '../../../lab-cluster/features/hand-in/class/class-table.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { withCode } from './goal-mark.ts';

export interface ClassChoices {
  readonly step?: string;
  /** The table has only the learners with this cause. */
  readonly cause?: string | undefined;
  readonly hidesNames?: boolean;
}

const MAX_CAUSES = 4;
const MAX_BARS = 40;
/** A longer value would hide the hint. */
const MAX_VALUE = 24;
/** Such as “not in your terminal yet”, which is not a value that a learner wrote. */
const ABSENCE = /^(?:no|not|none)(?: |$)/;

export function mostMissed(
  { send }: HomeContext,
  table: ClassTable,
  choices: ClassChoices,
  choose: (change: ClassChoices) => void,
): unknown {
  if (table.mostMissed === undefined) return nothing;
  const { column, title, missed, of, causes } = table.mostMissed;
  const bars = Math.min(of, MAX_BARS);
  const ways = causes.length > 1 ? `, in ${['two', 'three', 'four'][causes.length - 2] ?? causes.length} ways` : '';
  const cause = ({ text, actual, rows }: MissedGoal['causes'][number]): TemplateResult =>
    html`<button class="cause" aria-pressed=${text === choices.cause} @click=${() => choose({ cause: text === choices.cause ? undefined : text })}>
      <b>${rows.length}</b><span class="grow"><span>${withCode(text)}</span>${actual && actual.length <= MAX_VALUE && !ABSENCE.test(actual) ? html`<small>Found: <code class="wrong">${actual}</code></small>` : nothing}</span>${icon('right')}
    </button>`;
  const replay = (): void => {
    const [row = 0] = (causes.find(({ text }) => text === choices.cause) ?? causes[0])?.rows ?? [];
    choose({ hidesNames: true });
    send({ type: 'teach', action: 'openCluster', row, task: table.columns[column]?.key });
  };
  return html`<div class="box most-missed">
    <p class="row smaller muted">${icon('broken', 'bad')}The goal most missed · task ${taskNumber(table, column)}</p>
    <h2>“${withCode(title)}”</h2><p><b>${missed} of ${of}</b> missed it${ways}.</p>
    <div class="tally" aria-hidden="true">${Array.from({ length: bars }, (_, bar) => html`<u class=${bar < (missed * bars) / of ? 'full' : ''}></u>`)}</div>
    ${causes.slice(0, MAX_CAUSES).map(cause)}
    <button class="button second" @click=${replay}>${icon('play')}Replay it in class, without names</button>
  </div>`;
}
