// Tests which faults `npm run tool -- mutate` finds, how it draws them, and what planted code does.
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { drawFaults, findFaults, plantFaults } from './faults.mjs';
import { ownFolder } from './report.mjs';
import { FaultSwitch } from './switch.mjs';

/** Plants all faults in a function, and returns its result without a fault and with each one. */
async function outcomes(code: string): Promise<readonly string[]> {
  const faults = findFaults('a.ts', code);
  const planted = plantFaults('a.ts', code, faults);
  const run = async (active: number): Promise<string> =>
    String(
      await runInNewContext(`(${planted})()`, { __fault: Object.assign(new FaultSwitch(faults.length), { active }) }),
    );
  return Promise.all([run(-1), ...faults.map(async ({ after }, id) => `${after}: ${await run(id)}`)]);
}

describe('planting', () => {
  test.each([
    ['() => (1 + 2) * 3 < 9', ['false', '(1 + 2) * 3 <= 9: true', '(1 + 2) / 3: true', '1 - 2: true']],
    ["() => ('ü' && 0) || 7", ['7', "('ü' && 0) && 7: 0", "'ü' || 0: ü"]],
    ['() => (!true ? 1 : 2)', ['2', 'false: 2', 'true: 1', 'true: 1', 'false: 1']],
    [
      '() => [0, Math.min(1, 0) ** 2, 1]?.some(Boolean)',
      ['true', '[0, Math.min(1, 0) ** 2, 1]?.every: false', 'Math.max: true'],
    ],
    ['async () => { const a = []; await a.push((await 4) - 1); return a; }', ['3', '(removed): ', '(await 4) + 1: 5']],
    ['() => [...{ n: 2, *all() { yield this.n * (yield 5, 4); } }.all()].length', ['2', 'this.n / (yield 5, 4): 2']],
  ])('each fault of %s changes only its own place', async (code, expected) => {
    expect(await outcomes(code)).toEqual(expected);
  });

  test('finds no fault outside functions, or in types, strings and invariants', () => {
    const code = "const a = 1 < 2; function f(b: true): false { invariant(b === a); return 'x < y' + b + a; }";
    expect(findFaults('a.ts', code)).toEqual([]);
  });
});

describe('drawing', () => {
  const code = Array.from({ length: 50 }, (_, index) => `function f${index}(a) { if (a[${index}]) return 1; }`).join(
    '\n',
  );
  const draw = (text: string, seed: number) => drawFaults(findFaults('a.ts', text), seed, 20);
  const names = (text: string, seed: number) => draw(text, seed).map(({ before, after }) => `${before} ${after}`);

  test('a seed draws the same faults after lines have moved, and another seed draws others', () => {
    expect(names(`\n\n${code}`, 1)).toEqual(names(code, 1));
    expect(names(code, 2)).not.toEqual(names(code, 1));
  });

  test('a condition is drawn once, as false or as true', () => {
    expect(new Set(draw(code, 1).map(({ line }) => line)).size).toBe(20);
    expect(new Set(draw(code, 1).map(({ after }) => after))).toEqual(new Set(['false', 'true']));
  });
});

test.each([
  ['lab-cluster/components/etcd/raft/log.ts', 'lab-cluster/components/etcd'],
  ['lab-cluster/api/cel/parse.ts', 'lab-cluster/api/cel'],
  ['lab-cluster/api/cell.ts', 'lab-cluster/api'],
  ['extension/debug/adapter.ts', 'extension'],
])('a fault in %s runs against the tests of %s', (file, folder) => {
  expect(ownFolder(file)).toBe(folder);
});
