// The positions inside a group. The origin is the left border of its heads, at the height where calls enter.
import type { Card } from '../../diagram-types.ts';
import type { Box, PlacedCard } from '../../layout-types.ts';
import { bottomOf, boundsOf, grown, moved, movedCard, rightOf } from '../boxes.ts';
import { FENCE, hasFence, SMALL_PILL_NAME } from '../card-sizes.ts';
import { most } from '../lists.ts';
import { axisOf, formOf, hasTags, outerOf, type Sizing } from './card-forms.ts';
import type { Group } from './groups.ts';
import type { Stand } from './ranks.ts';

export interface Part {
  readonly card: PlacedCard;
  readonly outer: Box;
}

export interface Shape {
  readonly parts: readonly Part[];
  readonly bounds: Box;
}

/** The groups of one column share these widths, so that their cards line up. */
export interface Widths {
  readonly service: number;
  readonly gap: number;
  readonly head: number;
}

/** The gap between a head and its data has room for a cross. */
export const DATA_GAP = 18;
/** Several data cards are indented, and hang on one line. */
export const DATA_INDENT = 24;
const HANGER_INDENT = 26;
const MAX_DATA_ROWS = 6;
const PILL_GAPS = { 'small-pill': 2, pill: 4, 'large-pill': 10 } as const;

const partOf = (card: Card, placed: PlacedCard): Part => ({ card: placed, outer: outerOf(card, placed) });
const shifted = ({ card, outer }: Part, x: number, y: number): Part => ({
  card: movedCard(card, x, y),
  outer: moved(outer, x, y),
});
const boundsOfParts = (parts: readonly Part[]): Box => boundsOf(parts.map((part) => part.outer));

export function widthsOf(stands: readonly Stand[], sizing: Sizing): Widths {
  const beside = stands.filter((stand) => !stand.below && stand.group.services.length > 0).map((stand) => stand.group);
  const widthOf = (card: Card): number => formOf(card, sizing).width;
  const service = most(beside, (group) => most(group.services, widthOf));
  const gap = most(beside, (group) => gapOf(group, sizing));
  const head = most(stands, ({ group }) =>
    most(group.heads, (card) => widthOf(card) - (card.role === 'service' ? service + gap : 0)),
  );
  return { service, gap, head };
}

export function shapeOf(stand: Stand, widths: Widths, sizing: Sizing): Shape {
  const { group, hangers = [], below } = stand;
  const heads: Part[] = [];
  const parts: Part[] = [];
  for (const card of group.heads) {
    const form = headForm(card, stand, widths, sizing);
    const top =
      parts.length === 0
        ? -axisOf(form)
        : bottomOf(boundsOfParts(parts)) + sizing.spacing.rowGap - outerOf(card, form).y;
    const head = partOf(card, movedCard(form, 0, top));
    heads.push(head);
    parts.push(
      head,
      ...dataUnder(head, group.data.get(card.key) ?? [], hangers.length > 0 ? DATA_INDENT + 8 : 0, sizing),
    );
  }
  const [first] = heads;
  if (first)
    for (const hanger of hangers) parts.push(...hangerUnder(first, bottomOf(boundsOfParts(parts)), hanger, sizing));
  if (first && below) {
    const isBelow = (card: Card): boolean => below.includes(card.key);
    parts.push(
      ...servicesOver(
        first,
        group.services.filter((card) => !isBelow(card)),
        -1,
        sizing,
      ),
    );
    parts.push(...servicesOver(first, group.services.filter(isBelow), 1, sizing));
  } else parts.push(...servicesBefore(heads, group.services, widths, sizing));
  // A call to its own Service runs back above the group.
  const callsItself = group.loose.some(
    (line) => group.heads.some(({ key }) => key === line.from) && group.services.some(({ key }) => key === line.to),
  );
  return { parts, bounds: grown(boundsOfParts(parts), 0, (callsItself ? 14 : 0) + serviceNameRoom(stand, sizing)) };
}

/**
 * A small pill over its workload has its name at its side. In the tightest spacings, names only take room that is free
 * anyway.
 */
function serviceNameRoom({ group, below }: Stand, { spacing }: Sizing): number {
  const hasSmallPill = spacing.service === 'small-pill' && group.services.length > 0 && !below;
  return hasSmallPill && spacing.rowGap >= 10 ? Math.max(0, SMALL_PILL_NAME - spacing.rowGap) : 0;
}

/** Services that fork or join need tracks before their workloads. */
function gapOf({ heads, services }: Group, { spacing }: Sizing): number {
  const isStraight =
    heads.length === 1 &&
    services.length <=
      (spacing.level === 'labels' ? 1 : spacing.service === 'small-pill' && spacing.level === 'pods' ? 3 : 2);
  const gap = isStraight ? spacing.serviceGap : Math.max(spacing.serviceGap, 18) + 6 * Math.min(services.length, 8);
  return gap + (heads.some(hasFence) ? FENCE : 0);
}

