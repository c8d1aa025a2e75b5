// Computes the positions of the Application picture: a pure function of the diagram, the user's choices and the layout
// before.
import type { Card, CardKey, Diagram } from '../diagram-types.ts';
import type { Box, Frame, Layout, LayoutWish, Point } from '../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, grown, overlaps, rightOf, segmentsOf } from './boxes.ts';
import { arrange } from './place/arrange.ts';
import { outerOf, sizingOf } from './place/card-forms.ts';
import { framesOf, namespaceOf, titleOf } from './place/frames.ts';
import { seatNewCards } from './place/free-places.ts';
import { leadOf } from './place/reserves.ts';
import type { Spacing } from './place/spacings.ts';
import { type Spread, spread } from './place/spread.ts';
import { markLines } from './route/line-marks.ts';
import { routeLines } from './route/route-lines.ts';
import { isFold, type Shown, shownOf } from './shown.ts';

/** What the next layout needs of this one. */
interface Memory extends Spread {
  readonly spacing: Spacing;
  readonly framed: readonly string[];
  /** The room for which the gaps were spread. */
  readonly room: string;
  /** The number of cards in the last fresh layout. */
  readonly freshCount: number;
  /** The cards that took free places since then. */
  readonly addedCount: number;
  /** Everything that the lines depend on. */
  readonly wiring: string;
  /** The cards that something named, but that did not exist. */
  readonly absent: readonly CardKey[];
}

/** How often the gaps are widened if lines find no tracks. A large picture is routed only once. */
const RETRIES = { count: 3, mostCards: 150 } as const;
const FEW_CARDS = 16;
const UNSPREAD: Point = { x: 0, y: 0 };

/**
 * With `previous`, no card moves, unless the room has another size. Lines are routed again, so a new line can move
 * other lines.
 */
export function layOut(diagram: Diagram, wish: LayoutWish, previous?: Layout): Layout {
  const shown = shownOf(diagram, wish);
  const room = usable(wish);
  const memory = memoryOf(previous, shown, room);
  if (!previous || !memory) return freshLayout(shown, room);
  const wiring = wiringOf(shown);
  if (memory.wiring === wiring && memory.room === roomOf(room)) return previous;
  const { spacing, framed } = memory;
  const resized = memory.room === roomOf(room) ? memory : respread(memory, room);
  const { seats } = seatNewCards(resized, framed, sizingOf(shown, spacing, wish.measure));
  const addedCount = memory.addedCount + newCardsOf(shown, memory).filter(isAuthored).length;
  return drawn(
    shown,
    { ...memory, ...resized, seats, wiring, absent: absentIn(shown), addedCount, room: roomOf(room) },
    room,
  ).layout;
}

/**
 * Whether the caller should leave `previous` out: new objects have changed the application so much that free places do
 * not serve. A pod, a problem, a request or a removed object never makes it true.
 */
export function isFreshLayoutDue(diagram: Diagram, wish: LayoutWish, previous: Layout): boolean {
  const shown = shownOf(diagram, wish);
  const memory = memoryOf(previous, shown, wish);
  if (!memory) return shown.cards.length > 0;
  const added = newCardsOf(shown, memory).filter(isAuthored);
  if (memory.freshCount <= FEW_CARDS && memory.absent.some((key) => isAwayFromWorkload(key, shown, memory)))
    return true;
  if (added.length === 0) return false;
  const count = memory.addedCount + added.length;
  if (
    shown.framed.some((namespace) => !memory.framed.includes(namespace)) ||
    count >= Math.max(3, memory.freshCount / 2)
  )
    return true;
  // In a large picture that the user knows, one badly placed card is the smaller harm.
  if (count * FEW_CARDS < memory.freshCount) return false;
  const { strays } = seatNewCards(memory, memory.framed, sizingOf(shown, memory.spacing, wish.measure));
  return added.some((card) => strays.includes(card.key));
}

/** Controllers make pods, Jobs and claims, and a problem brings cards of its own. */
export function isAuthored(card: Card): boolean {
  const isThere = (card.presence === 'exists' || card.presence === 'planned') && card.isForProblem !== true;
  return (
    isThere &&
    card.role !== 'outside' &&
    !isFold(card.key) &&
    !['Pod', 'Job', 'PersistentVolumeClaim'].includes(card.kind)
  );
}

function absentIn({ cards }: Shown): CardKey[] {
  return cards.flatMap((card) => (card.presence === 'missing' || card.presence === 'elsewhere' ? [card.key] : []));
}

/** A Service that was missing, and now exists, should stand before the workload that it selects. */
function isAwayFromWorkload(service: CardKey, shown: Shown, { seats }: Memory): boolean {
  const anchorOf = (key: CardKey): string => JSON.stringify(seats.find((seat) => seat.card.key === key)?.anchor);
  const selected = shown.from(service).filter((line) => line.role === 'selects');
  return selected.length > 0 && selected.every((line) => anchorOf(line.to) !== anchorOf(service));
}

function newCardsOf(shown: Shown, memory: Memory): Card[] {
  const known = new Set(memory.seats.map((seat) => seat.card.key));
  return shown.cards.filter((card) => !known.has(card.key));
}

