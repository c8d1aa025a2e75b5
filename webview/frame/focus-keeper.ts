// Gives the focus a new place when the element that had it has left the page.

/** For each part of the frame, where the focus goes. The first that exists gets it. */
const successors: Readonly<Record<string, readonly string[]>> = {
  'kl-explain': ['.explanation', '.explain-button'],
  // A second press of Enter must not start the action that has taken the button's place.
  'kl-card': ['.explain-button'],
  'kl-bar': ['.step[tabindex="0"]', '.time-bar .play'],
  '.panel': ['.in-picture [tabindex="0"]', '.back', '.explain-button'],
};

export class FocusKeeper {
  #part: string | undefined;

  /** Call it before the page changes. */
  remember(): void {
    const focused = document.activeElement;
    if (focused !== null && focused !== document.body)
      this.#part = Object.keys(successors).find((part) => focused.closest(part));
  }

  /** Call it when all elements are drawn. `preferred` is the part of the picture from which the user has come back. */
  restore(preferred?: HTMLElement | SVGElement | null): void {
    const [part, focused] = [this.#part, document.activeElement];
    this.#part = undefined;
    // The focus also follows the current step.
    const isLost = focused === document.body || focused?.matches('.step[tabindex="-1"]') === true;
    if (part === undefined || !isLost || !document.hasFocus()) return;
    const selectors = [...(successors[part] ?? []), ...(successors['.panel'] ?? [])];
    const next = selectors.map((selector) => document.querySelector<HTMLElement>(selector)).find(Boolean);
    (preferred ?? next)?.focus({ preventScroll: true });
  }
}
