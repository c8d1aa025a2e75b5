// The arrangement of known applications, and what stays in place when they change.
import { describe, expect, test } from 'vitest';
import type { Diagram } from '../diagram-types.ts';
import type { Layout, PlacedCard } from '../layout-types.ts';
import { lineKey } from '../line-key.ts';
import { audit } from './audit.ts';
import { bottomOf, centreOf, rightOf } from './boxes.ts';
import { isFreshLayoutDue, layOut } from './lay-out.ts';
import { BOUTIQUE, diagramFor, keyOf, ROOMS, wishFor } from './testing.ts';

const [SMALL, , WIDE, LARGE] = ROOMS;
const SHOP = ['outside > ingresses/shop > :web > :db', 'web > configmaps/web', 'reports > :db'];

function at(layout: Layout, short: string): PlacedCard {
  const card = layout.cards.find(({ key }) => key === keyOf(short));
  if (!card) throw new Error(`${short} has no place`);
  return card;
}

const keysOf = (layout: Layout): string[] => layout.cards.map(({ key }) => key).sort();
const sizeOf = ({ width, height, scale }: Layout): number[] => [Math.round(width * scale), Math.round(height * scale)];

describe('a fresh layout', () => {
  test('fits the boutique into a small panel at the level Names', () => {
    const layout = layOut(diagramFor(BOUTIQUE), SMALL);
    expect([layout.level, ...sizeOf(layout)]).toEqual(['names', 530, 240]);
    expect(audit(diagramFor(BOUTIQUE), layout).faults).toEqual([]);
    const stack = ['outside', 'services/frontend-external', 'frontend', 'services/frontend', 'loadgenerator'].map(
      (each) => at(layout, each),
    );
    expect(new Set(stack.map((card) => centreOf(card).x)).size).toBe(1);
    expect(stack.toSorted((a, b) => a.y - b.y)).toEqual(stack);
    expect(at(layout, 'redis-cart').y - bottomOf(at(layout, 'cartservice'))).toBe(5);
  });

  test('picks the most detailed level that fits', () => {
    const levels = [wishFor(530, 240), wishFor(1000, 540), wishFor(2400, 1400)].map(
      (wish) => layOut(diagramFor(BOUTIQUE), wish).level,
    );
    expect(levels).toEqual(['names', 'pods', 'labels']);
  });

  test('draws the boutique smaller above a terminal, unless the user has chosen the level', () => {
    const wish = wishFor(504, 190);
    const layout = layOut(diagramFor(BOUTIQUE), wish);
    expect([layout.scale < 1, layout.width * layout.scale <= 504, layout.height * layout.scale <= 190]).toEqual([
      true,
      true,
      true,
    ]);
    expect(audit(diagramFor(BOUTIQUE), layout).faults).toEqual([]);
    expect(layOut(diagramFor(BOUTIQUE), { ...wish, level: 'names' }).scale).toBe(1);
  });

  test('enlarges a small application to 150 % at most', () => {
    expect(layOut(diagramFor([':web']), LARGE).scale).toBe(1.5);
  });

  test('keeps a chosen level that does not fit, and pans', () => {
    const layout = layOut(diagramFor(BOUTIQUE), { ...SMALL, level: 'labels' });
    expect([layout.level, layout.scale, layout.width > SMALL.width]).toEqual(['labels', 1, true]);
  });

  test('draws a chain of calls as one straight row, with data below', () => {
    const layout = layOut(diagramFor(SHOP), { ...WIDE, level: 'pods' });
    const row = ['ingresses/shop', 'services/web', 'web', 'services/db', 'db'].map((each) => at(layout, each));
    expect(new Set(row.map((card) => centreOf(card).y)).size).toBe(1);
    expect(row.toSorted((a, b) => a.x - b.x)).toEqual(row);
    expect([at(layout, 'configmaps/web').x, at(layout, 'configmaps/web').y]).toEqual([
      at(layout, 'web').x,
      bottomOf(at(layout, 'web')) + 30,
    ]);
    expect(audit(diagramFor(SHOP), layout)).toEqual({ faults: [], crossings: 0, joins: 0 });
  });

  test('packs unconnected workloads into a grid', () => {
    const layout = layOut(diagramFor(Array.from({ length: 18 }, (_, index) => `worker-${index}`)), SMALL);
    expect(sizeOf(layout)).toEqual([530, 240]);
  });

  test('does not depend on the order of the diagram', () => {
    const diagram = diagramFor(BOUTIQUE);
    expect(layOut({ ...diagram, cards: diagram.cards.toReversed(), lines: diagram.lines.toReversed() }, WIDE)).toEqual(
      layOut(diagram, WIDE),
    );
  });

  test('leaves one gap at each crossing', () => {
    const layout = layOut(diagramFor(BOUTIQUE), WIDE);
    const gaps = new Set(layout.lines.flatMap((line) => line.gaps.map(({ x, y }) => `${x} ${y}`)));
    expect(gaps.size).toBe(audit(diagramFor(BOUTIQUE), layout).crossings);
    expect(gaps.size).toBeGreaterThan(0);
    expect(gaps.size).toBeLessThanOrEqual(5);
  });

  test('frames several namespaces, and ends a line at a folded one', () => {
    const diagram = diagramFor(['deployments/a/web > services/b/db > deployments/b/db', 'deployments/c/alone']);
    const framesOf = (folded: string[]) =>
      layOut(diagram, { ...WIDE, folded }).frames.map((frame) => `${frame.namespace} ${frame.isFolded}`);
    expect(framesOf([]).sort()).toEqual(['a false', 'b false', 'c false']);
    expect(framesOf(['b', 'c'])).toEqual(['b true']);
    const { lines, frames } = layOut(diagram, { ...WIDE, folded: ['b', 'c'] });
    expect(lines.map((line) => line.points.at(-1)?.x)).toEqual([frames[0]?.x]);
  });

  test('keeps only the callers and targets of the focus', () => {
    const layout = layOut(diagramFor(BOUTIQUE), { ...WIDE, focus: keyOf('recommendationservice') });
    const names = ['frontend', 'productcatalogservice', 'recommendationservice'];
    expect(keysOf(layout)).toEqual([...names, ...names.slice(1).map((name) => `services/${name}`)].map(keyOf));
    const betweenOthers = lineKey(keyOf('frontend'), keyOf('services/productcatalogservice'));
    expect(layOut(diagramFor(BOUTIQUE), WIDE).lines.map(({ key }) => key)).toContain(betweenOthers);
    expect(layout.lines.map(({ key }) => key)).not.toContain(betweenOthers);
  });

  test('counts the users of common data, and makes its lines quiet', () => {
    const layout = layOut(
      diagramFor([...'abcdef'.split('').map((name) => `${name} > configmaps/all`), 'a > configmaps/own']),
      WIDE,
    );
    expect([at(layout, 'configmaps/all').users, at(layout, 'configmaps/own').users]).toEqual([6, undefined]);
    expect(layout.lines.filter((line) => !line.isQuiet).map(({ key }) => key)).toEqual([
      lineKey(keyOf('a'), keyOf('configmaps/own')),
    ]);
  });

  test.each([
    ['no cards', []],
    ['a cycle', ['a > :b > :c > :a']],
    ['a call to its own Service', [':a > services/a']],
    ['one Service for three workloads', ['a > :b', 'services/b > c', 'services/b > d']],
    ['four Services for one workload', [':a', 'services/b > a', 'services/c > a', 'services/d > a']],
    ['twelve callers of one Service', Array.from({ length: 12 }, (_, index) => `caller-${index} > :db`)],
    [
      'thirty ConfigMaps of one workload',
      Array.from({ length: 30 }, (_, index) => `grafana > configmaps/dashboard-${index}`),
    ],
  ])('has no fault with %s', (_, chains) => {
    const diagram = diagramFor(chains);
    for (const wish of [SMALL, LARGE, wishFor(0, Number.NaN)])
      expect(audit(diagram, layOut(diagram, wish)).faults).toEqual([]);
  });
});

