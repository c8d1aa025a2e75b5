// Places the user's actions, bookmarks and deadlines on the timeline, and converts between its pixels and instants.
// Marks get the room that their labels need. Between two marks, each revision gets the same room, so that idle time
// takes none.
import type { ActionRow, FaultMark, Micros } from '../../lab-cluster/index.ts';
import { clamp } from '../layout/boxes.ts';
import { bookmarksOf, dueOf, type Timeline, type ViewData } from '../store/view-data.ts';
import { distinctWordings } from './mark-names.ts';
import { minutes } from '../store/format.ts';

export interface Mark {
  readonly kind: 'start' | 'action' | 'failure' | 'own' | 'fault' | 'bookmark' | 'due';
  readonly timeUs: Micros;
  /** Wordings, the longest first. */
  readonly labels: readonly [string, ...string[]];
  /** The root span of an action. */
  readonly root?: number;
}

export interface PlacedMark extends Mark {
  readonly label: string;
  /** Its centre. */
  readonly x: number;
  readonly width: number;
}

export interface Axis {
  readonly marks: readonly PlacedMark[];
  readonly nowX: number;
}

const minTarget = 24;
const labelGap = 12;
/** The room of the handle, between the past and what is due. */
const nowWidth = 26;
const maxLabel = 190;
const maxOwnDots = 5;

/** Oldest first. */
export function marksOf(view: ViewData): readonly Mark[] {
  const dots = dotsOf(view);
  const names = distinctWordings(dots.map(({ title }) => title));
  const faults = view.picture.faults ?? [];
  const actions = dots.map((dot, index): Mark => {
    const { kind, root, title, timeUs, times } = dot;
    const [first, ...shorter] = names[index] ?? [title];
    // Several actions can share an instant, and each fault marks only one of them.
    const place = index - dots.findIndex((other) => other.timeUs === timeUs);
    const fault = kind === 'own' ? undefined : faults.filter(({ beganUs }) => beganUs === timeUs)[place];
    if (fault !== undefined)
      return { kind: 'fault', timeUs, root, labels: faultLabels(fault, faults, [first, ...shorter]) };
    // The user's actions need the room more.
    const rest = kind === 'own' ? [...shorter, firstWord(title)] : shorter;
    const count = times === undefined ? '' : ` ×${times}`;
    return { kind, timeUs, root, labels: [first + count, ...rest.map((text) => text + count)] };
  });
  const bookmarks = bookmarksOf(view)
    .filter(({ isHere }) => isHere)
    .map(
      ({ name, timeUs }, _, { length }): Mark => ({
        kind: 'bookmark',
        timeUs,
        labels: [name, length > 1 ? minutes(timeUs) : 'bookmark'],
      }),
    );
  const due = dueOf(view).filter((row, _, all) => row === all.find(({ kind }) => kind === row.kind));
  const { fromUs } = view.timeline;
  return [
    { kind: 'start', timeUs: fromUs, labels: ['start'] },
    ...[...actions, ...bookmarks].filter(({ timeUs }) => timeUs >= fromUs).sort((a, b) => a.timeUs - b.timeUs),
    ...due.map(({ title, atUs }): Mark => ({ kind: 'due', timeUs: atUs, labels: [title] })),
  ];
}

function firstWord(text: string): string {
  return text.replace(/ .*/, '');
}

/** Faults of one kind would have the same badge. */
function faultLabels(fault: FaultMark, faults: readonly FaultMark[], names: Mark['labels']): Mark['labels'] {
  if (faults.some((other) => other !== fault && other.badge === fault.badge)) return names;
  return [names[0], ...fault.machines.slice(0, 1).map((name) => `${name} ${fault.badge}`), fault.badge];
}

interface Dot extends Pick<Mark, 'kind' | 'timeUs'> {
  readonly root: number;
  readonly title: string;
  readonly times?: number | undefined;
}

/** The user's changes, then requests, refused reads, and the newest of what the cluster did by itself. */
function dotsOf({ actions, allActions: rows }: ViewData): readonly Dot[] {
  const refused = new Set(rows.flatMap(({ root, isRefused }) => (isRefused ? root : [])));
  // A request takes the place of the exec in which the user sent it.
  const replaced = new Set(rows.flatMap(({ kind, root, session }) => (kind === 'packet' ? [root, session] : [])));
  const changes = actions
    .filter(({ root }) => !replaced.has(root))
    .map(({ root, title, startUs: timeUs }): Dot => {
      return refused.has(root)
        ? { kind: 'failure', root, timeUs, title: `refused ${title}` }
        : { kind: 'action', root, timeUs, title };
    });
  const ofCluster = rows.filter(({ kind }) => kind === 'cluster');
  // A pod that keeps crashing would get a dot after each of the user's actions.
  const own = ofCluster
    .filter((row) => row === ofCluster.find(({ title }) => title === row.title))
    .slice(0, maxOwnDots);
  const others = rows.filter((row) => row.kind === 'refused' || row.kind === 'packet' || own.includes(row));
  return [...changes, ...others.reverse().map(otherDot)];
}

