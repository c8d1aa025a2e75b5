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
  expect(result).toMatchObject({
    exitCode: 124,
    stderr: 'The script was stopped, because it ran for 2 simulated seconds.\n',
  });
});

test('gives up on a script that prints without end', () => {
  const { exitCode, stderr } = new ScriptRunner(bootedCluster()).run('yes');
  expect([exitCode, stderr]).toEqual([124, 'The script was stopped, because it printed more than 8 MB.\n']);
});

test('keeps the two streams apart, reports output as it appears, and lists the files without links', () => {
  const parts: string[] = [];
  const runner = new ScriptRunner(bootedCluster(), { files: { 'in/a': 'ä' }, onOutput: (text) => parts.push(text) });
  const result = runner.run('echo a; echo ö >&2; echo b > b; ln -s b link; exit 3');
  expect(result).toEqual({ stdout: 'a\n', stderr: 'ö\n', output: 'a\nö\n', exitCode: 3 });
  expect([parts, runner.files()]).toEqual([['a\n', 'ö\n'], { b: 'b\n', 'in/a': 'ä' }]);
});

test('stops for a reason of the caller, on a line of its own, and ends the jobs of the script', () => {
  let steps = 0;
  const runner = new ScriptRunner(bootedCluster(), {
    afterStep: () => steps++,
    reasonToStop: () => (steps === 3 ? 'is enough' : undefined),
  });
  expect(runner.run('printf a; (sleep 30; touch late) & wait').output).toBe(
    'a\nThe script was stopped, because it is enough.\n',
  );
  steps++;
  expect(runner.run('sleep 60; ls')).toMatchObject({ output: '', exitCode: 0 });
});

test('has the date of the cluster, also after the cluster has run alone or its calendar was set forward', () => {
  const cluster = bootedCluster();
  const runner = new ScriptRunner(cluster);
  cluster.apply({ type: 'clock', forwardSeconds: 86_400 });
  cluster.runUntil(100_000_000);
  expect(runner.run('date -u +%FT%T').output).toBe('2026-01-02T00:01:40\n');
});
