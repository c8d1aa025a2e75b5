// Finds the place of a note: in free space, and with a leader to its cross, its red line or its card. It moves nothing.
import { grown } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import type { Space, Taken } from './free-space.ts';
import { boxAt, boxesAlong, centreOf, contains, distance, type Path } from './geometry.ts';
import type { NoteText } from './note-text.ts';

/** Something that a note may point at. */
export interface Anchor {
  readonly at: Point;
  /** The leader begins this far from it. */
  readonly radius: number;
  readonly cost: number;
  readonly directions: readonly Point[];
  /** If the anchor is the corner of a leader: where that begins. */
  readonly from?: Point;
  /** The key of a call that is not red here yet. */
  readonly call?: string;
}

export interface NotePlace {
  readonly text: NoteText;
  readonly box: Box;
  /** From the anchor to the border of the note. */
  readonly leader?: Path;
  /** The key of the call at which the leader begins, if that call must turn red from there. */
  readonly call?: string | undefined;
}

export const DOWN = { x: 0, y: 1 };
export const UP = { x: 0, y: -1 };
export const LEFT = { x: -1, y: 0 };
export const RIGHT = { x: 1, y: 0 };

const MARGIN = 3.5;
const COSTS = { crossesLine: 45, coversBorder: 25, turns: 40, atCorner: 30 };
const TURNING_ANCHORS = 14;
/** With more, the leader runs along a line. */
const MAX_CROSSINGS = 3;
/** The pointer keeps this distance from the corners of the note, unless it continues a side. */
const CORNER = 15;

interface Search {
  readonly space: Space;
  readonly texts: readonly NoteText[];
  readonly anchors: readonly Anchor[];
  /** The length that looks best between a cross and its note. */
  readonly bestLeader: number;
  readonly longestLeader: number;
  /** The leader may have one corner. */
  readonly mayTurn: boolean;
  /** The leader may continue a side of the note, which needs the least room. */
  readonly mayUseCorner?: boolean;
  /** Without it, the note may lie anywhere. */
  readonly within?: Box | undefined;
  /** Each pixel outside it has a cost. */
  readonly preferred: Box;
}

const isSolid = (kind: Taken): boolean => kind !== 'border';

interface Found {
  readonly place: NotePlace;
  readonly cost: number;
}

export function notePlace(search: Search): NotePlace | undefined {
  let best: Found | undefined;
  for (const anchor of search.anchors) best = bestAt(search, anchor, best);
  if (!search.mayTurn) return best?.place;
  for (const anchor of search.anchors.slice(0, TURNING_ANCHORS)) {
    for (const direction of anchor.directions) {
      const directions = direction.x === 0 ? [LEFT, RIGHT] : [DOWN, UP];
      for (const [index, { start, end, cost }] of [
        ...leadersFrom({ ...search, longestLeader: 150 }, anchor, direction),
      ].entries()) {
        if (index % 2 === 1)
          best = bestAt(search, { at: end, radius: 0, cost: cost + COSTS.turns, directions, from: start }, best);
      }
    }
  }
  return best?.place;
}

function bestAt(search: Search, anchor: Anchor, known: Found | undefined): Found | undefined {
  let best = known;
  for (const direction of anchor.cost < (best?.cost ?? Infinity) ? anchor.directions : []) {
    for (const { start, end, cost: reached } of leadersFrom(search, anchor, direction)) {
      for (const text of search.texts) {
        if (reached + text.cost >= (best?.cost ?? Infinity)) break;
        const core = coreAt(end, direction, text);
        const isTaken = (search.within && !contains(search.within, core)) || search.space.some(core, isSolid);
        const offsets = [
          ...(isTaken ? [] : offsetsAlong(direction, text)),
          ...(search.mayUseCorner ? cornerOffsets(direction, text) : []),
        ];
        for (const { offset, cost: shifted } of offsets) {
          const box = boxFor(end, direction, text, offset);
          const least = reached + text.cost + shifted + outside(box, search.preferred);
          if (least >= (best?.cost ?? Infinity) || (search.within && !contains(search.within, box))) continue;
          if (search.space.some(grown(box, MARGIN), isSolid)) continue;
          const cost = least + (search.space.some(box) ? COSTS.coversBorder : 0);
          if (cost < (best?.cost ?? Infinity))
            best = {
              place: { text, box, leader: [...(anchor.from ? [anchor.from] : []), start, end], call: anchor.call },
              cost,
            };
        }
      }
    }
  }
  return best;
}

