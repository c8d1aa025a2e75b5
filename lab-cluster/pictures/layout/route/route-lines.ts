// Finds the ways of all lines between cards that already have their places.
import type { Line } from '../../diagram-types.ts';
import type { Box, Point } from '../../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, boxBetween, centreOf, grown, rightOf, segmentsOf } from '../boxes.ts';
import { listsBy } from '../lists.ts';
import type { Seat } from '../place/blocks.ts';
import { axisOf, hasTags } from '../place/card-forms.ts';
import type { Shown } from '../shown.ts';
import { entriesOf, exitsOf, isServiceBelow, type Port } from './ports.ts';
import { shortLine } from './short-lines.ts';
import { RESERVED, TrackGrid } from './track-grid.ts';
import { cornersOf, type Trunk, type Way, WayFinder } from './way-finder.ts';

export interface ExplainedCause {
  readonly seats: readonly Seat[];
  readonly frames: readonly Box[];
  readonly titles: readonly Box[];
  /** The distance between parallel lines. */
  readonly track: number;
  /** The bottom right corner of the picture. */
  readonly corner: Point;
}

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

interface Job {
  readonly line: Line;
  readonly from: Seat;
  readonly to: Seat;
  readonly trunk: number;
  readonly target: number;
  /** The lines to shared data form one trunk, which starts at the data. */
  readonly isReversed: boolean;
  readonly isQuiet: boolean;
}

type PortedJob = Job & { readonly exits: readonly Port[]; readonly entries: readonly Port[]; readonly isAside?: boolean };

interface Attempt {
  readonly routes: readonly Route[];
  /** The trunk of each line that found no track. */
  readonly crowded: readonly number[];
  readonly crossings: number;
  readonly cost: number;
}

/** With more lines, only one order of the trunks is tried. */
const MAX_LINES_TO_COMPARE = 48;
/** Lines may run this far outside the cards. */
const OUTSKIRTS = 56;

export function routeLines(shown: Shown, ground: ExplainedCause): Routing {
  const obstacles = new BoxIndex<string>();
  for (const { card, outer } of ground.seats) obstacles.add(outer, card.key);
  for (const title of ground.titles) obstacles.add(title, '');
  const { short, long } = jobsOf(shown, ground, obstacles);
  if (long.length === 0) return { routes: short, crowded: 0 };
  const jobs = withPorts(long, shown, obstacles);
  const grid = gridOf(ground, jobs, short);
  const finder = new WayFinder(grid);
  const trunks = trunksOf(jobs.filter((job) => !job.isQuiet));
  const best = bestRouting(trunks, short, grid, finder);
  const routes = [...short, ...best.routes];
  const quiet = trunksOf(jobs.filter((job) => job.isQuiet));
  if (quiet.length > 0) grid.clear();
  for (const route of quiet.length > 0 ? routes : []) occupy(grid, route);
  // Quiet lines are rarely seen together, so they take no tracks.
  const faint = quiet.flatMap((own) => {
    const trunk: Trunk = { id: own[0]?.trunk ?? 0, steps: [] };
    return own.map((job) => routeOf(job, finder.find({ ...job, trunk, greed: 2 })));
  });
  return { routes: [...routes, ...faint], crowded: best.crowded.length };
}

