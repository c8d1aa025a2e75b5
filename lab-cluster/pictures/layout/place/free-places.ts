// Gives each new card a free place near the cards that it belongs to. No other card moves.
import type { Card, CardKey } from '../../diagram-types.ts';
import type { Box, PlacedCard, Point } from '../../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, centreOf, grown, movedCard, overlaps, rightOf } from '../boxes.ts';
import { LARGE_PILL } from '../card-sizes.ts';
import { listsBy } from '../lists.ts';
import type { Seat } from './blocks.ts';
import { axisOf, formOf, isData, outerOf, type Sizing } from './card-forms.ts';
import { frameAround, framesOf, namespaceOf } from './frames.ts';
import { DATA_GAP, DATA_INDENT } from './group-shape.ts';
import { zoneOf } from './groups.ts';
import { isBeginning, serviceRoomOf } from './reserves.ts';
import type { Spread } from './spread.ts';

export interface Seating {
  /**
   * With the seats of removed cards that no new card took. They may return, for example when the user looks at the
   * past.
   */
  readonly seats: readonly Seat[];
  /** The new cards that are not where they belong, or outside the picture. */
  readonly strays: readonly CardKey[];
}

/** The place of a card in the group of `mate`, or just a place. */
interface Wanted extends Point {
  readonly mate?: Seat;
}

interface Floor {
  readonly sizing: Sizing;
  readonly from: Spread;
  readonly seats: Map<CardKey, Seat>;
  readonly taken: BoxIndex<Seat>;
  readonly frames: Map<string, Box>;
  /** By namespace and name. */
  readonly namesakes: ReadonlyMap<string, readonly Card[]>;
  bottom: number;
}

const MAX_ABSENT_SEATS = 200;
/** Lines need room at the left and at the right of a card. */
const SIDE_ROOM = 28;
const ORDER = { workload: 0, service: 1, route: 2, custom: 3, outside: 4, data: 5 } as const;
/** Steps from the wanted place, the nearest first. A card rather keeps its column than its row. */
const STEPS = Array.from({ length: 25 * 61 }, (_, index) => ({
  x: 32 * ((index % 25) - 12),
  y: 12 * (Math.floor(index / 25) - 30),
}))
  .map((step) => ({
    ...step,
    cost: 1.6 * Math.abs(step.x) + (step.y < 0 ? -1.5 : 1) * step.y + (step.x === 0 ? 0 : 40),
  }))
  .sort((a, b) => a.cost - b.cost);

export function seatNewCards(from: Spread, framed: readonly string[], sizing: Sizing): Seating {
  const { shown } = sizing;
  const absent = from.seats.filter((seat) => !shown.byKey.has(seat.card.key));
  const present = from.seats.filter((seat) => shown.byKey.has(seat.card.key));
  const floor: Floor = {
    sizing,
    from,
    seats: new Map(present.map((seat) => [seat.card.key, seat])),
    taken: new BoxIndex(),
    frames: framesOf(from.seats, sizing),
    namesakes: listsBy(shown.cards, nameOf),
    bottom: bottomOf(boundsOf(from.seats.map((seat) => seat.outer))),
  };
  for (const seat of present) floor.taken.add(seat.outer, seat);
  const strays: CardKey[] = [];
  const added = new BoxIndex<Seat>();
  for (const card of shown.cards
    .filter(({ key }) => !floor.seats.has(key))
    .sort((a, b) => ORDER[a.role] - ORDER[b.role])) {
    const { seat, isStray } = seatOf(card, zoneOf(card, framed), floor);
    floor.seats.set(card.key, seat);
    floor.taken.add(seat.outer, seat);
    added.add(grown(seat.outer, 8), seat);
    floor.bottom = Math.max(floor.bottom, bottomOf(seat.outer));
    if (seat.zone !== '') floor.frames.set(seat.zone, frameWith(seat, floor));
    if (isStray) strays.push(card.key);
  }
  const kept = absent.filter((seat) => !added.some(seat.outer)).slice(0, MAX_ABSENT_SEATS);
  return { seats: [...floor.seats.values(), ...kept], strays };
}

