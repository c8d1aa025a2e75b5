// Paints the next thing that is due after a fault, above its node, with the button Skip ahead.
import { pair, short } from '../paint/geometry.ts';
import { type Run, widthOf } from '../paint/words.ts';
import { minutesLeft } from '../time-left.ts';
import type { Countdown } from './architecture-types.ts';
import { areaAt, at } from './area.ts';
import { STRONG } from './component-box.ts';
import type { Sheet } from './sheet.ts';

const RING = 6;
const SKIP: readonly Run[] = [{ text: 'Skip ahead', size: 11, ink: 'onRole', face: 'strong' }];

/** Retries stand at their pods, and the runs of a CronJob only on the timeline. */
export function mainCountdown(countdowns: readonly Countdown[]): Countdown | undefined {
  return countdowns.find(({ kind }) => kind !== 'retry' && kind !== 'schedule');
}

/** `5:32` */
export function timeLeft({ scene }: Sheet, { atUs }: Countdown): string {
  return minutesLeft(atUs - scene.nowUs);
}

export function addCountdown(sheet: Sheet): void {
  const due = mainCountdown(sheet.cluster.countdowns);
  if (due === undefined || sheet.current) return;
  const { measure, nowUs, canSkip } = sheet.scene;
  const { row, isTall } = sheet.plan;
  const node = sheet.nodeOf(due.node)?.frame;
  const text = `${node || !due.node ? '' : `${due.node}: `}${due.title} in ${timeLeft(sheet, due)}`;
  const buttonWidth = canSkip ? widthOf(measure, SKIP) + 29 : 0;
  // The widest digits, so that the button stands still.
  const width = measure(text.replace(/\d/g, '0'), 12, 'strong') + 39 + buttonWidth;
  const x = Math.max(row.x, Math.min((node ?? row).midX - width / 2, row.right - width));
  const box = areaAt(x, row.y - (isTall ? 26 : 22), width, 22);
  sheet.add('marks', { key: 'countdown', role: 'note', box, label: `${text}. ${due.effect}.` }, (pen) => {
    const share = Math.max(0, Math.min(1, (due.atUs - nowUs) / Math.max(1, due.atUs - due.sinceUs)));
    const ring = `M${pair(at(box.x + 13, box.midY - RING))}a1 1 0 0 1 0 ${2 * RING}a1 1 0 0 1 0 ${-2 * RING}`;
    pen.solids.push({ ...box, width: width - buttonWidth - 2 });
    if (node) pen.path(`M${pair(at(node.midX + 8, box.bottom - 1))}l6 6 6-6z`, { fill: 'warn' });
    pen.rect(box, 11, { fill: 'warnFace', stroke: 'warn', width: 1.5 });
    pen.path(ring, { stroke: 'quiet', width: 2.5 });
    pen.path(ring, { stroke: 'warn', width: 2.5, dashes: `${short(share * 2 * Math.PI * RING)} 99` });
    pen.text([{ text, ...STRONG }], box.x + 26, box.midY);
  });
  if (!canSkip) return;
  const button = areaAt(box.right - buttonWidth - 3, box.y + 3, buttonWidth, 16);
  sheet.add('marks', { key: 'skip', role: 'button', box: button, label: 'Skip ahead', hover: '' }, (pen) =>
    pen.group({ data: ['action', 'skip'] }, () => {
      pen.solids.push(button);
      pen.hitArea(button);
      pen.rect(button, 8, { fill: 'store' });
      pen.icon('skip', at(button.x + 12, button.midY), 'onRole', { size: 10, width: 2.6 });
      pen.text(SKIP, button.x + 21, button.midY);
    }),
  );
}
