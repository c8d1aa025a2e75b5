// Paints the pods without a node, which wait at the scheduler.
import { type Area, areaAt } from './area.ts';
import { paintSelection } from './component-box.ts';
import { paintSmallTile, shownPods } from './node-pods.ts';
import type { Sheet } from './sheet.ts';

const PITCH = 18;

/** 0 if no pod waits. */
export function queueWidth(sheet: Sheet, scheduler: Area): number {
  const { length } = shownPods(sheet, sheet.cluster.waiting);
  const places = (words: number): number => Math.max(1, Math.floor((scheduler.width - words) / PITCH));
  // If some tiles have no place, the words need room for the number.
  const fitsWhole = length <= places(38) && sheet.cluster.scheduler.trouble === '';
  return PITCH * (fitsWhole ? length : Math.min(length, places(84)));
}

export function addQueue(sheet: Sheet, scheduler: Area): void {
  const hasJobRow = scheduler.height >= 40;
  const pods = shownPods(sheet, sheet.cluster.waiting).slice(0, queueWidth(sheet, scheduler) / PITCH);
  for (const [index, { key, label, tile }] of pods.entries()) {
    // A low box has them on its lower border.
    const box = hasJobRow
      ? areaAt(scheduler.right - 3 - (pods.length - index) * PITCH, scheduler.midY + 2.5, 16, 16)
      : areaAt(scheduler.x + 6 + index * 11, scheduler.bottom - 3, 9, 9);
    sheet.add('marks', { key, role: 'card', box, label: `${label}, waits for a node`, object: key }, (pen) => {
      paintSmallTile(pen, box, tile);
      pen.solids.push(box);
      if (key === sheet.scene.selected) paintSelection(pen, box, 4);
    });
  }
}
