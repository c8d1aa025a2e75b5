// Paints what happened in one lane: bars, marks, notes and a curve. Words take only the room that marks leave.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { STATES } from '../../legend/states.ts';
import { pair, short } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { type Canvas, inFull, ON_SOLID, type TextLook, toned } from '../kit/canvas.ts';
import { paintBody } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Lane, LaneBar, LaneCurve, LaneMark, Lanes, Tone, Words } from '../lane-types.ts';
import type { TimeScale } from '../painted-types.ts';
import { xOfTime } from './time-scale.ts';

export interface Track {
  readonly canvas: Canvas;
  readonly lanes: Lanes;
  readonly scale: TimeScale;
  readonly row: Area;
}

type Stretch = readonly [left: number, right: number];

interface PlacedMark {
  readonly mark: LaneMark;
  readonly x: number;
  readonly radius: number;
}

export function paintLane(track: Track, lane: Lane): void {
  const { canvas, lanes, scale, row } = track;
  const handle = xOfTime(scale, lanes.atUs);
  canvas.pen.path(`M${pair(at(scale.left, lane.curve ? row.bottom - 2 : row.midY))}H${short(scale.right)}`, {
    stroke: 'edge',
    opacity: 0.2,
  });
  if (lane.curve) paintCurve(track, lane.curve);
  const bars = (lane.bars ?? []).filter(({ fromUs, toUs = Infinity }) => fromUs <= scale.toUs && toUs > scale.fromUs);
  const stretches = bars.map((bar) => [bar, paintBar(track, bar)] as const);
  canvas.pen.path(`M${pair(at(handle, row.y))}v${row.height}`, { stroke: 'strong', width: 1.3 });
  const marks = placeMarks(track, lane.marks ?? []);
  const taken: Stretch[] = [
    [handle - 1, handle + 1],
    ...marks.map(({ x, radius }): Stretch => [x - radius, x + radius]),
  ];
  const write = (words: Words | undefined, [left, right]: Stretch, look: TextLook, isOnLine: boolean): boolean => {
    const text = canvas.fit(words, right - left - 4, { ...look, cut: 'all' });
    if (text === '') return false;
    const width = canvas.widthOf(text, look);
    const x = isOnLine ? left + Math.min(6, (right - left - width) / 2) : (left + right - width) / 2;
    if (isOnLine) canvas.pen.rect(areaAt(x - 2, row.midY - 7, width + 4, 14), 3, { fill: 'frame' });
    canvas.text(text, x, row.midY, width, look);
    taken.push([x - 2, x + width + 2]);
    return true;
  };
  // A later bar covers an earlier one.
  for (const [{ form, tone, words, fromUs }, [left, right]] of stretches.reverse()) {
    const isSolid = form === 'solid' && fromUs <= lanes.nowUs;
    const look = isSolid ? ON_SOLID : barLook(tone);
    const end = isSolid ? Math.min(right, xOfTime(scale, lanes.nowUs)) : form === 'deadline' ? right - 8 : right;
    // The words stand in the part that has happened, if all of them fit there.
    const past = widestFree([left, Math.min(end, xOfTime(scale, lanes.nowUs))], taken);
    const isWritten =
      write(inFull(words), past, look, form === 'deadline') ||
      write(words, widestFree([left, end], taken), look, form === 'deadline');
    // The last bar has free room at its right, unless a kill or the handle ends it.
    if (!isWritten && stretches.every(([, other]) => other[1] <= right)) {
      const beside = widestFree([right, handle > right + 5 ? handle : scale.right], taken);
      if (beside[0] < right + 5 && Math.abs(right - handle) > 5) write(words, beside, toned(tone), true);
    }
    taken.push([left, right]);
  }
  for (const { fromUs, words, tone } of lane.notes ?? []) {
    const start = xOfTime(scale, fromUs);
    // A note about the past must not stand in the future.
    const end = fromUs < lanes.nowUs ? xOfTime(scale, lanes.nowUs) : scale.right;
    if (fromUs >= scale.fromUs) write(words, widestFree([start, end], taken), toned(tone), true);
  }
  for (const placed of marks) paintMark(track, placed);
}

