// Boxes and orthogonal paths: distances along a path, its pieces, and its rounded form.
import { boxBetween, grown } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';

export type Path = readonly Point[];

export function boxAt(x: number, y: number, width: number, height: number): Box {
  return { x, y, width, height };
}

export function around({ x, y }: Point, radius: number): Box {
  return boxAt(x - radius, y - radius, 2 * radius, 2 * radius);
}

export function centreOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function contains(outer: Box, inner: Box): boolean {
  const fitsAcross = inner.x >= outer.x && inner.x + inner.width <= outer.x + outer.width;
  return fitsAcross && inner.y >= outer.y && inner.y + inner.height <= outer.y + outer.height;
}

export function distance(a: Point, b: Point): number {
  return Math.abs(a.x - b.x) + Math.abs(a.y - b.y);
}

export function segmentsOf(path: Path): readonly (readonly [Point, Point])[] {
  return path.slice(1).map((to, index) => [path[index] ?? to, to]);
}

/** One thin box for each segment. */
export function boxesAlong(path: Path, radius: number): readonly Box[] {
  return segmentsOf(path).map(([a, b]) => grown(boxBetween(a, b), radius));
}

export function lengthOf(path: Path): number {
  return segmentsOf(path).reduce((sum, [a, b]) => sum + distance(a, b), 0);
}

/** The point that lies `by` from the first in the direction of the second. */
export function towards(from: Point, to: Point, by: number): Point {
  const share = by / (distance(from, to) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** How far along the path its nearest point lies. */
export function distanceTo(path: Path, point: Point): number {
  let [passed, best, nearest] = [0, 0, Infinity];
  for (const [a, b] of segmentsOf(path)) {
    const on = { x: clamped(point.x, a.x, b.x), y: clamped(point.y, a.y, b.y) };
    if (distance(on, point) < nearest) [best, nearest] = [passed + distance(a, on), distance(on, point)];
    passed += distance(a, b);
  }
  return best;
}

function clamped(value: number, a: number, b: number): number {
  return Math.min(Math.max(value, Math.min(a, b)), Math.max(a, b));
}

/** The piece between two distances. It is empty if they enclose nothing. */
export function pieceOf(path: Path, start: number, end: number): Path {
  const piece: Point[] = [];
  let passed = 0;
  for (const [a, b] of segmentsOf(path)) {
    const [from, to] = [Math.max(start - passed, 0), Math.min(end - passed, distance(a, b))];
    if (from < to && piece.length === 0) piece.push(towards(a, b, from));
    if (from < to) piece.push(towards(a, b, to));
    passed += distance(a, b);
  }
  return piece;
}

/** How far two paths run together from their start. */
export function sharedLength(first: Path, second: Path): number {
  let shared = 0;
  for (const [index, [a, b]] of segmentsOf(first).entries()) {
    const [c, d] = [second[index], second[index + 1]];
    if (
      c === undefined ||
      d === undefined ||
      distance(a, c) > 0.5 ||
      distance(towards(a, b, 1), towards(c, d, 1)) > 0.6
    )
      break;
    shared += Math.min(distance(a, b), distance(c, d));
  }
  return shared;
}

/** The `d` of an SVG path with rounded corners. */
export function rounded(path: Path, radius = 10): string {
  const steps = path.map((point, index) => {
    const [before, after] = [path[index - 1], path[index + 1]];
    if (before === undefined) return `M${pair(point)}`;
    if (after === undefined) return `L${pair(point)}`;
    const by = Math.min(
      radius,
      distance(before, point) / (index === 1 ? 1 : 2),
      distance(point, after) / (index === path.length - 2 ? 1 : 2),
    );
    return `L${pair(towards(point, before, by))}Q${pair(point)} ${pair(towards(point, after, by))}`;
  });
  return steps.join('');
}

export function pair({ x, y }: Point): string {
  return `${short(x)} ${short(y)}`;
}

export function short(value: number): number {
  return Math.round(value * 100) / 100;
}
