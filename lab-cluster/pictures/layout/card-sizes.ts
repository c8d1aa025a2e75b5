// The measures that the layout and the painter share. The painter shortens a text that is too long for its card.
import type { Card } from '../diagram-types.ts';
import type { Box } from '../layout-types.ts';

export const SMALL_PILL = { width: 22, height: 14 } as const;
/** The height above a workload for the name of a small pill before it. */
export const SMALL_PILL_NAME = 22;
/** The height of a pill, and of a workload, route or custom object in the form `row`. */
export const ROW = 28;
/** The height of a workload or route at the level Pods. */
export const CARD = 56;
/**
 * The heights of a row, a pill and a workload at the level Pods that have a second line, for their kind and image or
 * type.
 */
export const DESCRIBED = { row: 38, pill: 42, card: 74 } as const;
/** Data in the forms `row` (icon and name) and `card` (with its kind below). */
export const DATA_ROW = 24;
export const DATA_CARD = 42;
/** A Service at the level Labels, with its selector. */
export const LARGE_PILL = { width: 140, height: 68 } as const;
/** A workload at the level Labels: its head with name and image, a row for each pod, and its foot. */
export const LABELS = { head: 50, row: 28, foot: 24, mostRows: 6 } as const;
/** Tags stand on the top border, from the right. They reach this far above it, or above the fence. */
export const TAG_RISE = 11;
/** The distance from a card to its fence. */
export const FENCE = 7;
/** The title of a frame stands in its top left corner. */
export const FRAME_TITLE = 26;

export function hasFence(card: Card): boolean {
  return card.tags.some((tag) => tag.role === 'policy');
}

/** How many pods have a row in a workload at the level Labels. */
export function podRowsIn(box: Box): number {
  return Math.max(0, Math.round((box.height - LABELS.head - LABELS.foot) / LABELS.row));
}

/** The text after the icon of a Service's pill: `frontend :80`. */
export function pillText(card: Card): string {
  return `${card.name} ${pillPorts(card)}`.trim();
}

/** The two lines of a described pill: `Service frontend`, and `LoadBalancer :80`. */
export function pillLines(card: Card): readonly [string, string] {
  // `NodePort :80` would read as the number of the node port.
  const ports = card.serviceType === 'NodePort' ? pillPorts(card).replace(/^:/, 'for port ') : pillPorts(card);
  return [`${card.kind} ${card.name}`, `${card.serviceType ?? ''} ${ports}`.trim()];
}

/** The second line of a large pill, the longest wording first: `ClusterIP, port 80 → 8080`. */
export function portWords(card: Card): readonly string[] {
  const { serviceType = '', facts, ports = [] } = card;
  const fact = facts.find((text) => text.startsWith('port')) ?? facts.find((text) => text !== serviceType);
  if (fact === undefined) return [serviceType];
  const port = ports.length > 1 ? `${fact} +${ports.length - 1}` : fact;
  const brief = serviceType === 'NodePort' ? [] : [`${serviceType} ${port.replace(/^port /, ':')}`];
  return [`${serviceType}, ${port}`, ...brief, port];
}

function pillPorts({ ports: [port, ...others] = [] }: Card): string {
  if (port === undefined) return '';
  return others.length === 0 ? `:${port}` : `:${port} +${others.length}`;
}

/** The first image without its registry, path and digest, and the number of other images: `nginx:1.27 +1`. */
export function imageText({ images = [] }: Card): string {
  const short = images[0]?.split('@')[0]?.split('/').at(-1) ?? '';
  return images.length > 1 ? `${short} +${images.length - 1}` : short;
}

/** `Deployment · nginx:1.27` */
export function kindAndImage(card: Card): string {
  return [card.kind, imageText(card)].filter((text) => text !== '').join(' · ');
}

/** The text at the right of data whose lines are quiet. */
export function usersText(count: number): string {
  return `used by ${count}`;
}

/** What a Service says in place of its quiet lines. */
export function callersText(count: number): string {
  return `called by ${count}`;
}
