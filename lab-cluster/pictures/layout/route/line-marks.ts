// Adds to each line the gaps at its crossings, and the place of its cross.
import type { Box, Point, RoutedLine } from '../../layout-types.ts';
import { BoxIndex, boxBetween, centreOf, grown, overlaps, segmentsOf } from '../boxes.ts';
import type { Seat } from '../place/blocks.ts';
import type { Route } from './jobs.ts';

interface Segment {
  readonly route: Route;
  readonly box: Box;
}

/** A gap needs this distance from a corner. */
const GAP_ROOM = 9;
const CROSS_RADIUS = 9;
/** The cross of a call stands at most this far before its end. */
const CROSS_REACH = 200;

export function markLines(routes: readonly Route[], seats: readonly Seat[]): RoutedLine[] {
  const segments = new BoxIndex<Segment>();
  for (const route of routes.filter(({ isQuiet }) => !isQuiet))
    for (const box of segmentsOf(route.points)) segments.add(box, { route, box });
  const cards = new BoxIndex<Seat>();
  for (const seat of seats) cards.add(seat.card, seat);
  const byKey = new Map(seats.map(({ card }) => [card.key, card]));
  return routes.map((route) => {
    const gaps = gapsOf(route, segments);
    const source = byKey.get(route.line.from);
    const isFree = (point: Point): boolean => {
      const cross = grown(boxBetween(point, point), CROSS_RADIUS);
      return !cards.some(cross) && !segments.some(cross, (other) => other.route !== route);
    };
    const length = segmentsOf(route.points).reduce((sum, box) => sum + box.width + box.height, 0);
    let breakAt: Point | undefined;
    if (route.line.role === 'selects' && route.points.length === 2) {
      breakAt =
        length < 24 && source?.form === 'small-pill'
          ? centreOf(source)
          : pointAlong(route.points, Math.min(21, length / 2));
    }
    const back = route.points.toReversed();
    for (let distance = 14; !breakAt && distance < Math.min(length, CROSS_REACH); distance += 6) {
      if (isFree(pointAlong(back, distance))) breakAt = pointAlong(back, distance);
    }
    return {
      key: route.line.key,
      points: route.points,
      ...(route.isQuiet && { isQuiet: true }),
      gaps,
      breakAt: breakAt ?? pointAlong(back, Math.min(10, length / 2)),
    };
  });
}

/** The upright line passes under the level one, unless the gap would cut one of its corners. */
function gapsOf(route: Route, segments: BoxIndex<Segment>): Point[] {
  const hasCornerAt = (trunk: number, point: Point): boolean => {
    const near = grown(boxBetween(point, point), GAP_ROOM);
    const isNear = (corner: Point): boolean => overlaps(near, boxBetween(corner, corner));
    return segments.some(near, (other) => other.route.trunk === trunk && other.route.points.some(isNear));
  };
  const gaps = new Map<string, Point>();
  for (const own of segmentsOf(route.points)) {
    const isUpright = own.width === 0;
    for (const { route: other, box } of segments.overlapping(own)) {
      if (other.trunk === route.trunk || (box.width === 0) === isUpright) continue;
      const point = isUpright ? { x: own.x, y: box.y } : { x: box.x, y: own.y };
      const [upright, level] = isUpright ? [route, other] : [other, route];
      const isLevelUnder = hasCornerAt(upright.trunk, point) && !hasCornerAt(level.trunk, point);
      if (route.isQuiet || isLevelUnder !== isUpright) gaps.set(`${point.x} ${point.y}`, point);
    }
  }
  return [...gaps.values()];
}

function pointAlong(points: readonly Point[], distance: number): Point {
  let last = points[0] ?? { x: 0, y: 0 };
  let left = Math.round(distance);
  for (const point of points) {
    const length = Math.abs(point.x - last.x) + Math.abs(point.y - last.y);
    if (length >= left)
      return { x: last.x + Math.sign(point.x - last.x) * left, y: last.y + Math.sign(point.y - last.y) * left };
    left -= length;
    last = point;
  }
  return last;
}
