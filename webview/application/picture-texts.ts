// The texts in and around the Application picture: the empty picture and the text view.
import { html, nothing, type TemplateResult } from 'lit';
import type { Description } from '../../lab-cluster/pictures/describe.ts';
import type { Conductor } from '../store/conductor.ts';
import { firstAdvice, firstOffer } from '../store/first-step.ts';
import { isPast, type ViewData } from '../store/view-data.ts';
import { addStyles } from '../theme/styles.ts';
import { button } from '../theme/toolkit.ts';
import styles from './picture-texts.css' with { type: 'text' };

export function emptyPicture(
  view: ViewData,
  { isFolded }: { readonly isFolded: boolean },
  conductor: Conductor,
): TemplateResult {
  const box = (title: string, text: string, actions: unknown = nothing) =>
    html`<div class="no-application"><b>${title}</b><p class="muted">${text}</p>${actions}</div>`;
  if (isFolded) return box('All namespaces are collapsed', 'Expand one in the menu at the top left.');
  if (view.draft !== undefined && !isPast(view))
    return box('Nothing to draw yet', 'Workloads, Services and routes appear here as you type.');
  if (isPast(view))
    return box('No application at this time', 'Its objects did not exist yet. The next steps may create them.');
  const isOwn = view.lesson === undefined;
  const first = isOwn ? button({ label: firstOffer(view.firstStep).label, act: conductor.takeFirstStep }) : nothing;
  const cluster = button({ label: 'See the cluster', act: () => conductor.chooseTab('cluster'), secondary: true });
  const text = isOwn
    ? `${firstAdvice(view.firstStep)}, or create something with kubectl. Its workloads and Services appear here, with the calls between them.`
    : 'Workloads and Services appear here as you create them in the tasks.';
  return box('No application yet', text, html`<div class="actions">${first}${cluster}</div>`);
}

export function textView(sections: readonly Description[]): TemplateResult {
  const list = ({ title, entries }: Description) => {
    const items = entries.map(({ key, name, sentences }) => {
      const subject = key.includes('/') ? html`<button class="link" data-object=${key}>${name}</button>` : name;
      return html`<li>${subject}${sentences.length === 0 ? '' : ':'} ${sentences.join(' ')}</li>`;
    });
    return html`<h2>${title}</h2><ul>${items}</ul>`;
  };
  return html`<div class="text-view" tabindex="0" role="document" aria-label="The application as text">
    ${sections.length === 0 ? html`<p>There is no application yet.</p>` : sections.map(list)}
  </div>`;
}

addStyles(styles);
