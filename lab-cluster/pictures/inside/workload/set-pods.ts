// Paints the pods of one ReplicaSet: a few with their names, more by their state, and many as counts.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import type { Point } from '../../layout-types.ts';
import { TILE } from '../../legend/pod-tile.ts';
import { nameForms } from '../../legend/short-names.ts';
import { type Canvas, inFull, MUTED, NAME, toned, wordingsOf } from '../kit/canvas.ts';
import type { Words } from '../lane-types.ts';
import { CENTRED, groupedBy, LINE, memberText, paintMember } from './pieces.ts';
import type { Member, SetCard } from './workload-types.ts';

const MAX_NAMED = 4;
const MAX_TILES = 12;
const MAX_TILE = 35;
const PITCH = 26;
const MIN_GROUP_WIDTH = 56;
const MISSING: Member = {
  title: 'A wanted pod',
  name: '',
  state: 'none',
  status: { words: ['not created', 'missing'], tone: 'warn' },
};

interface Group {
  readonly first: Member;
  /** Of missing pods, only as many as can be drawn. */
  readonly members: readonly Member[];
  readonly count: number;
}

/** Returns the points at which the Service's arrows end. */
export function paintSetPods(canvas: Canvas, floor: Area, set: SetCard, look: Look | undefined): readonly Point[] {
  const absent = Array.from({ length: Math.min(set.missing, MAX_TILES) }, () => MISSING);
  const all = [...set.pods, ...absent];
  const needs = all.map(({ status, name }) => {
    const shortest = nameForms(name, 'in-workload').at(-1);
    return 6 + Math.max(canvas.widthOf(shortest), canvas.widthOf(wordingsOf(status.words).at(-1), toned(status.tone)));
  });
  if (all.length <= MAX_NAMED && sum(needs) <= floor.width)
    return cellsIn(floor, withReasons(canvas, all, needs, floor.width)).flatMap((cell, index) =>
      paintNamed(canvas, cell, all[index] ?? MISSING, look, `${set.name}/${index}`),
    );
  const groups: readonly Group[] = [
    ...groupedBy(set.pods, ({ status, isServed }) => `${inFull(status.words)} ${isServed}`).map((members) => ({
      first: members[0],
      members,
      count: members.length,
    })),
    ...(set.missing > 0 ? [{ first: MISSING, members: absent, count: set.missing }] : []),
  ];
  const shown = withRest(groups, Math.floor(floor.width / MIN_GROUP_WIDTH));
  const widths = shown.map(({ first: { status }, count }) =>
    Math.max(MIN_GROUP_WIDTH, canvas.widthOf(`${count} ${wordingsOf(status.words).at(-1)}`, toned(status.tone)) + 6),
  );
  const cells = cellsIn(floor, widths);
  const hasTiles = set.pods.length + set.missing <= MAX_TILES;
  return shown.flatMap((group, index) =>
    paintGroup(canvas, cells[index] ?? floor, group, { look, id: `${set.name}/${index}`, hasTiles }),
  );
}

