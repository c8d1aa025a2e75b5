// Tests which parts of a large picture get their markup.
import { expect, test } from 'vitest';
import type { Part } from '../../lab-cluster/pictures/paint/scene.ts';
import { openBrowser } from '../testing/browser.ts';
import { sightOf } from './panning.ts';
import { PartLayer } from './part-layer.ts';

const parts = Array.from({ length: 300 }, (_, row): Part => {
  const box = { x: 0, y: 200 * row, width: 100, height: 50 };
  return {
    key: `${row}`,
    role: 'card',
    markup: `<text>${row}</text>`,
    box,
    label: `Card ${row}`,
    targets: [],
    texts: [],
    solids: [],
  };
});

test('a large picture draws only the parts in sight, and the keyboard reaches all', () => {
  openBrowser();
  const layer = new PartLayer();
  const root = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const drawnAt = (y: number) => {
    layer.draw(root, parts, '', sightOf({ x: 0, y }, { width: 400, height: 300 }, 1));
    return [...root.querySelectorAll('text')].map(({ textContent }) => textContent);
  };
  expect([drawnAt(0), drawnAt(10_000)]).toEqual([
    ['0', '1', '2'],
    ['50', '51', '52'],
  ]);
  expect([layer.stops.length, layer.groupOf('299')?.getAttribute('aria-label')]).toEqual([300, 'Card 299']);
});
