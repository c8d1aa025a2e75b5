// Chooses the colour and the symbol of new workloads. It never changes a look that was given before.
import type { Diagram, Look } from '../diagram-types.ts';

/** By `lookKey`. */
export type Looks = ReadonlyMap<string, Look>;

export interface LookWish {
  readonly namespace: string;
  readonly name: string;
  /** The words in its settings. Two workloads are neighbours if one has the name of the other among them. */
  readonly words: () => ReadonlySet<string>;
}

/** Lavender comes last, because it is nearest to the magenta of traffic. */
const LAVENDER = 2;
const COLOURS: readonly Look['colour'][] = [1, 3, 4, 5, 6, LAVENDER];
const VIOLETS: ReadonlySet<number> = new Set([LAVENDER, 3]);
/** Simplified: only so many of the other workloads of a namespace are tested for being neighbours. */
const MAX_NEIGHBOURS = 100;

export function lookKey(namespace: string, name: string): string {
  return `${namespace}/${name}`;
}

export function looksIn({ cards }: Diagram): readonly (readonly [string, Look])[] {
  return cards.flatMap(({ role, namespace, name, look }) =>
    role === 'workload' && look ? [[lookKey(namespace, name), look] as const] : [],
  );
}

/** The looks of those workloads that have none in `known`. The order of `workloads` does not matter. */
export function newLooks(workloads: readonly LookWish[], known: Looks): Looks {
  const byKey = new Map(workloads.map((each) => [lookKey(each.namespace, each.name), each]));
  const all = [...byKey.keys()].sort().map((key) => ({ key, ...(byKey.get(key) as LookWish) }));
  const added = new Map<string, Look>();
  // The pods of Kubernetes itself are grey, so they take no colour or letter from the others.
  for (const isSystem of [false, true]) {
    const group = all.filter(({ namespace }) => (namespace === 'kube-system') === isSystem);
    const palette = new Palette(group);
    for (const each of group) if (known.has(each.key)) palette.take(each, known.get(each.key) as Look);
    // Those that call many others choose first, so the front of an application gets the first colour.
    const fresh = group.filter(({ key }) => !known.has(key)).sort((a, b) => palette.callsOf(b) - palette.callsOf(a));
    for (const each of fresh) added.set(each.key, palette.take(each, palette.choose(each)));
  }
  return added;
}

/** Counts the colours and symbols that are in use. */
class Palette {
  readonly #initials = new Map<string, number>();
  readonly #symbols = new Set<string>();
  /** By colour, and by namespace and colour. */
  readonly #uses = new Map<string, number>();
  readonly #members = new Map<string, (readonly [LookWish, Look])[]>();
  readonly #names: ReadonlySet<string>;
  readonly #calls = new Map<LookWish, number>();

  constructor(workloads: readonly LookWish[]) {
    this.#names = new Set(workloads.map(({ name }) => name));
    for (const { name } of workloads) increase(this.#initials, initialOf(name));
  }

  /** How many workloads its settings name. */
  callsOf(workload: LookWish): number {
    const calls = this.#calls.get(workload) ?? [...workload.words()].filter((word) => this.#names.has(word)).length;
    this.#calls.set(workload, calls);
    return calls;
  }

  take(workload: LookWish, look: Look): Look {
    const { namespace } = workload;
    this.#symbols.add(look.symbol);
    for (const key of [`${look.colour}`, `${namespace}/${look.colour}`]) increase(this.#uses, key);
    const members = this.#members.get(namespace) ?? [];
    members.push([workload, look]);
    this.#members.set(namespace, members);
    return look;
  }

  choose(workload: LookWish): Look {
    return { colour: this.#colourOf(workload), symbol: this.#symbolOf(workload.name) };
  }

  #colourOf(workload: LookWish): Look['colour'] {
    const { namespace, name, words } = workload;
    const members = this.#members.get(namespace)?.slice(-MAX_NEIGHBOURS) ?? [];
    const near = members
      .filter(([other]) => words().has(other.name) || other.words().has(name))
      .map(([, { colour }]) => colour);
    const byNeighbours = (colour: number): number => near.filter((each) => each === colour).length;
    // The lines of workloads with several calls run side by side, where two blues or two violets look alike.
    const callers = this.callsOf(workload) > 1 ? members.filter(([other]) => this.callsOf(other) > 1) : [];
    const byCallers = (colour: number): number =>
      callers.filter(([, look]) => VIOLETS.has(look.colour) === VIOLETS.has(colour)).length;
    const uses = (key: string): number => this.#uses.get(key) ?? 0;
    const ranked = [...COLOURS].sort(
      (a, b) =>
        byCallers(a) - byCallers(b) ||
        byNeighbours(a) - byNeighbours(b) ||
        uses(`${namespace}/${a}`) - uses(`${namespace}/${b}`) ||
        Number(a === LAVENDER) - Number(b === LAVENDER) ||
        uses(`${a}`) - uses(`${b}`),
    );
    return ranked[0] ?? 1;
  }

  #symbolOf(name: string): string {
    const initial = initialOf(name);
    if (this.#initials.get(initial) === 1 && !this.#symbols.has(initial)) return initial;
    const [, ...later] = name.split(/[^a-z\d]+/i);
    // The number of `web-2` tells more than its letters.
    const seconds = [
      ...(/\d$/.exec(name) ?? []),
      ...later.map((word) => word.slice(0, 1)),
      ...(name.slice(1).match(/[a-z\d]/gi) ?? []),
    ];
    const symbols = [...seconds.map((second) => initial + second.toLowerCase()), initial];
    return symbols.find((symbol) => !this.#symbols.has(symbol)) ?? symbols[0] ?? initial;
  }
}

function initialOf(name: string): string {
  return name.slice(0, 1).toUpperCase();
}

function increase(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
