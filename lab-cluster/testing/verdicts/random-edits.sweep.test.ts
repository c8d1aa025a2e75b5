// Changes random fields of working applications, and compares the answer of "why?" with what a visitor gets.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { stepCommand } from '../../base/text/remedy.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { answerText, causeOf } from '../../features/runner/answers.ts';
import { ask, entranceProbes } from '../../features/runner/probes.ts';
import type { Answer } from '../../features/runner/requests.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { INSTALL_INGRESS } from '../random-applications.ts';
import { sampleSeeds, sliceOf } from '../slice.ts';
import { randomEdit } from './random-edits.ts';

const seeds = sliceOf('random edits', sampleSeeds('random edits', Number(process.env['KUBELAB_APPLICATIONS'] ?? 60)));

const listOf = (items: readonly KubeObject[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
const pageOf = (answer: Answer): readonly unknown[] => [answerText(answer), answer.last.response?.body];

test.each(seeds.map((seed) => ({ seed, ...randomEdit(seed) })))('after an edit of $title (seed $seed)', (edit) => {
  const cluster = bootedCluster({ addons: true });
  const runner = new ScriptRunner(cluster, { files: { 'before.json': listOf(edit.before), 'after.json': listOf(edit.after) } });
  if (edit.hasIngress) runner.run(INSTALL_INGRESS);
  expect(runner.run('kubectl apply -f before.json && sleep 100').exitCode).toBe(0);
  const entrance = edit.hasIngress ? 'ingresses/default/shop' : 'services/default/front';
  const probes = entranceProbes(cluster.objectAt(entrance) as KubeObject).slice(0, 1);
  const visit = (): Answer => [...ask(cluster, probes).values()][0] as Answer;
  const original = pageOf(visit());
  expect(cluster.problemReport()?.problems, 'the application works at first').toEqual([]);

  runner.run('kubectl apply -f after.json; sleep 150');
  const failure = causeOf(cluster, visit());
  runner.run('sleep 5');
  const { problems = [], risks = [] } = cluster.problemReport() ?? {};
  if (failure?.cause.blames === 'application') {
    expect(cluster.why(entrance)?.cause, 'why knows of the failed request').toBeDefined();
    expect([...problems, ...risks], 'the list has its cause').not.toEqual([]);
  }

  const changed = edit.changed.map(({ object }) => object.metadata.name);
  const blamed = problems.flatMap(({ since }) => since?.object.split('/').at(-1) ?? []);
  expect(changed, 'only an edited object is blamed for an edit').toEqual(expect.arrayContaining(blamed));

  const undo = problems.find(({ since, remedy }) => since !== undefined && remedy !== undefined)?.remedy;
  if (undo === undefined || changed.length > 1) return;
  runner.run([...undo.steps.map(stepCommand), 'sleep 150'].join('\n'));
  expect(pageOf(visit()), 'the advice brings back the original answer').toEqual(original);
});
