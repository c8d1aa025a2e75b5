// The tracks on which lines can run, and which line uses which. A state is a grid point with a direction: 2 × point +
// axis.
import type { Box, Point } from '../../layout-types.ts';
import { bottomOf, grown, rightOf } from '../boxes.ts';

export const ACROSS = 0;
export const DOWN = 1;
/** Lines keep this distance from cards, and from the parallel lines of other callers. */
const CLEARANCE = 4;
/** The owner of a track that is kept free for the lines to one target. */
export const RESERVED = -1;
const SEVERAL = -1;
/** A toll of this size doubles the cost of a way. */
export const TOLL_UNIT = 100;
/** A grid needs about 50 bytes for each point. */
export const MAX_POINTS = 200_000;
/**
 * The usual distance between tracks if there are many lines. It is smaller than any card, so no line steps over one.
 */
export const COARSE_STEP: Point = { x: 9, y: 12 };

export interface Terrain {
  readonly area: Box;
  readonly obstacles: readonly Box[];
  /** The sides of frames. */
  readonly borders: readonly Box[];
  /** Beyond this, a line would make the picture pan. */
  readonly corner: Point;
}

export interface Tracks {
  readonly xs: readonly number[];
  readonly ys: readonly number[];
}

/** Tracks through the points, and more between them. Undefined if they make a larger grid than the limit allows. */
export function tracksIn(area: Box, step: Point, points: readonly Point[]): Tracks | undefined {
  const [across, down] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [xs, ys] = [tracksOf(across, area.x, rightOf(area), step.x), tracksOf(down, area.y, bottomOf(area), step.y)];
  return xs.length * ys.length > MAX_POINTS ? undefined : { xs, ys };
}

export class TrackGrid {
  readonly xs: readonly number[];
  readonly ys: readonly number[];
  /** By point. */
  readonly blocked: Uint8Array;
  /** By state: the trunk that runs there or just beside it, or 0. */
  readonly owner: Int32Array;
  /** By state: the target of all lines that run exactly there, or 0. */
  readonly target: Int32Array;
  /** By state: lines of several trunks run there, so no branch may start. */
  readonly isJoined: Uint8Array;
  /** By state: lines prefer the middle of free room. */
  readonly toll: Uint8Array;
  /** How often the lines cross. */
  crossings = 0;
  readonly #emptyToll: Uint8Array;
  /** Clearing a new grid would make the system provide all its memory, of which the lines use little. */
  #isUsed = false;

  constructor({ xs, ys }: Tracks, { obstacles, borders, corner }: Omit<Terrain, 'area'>) {
    this.xs = xs;
    this.ys = ys;
    const count = this.xs.length * this.ys.length;
    this.blocked = new Uint8Array(count);
    this.owner = new Int32Array(2 * count);
    this.target = new Int32Array(2 * count);
    this.isJoined = new Uint8Array(2 * count);
    this.toll = new Uint8Array(2 * count);
    for (const box of obstacles) {
      this.#block(grown(box, CLEARANCE - 1));
      this.#charge(box, DOWN, 24, 50);
      this.#charge(box, ACROSS, 16, 70);
    }
    for (const border of borders) this.#charge(border, border.height === 0 ? ACROSS : DOWN, 8, 200);
    const [width, inside] = [this.xs.length, firstFrom(this.xs, corner.x + 1)];
    this.ys.forEach((y, row) =>
      this.toll.fill(250, 2 * (row * width + (y > corner.y ? 0 : inside)), 2 * (row + 1) * width),
    );
    this.#emptyToll = this.toll.slice();
  }

  pointAt({ x, y }: Point): number {
    return firstFrom(this.ys, y) * this.xs.length + firstFrom(this.xs, x);
  }

  placeOf(point: number): Point {
    return { x: this.xs[point % this.xs.length] ?? 0, y: this.ys[Math.floor(point / this.xs.length)] ?? 0 };
  }

