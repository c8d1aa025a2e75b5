// Tests scripts of the user's computer against a whole cluster.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from './script-runner.ts';

test('runs kubectl in a pipeline, with the files of the working folder', () => {
  const runner = new ScriptRunner(bootedCluster(), { files: { 'in/path': '/api/v1/namespaces/default' } });
  const result = runner.run('kubectl get --raw $(cat in/path) | jq -r .metadata.name | tee name');
  expect(result).toMatchObject({ output: 'default\n', exitCode: 0 });
  expect(runner.readFile('name')).toBe('default\n');
});

test('lets the time of the cluster pass while a script sleeps', () => {
  const cluster = bootedCluster();
  const startUs = cluster.nowUs;
  new ScriptRunner(cluster).run('sleep 60');
  expect(Math.floor((cluster.nowUs - startUs) / 1e6)).toBe(60);
});

test('gives up on a script that does not end in time', () => {
  const result = new ScriptRunner(bootedCluster()).run('sleep 60', 2000);
  expect(result).toMatchObject({ exitCode: 124, stderr: 'The script was stopped, because it ran for 2 simulated seconds.\n' });
});

test('gives up on a script that prints without end', () => {
  const { exitCode, stderr } = new ScriptRunner(bootedCluster()).run('yes');
  expect([exitCode, stderr]).toEqual([124, 'The script was stopped, because it printed more than 8 MB.\n']);
});