/** Ever longer, until a card or a text is in the way. */
function* leadersFrom({ space, bestLeader, longestLeader }: Search, { at, radius, cost }: Anchor, direction: Point) {
  const along = (by: number): Point => ({ x: at.x + direction.x * by, y: at.y + direction.y * by });
  let [checked, crossings] = [radius + 3, 0];
  for (let length = radius + 9; length <= longestLeader; length += length < 80 ? 6 : 12) {
    const [stretch = boxAt(0, 0, 0, 0)] = boxesAlong([along(checked), along(length)], 1.5);
    if (space.some(stretch, (kind) => kind === 'body')) return;
    if (space.some(stretch, (kind) => kind === 'line') && ++crossings > MAX_CROSSINGS) return;
    checked = length + 3;
    const reach = radius > 0 ? Math.abs(length - radius - bestLeader) : length;
    yield { start: along(radius), end: along(length), cost: cost + reach + crossings * COSTS.crossesLine };
  }
}

/** What all boxes at this end of a leader have in common. One test rejects most places. */
function coreAt(end: Point, direction: Point, { width, height }: NoteText): Box {
  if (direction.x === 0) return boxAt(end.x - CORNER, direction.y > 0 ? end.y : end.y - height, 2 * CORNER, height);
  const corner = Math.min(CORNER, height / 2);
  return boxAt(direction.x > 0 ? end.x : end.x - width, end.y - corner, width, 2 * corner);
}

interface Offset {
  /** Where the leader meets the border of the note, from its left or upper end. */
  readonly offset: number;
  readonly cost: number;
}

/** The middle of the border is best. */
function offsetsAlong(direction: Point, { width, height }: NoteText): readonly Offset[] {
  const side = direction.x === 0 ? width : height;
  const corner = Math.min(CORNER, side / 2);
  const span = side - 2 * corner;
  const steps = Math.max(2, Math.round(span / 12));
  return Array.from({ length: steps + 1 }, (_, step) => ({
    offset: Math.round(corner + (span * step) / steps),
    cost: Math.abs(step / steps - 0.5) * 6,
  }));
}

function cornerOffsets(direction: Point, { width, height }: NoteText): readonly Offset[] {
  return [0.5, (direction.x === 0 ? width : height) - 0.5].map((offset) => ({ offset, cost: COSTS.atCorner }));
}

function boxFor(end: Point, direction: Point, { width, height }: NoteText, offset: number): Box {
  const x = direction.x === 0 ? end.x - offset : direction.x > 0 ? end.x : end.x - width;
  const y = direction.y === 0 ? end.y - offset : direction.y > 0 ? end.y : end.y - height;
  return boxAt(x, y, width, height);
}

/** A picture grows more easily in height than in width. */
function outside(box: Box, area: Box): number {
  const across = Math.max(0, area.x - box.x) + Math.max(0, box.x + box.width - area.x - area.width);
  return across + (Math.max(0, area.y - box.y) + Math.max(0, box.y + box.height - area.y - area.height)) / 2;
}

/** For a note without a leader: the free place of the area that is nearest to a point. */
export function loosePlace(space: Space, text: NoteText, near: Point, area: Box): NotePlace | undefined {
  const reach = 500;
  const [right, bottom] = [
    Math.min(area.x + area.width, near.x + reach),
    Math.min(area.y + area.height, near.y + reach),
  ];
  let [best, least]: [Box | undefined, number] = [undefined, Infinity];
  for (let y = Math.max(area.y + 2, near.y - reach); y + text.height <= bottom - 2; y += 6) {
    for (let x = Math.max(area.x + 2, near.x - reach); x + text.width <= right - 2; x += 12) {
      const box = boxAt(x, y, text.width, text.height);
      const far = distance(centreOf(box), near);
      if (far >= least || space.some(grown(box, MARGIN), isSolid)) continue;
      // Close to a card, it would seem to be about that card.
      const cost = far + (space.some(grown(box, 20), (kind) => kind === 'body') ? 150 : 0);
      if (cost < least) [best, least] = [box, cost];
    }
  }
  return best && { text, box: best };
}

/** The first free place from the lower edge of the area downwards. There always is one. */
export function placeBelow(space: Space, text: NoteText, area: Box): NotePlace {
  const lefts = Array.from(
    { length: Math.max(1, Math.floor((area.width - text.width) / 24)) },
    (_, step) => area.x + 8 + 24 * step,
  );
  for (let y = area.y + area.height; ; y += 24) {
    const box = lefts.map((x) => boxAt(x, y, text.width, text.height)).find((one) => !space.some(grown(one, 8)));
    if (box !== undefined) return { text, box };
  }
}