const nameOf = (card: Card): string => `${card.namespace}/${card.name}`;

function frameWith(seat: Seat, { frames, sizing }: Floor): Box {
  const [own, earlier] = [frameAround(seat.zone, seat.outer, sizing), frames.get(seat.zone)];
  return earlier ? boundsOf([own, earlier]) : own;
}

function seatOf(card: Card, zone: string, floor: Floor): { seat: Seat; isStray: boolean } {
  const { sizing, from } = floor;
  const form = formOf(card, sizing);
  const seatAt = ({ x, y, mate }: Wanted, own = zone): Seat => {
    const placed = movedCard(form, x, y);
    return { card: placed, outer: outerOf(card, placed), anchor: mate?.anchor ?? anchorOf(placed, floor), zone: own };
  };
  const wanted = wantedPlaces(card, form, zone, floor);
  const isInside = ({ outer }: Seat): boolean => rightOf(outer) <= from.width - 4 && bottomOf(outer) <= from.height - 4;
  const exact = wanted
    .map((place) => ({ place, seat: seatAt(place) }))
    .filter(({ place, seat }) => isFree(seat, place.mate, floor));
  const best = exact.find(({ place, seat }) => isInside(seat) || place.mate);
  if (best) return { seat: best.seat, isStray: !isInside(best.seat) };
  const origin = wanted[0] ?? { x: 16, y: 16 };
  const isAlone = sizing.shown.from(card.key).length + sizing.shown.to(card.key).length === 0;
  let outside: Seat | undefined;
  for (const step of STEPS) {
    const place = { x: origin.x + step.x, y: origin.y + step.y };
    if (place.x < 4 || place.y < 4 || floor.taken.some({ ...form, ...place })) continue;
    const seat = seatAt(place);
    if ((outside && !isInside(seat)) || !isFree(seat, undefined, floor)) continue;
    if (isInside(seat)) return { seat, isStray: !isAlone && (origin.mate !== undefined || step.x !== 0) };
    outside = seat;
  }
  const below = { x: 32, y: Math.max(floor.bottom, bottomOf(boundsOf([...floor.frames.values()]))) + 72 };
  if (outside || isFree(seatAt(below), undefined, floor)) return { seat: outside ?? seatAt(below), isStray: true };
  return {
    seat: seatAt(below, zone === '' ? '' : `${namespaceOf(zone)} ${floor.seats.size} ${below.y}`),
    isStray: true,
  };
}

/** Where the anchor of a card at this place would be without the spreading. */
function anchorOf(placed: PlacedCard, { from }: Floor): Point {
  const [first] = from.seats;
  const along = (axis: 'x' | 'y', place: (box: Box) => number): number =>
    first ? first.anchor[axis] + Math.round((place(placed) - place(first.card)) / (1 + from.stretch[axis])) : 0;
  return { x: along('x', (box) => centreOf(box).x), y: along('y', axisOf) };
}

function isFree(seat: Seat, mate: Seat | undefined, floor: Floor): boolean {
  const { outer, zone } = seat;
  const { rowGap } = floor.sizing.spacing;

  const around = {
    x: outer.x - SIDE_ROOM,
    y: outer.y - Math.max(rowGap, 12),
    width: outer.width + 2 * SIDE_ROOM,
    height: outer.height + 2 * Math.max(rowGap, 12),
  };
  const isMate = (other: Seat): boolean => other.anchor.x === mate?.anchor.x && other.anchor.y === mate.anchor.y;
  if (
    outer.x < 4 ||
    outer.y < 4 ||
    floor.taken.some(grown(outer, 2)) ||
    floor.taken.some(around, (other) => !isMate(other))
  )
    return false;
  const frame = zone === '' ? grown(outer, 8) : frameWith(seat, floor);
  if (zone !== '' && (frame.x < 0 || frame.y < 0 || floor.taken.some(grown(frame, 4), (other) => other.zone !== zone)))
    return false;
  return [...floor.frames].every(([other, box]) => other === zone || !overlaps(grown(frame, 4), box));
}

