// The bar at the top of the page: where the user is, the menu of the course, the commands, the colours and Share.
import { html, nothing, render } from 'lit';
import { icon } from '../../../webview/theme/icons.ts';
import { lessonsViewId } from '../../views/registry.ts';
import type { PageWorkspace } from '../files/workspace.ts';
import { namedIcon, splitIcon, toolButton } from '../theme/icons.ts';
import type { Themes } from '../theme/themes.ts';
import { LOGO, PRODUCT } from './outline.ts';
import type { StatusItem } from './status-line.ts';

interface HeaderParts {
  readonly run: (command: string) => void;
  readonly themes: Themes;
  readonly storage: PageWorkspace['storage'];
  readonly isEmbedded: boolean;
}

export class Header {
  readonly element = document.createElement('header');
  readonly #parts: HeaderParts;
  #place = 'Course';
  #owner: StatusItem | undefined;

  constructor(parts: HeaderParts) {
    this.#parts = parts;
    this.element.className = parts.isEmbedded ? 'top is-slim' : 'top';
    parts.themes.onChange(() => this.#draw());
    parts.storage.onDidChangeProblem(() => this.#draw());
    this.#draw();
  }

  /** The menu of the course opens below it. */
  get menuButton(): HTMLElement {
    return this.element.querySelector('.place') ?? this.element;
  }

  setPlace(place: string): void {
    this.#place = place;
    document.title = `${place} · ${PRODUCT}`;
    this.#draw();
  }

  setOwner(item: StatusItem | undefined): void {
    this.#owner = item;
    this.#draw();
  }

  #draw(): void {
    const { run, themes, storage, isEmbedded } = this.#parts;
    const course = html`<span class="muted product" aria-hidden="true">/</span>
      <button class="tool place" aria-haspopup="dialog" title="Lessons, drills, exams and the playground" @click=${() => run(`${lessonsViewId}.focus`)}>
        <span class="ellipsis">${this.#place}</span>${icon('down')}
      </button>`;
    const { text = '', tooltip = '', command = '' } = this.#owner ?? {};
    const owner = html`<button class="tool wide owner" aria-haspopup="dialog" title=${tooltip} @click=${() => run(command)}>
      ${splitIcon(text).text}${icon('down')}
    </button>`;
    const [otherTheme, shape] = themes.isDark ? ['light', 'sun'] : ['dark', 'moon'];
    render(
      html`<div class="top-bar">
          <span class="logo" aria-hidden="true">${LOGO.map(([letter, fill]) => html`<b style="--fill:${fill}">${letter}</b>`)}</span>
          <h1 class="product">${PRODUCT}</h1>
          ${isEmbedded ? nothing : course}
          <span class="grow"></span>
          <span class="muted where">The cluster runs in this browser tab.</span>
          ${isEmbedded || text === '' ? nothing : owner}
          <button class="tool" aria-label="Commands F1" aria-haspopup="dialog" @click=${() => run('kubelab.page.showCommands')}>
            ${icon('search')}<span class="wide">Commands <kbd>F1</kbd></span>
          </button>
          <span class="theme-switch wide">${toolButton(`Switch to ${otherTheme} colours`, namedIcon(shape), () => themes.toggle())}</span>
          <button class="button wide" @click=${() => run('kubelab.page.openInVsCode')}>Open in VS Code</button>
          <button class="button primary" aria-label="Share" @click=${() => run('kubelab.page.share')}>
            ${namedIcon('share')}<span class="wide">Share</span>
          </button>
        </div>
        ${storage.problem === undefined ? nothing : html`<p class="top-problem">${icon('warning', 'warn')}${storage.problem}</p>`}`,
      this.element,
    );
  }
}
