// The two panes of a review: the learner's commands, and the proven change or else the solution.
import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type { Repair } from '../../../lab-cluster/index.ts';
import { counted } from '../../lesson/protocol.ts';
import { solutionView } from '../../solution/solution.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { prose } from './prose.ts';
import type { TaskDetails } from './review-protocol.ts';

const MAX_COMMANDS = 500;
const SIGNS = { kept: ' ', removed: '−', added: '+', gap: '⋮', command: '$' };

export function commandsPane(
  { send }: HomeContext,
  { commands = [], repair }: TaskDetails,
  tip: unknown,
): TemplateResult {
  const first = Math.max(0, commands.length - MAX_COMMANDS);
  const rows = commands.slice(first).map(({ atMs, line }, place) => {
    const command = first + place;
    const origin = repair?.origins.find((each) => each.command === command);
    const time = `${Math.floor(atMs / 60_000)}:${String(Math.floor(atMs / 1000) % 60).padStart(2, '0')}`;
    return html`<button class=${origin === undefined ? '' : 'origin'} title=${line} @click=${() => send({ type: 'review', action: 'cluster', command })}>
      <i>${time}</i><span>${line.trim().replace(/\n.*/s, ' …')}</span>${origin === undefined ? nothing : html`<em ${ref(scrollToOrigin)}>${origin.text}</em>`}</button>`;
  });
  return html`<div><div class="row section-head"><h2>My commands</h2>${rows.length === 0 ? nothing : html`<small>Click one to see the cluster at that moment</small>`}</div>
    ${rows.length === 0 ? html`<p class="blank">You ran no commands.</p>` : html`<div class="lines commands">${rows}</div>`}
    ${first > 0 ? html`<p>These are the last ${MAX_COMMANDS}.</p>` : nothing}${tip}</div>`;
}

export function repairPane({ parts, gainedGoals }: Repair, maxPoints: number): TemplateResult {
  const count = (change: string): number =>
    parts.flatMap(({ lines }) => lines).filter((line) => line.change === change).length;
  const [added, removed] = [count('added'), count('removed')];
  const size = Math.max(added, removed);
  const verb = removed === 0 ? 'add' : added === 0 ? 'remove' : 'change';
  const title =
    count('command') > 0 ? 'What was left to do' : `${size === 1 ? 'One line' : `${size} lines`} to ${verb}`;
  const result =
    gainedGoals === undefined
      ? `${maxPoints} of ${counted(maxPoints, 'point')}`
      : `it meets ${counted(gainedGoals, 'more goal')}`;
  const blocks = parts.map(
    (part) => html`${parts.length > 1 ? html`<small class="part">${part.title}</small>` : nothing}
      <div class="lines" role="group" aria-label=${part.title}>${part.lines.map(lineView)}</div>
      ${part.isRecreated ? html`<p>Kubernetes does not allow this change in place. Use <code>kubectl replace --force</code>.</p>` : nothing}`,
  );
  return html`<div><div class="row section-head"><h2>${title}</h2>${parts.length === 1 ? html`<small>${parts[0]?.title}</small>` : nothing}</div>${blocks}
    <p class="row">${icon('check', 'ok')}Tried on a copy of your cluster: ${result}.</p></div>`;
}

export function searchingPane(): TemplateResult {
  return html`<div><div class="row section-head"><h2>What to change</h2></div><p class="blank">Trying changes on a copy of your cluster…</p></div>`;
}

export function solutionPane(task: TaskDetails): TemplateResult {
  return html`<div class="whole"><div class="row section-head"><h2>A solution</h2></div>${wholeSolution(task)}</div>`;
}

export function wholeSolution({ solution, explanation }: TaskDetails): TemplateResult {
  return html`${solutionView(solution)}${prose(explanation)}`;
}

type Line = Repair['parts'][number]['lines'][number];

function lineView({ change, text, number }: Line, index: number, lines: readonly Line[]): TemplateResult {
  const other = lines[index + (change === 'added' ? -1 : 1)];
  const isPair = change === 'added' ? other?.change === 'removed' : change === 'removed' && other?.change === 'added';
  const known = other?.text.split(/[\s=,]+/) ?? [];
  const words = text
    .split(/([\s=,]+)/)
    .map((word, place) => (isPair && place % 2 === 0 && !known.includes(word) ? html`<b>${word}</b>` : word));
  const width = Math.max(...lines.map((line) => String(line.number ?? '').length));
  return html`<div class=${change}><i>${width === 0 ? '' : `${String(number ?? '').padStart(width)} `}${SIGNS[change]}</i><span>${words}</span></div>`;
}

/** Only the list scrolls, so the page stays where the reader is. */
function scrollToOrigin(mark: Element | undefined): void {
  queueMicrotask(() => {
    const row = mark?.parentElement;
    row?.parentElement?.scrollTo(0, row.offsetTop - row.parentElement.clientHeight / 2);
  });
}