/** The words of a state have its colour. */
function barLook(tone: Tone): TextLook {
  return Object.values(STATES).some((state) => state.tone === tone) ? toned(tone) : {};
}

function widestFree([left, right]: Stretch, taken: readonly Stretch[]): Stretch {
  let best: Stretch = [left, left];
  let start = left;
  for (const [from, to] of [...taken, [right, right] as const].sort((a, b) => a[0] - b[0])) {
    if (Math.min(from, right) - start > best[1] - best[0]) best = [start, Math.min(from, right)];
    start = Math.max(start, to);
  }
  return best;
}

function paintBar({ canvas, lanes, scale, row }: Track, { fromUs, toUs = lanes.nowUs, tone, form }: LaneBar): Stretch {
  const [left, right] = [xOfTime(scale, fromUs), xOfTime(scale, toUs)];
  const height = Math.min(20, row.height - 3);
  const upTo = (x: number): Area => areaAt(left, row.midY - height / 2, Math.max(2, x - left - 1), height);
  if (form === 'deadline') {
    const ink = shadesOf(tone).line;
    canvas.pen.path(`M${pair(at(left, row.midY - 5))}v10`, { stroke: ink, width: 1.6 });
    if (right - left > 6) paintArrow(canvas.pen, [at(left, row.midY), at(right, row.midY)], { ink });
  } else {
    if (toUs > lanes.nowUs) paintBody(canvas, upTo(right), tone, 'due', 4);
    if (fromUs <= lanes.nowUs)
      paintBody(canvas, upTo(Math.min(right, xOfTime(scale, lanes.nowUs))), tone, form ?? 'soft', 4);
  }
  return [left, right];
}

/** Where marks crowd, the weightier and then the later one stays. */
function placeMarks(track: Track, marks: readonly LaneMark[]): readonly PlacedMark[] {
  const { lanes, scale } = track;
  const visible = marks.filter(({ atUs }) => atUs >= scale.fromUs && atUs <= scale.toUs);
  const placed = [...numberedMarks(track, visible)];
  const weight = ({ kind, isDecisive, atUs }: LaneMark): number =>
    atUs > lanes.nowUs ? Number(isDecisive === true) : isDecisive || kind === 'kill' ? 4 : kind === 'fail' ? 3 : 2;
  for (const { atUs, kind: own, isDecisive } of visible
    .filter((each) => placed.every(({ mark }) => mark !== each))
    .sort((a, b) => weight(b) - weight(a) || b.atUs - a.atUs)) {
    const x = xOfTime(scale, atUs);
    const kind = isDecisive ? 'kill' : own;
    const radius = kind === 'kill' || kind === 'assumed' ? 6 : kind === 'request' || kind === 'event' ? 3 : 4.5;
    if (placed.every((other) => Math.abs(other.x - x) >= other.radius + radius))
      placed.push({ mark: { atUs, kind }, x, radius });
  }
  return placed;
}

/** The failures of a lane have their numbers only if all of them fit, so that no count has gaps. */
function numberedMarks({ scale, row }: Track, marks: readonly LaneMark[]): readonly PlacedMark[] {
  const counted = marks.flatMap((mark) => (mark.count === undefined ? [] : { mark, x: xOfTime(scale, mark.atUs) }));
  const digits = Math.max(...counted.map(({ mark }) => String(mark.count).length));
  const gaps = counted.map(({ x }, index) => Math.abs(x - (counted[index - 1]?.x ?? Infinity)));
  const radius = Math.max(6.5, 4 * digits, Math.min(8, row.height / 2 - 1, Math.min(...gaps) / 2));
  const placed: PlacedMark[] = [];
  // The kubelet also probes out of turn, so a number may step aside by its own width. The decisive one points at its
  // effect, and stays.
  for (const { mark, x: exact } of counted.reverse()) {
    const leftmost = scale.left - 3 + 2 * radius * (counted.length - placed.length - 1);
    const x = Math.min(Math.max(exact, leftmost), (placed.at(-1)?.x ?? Infinity) - 2 * radius);
    if (Math.abs(exact - x) > (mark.isDecisive ? 3 : 2 * radius) || x > scale.right || digits > 2) return [];
    placed.push({ mark, x, radius });
  }
  return placed;
}

