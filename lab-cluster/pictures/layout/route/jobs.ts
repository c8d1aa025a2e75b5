// A line that needs a way, and the routing of such lines on one grid.
import type { Line } from '../../diagram-types.ts';
import type { Point } from '../../layout-types.ts';
import { boxBetween, centreOf, rightOf, segmentsOf } from '../boxes.ts';
import { listsBy } from '../lists.ts';
import type { Seat } from '../place/blocks.ts';
import { axisOf } from '../place/card-forms.ts';
import type { Port } from './ports.ts';
import { RESERVED, type TrackGrid } from './track-grid.ts';
import { cornersOf, type Trunk, type Way, type WayFinder } from './way-finder.ts';

export interface Route {
  readonly line: Line;
  /** Lines of one trunk may run on top of each other. */
  readonly trunk: number;
  readonly target: number;
  readonly points: readonly Point[];
  readonly isQuiet: boolean;
}

export interface Routing {
  readonly routes: readonly Route[];
  /** How many lines found no track of their own. */
  readonly crowded: number;
}

export interface Job {
  readonly line: Line;
  readonly from: Seat;
  readonly to: Seat;
  readonly trunk: number;
  readonly target: number;
  /** The lines to shared data form one trunk, which starts at the data. */
  readonly isReversed: boolean;
  readonly isQuiet: boolean;
}

export type PortedJob = Job & {
  readonly exits: readonly Port[];
  readonly entries: readonly Port[];
  readonly isAside?: boolean;
};

export interface Attempt {
  readonly routes: readonly Route[];
  /** The trunk of each line that found no track. */
  readonly crowded: readonly number[];
  readonly crossings: number;
  readonly cost: number;
}

/** Above 1, the search is faster and its way may be longer. */
export const GREED = { few: 1.3, many: 2.2, quiet: 2 } as const;
/** The lowest is routed first. Any other role has 1. */
const URGENCY: Partial<Record<Line['role'], number>> = { selects: 0, needs: 2 };

export function trunksOf(jobs: readonly PortedJob[]): PortedJob[][] {
  return [...listsBy(jobs, (job) => job.trunk).values()].map((own) => own.sort((a, b) => slantOf(a) - slantOf(b)));
}

export function routeOf(job: Job, way: Pick<Way, 'points'> | undefined): Route {
  const { line, trunk, target, isQuiet } = job;
  const points = way?.points ?? lastResort(job);
  return { line, trunk, target, isQuiet, points: job.isReversed ? points.toReversed() : points };
}

export function occupy(grid: TrackGrid, { points, trunk, target }: Route): void {
  for (const segment of segmentsOf(points)) grid.occupy(segment, trunk, target);
}

/** Straight lines come first, and later ones branch off them. */
export function slantOf(job: Job | undefined): number {
  if (!job) return 0;
  const [from, to] = [job.from.card, job.to.card];
  const [across, down] = [Math.abs(centreOf(from).x - centreOf(to).x), Math.abs(axisOf(from) - axisOf(to))];
  return (across < 8 ? down / 8 : down) + (rightOf(to) < from.x ? 1000 : 0);
}

/** Early trunks get the best tracks. `placeOf` orders those of one role. */
export function byUrgency(
  trunks: readonly PortedJob[][],
  placeOf = (own: readonly Job[]): number => slantOf(own[0]) + 20 * own.length,
): PortedJob[][] {
  const urgency = ([job]: readonly Job[]): number => (job && URGENCY[job.line.role]) ?? 1;
  return trunks.toSorted((a, b) => urgency(a) - urgency(b) || placeOf(a) - placeOf(b));
}

export function portPoints(jobs: readonly PortedJob[]): Point[] {
  return jobs.flatMap((job) => [...job.exits, ...job.entries].map((port) => port.outside));
}

export function routeInOrder(
  trunks: readonly PortedJob[][],
  grid: TrackGrid,
  finder: WayFinder,
  greed: number,
): Attempt {
  reserveEnds(grid, trunks.flat());
  const routes: Route[] = [];
  const crowded: number[] = [];
  let cost = 0;
  for (const own of trunks) {
    const trunk: Trunk = { id: own[0]?.trunk ?? 0, steps: [] };
    for (const job of own) {
      const way = finder.find({ ...job, trunk, greed });
      const route = routeOf(job, way);
      occupy(grid, route);
      routes.push(route);
      cost += way?.cost ?? 1e5;
      if (!way || way.isCrowded) crowded.push(job.trunk);
    }
  }
  return { routes, crowded, cost, crossings: grid.crossings };
}

/** Quiet lines are rarely seen together, so they take no tracks. */
export function routeQuietly(trunks: readonly PortedJob[][], finder: WayFinder): Route[] {
  return trunks.flatMap((own) => {
    const trunk: Trunk = { id: own[0]?.trunk ?? 0, steps: [] };
    return own.map((job) => routeOf(job, finder.find({ ...job, trunk, greed: GREED.quiet })));
  });
}

/** Keeps the usual ports of these lines free until their turn. */
export function reserveEnds(grid: TrackGrid, jobs: Iterable<PortedJob>): void {
  for (const { exits, entries, trunk, target, line } of jobs) {
    if (line.role === 'needs') continue;
    if (exits[0]) grid.reserve(boxBetween(exits[0].at, exits[0].outside), trunk, 0);
    if (entries[0]) grid.reserve(boxBetween(entries[0].at, entries[0].outside), RESERVED, target);
  }
}

/** A line is drawn even if it has no free way. */
function lastResort({ from, to }: Job): Point[] {
  const [start, end] = [
    { x: rightOf(from.card), y: axisOf(from.card) },
    { x: to.card.x, y: axisOf(to.card) },
  ];
  return cornersOf([start, { x: end.x - 8, y: start.y }, { x: end.x - 8, y: end.y }, end]);
}
