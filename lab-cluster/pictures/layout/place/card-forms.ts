// The form and size of a card. They depend on its manifest, never on its status.
import type { Card } from '../../diagram-types.ts';
import type { Box, Measure, PlacedCard } from '../../layout-types.ts';
import { centreOf, grown } from '../boxes.ts';
import {
  CARD,
  callersText,
  DATA_CARD,
  DATA_ROW,
  DESCRIBED,
  FENCE,
  hasFence,
  imageText,
  kindAndImage,
  LABELS,
  LARGE_PILL,
  pillLines,
  pillText,
  portWords,
  ROW,
  SMALL_PILL,
  TAG_RISE,
  usersText,
} from '../card-sizes.ts';
import { isFold, type Shown } from '../shown.ts';
import { isBeginning } from './reserves.ts';
import type { Spacing } from './spacings.ts';

export interface Sizing {
  readonly shown: Shown;
  readonly spacing: Spacing;
  readonly measure: Measure;
  readonly forms: Map<Card, PlacedCard>;
}

const WIDEST_TO_DIFFER = 240;
const WIDEST_FOR_IMAGE = 220;

export function sizingOf(shown: Shown, spacing: Spacing, measure: Measure): Sizing {
  return { shown, spacing, measure, forms: new Map() };
}

/** The card at the origin. */
export function formOf(card: Card, sizing: Sizing): PlacedCard {
  const known = sizing.forms.get(card);
  if (known) return known;
  const { spacing, measure, shown } = sizing;
  let form = newForm(card, sizing);
  // Two names must not look the same when they are shortened.
  const name = (): string => (spacing.cutsNames || isData(card, shown) ? `${shown.shortestName(card)}…` : card.name);
  const least = form.width < spacing.widest ? 0 : Math.min(WIDEST_TO_DIFFER, measure(name(), 12, 'strong') + 46);
  if (least > spacing.widest) form = newForm(card, { ...sizing, spacing: { ...spacing, widest: least } });
  sizing.forms.set(card, form);
  return form;
}

function newForm(card: Card, sizing: Sizing): PlacedCard {
  const { spacing, measure, shown } = sizing;
  const name = measure(card.name, 12, 'strong');
  if (card.role === 'outside') return sized(card, 'pill', 92, ROW);
  if (isFold(card.key)) return sized(card, 'row', Math.min(name + 64, spacing.widest + 24), ROW);
  if (card.role === 'service') return serviceForm(card, sizing);
  if (card.role === 'workload') return workloadForm(card, sizing);
  if (isData(card, shown)) {
    const kind = card.kind === 'PersistentVolumeClaim' ? 'Claim, 100 Gi' : card.kind;
    const users = shown.common.has(card.key) ? measure(usersText(shown.to(card.key).length), 12, 'regular') + 14 : 0;
    const width =
      Math.min(spacing.widest, 44 + Math.max(name, spacing.data === 'card' ? measure(kind, 12, 'regular') : 30)) +
      users;
    return sized(card, spacing.data, width, spacing.data === 'card' ? DATA_CARD : DATA_ROW);
  }
  const tip = card.role === 'route' ? 6 : 0;
  const title = name + measure(card.kind, 12, 'regular') + 52 + tip;
  if (spacing.level === 'names') return sized(card, 'row', Math.min(spacing.widest, title), ROW);
  const width = Math.max(title, measure(card.facts[0] ?? '', 12, 'mono') + 20 + tip);
  return sized(card, 'card', Math.min(spacing.widest, 250, width), card.role === 'custom' ? DATA_CARD : CARD);
}

/** Data, or a custom object that is only needed, such as a Certificate. */
export function isData(card: Card, shown: Shown): boolean {
  if (card.role !== 'custom' || isFold(card.key)) return card.role === 'data';
  return shown.from(card.key).length === 0 && shown.to(card.key).some((line) => line.role === 'needs');
}

/** The height at which calls enter and leave. At the level Labels, it is the row of the first or second pod. */
export function axisOf(box: Box): number {
  const rows = (box.height - LABELS.head - LABELS.foot) / LABELS.row;
  return rows >= 1 ? box.y + LABELS.head + (rows > 2 ? 1.5 : 0.5) * LABELS.row : centreOf(box).y;
}

/** The card with its fence and tags. */
export function outerOf(card: Card, box: Box): Box {
  const fence = hasFence(card) ? FENCE : 0;
  return grown(box, fence, fence + (card.tags.length > 0 ? TAG_RISE : 0));
}

