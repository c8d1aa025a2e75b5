// A box that also knows its edges and its middle, and short ways to write orthogonal paths.
import type { Box, Point } from '../layout-types.ts';
import { distance, type Path } from '../paint/geometry.ts';

export interface Area extends Box {
  readonly right: number;
  readonly bottom: number;
  readonly midX: number;
  readonly midY: number;
}

export function areaAt(x: number, y: number, width: number, height: number): Area {
  return { x, y, width, height, right: x + width, bottom: y + height, midX: x + width / 2, midY: y + height / 2 };
}

export function at(x: number, y: number): Point {
  return { x, y };
}

/** Each move names the coordinate that changes. */
export function walk(x: number, y: number, ...moves: readonly Partial<Point>[]): Path {
  let last = at(x, y);
  return joined([last, ...moves.map((move) => (last = { ...last, ...move }))]);
}

/** Keeps only the corners, so a piece that is walked there and back disappears. */
export function joined(...paths: readonly Path[]): Path {
  const corners: Point[] = [];
  for (const point of paths.flat()) {
    const [before, last] = [corners.at(-2), corners.at(-1)];
    const isStraight = (axis: 'x' | 'y'): boolean =>
      [before, last].every((each) => each && Math.abs(each[axis] - point[axis]) < 0.01);
    if (isStraight('x') || isStraight('y')) corners.pop();
    const end = corners.at(-1);
    if (end === undefined || distance(end, point) > 0.01) corners.push(point);
  }
  return corners;
}

export function backwards(path: Path): Path {
  return [...path].reverse();
}
