// Rectangles, and an index that finds those near a place.
import type { Box, PlacedCard, Point } from '../layout-types.ts';

export const rightOf = (box: Box): number => box.x + box.width;
export const bottomOf = (box: Box): number => box.y + box.height;
export const centreOf = (box: Box): Point => ({
  x: box.x + Math.round(box.width / 2),
  y: box.y + Math.round(box.height / 2),
});

export function grown(box: Box, by: number, above = by): Box {
  return { x: box.x - by, y: box.y - above, width: box.width + 2 * by, height: box.height + by + above };
}

export function moved(box: Box, x: number, y: number): Box {
  return { x: box.x + x, y: box.y + y, width: box.width, height: box.height };
}

/** It names each field, because spreading objects of many shapes took a tenth of a layout's time. */
export function movedCard(card: PlacedCard, x: number, y: number, width = card.width): PlacedCard {
  return { key: card.key, form: card.form, x: card.x + x, y: card.y + y, width, height: card.height };
}

/**
 * Boxes that only touch do not overlap. A box without height or width, such as a segment, overlaps what it passes
 * through.
 */
export function overlaps(a: Box, b: Box): boolean {
  return a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);
}

export function boxBetween(a: Point, b: Point): Box {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

export function segmentsOf(points: readonly Point[]): Box[] {
  return points.slice(1).map((point, index) => boxBetween(points[index] ?? point, point));
}

export function boundsOf(boxes: readonly Box[]): Box {
  if (boxes.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const box of boxes) {
    left = Math.min(left, box.x);
    top = Math.min(top, box.y);
    right = Math.max(right, rightOf(box));
    bottom = Math.max(bottom, bottomOf(box));
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

const CELL = 128;
/** The numbers of the cells of one column. */
const COLUMN = 32_768;

export class BoxIndex<T> {
  readonly #cells = new Map<number, { box: Box; value: T }[]>();

  add(box: Box, value: T): void {
    const entry = { box, value };
    for (const cell of cellsOf(box)) {
      const entries = this.#cells.get(cell);
      if (entries) entries.push(entry);
      else this.#cells.set(cell, [entry]);
    }
  }

  /** Whether the box overlaps an entry that passes the test. The test may see an entry several times. */
  some(box: Box, test: (value: T, box: Box) => boolean = () => true): boolean {
    // It makes no list of the cells, because a layout asks many thousand times.
    for (let x = Math.floor(box.x / CELL); x * CELL <= rightOf(box); x++) {
      for (let y = Math.floor(box.y / CELL); y * CELL <= bottomOf(box); y++) {
        const entries = this.#cells.get(x * COLUMN + y);
        if (entries === undefined) continue;
        for (const entry of entries) if (overlaps(box, entry.box) && test(entry.value, entry.box)) return true;
      }
    }
    return false;
  }

  overlapping(box: Box): Set<T> {
    const found = new Set<T>();
    this.some(box, (value) => found.add(value).size === 0);
    return found;
  }
}

function cellsOf(box: Box): number[] {
  const cells: number[] = [];
  for (let x = Math.floor(box.x / CELL); x * CELL <= rightOf(box); x++) {
    for (let y = Math.floor(box.y / CELL); y * CELL <= bottomOf(box); y++) cells.push(x * COLUMN + y);
  }
  return cells;
}
