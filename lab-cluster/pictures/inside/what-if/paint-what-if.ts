// Paints two runs above each other, on one scale and with one handle, below the headline of their difference.
import { type Area, areaAt } from '../../architecture/area.ts';
import { short } from '../../paint/geometry.ts';
import { Canvas, MUTED, STRONG, type TextLook, toned } from '../kit/canvas.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Lane, Lanes, Tone } from '../lane-types.ts';
import { podsIn } from '../lanes/chart-types.ts';
import { chooseLanes, rowsOf } from '../lanes/choose-lanes.ts';
import { laneText } from '../lanes/lane-text.ts';
import { paintAxis, type PaintedLanes, paintRow, scaleOf } from '../lanes/paint-lanes.ts';
import { xOfTime } from '../lanes/time-scale.ts';
import type { Room, TimeScale } from '../painted-types.ts';
import type { RunComparison, ShownRun } from './what-if-types.ts';

const MIN_WIDTH = 320;
const LOW_HEIGHT = 400;
const GAP = 6;
const MIN_ROW = 16;
const MAX_ROW = 26;
const MAX_STRIPE = 34;
const MAX_CURVE = 200;
const HEADLINE_SIZES = [22, 15, 13, 11] as const;
const AXIS = 40;

interface Panel {
  readonly name: string;
  readonly run: ShownRun;
  readonly value: string;
  readonly area: Area;
  readonly titleHeight: number;
  /** Of the value. */
  readonly tone: Tone;
}

/** Without `atUs`, the handle is at the end. */
export function paintWhatIf(comparison: RunComparison, room: Room, atUs?: number): PaintedLanes {
  const canvas = new Canvas(room, room, MIN_WIDTH);
  const { runs } = comparison;
  const { field, values } = changedFields(comparison);
  const names = runNames(comparison);
  const all = runs.flatMap(({ lanes }) => lanes.lanes);
  const scale = scaleOf({ ...runs[0].lanes, lanes: all }, canvas.width);
  const isLow = room.height < LOW_HEIGHT;
  const top = paintHeadline(canvas, comparison, isLow ? 15 : 22);
  const titleHeight = isLow ? 22 : 32;
  const leastHeight = titleHeight + 4 * MIN_ROW + 4;
  const height = Math.max(leastHeight, Math.floor((room.height - top) / 2) - GAP);
  for (const [index, run] of runs.entries()) {
    const area = areaAt(3, top + index * (height + GAP), canvas.width - 6, height);
    const panel = {
      name: names[index] ?? '',
      run,
      value: values[index] ?? '',
      area,
      titleHeight,
      tone: valueTones(comparison)[index] ?? 'run',
    };
    canvas.pen.rect(
      area,
      10,
      index === 0 ? { fill: 'frame', stroke: 'hairline' } : { fill: 'frame', stroke: 'decide', width: 1.6 },
    );
    paintTitle(canvas, panel, comparison, atUs);
    paintRun(canvas, panel, scale, { ...run.lanes, atUs: atUs ?? scale.toUs });
  }
  const lines = runs.flatMap(({ summary, lanes }, index) => [
    [`${names[index]}, with ${field}: ${values[index]}`, summary].filter(Boolean).join('; '),
    ...lanes.lanes.map((lane) => `${names[index]}: ${laneText(lanes, lane)}`),
  ]);
  const painted = canvas.finish({ lines, height: Math.max(room.height, top + 2 * (height + GAP)) });
  // Both runs have the same parts.
  return { ...painted, scale, parts: painted.parts.map((part, index) => ({ ...part, id: `${index}/${part.id}` })) };
}

/** The moments are the user's commands, which both runs share. */
export function paintSharedAxis(
  { runs: [{ lanes }] }: RunComparison,
  room: Room,
  scale: TimeScale,
  atUs = scale.toUs,
): PaintedLanes {
  const canvas = new Canvas(room, room, MIN_WIDTH);
  paintAxis(canvas, { ...lanes, atUs }, scale, 12);
  return { ...canvas.finish({ height: AXIS }), scale };
}

export function runNames({ kind }: RunComparison): readonly [string, string] {
  return [kind === 'replay' ? 'As it ran' : 'As it is', 'What if'];
}

export function headlineText({ headline }: RunComparison): string {
  return headline.map(({ text }) => text).join(' ');
}

/** Any of several fields may be the cause, so the title of a run has them all. */
function changedFields({ field, fields, runs }: RunComparison): { field: string; values: readonly string[] } {
  if (fields.length <= 1) return { field, values: runs.map(({ value }) => value) };
  return {
    field: fields.map(({ name }) => name.split('.').at(-1)).join(', '),
    values: [fields.map(({ before }) => before).join(', '), fields.map(({ after }) => after).join(', ')],
  };
}

function valueTones({ outcome, tone }: RunComparison): readonly Tone[] {
  if (outcome === 'better') return ['bad', tone === 'good' ? 'good' : 'decide'];
  return ['run', tone === 'bad' && outcome !== 'failing' ? 'bad' : 'decide'];
}

