// Lays a draft over the diagram of the cluster. Everything that exists stays in the result, and everything that Apply
// would add, change or break is marked as such.
import type { Card, CardKey, Diagram, Line, Problem } from '../diagram-types.ts';
import { OUTSIDE } from '../line-key.ts';
import { changedCard, draftTags, scalingBetween } from './draft-card.ts';
import type { Draft, DraftObject } from './draft-types.ts';

export const NO_CLUSTER: Diagram = { source: 'cluster', cards: [], lines: [], problems: [], namespaces: [] };

interface Comparison {
  readonly live: Diagram;
  readonly files: Diagram;
  readonly liveCards: ReadonlyMap<CardKey, Card>;
  readonly fileCards: ReadonlyMap<CardKey, Card>;
  /** The objects that Apply would create or change. */
  readonly objects: ReadonlyMap<string, DraftObject>;
  /** Their keys, and those of the workloads that use them: a ConfigMap may name the Service that a workload calls. */
  readonly affected: ReadonlySet<string>;
}

export function withDraft(live: Diagram, draft: Pick<Draft, 'diagram' | 'forecast'>): Diagram {
  const files = draft.diagram;
  const [liveCards, fileCards] = [byKey(live.cards), byKey(files.cards)];
  const objects = byKey(draft.forecast?.objects ?? comparedObjects(files, liveCards));
  if (objects.size === 0) return live;
  const users = files.lines.flatMap(({ role, from, to }) => (role === 'needs' && objects.has(to) ? [from] : []));
  const comparison = { live, files, liveCards, fileCards, objects, affected: new Set([...objects.keys(), ...users]) };
  const lines = linesOf(comparison);
  const problems = plannedProblems(comparison, lines);
  const cards = cardsOf(comparison, lines, problems);
  const drawn = new Set(cards.filter(({ presence }) => presence === 'planned').map(({ namespace }) => namespace));
  const names = new Set(cards.map(({ namespace }) => namespace));
  // A namespace in which the files plan something stays in sight.
  const namespaces = new Map([
    ...files.namespaces.filter(({ name }) => names.has(name)).map((each) => [each.name, each] as const),
    ...live.namespaces.map((each) => [each.name, each] as const),
    ...files.namespaces
      .filter(({ name, isSystem }) => drawn.has(name) && !isSystem)
      .map((each) => [each.name, each] as const),
  ]);
  return {
    source: 'cluster',
    cards: sorted(cards),
    lines: sorted(lines),
    problems: [...live.problems, ...problems],
    namespaces: [...namespaces.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/** Without a forecast, any object of the files may change. */
function comparedObjects(files: Diagram, liveCards: Comparison['liveCards']): readonly DraftObject[] {
  const cards = files.cards
    .filter(({ presence }) => presence === 'planned')
    .map((card): DraftObject => {
      const live = liveCards.get(card.key);
      return { key: card.key, isNew: live?.presence !== 'exists', scaling: live && scalingBetween(live, card) };
    });
  const others = [
    ...files.cards.flatMap(({ tags }) => tags.map(({ key }) => key)),
    ...files.problems.map(({ object }) => object),
  ];
  return [...others.map((key) => ({ key, isNew: false })), ...cards];
}

function linesOf({ live, files, objects, affected, fileCards }: Comparison): readonly Line[] {
  const [liveLines, fileLines] = [byKey(live.lines), byKey(files.lines)];
  const isTouched = ({ from, to }: Line): boolean => affected.has(from) || objects.has(to);
  const isLost = (line: Line): boolean => {
    const planned = fileLines.get(line.key);
    if (planned !== undefined) return planned.isGuess === true && line.isGuess !== true && isTouched(line);
    // Files know nothing of the requests that were seen, or of the objects that a controller has made.
    if (line.evidence === 'seen' || line.role === 'owns') return false;
    const followsTarget = line.role === 'selects' || line.role === 'enters';
    if (followsTarget && objects.has(line.to) && fileCards.has(line.to)) return true;
    return affected.has(line.from) && fileCards.has(line.from);
  };
  return [
    ...live.lines.map((line): Line => (isLost(line) ? { ...line, draft: 'removed' } : line)),
    ...files.lines
      .filter((line) => isTouched(line) && !liveLines.has(line.key))
      .map((line): Line => ({ ...line, draft: 'added' })),
  ];
}

/** The mistakes that the changed objects bring. One that the cluster already has keeps its solid cross. */
function plannedProblems(
  { live, files, objects, affected, fileCards }: Comparison,
  lines: readonly Line[],
): readonly Problem[] {
  const drawn = byKey(lines);
  const fieldOf = ({ object, path }: Problem): string => JSON.stringify([object, path]);
  const known = new Set(live.problems.flatMap((problem) => [problem.key, fieldOf(problem)]));
  const isChanged = (key = ''): boolean =>
    affected.has(key) || (fileCards.get(key)?.tags.some((tag) => objects.has(tag.key)) ?? false);
  return files.problems.flatMap((problem): readonly Problem[] => {
    const line = drawn.get(problem.line ?? '');
    const isOfDraft = [problem.object, problem.card, line?.from, line?.to].some(isChanged);
    if (!isOfDraft || known.has(problem.key) || known.has(fieldOf(problem))) return [];
    // A selector that resembles no label has no line in the files, but it cuts the one that the cluster has.
    const cut = lines.find(
      ({ from, role, draft }) => draft === 'removed' && role === 'selects' && from === problem.card,
    );
    return [{ ...problem, line: (line ?? cut)?.key, isPlanned: true, isUncounted: true }];
  });
}

function cardsOf(comparison: Comparison, lines: readonly Line[], problems: readonly Problem[]): readonly Card[] {
  const { live, files, liveCards, fileCards, objects } = comparison;
  const needed = new Set([
    ...lines.flatMap(({ from, to, draft }) => (draft === 'added' ? [from, to] : [])),
    ...problems.map(({ card }) => card),
  ]);
  const isChanged = (key: string): boolean => objects.has(key);
  const newCard = (card: Card): Card => {
    const isNew = card.key === OUTSIDE || objects.get(card.key)?.isNew === true;
    // The cluster has this object, but had no reason to draw it.
    const presence = card.presence === 'planned' && !isNew ? 'exists' : card.presence;
    return { ...card, presence, tags: draftTags([], card.tags, isChanged) };
  };
  const kept = live.cards.map((card): Card => {
    const [planned, object] = [fileCards.get(card.key), objects.get(card.key)];
    if (planned?.presence === 'planned' && object?.isNew === true && card.presence !== 'exists')
      return newCard(planned);
    const tags = draftTags(card.tags, planned?.tags ?? [], isChanged);
    const tagged = tags === card.tags ? card : { ...card, tags };
    return planned?.presence === 'planned' && object ? changedCard(tagged, planned, object.scaling) : tagged;
  });
  const added = files.cards.filter(({ key }) => !liveCards.has(key) && (needed.has(key) || objects.get(key)?.isNew));
  return [...kept, ...added.map(newCard)];
}

function byKey<Item extends { readonly key: string }>(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [item.key, item]));
}

/** The order of the cluster's diagram, so that Apply moves nothing. */
function sorted<Item extends { readonly key: string }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => (a.key < b.key ? -1 : 1));
}
