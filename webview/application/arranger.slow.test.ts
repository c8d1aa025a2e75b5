// Tests when cards keep their places, and the rows of the Application tab.
import { expect, onTestFinished, test, vi } from 'vitest';
import { previewOf, runningDiagramOf } from '../../lab-cluster/manifests/application/diagram/testing.ts';
import { manifest } from '../../lab-cluster/manifests/application/links/testing.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { BOUTIQUE, diagramFor } from '../../lab-cluster/pictures/layout/testing.ts';
import type { LayoutWish } from '../../lab-cluster/pictures/layout-types.ts';
import { tableMeasure } from '../../lab-cluster/pictures/table-measure.ts';
import { shop, shopYaml } from '../testing/shop.ts';
import { Arranger } from './arranger.ts';

const wish: LayoutWish = { width: 1000, height: 600, level: 'fit', folded: [], measure: tableMeasure };
const live = { isPast: false };

test('a visit to the past leaves the live layout as it was', () => {
  const arranger = new Arranger();
  const before = arranger.arrange(shop, wish, live);
  arranger.arrange({ ...shop, cards: [], lines: [] }, wish, { isPast: true });
  expect(arranger.arrange(shop, wish, live)).toBe(before);
});

test('a picture that began small above a terminal is arranged anew when the terminal closes', () => {
  const [arranger, boutique] = [new Arranger(), diagramFor(BOUTIQUE)];
  expect(arranger.arrange(boutique, { ...wish, width: 504, height: 190 }, live).layout.scale).toBeLessThan(1);
  expect(arranger.arrange(boutique, { ...wish, width: 504, height: 464 }, live).layout).toMatchObject({
    scale: 1,
    width: 504,
  });
});

test('only a level, the focus and Fit give a fresh layout, and not news or another size', () => {
  const arranger = new Arranger();
  const parts: Partial<LayoutWish>[] = [
    {},
    {},
    { width: 990 },
    { level: 'names' },
    { level: 'names', focus: 'deployments/shop/web' },
    {},
  ];
  const versions = parts.map((part) => arranger.arrange({ ...shop }, { ...wish, ...part }, live).version);
  arranger.forget();
  expect([...versions, arranger.arrange(shop, wish, live).version]).toEqual([1, 1, 1, 2, 3, 4, 5]);
});

test.each([20, 400])('no card is cut off when the picture gets narrower in steps of %i px', (step) => {
  const arranger = new Arranger();
  for (let width = 1000; width >= 600; width -= step) {
    const { cards, scale } = arranger.arrange(shop, { ...wish, width }, live).layout;
    expect(Math.max(...cards.map((card) => (card.x + card.width) * scale))).toBeLessThanOrEqual(width + 1);
  }
});

test('no card is cut off when the picture gets lower, and the detail returns with the height', () => {
  const arranger = new Arranger();
  const at = (height: number) => arranger.arrange(shop, { ...wish, width: 510, height }, live).layout;
  const before = at(500);
  const { cards, scale } = at(200);
  expect(Math.max(...cards.map((card) => (card.y + card.height) * scale))).toBeLessThanOrEqual(201);
  expect(at(500).cards).toEqual(before.cards);
});

test('the cards that only problems bring move no other card', () => {
  const spec = 'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: gone}}';
  const autoscalers = ['a', 'b', 'c'].map((name) => manifest('HorizontalPodAutoscaler', `shop/${name}`, spec));
  const broken = runningDiagramOf([shopYaml(), ...autoscalers].join('\n---\n'));
  const arranger = new Arranger();
  const before = arranger.arrange(shop, wish, live).layout.cards;
  const after = arranger.arrange(broken, wish, live).layout.cards;
  expect(after).toHaveLength(before.length + 3);
  expect(after).toEqual(expect.arrayContaining([...before]));
});

test('a card that the user adds to a full picture is in view', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const small = { ...wish, width: 496, height: 210 };
  const outOfView = ['mailer', 'web'].flatMap((last) => {
    const arranger = new Arranger();
    const cards = shop.cards.filter(({ name }) => name !== last);
    arranger.arrange(
      { ...shop, cards, lines: shop.lines.filter(({ from }) => cards.some(({ key }) => key === from)) },
      small,
      live,
    );
    vi.advanceTimersByTime(10_000);
    const { cards: placed, scale } = arranger.arrange(shop, small, live).layout;
    return placed.filter(({ x, y, width, height }) => (x + width) * scale > 497 || (y + height) * scale > 211);
  });
  expect(outOfView).toEqual([]);
});

test('a Job that the user adds to a full picture is in view', () => {
  const small = { ...wish, width: 496, height: 210 };
  const job = (name: string) =>
    `{apiVersion: batch/v1, kind: Job, metadata: {name: ${name}}, spec: {parallelism: 2, template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}`;
  const jobs = (...names: string[]): Diagram => {
    const diagram = previewOf(names.map(job).join('\n---\n'));
    return { ...diagram, cards: diagram.cards.map((card) => ({ ...card, presence: 'exists' })) };
  };
  const arranger = new Arranger();
  arranger.arrange(jobs('hello'), small, live);
  const { cards, scale } = arranger.arrange(jobs('hello', 'invoices', 'import'), small, live).layout;
  expect(cards.map(({ x, y, width, height }) => (x + width) * scale <= 497 && (y + height) * scale <= 211)).toEqual([
    true,
    true,
    true,
  ]);
});

test.each([
  ['at once are arranged together', 3999, 2],
  ['later take a free place', 4000, 1],
])('objects that arrive %s', (_, pauseMs, version) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const arranger = new Arranger();
  arranger.arrange({ ...shop, cards: shop.cards.filter(({ name }) => name !== 'mailer') }, wish, live);
  vi.advanceTimersByTime(pauseMs);
  expect(arranger.arrange(shop, wish, live).version).toBe(version);
});
