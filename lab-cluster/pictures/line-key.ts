// Names the line between two cards, and tells calls from other lines. Two cards have at most one line in each
// direction.
import type { CardKey, Line } from './diagram-types.ts';

export const OUTSIDE: CardKey = 'outside';

export function lineKey(from: CardKey, to: CardKey): string {
  return `${from}>${to}`;
}

/** Requests take it. A Service only passes them on to its pods. */
export function isCall({ role }: Line): boolean {
  return role === 'calls' || role === 'enters' || role === 'routes';
}
