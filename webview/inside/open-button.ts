// The button Look Inside on the pod, workload, node or controller that has the pointer, the focus or the selection. The
// key O presses it.
import { html, nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { isOnlyInDraft } from '../store/draft.ts';
import { nameOf } from '../store/format.ts';
import { boxFor } from '../store/opened-box.ts';
import { boxOfCard, selectedName } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { isShortcut } from '../frame/keys.ts';
import { partNamed } from './named-part.ts';
import { openButtonSize as size, placeOpenButton } from './open-place.ts';
import styles from './open-button.css' with { type: 'text' };

/** The pointer may cross other parts on its way to the button. */
const graceMs = 200;

@customElement('kl-open')
export class OpenButton extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @state() private pointed = '';
  @state() private focused = '';
  #timer: ReturnType<typeof setTimeout> | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.listen('pointerover', ({ target }) => {
      clearTimeout(this.#timer);
      if (this.contains(target as Node)) return;
      const name = nameAt(target);
      this.#timer = setTimeout(() => (this.pointed = name), this.#name === '' ? 0 : graceMs);
    });
    this.listen('focusin', ({ target }) => {
      if (this.contains(target as Node)) return;
      this.focused = (target as Element).matches(':focus-visible') ? nameAt(target) : '';
      if (this.focused !== '') this.pointed = '';
    });
    this.listen('keydown', (event) => {
      if (!isShortcut(event) || !/^o$/i.test(event.key)) return;
      // A part that got the focus after a click had no focus ring then.
      if (event.target instanceof Element) this.focused = nameAt(event.target) || this.focused;
      this.#open();
    });
    this.listen('scroll', this.#place, { capture: true });
  }

  get #name(): string {
    return (
      [this.pointed, this.focused, selectedName(this.view)].find(
        (name) => showsButton(name) && !isOnlyInDraft(this.view, name),
      ) ?? ''
    );
  }

  protected override render() {
    const name = this.#name;
    if (name === '') return nothing;
    return html`<button class="open-button" hidden aria-label="Look Inside ${nameOf(name)}" title="Look Inside (O)" aria-keyshortcuts="O"
      @click=${this.#open}>${icon('inside', 'size-14')}Look Inside</button>`;
  }

  /** The picture is painted later in this frame. */
  protected override updated(): void {
    if (this.#name !== '') requestAnimationFrame(this.#place);
  }

  readonly #place = (): void => {
    const button = this.querySelector('button');
    if (button === null) return;
    const part = partNamed(this.#name);
    const [own, room] = [part && bodyOf(part), part?.closest('.in-picture')?.getBoundingClientRect()];
    button.hidden =
      !own ||
      !room ||
      own.bottom <= room.top ||
      own.top >= room.bottom ||
      own.right <= room.left ||
      own.left >= room.right;
    if (!own || !room) return;
    const others = [...document.querySelectorAll('.in-picture svg [data-object^="pods/"]')].filter(
      (other) => other !== part,
    );
    const { x, y } = placeOpenButton(own, room, others.map(bodyOf), this.#name.startsWith('nodes/'));
    button.style.left = `${x}px`;
    button.style.top = `${y}px`;
  };

  readonly #open = (): void => {
    const name = this.#name || this.focused || selectedName(this.view);
    const address = boxFor(name) ?? boxOfCard(this.view);
    if (address !== undefined && !isOnlyInDraft(this.view, name))
      this.conductor.boxes.open(address, partNamed(name)?.getBoundingClientRect());
  };
}

/** Without the glow around a pod's tile. */
function bodyOf(part: Element): DOMRect {
  const tile = part.matches('[data-object^="pods/"]') ? part.querySelector('rect:not([pointer-events=none])') : null;
  return (tile ?? part).getBoundingClientRect();
}

function nameAt(target: EventTarget | null): string {
  const part = (target as Element).closest('[data-object],[data-component]');
  return part?.getAttribute('data-object') ?? part?.getAttribute('data-component') ?? '';
}

/** A ReplicaSet leaves the button to its pods, and an agent to its node. */
function showsButton(name: string): boolean {
  const kind = boxFor(name)?.kind;
  return kind === 'workload' || kind === 'controller' || kind === 'scheduler' || /^(pods|nodes)\//.test(name);
}

addStyles(styles, { '--open-button-width': `${size.width}px`, '--open-button-height': `${size.height}px` });
