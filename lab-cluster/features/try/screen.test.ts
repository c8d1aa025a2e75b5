// Tests that the report of a try fits one screen.
import path from 'node:path';
import { expect, test } from 'vitest';
import { plainLine } from '../../base/text/wrapped-rows.ts';
import { screenLines } from './screen.ts';
import type { Result, TryReport } from './try-types.ts';

function reportOf(count: number): TryReport {
  const names = Array.from({ length: count }, (_, index) => `app-${index}`);
  const objects = names.map((name) => ({ kind: 'Deployment', namespace: name, name }));
  const resultAt = (index: number): Result => (['works', 'broken', 'not-judged'] as const)[index] ?? 'assumed';
  const places = names.map((name) => ({ file: `${name}.yaml`, line: 7 }));
  const definition = { kind: 'CustomResourceDefinition', name: 'issuers.cert-manager.io', text: '', neededBy: [] };
  return {
    outcome: count === 0 ? 'not-judged' : count === 1 ? 'passed' : 'failed',
    applications: names,
    objects: count,
    workloads: objects.map((object, index) => ({ ...object, result: resultAt(index), state: '1/1 ready' })),
    requests: names.map((name) => ({ entry: { kind: 'Ingress', name }, url: `http://${name}/`, result: 'works', answer: '200 OK' })),
    causes: names.slice(1).map((name, index) => ({
      type: index % 2 ? 'warning' : 'mistake',
      name: 'broken',
      text: `Deployment ${name} fails.`,
      advice: 'Repair it',
      places,
      objects: [...objects.slice(index + 1), ...objects.slice(0, index + 1)],
    })),
    kubernetes: 'v1.34.9',
    imageMatches: [],
    unknownImages: names.slice(1).map((name) => `acme/${name}:1`),
    notRun: [],
    storedKinds: [],
    assumptions: [],
    leftOut: names.slice(1).map((name) => `${name} is left out.`),
    needs: names
      .slice(1)
      .flatMap((name) => [{ kind: 'Secret', name, text: `Secret ${name} with the key a`, keys: ['a'], neededBy: objects }, definition]),
    room: { pods: count, nodes: count, cpus: count, memoryMi: 600 * count },
  };
}

test('lays out none, one, two and sixty applications', async () => {
  const screens = [0, 1, 2, 60].map((count) => screenLines(reportOf(count), { columns: 80, showsAll: false }).map(plainLine));
  expect(Math.max(...screens.map(({ length }) => length))).toBeLessThanOrEqual(42);
  await expect(`${screens.map((lines) => lines.join('\n')).join('\n=====\n')}\n`).toMatchFileSnapshot(
    path.join(import.meta.dirname, 'testdata', 'screens.txt'),
  );
});

test('leaves nothing out with --all', () => {
  const text = screenLines(reportOf(60), { columns: 80, showsAll: true }).map(plainLine).join('\n');
  expect(text.match(/ fails\./g)).toHaveLength(59);
  expect(text).not.toContain(' more');
});

test.each<[Partial<TryReport>, string]>([
  [{}, '✓ It runs: '],
  [{ needs: reportOf(2).needs }, '✓ It runs, if your cluster has what it needs: '],
  [{ storedKinds: ['Kafka'] }, '≈ It runs, if the assumptions hold: '],
  [{ workloads: reportOf(4).workloads.slice(3), leftOut: ['An example.'] }, '≈ It runs here, if the assumptions hold: '],
  [{ notRun: reportOf(1).workloads }, '≈ No mistake found, but nothing has run: 0 of 1 workload up, 1 not run.'],
])('the conclusion keeps its condition (%#)', (more, conclusion) => {
  expect(
    screenLines({ ...reportOf(1), ...more }, { columns: 80, showsAll: false })
      .map(plainLine)
      .at(-2),
  ).toContain(conclusion);
});
