// Paints the pods of a workload over time: one stripe for each pod, or areas for many, between the limits of its
// rollout.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { paintStateMark } from '../../legend/state-marks.ts';
import { pair, short } from '../../paint/geometry.ts';
import type { Style } from '../../paint/pen.ts';
import { inFull, MUTED, STRONG, type TextLook, toned } from '../kit/canvas.ts';
import type { Lane, Lanes } from '../lane-types.ts';
import { type ChartLimit, type ChartStep, type PodChart, podsIn, type Stripe, STRIPES } from './chart-types.ts';
import type { Track } from './paint-lane.ts';
import { timeOnScale, xOfTime } from './time-scale.ts';

const MAX_STRIPES = 12;
const MAX_STEPS_IN_TEXT = 16;
const LABEL = 14;
/** Half the gap that a restart leaves in a stripe. */
const BREAK = 7;

interface Plot extends Track {
  readonly chart: PodChart;
  readonly columns: readonly { readonly step: ChartStep; readonly left: number; readonly right: number }[];
  yOf(pods: number): number;
}

interface Patch {
  readonly stripe: Stripe;
  readonly box: Area;
}

/** With the labels at both sides of the row. */
export function paintChart(track: Track, lane: Lane, chart: PodChart): void {
  const { canvas, lanes, scale, row } = track;
  const [top, base] = [row.y + (chart.limits.length > 0 ? 9 : 3), row.bottom - 3];
  const columns = chart.steps.map((step, index) => ({
    step,
    left: xOfTime(scale, step.atUs),
    right: xOfTime(scale, chart.steps[index + 1]?.atUs ?? lanes.nowUs),
  }));
  const plot: Plot = { ...track, chart, columns, yOf: (pods) => base - ((base - top) * pods) / Math.max(1, chart.top) };
  canvas.pen.path(`M${pair(at(scale.left, base))}H${short(scale.right)}`, { stroke: 'edge', opacity: 0.2 });
  const patches = chart.top > MAX_STRIPES ? paintAreas(plot) : paintStripes(plot);
  paintRestarts(plot);
  for (const limit of chart.limits) if (limit.field !== 'replicas') paintLimit(plot, limit);
  canvas.pen.path(`M${pair(at(xOfTime(scale, lanes.atUs), row.y))}v${row.height}`, { stroke: 'strong', width: 1.3 });
  for (const stripe of STRIPES) nameStripe(plot, stripe, patches);
  paintLabels(plot, lane);
}

export function chartText(lanes: Lanes, chart: PodChart): readonly string[] {
  const every = Math.ceil(chart.steps.length / MAX_STEPS_IN_TEXT);
  const steps = chart.steps.filter((_, index) => index % every === 0 || index === chart.steps.length - 1);
  const stepText = ({ atUs, counts }: ChartStep): string => {
    const parts = STRIPES.filter((stripe) => counts[stripe] > 0).map(
      (stripe) => `${counts[stripe]} ${inFull(wordsOf(chart, stripe))}`,
    );
    return `from ${timeOnScale(lanes, atUs)}: ${parts.join(' and ') || 'none'}`;
  };
  const restarts = (chart.restarts ?? [])
    .slice(-MAX_STEPS_IN_TEXT)
    .map(({ atUs }) => `a restart at ${timeOnScale(lanes, atUs)}`);
  return [...chart.limits.map((limit) => limitText(chart, limit)), ...steps.map(stepText), ...restarts];
}

function limitText({ readyWord }: PodChart, { field, written, pods }: ChartLimit): string {
  const meanings = {
    maxSurge: `: at most ${counted(pods, 'pod')}`,
    replicas: '',
    maxUnavailable: `: at least ${pods} ${readyWord}`,
  };
  return `${field} ${written}${meanings[field]}`;
}

