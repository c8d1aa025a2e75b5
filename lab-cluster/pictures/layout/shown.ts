// What is left of a diagram after folding and focus, in an order that does not depend on the order of the input.
import type { Card, CardKey, Diagram, Line } from '../diagram-types.ts';
import type { LayoutWish } from '../layout-types.ts';
import { listsBy } from './lists.ts';

export interface Shown {
  /** A folded namespace that a line reaches counts as one card. */
  readonly cards: readonly Card[];
  readonly lines: readonly Line[];
  readonly byKey: ReadonlyMap<CardKey, Card>;
  readonly from: (key: CardKey) => readonly Line[];
  readonly to: (key: CardKey) => readonly Line[];
  /** The namespaces with a frame: none, or at least two. */
  readonly framed: readonly string[];
  /** Data and Services with so many users that their lines would hide the others, and the number of these users. */
  readonly common: ReadonlyMap<CardKey, number>;
  /** It leads from a user to a common card, and does not count for the places of cards. */
  readonly isQuiet: (line: Line) => boolean;
  /** The beginning of a card's name that tells it from the other cards of its role. */
  readonly shortestName: (card: Card) => string;
}

/** The least users of one card, and the least lines to all such cards. */
const COMMON_DATA = { users: 3, lines: 6 } as const;
/** The least callers of one Service, and the least calls in the picture. */
const COMMON_SERVICE = { callers: 8, calls: 24 } as const;
const FOLD = 'folded/';
const byKeys = (a: { key: string }, b: { key: string }): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);

export const isFold = (key: CardKey): boolean => key.startsWith(FOLD);

export function shownOf(diagram: Diagram, wish: Pick<LayoutWish, 'folded' | 'focus'>): Shown {
  const all = new Map(diagram.cards.map((card) => [card.key, card]));
  const valid = diagram.lines.filter((line) => line.from !== line.to && all.has(line.from) && all.has(line.to));
  const focused = wish.focus !== undefined && all.has(wish.focus) ? focusOn(wish.focus, all, valid) : undefined;
  const kept = focused?.cards;
  const folded = new Set(wish.folded);
  const byKey = new Map<CardKey, Card>();
  const folds = new Map<CardKey, Card>();
  for (const card of all.values()) {
    if (kept?.has(card.key) === false) continue;
    if (folded.has(card.namespace)) folds.set(card.key, foldOf(card.namespace));
    else if (card.role !== 'outside') byKey.set(card.key, card);
  }
  const open = new Set(byKey.keys());
  for (const { from, to } of valid) {
    const fold = open.has(from) ? folds.get(to) : open.has(to) ? folds.get(from) : undefined;
    if (fold) byKey.set(fold.key, fold);
  }
  const lines = valid
    .filter((line) => line.role !== 'calls' || line.isBroken || focused?.lines.has(line) !== false)
    .map((line) => ({ ...line, from: folds.get(line.from)?.key ?? line.from, to: folds.get(line.to)?.key ?? line.to }))
    .filter(({ from, to }) => {
      const source = all.get(from);
      if (source?.role === 'outside' && byKey.has(to) && kept?.has(from) !== false) byKey.set(from, source);
      return from !== to && byKey.has(from) && byKey.has(to);
    })
    .sort(byKeys);
  const cards = [...byKey.values()].sort(byKeys);
  const [outgoing, incoming] = [listsBy(lines, (line) => line.from), listsBy(lines, (line) => line.to)];
  const real = cards.filter(
    (card) => card.namespace !== '' && (card.presence === 'exists' || card.presence === 'planned'),
  );
  const namespaces = [...new Set(real.map((card) => card.namespace))].sort();
  // A focus asks for the callers.
  const common = new Map([...commonData(incoming, byKey), ...(kept ? [] : commonServices(lines, byKey))]);
  return {
    shortestName: shortestNames(cards),
    common,
    isQuiet: ({ to, role }) => common.has(to) && (role === 'calls' || byKey.get(to)?.role === 'data'),
    cards,
    lines,
    byKey,
    from: (key) => outgoing.get(key) ?? [],
    to: (key) => incoming.get(key) ?? [],
    framed: namespaces.length > 1 ? namespaces : [],
  };
}

function commonData(incoming: ReadonlyMap<CardKey, readonly Line[]>, cards: Shown['byKey']): [CardKey, number][] {
  const shared = targetsOf(incoming, COMMON_DATA.users).filter(([key]) => cards.get(key)?.role === 'data');
  return shared.reduce((sum, [, users]) => sum + users, 0) >= COMMON_DATA.lines ? shared : [];
}

function commonServices(lines: readonly Line[], cards: Shown['byKey']): [CardKey, number][] {
  const calls = lines.filter((line) => line.role === 'calls');
  if (calls.length < COMMON_SERVICE.calls) return [];
  const incoming = listsBy(calls, (line) => line.to);
  return targetsOf(incoming, COMMON_SERVICE.callers).filter(([key]) => cards.get(key)?.role === 'service');
}

function targetsOf(incoming: ReadonlyMap<CardKey, readonly Line[]>, least: number): [CardKey, number][] {
  return [...incoming].flatMap(([key, { length }]): [CardKey, number][] => (length >= least ? [[key, length]] : []));
}

function shortestNames(cards: readonly Card[]): (card: Card) => string {
  let lengths: Map<string, number> | undefined;
  const textOf = (card: Card): string => `${card.role} ${card.namespace} ${card.name}`;
  return (card) => {
    lengths ??= new Map(
      [...new Set(cards.map(textOf))].sort().map((text, index, all) => {
        const shared = (other = ''): number => text.split('').findIndex((letter, at) => letter !== other[at]);
        return [text, Math.max(shared(all[index - 1]), shared(all[index + 1]))];
      }),
    );
    return card.name.slice(
      0,
      Math.max(0, (lengths.get(textOf(card)) ?? 0) + card.name.length - textOf(card).length) + 2,
    );
  };
}

function foldOf(name: string): Card {
  const nothing = { facts: [], labels: [], tags: [], assumed: [] };
  return { key: FOLD + name, role: 'custom', kind: 'Namespace', namespace: '', name, presence: 'exists', ...nothing };
}

/** Lines are followed through Services and routes, up to the next workload. */
function focusOn(focus: CardKey, cards: ReadonlyMap<CardKey, Card>, lines: readonly Line[]) {
  const kept = { cards: new Set([focus]), lines: new Set<Line>() };
  for (const [near, far] of [
    ['from', 'to'],
    ['to', 'from'],
  ] as const) {
    const next = listsBy(lines, (line) => line[near]);
    const reached = new Set([focus]);
    for (const key of reached) {
      kept.cards.add(key);
      const role = cards.get(key)?.role;
      if (key !== focus && role !== 'service' && role !== 'route') continue;
      for (const line of next.get(key) ?? []) {
        reached.add(line[far]);
        kept.lines.add(line);
      }
    }
  }
  return kept;
}
