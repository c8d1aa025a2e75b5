// A Service that many workloads call in a crowded picture counts its callers, and shows only the calls that matter.
import { describe, expect, test } from 'vitest';
import type { Diagram } from '../diagram-types.ts';
import { layOut } from '../layout/lay-out.ts';
import { diagramFor, keyOf, wishFor } from '../layout/testing.ts';
import type { Layout } from '../layout-types.ts';
import { lineKey } from '../line-key.ts';
import { paint } from './paint.ts';
import type { Scene } from './scene.ts';

const WISH = wishFor(1000, 540);
const HUB = keyOf('services/hub');
const CALL = lineKey(keyOf('a0'), HUB);

/** It has 20 other calls. */
function crowd(callers: number, ...more: readonly string[]): Diagram {
  const chains = Array.from({ length: 10 }, (_, index) => `a${index} > :b${index} > :c${index}`);
  return diagramFor([...chains, ...Array.from({ length: callers }, (_, index) => `a${index} > :hub`), ...more]);
}

function callerTexts(diagram: Diagram, layout: Layout): readonly string[] {
  const texts = paint({ diagram, layout, measure: WISH.measure }).flatMap((part) => part.texts);
  return texts.flatMap(({ text }) => /called by \d+/.exec(text) ?? []);
}

const quietIn = ({ lines }: Layout): number => lines.filter((line) => line.isQuiet).length;

describe('a Service with many callers', () => {
  const diagram = crowd(8);
  const layout = layOut(diagram, WISH);

  test('keeps its lines with seven callers, in a small picture and in a focus', () => {
    const small = diagramFor(Array.from({ length: 12 }, (_, index) => `a${index} > :hub`));
    const others = [layOut(crowd(7), WISH), layOut(small, WISH), layOut(crowd(8), { ...WISH, focus: keyOf('hub') })];
    expect([layout, ...others].map(quietIn)).toEqual([8, 0, 0, 0]);
  });

  test('keeps the line of its route, and may stand before its callers', () => {
    const routed = layOut(crowd(8, 'ingresses/in > :hub', 'hub > :a0'), WISH);
    const xOf = (short: string): number => routed.cards.find(({ key }) => key === keyOf(short))?.x ?? Number.NaN;
    expect(quietIn(routed)).toBe(8);
    expect(xOf('hub')).toBeLessThan(xOf('a0'));
  });

  test.each(['names', 'pods', 'labels'] as const)(
    'counts them at the level %s, and moves no card for the eighth',
    (level) => {
      const wish = { ...WISH, level };
      const before = layOut(crowd(7), wish);
      const after = layOut(diagram, wish, before);
      expect(after.cards.map((card) => ({ ...card, users: undefined }))).toEqual(before.cards);
      expect([layOut(diagram, wish), after].map((each) => callerTexts(diagram, each))).toEqual([
        ['called by 8'],
        ['called by 8'],
      ]);
    },
  );

  const traffic = (failed: number) => ({ [CALL]: { total: 60, failed, perSecond: 1, failure: '' } });
  const lines = diagram.lines.map((line) => (line.key === CALL ? { ...line, isBroken: true as const } : line));
  test.each<[string, Partial<Scene>, readonly string[]]>([
    ['no call that works', { traffic: traffic(0) }, []],
    ['a failing call', { traffic: traffic(1) }, [CALL]],
    ['a broken call', { diagram: { ...diagram, lines } }, [CALL]],
    ['the call of the selected caller', { selected: keyOf('a0') }, [CALL]],
  ])('shows %s', (_, scene, expected) => {
    const keys = paint({ diagram, layout, measure: WISH.measure, ...scene }).map(({ key }) => key);
    expect(lines.filter(({ key, to }) => to === HUB && keys.includes(`line ${key}`)).map(({ key }) => key)).toEqual(
      expected,
    );
  });
});
