// Routes a picture that is too large for one grid. Lines that lie near each other share a small grid, which sees the
// lines routed so far.
import type { Box, Point } from '../../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, boxBetween, centreOf, grown, overlaps, rightOf, segmentsOf } from '../boxes.ts';
import { listsBy } from '../lists.ts';
import {
  byUrgency,
  GREED,
  type PortedJob,
  portPoints,
  reserveEnds,
  type Route,
  routeInOrder,
  routeOf,
  routeQuietly,
  type Routing,
} from './jobs.ts';
import type { Port } from './ports.ts';
import { COARSE_STEP, MAX_POINTS, type Terrain, TrackGrid, tracksIn } from './track-grid.ts';
import { cornersOf, WayFinder } from './way-finder.ts';

interface Lines {
  /** These have their ways already. */
  readonly short: readonly Route[];
  readonly trunks: readonly PortedJob[][];
  readonly quiet: readonly PortedJob[][];
}

/** A line may stray this far from the box around its ends. */
const DETOUR = 240;
/** Cards and lines this far outside a grid still make its tracks cost more. */
const TOLL_REACH = 24;
/** A line that no grid can hold is found in legs of this length. */
const LEG = 1000;
/** A leg may end at any free one of these offsets from its aim. */
const LEG_ENDS = {
  along: [0, -40, -80],
  aside: Array.from({ length: 21 }, (_, index) => 12 * (index - 10)),
} as const;
/** The end of a leg and the start of a branch keep this distance from cards and other lines. */
const CLEARANCE = 5;
/** A branch must not start right before an arrowhead. */
const ARROW_ROOM = 24;

export function routeInSections(terrain: Terrain, { short, trunks, quiet }: Lines): Routing {
  const sections = new Sections(terrain, trunks.flat());
  for (const route of short) sections.add(route);
  sections.route(trunks);
  sections.route(quiet);
  return { routes: sections.routes, crowded: sections.crowded };
}

class Sections {
  readonly routes: Route[] = [];
  crowded = 0;
  readonly #terrain: Terrain;
  readonly #obstacles = new BoxIndex<Box>();
  readonly #borders = new BoxIndex<Box>();
  readonly #segments = new BoxIndex<{ readonly box: Box; readonly route: Route }>();
  /** The lines that are not quiet, by their usual ports. */
  readonly #ends = new BoxIndex<PortedJob>();
  readonly #routed = new Set<Route['line']>();

  constructor(terrain: Terrain, jobs: readonly PortedJob[]) {
    this.#terrain = terrain;
    for (const box of terrain.obstacles) this.#obstacles.add(box, box);
    for (const box of terrain.borders) this.#borders.add(box, box);
    for (const job of jobs) for (const { at, outside } of usualPorts(job)) this.#ends.add(boxBetween(at, outside), job);
  }

  add(route: Route): void {
    this.routes.push(route);
    this.#routed.add(route.line);
    if (!route.isQuiet) for (const box of segmentsOf(route.points)) this.#segments.add(box, { box, route });
  }

  /** Either all of the trunks are quiet, or none. */
  route(trunks: readonly PortedJob[][]): void {
    const [first] = trunks;
    if (first === undefined) return;
    const grid = this.#gridFor(trunks.flat());
    if (grid !== undefined) this.#routeOn(grid, trunks);
    else if (trunks.length === 1) this.#routeLongTrunk(first);
    else for (const part of divided(trunks)) this.route(part);
  }

