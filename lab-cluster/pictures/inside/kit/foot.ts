// Puts the line that says what is assumed below a painted box or request.
import { FOOT_HEIGHT, paintAssumedFoot } from '../../legend/assumed-foot.ts';
import { Pen } from '../../paint/pen.ts';
import type { Painted, Room } from '../painted-types.ts';

const MARGIN = 10;

/** `paint` gets the room above the foot. Without `wordings`, there is no foot. */
export function withAssumedFoot<Given extends Room, Result extends Painted>(
  room: Given,
  wordings: readonly string[],
  paint: (room: Given) => Result,
): Result {
  const [whole] = wordings;
  if (whole === undefined) return paint(room);
  const painted = paint({ ...room, height: room.height - FOOT_HEIGHT });
  // The picture must not scroll just for its foot. Its text version still has the line.
  const alone = painted.height + FOOT_HEIGHT > room.height + 1 ? paint(room) : undefined;
  if (alone !== undefined && alone.height <= room.height) return { ...alone, lines: [...alone.lines, whole] };
  const pen = new Pen(room.measure);
  paintAssumedFoot(pen, wordings, MARGIN, painted.height + FOOT_HEIGHT / 2 - 1, painted.width - 2 * MARGIN);
  return {
    ...painted,
    height: painted.height + FOOT_HEIGHT,
    markup: painted.markup + pen.markup,
    lines: [...painted.lines, whole],
    texts: [...painted.texts, ...pen.texts],
  };
}
