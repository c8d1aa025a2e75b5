// Tests that the report of a try fits one screen.
import path from 'node:path';
import { expect, test } from 'vitest';
import { plainLine } from '../../base/text/wrapped-rows.ts';
import type { Question } from '../runner/result/ledger.ts';
import { resultOf } from '../runner/result/result.ts';
import { screenLines } from './screen.ts';
import type { Result, TryReport } from './try-types.ts';

const nothingToRun: Question = {
  type: 'pending',
  id: 'pending workloads',
  name: 'outside-simulation',
  text: 'The files have no workload, so there was nothing to run.',
  advice: '',
  places: [],
  objects: [],
};

function reportOf(count: number): TryReport {
  const names = Array.from({ length: count }, (_, index) => `app-${index}`);
  const objects = names.map((name) => ({ kind: 'Deployment', namespace: name, name }));
  const resultAt = (index: number): Result => (['works', 'broken', 'not-judged'] as const)[index] ?? 'assumed';
  const places = names.map((name) => ({ file: `${name}.yaml`, line: 7 }));
  const definition = { kind: 'CustomResourceDefinition', name: 'issuers.cert-manager.io', text: '', neededBy: [] };
  return {
    ...resultOf({ failures: names.slice(1), ledger: count === 0 ? [nothingToRun] : [] }),
    questions: count === 0 ? [nothingToRun] : [],
    root: '.',
    applications: names,
    objects: count,
    workloads: objects.map((object, index) => ({ ...object, result: resultAt(index), state: '1/1 ready' })),
    requests: names.map((name) => ({
      entry: { kind: 'Ingress', name },
      url: `http://${name}/`,
      result: 'works',
      answer: '200 OK',
    })),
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
      .flatMap((name) => [
        { kind: 'Secret', name, text: `Secret ${name} with the key a`, keys: ['a'], neededBy: objects },
        definition,
      ]),
    room: { pods: count, nodes: count, cpus: count, memoryMi: 600 * count },
  };
}

test('lays out none, one, two and sixty applications', async () => {
  const screens = [0, 1, 2, 60].map((count) =>
    screenLines(reportOf(count), { columns: 80, showsAll: false }).map(plainLine),
  );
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
  [{ title: 'The wiring holds', caveat: 'No code ran.' }, '≈ The wiring holds: 1 of 1 workload up.\nNo code ran.'],
  [{ notRun: reportOf(1).workloads }, ': 0 of 1 workload up, 1 not run.'],
])('the conclusion keeps its condition (%#)', (more, conclusion) => {
  expect(textOf({ ...reportOf(1), ...more })).toContain(conclusion);
});

test('the command that answers a question names the repository, and quotes it for the shell', () => {
  const question: Question = { ...nothingToRun, type: 'stand-in', need: 'Secret/shop/db' };
  const text = textOf({ ...reportOf(1), root: 'my $HOME', questions: [question] });
  expect(text).toContain("To confirm it, run: kubelab confirm Secret/shop/db '--in=my $HOME'");
});

function textOf(report: TryReport): string {
  return screenLines(report, { columns: 80, showsAll: false }).map(plainLine).join('\n');
}
