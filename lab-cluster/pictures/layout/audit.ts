// Finds what must never be in a layout, and counts its crossings. It knows nothing of how the layout was made.
import type { Diagram } from '../diagram-types.ts';
import type { Box, Layout } from '../layout-types.ts';
import { BoxIndex, bottomOf, boundsOf, grown, overlaps, rightOf, segmentsOf } from './boxes.ts';
import { FENCE, FRAME_TITLE, hasFence, TAG_RISE } from './card-sizes.ts';

export interface Audit {
  readonly faults: readonly string[];
  readonly crossings: number;
  /** Pairs of callers whose lines share their last piece, because their target has no free port. */
  readonly joins: number;
}

export function audit(diagram: Diagram, layout: Layout): Audit {
  const faults = new Set([...cardFaults(diagram, layout), ...lineFaults(diagram, layout)]);
  const lines = new Map(diagram.lines.map((line) => [line.key, line]));
  const placed = new Set(layout.cards.map((card) => card.key));
  // All cards of a folded namespace are one end.
  const endOf = (key = ''): string => (placed.has(key) ? key : (key.split('/')[1] ?? ''));
  const segments = new BoxIndex<{ key: string; from: string; to: string; box: Box }>();
  const [crossings, joins] = [new Set<string>(), new Set<string>()];
  for (const { key, points } of layout.lines.filter(({ isQuiet }) => !isQuiet)) {
    const [from, to, isData] = [
      endOf(lines.get(key)?.from),
      endOf(lines.get(key)?.to),
      lines.get(key)?.role === 'needs',
    ];
    for (const box of segmentsOf(points)) {
      for (const other of segments.overlapping(grown(box, 2))) {
        if (other.from === from || (isData && other.to === to)) continue;
        const isLevel = box.height === 0;
        if (isLevel !== (other.box.height === 0)) {
          if (overlaps(box, other.box)) crossings.add(isLevel ? `${other.box.x} ${box.y}` : `${box.x} ${other.box.y}`);
        } else if (other.to === to) joins.add(`${key} ${other.key}`);
        else faults.add(`${key} runs on ${other.key}`);
      }
      segments.add(box, { key, from, to, box });
    }
  }
  return { faults: [...faults], crossings: crossings.size, joins: joins.size };
}

function* cardFaults(diagram: Diagram, layout: Layout): Generator<string> {
  const namespaces = new Map(diagram.cards.map((card) => [card.key, card.namespace]));
  const taken = new BoxIndex<string>();
  for (const card of layout.cards) {
    for (const other of taken.overlapping(card)) yield `${card.key} covers ${other}`;
    taken.add(card, card.key);
    if (card.x < 0 || card.y < 0 || rightOf(card) > layout.width || bottomOf(card) > layout.height)
      yield `${card.key} is outside the picture`;
  }
  for (const frame of layout.frames) {
    for (const other of layout.frames)
      if (other !== frame && overlaps(frame, other)) yield `the frame ${frame.namespace} covers another`;
    for (const key of taken.overlapping(frame)) {
      const isGuest = diagram.cards.some((card) => card.key === key && card.presence === 'missing');
      if (namespaces.get(key) !== frame.namespace && !isGuest) yield `${key} is in the frame ${frame.namespace}`;
    }
  }
}

function* lineFaults(diagram: Diagram, layout: Layout): Generator<string> {
  const [cards, lines] = [
    new Map(diagram.cards.map((card) => [card.key, card])),
    new Map(diagram.lines.map((line) => [line.key, line])),
  ];
  const obstacles = new BoxIndex<string>();
  const boxes = new Map(layout.cards.map((placed) => [placed.key, placed]));
  for (const placed of layout.cards) {
    // A line ends a little inside the box of a round card.
    obstacles.add(grown(placed, -3), placed.key);
    const card = cards.get(placed.key);
    const top = placed.y - TAG_RISE - (card && hasFence(card) ? FENCE : 0);
    if (card?.tags.length)
      obstacles.add(
        { x: placed.x + 20, y: top, width: placed.width - 20, height: placed.y - top },
        `a tag of ${placed.key}`,
      );
  }
  for (const frame of layout.frames) {
    const title = frame.isFolded
      ? grown(frame, -3)
      : { ...frame, width: 28 + 6 * frame.namespace.length, height: FRAME_TITLE - 4 };
    obstacles.add(title, `the title of ${frame.namespace}`);
  }
  const drawn = new Set(layout.lines.map((line) => line.key));
  for (const { key, from, to } of diagram.lines)
    if (from !== to && boxes.has(from) && boxes.has(to) && !drawn.has(key)) yield `${key} is not drawn`;
  for (const { key, points } of layout.lines) {
    for (const segment of segmentsOf(points)) {
      if (segment.width > 0 && segment.height > 0) yield `${key} is diagonal`;
      for (const obstacle of obstacles.overlapping(segment)) yield `${key} runs through ${obstacle}`;
    }
    for (const [end, point] of [
      [lines.get(key)?.from, points[0]],
      [lines.get(key)?.to, points.at(-1)],
    ] as const) {
      const box = boxes.get(end ?? '');
      if (box && !(point && overlaps(grown(box, 1), { ...point, width: 0, height: 0 })))
        yield `${key} does not reach ${end}`;
    }
    const bounds = boundsOf(segmentsOf(points));
    if (bounds.x < 0 || bounds.y < 0 || rightOf(bounds) > layout.width || bottomOf(bounds) > layout.height)
      yield `${key} is outside the picture`;
  }
}