function paintStripes(plot: Plot): readonly Patch[] {
  const { canvas, chart, columns, yOf } = plot;
  const patches: Patch[] = [];
  const pitch = yOf(0) - yOf(1);
  const gap = pitch > 8 ? 2 : 1;
  for (let level = 0; level < chart.top; level++) {
    const runs: { stripe: Stripe | undefined; left: number; right: number }[] = [];
    for (const { step, left, right } of columns) {
      const stripe = STRIPES.find((_, index) => podsIn(step, STRIPES.slice(0, index + 1)) > level);
      const last = runs.at(-1);
      // A state of a few milliseconds would only cut the stripe in two.
      if (last !== undefined && (last.stripe === stripe || right - left < 0.5)) last.right = right;
      else runs.push({ stripe, left, right });
    }
    for (const { stripe, left, right } of runs.flatMap((run) => brokenAt(run, breaksOf(plot, level))))
      if (stripe !== undefined && right > left)
        patches.push({
          stripe,
          box: areaAt(left, yOf(level + 1) + gap / 2, Math.max(1.5, right - left - 1), pitch - gap),
        });
  }
  for (const { stripe, box } of patches) canvas.pen.rect(box, Math.min(3, pitch / 3), styleOf(chart, stripe));
  return patches;
}

/** Where restarts break the stripe of this level, from left to right. */
function breaksOf({ chart: { restarts = [] }, scale }: Plot, level: number): readonly number[] {
  return restarts.filter((restart) => restart.level === level).map(({ atUs }) => xOfTime(scale, atUs));
}

function brokenAt<Run extends { readonly left: number; readonly right: number }>(
  run: Run,
  breaks: readonly number[],
): readonly Run[] {
  const inside = breaks.filter((x) => x > run.left && x <= run.right);
  const lefts = [run.left, ...inside.map((x) => x + BREAK)];
  return lefts.map((left, index) => ({ ...run, left, right: (inside[index] ?? run.right + BREAK - 1) - BREAK + 1 }));
}

function paintRestarts({ canvas, chart: { restarts = [] }, scale, yOf }: Plot): void {
  const radius = Math.max(3.5, Math.min(BREAK - 1, (yOf(0) - yOf(1)) / 2));
  for (const { atUs, level } of restarts)
    paintStateMark(canvas.pen, 'failing', at(xOfTime(scale, atUs), yOf(level + 0.5)), radius);
}

function paintAreas({ canvas, chart, columns, yOf }: Plot): readonly Patch[] {
  return STRIPES.flatMap((stripe, index) => {
    const boxes = columns.map(({ step, left, right }) => {
      const below = podsIn(step, STRIPES.slice(0, index));
      const y = yOf(below + step.counts[stripe]);
      return areaAt(left, y, right - left, yOf(below) - y);
    });
    const filled = boxes.filter(({ height }) => height > 0);
    const { fill, stroke } = styleOf(chart, stripe);
    const style = stripe === 'old' || stripe === 'new' ? { fill } : { fill: stroke, opacity: 0.35 };
    canvas.pen.path(
      filled.map((box) => `M${pair(box)}H${short(box.right)}V${short(box.bottom)}H${short(box.x)}z`).join(''),
      style,
    );
    return filled.map((box) => ({ stripe, box }));
  });
}

function styleOf({ colour }: PodChart, stripe: Stripe): Style {
  const styles: Readonly<Record<Stripe, Style>> = {
    old: { fill: 'fill0' },
    new: { fill: `fill${colour}`, stroke: `tileRim${colour}` },
    early: { fill: 'badLabel', stroke: 'badRim' },
    warming: { fill: `chip${colour}`, stroke: `line${colour}` },
    'old-unready': { fill: 'greyTile', stroke: 'edge' },
    starting: { fill: 'startingSoft', stroke: 'starting' },
    waiting: { fill: 'warnFace', stroke: 'warn' },
    failing: { fill: 'badFace', stroke: 'bad' },
  };
  return styles[stripe];
}

