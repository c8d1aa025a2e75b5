// Puts the parts of the picture into an SVG element, and touches only those that have changed. The picture is one tab
// stop.
import { overlaps } from '../../lab-cluster/pictures/layout/boxes.ts';
import type { Box } from '../../lab-cluster/pictures/layout-types.ts';
import type { Part } from '../../lab-cluster/pictures/paint/scene.ts';

interface Drawn {
  readonly group: SVGGElement;
  readonly part: Part;
  /** Empty while the part is out of sight. Its group stays, for the keyboard and for screen readers. */
  readonly markup: string;
}

/** A smaller picture is drawn whole. */
const maxWholeParts = 200;

export class PartLayer {
  #root: Element | undefined;
  #parts: readonly Part[] = [];
  #drawn = new Map<string, Drawn>();
  #sight: Box | undefined;
  /** The key of the part that the Tab key reaches. */
  #stop = '';

  /** `sight` is the area that the user sees, or can pan to within a frame. */
  draw(root: Element, parts: readonly Part[], selected: string, sight: Box): void {
    if (root === this.#root && parts === this.#parts && sight === this.#sight) return;
    this.#sight = sight;
    this.#parts = parts;
    const before = root === this.#root ? this.#drawn : new Map<string, Drawn>();
    const hadFocus = root.contains(document.activeElement);
    const keys = new Set(parts.map(({ key }) => key));
    for (const [key, { group }] of before) {
      if (!keys.has(key)) group.remove();
    }
    this.#root = root;
    this.#drawn = new Map();
    let next = root.firstChild;
    for (const part of parts) {
      const old = before.get(part.key);
      const group = old?.group ?? document.createElementNS('http://www.w3.org/2000/svg', 'g');
      const markup =
        parts.length <= maxWholeParts || part.role === 'decoration' || overlaps(part.box, sight) ? part.markup : '';
      // The painter escapes all texts.
      if ((old?.markup ?? '') !== markup) group.innerHTML = markup;
      if (old?.part.label !== part.label || old.part.object !== part.object || old.part.component !== part.component)
        describe(group, part);
      // The menu key opens the menu of the selected pod.
      if (part.targets.some(({ key }) => key === selected)) group.setAttribute('data-inner', selected);
      else group.removeAttribute('data-inner');
      if (group === next) next = group.nextSibling;
      else root.insertBefore(group, next);
      this.#drawn.set(part.key, { group, part, markup });
    }
    const { stops } = this;
    const stop =
      stops.find(({ key }) => key === this.#stop) ?? stops.find(({ object }) => object !== undefined) ?? stops[0];
    if (stop === undefined) return;
    this.setStop(stop.key);
    if (hadFocus && !root.contains(document.activeElement)) this.focus(stop.key);
  }

  /** The parts that the arrow keys reach. */
  get stops(): readonly Part[] {
    return [...this.#drawn.values()].map(({ part }) => part).filter(isStop);
  }

  /** The part around an element. */
  partAt(target: EventTarget | null): Part | undefined {
    return this.#drawn.get((target as Element | null)?.closest('[data-part]')?.getAttribute('data-part') ?? '')?.part;
  }

  groupOf(key: string): SVGGElement | undefined {
    return this.#drawn.get(key)?.group;
  }

  setStop(key: string): void {
    if (key !== this.#stop) this.groupOf(this.#stop)?.setAttribute('tabindex', '-1');
    this.#stop = key;
    if (this.groupOf(key)?.getAttribute('tabindex') !== '0') this.groupOf(key)?.setAttribute('tabindex', '0');
  }

  focus(key = this.#stop): void {
    this.setStop(key);
    this.groupOf(key)?.focus({ preventScroll: true });
  }
}

function isStop({ role, label }: Part): boolean {
  return label !== '' && role !== 'line' && role !== 'caption';
}

function describe(group: SVGGElement, part: Part): void {
  const { key, label, role, object } = part;
  const attributes = {
    'data-part': key,
    'data-object': role === 'card' ? object : undefined,
    'data-component': part.component,
    // A button would take its name from its visible texts, which include the letter of each pod.
    role: label === '' ? undefined : role === 'button' ? role : 'img',
    'aria-roledescription': label === '' ? undefined : role,
    'aria-label': label || undefined,
    'aria-hidden': label === '' ? 'true' : undefined,
    tabindex: isStop(part) ? (group.getAttribute('tabindex') ?? '-1') : undefined,
  };
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined) group.removeAttribute(name);
    else group.setAttribute(name, value);
  }
}
