// The lines: in the caller's colour, solid or dotted, red up to a cross, and with branches to pods.
import type { Line } from '../diagram-types.ts';
import { listsBy, most } from '../layout/lists.ts';
import type { Point, RoutedLine } from '../layout-types.ts';
import { isCall } from '../line-key.ts';
import { DRAFT_DASHES } from './changes.ts';
import {
  around,
  boxesAlong,
  distance,
  distanceTo,
  lengthOf,
  type Path,
  pair,
  pieceOf,
  rounded,
  sharedLength,
  towards,
} from './geometry.ts';
import type { Ink } from './inks.ts';
import { createMemory } from './memory.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import { hueOf, type Situation } from './situation.ts';
import { podRows } from './workload-card.ts';

interface Stroke {
  readonly stroke: Ink;
  readonly width: number;
  readonly dashes?: string | undefined;
}

export interface ShownLine {
  readonly line: Line;
  readonly route: RoutedLine;
  /** The route, up to its fork if it has branches. */
  readonly trunk: Path;
  /** Each begins on the trunk, and ends at the row of a pod. */
  readonly branches: readonly { readonly pod: string; readonly path: Path; readonly isPlanned: boolean }[];
  /** How far it runs together with other lines of its caller. */
  readonly shared: number;
  /** From this distance on it is red, because its requests fail or its Service leads nowhere. */
  readonly redFrom: number | undefined;
  /** Where its cross sits if it is broken. */
  readonly breakAt: Point;
  readonly ink: Ink;
  readonly isBroken: boolean;
  readonly isFaded: boolean;
  readonly isGrey: boolean;
}

export const DOTS = '0.1 3.4';
const UNUSED: Stroke = { stroke: 'edge', width: 1.5, dashes: '3 4' };
const GAP = 4.5;
const TIP = 5;

const VERBS = {
  enters: 'reaches',
  routes: 'routes to',
  selects: 'selects',
  calls: 'calls',
  needs: 'needs',
  owns: 'owns',
};

const DRAFT_WORDS = { added: 'Apply would add this link', removed: 'Apply would remove this link' };

const rememberedPart = createMemory<Part>();
const rememberedLength = createMemory<number>();

/** In the order of painting: a line that matters more lies on top where lines share a trunk. */
export function shownLines(situation: Situation): readonly ShownLine[] {
  const { layout, lines, cards, filteredOut, related } = situation;
  const routesFrom = listsBy(layout.lines, ({ key }) => lines.get(key)?.from);
  const shown = layout.lines.flatMap((route): readonly ShownLine[] => {
    const line = lines.get(route.key);
    if (line === undefined || route.points.length < 2) return [];
    const isBroken = situation.problemsOnLine.has(line.key);
    if (route.isQuiet && !isBroken && !mattersNow(situation, line)) return [];
    const isFaded = related !== undefined && isCall(line) && !related.has(line.key);
    const siblings = (routesFrom.get(line.from) ?? []).filter(
      (other) => other !== route && !situation.problemsOnLine.has(other.key),
    );
    const shared = rememberedLength(route, siblings, () =>
      most(siblings, (other) => sharedLength(route.points, other.points)),
    );
    const hue =
      line.role === 'needs' || line.role === 'owns'
        ? 0
        : callerHue(situation, line) || (line.role === 'selects' ? hueOf(cards.get(line.to)) : 0);
    const isGrey = filteredOut.has(line.from) && filteredOut.has(line.to);
    return [
      {
        line,
        route,
        ...forked(situation, line, route),
        shared,
        redFrom: redStart(situation, line, route, shared),
        breakAt: isBroken ? clearPlace(situation, route, shared) : route.breakAt,
        ink: isFaded ? `soft${hue}` : `line${hue}`,
        isBroken,
        isFaded,
        isGrey,
      },
    ];
  });
  const rank = ({ isBroken, redFrom, isFaded, isGrey }: ShownLine): number =>
    isBroken || redFrom !== undefined ? 3 : isGrey ? 0 : isFaded ? 1 : 2;
  return shown.sort((a, b) => rank(a) - rank(b));
}

/** Whether a quiet line without a problem is drawn. */
function mattersNow({ selected, traffic }: Situation, line: Line): boolean {
  if (selected === line.from || selected === line.to) return true;
  return isCall(line) && ((traffic?.[line.key]?.failed ?? 0) > 0 || line.isBroken === true);
}