function wordsOf({ steps, readyWord }: PodChart, stripe: Stripe): readonly string[] {
  const hasOld = steps.some((step) => podsIn(step, ['old', 'old-unready']) > 0);
  const ofNew = (state: string, brief = state): readonly string[] => (hasOld ? [`new, ${state}`, brief] : [state]);
  return {
    old: [`old, ${readyWord}`, 'old'],
    new: ofNew(readyWord, 'new'),
    early: ['ready too early', 'too early'],
    warming: ['ready, not yet available', 'just ready'],
    'old-unready': ['old, not ready'],
    starting: ofNew('starting'),
    waiting: ofNew('waiting'),
    failing: ofNew('failing'),
  }[stripe];
}

/** Once, where it has the most room beside the handle. */
function nameStripe({ canvas, chart, scale, lanes }: Plot, stripe: Stripe, patches: readonly Patch[]): void {
  const handle = xOfTime(scale, lanes.atUs);
  const sides = (box: Area): readonly Area[] =>
    handle > box.x && handle < box.right
      ? [areaAt(box.x, box.y, handle - box.x, box.height), areaAt(handle, box.y, box.right - handle, box.height)]
      : [box];
  const [widest] = patches
    .filter((patch) => patch.stripe === stripe && patch.box.height >= 10)
    .flatMap(({ box }) => sides(box))
    .sort((a, b) => b.width - a.width);
  if (widest === undefined) return;
  const onTile: TextLook = { ink: 'onTile', face: 'strong' };
  const troubles =
    chart.top > MAX_STRIPES
      ? {}
      : { early: toned('bad'), failing: toned('bad'), starting: toned('starting'), waiting: toned('warn') };
  const looks: Partial<Record<Stripe, TextLook | undefined>> = { old: onTile, new: onTile, ...troubles };
  const look = { ...(looks[stripe] ?? STRONG), anchor: 'middle', cut: 'all' } as const;
  canvas.text(wordsOf(chart, stripe), widest.midX, widest.midY, widest.width - 6, look);
}

function paintLimit({ canvas, scale, yOf }: Plot, { levels }: ChartLimit): void {
  const pieces = levels.map(({ atUs, pods }, index) => {
    if (pods === undefined) return '';
    const [before, next] = [levels[index - 1], levels[index + 1]];
    const start = pair(at(before ? xOfTime(scale, atUs) : scale.left - 3, yOf(pods)));
    return `${before?.pods === undefined ? 'M' : 'L'}${start}H${short(next ? xOfTime(scale, next.atUs) : scale.right + 3)}`;
  });
  canvas.pen.path(pieces.join(''), { stroke: 'strong', width: 1.4 });
}

/** Labels that would overlap move apart. */
function paintLabels({ canvas, chart, scale, row, yOf }: Plot, { name, summary }: Lane): void {
  const { limits, readyWord } = chart;
  const [width, endWidth] = [scale.left - row.x - 6, row.right - scale.right - 9];
  let free = row.y;
  for (const [index, limit] of limits.entries()) {
    const { field, written, place, pods } = limit;
    const lowest = row.bottom - LABEL * (limits.length - index);
    const box = areaAt(row.x, Math.min(lowest, Math.max(free, yOf(pods) - LABEL / 2)), width, LABEL);
    free = box.bottom;
    canvas.part({ id: `limit/${field}`, label: limitText(chart, limit), box, place }, () =>
      canvas.text([`${field} ${written}`, field], box.right, box.midY, width, { ink: 'link', anchor: 'end' }),
    );
    const bounds = {
      maxSurge: [`≤ ${counted(pods, 'pod')}`, `≤ ${pods}`],
      replicas: [],
      maxUnavailable: [`≥ ${pods} ${readyWord}`, `≥ ${pods}`],
    };
    canvas.text(bounds[field], scale.right + 8, box.midY, endWidth, STRONG);
  }
  if (row.bottom - free >= LABEL) canvas.text(name, row.x + 8, (free + row.bottom) / 2, width - 8, STRONG);
  if (limits.every(({ field }) => field === 'replicas'))
    canvas.text(summary?.words, row.right - 5, row.midY, endWidth - 4, { ...MUTED, anchor: 'end' });
}
