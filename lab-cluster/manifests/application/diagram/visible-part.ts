// Chooses the cards and lines that a diagram shows. A preview has only those that concern the files.
import type { Card, CardKey, Diagram, Line, Problem } from '../../../pictures/diagram-types.ts';
import { OUTSIDE } from '../../../pictures/line-key.ts';
import { arePoliciesIgnored } from '../hazards/network/ignored-policy.ts';
import { grouped } from '../surroundings.ts';
import { isData } from './data-cards.ts';
import { isStored, type Sketch } from './sketch.ts';

export function visiblePart(sketch: Sketch, problems: readonly Problem[]): Pick<Diagram, 'cards' | 'lines'> {
  let cards = [...sketch.cards.values()];
  let lines = [...sketch.lines.values()].map(
    (line): Line => (sketch.guesses.has(line.key) ? { ...line, isGuess: true } : line),
  );
  if (sketch.application.around.scope === 'files') {
    const kept = concerned(cards, lines, problems, (key) => isWritten(sketch, key));
    cards = cards.filter(({ key }) => kept.has(key));
  }
  if (arePoliciesIgnored(sketch.application.around)) cards = cards.map(withIgnoredPolicy);
  // An object that has no card, such as an autoscaler without its target, gets one while it has a problem.
  for (const key of new Set(
    problems.flatMap(({ card }) => (card === undefined || sketch.cards.has(card) ? [] : [card])),
  )) {
    const object = sketch.objects.get(key);
    if (object !== undefined)
      cards.push({ ...sketch.cardFor(object, isData(object.kind) ? 'data' : 'custom'), isForProblem: true });
  }
  const keys = new Set(cards.map(({ key }) => key));
  lines = lines.filter(({ from, to }) => keys.has(from) && keys.has(to));
  const isEntered = lines.some(({ from }) => from === OUTSIDE);
  // The order of objects differs between files and a cluster, and the layout must not.
  return { cards: cards.filter(({ key }) => key !== OUTSIDE || isEntered).sort(byKey), lines: lines.sort(byKey) };
}

function withIgnoredPolicy(card: Card): Card {
  return {
    ...card,
    tags: card.tags.map((tag) => (tag.role === 'policy' ? { ...tag, text: 'not enforced', intended: tag.text } : tag)),
  };
}

function byKey(a: Card | Line, b: Card | Line): number {
  return a.key < b.key ? -1 : 1;
}

function isWritten({ objects }: Sketch, key: string): boolean {
  const object = objects.get(key);
  return object !== undefined && !isStored(object);
}

/** The planned cards and those with a planned tag, with all that they lead to and all that leads to them. */
function concerned(
  cards: readonly Card[],
  lines: readonly Line[],
  problems: readonly Problem[],
  isPlanned: (tag: string) => boolean,
): ReadonlySet<CardKey> {
  const planned = cards.flatMap(({ key, presence, tags }) =>
    presence === 'planned' || tags.some((tag) => isPlanned(tag.key)) ? [key] : [],
  );
  const starts = [...planned, ...problems.flatMap(({ card }) => card ?? [])];
  const reach = (near: 'from' | 'to', far: 'from' | 'to'): ReadonlySet<CardKey> => {
    const next = grouped(lines, (line) => [line[near]]);
    const reached = new Set(starts);
    for (const key of reached) for (const line of next.get(key) ?? []) reached.add(line[far]);
    return reached;
  };
  return new Set([...reach('from', 'to'), ...reach('to', 'from')]);
}
