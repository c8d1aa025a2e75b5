// The bar at the top of the page: Home's pages, the user's current work, and the buttons for commands, colours and
// sharing.
import { html, nothing, render, type TemplateResult } from 'lit';
import { hashOf, readRoute } from '../../../webview/home/routes.ts';
import { icon } from '../../../webview/theme/icons.ts';
import { LOGO, PRODUCT } from '../frame/outline.ts';
import { problemText, type StorageProblem } from '../storage/storage-problem.ts';
import { namedIcon, splitIcon, toolButton } from '../theme/icons.ts';
import type { Themes } from '../theme/themes.ts';
import './header.css';

interface HeaderParts {
  readonly run: (command: string, ...args: unknown[]) => void;
  readonly themes: Themes;
  readonly isEmbedded: boolean;
}

/** What the workbench has: a step of the course, a mock exam, a shared link or the playground. */
export interface Work {
  readonly address: string;
  readonly title: string;
}

interface HeaderState {
  /** The address of Home's page or of the manual, while it covers the workbench. */
  readonly home?: string | undefined;
  /** That of the manual's current page. */
  readonly manualTitle?: string;
  readonly work?: Work | undefined;
  /** Says whose cluster runs. */
  readonly owner?: { readonly text: string; readonly tooltip?: string; readonly command?: string } | undefined;
  readonly canShare?: boolean;
  readonly problem?: StorageProblem | undefined;
  /** Why the page did not start. */
  readonly failure?: string;
  /** A click waits for the extension or for a cluster. */
  readonly isBusy?: boolean;
}

const TABS = [
  ['home', 'Home'],
  ['paths', 'Paths'],
  ['exams', 'Exams'],
  ['playground', 'Playground'],
  ['teach', 'Teach'],
  ['ask', 'Ask'],
  ['manual', 'Manual'],
] as const;

export class Header {
  readonly element = document.createElement('header');
  readonly #parts: HeaderParts;
  #state: HeaderState = {};

  constructor(parts: HeaderParts) {
    this.#parts = parts;
    this.element.className = parts.isEmbedded ? 'top is-slim' : 'top';
    parts.themes.onChange(() => this.update({}));
  }

  update(changes: HeaderState): void {
    const { home, manualTitle, work, problem, failure, isBusy } = (this.#state = { ...this.#state, ...changes });
    const page = readRoute(home ?? work?.address ?? '')?.page;
    const tab = TABS.find(([name]) => name === (page === 'review' ? 'exams' : page));
    const title = (page === 'manual' && manualTitle) || (tab?.[1] ?? work?.title);
    document.title = title === undefined || page === 'home' ? PRODUCT : `${title} · ${PRODUCT}`;
    this.element.classList.toggle('is-at-home', home !== undefined);
    render(
      html`<div class="top-bar">
          <span class="logo" aria-hidden="true">${LOGO.map(([letter, fill]) => html`<b style="--fill:${fill}">${letter}</b>`)}</span>
          <h1>${PRODUCT}</h1>
          ${this.#navigation(tab?.[0])}${this.#buttons()}
        </div>
        <div class="top-busy" role="status">${isBusy === true ? html`<span>${namedIcon('loading', 'spin')}Loading…</span>` : nothing}</div>
        ${failure === undefined ? nothing : html`<div class="top-problem">${icon('warning', 'warn')}<p role="alert">${failure}</p></div>`}
        ${problem === undefined ? nothing : this.#banner(problem)}`,
      this.element,
    );
  }

  #banner(problem: StorageProblem): TemplateResult {
    const { run } = this.#parts;
    const hasRows = problem.type === 'unreadableRows';
    return html`<div class="top-problem">${icon('warning', 'warn')}<p role="alert">${problemText(problem)}</p>
      <button class="button" ?hidden=${!hasRows && problem.type !== 'notRead'} @click=${() => location.reload()}>Reload</button>
      <button class="button" @click=${() => run('kubelab.page.exportWork')}>Export My Work</button>
      <button class="button" ?hidden=${!hasRows} @click=${() => run('kubelab.page.discardUnreadable')}>Discard…</button>
    </div>`;
  }

  #navigation(current: string | undefined): TemplateResult {
    const { isEmbedded, run } = this.#parts;
    const { home, work } = this.#state;
    if (isEmbedded)
      return html`<span class="grow"><button class="tool" ?hidden=${!home || !work} @click=${() => run('kubelab.page.showWork')}>Back</button></span>`;
    const link = ({ address, title }: Work, isCurrent: boolean, kind: string): TemplateResult =>
      html`<a class=${kind} href=${address} aria-current=${isCurrent ? 'page' : nothing}>${title}</a>`;
    return html`<nav aria-label="Main">
      ${TABS.map(([page, title]) => link({ address: hashOf({ page }), title }, page === current, `to-${page}`))}
      ${work === undefined || readRoute(work.address)?.page === 'playground' ? nothing : link(work, home === undefined, 'place ellipsis')}
    </nav>`;
  }

  #buttons(): TemplateResult {
    const { run, themes, isEmbedded } = this.#parts;
    const { home, work, owner, canShare = false } = this.#state;
    const isPlayground = readRoute(work?.address ?? '')?.page === 'playground';
    const { text = '', tooltip = '', command = '' } = owner ?? {};
    const [otherTheme, shape] = themes.isDark ? ['light', 'sun'] : ['dark', 'moon'];
    const forWork = html`
      <button class="tool wide to-tour" ?hidden=${isEmbedded || !isPlayground} @click=${() => run('kubelab.getStarted')}>Get Started</button>
      <button class="tool wide owner" ?hidden=${isEmbedded || text === ''} aria-haspopup="dialog" title=${tooltip} @click=${() => run(command)}>
        ${splitIcon(text).text}${icon('down')}
      </button>
      <button class="tool" aria-label="Commands F1" aria-haspopup="dialog" @click=${() => run('kubelab.page.showCommands')}>
        ${icon('search')}<span class="wide"><span class="widest">Commands </span><kbd>F1</kbd></span>
      </button>
      <button class="tool" ?hidden=${!canShare} aria-label="Share" @click=${() => run('kubelab.page.share')}>
        ${namedIcon('share')}<span class="wide">Share</span>
      </button>`;
    return html`${home === undefined ? forWork : nothing}
      <button class="tool wide to-editor" @click=${() => run('kubelab.page.openInVsCode')}>Open in VS Code</button>
      <span class="theme-switch wide">${toolButton(`Switch to ${otherTheme} colours`, namedIcon(shape), () => themes.toggle())}</span>
      ${toolButton('Menu', icon('more'), (button) => run('kubelab.page.showMenu', button))}`;
  }
}
