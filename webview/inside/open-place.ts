// Chooses where the button Look Inside stands: at an edge of its part, where it covers the least of any pod.
import type { Box } from '../../lab-cluster/pictures/layout-types.ts';

export const openButtonSize = { width: 108, height: 24 };

/** The pointer can cross one row of tiles before the button moves on. */
const tileRow = 28;
const narrowestCard = 80;

export function placeOpenButton(own: Box, room: Box, pods: readonly Box[], prefersTop: boolean): Box {
  const { width, height } = openButtonSize;
  const isTile = own.width < narrowestCard;
  const [right, bottom] = [own.x + own.width, own.y + own.height];
  const at = (x: number, y: number): Box => ({
    x: Math.max(room.x, Math.min(x, room.x + room.width - width)),
    y: Math.max(room.y, Math.min(y, room.y + room.height - height)),
    ...openButtonSize,
  });
  // On a larger part it straddles an edge, so that the part itself still takes clicks.
  const edges = [at(right - width + 4, prefersTop ? own.y - 18 : bottom - 4), at(right - width + 4, own.y - 20)];
  if (!isTile)
    return edges.find((place) => pods.every((pod) => sharedArea(place, pod) === 0)) ?? at(right - width + 4, own.y);
  const [x, y] = [own.x + (own.width - width) / 2, own.y + (own.height - height) / 2];
  const places = [
    at(x, bottom),
    at(x, own.y - height),
    at(right, y),
    at(own.x - width, y),
    at(x, bottom + tileRow),
    at(x, own.y - height - tileRow),
  ];
  const covered = (place: Box): number =>
    Math.round(pods.reduce((sum, pod) => sum + sharedArea(place, pod), 10 * sharedArea(place, own)));
  // In a crowd, a distant place would cover pods too.
  return (
    places.find((place) => covered(place) === 0) ??
    places.slice(0, 4).reduce((best, place) => (covered(place) < covered(best) ? place : best))
  );
}

function sharedArea(a: Box, b: Box): number {
  const across = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const down = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, across) * Math.max(0, down);
}
