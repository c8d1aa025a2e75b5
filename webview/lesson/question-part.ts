// The question of a task: its choices before the answer, and the reason afterwards.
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
  )}</fieldset><button class="main">Check answer</button></form>`;
}

/** Without `answer`, the learner has skipped the question. */
export function answeredQuestion({ ask, choices }: Question, { answer, outcome }: TaskState): TemplateResult {
  const chosen = answer === undefined ? undefined : choices[answer];
  const right = choices.find(({ isRight }) => isRight);
  const wrong =
    chosen === undefined || chosen.isRight
      ? nothing
      : html`<div class="note wrong"><p><b>Not quite:</b> ${inline(chosen.text)}</p>${text(chosen.why)}</div>`;
  return html`<p class="strong">${inline(ask)}</p>${wrong}
    <div class="note right"><p><b>${chosen === right ? 'Right:' : 'The answer:'}</b> ${inline(right?.text ?? '')}</p>${text(right?.why ?? '')}</div>
    ${outcome.trim() === '' ? nothing : html`<p class="muted">The lesson tried the question's case for you:</p>${code(outcome)}`}`;
}