function headForm(card: Card, stand: Stand, widths: Widths, sizing: Sizing): PlacedCard {
  const form = formOf(card, sizing);
  if (card.role === 'service') return movedCard(form, -widths.service - widths.gap, 0);
  if (card.role === 'outside' && stand.isOverService)
    return movedCard(form, -widths.gap - Math.min(widths.service + 12, (widths.service + form.width) / 2), 0);
  if (card.role === 'outside') return movedCard(form, (widths.head - form.width) / 2, 0);
  return movedCard(form, 0, 0, widths.head);
}

function dataUnder(head: Part, cards: readonly Card[], leastIndent: number, sizing: Sizing): Part[] {
  const indent = Math.max(leastIndent, cards.length > 1 ? DATA_INDENT : 0);
  const rows = Math.ceil(cards.length / Math.ceil(Math.sqrt(cards.length / MAX_DATA_ROWS)));
  const parts: Part[] = [];
  let x = head.card.x + indent;
  for (let start = 0; start < cards.length; start += rows) {
    const column = cards.slice(start, start + rows);
    const width = most(column, (card) => formOf(card, sizing).width);
    const isTight = indent > 0 && cards.length <= rows && sizing.spacing.rowGap < 14;
    let y =
      bottomOf(head.outer) + (isTight ? 6 : indent === 0 && sizing.spacing.data === 'card' ? DATA_GAP + 12 : DATA_GAP);
    for (const card of column) {
      const form = formOf(card, sizing);
      parts.push(partOf(card, movedCard(form, x, y, width)));
      y += form.height + (form.form === 'card' ? 8 : 4);
    }
    x += width + DATA_INDENT;
  }
  return parts;
}

function hangerUnder(head: Part, top: number, stand: Stand, sizing: Sizing): Part[] {
  const narrow = { ...sizing, spacing: { ...sizing.spacing, serviceGap: Math.min(sizing.spacing.serviceGap, 24) } };
  const widths = widthsOf([stand], narrow);
  const x = HANGER_INDENT + widths.service + widths.gap;
  const { parts, bounds } = shapeOf(stand, { ...widths, head: Math.max(widths.head, head.card.width - x) }, narrow);
  return parts.map((part) => shifted(part, x, top + Math.min(sizing.spacing.rowGap, 16) - bounds.y));
}

function servicesOver(head: Part, cards: readonly Card[], side: -1 | 1, sizing: Sizing): Part[] {
  const forms = cards.map((card) => ({ card, form: formOf(card, sizing) }));
  const width = forms.reduce((sum, { form }) => sum + form.width + 16, -16);
  // Tags take the top border, except its left end.
  let x = head.card.x + (side < 0 && hasTags(head) ? 16 : head.card.width / 2) - width / 2;
  return forms.map(({ card, form }) => {
    const gap = form.form === 'small-pill' ? 6 : 24;
    const part = partOf(
      card,
      movedCard(form, x, side < 0 ? head.outer.y - gap - form.height : bottomOf(head.outer) + gap),
    );
    x = rightOf(part.card) + 16;
    return part;
  });
}

function servicesBefore(heads: readonly Part[], cards: readonly Card[], widths: Widths, sizing: Sizing): Part[] {
  const axes = heads.map((head) => axisOf(head.card));
  const wanted = (card: Card): number => {
    const selected = new Set(sizing.shown.from(card.key).map((line) => line.to));
    const own = axes.filter((_, index) => selected.has(heads[index]?.card.key ?? ''));
    return own[Math.floor((own.length - 1) / 2)] ?? 0;
  };
  const parts: Part[] = [];
  let y = -Infinity;
  const rows = cards
    .map((card) => ({ card, axis: wanted(card), form: formOf(card, sizing) }))
    .sort((a, b) => a.axis - b.axis);
  for (const { card, axis, form } of rows) {
    const pitch = form.height + PILL_GAPS[sizing.spacing.service];
    const mates = sizing.spacing.service === 'large-pill' ? 1 : rows.filter((row) => row.axis === axis).length;
    y = Math.max(y, axis - form.height / 2 - ((mates - 1) * pitch) / 2);
    // A pill that is much shorter than the widest of its column keeps its own width.
    const width = form.form !== 'small-pill' && widths.service - form.width <= 36 ? widths.service : form.width;
    parts.push(partOf(card, movedCard(form, -widths.gap - width, y, width)));
    y += pitch;
  }
  return parts;
}
