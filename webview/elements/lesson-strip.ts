// The strip under the header while a lesson runs: the progress, the current task, and its question while the lesson
// page is hidden.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { LessonStrip } from '../protocol.ts';
import type { Conductor } from '../store/conductor.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './lesson-strip.css' with { type: 'text' };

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

addStyles(styles);
