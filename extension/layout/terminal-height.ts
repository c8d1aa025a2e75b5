// Divides the height of the window between a lesson's cluster view and its terminal. Pure.
import type { Lesson } from '../../lab-cluster/index.ts';

/** `box`: a lesson that opens a pod, a node or a controller. */
export type LayoutKind = Lesson['kind'] | 'box' | 'milestone';

/** A drill is solved in the terminal, and its picture explains nothing. */
const SHARES: Readonly<Record<LayoutKind, number>> = { lesson: 0.38, milestone: 0.3, box: 0.33, drill: 0.48 };
/** The tab and 14 rows of the default font. */
const FULL_PX = 304;
/**
 * In a low window, the terminal grows beyond its share only while the cluster view keeps this height. A box also has
 * lanes.
 */
const MIN_VIEW_PX: Readonly<Record<LayoutKind, number>> = { lesson: 366, milestone: 452, box: 452, drill: 366 };

export function terminalHeightPx(heightPx: number, kind: LayoutKind): number {
  // The box would not fit anyway, so the terminal keeps its rows.
  if (kind === 'box' && heightPx * (1 - SHARES.box) < MIN_VIEW_PX.box) return terminalHeightPx(heightPx, 'lesson');
  return Math.round(Math.max(heightPx * SHARES[kind], Math.min(FULL_PX, heightPx - MIN_VIEW_PX[kind])));
}
