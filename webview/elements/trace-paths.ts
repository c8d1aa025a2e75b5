// The bars and arrows of the trace. All bars with the same look are one SVG path, so that many spans are drawn fast.
import { svg, type SVGTemplateResult } from 'lit';
import type { Micros } from '../../lab-cluster/index.ts';
import { type PlacedBar, type TraceGeometry, xAtTime } from '../layout/trace.ts';
import type { RequestStep } from '../store/request-steps.ts';
import type { Arrow, TraceModel } from '../store/trace-model.ts';

/** `cursorUs` is the instant in the past that the view shows, or -1. Bars that begin after it are hollow. */
export function barPaths(trace: TraceModel, geometry: TraceGeometry, step: number, cursorUs: Micros): SVGTemplateResult {
  const looks = new Map<string, string[]>();
  const crosses: string[] = [];
  for (const placed of geometry.bars) {
    const { bar } = placed;
    const later = cursorUs >= 0 && bar.startUs >= cursorUs && (bar.step === 0 || bar.step !== step);
    const look = later
      ? 'later'
      : bar.step > 0 && bar.step === step
        ? 'current'
        : bar.step === 0 && !isBand(trace, bar.lane)
          ? 'context'
          : '';
    const list = looks.get(look) ?? [];
    list.push(rounded(placed, later ? 0.5 : 0));
    looks.set(look, list);
    if (bar.failed && bar.step > 0) {
      crosses.push(`M${placed.x + placed.w + 3} ${placed.y + placed.h / 2 - 4}l8 8m0-8l-8 8`);
    }
  }
  const bars = [...looks].map(([look, paths]) => svg`<path class="bar ${look}" d=${paths.join('')}/>`);
  return svg`${bars}<path class="cut" d=${crosses.join('')}/>`;
}

function isBand(trace: TraceModel, lane: string): boolean {
  return trace.lanes.some((candidate) => candidate.key === lane && candidate.band);
}

function rounded(placed: PlacedBar, inset: number): string {
  const x = placed.x + inset;
  const y = placed.y + inset;
  const w = Math.max(1, placed.w - 2 * inset);
  const h = placed.h - 2 * inset;
  const r = Math.min(1.5, w / 2);
  const across = (w - 2 * r).toFixed(1);
  const down = h - 2 * r;
  const right = `h${across}q${r} 0 ${r} ${r}v${down}q0 ${r} ${-r} ${r}`;
  return `M${(x + r).toFixed(1)} ${y}${right}h-${across}q${-r} 0 ${-r} ${-r}v${-down}q0 ${-r} ${r} ${-r}z`;
}

const maxArrows = 80;

/** If there are too many arrows, only those that lead to the current step are drawn. */
function shownArrows(trace: TraceModel, steps: readonly RequestStep[], step: number): readonly Arrow[] {
  if (trace.arrows.length <= maxArrows) {
    return trace.arrows;
  }
  const line = new Set<number>();
  for (let at = step; at > 0 && !line.has(at); at = steps[at - 1]?.parent ?? 0) {
    line.add(at);
  }
  return trace.arrows.filter((arrow) => line.has(arrow.step));
}

/** An arrow leads from the end of a cause to the start of its effect. */
export function arrowPaths(
  trace: TraceModel,
  steps: readonly RequestStep[],
  geometry: TraceGeometry,
  step: number,
  cursorUs: Micros,
): SVGTemplateResult {
  const shown = shownArrows(trace, steps, step);
  return svg`${shown.map((arrow) => {
    const from = geometry.laneIndex.get(arrow.fromLane);
    const to = geometry.laneIndex.get(arrow.toLane);
    if (from === undefined || to === undefined) {
      return svg``;
    }
    const xTo = xAtTime(geometry, arrow.toUs);
    const yFrom = (from + 0.5) * geometry.laneHeight;
    const yTo = (to + 0.5) * geometry.laneHeight;
    const begin = Math.min(xAtTime(geometry, arrow.fromUs), xTo - 4);
    const xFrom = from === to ? behindLabel(geometry, begin, yFrom) : begin;
    if (xFrom > xTo - 4) {
      return svg``;
    }
    const later = cursorUs >= 0 && arrow.toUs >= cursorUs && arrow.step !== step;
    const tone = step === 0 || arrow.step === 0 ? '' : arrow.step === step ? 'current' : later ? '' : 'lit';
    const down = yTo > yFrom ? 1 : -1;
    const shape = from === to ? `M${xFrom} ${yFrom}H${xTo}` : `M${xFrom} ${yFrom}V${yTo - 3 * down}q0 ${3 * down} 3 ${3 * down}H${xTo}`;
    return svg`<path class="arrow ${tone} ${arrow.watch ? 'watch' : ''}" d=${shape}/>`;
  })}`;
}

/** An arrow within one lane begins after the number of its cause. Before the number it would look like a minus sign. */
function behindLabel({ labels }: TraceGeometry, x: number, middle: number): number {
  const label = labels.find((candidate) => Math.abs(candidate.middle - middle) < 1 && candidate.x >= x && candidate.x <= x + 16);
  return label === undefined ? x : label.x + label.w + 3;
}
