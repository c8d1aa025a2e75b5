// The frame of a namespace surrounds its seats.
import type { Box } from '../../layout-types.ts';
import { boundsOf, grown } from '../boxes.ts';
import { FRAME_TITLE } from '../card-sizes.ts';
import { listsBy } from '../lists.ts';
import type { Seat } from './blocks.ts';
import type { Sizing } from './card-forms.ts';

type Framing = Pick<Sizing, 'spacing' | 'measure'>;

const paddingOf = ({ spacing }: Framing): number => Math.max(8, spacing.margin + 2);

/**
 * A zone is a namespace. A namespace whose frame could not grow gets a second one, whose zone has a number after a
 * space.
 */
export const namespaceOf = (zone: string): string => zone.split(' ')[0] ?? '';

export function titleOf(zone: string, frame: Box, { measure }: Framing): Box {
  return {
    x: frame.x,
    y: frame.y,
    width: Math.ceil(measure(namespaceOf(zone), 12, 'strong')) + 36,
    height: FRAME_TITLE - 2,
  };
}

export function frameAround(zone: string, content: Box, framing: Framing): Box {
  const frame = grown(content, paddingOf(framing), FRAME_TITLE + paddingOf(framing) - 4);
  return { ...frame, width: Math.max(frame.width, titleOf(zone, frame, framing).width + 8) };
}

export function framesOf(seats: readonly Seat[], framing: Framing): Map<string, Box> {
  const zones = [...listsBy(seats, (seat) => seat.zone)].filter(([zone]) => zone !== '');
  return new Map(
    zones.map(([zone, own]) => [zone, frameAround(zone, boundsOf(own.map((seat) => seat.outer)), framing)]),
  );
}
