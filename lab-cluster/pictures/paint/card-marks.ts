// The marks on the top border of a card: tags for what governs it, and ≈ for what the simulation assumes.
import type { Card } from '../diagram-types.ts';
import { grown } from '../layout/boxes.ts';
import { CARD, FENCE, hasFence, ROW, TAG_RISE } from '../layout/card-sizes.ts';
import type { Box, PlacedCard } from '../layout-types.ts';
import { paintStateMark } from '../legend/state-marks.ts';
import { tagText } from './card-words.ts';
import { DRAFT_DASHES } from './changes.ts';
import { boxAt, centreOf } from './geometry.ts';
import type { Pen } from './pen.ts';
import type { Situation } from './situation.ts';

const HEIGHT = 18;
const GAP = 4;
const KINDS = { autoscaler: 'Autoscaler', budget: 'Disruption budget', policy: 'NetworkPolicy' };

export function paintFence(pen: Pen, box: Box, radius: number): void {
  for (const by of [FENCE, FENCE - 3]) pen.rect(grown(box, by), radius + by, { stroke: 'edge', opacity: 0.8 });
}

export function paintMarks(pen: Pen, situation: Situation, card: Card, box: PlacedCard): void {
  const isLow = box.form !== 'card';
  const y = box.y - TAG_RISE - (hasFence(card) ? 4 : isLow ? 2 : 1);
  let right = box.x + box.width - 8;
  if (card.assumed.length > 0 && !isMarkedElsewhere(situation, card))
    right = paintAssumed(pen, situation, card, box) - GAP;
  // A line may enter from above. The tags then stay to its right.
  let left = box.x + (isLow ? 22 : 4);
  const isCrossed = (from: number): boolean =>
    situation.occupied.some(boxAt(from - 3, y, right - from + 3, 8), (key) => situation.lines.has(key));
  const narrowest = card.tags.length * (HEIGHT + GAP) - GAP;
  while (card.tags.length > 0 && right - left > narrowest && isCrossed(left))
    left = Math.min(left + 6, right - narrowest);
  const room = right - left;
  const tags = card.tags.slice(0, Math.max(1, Math.floor((room + GAP) / (HEIGHT + GAP))));
  let spare = room - tags.length * (HEIGHT + GAP) + GAP;
  const widths = tags.map(() => HEIGHT);
  // A policy says most about calls, so its text gets the room first.
  for (const tag of tags.toSorted((a, b) => Number(b.role === 'policy') - Number(a.role === 'policy'))) {
    const extra = pen.measure(tag.text, 12, 'regular') + 8;
    if (isLow || extra > spare) continue;
    spare -= extra;
    widths[tags.indexOf(tag)] = HEIGHT + extra;
  }
  let x = right - widths.reduce((sum, width) => sum + width + GAP, -GAP);
  for (const [index, tag] of tags.entries()) {
    const pill = boxAt(x, y, widths[index] ?? HEIGHT, HEIGHT);
    const isBad = situation.problems.some(({ object, isPlanned }) => !isPlanned && object === tag.key);
    const others = index === tags.length - 1 ? card.tags.slice(tags.length).map(({ text }) => `; also ${text}`) : [];
    pen.target(
      {
        kind: 'tag',
        key: tag.key,
        label: `${KINDS[tag.role]} ${tag.key.split('/').at(-1)}: ${tagText(tag)}${others.join('')}`,
        box: pill,
      },
      () => {
        pen.hitArea(pill);
        const isSelected = situation.selected === tag.key;
        const usual = tag.draft === undefined ? 'quiet' : 'link';
        pen.rect(pill, HEIGHT / 2, {
          fill: 'paper',
          stroke: isSelected ? 'strong' : isBad ? 'bad' : usual,
          dashes: tag.draft === 'added' ? DRAFT_DASHES : undefined,
          width: isSelected ? 2 : 1,
        });
        const hasText = pill.width > HEIGHT;
        pen.icon(tag.role, { x: pill.x + (hasText ? 10.5 : 9), y: y + 9 }, isBad ? 'bad' : 'muted', {
          size: 13,
          width: 1.5,
        });
        if (hasText) pen.text([{ text: tag.text }], pill.x + 20, y + 9);
      },
    );
    pen.solids.push(pill);
    x += pill.width + GAP;
  }
}

/** A Service and its workload need only one mark. The hover of the Service has its own sentences. */
export function isMarkedElsewhere({ linesFrom, cards }: Situation, card: Card): boolean {
  return (linesFrom.get(card.key) ?? []).some(
    ({ role, to }) => role === 'selects' && (cards.get(to)?.assumed.length ?? 0) > 0,
  );
}

/** Returns its left edge. */
function paintAssumed(pen: Pen, situation: Situation, card: Card, box: PlacedCard): number {
  const places = assumedPlaces(box);
  const isFree = (place: Box): boolean => !situation.occupied.some(grown(place, -1.5), (key) => key !== card.key);
  const avoidsCards = (place: Box): boolean =>
    !situation.occupied.some(grown(place, -1.5), (key) => key !== card.key && situation.placed.has(key));
  const mark = places.find(isFree) ?? places.find(avoidsCards) ?? places[0];
  pen.group({ hover: ['Assumed:', ...card.assumed].join('\n') }, () =>
    paintStateMark(pen, 'assumed', centreOf(mark), mark.width / 2),
  );
  pen.solids.push(mark);
  return mark.x;
}

/** Best first. */
function assumedPlaces(box: PlacedCard): readonly [Box, ...Box[]] {
  const right = box.x + box.width;
  const small = (x: number, y: number): Box => boxAt(x, y, 14, 14);
  if (box.form === 'small-pill')
    return [
      small(box.x - 3, box.y - 13),
      small(box.x - 3, box.y + 13),
      small(box.x - 12, box.y - 7),
      small(box.x - 13, box.y),
    ];
  if (box.height < CARD) return [small(right - 9, box.y - (box.height < ROW ? 8 : 7)), small(right - 6, box.y - 3)];
  const inset = box.form === 'pill' ? 10 : 0;
  return [boxAt(right - 10 - inset, box.y - 7, 16, 16), small(right - 7, box.y - 3)];
}
