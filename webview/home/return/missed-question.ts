// Asks the questions again that the learner has missed, one at a time.
import { html, nothing, type TemplateResult } from 'lit';
import {
  answeredAgain,
  type DueQuestion,
  dueQuestions,
  waitingDays,
} from '../../../lab-cluster/features/paths/missed-questions.ts';
import { addStyles } from '../../theme/styles.ts';
import { type HomeContext, todayOf } from '../frame/context.ts';
import { phrase, prose } from '../review/prose.ts';
import styles from './missed-question.css' with { type: 'text' };

type Answered = DueQuestion & { readonly choice: number };

/** It stays on the page, although it is no longer due. */
let answered: Answered | undefined;
/** The web app saves an answer only once its extension has loaded. */
const sent = new Set<string>();
const keyOf = ({ step, question }: DueQuestion): string => `${step.id} ${question.task} ${question.atMs}`;

export function missedQuestion(context: HomeContext): TemplateResult | undefined {
  const due = dueQuestions(context.state.course, context.state.memory, todayOf(context)).filter(
    (each) => !sent.has(keyOf(each)),
  );
  const shown = answered ?? due[0];
  if (shown === undefined) return undefined;
  const { step, question } = shown;
  const answer = (choice: number): void => {
    answered = { step, choice, question: answeredAgain(question, choice, Date.now()) };
    sent.add(keyOf(shown));
    context.send({ type: 'answerAgain', recordId: step.recordId, question: answered.question });
    redraw(context, '.again-reply');
  };
  const goOn = (): void => {
    answered = undefined;
    redraw(context, '.again');
  };
  const choices = question.choices.map(
    ({ text }, index) => html`<button class="again-choice" @click=${() => answer(index)}>${phrase(text)}</button>`,
  );
  // A milestone runs on the learner's own files.
  const hasExample = step.project === undefined;
  const example = context.href({ page: 'example', subject: step.id, task: question.task });
  return html`<section>
    <div class="row section-head"><h2>A question you missed</h2><span class="muted smaller">${step.title}</span></div>
    <div class="box again" tabindex="-1">${prose(question.given)}<h3>${phrase(question.ask)}</h3>${answered ? reply(answered) : choices}
      <div class="row">${answered && html`<button class="button" @click=${goOn}>${due.length > 0 ? 'Next question' : 'Done'}</button>`}
        ${hasExample ? html`<a class="button second" href=${example}>Show me</a>` : nothing}</div>
    </div>
  </section>`;
}

function reply({ question, choice }: Answered): TemplateResult {
  const days = waitingDays(question);
  const [chosen, right] = [question.choices[choice], question.choices.find(({ isRight }) => isRight)];
  const line = (label: string, tone: string, each: typeof chosen) =>
    each && html`<p><b class=${tone}>${label}:</b> <b>${phrase(each.text)}</b><br>${phrase(each.why)}</p>`;
  return html`<div class="again-reply" tabindex="-1">
    ${chosen === right ? line('Right', 'ok', right) : [line('Not quite', 'bad', chosen), line('The answer', 'ok', right)]}
    <small>${days === undefined ? 'You know this one now.' : `We’ll ask you again in ${days} days.`}</small></div>`;
}

/** The button that had the focus is gone afterwards. */
function redraw(context: HomeContext, focused: string): void {
  context.redraw();
  document.querySelector<HTMLElement>(focused)?.focus();
}

addStyles(styles);