/** Returns its height. */
function paintHeadline(canvas: Canvas, comparison: RunComparison, largest: number): number {
  const room = canvas.width - 20;
  const widthAt = (size: (typeof HEADLINE_SIZES)[number]): number =>
    canvas.widthOf(headlineText(comparison), { ...STRONG, size });
  const size = HEADLINE_SIZES.find((each) => each <= largest && widthAt(each) <= room) ?? 11;
  const y = 2 * largest - 18;
  let x = (canvas.width - widthAt(size)) / 2;
  for (const { text, tone } of comparison.headline)
    x += canvas.text(text, x, y, room, { ...(tone === undefined ? STRONG : toned(tone)), size }) + size / 3;
  const lines = canvas.wrap(comparison.caption, room, 3, MUTED);
  for (const [index, line] of lines.entries())
    canvas.text(line, canvas.width / 2, y + largest + 1 + 14 * index, room, { ...MUTED, anchor: 'middle' });
  return y + 2 * largest - 19 + 14 * lines.length;
}

function paintTitle(
  canvas: Canvas,
  { name, run, value: whole, area, titleHeight, tone }: Panel,
  comparison: RunComparison,
  atUs: number | undefined,
): void {
  const { field, values } = changedFields(comparison);
  const y = area.y + titleHeight / 2 + 1;
  const code: TextLook = { face: 'mono', size: 12 };
  canvas.text(name, area.x + 9, y, 80, { ...STRONG, size: 13 });
  const summary = (atUs === undefined ? undefined : countAt(run.lanes, atUs)) ?? run.summary;
  const right =
    area.right - 22 - canvas.text(summary, area.right - 9, y, area.width / 3, { ...MUTED, anchor: 'end', cut: 'all' });
  const left = area.x + 92;
  const nameRoom = Math.max(
    (right - left) / 2,
    right - left - Math.max(...values.map((value) => canvas.widthOf(value, code))) - 10,
  );
  const x = left + canvas.text(namesOf(field), left, y, nameRoom, code) + 8;
  const look: TextLook = { ...code, ink: 'strong', cut: 'middle' };
  const value = canvas.fit(whole, right - x, look);
  const { soft, rim } = shadesOf(tone);
  canvas.pen.rect(areaAt(x - 3, y - 9, canvas.widthOf(value, look) + 6, 18), 4, { fill: soft, stroke: rim });
  canvas.text(value, x, y, right - x, look);
}

/** Without room, a nested field keeps its last steps. */
function namesOf(field: string): readonly string[] {
  const steps = field.split('.');
  return steps.map((_, index) => `${steps.slice(index).join('.')}:`);
}

/** `3 of 5 ready`, or undefined without a chart. */
export function countAt({ lanes }: Lanes, atUs: number): string | undefined {
  const chart = lanes.find((lane) => lane.chart)?.chart;
  const step = chart?.steps.findLast((each) => each.atUs <= atUs);
  return chart && step && `${podsIn(step, ['old', 'new', 'early'])} of ${podsIn(step)} ${chart.readyWord}`;
}

function paintRun(canvas: Canvas, { area, titleHeight }: Panel, scale: TimeScale, lanes: Lanes): void {
  const { pen } = canvas;
  const body = areaAt(area.x + 1, area.y + titleHeight, area.width - 2, area.height - titleHeight - 4);
  const line = (atUs: number): string => `M${short(xOfTime(scale, atUs))} ${body.y}V${body.bottom}`;
  if (lanes.band) {
    const left = xOfTime(scale, lanes.band.fromUs);
    const { soft, rim } = shadesOf(lanes.band.tone);
    pen.rect(areaAt(left, body.y, xOfTime(scale, lanes.band.toUs) - left, body.height), 4, { fill: soft, stroke: rim });
  }
  pen.path(lanes.moments.map(({ atUs }) => line(atUs)).join(''), { stroke: 'quiet', dashes: '1 3' });
  pen.path(line(lanes.atUs), { stroke: 'strong', width: 1.3 });
  const rows = Math.floor(body.height / MIN_ROW);
  const shown = chooseLanes(lanes.lanes, rows, rows).shown.map(({ folded: _folded, ...lane }) => lane);
  const heights = laneHeights(shown, body.height);
  let y = body.y + (body.height - heights.reduce((sum, each) => sum + each, 0)) / 2;
  for (const [index, lane] of shown.entries()) {
    const row = areaAt(body.x, y, body.width, heights[index] ?? 0);
    paintRow({ canvas, lanes, scale, row }, lane);
    y = row.bottom;
  }
}

/**
 * A chart or a curve takes the room that the other lanes leave. Its limits do not count, so that it is equally high in
 * both runs.
 */
function laneHeights(lanes: readonly Lane[], height: number): readonly number[] {
  const tall = lanes.find(({ chart }) => chart) ?? lanes.find(({ curve }) => curve);
  const plainRows = rowsOf(lanes.filter((lane) => lane !== tall));
  const row = Math.max(MIN_ROW, Math.min(MAX_ROW, Math.floor(height / (plainRows + (tall === undefined ? 0 : 3)))));
  const most = tall?.chart ? MAX_STRIPE * (tall.chart.top + 1) : MAX_CURVE;
  return lanes.map((lane) => (lane === tall ? Math.min(height - row * plainRows, most) : row * rowsOf([lane])));
}