function wantedPlaces(card: Card, form: PlacedCard, zone: string, floor: Floor): Wanted[] {
  const { shown, spacing } = floor.sizing;
  const seatsOf = (keys: readonly CardKey[]): Seat[] =>
    keys
      .slice(0, 8)
      .flatMap((key) => floor.seats.get(key) ?? [])
      .filter((seat) => seat.zone === zone || zone === '');
  const beside = (seat: Seat, x: number): Point => ({ x, y: axisOf(seat.card) - axisOf(form) });
  const [before, after] = [shown.to(card.key), shown.from(card.key).filter((line) => line.role !== 'needs')];
  const [callers, targets] = [seatsOf(before.map((line) => line.from)), seatsOf(after.map((line) => line.to))];
  if (isData(card, shown) && callers.length > 0) return callers.flatMap((mate) => dataPlaces(mate, floor));
  const namesakes = seatsOf(
    (floor.namesakes.get(nameOf(card)) ?? []).filter((each) => each.role === 'workload').map((each) => each.key),
  );
  const mates = card.role === 'service' ? (targets.length > 0 ? targets : namesakes) : [];
  const services =
    card.role === 'workload' ? seatsOf(before.filter((line) => line.role === 'selects').map((line) => line.from)) : [];
  // A new workload leaves room for its Service.
  const slot = card.role === 'workload' && card.kind !== 'Pod' ? serviceRoomOf(spacing) : 0;
  const gap = spacing.columnGap + 2 * spacing.track;
  const own = [...floor.seats.values()].filter((seat) => seat.zone === zone);
  const all = boundsOf((own.length > 0 ? own : [...floor.seats.values()]).map((seat) => seat.outer));
  const first = own.find((seat) => shown.byKey.get(seat.card.key)?.role === 'workload') ?? own[0];
  if (mates.length + services.length > 0) {
    const gaps = [spacing.serviceGap, Math.min(spacing.serviceGap, 44)];
    return gaps.flatMap((between) => [
      ...mates.map((mate) => ({ ...beside(mate, mate.outer.x - between - form.width), mate })),
      ...services.map((mate) => ({ ...beside(mate, rightOf(mate.outer) + between), mate })),
    ]);
  }
  const leftOf = (seat: Seat, x: number): Point[] =>
    [gap, SIDE_ROOM].map((between) => beside(seat, x - between - form.width));
  if (targets.length + callers.length > 0) {
    return [
      ...targets.flatMap((seat) => leftOf(seat, seat.outer.x)),
      ...callers.map((seat) => beside(seat, rightOf(seat.outer) + gap + slot)),
    ];
  }
  const below = { x: Math.max(first?.card.x ?? 0, slot + 8), y: bottomOf(all) + 2 * spacing.rowGap + 8 };
  if (!first) return [below];
  const isCaller = card.kind === 'Pod' || card.role === 'outside' || card.role === 'route';
  const far = leftOf(first, Math.min(all.x, first.outer.x - serviceRoomOf(spacing)));
  // A client that is too wide goes under the place of the Service.
  const lefts = isBeginning(shown)
    ? [...far, { x: 8, y: axisOf(first.card) + LARGE_PILL.height / 2 + SIDE_ROOM }]
    : [...far, ...leftOf(first, all.x)];
  return [...(isCaller ? lefts : []), below, beside(first, rightOf(all) + gap + slot)];
}

/** Under the head, or under the data that already hangs there. */
function dataPlaces(mate: Seat, { sizing, seats }: Floor): Wanted[] {
  const others = sizing.shown
    .from(mate.card.key)
    .flatMap((line) => (line.role === 'needs' ? (seats.get(line.to) ?? []) : []));
  const hanging = others.filter(
    ({ card }) => card.y > mate.card.y && card.x >= mate.card.x && card.x <= mate.card.x + DATA_INDENT + 8,
  );
  const first = { x: mate.card.x + DATA_INDENT, y: bottomOf(mate.outer) + DATA_GAP, mate };
  return [
    ...hanging.map(({ card }) => ({ x: card.x, y: bottomOf(card) + (card.form === 'card' ? 8 : 4), mate })),
    first,
  ];
}