/** Early trunks get the best tracks, so a small picture tries several orders. */
function bestRouting(trunks: readonly PortedJob[][], short: readonly Route[], grid: TrackGrid, finder: WayFinder): Attempt {
  const urgency = ([job]: readonly Job[]): number => (job?.line.role === 'selects' ? 0 : job?.line.role === 'needs' ? 2 : 1);
  const attempt = (placeOf: (own: readonly Job[]) => number): Attempt => {
    grid.clear();
    for (const route of short) occupy(grid, route);
    return routeInOrder(
      trunks.toSorted((a, b) => urgency(a) - urgency(b) || placeOf(a) - placeOf(b)),
      grid,
      finder,
    );
  };
  let best = attempt((own) => slantOf(own[0]) + 20 * own.length);
  if (trunks.length < 2 || trunks.flat().length > MAX_LINES_TO_COMPARE) return best;
  const consider = (other: Attempt): Attempt => {
    if ((other.crowded.length - best.crowded.length || other.cost + 1 - best.cost) < 0) best = other;
    return other;
  };
  if (best.crossings > 0) consider(attempt((own) => -own.length));
  if (best.crossings > 0) consider(attempt((own) => -slantOf(own[0])));
  // A trunk that found no track goes first.
  const first: number[] = [];
  for (let last = best, round = 0; round < 4 && best.crowded.length > 0; round++) {
    first.push(...last.crowded);
    last = consider(attempt((own) => -first.lastIndexOf(own[0]?.trunk ?? 0)));
  }
  return best;
}

function trunksOf(jobs: readonly PortedJob[]): PortedJob[][] {
  return [...listsBy(jobs, (job) => job.trunk).values()].map((own) => own.sort((a, b) => slantOf(a) - slantOf(b)));
}

function routeOf(job: Job, way: Way | undefined): Route {
  const { line, trunk, target, isQuiet } = job;
  const points = way?.points ?? lastResort(job);
  return { line, trunk, target, isQuiet, points: job.isReversed ? points.toReversed() : points };
}

function occupy(grid: TrackGrid, { points, trunk, target }: Route): void {
  for (const segment of segmentsOf(points)) grid.occupy(segment, trunk, target);
}

/** Straight lines come first, and later ones branch off them. */
function slantOf(job: Job | undefined): number {
  if (!job) return 0;
  const [from, to] = [job.from.card, job.to.card];
  const [across, down] = [Math.abs(centreOf(from).x - centreOf(to).x), Math.abs(axisOf(from) - axisOf(to))];
  return (across < 8 ? down / 8 : down) + (rightOf(to) < from.x ? 1000 : 0);
}

function jobsOf(shown: Shown, ground: ExplainedCause, obstacles: BoxIndex<string>): { short: (Job & Route)[]; long: Job[] } {
  const seats = new Map(ground.seats.map((seat) => [seat.card.key, seat]));
  const ids = new Map<string, number>();
  const idOf = (name: string): number => ids.get(name) ?? ids.set(name, ids.size + 1).size;
  const taken = new BoxIndex<number>();
  const short: (Job & Route)[] = [];
  const long: Job[] = [];
  for (const line of shown.lines) {
    const [from, to] = [seats.get(line.from), seats.get(line.to)];
    if (!from || !to) continue;
    const trunk = idOf(`${line.role === 'needs' ? 'needs' : 'calls'} ${line.from}`);
    const job = { line, from, to, trunk, target: idOf(line.to), isReversed: false, isQuiet: shown.isQuiet(line) };
    const points = line.role === 'selects' && shown.from(line.from).length > 1 ? undefined : shortLine(line.role, from.card, to.card);
    const isFree = (segment: Box): boolean =>
      !obstacles.some(grown(segment, 2), (key) => key !== line.from && key !== line.to) &&
      !taken.some(grown(segment, 3), (other) => other !== trunk);
    const passesTags = points?.at(-1)?.y === to.card.y && hasTags(to) && (points[0]?.x ?? 0) > to.card.x + 16;
    if (points && !passesTags && segmentsOf(points).every(isFree)) {
      short.push({ ...job, points });
      for (const segment of segmentsOf(points)) taken.add(segment, trunk);
    } else if (line.role === 'needs' && shown.to(line.to).length > 1) {
      long.push({ ...job, from: to, to: from, trunk: idOf(`shares ${line.to}`), target: idOf(`user ${line.key}`), isReversed: true });
    } else long.push(job);
  }
  return { short, long };
}

