// The page Ask: a field for a question, and what the host's search has found. While the field is empty, it lists all
// answers.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import {
  caveatOf,
  exampleOf,
  type Hit,
  type HitKind,
  kindText,
} from '../../../lab-cluster/features/manual/manual-types.ts';
import { counted } from '../../lesson/protocol.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { type HomeIcon, icon } from '../frame/icons.ts';
import type { Found } from '../protocol.ts';
import { type Route, routeOfHit } from '../routes.ts';
import styles from './ask-page.css' with { type: 'text' };

const LOOKS: Readonly<Record<HitKind, readonly [HomeIcon, string]>> = {
  Answer: ['search', 'pink'],
  Lesson: ['lesson', 'is-lesson open'],
  Drill: ['drill', 'is-drill open'],
  'Exam task': ['task', 'is-task open'],
  Action: ['bolt', 'grey open'],
  Manual: ['text', 'grey open'],
};
const TYPING_PAUSE_MS = 80;

/** It stays, so that the user comes back to the same hits. */
let query: string | undefined;
let shownRoute: Route | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

export function askPage(context: HomeContext, route: Route): TemplateResult {
  const { found } = context.state;
  if (route !== shownRoute) {
    shownRoute = route;
    // In VS Code, an example closes Home. The extension then still has the last search.
    ask(context, query ?? found?.query ?? '');
    queueMicrotask(selectField);
  }
  return html`<div class="ask-page">
    <h1>Ask a question</h1>${field(context)}
    <p role="status" class="muted smaller">${statusOf(found)}</p>
    ${found?.hits.length ? html`<div class="box" role="list">${found.hits.map((hit) => hitRow(context, hit))}</div>` : nothing}
    <div class="topics">${found?.topics?.map(
      ({ title, entries }) => html`<section><h2>${title}</h2>
        ${entries.map(({ place, label }) => html`<a href=${context.href({ page: 'manual', place })}>${label}</a>`)}</section>`,
    )}</div>
  </div>`;
}

/** It looks like the field to which it leads. */
export function askLink({ href }: HomeContext): TemplateResult {
  return html`<a class="field row" href=${href({ page: 'ask' })}>${icon('search')}Search, or ask a question</a>`;
}

function selectField(): void {
  const input = document.querySelector<HTMLInputElement>('.ask-page input');
  input?.focus();
  input?.select();
}

function ask({ send }: HomeContext, text: string): void {
  query = text;
  clearTimeout(timer);
  timer = setTimeout(() => send({ type: 'search', query: text }), TYPING_PAUSE_MS);
}

function field(context: HomeContext): TemplateResult {
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    document.querySelector<HTMLElement>('.hit .to-hit')?.focus();
  };
  const onInput = (event: InputEvent): void => {
    ask(context, (event.target as HTMLInputElement).value);
    context.redraw();
  };
  return html`<div role="search" class="field row">${icon('search')}
    <input type="search" aria-label="Your question" placeholder="Try “port vs targetPort”, or paste an error" maxlength="2000" spellcheck="false"
      .value=${live(query ?? '')} @input=${onInput} @keydown=${onKey}>
  </div>`;
}

/** The first question waits for the index. Later ones are answered at once, and the last hits stay until then. */
function isLoading(found: Found | undefined): boolean {
  return (query ?? '').trim() !== '' && (found === undefined || found.topics !== undefined);
}

function statusOf(found: Found | undefined): string {
  if (isLoading(found)) return 'Searching…';
  if (found === undefined) return 'Loading…';
  const { hits, topics, problem } = found;
  if (topics !== undefined)
    return 'Ask in your own words, or pick a question below. Whatever you type stays on this computer.';
  return problem ?? caveatOf(hits) ?? counted(hits.length, 'result');
}

function hitRow({ href, send }: HomeContext, hit: Hit): TemplateResult {
  const { kind, title, heading, excerpt, command, place } = hit;
  const [shape, look] = LOOKS[kind];
  const name = html`<b>${title}</b> <span class="muted smaller">${kindText(hit)}${heading && ` · ${heading}`}</span>`;
  const opener =
    command === undefined
      ? html`<a class="to-hit" href=${href(routeOfHit(hit))}>${name}</a>`
      : html`<button class="to-hit" @click=${() => send({ type: 'action', command })}>${name}</button>`;
  const example = href({ page: 'example', subject: exampleOf(place) });
  return html`<div class="entry hit" role="listitem"><span class="tile medium no-phone ${look}">${icon(shape)}</span>
    <div class="grow">${opener}<p>${excerpt.map((piece, at) => (at % 2 === 0 ? piece : html`<b>${piece}</b>`))}</p></div>
    ${kind === 'Answer' ? html`<a class="button second" href=${example} aria-label="Show me: ${title}">${icon('play')}Show me</a>` : nothing}
  </div>`;
}

addStyles(styles);