  clear(): void {
    if (!this.#isUsed) return;
    for (const marks of [this.owner, this.target, this.isJoined]) marks.fill(0);
    this.toll.set(this.#emptyToll);
    this.crossings = 0;
  }

  reserve(segment: Box, owner: number, target: number): void {
    this.#isUsed = true;
    this.each(segment, (point) => {
      const state = 2 * point + axisOfSegment(segment);
      if (this.owner[state] !== 0) return;
      this.owner[state] = owner;
      this.target[state] = target;
    });
  }

  occupy(segment: Box, trunk: number, target: number): void {
    this.#isUsed = true;
    const axis = axisOfSegment(segment);
    this.each(segment, (point) => {
      const state = 2 * point + axis;
      const earlier = this.owner[state] === RESERVED ? 0 : this.target[state];
      if (this.target[state ^ 1] !== 0 && this.owner[state ^ 1] !== trunk && this.owner[state ^ 1] !== RESERVED)
        this.crossings++;
      if (earlier !== 0 && this.owner[state] !== trunk) this.isJoined[state] = 1;
      else this.owner[state] = trunk;
      this.target[state] = earlier === 0 || earlier === target ? target : SEVERAL;
    });
    this.each(grown(segment, CLEARANCE - 1), (point) => {
      const state = 2 * point + axis;
      const owner = this.owner[state];
      if (owner === 0) this.owner[state] = trunk;
      // Between two trunks there is room for neither.
      else if (owner !== trunk && this.target[state] === 0) this.owner[state] = RESERVED;
    });
    this.#charge(segment, axis, 9, 90);
  }

  /** Visits the points in the box and on its border. */
  each(box: Box, visit: (point: number, x: number, y: number) => void): void {
    const { xs, ys } = this;
    const [first, right, bottom] = [firstFrom(xs, box.x), rightOf(box), bottomOf(box)];
    for (let row = firstFrom(ys, box.y); row < ys.length && (ys[row] ?? 0) <= bottom; row++) {
      for (let column = first; column < xs.length && (xs[column] ?? 0) <= right; column++) {
        visit(row * xs.length + column, xs[column] ?? 0, ys[row] ?? 0);
      }
    }
  }

  #block(box: Box): void {
    const { xs, ys } = this;
    const [first, end] = [firstFrom(xs, box.x), firstFrom(xs, rightOf(box) + 1)];
    for (let row = firstFrom(ys, box.y); (ys[row] ?? Infinity) <= bottomOf(box); row++) {
      this.blocked.fill(1, row * xs.length + first, row * xs.length + end);
    }
  }

  /** Makes it cost more to run along the box, the nearer the more. */
  #charge(box: Box, axis: number, reach: number, most: number): void {
    const { xs, ys, toll } = this;
    const isDown = axis === DOWN;
    const tracks = isDown ? xs : ys;
    const from = isDown ? box.x : box.y;
    const to = isDown ? rightOf(box) : bottomOf(box);
    const first = isDown ? firstFrom(ys, box.y - 6) : firstFrom(xs, box.x);
    const end = isDown ? firstFrom(ys, bottomOf(box) + 7) : firstFrom(xs, rightOf(box) + 1);
    for (let track = firstFrom(tracks, from - reach); (tracks[track] ?? Infinity) < to + reach; track++) {
      const distance = Math.max(from - (tracks[track] ?? 0), (tracks[track] ?? 0) - to);
      const charged = most * (1 - distance / reach);
      for (let along = first; distance >= 0 && along < end; along++) {
        const state = 2 * (isDown ? along * xs.length + track : track * xs.length + along) + axis;
        if ((toll[state] ?? 0) < charged) toll[state] = charged;
      }
    }
  }
}

export const axisOfSegment = (segment: Box): number => (segment.height === 0 ? ACROSS : DOWN);

/** The given coordinates, and more between them. */
function tracksOf(wanted: readonly number[], from: number, to: number, pitch: number): number[] {
  const sorted = [...new Set([from, to, ...wanted])].sort((a, b) => a - b);
  const tracks: number[] = [];
  for (const [index, start] of sorted.entries()) {
    const gap = (sorted[index + 1] ?? start) - start;
    const count = Math.max(1, Math.round(gap / pitch));
    for (let step = 0; step < count; step++) tracks.push(start + Math.round((gap * step) / count));
  }
  return tracks;
}

function firstFrom(sorted: readonly number[], value: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
