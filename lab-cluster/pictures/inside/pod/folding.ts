// Folds a long list into its most important entries and a "+2", which leads through the others one by one.
import type { BoxPart } from '../painted-types.ts';

export interface Folded<Entry> {
  /** In their own order. */
  readonly shown: readonly Entry[];
  /** Beginning after the selected entry, so that selecting the first one again and again reaches all. */
  readonly hidden: readonly Entry[];
  readonly next: BoxPart['action'];
}

interface Folding<Entry> {
  readonly most: number;
  readonly selected: string | undefined;
  readonly idOf: (entry: Entry) => string;
  /** The heaviest entries stay. */
  readonly weightOf: (entry: Entry) => number;
}

/** Ids are paths, so a selected variable also selects its container. */
export function holdsSelection(id: string, selected: string | undefined): boolean {
  return `${selected}/`.startsWith(`${id}/`);
}

export function foldList<Entry>(
  entries: readonly Entry[],
  { most, selected, idOf, weightOf }: Folding<Entry>,
): Folded<Entry> {
  const index = entries.findIndex((entry) => holdsSelection(idOf(entry), selected));
  const chosen = entries[index];
  const heaviest = [...entries].sort((a, b) => weightOf(b) - weightOf(a)).slice(0, most);
  const kept = chosen === undefined || heaviest.includes(chosen) ? heaviest : [...heaviest.slice(0, -1), chosen];
  const hidden = [...entries.slice(index + 1), ...entries.slice(0, index + 1)].filter((entry) => !kept.includes(entry));
  const next = hidden[0] === undefined ? undefined : ({ kind: 'select', id: idOf(hidden[0]) } as const);
  return { shown: entries.filter((entry) => kept.includes(entry)), hidden, next };
}
