// Keeps the state that the host has sent, draws it, and follows Home's links.
import './styles.ts';
import { html, nothing, render } from 'lit';
import type { FromHome, HomeState, ToHome } from '../protocol.ts';
import { hashOf, isHomePage, readRoute, type Route } from '../routes.ts';
import { backupOffer } from './backup-offer.ts';
import type { HomeContext } from './context.ts';
import { header } from './header.ts';
import { icon } from './icons.ts';
import { pageOf } from './pages.ts';

export class HomeApp {
  readonly #root: HTMLElement;
  readonly #send: (message: FromHome) => void;
  #state: Partial<HomeState> = {};
  #route: Route = { page: 'home' };
  #shownPage: Route['page'] | undefined;

  constructor(root: HTMLElement, send: (message: FromHome) => void) {
    this.#root = root;
    this.#send = send;
    root.addEventListener('click', (event) => this.#follow(event));
    send({ type: 'ready' });
  }

  receive(changes: ToHome): void {
    this.#state = Object.fromEntries(
      Object.entries({ ...this.#state, ...changes }).filter(([, value]) => value !== null),
    );
    const route = readRoute(changes.route ?? '');
    if (route !== undefined && isHomePage(route) && hashOf(route) !== hashOf(this.#route)) this.#route = route;
    this.#draw();
  }

  #follow(event: MouseEvent): void {
    const link = (event.target as Element).closest('a')?.getAttribute('href') ?? '';
    const { address = '' } = this.#state;
    const route = readRoute(link.startsWith(address) ? link.slice(address.length) : link);
    const wantsNewTab = (event.ctrlKey || event.metaKey) && link.startsWith('http');
    if (route === undefined || wantsNewTab) return;
    // The host would open the link in a browser.
    event.stopPropagation();
    event.preventDefault();
    this.#open(route, (event.target as Element).closest('[data-path]')?.getAttribute('data-path') ?? undefined);
  }

  /** To start a step from the map of a path chooses that path. */
  #open(route: Route, path?: string): void {
    if (isHomePage(route)) {
      this.#route = route;
      this.receive({ route: hashOf(route) });
    }
    this.#send({ type: 'open', route: hashOf(route), ...(route.page === 'step' && path !== undefined && { path }) });
  }

  #draw(): void {
    if (this.#state.course === undefined || this.#state.memory === undefined) return;
    const state = this.#state as HomeState;
    const route = this.#route;
    const context: HomeContext = {
      state,
      nowMs: Date.now(),
      send: this.#send,
      href: (target) => `${state.address ?? ''}${hashOf(target)}`,
      open: (target) => this.#open(target),
      redraw: () => this.#draw(),
    };
    const focused = document.activeElement;
    const isNewPage = this.#shownPage !== undefined && this.#shownPage !== route.page;
    this.#shownPage = route.page;
    if (isNewPage) scrollTo(0, 0);
    const notice = state.notice && html`<p class="home-notice" role="alert">${icon('warning')}${state.notice}</p>`;
    render(
      html`${state.host === 'vscode' ? header(context, route) : nothing}<main>${notice}${backupOffer(context)}${pageOf(context, route)}</main>`,
      this.#root,
    );
    if (document.hasFocus() && (isNewPage || focused?.isConnected === false)) this.#focusHeading();
  }

  /** A screen reader then announces the new page, and Tab goes on from its top. */
  #focusHeading(): void {
    const heading = this.#root.querySelector('h1');
    heading?.setAttribute('tabindex', '-1');
    heading?.focus({ preventScroll: true });
  }
}
