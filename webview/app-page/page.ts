// Draws the tab: the address bar, the answer with its notes, the application's page, and what was left out of it.
import { html, nothing, type TemplateResult } from 'lit';
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { answererOf, detourText, entryText, isAssumed, isOtherProtocol } from './answer-facts.ts';
import { causeCard } from './cause-card.ts';
import type { PageFrame } from './content/page-frame.ts';
import { MAX_RESOURCES } from './content/resources.ts';
import type { FromAppPage, PageAnswer, Surroundings } from './protocol.ts';
import type { Visit, VisitedPage } from './visit/visit.ts';

interface Tab {
  readonly visit: Visit;
  readonly surroundings: Surroundings;
  readonly frame: PageFrame;
  readonly post: (message: FromAppPage) => void;
}

const SILENCES: Readonly<Record<string, string>> = {
  refused: 'The connection was refused.',
  silent: 'The request timed out.',
  unresolved: 'The request found no address to connect to.',
};

export function appPage(tab: Tab): TemplateResult {
  const { page, loading } = tab.visit;
  const cause = page?.isStale === true ? undefined : page?.arrival?.walk?.flow?.path?.failure?.cause;
  return html`<div class="app-page" data-loading=${loading !== undefined}>
    <header>
      <h1 class="screen-reader">${(page?.content?.kind === 'page' && page.content.title) || 'Your application'}</h1>
      ${addressBar(tab)}
      <div role="status">${answerLine(tab)}${clusterNote(tab)}${page?.arrival && answerNotes(page.arrival, tab.surroundings)}</div>
    </header>
    <main aria-busy=${loading !== undefined}>${cause && causeCard(cause, tab.post, () => void tab.visit.reload())}${page && shownContent(page, tab)}</main>
    ${page && omissions(page, tab)}
  </div>`;
}

function addressBar({ visit, surroundings, post }: Tab): TemplateResult {
  const url = visit.loading?.url ?? visit.page?.url ?? '';
  // With `disabled`, Back would lose the keyboard on the first page.
  const tool = (label: string, shape: IconName, act: () => unknown, { isOff = false } = {}): TemplateResult =>
    html`<button class="bar-button" aria-label=${label} title=${label} aria-disabled=${isOff} @click=${() => isOff || act()}>${icon(shape)}</button>`;
  const press = ({ key, target }: KeyboardEvent): void => {
    const field = target as HTMLInputElement;
    const typed = field.value.trim();
    if (key === 'Enter' || key === 'Escape') field.value = url;
    if (key === 'Enter' && typed !== '') void visit.goToTyped(typed);
  };
  const openInBrowser = (): void => post({ type: 'openInBrowser', url, entrance: visit.client.entranceAt(url) });
  return html`<div class="address-bar">
    ${tool('Back', 'left', () => visit.back(), { isOff: !visit.canGoBack })}
    ${tool('Reload', 'reload', () => visit.reload(), { isOff: surroundings.cluster === 'stopped' })}
    <label class="address">${icon('globe', 'size-14')}<input aria-label="Address" spellcheck="false" .value=${url} @keydown=${press}></label>
    ${surroundings.hasRealBrowser ? tool('Open in your browser', 'external', openInBrowser, { isOff: !url.startsWith('http') }) : nothing}
  </div>`;
}

function answerLine({ visit: { page, loading }, post }: Tab): TemplateResult {
  if (loading !== undefined || page?.arrival === undefined)
    return html`<p class="answer muted">${loading === undefined ? 'No answer' : 'Waiting for the answer…'}</p>`;
  const { response, walk, offer, redirects } = page.arrival;
  const path = walk?.flow?.path;
  const answerer = response && path && answererOf(path);
  const [tone, shape] = page.isStale === true ? (['', 'clock'] as const) : toneOf(page.arrival);
  const label = answerer === undefined ? 'Show the path' : html`answered by <b>${answerer}</b>`;
  const way = [path && entryText(path), redirects > 0 && `after ${counted(redirects, 'redirect')}`]
    .filter(Boolean)
    .join(', ');
  const link =
    walk &&
    html`<button class="link" title="Show the path of this request" @click=${() => post({ type: 'showPath', walk })}>
      <span class="ellipsis">${label}</span>${icon('next', 'size-12')}
    </button>`;
  return html`<p class="answer">
    <b class="status ${tone}">${icon(shape, 'size-14')}<span class="ellipsis">${statusOf(page.arrival)}</span></b>
    ${page.isStale === true || offer !== 'showPath' ? nothing : link}
    <span class="way muted ellipsis" title=${way}>${way}</span>
  </p>`;
}