function withPorts(jobs: readonly Job[], shown: Shown, obstacles: BoxIndex<string>): PortedJob[] {
  const usable = (ports: readonly Port[], seat: Seat): Port[] =>
    ports.filter(
      ({ at, outside }) =>
        Math.min(outside.x, outside.y) >= 2 &&
        !obstacles.some(grown(boxBetween(at, outside), 2), (key) => key !== seat.card.key) &&
        !obstacles.some(grown(boxBetween(outside, outside), 4)),
    );
  return jobs.map((job) => {
    const role = job.isReversed ? 'shared' : job.line.role;
    const [from, to] = [job.from.card, job.to.card];
    const between = boxBetween(centreOf(from), centreOf(to));
    // In a stack, a line that cannot run straight down runs at the left.
    if (
      (between.width < 16 || (to.form === 'small-pill' && isServiceBelow(job.from, job.to))) &&
      role !== 'needs' &&
      role !== 'shared' &&
      obstacles.some(between, (key) => ![from.key, to.key].includes(key))
    ) {
      const leftFirst = (ports: readonly Port[]): Port[] =>
        ports.map((port) => (port.outside.x < port.at.x ? { ...port, cost: port.cost / 4 } : { ...port, cost: port.cost + 90 }));
      const [exits, entries] = [exitsOf(job.from, job.to, role), entriesOf(job.to, job.from, role, shown.to(job.line.to).length)];
      return { ...job, exits: usable(leftFirst(exits), job.from), entries: usable(leftFirst(entries), job.to), isAside: true };
    }
    const entries = entriesOf(job.to, job.from, role, shown.to(job.line.to).length);
    return { ...job, exits: usable(exitsOf(job.from, job.to, role), job.from), entries: usable(entries, job.to) };
  });
}

function gridOf(ground: ExplainedCause, jobs: readonly PortedJob[], short: readonly Route[]): TrackGrid {
  const boxes = [...ground.seats.map((seat) => seat.outer), ...ground.titles];
  const around = grown(boundsOf([...boxes, ...ground.frames]), OUTSKIRTS);
  const area = boxBetween({ x: Math.max(2, around.x), y: Math.max(2, around.y) }, { x: rightOf(around), y: bottomOf(around) });
  const points = [
    ...jobs.flatMap((job) => [...job.exits, ...job.entries].map((port) => port.outside)),
    ...short.flatMap((route) => route.points),
  ];
  const borders = ground.frames.flatMap((frame) => [
    { ...frame, width: 0 },
    { ...frame, height: 0 },
    { ...frame, x: rightOf(frame), width: 0 },
    { ...frame, y: bottomOf(frame), height: 0 },
  ]);
  const step = jobs.length > MAX_LINES_TO_COMPARE ? { x: 9, y: 12 } : { x: Math.min(ground.track, 8) - 1, y: 8 };
  return new TrackGrid(area, step, boxes, points, borders, ground.corner);
}

function routeInOrder(trunks: readonly PortedJob[][], grid: TrackGrid, finder: WayFinder): Attempt {
  const jobs = trunks.flat();
  for (const { exits, entries, trunk, target, line } of jobs) {
    if (line.role === 'needs') continue;
    if (exits[0]) grid.reserve(boxBetween(exits[0].at, exits[0].outside), trunk, 0);
    if (entries[0]) grid.reserve(boxBetween(entries[0].at, entries[0].outside), RESERVED, target);
  }
  const greed = jobs.length > MAX_LINES_TO_COMPARE ? 2.2 : 1.3;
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

/** A line is drawn even if it has no free way. */
function lastResort({ from, to }: Job): Point[] {
  const [start, end] = [
    { x: rightOf(from.card), y: axisOf(from.card) },
    { x: to.card.x, y: axisOf(to.card) },
  ];
  return cornersOf([start, { x: end.x - 8, y: start.y }, { x: end.x - 8, y: end.y }, end]);
}
