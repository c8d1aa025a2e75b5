// Sends a diagram as its changes. After a patch, each card, line and problem that has not changed is the same value as
// before.
import type { Card, Diagram, Line, Problem } from './diagram-types.ts';

/** A list that has not changed is absent. In the others, the key of an unchanged item stands for it. */
export interface DiagramDelta extends Pick<Diagram, 'source'> {
  readonly cards?: readonly (Card | string)[];
  readonly lines?: readonly (Line | string)[];
  readonly problems?: readonly (Problem | string)[];
  readonly namespaces?: Diagram['namespaces'];
}

type IsEqual = (a: unknown, b: unknown) => boolean;

/** Undefined if nothing has changed. Without `before`, the delta has the whole diagram. */
export function deltaOf(before: Diagram | undefined, next: Diagram, isEqual: IsEqual): DiagramDelta | undefined {
  if (before === undefined) return next;
  const cards = changes(before.cards, next.cards, isEqual);
  const lines = changes(before.lines, next.lines, isEqual);
  const problems = changes(before.problems, next.problems, isEqual);
  const namespaces = isEqual(before.namespaces, next.namespaces) ? undefined : next.namespaces;
  if (!cards && !lines && !problems && !namespaces) return undefined;
  return {
    source: next.source,
    ...(cards && { cards }),
    ...(lines && { lines }),
    ...(problems && { problems }),
    ...(namespaces && { namespaces }),
  };
}

export function patched(before: Diagram | undefined, delta: DiagramDelta): Diagram {
  return {
    source: delta.source,
    cards: applied(before?.cards, delta.cards),
    lines: applied(before?.lines, delta.lines),
    problems: applied(before?.problems, delta.problems),
    namespaces: delta.namespaces ?? before?.namespaces ?? [],
  };
}

function changes<Item extends { readonly key: string }>(
  before: readonly Item[],
  next: readonly Item[],
  isEqual: IsEqual,
): readonly (Item | string)[] | undefined {
  const known = new Map(before.map((item) => [item.key, item]));
  const items = next.map((item) => (isEqual(known.get(item.key), item) ? item.key : item));
  return items.length === before.length && items.every((item, index) => item === before[index]?.key)
    ? undefined
    : items;
}

function applied<Item extends { readonly key: string }>(
  before: readonly Item[] = [],
  items: readonly (Item | string)[] | undefined = undefined,
): readonly Item[] {
  if (items === undefined) return before;
  const known = new Map(before.map((item) => [item.key, item]));
  return items.flatMap((item) => (typeof item === 'string' ? (known.get(item) ?? []) : [item]));
}
