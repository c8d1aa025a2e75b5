// Chooses the lanes of a sequence diagram, and places them. etcd is left of the API server and all callers right, so a
// write is one line.
import type { Actor, Flow, Message, PartKind } from '../flow-types.ts';
import type { Measure } from '../layout-types.ts';
import { type Run, shortened, widthOf } from '../paint/words.ts';
import { PARTS } from '../part-table.ts';
import { actorText, ownName } from './texts.ts';

export interface Lane {
  readonly part: PartKind;
  /** The distinct actors that share it. */
  readonly actors: readonly Actor[];
  readonly lines: readonly (readonly Run[])[];
  readonly x: number;
}

export interface Lanes {
  readonly all: readonly Lane[];
  /** Every second name stands above its icon, because the names do not fit side by side. */
  readonly isStaggered: boolean;
  /** More than the given width if even that does not fit. */
  readonly width: number;
  of(actor: Actor): Lane;
}

interface Room {
  readonly left: number;
  readonly width: number;
  /** Of the label between etcd and the API server. */
  readonly revisionWidth: number;
  readonly measure: Measure;
}

type Head = Omit<Lane, 'x'> & { readonly key: string; readonly width: number };
type KeyOf = (actor: Actor) => string;

const ON_NODES: readonly PartKind[] = ['kubelet', 'runtime', 'proxy', 'pod'];
const MIN_GAP = 27;
const MAX_GAP = 190;
const MARGIN = 5;
const NARROW_NAME = 62;
/** The room for a label such as "create ReplicaSet" above the arrow of the first controller. */
const LABEL_ROOM = 122;
/** From the roomiest. */
const FORMS = [
  { nameWidth: 130, isStaggered: false, isMerged: false },
  { nameWidth: 68, isStaggered: false, isMerged: false },
  { nameWidth: NARROW_NAME, isStaggered: false, isMerged: false },
  { nameWidth: 100, isStaggered: true, isMerged: false },
  { nameWidth: 68, isStaggered: true, isMerged: false },
] as const;
/** The last resort: one lane for each kind of component. */
const MERGED = { nameWidth: 54, isStaggered: true, isMerged: true } as const;

export function placeLanes(kind: Flow['kind'], messages: readonly Message[], room: Room): Lanes {
  // The kernel forwards packets. kube-proxy only writes its rules.
  const actors = actorsOf(messages).map((actor) =>
    kind === 'packet' && actor.part === 'proxy' ? { name: 'kube-proxy’s rules', ...actor } : actor,
  );
  const ownKey = laneKeys(messages);
  const attempt = ({ nameWidth, isStaggered, isMerged }: (typeof FORMS)[number] | typeof MERGED): Lanes => {
    const keyOf: KeyOf = isMerged ? ({ part }) => part : ownKey;
    const heads = ordered(kind, headsOf(actors, keyOf, room.measure, nameWidth));
    const { places, width } = placesOf(heads, room, isStaggered ? 2 : 1);
    const all = heads.map((head, index) => ({ ...head, x: places[index] ?? 0 }));
    const byKey = new Map(all.map((lane) => [lane.key, lane]));
    const of = (actor: Actor): Lane => {
      const lane = byKey.get(keyOf(actor)) ?? all.findLast(({ part }) => part === actor.part);
      if (lane === undefined) throw new Error(`${actorText(actor)} has no lane`);
      return lane;
    };
    return { all, isStaggered, width, of };
  };
  for (const form of FORMS) {
    const lanes = attempt(form);
    if (lanes.width <= room.width) return lanes;
  }
  return attempt(MERGED);
}

export function actorKey({ part, name, machine, pod }: Actor): string {
  return `${part} ${name} ${machine} ${pod}`;
}

/** Only a write to the API server goes on to etcd. */
export function isStored({ revision, kind, from, to }: Message): boolean {
  return (
    revision !== undefined &&
    kind === 'request' &&
    (to.part === 'api' ? from.part !== 'etcd' : from.part === 'api' && to.part === 'etcd')
  );
}

function actorsOf(messages: readonly Message[]): readonly Actor[] {
  const actors = [
    ...new Map(messages.flatMap(({ from, to }) => [from, to]).map((actor) => [actorKey(actor), actor])).values(),
  ];
  return messages.some(isStored) && !actors.some(({ part }) => part === 'etcd')
    ? [...actors, { part: 'etcd' }]
    : actors;
}

/** The instances of a component share a lane, unless they talk to each other. */
function laneKeys(messages: readonly Message[]): KeyOf {
  const programOf: KeyOf = ({ part, name }) => (part === 'pod' ? `pod ${name}` : part);
  const instanceOf: KeyOf = (actor) => `${programOf(actor)} ${actor.pod ?? actor.machine}`;
  const between = messages.filter(
    ({ from, to }) => programOf(from) === programOf(to) && instanceOf(from) !== instanceOf(to),
  );
  const split = new Set(between.map(({ from }) => programOf(from)));
  return (actor) => (actor.part !== 'api' && split.has(programOf(actor)) ? instanceOf(actor) : programOf(actor));
}

