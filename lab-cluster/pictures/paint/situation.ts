// Reads a scene once, and says what is broken, faded and filtered out. It paints nothing.
import type { Card, CardKey, Line, Problem } from '../diagram-types.ts';
import { BoxIndex } from '../layout/boxes.ts';
import { listsBy } from '../layout/lists.ts';
import type { Layout, PlacedCard } from '../layout-types.ts';
import { isCall } from '../line-key.ts';
import { matchesFilter } from './filter.ts';
import { boxesAlong } from './geometry.ts';
import type { Hue } from './inks.ts';
import { createMemory } from './memory.ts';
import type { Scene } from './scene.ts';

export interface Situation extends Scene {
  readonly cards: ReadonlyMap<CardKey, Card>;
  readonly placed: ReadonlyMap<CardKey, PlacedCard>;
  readonly lines: ReadonlyMap<string, Line>;
  readonly linesFrom: ReadonlyMap<CardKey, readonly Line[]>;
  readonly linesTo: ReadonlyMap<CardKey, readonly Line[]>;
  /** The current one comes first. A drill has none. */
  readonly problems: readonly Problem[];
  readonly problemsOnLine: ReadonlyMap<string | undefined, readonly Problem[]>;
  /** The problems of each card and tag that has a red outline. A planned problem gives none. */
  readonly problemsOf: ReadonlyMap<string | undefined, readonly Problem[]>;
  /**
   * The lines that lead to the current problem, or else the calls of the selected card. Other calls fade, if there are
   * such lines.
   */
  readonly related: ReadonlySet<string> | undefined;
  readonly filteredOut: ReadonlySet<CardKey>;
  /** The keys of the cards and lines of the layout, by their place. */
  readonly occupied: BoxIndex<string>;
}

const remembered = createMemory<BoxIndex<string>>();

export function situationOf(scene: Scene): Situation {
  const { diagram, layout, currentProblem } = scene;
  const cards = new Map(diagram.cards.map((card) => [card.key, card]));
  const lines = new Map(diagram.lines.map((line) => [line.key, line]));
  const linesTo = listsBy(diagram.lines, (line) => line.to);
  const all = diagram.problems;
  const current = all.find(({ key }) => key === currentProblem);
  const problems = current === undefined ? all : [current, ...all.filter((problem) => problem !== current)];
  return {
    ...scene,
    occupied: remembered(layout, [], () => indexOf(layout)),
    cards,
    placed: new Map(layout.cards.map((card) => [card.key, card])),
    lines,
    linesFrom: listsBy(diagram.lines, (line) => line.from),
    linesTo,
    problems,
    problemsOnLine: listsBy(problems, (problem) => problem.line),
    problemsOf: listsBy(
      problems.filter(({ isPlanned }) => !isPlanned),
      (problem) => blamed(problem, lines.get(problem.line ?? ''), cards),
    ),
    related: current ? linesLeadingTo(current, lines, linesTo) : callsOf(scene.selected ?? '', diagram.lines),
    filteredOut: new Set(
      diagram.cards.filter((card) => !matchesFilter(card, scene.filter ?? '')).map((card) => card.key),
    ),
  };
}

/**
 * The problem of a workload whose pods only lack a node or a volume is `waiting`. A broken link is always `failing`.
 */
export function problemState({ cards }: Situation, { line, card }: Problem): 'waiting' | 'failing' {
  return line === undefined && cards.get(card ?? '')?.workload?.trouble === 'waiting' ? 'waiting' : 'failing';
}

export function hueOf(card: Card | undefined): Hue {
  return card?.look?.colour ?? 0;
}

function indexOf({ cards, lines }: Layout): BoxIndex<string> {
  const index = new BoxIndex<string>();
  for (const card of cards) index.add(card, card.key);
  for (const { key, points } of lines) for (const box of boxesAlong(points, 1)) index.add(box, key);
  return index;
}

/** A line leads to what is missing or lacks a key. Otherwise the object with the faulty field is at fault. */
function blamed(problem: Problem, line: Line | undefined, cards: ReadonlyMap<CardKey, Card>): string | undefined {
  if (line === undefined) return problem.card ?? problem.object;
  if (line.role === 'needs' || cards.get(line.to)?.presence === 'missing') return line.to;
  return cards.get(problem.object)?.role === 'workload' ? undefined : problem.object;
}

/** The calls that a card makes, and those that reach it directly or through its Services. */
function callsOf(card: CardKey, lines: readonly Line[]): ReadonlySet<string> | undefined {
  const ends = new Set([
    card,
    ...lines.filter(({ role, to }) => role === 'selects' && to === card).map(({ from }) => from),
  ]);
  const calls = lines.filter((line) => isCall(line) && (line.from === card || ends.has(line.to)));
  return calls.length > 0 ? new Set(calls.map(({ key }) => key)) : undefined;
}

function linesLeadingTo(
  problem: Problem,
  lines: Situation['lines'],
  linesTo: Situation['linesTo'],
): ReadonlySet<string> | undefined {
  const broken = lines.get(problem.line ?? '');
  const start = broken?.from ?? problem.card;
  if (start === undefined) return undefined;
  const related = new Set(broken ? [broken.key] : []);
  const reached = new Set([start]);
  for (const card of reached) {
    for (const line of linesTo.get(card) ?? []) {
      related.add(line.key);
      reached.add(line.from);
    }
  }
  return [...related].some((key) => isCall(lines.get(key) as Line)) ? related : undefined;
}