  #routeOn(grid: TrackGrid, trunks: readonly PortedJob[][]): void {
    const finder = new WayFinder(grid);
    const { routes, crowded } = trunks[0]?.[0]?.isQuiet
      ? { routes: routeQuietly(trunks, finder), crowded: [] }
      : routeInOrder(byUrgency(trunks), grid, finder, GREED.many);
    for (const route of routes) this.add(route);
    this.crowded += crowded.length;
  }

  /** Each line branches off the earlier ones where they come nearest to its target. */
  #routeLongTrunk(jobs: readonly PortedJob[]): void {
    const ways: (readonly Point[])[] = [];
    for (const job of jobs) {
      const points = this.#inLegs(job, this.#sharedBeginning(job, ways));
      if (points === undefined) this.crowded++;
      else ways.push(points);
      this.add(routeOf(job, points && { points }));
    }
  }

  /** Empty if the line is better off with an exit of its own. */
  #sharedBeginning({ exits, entries, trunk }: PortedJob, ways: readonly (readonly Point[])[]): readonly Point[] {
    const goal = entries[0]?.outside;
    if (goal === undefined) return [];
    let best = {
      way: [] as readonly Point[],
      count: 0,
      fork: goal,
      distance: exits[0] ? distanceOf(exits[0].outside, goal) : Infinity,
    };
    for (const way of ways) {
      for (const [index, segment] of segmentsOf(way).entries()) {
        const fork = nearestIn(segment, goal);
        const distance = distanceOf(fork, goal);
        if (distance >= best.distance || distanceOf(fork, way.at(-1) ?? fork) < ARROW_ROOM) continue;
        if (this.#isFree(fork, trunk)) best = { way, count: index + 1, fork, distance };
      }
    }
    return best.count === 0 ? [] : [...best.way.slice(0, best.count), best.fork];
  }

  /** Undefined if cards enclose an end. */
  #inLegs(job: PortedJob, beginning: readonly Point[]): readonly Point[] | undefined {
    const points = [...beginning];
    for (let isLast = false; !isLast;) {
      const reached = points.at(-1);
      const exits = reached === undefined ? job.exits : [portAt(reached)];
      const [from, goal] = [exits[0]?.outside, job.entries[0]?.outside];
      if (from === undefined || goal === undefined) return undefined;
      const ends = legEnds(from, goal);
      isLast = ends.length === 0;
      const leg = {
        ...job,
        exits,
        entries: isLast ? job.entries : ends.filter((end) => this.#isFree(end, job.trunk)).map(portAt),
      };
      const grid = this.#gridFor([leg]) ?? this.#gridFor([leg], { isPlain: true });
      const way = grid && new WayFinder(grid).find({ ...leg, trunk: { id: job.trunk, steps: [] }, greed: GREED.many });
      if (way === undefined) return undefined;
      if (way.isCrowded) this.crowded++;
      points.push(...way.points);
    }
    return cornersOf(points);
  }

  #isFree(point: Point, trunk: number): boolean {
    const near = grown(boxBetween(point, point), CLEARANCE);
    if (!overlaps(this.#terrain.area, boxBetween(point, point)) || this.#obstacles.some(near)) return false;
    return !this.#segments.some(near, ({ route }) => route.trunk !== trunk);
  }

  /** Undefined if it would be too large. A plain grid has no extra tracks for the ports and corners of other lines. */
  #gridFor(jobs: readonly PortedJob[], { isPlain = false } = {}): TrackGrid | undefined {
    const own = portPoints(jobs);
    const area = within(this.#terrain.area, grown(boundsOfPoints(own), DETOUR));
    if ((area.width / COARSE_STEP.x) * (area.height / COARSE_STEP.y) > MAX_POINTS) return undefined;
    const around = grown(area, TOLL_REACH);
    const segments = [...this.#segments.overlapping(around)];
    const waiting = [...this.#ends.overlapping(around)].filter(({ line }) => !this.#routed.has(line));
    const others = [
      ...segments.flatMap(({ box }) => [box, { x: rightOf(box), y: bottomOf(box) }]),
      ...waiting.flatMap(usualPorts).map(({ outside }) => outside),
    ];
    const tracks = tracksIn(
      area,
      COARSE_STEP,
      isPlain ? own : [...own, ...others.map((point) => nearestIn(area, point))],
    );
    if (tracks === undefined) return undefined;
    const [obstacles, borders] = [[...this.#obstacles.overlapping(around)], [...this.#borders.overlapping(around)]];
    const grid = new TrackGrid(tracks, { obstacles, borders, corner: this.#terrain.corner });
    for (const { box, route } of segments) grid.occupy(box, route.trunk, route.target);
    reserveEnds(grid, waiting);
    return grid;
  }
}

/** The trunks before a cut through their middle, those after it, and those that cross it. No part has all of them. */
function divided(trunks: readonly PortedJob[][]): readonly (readonly PortedJob[][])[] {
  const placed = trunks.map((trunk) => ({ trunk, box: boundsOfPoints(portPoints(trunk)) }));
  const centres = boundsOfPoints(placed.map(({ box }) => centreOf(box)));
  const [axis, endOf] = centres.width > centres.height ? (['x', rightOf] as const) : (['y', bottomOf] as const);
  const cut = centreOf(centres)[axis];
  const sides = listsBy(placed, ({ box }) => {
    if (endOf(box) < cut + DETOUR) return 'before';
    return box[axis] > cut - DETOUR ? 'after' : 'across';
  });
  if (sides.size > 1)
    return (['before', 'after', 'across'] as const).map((side) => (sides.get(side) ?? []).map(({ trunk }) => trunk));
  const shortFirst = placed
    .sort((a, b) => a.box.width + a.box.height - b.box.width - b.box.height)
    .map(({ trunk }) => trunk);
  return [shortFirst.slice(0, trunks.length >> 1), shortFirst.slice(trunks.length >> 1)];
}

/** Where the next leg may end. A line first goes up or down, and then sideways. Empty if the goal is within one leg. */
function legEnds(from: Point, goal: Point): Point[] {
  const [right, down] = [goal.x - from.x, goal.y - from.y];
  const isUpright = Math.abs(down) > LEG;
  if (!isUpright && Math.abs(right) <= LEG) return [];
  const sign = Math.sign(isUpright ? down : right);
  return LEG_ENDS.along.flatMap((offset) =>
    LEG_ENDS.aside.map((aside) => {
      const along = sign * (LEG + offset);
      return isUpright ? { x: from.x + aside, y: from.y + along } : { x: from.x + along, y: from.y + aside };
    }),
  );
}

function usualPorts({ exits, entries }: PortedJob): Port[] {
  return [...exits.slice(0, 1), ...entries.slice(0, 1)];
}

function portAt(point: Point): Port {
  return { at: point, outside: point, cost: 0 };
}

function distanceOf(a: Point, b: Point): number {
  return Math.abs(a.x - b.x) + Math.abs(a.y - b.y);
}

function boundsOfPoints(points: readonly Point[]): Box {
  return boundsOf(points.map((point) => boxBetween(point, point)));
}

function nearestIn(box: Box, { x, y }: Point): Point {
  return { x: Math.max(box.x, Math.min(rightOf(box), x)), y: Math.max(box.y, Math.min(bottomOf(box), y)) };
}

/** The part of `box` that lies in `area`. */
function within(area: Box, box: Box): Box {
  return boxBetween(nearestIn(area, box), nearestIn(area, { x: rightOf(box), y: bottomOf(box) }));
}