function headsOf(actors: readonly Actor[], keyOf: KeyOf, measure: Measure, nameWidth: number): readonly Head[] {
  const groups = new Map<string, [Actor, ...Actor[]]>();
  for (const actor of actors) {
    const group = groups.get(keyOf(actor));
    if (group === undefined) groups.set(keyOf(actor), [actor]);
    else group.push(actor);
  }
  return [...groups].map(([key, group]) => {
    const [{ part }] = group;
    const hasPlace = ON_NODES.includes(part) || (key !== part && group.some(({ name }) => name === undefined));
    const lines = nameLines(group, hasPlace ? placeOf(group) : '', measure, nameWidth);
    return { key, part, actors: group, lines, width: Math.max(24, ...lines.map((line) => widthOf(measure, line))) };
  });
}

function placeOf(actors: readonly Actor[]): string {
  const machines = [...new Set(actors.flatMap(({ machine }) => machine ?? []))];
  return machines.length > 1 ? `${machines.length} nodes` : (machines[0] ?? '');
}

/** Two lines: the name and where it runs, or a long name. */
function nameLines(
  actors: readonly [Actor, ...Actor[]],
  place: string,
  measure: Measure,
  width: number,
): Lane['lines'] {
  const [{ part }] = actors;
  const own = new Set(actors.map(ownName));
  const [long, short = long] = PARTS[part].names;
  const isShort = part === 'runtime' || (part === 'cloud' && width <= NARROW_NAME);
  const usual = part === 'pod' && actors.length > 1 ? 'Pods' : isShort ? short : long;
  const name = (own.size === 1 && part !== 'controllers' && part !== 'cloud' && ownName(actors[0])) || usual;
  const line = (text: string, ink: 'text' | 'job' = 'text'): readonly Run[] =>
    shortened(measure, [{ text, ink, size: 11 }], width);
  const breaks = [...name.matchAll(/[ -](?=.)/g)].map(({ index }) => index + 1);
  const [at] = breaks.sort((a, b) => Math.abs(a - name.length / 2) - Math.abs(b - name.length / 2));
  if (at === undefined || measure(name, 11, 'regular') <= width - 18)
    return [line(name), ...(place === '' ? [] : [line(place, 'job')])];
  return [line(name.slice(0, at).trimEnd()), line(name.slice(at))];
}

/** In the order in which they first take part. The member of etcd that the API server calls first stands next to it. */
function ordered(kind: Flow['kind'], heads: readonly Head[]): readonly Head[] {
  const only = (wanted: PartKind): Head[] => heads.filter(({ part }) => part === wanted);
  if (kind === 'packet' && only('etcd').length === 0) return heads;
  const callers = [...only('kubectl'), ...heads].flatMap((head) =>
    head.part === 'kubelet' ? [head, ...only('runtime')] : [head],
  );
  return [...new Set([...only('etcd').reverse(), ...only('api'), ...callers])];
}

/**
 * Packs the lanes to the left, and then shares out the spare width. A name must clear that of the lane `stride` places
 * before it.
 */
function placesOf(
  heads: readonly Head[],
  { left, width, revisionWidth }: Room,
  stride: number,
): { places: readonly number[]; width: number } {
  const packed: number[] = [];
  for (const [index, head] of heads.entries()) {
    const gap = head.part === 'api' ? Math.max(MIN_GAP, revisionWidth) : MIN_GAP;
    const afterName = (packed[index - stride] ?? 0) + (heads[index - stride]?.width ?? 0) / 2 + 4 + head.width / 2;
    packed.push(Math.max(index === 0 ? left : (packed[index - 1] ?? 0) + gap, afterName));
  }
  const needed = Math.ceil(Math.max(0, ...heads.map((head, index) => (packed[index] ?? 0) + head.width / 2)) + MARGIN);
  // The last share is a margin for the labels of the last lane.
  const shares = heads.map(({ part }, index): number =>
    index === 0 ? 0.1 : part === 'api' || part === 'etcd' ? 0.3 : 1,
  );
  const spare = Math.max(0, width - needed);
  const api = heads.findIndex(({ part }) => part === 'api');
  const watcher = api < 0 ? -1 : heads.findIndex(({ part }, index) => index > api && PARTS[part].role !== 'human');
  const bonus =
    watcher < 0 ? 0 : Math.min(spare, Math.max(0, LABEL_ROOM - (packed[watcher] ?? 0) + (packed[api] ?? 0)));
  const extra = Math.min(MAX_GAP, (spare - bonus) / shares.reduce((sum, share) => sum + share, 0.6));
  let shift = 0;
  const places = packed.map((x, index) => {
    shift += extra * (shares[index] ?? 0) + (index > api && index <= watcher ? bonus / (watcher - api) : 0);
    return Math.floor(x + shift) + 0.5;
  });
  return { places, width: Math.max(width, needed) };
}