describe('a layout after another', () => {
  const before = layOut(diagramFor(SHOP), WIDE);
  const after = (diagram: Diagram): Layout => layOut(diagram, WIDE, before);

  test('is the same object if only replicas change', () => {
    const diagram = diagramFor(SHOP);
    const cards = diagram.cards.map((card) =>
      card.workload ? { ...card, workload: { ...card.workload, room: 9 } } : card,
    );
    expect(after({ ...diagram, cards })).toBe(before);
  });

  test('gives a removed card its place back', () => {
    const without = after(diagramFor(SHOP.slice(0, 2)));
    expect(without.cards).toEqual(before.cards.filter(({ key }) => key !== keyOf('reports')));
    expect(layOut(diagramFor(SHOP), WIDE, without).cards).toEqual(before.cards);
  });

  test('puts a new Service directly before its workload', () => {
    const layout = after(diagramFor([...SHOP, ':reports']));
    const [service, workload] = [at(layout, 'services/reports'), at(layout, 'reports')];
    expect(layout.cards).toEqual(expect.arrayContaining([...before.cards]));
    expect(layout.lines.find(({ key }) => key === lineKey(service.key, workload.key))?.points).toEqual([
      { x: rightOf(service), y: centreOf(service).y },
      { x: workload.x, y: centreOf(service).y },
    ]);
  });

  test('keeps room for the client and the Service of a lone workload', () => {
    const steps = [['web'], ['web', 'pods/client'], ['pods/client > :web']].map(diagramFor);
    const layout =
      steps.reduce<Layout | undefined>((last, diagram) => layOut(diagram, SMALL, last), undefined) ?? before;
    expect(layout.cards.map(({ key }) => key)).toEqual(['pods/client', 'services/web', 'web'].map(keyOf));
    expect(layout.lines.map((line) => line.points.length)).toEqual([2, 2]);
  });

  test('changes only gaps when the panel is resized', () => {
    const resized = layOut(diagramFor(SHOP), SMALL, before);
    const sizes = (layout: Layout) => layout.cards.map(({ key, form, width, height }) => [key, form, width, height]);
    expect([resized.level, sizes(resized)]).toEqual([before.level, sizes(before)]);
    expect(layOut(diagramFor(SHOP), WIDE, resized).cards).toEqual(before.cards);
  });

  test('is due afresh for many new objects or a second namespace, but not for pods or a removal', () => {
    const isDue = (chains: string[]): boolean => isFreshLayoutDue(diagramFor(chains), WIDE, before);
    expect(isDue([...SHOP, ...BOUTIQUE])).toBe(true);
    expect(isDue([...SHOP, 'deployments/other/web'])).toBe(true);
    expect(isDue([...SHOP, ...'abcdefgh'.split('').map((name) => `pods/${name} > services/web`)])).toBe(false);
    expect(isDue(SHOP.slice(0, 1))).toBe(false);
  });

  test('stays clean and fits while a file arrives object by object', () => {
    const whole = diagramFor(BOUTIQUE);
    let layout = layOut(diagramFor([]), WIDE);
    for (let count = 1; count <= whole.cards.length; count++) {
      const diagram = { ...whole, cards: whole.cards.slice(0, count) };
      layout = layOut(diagram, WIDE, isFreshLayoutDue(diagram, WIDE, layout) ? undefined : layout);
    }
    expect(audit(whole, layout).faults).toEqual([]);
    expect(sizeOf(layout)).toEqual([1000, 540]);
  });
});
