// "Try on a copy": the learner types commands, and sees what they do to a copy of the cluster.
import { html, nothing, type TemplateResult } from 'lit';
import type { WhatIf } from '../../lab-cluster/index.ts';
import { code, fold, goalList, type Send } from './parts.ts';
import type { RunningPage } from './protocol.ts';

const maxChanges = 30;
const example = 'kubectl delete pods --all';
const changeOrder = ['deleted', 'created', 'changed'] as const;

export function whatIfPart(page: RunningPage, send: Send): TemplateResult {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const script = new FormData(event.target as HTMLFormElement).get('script');
    if (typeof script === 'string') send({ type: 'whatIf', script: script.trim() === '' ? example : script });
  };
  return fold(
    'Try on a copy',
    html`<form @submit=${submit}><label for="script" class="muted">Curious what a command would do? Try it on a copy, and your own cluster stays as it is.</label>
      <textarea id="script" name="script" rows="3" spellcheck="false" placeholder=${example}></textarea>
      <button class="second">Run on the copy</button></form>
      <div class="what-if" role="status">${page.whatIf === undefined ? nothing : result(page, page.whatIf)}</div>`,
  );
}

function result({ lesson, state }: RunningPage, { output, changes, goals }: WhatIf): TemplateResult {
  const task = lesson.tasks[state.current];
  const groups = changeOrder.map((kind) => changes.filter(({ change }) => change === kind));
  const summary = groups
    .flatMap(({ length }, index) => (length === 0 ? [] : [`${length} ${changeOrder[index]}`]))
    .join(', ');
  const rows = groups
    .flat()
    .slice(0, maxChanges)
    .map(({ object, change, state: words }) => {
      const parts = object.split('/');
      return html`<li><code>${parts[0]}/${parts.at(-1)}</code> ${change}${words === '' ? '' : `: ${words}`}</li>`;
    });
  const more = changes.length > maxChanges ? html`<li>and ${changes.length - maxChanges} more</li>` : nothing;
  return html`${output.trim() === '' ? nothing : code(output)}
    ${changes.length === 0 ? html`<p>No object would change.</p>` : html`<p class="strong">In the copy: ${summary}</p><ul class="review">${rows}${more}</ul>`}
    ${task === undefined ? nothing : goalList(task, goals, { showsFound: true, showsPoints: false })}`;
}