/** A cross that touches a second line would seem to break that one too, so it steps back along its own. */
function clearPlace({ occupied, lines }: Situation, { key, points, breakAt }: RoutedLine, shared: number): Point {
  const start = distanceTo(points, breakAt);
  const isNearLine = (at: Point): boolean =>
    occupied.some(around(at, 18), (other) => other !== key && lines.has(other));
  if (lines.get(key)?.role !== 'calls' || !isNearLine(breakAt)) return breakAt;
  for (let along = start - 6; along > shared + 12; along -= 6) {
    const at = pieceOf(points, 0, along).at(-1) ?? breakAt;
    if (!isNearLine(at) && !occupied.some(around(at, 13), (other) => other !== key)) return at;
  }
  return breakAt;
}

/** A call keeps the colour of its caller as far as it can, so a straight one is red only if its requests fail. */
function redStart(situation: Situation, line: Line, { points }: RoutedLine, shared: number): number | undefined {
  if (!isCall(line)) return undefined;
  if (failsAlways(situation, line)) return Math.max(0, shared - 14);
  const onward = situation.linesFrom.get(line.to)?.filter(({ role }) => role === 'selects') ?? [];
  const isDeadEnd = onward.length > 0 && onward.every(({ key }) => isBrokenNow(situation, key));
  const start = Math.max(shared, lengthOf(points.slice(0, -1))) - 18;
  const { total = 0, failed = 0 } = situation.traffic?.[line.key] ?? {};
  return isDeadEnd && start > 0 && (total === 0 || failed > 0) ? start : undefined;
}

function isBrokenNow({ problemsOnLine }: Situation, line: string): boolean {
  return problemsOnLine.get(line)?.some(({ isPlanned }) => !isPlanned) === true;
}

/**
 * A note may point at a call before it turns red. The red then begins at the pointer, so that it leads to the cross.
 */
export function redBackTo(shown: ShownLine, pointedAt: ReadonlyMap<string, Point>): ShownLine {
  const at = pointedAt.get(shown.line.key);
  return at === undefined ? shown : { ...shown, redFrom: Math.max(0, distanceTo(shown.trunk, at) - 10) };
}

/** A route has no colour of its own, so its lines have that of its controller. */
function callerHue({ cards, linesTo }: Situation, line: Line) {
  const caller = cards.get(line.from);
  if (caller?.role !== 'route' || caller.look) return hueOf(caller);
  return hueOf(cards.get(linesTo.get(caller.key)?.find(({ role }) => role === 'routes')?.from ?? ''));
}

function forked(situation: Situation, line: Line, route: RoutedLine): Pick<ShownLine, 'trunk' | 'branches'> {
  const [box, facts] = [situation.placed.get(line.to), situation.cards.get(line.to)?.workload];
  const [before, end] = route.points.slice(-2);
  const plain = { trunk: route.points, branches: [] };
  if (line.role !== 'selects' || !box || !facts || !before || !end || before.y !== end.y || distance(before, end) < 20)
    return plain;
  const isBroken = situation.problemsOnLine.has(line.key);
  const rows = podRows(situation, facts, box).filter(
    ({ pod }) => isBroken || (line.endpoints?.includes(pod.key) ?? true) || pod.state === 'planned',
  );
  if (rows.length === 0) return plain;
  const reach = isBroken ? 12 : Math.min(22, distance(before, end) - 8);
  const [fork, start] = [towards(end, before, reach), towards(end, before, reach + 7)];
  const branches = rows.map(({ pod, y }) => ({
    pod: pod.key,
    isPlanned: pod.state === 'planned' && situation.diagram.source === 'cluster',
    path: Math.abs(y - end.y) < 1 ? [start, end] : [start, fork, { x: fork.x, y }, { x: end.x, y }],
  }));
  return { trunk: [...route.points.slice(0, -1), start], branches };
}

export function linePart(situation: Situation, shown: ShownLine): Part {
  const { line, route, branches, shared, redFrom, ink, isBroken, isGrey } = shown;
  const [from, to] = [situation.cards.get(line.from), situation.cards.get(line.to)];
  const facts = [
    line,
    situation.diagram.source,
    from?.name,
    to?.name,
    to?.presence,
    shared,
    redFrom,
    ink,
    isBroken,
    isBrokenNow(situation, line.key),
    isGrey,
  ];
  const forks = branches.map(({ pod, path }) => `${pod} ${path.map(pair).join()}`);
  return rememberedPart(route, [...facts, ...forks], () => paintLine(situation, shown));
}

