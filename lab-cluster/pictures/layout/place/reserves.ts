// Room that the picture keeps free, because no card may move for a pod. A lone workload often gets a Service and a
// client next.
import { LARGE_PILL, SMALL_PILL } from '../card-sizes.ts';
import type { Shown } from '../shown.ts';
import type { Spacing } from './spacings.ts';

const SERVICE_WIDTH = { 'small-pill': SMALL_PILL.width, pill: 80, 'large-pill': LARGE_PILL.width } as const;
const CLIENT_ROOM = 112;

export function serviceRoomOf(spacing: Spacing): number {
  return SERVICE_WIDTH[spacing.service] + spacing.serviceGap;
}

/** One workload that takes requests, perhaps with its Service, its data and one bare pod, and no calls yet. */
export function isBeginning({ cards, lines }: Shown): boolean {
  if (lines.some((line) => line.role !== 'selects' && line.role !== 'needs')) return false;
  const kinds = cards.flatMap((card) => (card.role === 'workload' ? [card.kind] : []));
  const servers = kinds.filter((kind) => kind === 'Deployment' || kind === 'StatefulSet').length;
  return servers === 1 && kinds.length <= 1 + Number(kinds.includes('Pod'));
}

/** The room to keep free at the left of all cards. */
export function leadOf(shown: Shown, spacing: Spacing): number {
  if (!isBeginning(shown) || shown.cards.some((card) => card.kind === 'Pod')) return 0;
  return CLIENT_ROOM + (shown.cards.some((card) => card.role === 'service') ? 0 : serviceRoomOf(spacing));
}
