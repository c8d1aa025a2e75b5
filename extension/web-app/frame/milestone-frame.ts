// What a milestone adds to the frame: a terminal that folds into a bar, and tabs for when editor and picture share a
// column.
import { html, render, type TemplateResult } from 'lit';
import { icon } from '../../../webview/theme/icons.ts';
import type { Pane } from './pane.ts';

type Shared = 'editor' | 'picture';

interface Situation {
  readonly isActive: boolean;
  readonly hasEditor: boolean;
  /** The picture's area shows the application's page, which gets the editor's room too. */
  readonly showsPage: boolean;
}

export class MilestoneFrame {
  readonly tabs = Object.assign(document.createElement('div'), { className: 'shared-tabs' });
  /** The one that the learner has wanted last. */
  front: Shared = 'editor';
  readonly #fold = Object.assign(document.createElement('button'), { className: 'tool terminal-fold' });
  readonly #narrow = matchMedia('(max-width: 1299px)');
  readonly #onChange: () => void;
  #isFolded = true;

  constructor(terminals: Pane, onChange: () => void) {
    this.#onChange = onChange;
    terminals.element.append(this.#fold);
    this.#fold.addEventListener('click', () => this.foldTerminal(!this.#isFolded));
    terminals.body.addEventListener('focusin', () => this.foldTerminal(false));
    matchMedia(this.#narrow.media).addEventListener('change', onChange);
  }

  show(area: Shared): void {
    this.front = area;
    this.#onChange();
  }

  foldTerminal(isFolded: boolean): void {
    this.#isFolded = isFolded;
    this.#onChange();
  }

  /** Returns the area that the other one covers. */
  arrange(frame: HTMLElement, { isActive, hasEditor, showsPage }: Situation): Shared | undefined {
    const isShared = isActive && hasEditor && (this.#narrow.matches || showsPage);
    frame.classList.toggle('has-shared-column', isShared);
    frame.classList.toggle('has-folded-terminal', isActive && this.#isFolded);
    this.#fold.hidden = !isActive;
    this.#fold.ariaExpanded = String(!this.#isFolded);
    this.#fold.ariaLabel = this.#fold.title = this.#isFolded ? 'Open the terminal' : 'Fold the terminal away';
    render(icon(this.#isFolded ? 'up' : 'down'), this.#fold);
    this.tabs.hidden = !isShared;
    render([this.#tab('editor', 'Editor'), this.#tab('picture', showsPage ? 'Your app' : 'Cluster view')], this.tabs);
    if (!isShared) return undefined;
    return this.front === 'editor' ? 'picture' : 'editor';
  }

  #tab(area: Shared, label: string): TemplateResult {
    return html`<button aria-pressed=${this.front === area} @click=${() => this.show(area)}>${label}</button>`;
  }
}
