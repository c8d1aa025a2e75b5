// Paints the lanes of any box: the timeline, unfolded, with one scale and one handle.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { pair, short } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { Canvas, inFull, MUTED, ON_SOLID, STRONG, toned } from '../kit/canvas.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { Lanes } from '../lane-types.ts';
import type { Painted, Room, TimeScale } from '../painted-types.ts';
import { chooseLanes, rowsOf, type ShownLane } from './choose-lanes.ts';
import { laneText } from './lane-text.ts';
import { placeMomentNames } from './moment-names.ts';
import { paintLane, type Track, yOfLimit } from './paint-lane.ts';
import { timeOnScale, xOfTime } from './time-scale.ts';
import { paintChart } from './paint-chart.ts';
import { paintGauge } from './paint-gauge.ts';

/** `height` is the most that the lanes may take, without the axis. 88 px hold four lanes. */
export interface LanesRoom extends Room {
  /** Shows every lane, however high that is. */
  readonly isUnfolded?: boolean | undefined;
  /** Adds 40 px with the named moments and the handle. */
  readonly hasAxis?: boolean | undefined;
}

export interface PaintedLanes extends Painted {
  readonly scale: TimeScale;
}

/** The handle and the buttons stay in sight in a zoomed window. */
const MIN_WIDTH = 280;
const MIN_ROW = 17;
const MAX_ROW = 26;
const FOLDED_ROW = 21;
const PADDING = 3;
const SWITCH = 14;
const AXIS = 40;
const MAX_CHART_GROWTH = 48;

export function paintLanes(lanes: Lanes, room: LanesRoom): PaintedLanes {
  const canvas = new Canvas(room, room, MIN_WIDTH);
  const { pen, width } = canvas;
  const scale = scaleOf(lanes, width);
  const fitting = chooseLanes(
    lanes.lanes,
    Math.max(1, Math.floor((room.height - 2 * PADDING - SWITCH) / MIN_ROW)),
    Math.floor(room.height / MAX_ROW),
  );
  const shown = room.isUnfolded ? lanes.lanes : fitting.shown;
  const hasSwitch = !room.isSaved && (room.isUnfolded ? fitting.shown !== lanes.lanes : fitting.hidden > 0);
  const around = 2 * PADDING + (hasSwitch ? SWITCH : 0);
  // What the fold of the probes saves goes to the picture.
  const tallest = fitting.shown.some(({ folded }) => folded) ? FOLDED_ROW : MAX_ROW;
  const rowHeight = Math.max(
    MIN_ROW,
    Math.min(tallest, Math.floor((room.height - around) / Math.max(1, rowsOf(shown)))),
  );
  // A chart takes the room that the lanes leave.
  const spare = Math.max(0, Math.min(MAX_CHART_GROWTH, room.height - around - rowHeight * rowsOf(shown)));
  const heightOf = (some: readonly ShownLane[]): number =>
    rowHeight * rowsOf(some) + (some.some(({ chart }) => chart?.limits.length) ? spare : 0);
  const height = shown.length === 0 ? 0 : around + heightOf(shown);
  const bottom = height + (room.hasAxis ? 12 : 0);
  pen.rect(areaAt(0, 0, width, height), 0, { fill: 'frame' });
  pen.path(`M0 .5H${width}${room.hasAxis ? `M0 ${height + 0.5}H${width}` : ''}`, { stroke: 'hairline' });
  if (lanes.band) {
    const left = xOfTime(scale, lanes.band.fromUs);
    const { soft, rim } = shadesOf(lanes.band.tone);
    pen.rect(areaAt(left, 2, xOfTime(scale, lanes.band.toUs) - left, height - 4), 4, { fill: soft, stroke: rim });
  }
  const isOnScale = ({ atUs }: { readonly atUs: number }): boolean => atUs >= scale.fromUs && atUs <= scale.toUs;
  const moments = lanes.moments.filter(isOnScale);
  pen.path(moments.map(({ atUs }) => `M${short(xOfTime(scale, atUs))} 3V${bottom}`).join(''), {
    stroke: 'quiet',
    dashes: '1 3',
  });
  pen.path(`M${short(xOfTime(scale, lanes.atUs))} 1V${bottom}`, { stroke: 'strong', width: 1.3 });
  const rows = new Map<string, Area>();
  for (const [index, lane] of shown.entries()) {
    const row = areaAt(2, PADDING + heightOf(shown.slice(0, index)), width - 4, heightOf([lane]));
    rows.set(lane.id, row);
    paintRow({ canvas, lanes, scale, row }, lane);
  }
  for (const link of lanes.links?.filter(isOnScale) ?? []) {
    const [from, to, x] = [rows.get(link.from), rows.get(link.to), xOfTime(scale, link.atUs)];
    if (from === undefined || to === undefined || from === to || link.atUs > lanes.nowUs) continue;
    const down = Math.sign(to.y - from.y);
    paintArrow(pen, [at(x, from.midY + down * 7), at(x, to.midY - down * Math.max(5, rowHeight / 2 - 4))], {
      ink: shadesOf(link.tone).line,
      head: 5,
    });
  }
  if (hasSwitch) {
    const box = areaAt(2, height - PADDING - SWITCH, scale.left - 8, SWITCH);
    const words = room.isUnfolded ? 'Fewer lanes' : `+${fitting.hidden} ${fitting.hidden === 1 ? 'lane' : 'lanes'}`;
    const label = room.isUnfolded ? 'Show fewer lanes' : `${words}: show all lanes`;
    canvas.part({ id: 'lanes', label, box, action: { kind: 'toggle-lanes' } }, () =>
      canvas.text(words, 10, box.midY, box.width - 8, { ink: 'link' }),
    );
  }
  if (room.hasAxis) paintAxis(canvas, { ...lanes, moments }, scale, bottom);
  const lines = [
    ...lanes.lanes.map((lane) => laneText(lanes, lane)),
    ...lanes.moments.map(
      ({ atUs, words }) => `${atUs > lanes.nowUs ? 'Due at' : 'At'} ${timeOnScale(scale, atUs)}: ${inFull(words)}`,
    ),
  ];
  return { ...canvas.finish({ lines, height: height + (room.hasAxis ? AXIS : 0) }), scale };
}