function paintMark(
  { canvas, lanes, row }: Track,
  { mark: { kind, count, isDecisive, atUs }, x, radius }: PlacedMark,
): void {
  const { pen } = canvas;
  const centre = at(x, row.midY);
  const isDue = atUs > lanes.nowUs;
  if (count !== undefined) {
    const isFilled = isDecisive && !isDue;
    pen.disc(centre, radius, {
      fill: isFilled ? 'bad' : 'paper',
      stroke: 'bad',
      dashes: isDue ? '2.5 2.5' : undefined,
    });
    canvas.text(String(count), x, row.midY, 2 * radius, {
      ...(isFilled ? ON_SOLID : toned('bad')),
      anchor: 'middle',
      cut: 'all',
    });
  } else if (isDue) pen.disc(centre, 3.5, { fill: 'paper', stroke: kind === 'kill' ? 'bad' : 'edge' });
  else if (kind === 'assumed') pen.icon('assumed', centre, 'job', { size: 10, width: 2 });
  else if (kind === 'pass') pen.icon('tick', centre, 'ok', { size: 11, width: 2.4 });
  else if (kind === 'request' || kind === 'event')
    pen.disc(centre, radius - 0.5, { fill: kind === 'request' ? 'traffic' : 'store' });
  else if (kind === 'kill') {
    pen.disc(centre, radius, { fill: 'bad', stroke: 'frame' });
    pen.icon('cross', centre, 'onRole', { size: 10, width: 2.6 });
  } else pen.icon('cross', centre, kind === 'fail' ? 'bad' : 'edge', { size: 12, width: 2.2 });
}

export function topOfCurve({ runs, limit, top }: LaneCurve): number {
  return top ?? limit?.value ?? runs.flat().reduce((most, { value }) => Math.max(most, value), 0);
}

export function yOfLimit(row: Area, curve: LaneCurve): number {
  const [top, base] = [row.y + 8, row.bottom - 2];
  return base - ((base - top) * (curve.limit?.value ?? 0)) / (topOfCurve(curve) || 1);
}

function paintCurve({ canvas: { pen }, scale, row }: Track, curve: LaneCurve): void {
  const { runs, limit } = curve;
  const [top, base] = [row.y + 8, row.bottom - 2];
  const most = topOfCurve(curve);
  const limitY = yOfLimit(row, curve);
  for (const run of runs) {
    const points = run.flatMap((point, index) => {
      // A point outside the scale moves along its line to the edge.
      const atUs = Math.max(scale.fromUs, Math.min(scale.toUs, point.atUs));
      const inner = run[index + Math.sign(atUs - point.atUs)];
      const share = inner && (atUs === point.atUs ? 0 : (atUs - point.atUs) / (inner.atUs - point.atUs));
      if (inner === undefined || share === undefined || Math.abs(share) > 1) return [];
      return at(
        xOfTime(scale, atUs),
        base - (base - top) * Math.min(1, (point.value + share * (inner.value - point.value)) / (most || 1)),
      );
    });
    const [first, last] = [points[0], points.at(-1)];
    if (first === undefined || last === undefined) continue;
    pen.path(`M${[at(first.x, base), ...points, at(last.x, base)].map(pair).join('L')}z`, {
      fill: 'runSoft',
      stroke: 'run',
    });
    if (limit && last.y <= limitY + 0.01) pen.disc(last, 3, { fill: 'bad' });
  }
  if (limit) pen.path(`M${pair(at(scale.left, limitY))}H${short(scale.right)}`, { stroke: 'bad', dashes: '4 3' });
}