export function hasTags({ card, outer }: { readonly card: Box; readonly outer: Box }): boolean {
  return card.y - outer.y > card.x - outer.x;
}

function sized(card: Card, form: PlacedCard['form'], width: number, height: number): PlacedCard {
  return { key: card.key, form, x: 0, y: 0, width: 2 * Math.ceil(width / 2), height };
}

function serviceForm(card: Card, { spacing, measure, shown }: Sizing): PlacedCard {
  const count = shown.common.get(card.key);
  // With room for one more digit.
  const callers = count === undefined ? 0 : measure(`${callersText(10 * count)}, `, 12, 'regular');
  if (spacing.service === 'large-pill') {
    const ports = measure(portWords(card).at(-2) ?? '', 12, 'regular') + 16 + callers;
    const texts = [measure(card.name, 13, 'strong') + 88, measure(card.labels[0] ?? '', 12, 'mono') + 46, ports];
    return sized(card, 'pill', Math.min(spacing.widest - 40, Math.max(LARGE_PILL.width, ...texts)), LARGE_PILL.height);
  }
  const selected = shown.from(card.key).filter((line) => line.role === 'selects');
  if (spacing.service === 'small-pill' && selected.length > 0 && count === undefined)
    return sized(card, 'small-pill', SMALL_PILL.width, SMALL_PILL.height);
  if (spacing.isDescribed && selected.length > 0 && count === undefined) {
    const lines = pillLines(card).map((text) => measure(text, 12, 'regular'));
    return sized(card, 'pill', Math.min(spacing.widest, Math.max(...lines) + 46), DESCRIBED.pill);
  }
  const width = Math.max(64, measure(pillText(card), 12, 'regular') + 38);
  return sized(card, 'pill', Math.min(spacing.widest + (selected.length > 0 ? -30 : 20), width) + callers, ROW);
}

function workloadForm(card: Card, { spacing, measure, shown }: Sizing): PlacedCard {
  const name = measure(card.name, 12, 'strong');
  const room = card.workload?.room ?? 1;
  const isPod = card.kind === 'Pod';
  const isClient = isPod && shown.to(card.key).length === 0;
  const isController = shown.from(card.key).some((line) => line.role === 'routes');
  if (spacing.level === 'names' || isController || (isClient && spacing.level === 'labels')) {
    const isDescribed = spacing.isDescribed || spacing.level === 'labels';
    const width = Math.max(
      isPod ? 72 : 96,
      isDescribed ? measure(card.kind, 12, 'regular') + (isPod ? 44 : 68) : 0,
      name + 40 + (isDescribed ? 2 : !isPod && room > (spacing.cutsNames ? 2 : 1) ? 22 : 0),
      24 * card.tags.length + 36,
    );
    // A controller in a frame of its own widens no column of the application.
    const isApart =
      isController && shown.from(card.key).every(({ to }) => shown.byKey.get(to)?.namespace !== card.namespace);
    const widest =
      isApart && shown.framed.includes(card.namespace) ? Math.max(spacing.widest, WIDEST_TO_DIFFER) : spacing.widest;
    return sized(card, 'row', Math.min(widest, width), isDescribed ? DESCRIBED.row : ROW);
  }
  if (spacing.level === 'pods') {
    const tags = card.tags.reduce((sum, tag) => sum + measure(tag.text, 12, 'regular') + 32, 16);
    const width =
      spacing.service === 'small-pill'
        ? Math.max(104, 46 + 25 * Math.min(room, 4))
        : Math.max(150, tags, 50 + 25 * Math.min(room, 6));
    const description = spacing.isDescribed
      ? Math.min(WIDEST_FOR_IMAGE, measure(kindAndImage(card), 12, 'regular') + 22)
      : 0;
    return sized(
      card,
      'card',
      Math.min(spacing.widest, Math.max(width, name + 46, description)),
      spacing.isDescribed ? DESCRIBED.card : CARD,
    );
  }
  const title = measure(card.name, 13, 'strong') + measure(card.kind, 12, 'regular') + 52;
  // The word Pod before each name gives way to the room for a client.
  const least = isBeginning(shown) ? 208 : 232;
  const image = measure(imageText(card), 12, 'mono') + 64;
  const rows = Math.max(1, Math.min(LABELS.mostRows, Math.round(room)));
  return sized(
    card,
    'card',
    Math.min(spacing.widest, Math.max(least, title, image)),
    LABELS.head + rows * LABELS.row + LABELS.foot,
  );
}