/** Pods in trouble get the room for their reasons, if all have it. */
function withReasons(
  canvas: Canvas,
  pods: readonly Member[],
  needs: readonly number[],
  width: number,
): readonly number[] {
  const widened = (wordsOf: (pod: Member) => Words | undefined): readonly number[] =>
    pods.map((pod, index) => Math.max(needs[index] ?? 0, canvas.widthOf(wordsOf(pod), toned(pod.status.tone)) + 6));
  return (
    [widened(({ reason, status }) => reason && status.words), widened(({ reason }) => reason)].find(
      (each) => sum(each) <= width,
    ) ?? needs
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** Spare room is shared equally. Without enough room, the wide cells shrink. */
function cellsIn(floor: Area, needs: readonly number[]): readonly Area[] {
  const spare = floor.width - sum(needs);
  const excess = sum(needs) - needs.length * MIN_GROUP_WIDTH;
  const widths = needs.map(
    (need) => need + (spare >= 0 ? spare / needs.length : (spare * (need - MIN_GROUP_WIDTH)) / excess),
  );
  return widths.map((width, index) => areaAt(floor.x + sum(widths.slice(0, index)), floor.y, width, floor.height));
}

/** Failing, waiting and ready pods keep their groups longest. */
function withRest(groups: readonly Group[], most: number): readonly Group[] {
  if (groups.length <= most) return groups;
  const rank = ({ first: { state } }: Group): number => ['ready', 'waiting', 'failing'].indexOf(state);
  const ranked = groups.toSorted((a, b) => rank(b) - rank(a));
  const rest = ranked.slice(most - 1);
  const words = [
    `others: ${rest.map(({ first, count }) => `${count} ${inFull(first.status.words)}`).join(', ')}`,
    'others',
  ];
  const first: Member = {
    title: '',
    name: '',
    state: 'planned',
    status: { words },
    isServed: rest.some((each) => each.first.isServed),
  };
  return [
    ...ranked.slice(0, most - 1),
    { first, members: rest.flatMap(({ members }) => members), count: sum(rest.map(({ count }) => count)) },
  ];
}

function paintNamed(canvas: Canvas, cell: Area, pod: Member, look: Look | undefined, place: string): readonly Point[] {
  const hasName = cell.height >= TILE + 2 * LINE + 8;
  const hasFoot = cell.height >= TILE + 3 * LINE + 14;
  const below = (1 + Number(hasName) + Number(hasFoot)) * LINE + 3;
  const size = Math.max(TILE, Math.min(MAX_TILE, cell.height - below - 8, cell.width - 12));
  const top = cell.y + (cell.height - size - below) * 0.7;
  const statusY = top + size + 8 + (hasName ? LINE : 0);
  const box = areaAt(cell.x, top, cell.width, size + below);
  canvas.part({ id: `pod/${pod.name || place}`, label: memberText(pod), box, opens: pod.opens }, () => {
    paintMember(canvas, at(cell.midX, top + size / 2), size, pod, look);
    if (hasName)
      canvas.text(pod.name, cell.midX, statusY - LINE, cell.width - 4, { ...CENTRED, cut: 'name-in-workload' });
    canvas.text(pod.status.words, cell.midX, statusY, cell.width - 5, { ...toned(pod.status.tone), ...CENTRED });
    if (hasFoot)
      canvas.text(footOf(canvas, pod, cell.width - 5), cell.midX, statusY + LINE - 1, cell.width - 2, {
        ...MUTED,
        ...CENTRED,
        cut: 'all',
      });
  });
  return pod.isServed ? [at(cell.midX, statusY + 8)] : [];
}

/** A reason that has no room beside its state stands below it. */
function footOf(canvas: Canvas, { state, status, reason = '' }: Member, width: number): string {
  if (state === 'stopping') return 'not counted';
  return canvas.widthOf(status.words, toned(status.tone)) > width ? reason : '';
}

function paintGroup(
  canvas: Canvas,
  cell: Area,
  group: Group,
  options: { readonly look: Look | undefined; readonly id: string; readonly hasTiles: boolean },
): readonly Point[] {
  const { first, members, count } = group;
  const { look, id } = options;
  const across = Math.min(count, Math.floor((cell.width - 4) / PITCH));
  const rows = Math.ceil(count / across);
  const hasTiles = options.hasTiles && rows * PITCH + LINE <= cell.height;
  const height = (hasTiles ? rows : 1) * PITCH + LINE;
  const box = areaAt(cell.x, cell.y + (cell.height - height) * 0.6, cell.width, height);
  const states = wordingsOf(first.status.words);
  const words = hasTiles ? [...states.map((state) => `${count} ${state}`), ...states] : states;
  if (hasTiles) {
    for (const [index, pod] of members.entries()) {
      const tile = areaAt(
        cell.midX + ((index % across) - across / 2) * PITCH,
        box.y + Math.floor(index / across) * PITCH,
        PITCH,
        PITCH,
      );
      canvas.part(
        { id: `pod/${pod.name || `${id}/${index}`}`, label: memberText(pod), box: tile, opens: pod.opens },
        () => paintMember(canvas, at(tile.midX, tile.midY), TILE, pod, look),
      );
    }
  } else {
    canvas.part({ id: `pods/${id}`, label: `Pods: ${count} ${inFull(states)}`, box, opens: members[0]?.opens }, () => {
      const number = canvas.fit([`× ${count}`, String(count)], cell.width - PITCH - 2, NAME);
      const x = cell.midX - (PITCH + canvas.widthOf(number, NAME)) / 2;
      paintMember(canvas, at(x + TILE / 2, box.y + PITCH / 2), TILE, first, look);
      canvas.text(number, x + PITCH, box.y + PITCH / 2, cell.width, NAME);
    });
  }
  canvas.text(words, cell.midX, box.bottom - 7, cell.width - 4, { ...toned(first.status.tone), ...CENTRED });
  return first.isServed ? [at(cell.midX, box.bottom + 1)] : [];
}
