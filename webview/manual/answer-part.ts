// What follows the text of an answer: its example, its lesson and its page in the Kubernetes documentation.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { exampleOf } from '../../lab-cluster/features/manual/manual-types.ts';
import type { Route } from '../home/routes.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { Reading } from './contents.ts';
import { pageHtml } from './page-html.ts';
import styles from './answer-part.css' with { type: 'text' };

export function answerPart(
  { manual, page, href }: Reading,
  start: (route: Route) => void,
): TemplateResult | typeof nothing {
  if (page?.answer === undefined) return nothing;
  const { docs, lesson: step, situation } = page.answer;
  const lesson = manual.steps?.find(({ id }) => id === step);
  return html`<section class="example" aria-label="Example">
      <button class="show-me" @click=${() => start({ page: 'example', subject: exampleOf(page.id) })}>${icon('play')}Show me</button>
      <div>${unsafeHTML(pageHtml({ ...page, markdown: situation }, { pictures: {}, href }))}
        <small>Change one thing, and watch. Your own cluster and progress stay as they are.</small></div>
    </section>
    <p class="read-on"><span>Kubernetes documentation: <a class="external" href=${docs.url}>${docs.title}</a></span>
      ${lesson && html`<span>Lesson: <button @click=${() => start({ page: 'step', step })}>${lesson.title}</button></span>`}</p>`;
}

addStyles(styles);