/** There is nothing to keep if the level differs, or if no card has a seat. */
function memoryOf(previous: Layout | undefined, shown: Shown, wish: LayoutWish): Memory | undefined {
  const memory = previous?.memory as Memory | undefined;
  if (!memory || (wish.level !== 'fit' && wish.level !== memory.spacing.level)) return undefined;
  return shown.cards.length === 0 || memory.seats.some((seat) => shown.byKey.has(seat.card.key)) ? memory : undefined;
}

/** A hidden panel has no size. */
function usable(wish: LayoutWish): LayoutWish {
  const limited = (size: number): number => Math.max(120, Math.min(20_000, Math.floor(size) || 0));
  return { ...wish, width: limited(wish.width), height: limited(wish.height) };
}

const roomOf = (wish: LayoutWish): string => `${wish.width} ${wish.height}`;

function wiringOf({ cards, lines }: Shown): string {
  const tags = (card: Card): string => card.tags.map((tag) => tag.role).join();
  return [
    ...cards.map((card) => `${card.key} ${tags(card)}`),
    ...lines.map((line) => `${line.key} ${line.from} ${line.to} ${line.role}`),
  ].join('\n');
}

function freshLayout(shown: Shown, wish: LayoutWish): Layout {
  const facts = {
    framed: shown.framed,
    room: roomOf(wish),
    freshCount: shown.cards.length,
    addedCount: 0,
    wiring: wiringOf(shown),
    absent: absentIn(shown),
  };
  for (let looseness = 0; ; looseness++) {
    const { spacing, seats } = arrange(shown, wish, looseness);
    // The arrangement may begin with free tracks for the lines of the first column.
    const lead = Math.max(leadOf(shown, spacing), boundsOf(seats.map((seat) => seat.outer)).x);
    const { layout, crowded } = drawn(
      shown,
      { ...facts, spacing, ...spread({ seats, stretch: UNSPREAD, lead }, spacing, wish) },
      wish,
    );
    if (crowded === 0 || looseness === RETRIES.count || shown.cards.length > RETRIES.mostCards) return layout;
  }
}

/** Cards that took free places may stand in the gaps. Then the gaps do not close, or do not change. */
function respread(memory: Memory, wish: LayoutWish): Spread {
  const isClear = ({ seats }: Spread): boolean => {
    const taken = new BoxIndex<undefined>();
    const frames = [...framesOf(seats, { spacing: memory.spacing, measure: wish.measure })];
    return (
      frames.every(([zone, frame]) => frames.every(([other, box]) => other === zone || !overlaps(frame, box))) &&
      seats.every(({ outer, zone }) => {
        const isFree =
          !taken.some(grown(outer, 1)) && frames.every(([other, box]) => other === zone || !overlaps(outer, box));
        taken.add(outer, undefined);
        return isFree;
      })
    );
  };
  return [UNSPREAD, memory.stretch].map((least) => spread(memory, memory.spacing, wish, least)).find(isClear) ?? memory;
}

function drawn(shown: Shown, memory: Memory, wish: LayoutWish): { layout: Layout; crowded: number } {
  const framing = { spacing: memory.spacing, measure: wish.measure };
  const seats = memory.seats.flatMap((seat) => {
    const card = shown.byKey.get(seat.card.key);
    return card ? [{ ...seat, outer: outerOf(card, seat.card) }] : [];
  });
  const inUse = new Set(seats.map((seat) => seat.zone));
  const zones = [...framesOf(memory.seats, framing)].filter(([zone]) => inUse.has(zone));
  const titles = zones.map(([zone, box]) => titleOf(zone, box, framing));
  const { routes, crowded } = routeLines(shown, {
    seats,
    frames: zones.map(([, box]) => box),
    titles,
    track: memory.spacing.track,
    corner: { x: memory.width - 2, y: memory.height - 2 },
  });
  const frames: Frame[] = zones.map(([zone, box]) => ({ ...box, namespace: namespaceOf(zone), isFolded: false }));
  for (const { card } of seats.filter((seat) => isFold(seat.card.key))) {
    frames.push({ ...boundsOf([card]), namespace: shown.byKey.get(card.key)?.name ?? '', isFolded: true });
  }
  const content: Box = boundsOf([
    ...seats.map((seat) => seat.outer),
    ...frames,
    ...routes.flatMap((route) => segmentsOf(route.points)),
  ]);
  const layout = {
    level: memory.spacing.level,
    scale: memory.scale,
    width: Math.max(memory.width, rightOf(content) + 2),
    height: Math.max(memory.height, bottomOf(content) + 2),
    content,
    // In reading order, which is also the order of the keyboard.
    cards: seats
      .filter(({ card }) => !isFold(card.key))
      .map(({ card }) => (shown.common.has(card.key) ? { ...card, users: shown.common.get(card.key) } : card))
      .sort((a, b) => a.x - b.x || a.y - b.y),
    frames,
    lines: markLines(routes, seats),
    memory,
  };
  return { layout, crowded };
}
