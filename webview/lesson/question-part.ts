// The question of a task: its choices, then the learner's prediction, and after the experiment the verdict.
import { html, nothing, type TemplateResult } from 'lit';
import type { Question, TaskState } from '../../lab-cluster/index.ts';
import { code, inline, type Send, text } from './parts.ts';

export function openQuestion({ ask, choices }: Question, send: Send): TemplateResult {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    send({ type: 'answer', choice: Number(new FormData(event.target as HTMLFormElement).get('choice')) });
  };
  return html`<form @submit=${submit}><fieldset><legend>${inline(ask)}</legend>${choices.map(
    (choice, index) =>
      html`<label class="choice"><input type="radio" name="choice" value=${index} required><span>${inline(choice.text)}</span></label>`,
  )}</fieldset><button class="main">Submit answer</button></form>`;
}

export function prediction({ ask, choices }: Question, answer: number): TemplateResult {
  return html`<div class="note prediction"><p>${inline(ask)}</p><p><b>Your prediction:</b> ${inline(choices[answer]?.text ?? '')}</p></div>`;
}

/** Without `answer`, the learner has skipped the question. */
export function answeredQuestion(
  { ask, choices, outcome: script }: Question,
  { answer, outcome }: TaskState,
): TemplateResult {
  const chosen = answer === undefined ? undefined : choices[answer];
  const right = choices.find(({ isRight }) => isRight);
  const wrong =
    chosen === undefined || chosen.isRight
      ? nothing
      : html`<div class="note wrong"><p><b>Not quite:</b> ${inline(chosen.text)}</p>${text(chosen.why)}</div>`;
  return html`<p class="strong">${inline(ask)}</p>${outcome.trim() === '' ? nothing : triedCase(script, outcome)}<div class="reply">${wrong}
    <div class="note right"><p><b>${chosen === right ? 'Right:' : 'The answer:'}</b> ${inline(right?.text ?? '')}</p>${text(right?.why ?? '')}</div></div>`;
}

/**
 * Shows the commands of the script, but not how it waits. Of a script with loops or variables it shows only the output.
 */
function triedCase(script: string, output: string): TemplateResult {
  const commands = script.split('\n').filter((line) => !/^(?:sleep \d+|#.*)?$/.test(line));
  return commands.every((line) => /^(?:kubectl|kubelab|curl|etcdctl) [^$]*$/.test(line))
    ? html`<p class="muted">The lesson ran this for you:</p>${code(commands.join('\n'))}<p class="muted">It printed:</p>${code(output)}`
    : html`<p class="muted">The lesson tried this for you:</p>${code(output)}`;
}
