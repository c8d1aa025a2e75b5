// Random applications have a clean layout, and a pod, a problem or a request moves no card.
import { expect, test } from 'vitest';
import { sliceOf } from '../../testing/slice.ts';
import type { Card, Diagram } from '../diagram-types.ts';
import { audit } from './audit.ts';
import { isFreshLayoutDue, layOut } from './lay-out.ts';
import { diagramFor, diceOf, randomDiagram, ROOMS } from './testing.ts';

/** More replicas, a new pod that calls, a newly seen call, and a missing ConfigMap. */
function disturbed(diagram: Diagram, seed: number): Diagram {
  const dice = diceOf(seed);
  const any = (role: Card['role']): string => {
    const cards = diagram.cards.filter((card) => card.role === role);
    return cards[dice(cards.length)]?.key ?? 'services/team-0/missing';
  };
  const news = diagramFor([
    `pods/team-0/client > ${any('service')}`,
    `${any('workload')} > ${any('service')}`,
    `${any('workload')} > configmaps/team-0/missing`,
  ]);
  const known = new Set([...diagram.cards, ...diagram.lines].map(({ key }) => key));
  const scaled = diagram.cards.map((card) =>
    card.workload ? { ...card, workload: { ...card.workload, room: 9, trouble: 'failing' as const } } : card,
  );
  const added = news.cards
    .filter(({ key }) => !known.has(key))
    .map((card): Card => (card.kind === 'Pod' ? card : { ...card, presence: 'missing' }));
  return {
    ...diagram,
    cards: [...scaled, ...added],
    lines: [...diagram.lines, ...news.lines.filter(({ key }) => !known.has(key))],
  };
}

const firstSeeds = sliceOf('layouts', [0, 250, 500, 750], 4);

test.each(firstSeeds)(
  '250 applications from seed %i are clean and keep their places',
  { timeout: 300_000 },
  (first) => {
    for (let seed = first; seed < first + 250; seed++) {
      // Most are small, because the time grows with the size.
      const diagram = randomDiagram(seed, 1 + (seed % 25 === 0 ? seed % 23 : seed % 5));
      const wish = ROOMS[seed % ROOMS.length] ?? ROOMS[0];
      const before = layOut(diagram, wish);
      const changed = disturbed(diagram, seed);
      const after = layOut(changed, wish, before);
      const places = new Map(after.cards.map((card) => [card.key, [card.x, card.y, card.width, card.height].join()]));
      expect({
        seed,
        faults: [...audit(diagram, before).faults, ...audit(changed, after).faults],
        moved: before.cards.filter((card) => places.get(card.key) !== [card.x, card.y, card.width, card.height].join()),
        zoom: [after.level, after.scale],
        isDue: isFreshLayoutDue(changed, wish, before),
      }).toEqual({ seed, faults: [], moved: [], zoom: [before.level, before.scale], isDue: false });
    }
  },
);
