// Tests the screen of a change, and its findings for CI. The screens are in testdata/.
import { expect, test } from 'vitest';
import { wrappedRows } from '../../../base/text/wrapped-rows.ts';
import { changeFindings } from './findings.ts';
import { changeScreen } from './screen.ts';
import type { Comparison } from './summary.ts';
import { comparisonOf, crowded, effectOf, KINDS, THREE_ENVIRONMENTS } from './testing.ts';

function screenOf(report: Comparison, columns: number, showsAll = false): string {
  const rows = changeScreen(report, { columns, showsAll }).flatMap(({ lead: [{ text: lead } = { text: '' }], body }) =>
    wrappedRows(body, columns - lead.length).map(
      (row, index) => (index === 0 ? lead : ' '.repeat(lead.length)) + row.map(({ text }) => text).join(''),
    ),
  );
  return rows.join('\n');
}

test('lists the worst first, and an effect of several environments once', async () => {
  const reports = [
    comparisonOf(),
    THREE_ENVIRONMENTS,
    crowded(30, ['rejected', 'pods-replaced', 'created']),
    crowded(2),
  ];
  const screens = [...reports.map((report) => screenOf(report, 80)), screenOf(THREE_ENVIRONMENTS, 140)];
  await expect(`${screens.join('\n\n=====\n')}\n`).toMatchFileSnapshot(`${import.meta.dirname}/testdata/screens.txt`);
});

test.each([60, 80, 140])(
  'fits one screen of %d columns, and keeps the worst effect and what was not judged',
  (columns) => {
    for (const count of [1, 2, 300]) {
      const screen = screenOf(crowded(count), columns);
      expect(screen.split('\n').length).toBeLessThanOrEqual(40);
      expect(screen).toMatch(/^Data deleted[^]*remote chart redis[^]*Helm 4[^]*\d repairs?[^]*--all shows everything/);
    }
    const long = comparisonOf({ effects: [effectOf('rejected', 'web', { text: 'word\n'.repeat(3000) })] });
    expect(screenOf(long, columns).split('\n').length).toBeLessThan(20);
  },
);

test('a question has its two lines, and the flag that answers it', () => {
  const otherPlace = { file: 'base/service.yaml', line: 3, side: 'next' } as const;
  const screen = screenOf(comparisonOf({ effects: [effectOf('may-fail', 'web', { otherPlace })] }), 140);
  expect(screen).toMatch(
    /\? base\/web.yaml:7 and base\/service.yaml:3\n.*\n +If you know that this works: --ignore may-fail:web/,
  );
  expect(screen).toContain('? Open questions: 1 possible failure.');
});

test('a part that is not judged keeps a change from passing', () => {
  expect(screenOf(crowded(1, ['created']), 140)).toContain('? Open questions: 1 new object, 1 part not judged.');
});

test('--all shows every effect', () => {
  expect(screenOf(crowded(20), 80, true).match(/has the effect/g)).toHaveLength(20 * KINDS.length);
});

test('objects of one name in two namespaces stay apart', () => {
  const effects = ['a', 'b'].map((namespace) =>
    effectOf('created', 'web', { object: { kind: 'Deployment', namespace, name: 'web' } }),
  );
  expect(screenOf(comparisonOf({ effects }), 140)).toMatch(/in namespace a\n.*in namespace b\n[^]*2 new objects/);
});

test('in CI, only an effect that fails is an error, and an old line marks no line of today', () => {
  expect(changeFindings(THREE_ENVIRONMENTS).map(({ severity, rule, line }) => `${severity} ${rule} ${line}`)).toEqual([
    'error data-deleted 1',
    'information data-deleted 1',
    'warning old-configuration 7',
    'information pods-replaced 7',
    'information created 7',
    'warning not-judged undefined',
  ]);
});
