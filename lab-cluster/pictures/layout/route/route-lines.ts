// Finds the ways of all lines between cards that already have their places.
import type { Box, Point } from '../../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, boxBetween, centreOf, grown, rightOf, segmentsOf } from '../boxes.ts';
import type { Seat } from '../place/blocks.ts';
import { hasTags } from '../place/card-forms.ts';
import type { Shown } from '../shown.ts';
import {
  type Attempt,
  byUrgency,
  GREED,
  type Job,
  occupy,
  type PortedJob,
  portPoints,
  type Route,
  routeInOrder,
  routeQuietly,
  type Routing,
  slantOf,
  trunksOf,
} from './jobs.ts';
import { entriesOf, exitsOf, isServiceBelow, type Port } from './ports.ts';
import { routeInSections } from './sections.ts';
import { shortLine } from './short-lines.ts';
import { COARSE_STEP, type Terrain, TrackGrid, tracksIn } from './track-grid.ts';
import { WayFinder } from './way-finder.ts';

export interface Placement {
  readonly seats: readonly Seat[];
  readonly frames: readonly Box[];
  readonly titles: readonly Box[];
  /** The distance between parallel lines. */
  readonly track: number;
  /** The bottom right corner of the picture. */
  readonly corner: Point;
}

/** With more lines, only one order of the trunks is tried. */
const MAX_LINES_TO_COMPARE = 48;
/** Lines may run this far outside the cards. */
const OUTSKIRTS = 56;

export function routeLines(shown: Shown, placement: Placement): Routing {
  const obstacles = new BoxIndex<string>();
  for (const { card, outer } of placement.seats) obstacles.add(outer, card.key);
  for (const title of placement.titles) obstacles.add(title, '');
  const { short, long } = jobsOf(shown, placement, obstacles);
  if (long.length === 0) return { routes: short, crowded: 0 };
  const jobs = withPorts(long, shown, obstacles);
  const trunks = trunksOf(jobs.filter((job) => !job.isQuiet));
  const quiet = trunksOf(jobs.filter((job) => job.isQuiet));
  const terrain = terrainOf(placement);
  const step = jobs.length > MAX_LINES_TO_COMPARE ? COARSE_STEP : { x: Math.min(placement.track, 8) - 1, y: 8 };
  const tracks = tracksIn(terrain.area, step, [...portPoints(jobs), ...short.flatMap((route) => route.points)]);
  if (tracks === undefined) return routeInSections(terrain, { short, trunks, quiet });
  const grid = new TrackGrid(tracks, terrain);
  const finder = new WayFinder(grid);
  const best = bestRouting(trunks, short, grid, finder);
  const routes = [...short, ...best.routes];
  if (quiet.length > 0) grid.clear();
  for (const route of quiet.length > 0 ? routes : []) occupy(grid, route);
  return { routes: [...routes, ...routeQuietly(quiet, finder)], crowded: best.crowded.length };
}

/** Early trunks get the best tracks, so a small picture tries several orders. */
function bestRouting(
  trunks: readonly PortedJob[][],
  short: readonly Route[],
  grid: TrackGrid,
  finder: WayFinder,
): Attempt {
  const greed = trunks.flat().length > MAX_LINES_TO_COMPARE ? GREED.many : GREED.few;
  const attempt = (placeOf?: (own: readonly Job[]) => number): Attempt => {
    grid.clear();
    for (const route of short) occupy(grid, route);
    return routeInOrder(byUrgency(trunks, placeOf), grid, finder, greed);
  };
  let best = attempt();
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

function jobsOf(
  shown: Shown,
  placement: Placement,
  obstacles: BoxIndex<string>,
): { short: (Job & Route)[]; long: Job[] } {
  const seats = new Map(placement.seats.map((seat) => [seat.card.key, seat]));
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
    const points =
      line.role === 'selects' && shown.from(line.from).length > 1
        ? undefined
        : shortLine(line.role, from.card, to.card);
    const isFree = (segment: Box): boolean =>
      !obstacles.some(grown(segment, 2), (key) => key !== line.from && key !== line.to) &&
      !taken.some(grown(segment, 3), (other) => other !== trunk);
    const passesTags = points?.at(-1)?.y === to.card.y && hasTags(to) && (points[0]?.x ?? 0) > to.card.x + 16;
    if (points && !passesTags && segmentsOf(points).every(isFree)) {
      short.push({ ...job, points });
      for (const segment of segmentsOf(points)) taken.add(segment, trunk);
    } else if (line.role === 'needs' && shown.to(line.to).length > 1) {
      long.push({
        ...job,
        from: to,
        to: from,
        trunk: idOf(`shares ${line.to}`),
        target: idOf(`user ${line.key}`),
        isReversed: true,
      });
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
        ports.map((port) =>
          port.outside.x < port.at.x ? { ...port, cost: port.cost / 4 } : { ...port, cost: port.cost + 90 },
        );
      const [exits, entries] = [
        exitsOf(job.from, job.to, role),
        entriesOf(job.to, job.from, role, shown.to(job.line.to).length),
      ];
      return {
        ...job,
        exits: usable(leftFirst(exits), job.from),
        entries: usable(leftFirst(entries), job.to),
        isAside: true,
      };
    }
    const entries = entriesOf(job.to, job.from, role, shown.to(job.line.to).length);
    return { ...job, exits: usable(exitsOf(job.from, job.to, role), job.from), entries: usable(entries, job.to) };
  });
}

function terrainOf(placement: Placement): Terrain {
  const boxes = [...placement.seats.map((seat) => seat.outer), ...placement.titles];
  const around = grown(boundsOf([...boxes, ...placement.frames]), OUTSKIRTS);
  const area = boxBetween(
    { x: Math.max(2, around.x), y: Math.max(2, around.y) },
    { x: rightOf(around), y: bottomOf(around) },
  );
  const borders = placement.frames.flatMap((frame) => [
    { ...frame, width: 0 },
    { ...frame, height: 0 },
    { ...frame, x: rightOf(frame), width: 0 },
    { ...frame, y: bottomOf(frame), height: 0 },
  ]);
  return { area, obstacles: boxes, borders, corner: placement.corner };
}