function toneOf(arrival: PageAnswer): readonly [tone: string, shape: IconName] {
  const status = arrival.response?.status;
  if (isOtherProtocol(arrival)) return ['', 'minus'];
  if (status === undefined || status >= 400) return ['failed', 'close'];
  if (status >= 300 || arrival.walk?.flow?.path?.failure !== undefined) return ['warned', 'warning'];
  return isAssumed(arrival) ? ['assumed', 'assumed'] : ['good', 'check'];
}

function statusOf(arrival: PageAnswer): string {
  if (arrival.response !== undefined) return `${arrival.response.status} ${arrival.response.reason}`;
  if (arrival.walk?.flow?.path?.calls[0].answer.kind === 'refused') return 'Refused';
  return isOtherProtocol(arrival) ? 'Connected' : 'No answer';
}

function note(shape: IconName, text: string, action?: { readonly label: string; act(): unknown }): TemplateResult {
  const button =
    action && html`<button class="bar-button filled" @click=${() => action.act()}>${action.label}</button>`;
  return html`<p class="note">${icon(shape, 'size-14')}<span class="grow">${text}</span>${button}</p>`;
}

function clusterNote({ visit, surroundings: { cluster }, post }: Tab): TemplateResult | undefined {
  if (cluster === 'stopped')
    return note('power', 'The cluster is not running.', { label: 'Start', act: () => post({ type: 'start' }) });
  if (cluster === 'paused' && visit.loading !== undefined)
    return note('pause', 'The cluster is paused, so the request waits.', {
      label: 'Resume',
      act: () => post({ type: 'resume' }),
    });
  if (visit.page?.isStale !== true || visit.loading !== undefined) return undefined;
  return note('clock', 'The cluster was rewound or restarted after this answer.', {
    label: 'Load again',
    act: () => visit.reload(),
  });
}

function answerNotes(arrival: PageAnswer, { isProject }: Surroundings): readonly TemplateResult[] {
  const { walk, response } = arrival;
  const detour = detourText(arrival, { isProject });
  const assumption = walk?.assumed?.texts[0] ?? 'Kubelab does not run this program, so your real page will differ.';
  return [
    detour === undefined ? [] : note('node', detour),
    response !== undefined && arrival.url.startsWith('https:')
      ? note('shield', 'The certificate was not checked. A real browser may warn about it.')
      : [],
    isAssumed(arrival) ? note('assumed', `This answer is assumed. ${assumption}`) : [],
    response?.isComplete === false && !response.isTooLarge
      ? note('warning', 'The connection ended before the answer was complete.')
      : [],
  ].flat();
}

function shownContent({ content, url, arrival }: VisitedPage, { frame }: Tab): TemplateResult | Element {
  switch (content?.kind) {
    case 'page':
      return frame.elementFor(content.root, url);
    case 'text':
      return html`<pre tabindex="0" role="region" aria-label="The answer as text">${content.text}</pre>`;
    case 'image':
      return html`<img src=${content.source} alt=${url}>`;
    case 'message':
      return messageBox('file', content.title, content.text);
    case undefined: {
      if (arrival !== undefined && isOtherProtocol(arrival))
        return messageBox(
          'store',
          'This port has no pages',
          'It is open, but seems to use another protocol than HTTP. To try anyway, begin the address with http://.',
        );
      const kind =
        arrival?.walk?.hops.length === 0 ? 'unresolved' : (arrival?.walk?.flow?.path?.calls[0].answer.kind ?? '');
      return messageBox('globe', 'No page arrived', SILENCES[kind] ?? 'The server sent no HTTP answer.');
    }
  }
}

function messageBox(shape: IconName, title: string, text: string): TemplateResult {
  return html`<div class="message">${icon(shape)}<h2>${title}</h2><p class="muted">${text}</p></div>`;
}

function omissions({ content, missing }: VisitedPage, { visit }: Tab): TemplateResult | undefined {
  if (content?.kind !== 'page') return undefined;
  const { hasScripts, refreshTo } = content;
  const files = [...(missing ?? [])];
  const list = html`<details>
    <summary>${counted(files.length, 'file')} not loaded</summary>
    <ul tabindex="0">${files.slice(0, MAX_RESOURCES).map(([url, reason]) => html`<li><code>${url}</code>: ${reason}</li>`)}</ul>
  </details>`;
  return html`<footer>
    <p class="grow">${icon('shield', 'size-14')}${hasScripts ? html`<b>This page has scripts. They do not run here.</b>` : 'Scripts do not run here.'}</p>
    ${refreshTo && html`<button class="link" title=${refreshTo} @click=${() => visit.go({ url: refreshTo })}>Follow its redirect</button>`}
    ${files.length > 0 ? list : nothing}
  </footer>`;
}
