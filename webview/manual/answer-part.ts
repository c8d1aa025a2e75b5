// What follows the text of an answer: its example, its lesson and its page in the Kubernetes documentation.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { exampleOf } from '../../lab-cluster/features/manual/manual-types.ts';
import type { Route } from '../home/routes.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { Reading } from './contents.ts';
import { pageHtml } from './page-html.ts';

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

addStyles(`
.example{display:flex;flex-wrap:wrap;align-items:center;gap:12px 20px;margin-top:24px;padding:16px 20px;border:1px solid var(--line);border-radius:12px;background:var(--tint)}
.example>div{flex:1 1 260px}
.prose .example p{margin:0}
.example small{display:block;margin-top:4px;font-size:13px;line-height:18px;color:var(--mute)}
.show-me{display:flex;align-items:center;gap:8px;height:42px;padding:0 20px 0 16px;border:1px solid var(--bd);border-radius:8px;font-weight:600;
  background:var(--vscode-button-background);color:var(--vscode-button-foreground)}
.show-me:hover{background:var(--vscode-button-hoverBackground,var(--vscode-button-background))}
.read-on{display:flex;flex-wrap:wrap;gap:4px 28px;font-size:14px}
.read-on button{color:var(--acct);text-decoration:underline;text-underline-offset:3px}
`);
