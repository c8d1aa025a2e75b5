// The strip under the header while a lesson runs: the progress, the current task, and its question while the lesson
// page is hidden.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { LessonStrip } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { addStyles } from '../theme/styles.ts';

export function lessonStrip(strip: LessonStrip | undefined, conductor: Conductor): TemplateResult | typeof nothing {
  if (strip === undefined || strip.isPageVisible === true) {
    return nothing;
  }
  const { place, title, question } = strip;
  return html`<section class="lesson-strip" aria-label="Lesson">
    <button class="lesson-task" title="Show the lesson" @click=${conductor.openLesson}>
      <span class="muted">${place}</span><span class="lesson-title ellipsis">${withCode(title)}</span></button>
    ${question === undefined ? nothing : keyed(place, questionForm(question, conductor))}</section>`;
}

function questionForm({ ask, choices }: NonNullable<LessonStrip['question']>, conductor: Conductor): TemplateResult {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    conductor.answerLesson(Number(new FormData(event.target as HTMLFormElement).get('choice')));
  };
  // The arrow keys choose an answer here, and move through the steps elsewhere.
  return html`<form @submit=${submit} @keydown=${(event: Event) => event.stopPropagation()}><fieldset><legend>${withCode(ask)}</legend>
    ${choices.map((text, index) => html`<label><input type="radio" name="choice" value=${index} required><span>${withCode(text)}</span></label>`)}
    <button>Submit answer</button></fieldset></form>`;
}

/** Shows what stands between backticks as code. */
function withCode(text: string): readonly unknown[] {
  return text.split('`').map((part, index) => (index % 2 === 0 ? part : html`<span class="monospace">${part}</span>`));
}

addStyles(`
.lesson-strip{padding:0 12px;border-bottom:1px solid var(--line);border-left:3px solid var(--acc);max-height:60vh;overflow-y:auto}
.lesson-task{display:flex;gap:8px;align-items:center;max-width:100%;height:26px;white-space:nowrap}
.lesson-title{color:var(--acct)}
.lesson-task:hover .lesson-title{text-decoration:underline}
.lesson-strip fieldset{display:flex;flex-wrap:wrap;gap:6px;min-width:0;margin:0 0 10px;padding:0;border:0}
.lesson-strip legend{margin-bottom:8px;padding:0;font-weight:600}
.lesson-strip label{display:flex;gap:6px;align-items:center;min-height:26px;padding:3px 10px 3px 8px;border:1px solid var(--outline);border-radius:13px;cursor:pointer}
.lesson-strip label:has(:checked){border-color:var(--acc);background:var(--acc0)}
.lesson-strip input{flex:none;appearance:none;width:12px;height:12px;margin:0;border:1px solid var(--mute);border-radius:50%}
.lesson-strip input:checked{border:4px solid var(--acc)}
.lesson-strip form button{align-self:end;height:26px;margin-left:auto;padding:0 10px;border:1px solid var(--bd);border-radius:4px;background:var(--vscode-button-background);color:var(--vscode-button-foreground)}
`);
