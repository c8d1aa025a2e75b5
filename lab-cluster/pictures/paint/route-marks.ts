// Marks the way of one request in the Application picture: its lines, and a number on each card that it passed.
import type { Point } from '../layout-types.ts';
import type { Part, Scene } from './scene.ts';

const INK = 'var(--kl-traffic)';
const RADIUS = 9;

/** `cards` has the key of a card for each step, in the order of the way. */
export function routeMarks({ diagram, layout }: Scene, cards: readonly (string | undefined)[]): readonly Part[] {
  const way = ['outside', ...cards];
  const taken = new Set(
    diagram.lines
      .filter(({ from, to }) => way.some((key, at) => key === from && way[at + 1] === to))
      .map(({ key }) => key),
  );
  const pathOf = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;
  const lines = layout.lines
    .filter(({ key }) => taken.has(key))
    .map(
      ({ points }) =>
        `<path d="${pathOf(points)}" fill="none" stroke="${INK}" stroke-width="2.5" stroke-linejoin="round"/>`,
    );
  const numbers = cards.flatMap((key, index) => {
    const box = layout.cards.find((each) => each.key === key);
    if (box === undefined) return [];
    // On a small pill, the number would hide the icon.
    const lift = box.form === 'small-pill' ? RADIUS : 1;
    const [x, y] = [Math.max(RADIUS, box.x + 1), Math.max(RADIUS, box.y - lift)];
    return [
      `<circle cx="${x}" cy="${y}" r="${RADIUS}" fill="${INK}"/>`,
      `<text x="${x}" y="${y + 4}" text-anchor="middle" font-size="12" font-weight="700" fill="var(--kl-onRole)">${index + 1}</text>`,
    ];
  });
  const box = { x: 0, y: 0, width: layout.width, height: layout.height };
  const markup = `<g pointer-events="none">${[...lines, ...numbers].join('')}</g>`;
  return [{ key: 'route', role: 'decoration', markup, box, label: '', targets: [], texts: [], solids: [] }];
}
