// Finds the cheapest way of one line through the grid, with A*. It may branch off any earlier line of its trunk.
import type { Point } from '../../layout-types.ts';
import { bottomOf, boundsOf, boxBetween, rightOf } from '../boxes.ts';
import { listsBy } from '../lists.ts';
import type { Port } from './ports.ts';
import { StateQueue } from './state-queue.ts';
import { ACROSS, axisOfSegment, DOWN, RESERVED, TOLL_UNIT, type TrackGrid } from './track-grid.ts';

/** The lines of one caller, as a tree of grid states. */
export interface Trunk {
  readonly id: number;
  readonly steps: Step[];
}

interface Step {
  readonly state: number;
  /** The length of the way to it. */
  readonly length: number;
  readonly before: Step | Port;
}

export interface Way {
  readonly points: readonly Point[];
  readonly cost: number;
  /** It found no track of its own. */
  readonly isCrowded: boolean;
}

export interface Search {
  readonly trunk: Trunk;
  readonly target: number;
  readonly exits: readonly Port[];
  readonly entries: readonly Port[];
  /** Above 1, the search is faster and its way may be longer. */
  readonly greed: number;
  /** It rather leaves by an exit of its own than branch off. */
  readonly isAside?: boolean;
}

/** The cheapest entries of one side of the target. */
interface Goal {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly cost: number;
  readonly axis: number;
}

/** In pixels of a line. */
const COST = { bend: 28, crossing: 44, secondExit: 50, join: 130, overlap: 3000, shared: 0.2, longTrunk: 300 } as const;
/** After this many states, the search starts again with more greed. */
const PATIENCE = 5000;
/** After the first way, the search looks at this many more states for a better one. */
const AFTERTHOUGHT = 60;
/** Upright lines of two callers are hard to tell apart within this distance, so each pixel there costs more. */
const BESIDE = { reach: 12, toll: 0.3 } as const;
const BRANCH_REACH = 400;
const MAX_STEPS = 4000;

export class WayFinder {
  readonly #grid: TrackGrid;
  readonly #costs: Float32Array;
  /** The state before, or for a start its negative number from 1. */
  readonly #before: Int32Array;
  /** Twice the number of the search that reached the state, plus 1 once it is done. */
  readonly #visit: Int32Array;
  readonly #queue = new StateQueue();
  #round = 0;
  #trunk = 0;
  #target = 0;
  #greed = 1;
  #goals: readonly Goal[] = [];

  constructor(grid: TrackGrid) {
    this.#grid = grid;
    this.#costs = new Float32Array(grid.owner.length);
    this.#before = new Int32Array(grid.owner.length);
    this.#visit = new Int32Array(grid.owner.length);
  }

