// Keeps the layout of the picture. Cards get new places only on request, when most of the application is new, or to
// stay in view.
import type { Card, Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { isAuthored, isFreshLayoutDue, layOut } from '../../lab-cluster/pictures/layout/lay-out.ts';
import type { Box, Layout, LayoutWish } from '../../lab-cluster/pictures/layout-types.ts';

export interface Arrangement {
  readonly diagram: Diagram;
  readonly wish: LayoutWish;
  readonly layout: Layout;
  /** Grows with each fresh layout. */
  readonly version: number;
  /** The size of the panel before it got too small for its layout. */
  readonly shrunkFrom?: LayoutWish | undefined;
}

/** Objects that follow each other within this time belong to one file. */
const arrivalMs = 4000;

export class Arranger {
  #live: Arrangement | undefined;
  /**
   * The past starts from the live layout and never changes it, so a replay ends with the picture that it began with.
   */
  #past: Arrangement | undefined;
  #version = 0;
  /** When objects last arrived, and the layout before the first of them. */
  #arrival: { readonly before: Arrangement | undefined; readonly atMs: number } | undefined;
  /** The layout before a draft last brought new cards. */
  #beforeDraft: Arrangement | undefined;

  /** The next layout is a fresh one. */
  forget(): void {
    this.#live = undefined;
    this.#past = undefined;
    this.#arrival = undefined;
    this.#beforeDraft = undefined;
  }

  arrange(diagram: Diagram, wish: LayoutWish, { isPast }: { readonly isPast: boolean }): Arrangement {
    const last = isPast ? (this.#past ?? this.#live) : this.#live;
    const isSame = last?.diagram === diagram && isSameWish(last.wish, wish);
    const next = isSame ? last : this.#after(isPast ? last : this.#base(diagram), diagram, wish);
    this.#past = isPast ? next : undefined;
    if (!isPast) this.#live = next;
    return next;
  }

  /** The objects of a file arrive one by one. They are placed together, as if all had come at once. */
  #base(diagram: Diagram): Arrangement | undefined {
    const known = new Set(this.#live?.diagram.cards.filter(isApplied).map(({ key }) => key));
    if (diagram.cards.every((card) => !isApplied(card) || known.has(card.key))) return this.#draftBase(diagram);
    const nowMs = performance.now();
    const before =
      this.#arrival !== undefined && nowMs - this.#arrival.atMs < arrivalMs ? this.#arrival.before : this.#live;
    this.#beforeDraft = undefined;
    this.#arrival = { before, atMs: nowMs };
    return before;
  }

  /** While the user types a name, each letter replaces a card. Each of these takes the place of the first one. */
  #draftBase({ cards }: Diagram): Arrangement | undefined {
    const [last, next] = [this.#live?.diagram.cards ?? [], cards].map(
      (all) => new Set(all.filter(({ presence }) => presence !== 'exists').map(({ key }) => key)),
    ) as [Set<string>, Set<string>];
    if ([...next].every((key) => last.has(key))) return this.#live;
    const isRenamed = [...last].some((key) => !next.has(key));
    if (!isRenamed || this.#beforeDraft === undefined) this.#beforeDraft = this.#live;
    return this.#beforeDraft;
  }

  #after(last: Arrangement | undefined, diagram: Diagram, wish: LayoutWish): Arrangement {
    const isKept =
      last !== undefined && hasSameChoices(last.wish, wish) && !isFreshLayoutDue(diagram, wish, last.layout);
    const layout = layOut(diagram, wish, isKept ? last.layout : undefined);
    if (isKept && hidesNewCard(last.layout, layout, diagram, wish)) return this.#after(undefined, diagram, wish);
    if (!isKept) return { diagram, wish, layout, version: ++this.#version };
    return this.#refitted(last, { ...last, diagram, wish, layout });
  }

  /**
   * A panel that shrinks gets a fresh layout if that shows more cards. The detail returns when the panel grows again.
   */
  #refitted(last: Arrangement, kept: Arrangement): Arrangement {
    const { diagram, wish, layout, shrunkFrom } = kept;
    if (shrunkFrom !== undefined && isSmaller(last.wish, wish)) {
      return {
        ...this.#after(undefined, diagram, wish),
        shrunkFrom: isSmaller(wish, shrunkFrom) ? shrunkFrom : undefined,
      };
    }
    if (last.layout.scale < 1 && isSmaller(last.wish, wish)) return this.#after(undefined, diagram, wish);
    const isCutBy = (side: 'width' | 'height'): boolean =>
      wish[side] < last.wish[side] && cutCards(last.layout, last.wish, side) === 0 && cutCards(layout, wish, side) > 0;
    const side = (['width', 'height'] as const).find(isCutBy);
    if (side === undefined) return kept;
    const fresh = layOut(diagram, wish, undefined);
    if (cutCards(fresh, wish, side) >= cutCards(layout, wish, side)) return kept;
    return { diagram, wish, layout: fresh, version: ++this.#version, shrunkFrom: shrunkFrom ?? last.wish };
  }
}

/** True if the picture had all its cards in view, and an object that the user has just added would be out of view. */
function hidesNewCard(before: Layout, layout: Layout, { cards }: Diagram, { width, height }: LayoutWish): boolean {
  if (layout === before) return false;
  const isOut = (box: Box, { scale }: Layout) =>
    (box.x + box.width) * scale > width + 1 || (box.y + box.height) * scale > height + 1;
  const known = new Set(before.cards.map(({ key }) => key));
  const isAdded = (card: Card) =>
    !known.has(card.key) && (isApplied(card) || card.presence === 'planned' || ['Pod', 'Job'].includes(card.kind));
  const added = new Set(cards.filter(isAdded).map(({ key }) => key));
  return (
    layout.cards.some((box) => added.has(box.key) && isOut(box, layout)) &&
    !before.cards.some((box) => isOut(box, before))
  );
}

/** How many cards reach beyond the right or the bottom edge. */
function cutCards({ cards, scale }: Layout, wish: LayoutWish, side: 'width' | 'height'): number {
  return cards.filter((box) => ((side === 'width' ? box.x : box.y) + box[side]) * scale > wish[side] + 1).length;
}

function isSmaller(a: LayoutWish, b: LayoutWish): boolean {
  return a.width < b.width || a.height < b.height;
}

function isApplied(card: Card): boolean {
  return card.presence === 'exists' && isAuthored(card);
}

/** A namespace that appears folded, such as that of a new add-on, is no choice of the user. */
function hasSameChoices(a: LayoutWish, b: LayoutWish): boolean {
  return a.level === b.level && a.focus === b.focus && a.measure === b.measure;
}

function isSameWish(a: LayoutWish, b: LayoutWish): boolean {
  return hasSameChoices(a, b) && a.width === b.width && a.height === b.height && a.folded.join() === b.folded.join();
}
