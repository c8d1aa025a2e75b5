// The hints of a milestone, one at a time. The last is our solution, as a difference from the learner's files.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Hint, LessonTask, TaskState } from '../../../lab-cluster/index.ts';
import { diffView, solutionView } from '../../solution/solution.ts';
import { button, fold, type Part, type Send, text } from '../parts.ts';
import { counted, type Difference, type MilestoneState, type RunningPage } from '../protocol.ts';

export function hintFolds(
  page: RunningPage,
  milestone: MilestoneState,
  task: LessonTask,
  { hints }: TaskState,
  send: Send,
): TemplateResult {
  const isOpened = (hint: number): boolean => page.openedHints?.includes(`${page.shown}/${hint}`) === true;
  const next = hints.find((hint) => !isOpened(hint));
  const hintFold = (hint: number): TemplateResult =>
    fold(`Hint ${hints.indexOf(hint) + 1} of ${hints.length}`, hintText(task.hints[hint], send), {
      isHint: hint === next,
      onOpen: () => send({ type: 'opened', hint }),
    });
  const shown = hints.filter((hint) => hint === next || isOpened(hint));
  return html`${repeat(shown, String, hintFold)}
    ${next === undefined ? solutionFold(milestone, task, send, () => send({ type: 'opened' })) : nothing}`;
}

function hintText(hint: Hint | undefined, send: Send): TemplateResult {
  const name = hint?.lesson;
  const visit =
    name && button('Visit the lesson, and come back', () => send({ type: 'detour', to: 'lesson', name }), 'second');
  return html`${text(hint?.say ?? '', send)}${visit}`;
}

export function solutionFold(
  { differences, paths }: MilestoneState,
  { solution }: LessonTask,
  send: Send,
  onSeen?: () => void,
): Part {
  const onOpen = (): void => {
    onSeen?.();
    send({ type: 'milestone', act: 'compare' });
  };
  const commands =
    solution.trim() === '' ? nothing : html`<p class="muted">To run it in your cluster:</p>${solutionView(solution)}`;
  return fold(
    'Our solution, compared with your files',
    html`${differences && comparison(differences, paths, send)}${commands}`,
    {
      onOpen,
    },
  );
}

function comparison(differences: readonly Difference[], paths: readonly string[], send: Send): TemplateResult {
  if (differences.length === 0) return html`<p class="comparison">Your files say the same as ours.</p>`;
  const view = ({ change, path, object, movesTo, hunks }: Difference): TemplateResult => {
    const file = paths.includes(path)
      ? button(path, () => send({ type: 'openFile', file: path }), 'link')
      : `${path} (a new file)`;
    const [verb, place] = { add: ['Add', 'to'], change: ['Change', 'in'], remove: ['Remove', 'from'] }[change];
    const isOnlyMoved = movesTo !== undefined && hunks.length === 0;
    const subject = object === '' ? nothing : html`<b>${object}</b> ${isOnlyMoved ? 'from' : place}`;
    const move = movesTo && `${isOnlyMoved ? '' : ', and move it'} to ${movesTo}`;
    return html`<div class="solution"><p class="solution-comment">${isOnlyMoved ? 'Move' : verb} ${subject} ${file}${move}</p>
      ${hunks.length === 0 ? nothing : diffView(hunks)}</div>`;
  };
  const others = differences.filter(({ isOfMilestone }) => !isOfMilestone);
  return html`<p class="muted comparison">This is one solution of many. If you keep your own names and labels, use them in the new lines too.</p>
    ${differences.filter(({ isOfMilestone }) => isOfMilestone).map(view)}
    ${others.length === 0 ? nothing : fold(`${counted(others.length, 'difference')} in other parts`, others.map(view))}`;
}
