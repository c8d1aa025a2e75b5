// Tests what a reader can tell from the picture in the panel of a laptop: kinds, images, whole names, and who calls
// whom.
import { expect, test } from 'vitest';
import type { Card, Diagram } from '../diagram-types.ts';
import { audit as auditLayout } from '../layout/audit.ts';
import { layOut } from '../layout/lay-out.ts';
import { BOUTIQUE, diagramFor, keyOf, wishFor } from '../layout/testing.ts';
import { tableMeasure } from '../table-measure.ts';
import { audit } from './audit.ts';
import { shownLines } from './lines.ts';
import { paint } from './paint.ts';
import type { Scene } from './scene.ts';
import { situationOf } from './situation.ts';
import { KEYS, podOf, shop, workloadOf } from './testing.ts';

function sceneOf(diagram: Diagram, width: number, height: number): Scene {
  return { diagram, layout: layOut(diagram, wishFor(width, height)), measure: tableMeasure };
}

function textsOf(scene: Scene): readonly string[] {
  const { diagram, layout } = scene;
  const parts = paint(scene);
  expect([...audit(parts), ...auditLayout(diagram, layout).faults]).toEqual([]);
  return parts.flatMap(({ texts }) => texts.map(({ text }) => text.replaceAll('\u2002', ' ')));
}

function website(...images: readonly string[]): Diagram {
  const diagram = diagramFor(['outside > :web']);
  const { workload } = workloadOf('web', 1, [podOf('web-0'), podOf('web-1')]);
  const filled = (card: Card): Card =>
    card.role === 'service'
      ? { ...card, serviceType: 'LoadBalancer' }
      : card.workload
        ? { ...card, workload, images }
        : card;
  return { ...diagram, cards: diagram.cards.map(filled) };
}

test.each([510, 1000])('a small application names its kinds and its image in a width of %i', (width) => {
  expect(textsOf(sceneOf(website('nginx:1.27'), width, 472))).toEqual(
    expect.arrayContaining([
      'Service web',
      'LoadBalancer',
      'Deployment',
      'image nginx:1.27',
      'Pod web-0',
      '2/2 pods ready',
    ]),
  );
});

test('a low panel still names the kinds and the image', () => {
  expect(textsOf(sceneOf(website('nginx:1.27'), 500, 240))).toEqual(
    expect.arrayContaining(['Service web', 'LoadBalancer :8080', 'Deployment · nginx:1.27']),
  );
});

test('a long image loses its registry and digest, and further images are counted', () => {
  expect(textsOf(sceneOf(website('example.com:5000/team/shop:2@sha256:abcd', 'envoy'), 510, 472))).toContain(
    'image shop:2 +1',
  );
});

test.each([452, 520])('twelve workloads fit 510 × %i with their whole names and kinds', (height) => {
  const scene = sceneOf(diagramFor(BOUTIQUE), 510, height);
  const texts = textsOf(scene);
  expect([scene.layout.width, scene.layout.height]).toEqual([510, height]);
  expect(texts).toEqual(
    expect.arrayContaining(scene.diagram.cards.flatMap(({ name, workload }) => (workload ? [name] : []))),
  );
  expect(texts.filter((text) => text.startsWith('Deployment'))).toHaveLength(12);
});

test('selecting a workload fades all calls but those from it and to it', () => {
  const scene = { ...sceneOf(diagramFor(['a > :b > :c', 'a > :c']), 1000, 500), selected: keyOf('b') };
  const faded = shownLines(situationOf(scene)).filter(({ isFaded }) => isFaded);
  expect(faded.map(({ line }) => [line.from, line.to])).toEqual([[keyOf('a'), keyOf('services/c')]]);
});

test('a failing workload loses its tint', () => {
  const isTinted = (card: string) =>
    paint(shop).some(({ object, markup }) => object === card && markup.includes('kf-face'));
  expect([isTinted(KEYS.web), isTinted(KEYS.mailer)]).toEqual([true, false]);
});

test('with a wide font, a low panel cuts names and keeps all cards in view', () => {
  const layout = layOut(diagramFor(BOUTIQUE), {
    ...wishFor(510, 240),
    measure: (...text) => 1.14 * tableMeasure(...text),
  });
  expect([layout.width, layout.height]).toEqual([510, 240]);
});

test.each([
  [505, 205],
  [510, 300],
  [510, 452],
  [700, 300],
  [1000, 500],
])('each Service of a small application has its name in %i × %i', (width, height) => {
  for (const chains of [
    ['outside > :frontend > :backend > :postgres'],
    ['outside > :vote > :redis', 'outside > :result > :db', 'worker > :redis', 'worker > :db'],
  ]) {
    const scene = sceneOf(diagramFor(chains), width, height);
    const parts = paint(scene);
    const isNamed = ({ key, name }: Card) =>
      parts.some((part) => part.key.endsWith(` ${key}`) && part.texts.some(({ text }) => text.includes(name)));
    expect(
      scene.diagram.cards.filter((card) => card.role === 'service' && !isNamed(card)).map(({ name }) => name),
    ).toEqual([]);
  }
});

test.each([300, 452])(
  'small pills with long names are named beside the marks of assumed workloads in 505 × %i',
  (height) => {
    const plain = diagramFor([
      'outside > ingresses/door > :bookshop-frontend',
      'ingresses/door > :bookshop-backend > :bookshop-database',
      'outside > :bookshop-backend',
      'migration > :bookshop-database',
    ]);
    const scene = sceneOf(
      { ...plain, cards: plain.cards.map((card) => ({ ...card, assumed: ['The image is unknown.'] })) },
      505,
      height,
    );
    const names = scene.layout.cards.filter(({ form }) => form === 'small-pill').map(({ key }) => `name ${key}`);
    const parts = paint(scene);
    expect(names).not.toEqual([]);
    expect(names.filter((name) => !parts.some(({ key }) => key === name))).toEqual([]);
    expect(audit(parts)).toEqual([]);
  },
);