/**
 * The limits of a chart have longer names than lanes. From 480 px, the scale ends before the last buttons of the view's
 * bar.
 */
export function scaleOf({ fromUs, toUs, lanes }: Lanes, width: number): TimeScale {
  const hasLimits = width >= 440 && lanes.some(({ chart }) => chart?.limits.length);
  const left = width >= 800 || hasLimits ? 130 : 104;
  if (width >= 480) return { fromUs, toUs, left, right: width - 118 };
  const saysAvailable = hasLimits && lanes.some(({ chart }) => chart?.readyWord === 'available');
  return { fromUs, toUs, left, right: width - (saysAvailable ? 104 : 80) };
}

export function paintRow(track: Track, lane: ShownLane): void {
  if (lane.chart) return paintChart(track, lane, lane.chart);
  const { canvas, lanes, scale, row } = track;
  const label = (lane.folded ?? [lane]).map((each) => laneText(lanes, each)).join('. ');
  const unfolds = lane.folded !== undefined && !canvas.room.isSaved;
  // Only the name is a part, because the rest of the row drags the handle.
  const box = areaAt(row.x, row.y, scale.left - 10, row.height);
  canvas.part(
    { id: `lane/${lane.id}`, label, box, place: lane.place, action: unfolds ? { kind: 'toggle-lanes' } : undefined },
    () => {
      const x = lane.isIndented ? 20 : 10;
      const used = canvas.text(
        lane.name,
        x,
        row.midY,
        box.right - x,
        unfolds ? { ink: 'link' } : { ...(!lane.isIndented && STRONG), cut: 'name' },
      );
      if (unfolds) canvas.pen.icon('down', at(x + used + 8, row.midY), 'link', { size: 12 });
    },
  );
  const [x, width] = [row.right - 5, row.right - scale.right - 13];
  if (lane.curve?.limit && lane.curve.top !== undefined) {
    const { text } = lane.curve.limit;
    canvas.text([`limit ${text}`, text], x, Math.min(row.bottom - 7, yOfLimit(row, lane.curve)), width, {
      ...MUTED,
      anchor: 'end',
    });
  } else if (lane.curve?.limit) {
    canvas.text('limit', x, row.y + 8, width, { ...toned('bad'), anchor: 'end' });
    canvas.text(lane.curve.limit.text, x, row.y + 21, width, { ...MUTED, anchor: 'end' });
  } else canvas.text(lane.summary?.words, x, row.midY, width, { ...toned(lane.summary?.tone), anchor: 'end' });
  if (lane.failuresAt !== undefined && !canvas.room.isSaved) {
    const action = {
      kind: 'failed-request',
      object: lane.failuresAt,
      nearUs: Math.min(lanes.atUs, scale.toUs),
    } as const;
    const end = areaAt(x - width, row.y, width + 5, row.height);
    canvas.part(
      { id: 'failed-request', label: `${inFull(lane.summary?.words)}. Show the path of one`, box: end, action },
      () => {},
    );
  }
  if (lane.gauge) paintGauge(track, lane.gauge);
  paintLane(track, lane);
}

export function paintAxis(
  canvas: Canvas,
  { moments, atUs, nowUs, originUs }: Lanes,
  scale: TimeScale,
  y: number,
): void {
  const { pen } = canvas;
  const start = `M${pair(at(scale.left, y))}`;
  pen.path(`${start}H${short(scale.right)}`, { stroke: 'edge', width: 1.4, dashes: '.1 4' });
  pen.path(`${start}H${short(xOfTime(scale, nowUs))}`, { stroke: 'storeLine', width: 3 });
  for (const moment of moments) {
    const { line } = shadesOf(moment.tone);
    pen.disc(at(xOfTime(scale, moment.atUs), y), 4, {
      fill: moment.atUs > nowUs ? 'paper' : line,
      stroke: line,
      width: 1.5,
    });
  }
  for (const { text, left, width } of placeMomentNames(canvas, moments, scale))
    canvas.text(text, left, y + 17, width, MUTED);
  const isRelative = originUs !== undefined && originUs <= atUs && atUs <= scale.toUs;
  const clock = isRelative
    ? `+${((atUs - originUs) / 1e6).toFixed(scale.toUs - originUs < 10e6 ? 2 : 0)} s`
    : timeOnScale(scale, atUs);
  const width = canvas.widthOf(clock, ON_SOLID) + 12;
  const handle = areaAt(
    Math.max(scale.left - 16, Math.min(xOfTime(scale, atUs) - width / 2, scale.right + 4 - width)),
    y - 8,
    width,
    16,
  );
  pen.rect(handle, 8, { fill: 'strong' });
  canvas.text(clock, handle.midX, y, width, { ...ON_SOLID, anchor: 'middle' });
}
