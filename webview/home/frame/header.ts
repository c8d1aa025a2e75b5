// The navigation at the top of an editor tab. The web app has it in its own header.
import { html, nothing, type TemplateResult } from 'lit';
import { addStyles } from '../../theme/styles.ts';
import type { Route } from '../routes.ts';
import type { HomeContext } from './context.ts';
import styles from './header.css' with { type: 'text' };

const TABS = [
  ['home', 'Home'],
  ['paths', 'Paths'],
  ['exams', 'Exams'],
  ['playground', 'Playground'],
  ['teach', 'Teach'],
  ['ask', 'Ask'],
  ['manual', 'Manual'],
] as const;

export function header({ href }: HomeContext, route: Route): TemplateResult {
  const current = route.page === 'review' ? 'exams' : route.page;
  return html`<nav class="row top-bar" aria-label="Main">
    ${TABS.map(([page, title]) => html`<a href=${href({ page })} aria-current=${page === current ? 'page' : nothing}>${title}</a>`)}
  </nav>`;
}

addStyles(styles);