function otherDot({ kind, root, title, label = title, startUs: timeUs, times, hasFailed }: ActionRow): Dot {
  if (kind === 'packet') return { kind: hasFailed ? 'failure' : 'action', root, timeUs, title: label };
  return kind === 'refused'
    ? { kind: 'failure', root, timeUs, title: `refused ${title}` }
    : { kind: 'own', root, timeUs, title, times };
}

/** The next deadline and the newest marks stay if not all have room. */
export function layOutAxis(all: readonly Mark[], width: number, measure: (text: string) => number): Axis {
  const widthOf = (label: string) => Math.max(minTarget, Math.ceil(measure(label)) + labelGap);
  const due = all.filter(({ kind }) => kind === 'due');
  const newest = all.filter(({ kind }) => kind !== 'due').toReversed();
  // The cluster's own work never pushes the user's newest action off the track.
  const past = [...new Set([...newest.filter(({ kind }) => kind !== 'own').slice(0, 1), ...newest])];
  const labels = new Map<Mark, string>();
  let free = width - nowWidth;
  for (const mark of [...due.slice(0, 1), ...past.slice(0, 1), ...due.slice(1, 3), ...past.slice(1)]) {
    // The newest mark names its object before older marks get room.
    const fuller = mark === past[0] ? mark.labels.at(-2) : undefined;
    const shortest = mark.labels.at(-1) ?? '';
    // A bare verb is better than no dot.
    const fitting = mark.root === undefined || widthOf(shortest) <= free ? shortest : firstWord(shortest);
    const label = fuller !== undefined && widthOf(fuller) <= Math.min(maxLabel, free / 2) ? fuller : fitting;
    if (widthOf(label) > free) break;
    labels.set(mark, label);
    free -= widthOf(label);
  }
  for (const [mark, short] of labels) {
    const label = mark.labels.find((text) => widthOf(text) <= Math.min(maxLabel, free + widthOf(short))) ?? short;
    labels.set(mark, label);
    free -= widthOf(label) - widthOf(short);
  }
  const gap = free / Math.max(1, labels.size);
  let x = 0;
  let nowX = width - nowWidth / 2;
  const marks = all.flatMap((mark) => {
    const label = labels.get(mark);
    if (label === undefined) return [];
    if (mark === due[0]) {
      nowX = x + nowWidth / 2;
      x += nowWidth;
    }
    const left = mark.kind === 'due' ? x + gap : x;
    x += widthOf(label) + gap;
    return [{ ...mark, label, x: left + widthOf(label) / 2, width: widthOf(label) }];
  });
  return { marks, nowX };
}

export function xOf(axis: Axis, timeline: Timeline, timeUs: Micros): number {
  return interpolate(
    anchorsOf(axis, timeline).map(([x, index]) => [index, x]),
    indexOf(timeline, timeUs),
  );
}

/** Undefined at the present and beyond it. */
export function instantAt(axis: Axis, timeline: Timeline, x: number): Micros | undefined {
  if (x >= axis.nowX) return undefined;
  return timeline.revisions[Math.floor(interpolate(anchorsOf(axis, timeline), x))]?.timeUs ?? timeline.fromUs;
}

type Pair = readonly [number, number];

/** Pixels, each with the index of its revision. */
function anchorsOf({ marks, nowX }: Axis, timeline: Timeline): readonly Pair[] {
  const past = marks.filter(({ kind }) => kind !== 'due').map(({ x, timeUs }): Pair => [x, indexOf(timeline, timeUs)]);
  return [[0, -1], ...past, [nowX, timeline.revisions.length]];
}

function indexOf({ revisions }: Timeline, timeUs: Micros): number {
  return revisions.findLastIndex((revision) => revision.timeUs <= timeUs);
}

function interpolate(points: readonly Pair[], at: number): number {
  const index = Math.max(
    0,
    points.findLastIndex(([key]) => key <= at),
  );
  const [fromKey, from] = points[index] ?? [0, 0];
  const [toKey, to] = points[index + 1] ?? [fromKey, from];
  return toKey === fromKey ? from : from + (to - from) * clamp(0, (at - fromKey) / (toKey - fromKey), 1);
}
