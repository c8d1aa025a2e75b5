// Shows a place of the manual, follows its links, and asks the host for the pictures of the page.
import './styles.ts';
import { html, nothing, render, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import {
  ANSWERS_WAIT,
  type Hit,
  type ManualPage,
  withoutTeaching,
} from '../../lab-cluster/features/manual/manual-types.ts';
import { hashOf, type Route } from '../home/routes.ts';
import { icon } from '../theme/icons.ts';
import { answerPart } from './answer-part.ts';
import { neighbours, outline, pageList, partCards, partOf, type Reading } from './contents.ts';
import { copyCode } from './copy-code.ts';
import { pageHtml } from './page-html.ts';
import type { FromManual, ToManual } from './protocol.ts';
import { SearchDialog } from './search-dialog.ts';
import { Trail } from './trail.ts';

type Start = Extract<ToManual, { type: 'manual' }>;

/** A heading above this line belongs to the section that the user reads. */
const READING_LINE_PX = 120;

export class ManualApp {
  readonly #root: HTMLElement;
  readonly #send: (message: FromManual) => void;
  readonly #trail = new Trail();
  #start: Start | undefined;
  #search: SearchDialog | undefined;
  #isExamRunning = false;

  constructor(root: HTMLElement, send: (message: FromManual) => void) {
    this.#root = root;
    this.#send = send;
    root.addEventListener('click', (event) => this.#click(event));
    addEventListener('keydown', (event) => this.#press(event));
    addEventListener('scroll', () => this.#markSection());
    send({ type: 'ready' });
  }

  receive(message: ToManual): void {
    if (message.type === 'manual') {
      this.#start = message;
      this.#renewSearch();
    } else if (message.type === 'exam' && message.isRunning !== this.#isExamRunning) {
      this.#isExamRunning = message.isRunning;
      this.#renewSearch();
      if (this.#reading !== undefined) this.#draw(this.#reading);
    } else if (message.type === 'show') this.#showForHost(message.place);
    else if (message.type === 'picture') this.#setPicture(message.name, message.url);
  }

  #renewSearch(): void {
    const manual = this.#start?.manual;
    this.#search =
      manual && new SearchDialog(this.#isExamRunning ? withoutTeaching(manual) : manual, (hit) => this.#openHit(hit));
  }

  /** A browser does not say that Back or Forward was pressed, so a neighbour in the trail counts as that. */
  #showForHost(place: string): void {
    // The host names the place again when it sends the pages.
    if (this.#start === undefined) return;
    const isWeb = this.#start.host === 'web';
    if (isWeb && place === this.#trail.current?.place) return;
    const step = isWeb ? ([-1, 1] as const).find((each) => this.#trail.neighbour(each) === place) : undefined;
    this.#go(step ?? place);
  }

  #follow(target: string | -1 | 1): void {
    this.#go(target);
    this.#send({ type: 'open', place: this.#trail.current?.place ?? '' });
  }

  #startWork(route: Route): void {
    this.#send({ type: 'start', route: hashOf(route) });
  }

  /** A section can be long, so the paragraph or row that was found is marked and brought into view. */
  #openHit({ place, excerpt, step }: Hit): void {
    if (step !== undefined) return this.#startWork({ page: 'step', step });
    this.#follow(place);
    const letters = (text: string | null): string => text?.replace(/[^\p{L}\d]/gu, '') ?? '';
    const wanted = letters(excerpt.join(''));
    const blocks = [...this.#root.querySelectorAll('article :is(.is-target, p, li, tr, pre):not(.folded-outline *)')];
    const start = blocks.findIndex((block) => block.matches('.is-target'));
    const found = blocks
      .slice(start + 1)
      .find(({ textContent }) => wanted !== '' && letters(textContent).includes(wanted));
    found?.classList.add('is-found');
    if (found !== undefined && found.getBoundingClientRect().top > innerHeight * 0.75)
      found.scrollIntoView({ block: 'center' });
  }

  #go(target: string | -1 | 1): void {
    const trail = this.#trail;
    if (trail.current !== undefined) trail.current.scrollPx = scrollY;
    if (typeof target === 'string') trail.add(target);
    else trail.move(target);
    const reading = this.#reading;
    if (reading === undefined) return;
    for (const dialog of this.#root.querySelectorAll('dialog')) dialog.close();
    this.#draw(reading);
    this.#send({ type: 'title', title: reading.page?.title ?? '', place: trail.current?.place ?? '' });
    for (const { dataset } of this.#root.querySelectorAll<HTMLElement>('img[data-picture]:not([src])'))
      this.#send({ type: 'picture', name: dataset['picture'] ?? '' });
    this.#root.querySelector('.side [aria-current]')?.scrollIntoView({ block: 'nearest' });
    this.#reveal();
  }

  /** The focus moves along, so that a screen reader announces the place, and Tab continues from there. */
  #reveal(): void {
    const { place = '', scrollPx } = this.#trail.current ?? {};
    const name = CSS.escape(place.split('#')[1] ?? '');
    const target = this.#root.querySelector<HTMLElement>(`article :is([id="${name}"], [data-name="${name}"])`);
    for (const { classList } of this.#root.querySelectorAll('.is-target, .is-found'))
      classList.remove('is-target', 'is-found');
    target?.classList.add('is-target');
    if (scrollPx !== undefined || target === null) scrollTo(0, scrollPx ?? 0);
    else target.scrollIntoView();
    if (document.hasFocus()) (target ?? this.#root.querySelector('h1'))?.focus({ preventScroll: true });
    this.#markSection();
  }

  get #reading(): Reading | undefined {
    if (this.#start === undefined) return undefined;
    const { manual, address = '' } = this.#start;
    const [id] = this.#trail.current?.place.split('#') ?? [];
    return {
      manual,
      page: manual.pages.find((page) => page.id === id),
      href: (place) => address + hashOf({ page: 'manual', place }),
    };
  }

  #click(event: MouseEvent): void {
    const target = event.target as HTMLElement;
    // Only the backdrop is the dialog itself. An enlarged picture closes at any click.
    if (target instanceof HTMLDialogElement || target.closest('dialog.enlarged'))
      return target.closest('dialog')?.close();
    if (target.matches('.copy')) return copyCode(target);
    const picture = target.closest('.picture')?.querySelector('img');
    if (picture) return this.#enlarge(picture);
    const link = target.closest<HTMLElement>('a[data-place]');
    if (link === null || ((event.ctrlKey || event.metaKey) && this.#start?.address !== undefined)) return;
    // The host would open the link in a browser.
    event.stopPropagation();
    event.preventDefault();
    this.#follow(link.dataset['place'] ?? '');
  }

  /** In VS Code, Ctrl+K begins the editor's own shortcuts. */
  #press(event: KeyboardEvent): void {
    const isShortcut =
      event.ctrlKey || event.metaKey ? event.key === 'k' && this.#start?.host === 'web' : event.key === '/';
    if (!isShortcut || this.#root.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    this.#search?.show();
  }

  #setPicture(name: string, url: string | undefined): void {
    for (const picture of this.#root.querySelectorAll<HTMLImageElement>(`img[data-picture="${CSS.escape(name)}"]`)) {
      if (url === undefined) picture.closest('.picture')?.remove();
      else picture.src = url;
    }
  }

  #enlarge({ src, alt }: HTMLImageElement): void {
    const dialog = this.#root.querySelector<HTMLDialogElement>('dialog.enlarged');
    if (dialog === null) return;
    render(
      html`<button class="tool" aria-label="Close">${icon('close')}</button><div tabindex="0"><img src=${src} alt=${alt}></div>`,
      dialog,
    );
    dialog.showModal();
  }

  #showMenu(): void {
    this.#root.querySelector<HTMLDialogElement>('dialog.menu')?.showModal();
    this.#root.querySelector('.menu [aria-current]')?.scrollIntoView({ block: 'center' });
  }

  #markSection(): void {
    const [reading, list] = [this.#reading, this.#root.querySelector<HTMLElement>('.outline>div')];
    if (reading === undefined || list === null) return;
    const headings = [...this.#root.querySelectorAll('article :is(h2,h3)[id]')];
    const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    const passed = headings.findLast((heading) => isAtEnd || heading.getBoundingClientRect().top < READING_LINE_PX);
    const current = (isAtEnd ? headings.find((heading) => heading.matches('.is-target')) : undefined) ?? passed;
    render(outline(reading, current?.id ?? ''), list);
  }

  #draw(reading: Reading): void {
    const { page } = reading;
    render(
      html`<div class="manual ${page === undefined ? 'is-front' : ''}">
        <header class="bar">
          <button class="tool to-menu" aria-haspopup="dialog" @click=${() => this.#showMenu()}>${icon('text')}<span>Contents</span></button>
          ${this.#start?.host === 'vscode' ? [this.#stepButton(-1), this.#stepButton(1)] : nothing}${this.#searchButton('Search')}
        </header>
        <nav class="side pages" aria-label="All pages">${pageList(reading)}</nav>
        <main>${page === undefined ? this.#front(reading) : this.#article(reading, page)}</main>
        <nav class="outline" aria-label="On this page" ?hidden=${outline(reading, '') === nothing}><p>On this page</p><div></div></nav>
      </div>
      <dialog class="menu" aria-label="Contents"><div class="pages">
        <button class="tool" aria-label="Close" @click=${(event: Event) => (event.target as Element).closest('dialog')?.close()}>${icon('close')}</button>
        ${pageList(reading)}
      </div></dialog>
      <dialog class="enlarged" aria-label="Picture"></dialog>${this.#search?.element}`,
      this.#root,
    );
  }

  #front(reading: Reading): TemplateResult {
    const { manual, href } = reading;
    const place = this.#trail.current?.place ?? '';
    const introduction = pageHtml(
      { id: '', title: '', markdown: manual.introduction },
      { pictures: manual.pictures, href },
    );
    return html`${place === '' ? nothing : html`<p class="notice" role="alert">The manual has no page “${place.slice(0, 100)}”. Try the search.</p>`}
      <h1 tabindex="-1">The manual</h1>
      <div class="prose lead">${unsafeHTML(introduction)}</div>
      ${this.#searchButton('Search, or ask a question')}${partCards(reading)}`;
  }

  #article(reading: Reading, page: ManualPage): TemplateResult {
    const { manual, href } = reading;
    if (this.#isExamRunning && page.answer !== undefined)
      return html`<article class="prose"><h1 tabindex="-1">${page.title}</h1><p class="notice">${ANSWERS_WAIT}</p></article>`;
    const sections = outline(reading, '');
    return html`<article class="prose">
        <p class="part-name">${partOf(manual, page)?.title}</p>
        <h1 tabindex="-1">${page.title}</h1>
        ${sections === nothing ? nothing : html`<details class="folded-outline"><summary>On this page${icon('next')}</summary>${sections}</details>`}
        ${unsafeHTML(pageHtml(page, { pictures: manual.pictures, href }))}${answerPart(reading, (route) => this.#startWork(route))}
      </article>${neighbours(reading)}`;
  }

  #searchButton(text: string): TemplateResult {
    return html`<button class="to-search" aria-haspopup="dialog" aria-keyshortcuts="/" @click=${() => this.#search?.show()}>
      ${icon('search')}<span>${text}</span><kbd aria-hidden="true">/</kbd></button>`;
  }

  #stepButton(step: -1 | 1): TemplateResult {
    const [name, shape] = step < 0 ? (['Back', 'previous'] as const) : (['Forward', 'next'] as const);
    return html`<button class="tool" aria-label=${name} title=${name} ?disabled=${this.#trail.neighbour(step) === undefined}
      @click=${() => this.#follow(step)}>${icon(shape)}</button>`;
  }
}