  /** Adds the way to the trunk. There is none if cards enclose an end. */
  find(search: Search): Way | undefined {
    this.#trunk = search.trunk.id;
    this.#target = search.target;
    const entries = search.entries
      .map((port) => ({ port, cost: this.#costOfPort(port, -1) }))
      .sort((a, b) => a.cost - b.cost);
    const sides = listsBy(
      entries,
      ({ port: { at, outside } }) => 2 * Math.sign(at.x - outside.x) + Math.sign(at.y - outside.y),
    );
    this.#goals = [...sides.values()].map((side) => {
      const cost = side[0]?.cost ?? 0;
      const ports = side.filter((entry) => entry.cost <= cost + COST.bend / 2).map(({ port }) => port);
      const box = boundsOf(ports.map(({ outside }) => boxBetween(outside, outside)));
      const axis = ports[0]?.at.y === ports[0]?.outside.y ? ACROSS : DOWN;
      return { left: box.x, right: rightOf(box), top: box.y, bottom: bottomOf(box), cost, axis };
    });
    if (entries.length === 0) return undefined;
    return (
      this.#attempt(search, search.greed, PATIENCE) ??
      this.#attempt(search, 3 * search.greed, 5 * PATIENCE) ??
      this.#attempt(search, 100, 20 * PATIENCE)
    );
  }

  #attempt(search: Search, greed: number, patience: number): Way | undefined {
    const grid = this.#grid;
    const queue = this.#queue;
    const costs = this.#costs;
    const visit = this.#visit;
    this.#greed = greed;
    this.#round += 2;
    queue.size = 0;
    const starts = this.#start(search);
    const ends = new Map(search.entries.toReversed().map((port) => [grid.pointAt(port.outside), port]));
    const width = grid.xs.length;
    let best: { state: number; port: Port; cost: number } | undefined;
    let limit = patience;
    for (let count = 0; queue.lowestCost < (best?.cost ?? Infinity) && count < limit; count++) {
      const state = queue.take();
      if (visit[state] !== this.#round) continue;
      visit[state] = this.#round + 1;
      const point = state >> 1;
      const column = point % width;
      const row = (point - column) / width;
      const port = ends.get(point);

      if (port) {
        const axis = axisOfSegment(boxBetween(port.at, port.outside));
        const cost = (costs[state] ?? 0) + this.#costOfPort(port, state) + (axis === (state & 1) ? 0 : COST.bend);
        if (cost < (best?.cost ?? Infinity)) best = { state, port, cost };
        limit = Math.min(limit, count + (cost >= COST.overlap ? PATIENCE : AFTERTHOUGHT * (greed < 2 ? 4 : 1)));
      }
      if (column + 1 < width) this.#step(state, column + 1, row, ACROSS);
      if (column > 0) this.#step(state, column - 1, row, ACROSS);
      if (row + 1 < grid.ys.length) this.#step(state, column, row + 1, DOWN);
      if (row > 0) this.#step(state, column, row - 1, DOWN);
    }
    if (!best || (best.cost >= COST.overlap && patience === PATIENCE && queue.lowestCost < best.cost)) return undefined;
    return {
      points: this.#trace(best.state, best.port, starts, search.trunk),
      cost: best.cost,
      isCrowded: this.#isCrowded(best.state, best.port),
    };
  }

  #start({ trunk, exits, isAside }: Search): (Step | Port)[] {
    const grid = this.#grid;
    const starts: (Step | Port)[] = [];
    const offer = (from: Step | Port, state: number, cost: number): void => {
      const point = state >> 1;
      if (this.#reach(state, point % grid.xs.length, Math.floor(point / grid.xs.length), cost, -starts.length - 1))
        starts.push(from);
    };

    const distanceOf = ({ state }: Step): number => {
      const { x, y } = grid.placeOf(state >> 1);
      return Math.abs(x - (this.#goals[0]?.left ?? 0)) + Math.abs(y - (this.#goals[0]?.top ?? 0));
    };
    // After a join, the way belongs to one target.
    const joined = new Set<Step | Port>();
    const steps = trunk.steps.slice(-MAX_STEPS).filter((step) => {
      if (grid.isJoined[step.state] === 1 || joined.has(step.before)) joined.add(step);
      return !joined.has(step);
    });
    // A long trunk branches near the target.
    const reach = steps.reduce((least, step) => Math.min(least, distanceOf(step)), Infinity) + BRANCH_REACH;
    for (const step of steps)
      if (distanceOf(step) <= reach) offer(step, step.state, Math.min(COST.shared * step.length, COST.longTrunk));
    for (const port of exits) {
      const state = 2 * grid.pointAt(port.outside) + axisOfSegment(boxBetween(port.at, port.outside));
      offer(
        port,
        state,
        this.#costOfPort(port, -1) + (trunk.steps.length === 0 ? 0 : isAside ? -COST.bend : COST.secondExit),
      );
    }
    return starts;
  }

  #step(from: number, column: number, row: number, axis: number): void {
    const { xs, ys, blocked, owner, target, toll } = this.#grid;
    const point = row * xs.length + column;
    const state = 2 * point + axis;
    if (blocked[point] === 1 || this.#visit[state] === this.#round + 1) return;
    const last = from >> 1;
    const tracks = axis === ACROSS ? xs : ys;
    const index = axis === ACROSS ? column : row;
    const length = Math.abs((tracks[index] ?? 0) - (tracks[last > point ? index + 1 : index - 1] ?? 0));
    const before = this.#costs[from] ?? 0;
    // Most steps lead to a state that is known at a lower cost, and need not read the grid.
    if (this.#visit[state] === this.#round && (this.#costs[state] ?? 0) <= before + length) return;
    let cost = before + length * (1 + (toll[state] ?? 0) / TOLL_UNIT);
    if (axis === DOWN && this.#greed < 2 && this.#isBesideTrunk(state, column)) cost += length * BESIDE.toll;
    if (axis !== (from & 1)) {
      // Among equal ways, the one whose upright piece is nearest to the target wins.
      cost +=
        COST.bend + (axis === DOWN ? Math.min(6, Math.abs((xs[column] ?? 0) - (this.#goals[0]?.left ?? 0)) / 50) : 0);
      cost += this.#costOfTrack(from ^ 1, from) + this.#costOfTrack(state, from ^ 1);
    } else if (owner[state] !== 0) cost += this.#costOfTrack(state, from);
    if (target[state ^ 1] !== 0 && owner[state ^ 1] !== RESERVED) cost += COST.crossing;
    this.#reach(state, column, row, cost, from);
  }

  #isBesideTrunk(state: number, column: number): boolean {
    const { xs, owner } = this.#grid;
    for (let side = -1; side <= 1; side += 2) {
      for (let by = side; Math.abs((xs[column + by] ?? Infinity) - (xs[column] ?? 0)) < BESIDE.reach; by += side) {
        const other = owner[state + 2 * by];
        if (other !== 0 && other !== RESERVED && other !== this.#trunk) return true;
      }
    }
    return false;
  }

  #reach(state: number, column: number, row: number, cost: number, before: number): boolean {
    if (this.#visit[state] === this.#round && (this.#costs[state] ?? 0) <= cost) return false;
    this.#visit[state] = this.#round;
    this.#costs[state] = cost;
    this.#before[state] = before;
    this.#queue.add(state, cost + this.#estimate(this.#grid.xs[column] ?? 0, this.#grid.ys[row] ?? 0, state & 1));
    return true;
  }

  #estimate(x: number, y: number, axis: number): number {
    let least = Infinity;
    for (const goal of this.#goals) {
      const across = Math.max(goal.left - x, x - goal.right, 0);
      const down = Math.max(goal.top - y, y - goal.bottom, 0);
      const bends = axis !== goal.axis ? 1 : (axis === ACROSS ? down : across) > 0 ? 2 : 0;
      least = Math.min(least, this.#greed * (across + down) + bends * COST.bend + goal.cost);
    }
    return least;
  }

  /** A line may join another one that leads only to the same target. */
  #costOfTrack(state: number, from: number): number {
    const { owner, target, isJoined } = this.#grid;
    if (owner[state] === 0 || (owner[state] === this.#trunk && isJoined[state] === 0)) return 0;
    if (target[state] !== this.#target) return COST.overlap;
    if (owner[state] === RESERVED) return 0;
    const hasJoined = (from & 1) === (state & 1) && target[from] === this.#target && owner[from] !== RESERVED;
    return hasJoined ? 0 : COST.join;
  }

  #costOfPort(port: Port, from: number): number {
    const stub = boxBetween(port.at, port.outside);
    let worst = 0;
    this.#grid.each(
      stub,
      (point) => (worst = Math.max(worst, this.#costOfTrack(2 * point + axisOfSegment(stub), from))),
    );
    return port.cost + worst;
  }

  #isCrowded(end: number, port: Port): boolean {
    for (let state = end; state >= 0; state = this.#before[state] ?? -1) {
      const before = this.#before[state] ?? -1;
      const rise = (this.#costs[state] ?? 0) - (before < 0 ? 0 : (this.#costs[before] ?? 0));
      if (before >= 0 ? rise >= COST.overlap : this.#costOfTrack(state, state) >= COST.overlap) return true;
    }
    return this.#costOfPort(port, end) >= COST.overlap;
  }

  #trace(end: number, port: Port, starts: readonly (Step | Port)[], trunk: Trunk): Point[] {
    const grid = this.#grid;
    const states: number[] = [];
    let state = end;
    for (; state >= 0; state = this.#before[state] ?? -1) states.push(state);
    let last = starts[-state - 1] ?? port;
    if ('state' in last) states.pop();
    for (const each of states.reverse()) {
      const [here, there] = [grid.placeOf(each >> 1), 'state' in last ? grid.placeOf(last.state >> 1) : last.at];
      last = {
        state: each,
        length: ('state' in last ? last.length : 0) + Math.abs(here.x - there.x) + Math.abs(here.y - there.y),
        before: last,
      };
      // A branch must not start right before the arrowhead.
      if (Math.abs(here.x - port.outside.x) + Math.abs(here.y - port.outside.y) > 0 || trunk.steps.length === 0)
        trunk.steps.push(last);
    }
    const points = [port.at];
    for (; 'state' in last; last = last.before) points.push(grid.placeOf(last.state >> 1));
    return cornersOf([...points, last.at].reverse());
  }
}

export function cornersOf(points: readonly Point[]): Point[] {
  const corners: Point[] = [];
  for (const point of points) {
    const [a, b] = [corners.at(-2), corners.at(-1)];
    if (b?.x === point.x && b.y === point.y) continue;
    if (a && b && ((a.x === b.x && b.x === point.x) || (a.y === b.y && b.y === point.y))) corners.pop();
    corners.push(point);
  }
  return corners;
}
