// The four areas of the page: lesson and files, the editor, the picture and the terminals. An empty one gives its room
// to the others. A phone shows one at a time, with the terminal below the picture, and after Run also below the lesson.
import { html, render, type TemplateResult } from 'lit';
import type * as api from 'vscode';
import { icon, type IconName } from '../../../webview/theme/icons.ts';
import { isEditedCopy } from '../files/paths.ts';
import type { PageWorkspace } from '../files/workspace.ts';
import { EventEmitter } from '../values/api-values.ts';
import './frame.css';
import { MilestoneFrame } from './milestone-frame.ts';
import { Pane } from './pane.ts';
import { addSplitter } from './splitter.ts';

interface Area {
  readonly element: HTMLElement;
  focus(): void;
}

const RING_MS = 1200;

export class Frame {
  readonly element = Object.assign(document.createElement('main'), { className: 'frame' });
  readonly switcher = Object.assign(document.createElement('nav'), { className: 'switcher' });
  readonly side = new Pane('side', 'Lesson and files');
  readonly picture = new Pane('picture', 'Picture');
  readonly terminals = new Pane('terminals', 'Terminals');
  /** The parts that only a milestone's layout has. */
  readonly milestone = new MilestoneFrame(this.terminals, () => this.#update());
  readonly #editor: Area;
  readonly #editors: PageWorkspace['editors'];
  readonly #phone = matchMedia('(max-width: 759px)');
  readonly #wide = matchMedia('(min-width: 1700px)');
  /** A laptop has no room for a lesson above its file. */
  readonly #low = matchMedia('(min-width: 1240px) and (max-height: 819px)');
  readonly #wishes = new EventEmitter<void>();
  #front: Area = this.side;
  #isCovered = false;
  #hasTerminalBelowSide = false;
  #isPictureLarge = false;

  /** Fires when the user should see the areas instead of Home. */
  readonly onWanted = this.#wishes.event;

  constructor(editors: PageWorkspace['editors'], memory: api.Memento) {
    const element = Object.assign(document.createElement('div'), { className: 'pane editing' });
    element.append(editors.element);
    this.#editors = editors;
    this.#editor = { element, focus: () => editors.focus() };
    this.element.setAttribute('aria-label', 'Workbench');
    this.switcher.setAttribute('aria-label', 'Parts of the page');
    this.element.append(...this.#areas.map((area) => area.element));
    this.element.append(this.milestone.tabs);
    for (const split of [
      { variable: 'side-width', label: 'Width of the lesson', pane: this.side.element, edge: 'right' },
      { variable: 'editor-height', label: 'Height of the editor', pane: element, edge: 'top' },
      { variable: 'editor-width', label: 'Width of the editor', pane: element, edge: 'right' },
      { variable: 'terminal-height', label: 'Height of the terminal', pane: this.terminals.element, edge: 'top' },
    ] as const)
      addSplitter(this.element, memory, split);
    for (const pane of [this.side, this.picture, this.terminals]) {
      pane.onChange(() => this.#update());
      pane.onWanted(() => pane.element.matches('.is-covered') && this.bringToFront(pane));
    }
    editors.onDidChangeTabs(() => this.#update());
    editors.onDidShow(({ preserveFocus }) => {
      this.milestone.front = 'editor';
      return preserveFocus ? this.#update() : this.bringToFront(this.#editor);
    });
    for (const { media } of [this.#phone, this.#wide, this.#low])
      matchMedia(media).addEventListener('change', () => this.#update());
    this.#update();
  }

  get purpose(): string {
    return this.element.dataset['purpose'] ?? '';
  }

  /** It decides the sizes that the user has not chosen. */
  setPurpose(purpose: 'lesson' | 'milestone' | 'drill' | 'exam' | 'playground' | 'tour'): void {
    this.element.dataset['purpose'] = purpose;
    this.side.update();
  }

  /** In the playground, the editor gets the room that a short list of files doesn't need. */
  fitEditorBelow(list: HTMLElement): void {
    new ResizeObserver(() => this.element.style.setProperty('--list-height', `${list.offsetHeight}px`)).observe(list);
  }

  /** In a lesson, an empty terminal gives its room to the picture. */
  setTerminalEmpty(isEmpty: boolean): void {
    this.element.classList.toggle('has-empty-terminal', isEmpty);
  }

  /** Says that the cluster is starting, until the result is called. */
  veilPicture(): () => void {
    this.picture.body.inert = true;
    return () => (this.picture.body.inert = false);
  }

  /** The picture covers the other areas, until one of them is wanted. It doesn't interrupt a learner who is typing. */
  enlargePicture(isLarge: boolean): void {
    const isTyping = [this.#editor, this.terminals].some(({ element }) => element.contains(document.activeElement));
    if (isLarge === this.#isPictureLarge || (isLarge && isTyping)) return;
    const area = isLarge ? this.picture : this.side;
    this.#isPictureLarge = isLarge;
    this.bringToFront(area);
    area.focus();
  }

  bringToFront(area: Area): void {
    this.#isPictureLarge &&= area === this.picture;
    this.#front = area;
    if (area === this.#editor) this.milestone.front = 'editor';
    if (area === this.picture) this.milestone.front = 'picture';
    this.#hasTerminalBelowSide = false;
    this.#update();
    this.#wishes.fire();
  }

  /** On a phone the lesson stays in view, because it explains the output. */
  uncoverTerminal(): void {
    this.#hasTerminalBelowSide = true;
    this.milestone.foldTerminal(false);
    this.#update();
  }

  setCovered(isCovered: boolean): void {
    this.#isCovered = isCovered;
    this.#update();
  }

  /**
   * Moves the keyboard to the next area or the one before. `others` follow the areas, if they have a button. `cover`
   * replaces the areas.
   */
  cycleFocus(step: 1 | -1, others: readonly HTMLElement[], cover: Area | undefined): void {
    const outside = others.flatMap((element) => {
      const button = element.querySelector<HTMLElement>('a, button:not([hidden])');
      return button === null ? [] : [{ element, focus: () => button.focus() }];
    });
    const stops = [...(cover === undefined ? this.#areas : [cover]), ...outside].filter(
      ({ element }) => !element.hidden,
    );
    const next = stops.at(
      (stops.findLastIndex(({ element }) => element.contains(document.activeElement)) + step) % stops.length,
    );
    if (next === this.#editor) this.bringToFront(next);
    next?.focus();
    // A frame has no ring of its own.
    const ring = { outline: '2px solid var(--accent)', outlineOffset: '-2px' };
    next?.element.animate([ring, ring], RING_MS);
  }

  get #areas(): readonly Area[] {
    return [this.side, this.#editor, this.picture, this.terminals];
  }

  #update(): void {
    const { side, picture, terminals } = this;
    this.#editor.element.hidden = this.#editors.tabs.length === 0;
    picture.element.hidden = picture.active === undefined;
    terminals.element.hidden = picture.active === undefined && terminals.active === undefined;
    const isMilestone = this.purpose === 'milestone' && !this.#phone.matches && !picture.element.hidden;
    const behind = this.milestone.arrange(this.element, {
      isActive: isMilestone && !this.#isCovered,
      hasEditor: !this.#editor.element.hidden,
      showsPage: picture.active?.close !== undefined,
    });
    const hidden = behind && { editor: this.#editor, picture }[behind];
    const wantsColumn = isMilestone || this.#wide.matches || (this.#low.matches && this.purpose !== 'playground');
    this.element.classList.toggle(
      'has-editor-column',
      wantsColumn && !this.#editor.element.hidden && !picture.element.hidden,
    );
    if (this.#front.element.hidden) this.#front = side;
    this.element.classList.toggle(
      'edits-object',
      this.#editors.visible.some(({ document }) => isEditedCopy(document.uri.path)),
    );
    this.element.classList.toggle('has-large-picture', this.#isPictureLarge);
    const hasTerminalBelow = this.#front === picture || (this.#front === side && this.#hasTerminalBelowSide);
    for (const area of this.#areas) {
      const isBehind = this.#phone.matches && area !== this.#front && !(area === terminals && hasTerminalBelow);
      const isCovered = this.#isCovered || (this.#isPictureLarge ? area !== picture : isBehind || area === hidden);
      area.element.classList.toggle('is-covered', isCovered);
      if (area instanceof Pane) area.setCovered(isCovered);
    }
    const button = (area: Area, shape: IconName, label: string): TemplateResult =>
      html`<button ?hidden=${area.element.hidden} aria-current=${area === this.#front} @click=${() => this.bringToFront(area)}>${icon(shape)}${label}</button>`;
    render(
      [
        button(side, 'text', side.active?.label ?? 'Lesson'),
        button(this.#editor, 'file', 'Editor'),
        button(picture, 'scheduler', 'Cluster view'),
        button(terminals, 'terminal', 'Terminal'),
      ],
      this.switcher,
    );
  }
}
