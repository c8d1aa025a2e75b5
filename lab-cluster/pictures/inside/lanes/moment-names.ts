// Places the names of moments under the axis, between the timeline's buttons. Where they crowd, the later ones stay.
import type { Canvas } from '../kit/canvas.ts';
import type { LaneMoment } from '../lane-types.ts';
import type { TimeScale } from '../painted-types.ts';
import { xOfTime } from './time-scale.ts';

interface PlacedName {
  readonly text: string;
  /** Of its dot. */
  readonly x: number;
  readonly left: number;
  readonly width: number;
}

const GAP = 9;
const MAX_WIDTH = 140;
/** How far beside its dot a name may begin or end. */
const MAX_DRIFT = 18;

export function placeMomentNames(
  canvas: Pick<Canvas, 'fit' | 'widthOf'>,
  moments: readonly LaneMoment[],
  scale: TimeScale,
): readonly PlacedName[] {
  const [start, end] = [scale.left - 16, scale.right + 4];
  let placed: readonly PlacedName[] = [];
  for (const { atUs, words } of [...moments].sort((a, b) => b.atUs - a.atUs)) {
    const text = canvas.fit(words, MAX_WIDTH, { cut: 'all' });
    const [x, width] = [xOfTime(scale, atUs), canvas.widthOf(text)];
    const wanted = Math.min(x - width / 2, (placed[0] ? placed[0].left - GAP : end) - width);
    // A name that cannot move further left pushes the later ones to the right.
    let free = Math.max(start, x - width - MAX_DRIFT / 2);
    const pushed = [{ text, x, width, left: wanted }, ...placed].map((name) => {
      const left = Math.max(free, name.left);
      free = left + name.width + GAP;
      return { ...name, left };
    });
    if (text !== '' && free - GAP <= end + 0.01 && pushed.every((name) => name.left <= name.x + MAX_DRIFT))
      placed = pushed;
  }
  return placed;
}