function paintLine(situation: Situation, shown: ShownLine): Part {
  const { line, route, trunk, branches, shared, isBroken } = shown;
  const pen = new Pen(situation.measure, { isGrey: shown.isGrey });
  const length = lengthOf(trunk);
  const own = strokeOf(situation, shown);
  const red: Stroke = { stroke: 'bad', width: 2, dashes: own.dashes === DOTS ? DOTS : undefined };
  const hasTip = isCall(line) && lengthOf(route.points) > 10;
  const draw = (start: number, end: number, stroke: Stroke): void =>
    paintStretch(pen, shown, start, end, stroke, hasTip && end >= length);
  const names = [line.from, line.to].map((key) => situation.cards.get(key)?.name ?? '');
  pen.group(
    {
      hover: [`${names[0]} ${VERBS[line.role]} ${names[1]}`, line.label, line.draft ? DRAFT_WORDS[line.draft] : '']
        .filter(Boolean)
        .join('\n')
        .trim(),
    },
    () => {
      if (isBroken) {
        const cut = distanceTo(route.points, shown.breakAt);
        const from = shared >= cut ? 0 : Math.max(0, shared - 10);
        draw(0, from, own);
        draw(from, Math.min(cut, length - 0.1), isBrokenNow(situation, line.key) ? red : own);
        paintStretch(pen, shown, cut + 10, length, UNUSED, false);
      } else {
        const tail = shown.redFrom ?? length;
        draw(0, tail, own);
        draw(tail, length, red);
      }
      for (const { path, isPlanned } of branches) {
        if (isBroken) pen.path(rounded(path, 7), UNUSED);
        else paintArrow(pen, path, isPlanned ? { ...own, dashes: DRAFT_DASHES } : own, 7);
      }
    },
  );
  pen.solids.push(...[trunk, ...branches.map(({ path }) => path)].flatMap((path) => boxesAlong(path, 1)));
  return pen.part({ key: linePartKey(line.key), role: 'line' });
}

export function linePartKey(lineKey: string): string {
  return `line ${lineKey}`;
}

export function failsAlways({ traffic }: Situation, line: Line): boolean {
  const { total = 0, failed = 0 } = traffic?.[line.key] ?? {};
  return total > 0 && failed >= total;
}

function strokeOf(situation: Situation, { line, ink }: ShownLine): Stroke {
  if (line.draft === 'removed' && !situation.problemsOnLine.has(line.key)) return UNUSED;
  if (line.draft === 'added') return { stroke: ink, width: 1.5, dashes: DRAFT_DASHES };
  const isEmpty =
    line.role === 'selects' && line.endpoints?.length === 0 && situation.cards.get(line.to)?.presence === 'exists';
  const leadsNowhere = line.role !== 'calls' && (line.isBroken || situation.cards.get(line.to)?.presence === 'missing');
  if ((isEmpty && situation.diagram.source === 'cluster') || leadsNowhere) return UNUSED;
  if (line.role === 'needs' || line.role === 'owns') return { stroke: ink, width: 1 };
  const isOnlyNamed =
    line.evidence === 'named' || (situation.diagram.source === 'files' && isCall(line) && line.evidence !== 'seen');
  return isOnlyNamed ? { stroke: ink, width: 1.8, dashes: DOTS } : { stroke: ink, width: 1.5 };
}

/** Paints the trunk between two distances, and leaves its gaps open. */
function paintStretch(
  pen: Pen,
  { trunk, route }: ShownLine,
  start: number,
  end: number,
  stroke: Stroke,
  hasTip: boolean,
): void {
  if (end <= start) return;
  const gaps = route.gaps
    .map((gap) => distanceTo(trunk, gap))
    .filter((at) => at > start + GAP && at < end - GAP - (hasTip ? TIP : 0));
  let from = start;
  let steps = '';
  for (const at of gaps.sort((a, b) => a - b)) {
    steps += rounded(pieceOf(trunk, from, at - GAP));
    from = at + GAP;
  }
  pen.path(steps + rounded(pieceOf(trunk, from, end - (hasTip ? TIP : 0))), stroke);
  if (hasTip) paintTip(pen, trunk, stroke);
}

function paintArrow(pen: Pen, path: Path, stroke: Stroke, radius: number): void {
  pen.path(rounded(pieceOf(path, 0, lengthOf(path) - TIP), radius), stroke);
  paintTip(pen, path, stroke);
}

function paintTip(pen: Pen, path: Path, { stroke }: Stroke): void {
  const [before, end] = path.slice(-2);
  if (before === undefined || end === undefined) return;
  const [point, base] = [towards(end, before, 1), towards(end, before, TIP + 1)];
  const side = (by: number): Point =>
    before.y === end.y ? { x: base.x, y: base.y + by } : { x: base.x + by, y: base.y };
  pen.path(`M${pair(point)}L${pair(side(2.8))}L${pair(side(-2.8))}z`, { fill: stroke, stroke });
}
