// Runs each script in `cases/` in the simulated terminal of a new cluster. A script holds steps that tutorials often
// take, and ends by printing PASS. A line `# Preset: NAME` chooses the cluster. Never run these scripts in a real
// shell.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { bootWithAddons, createCluster, ScriptRunner } from '../../index.ts';

const FOLDER = path.join(import.meta.dirname, 'cases');

test.each(readdirSync(FOLDER).filter((name) => name.endsWith('.sh')))('the case %s passes', async (name) => {
  const script = readFileSync(path.join(FOLDER, name), 'utf8');
  const clusterOptions = { preset: /^# Preset: (\S+)/m.exec(script)?.[1] ?? 'managed' };
  const cluster = bootWithAddons(createCluster(clusterOptions));
  const { output, exitCode } = await new ScriptRunner(cluster, {
    canWait: true,
    hasStartTime: true,
    clusterOptions,
  }).runWaiting(script);
  expect(output.trimEnd().split('\n').at(-1), output).toBe('PASS');
  expect(exitCode).toBe(0);
});

test('the first kubectl top waits for the metrics server if the prompt comes before the add-ons are ready, as in the editor', () => {
  const runner = new ScriptRunner(createCluster(), { hasStartTime: true });
  const script = readFileSync(path.join(FOLDER, '25-metrics-at-the-start.sh'), 'utf8');
  expect(runner.run(script).output).toMatch(/^kubelab: waiting for the metrics server.*\nPASS\n$/);
  expect(runner.run(script).output).toBe('PASS\n');
});
