// Paints the readings of an autoscaler as steps around its target. What exceeds the target is amber.
import { areaAt, at } from '../../architecture/area.ts';
import { pair, short } from '../../paint/geometry.ts';
import { MUTED, toned } from '../kit/canvas.ts';
import type { LaneGauge } from '../lane-types.ts';
import type { Track } from './paint-lane.ts';
import { xOfTime } from './time-scale.ts';

/** The target is in the middle of the row. Above it, the scale shrinks to hold the highest reading. */
export function paintGauge({ canvas, lanes, scale, row }: Track, { readings }: LaneGauge): void {
  const { pen } = canvas;
  const half = row.height / 2 - 2;
  const excess = Math.max(1, ...readings.map(({ share = 0 }) => share - 1));
  const steps = readings.flatMap(({ atUs, share, text }, index) => {
    const [left, right] = [xOfTime(scale, atUs), xOfTime(scale, readings[index + 1]?.atUs ?? lanes.nowUs)];
    return share === undefined
      ? []
      : [{ left, right, text, y: row.midY - (half * (share - 1)) / (share > 1 ? excess : 1) }];
  });
  for (const { left, right, y } of steps) {
    const lower = Math.max(y, row.midY);
    pen.rect(areaAt(left, lower, right - left + 0.3, row.midY + half - lower), 0, { fill: 'runSoft' });
    if (y < lower) pen.rect(areaAt(left, y, right - left + 0.3, lower - y), 0, { fill: 'warnRim' });
  }
  const outline = steps.map(
    ({ left, right, y }, index) =>
      `${steps[index - 1]?.right === left ? 'L' : 'M'}${pair(at(left, y))}H${short(right)}`,
  );
  pen.path(outline.join(''), { stroke: 'run' });
  pen.path(`M${pair(at(scale.left, row.midY))}H${short(scale.right)}`, { stroke: 'strong', dashes: '4 3' });
  for (const { left, right, text, y } of steps) {
    const [look, side] = y < row.midY ? [toned('warn'), 1] : [MUTED, y - row.midY >= 14 ? 1 : -1];
    canvas.text(text, (left + right) / 2, row.midY + side * 8, right - left - 3, {
      ...look,
      anchor: 'middle',
      cut: 'all',
    });
  }
}
