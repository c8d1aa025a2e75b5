// Paints random applications with problems and traffic in several sizes, and audits each picture.
import { expect, test } from 'vitest';
import { layOut } from '../layout/lay-out.ts';
import { ROOMS } from '../layout/testing.ts';
import { audit } from './audit.ts';
import { paint } from './paint.ts';
import type { Scene } from './scene.ts';
import { busyDiagram } from './testing.ts';

test.each([
  ['names', ROOMS[0]],
  ['pods', ROOMS[1]],
  ['labels', ROOMS[3]],
] as const)('nothing covers a text at the level %s', (level, room) => {
  const wish = { ...room, level };
  for (let seed = room.width; seed < room.width + 4; seed++) {
    const { diagram, traffic } = busyDiagram(seed, 2 + (seed % 4) * 2);
    const currentProblem = diagram.problems[0]?.key;
    const parts = paint({ diagram, traffic, layout: layOut(diagram, wish), measure: wish.measure, currentProblem });
    expect({ seed, findings: audit(parts) }).toEqual({ seed, findings: [] });
  }
});

test('a picture is the same whatever was painted before', () => {
  const { diagram, traffic } = busyDiagram(7, 6);
  const [wish, other] = [ROOMS[3], busyDiagram(7, 6, 99).diagram];
  const layout = layOut(diagram, { ...wish, level: 'labels' });
  const pod = diagram.cards.flatMap((card) => card.workload?.pods ?? [])[0]?.key;
  const changes: readonly Partial<Scene>[] = [
    { traffic },
    { selected: pod },
    { filter: 'web' },
    { currentProblem: diagram.problems.at(-1)?.key },
    { diagram: { ...diagram, problems: other.problems } },
    { diagram: { ...diagram, cards: other.cards } },
    { diagram: { ...diagram, source: 'files' } },
  ];
  const usual = { diagram, layout, measure: wish.measure };
  const markupOf = (scene: Scene): string =>
    paint(scene)
      .map(({ markup }) => markup)
      .join('\n');
  for (const change of changes) {
    const before = markupOf(usual);
    const after = markupOf({ ...usual, ...change });
    expect(after).not.toBe(before);
    expect(after).toBe(markupOf({ ...usual, ...change, layout: JSON.parse(JSON.stringify(layout)) }));
  }
});
