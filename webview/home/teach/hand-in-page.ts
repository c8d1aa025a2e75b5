// Shows a learner what they are about to hand in, and asks for their name.
import './styles.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import { HAND_IN_LIMITS } from '../../../lab-cluster/features/hand-in/class/file-limits.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { goalMark } from './goal-mark.ts';
import type { HeldFiles, TasksToRepeat } from './protocol.ts';

/** The form is drawn anew whenever the host collects the work again. */
let typedName: string | undefined;

export function handInPage({ state: { handIn }, send }: HomeContext, subject: string): TemplateResult {
  const { summary, repeat, name = '', back, savedAs, problem } = handIn?.subject === subject ? handIn : {};
  const heading = html`<div><small>Homework</small><h1>Hand in${summary && `: ${summary.title}`}</h1></div>`;
  const way =
    back && html`<button type="button" class="link" @click=${() => send({ type: 'leaveHandIn' })}>${back}</button>`;
  const alert = problem && html`<p class="bad" role="alert">${problem}</p>`;
  const repetition = repeat && repetitionBox(repeat, send);
  if (summary === undefined)
    return html`<div class="box hand-in">${heading}${alert ?? repetition ?? html`<p class="muted">Collecting your work…</p>`}${way}</div>`;
  const save = (event: SubmitEvent): void => {
    event.preventDefault();
    send({ type: 'saveHandIn', name: (event.target as HTMLFormElement).querySelector('input')?.value ?? '' });
  };
  return html`<form class="box hand-in" @submit=${save}>${heading}
    <div><div class="row">${summary.goals.map(goalMark)}</div><p><b>${summary.score}</b> ${way}</p>
      ${summary.warning ? html`<p class="bad smaller">${summary.warning}</p>` : nothing}</div>
    ${repetition}
    <label class="smaller">Your name<span class="field row"><input autocomplete="name" maxlength=${HAND_IN_LIMITS.nameCharacters} .value=${typedName ?? name}
      @input=${(event: Event) => (typedName = (event.target as HTMLInputElement).value)}></span></label>
    ${alert}<button class="button large">${icon('save')}Save my hand-in</button>
    <small role="status">${savedAs && html`<b>Saved as ${savedAs}.</b> `}Send the file to your teacher. It holds your name, your edits, your commands with their output, and your use of hints and solutions.</small>
    ${summary.files && heldFiles(summary.files)}
  </form>`;
}

function repetitionBox({ title, reason, button, task }: TasksToRepeat, send: HomeContext['send']): TemplateResult {
  return html`<div class="repeat"><b>${title}</b><p class="smaller">${reason}</p>
    <button type="button" class="button second" @click=${() => send({ type: 'repeatTasks', task })}>${button}</button></div>`;
}

/** Hidden files are named outside the fold, because a learner may have forgotten a password in one. */
function heldFiles({ paths, hidden, inImages, leftOut }: HeldFiles): TemplateResult | typeof nothing {
  if (paths.length + inImages.length === 0) return nothing;
  const used = [...hidden, ...inImages.map((path) => `${path} in an image`)];
  const caution = `Your work uses ${used.join(', ')}, so your teacher can read that too. Make sure that no real password is in there.`;
  const omission = `It leaves out ${listed(leftOut)}, because hidden files can hold passwords. Your marks stay the same.`;
  return html`<details class="smaller"><summary>It holds ${paths.length} of your files</summary>
      <ul>${paths.map((path) => html`<li>${path}</li>`)}</ul></details>
    ${used.length === 0 ? nothing : html`<p class="smaller">${caution}</p>`}
    ${leftOut.length === 0 ? nothing : html`<small>${omission}</small>`}`;
}
