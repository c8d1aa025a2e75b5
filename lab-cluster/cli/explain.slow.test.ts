// Tests `kubelab explain`, as the real command and in the simulated shell.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const SAMPLE = 'walkthroughs/samples/first-app.yaml';

async function kubelab(...words: readonly string[]): Promise<{ code: number; out: string; err: string }> {
  const printed = { out: '', err: '' };
  const code = await runCommand(parseArguments(words), {
    out: (line) => void (printed.out += `${line}\n`),
    err: (line) => void (printed.err += `${line}\n`),
  });
  return { code, ...printed };
}

test('the real command and the simulated one print the file with the same notes', async () => {
  const { code, out, err } = await kubelab('explain', SAMPLE);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/^kind: Deployment +# A Deployment keeps copies of a pod running/m);
  const runner = new ScriptRunner(bootedCluster());
  runner.writeFile('web.yaml', readFileSync(SAMPLE, 'utf8'));
  expect(runner.run('kubelab explain web.yaml').output).toBe(out);
  expect(runner.run('cat web.yaml | kubelab explain -').output).toBe(out);
  expect(runner.run('kubelab explain pod.spec').stderr).toContain('run: kubectl explain pod.spec');
});

test('a drill has no kubelab explain', () => {
  const cluster = bootedCluster();
  cluster.faults.hidesCauses = true;
  expect(new ScriptRunner(cluster).run('kubelab explain web.yaml').stderr).toContain('would show the causes');
});

test.each([
  [[], 'name a manifest file'],
  [['a.yaml', 'b.yaml'], 'name one file, not 2'],
  [['absent.yaml'], 'error: absent.yaml does not exist\n'],
  [['deployment.spec'], 'run: kubectl explain deployment.spec'],
  [['walkthroughs'], 'walkthroughs is a folder'],
  [['package.json'], 'JSON can’t have comments'],
])('kubelab explain %j prints only an error', async (words, problem) => {
  expect(await kubelab('explain', ...words)).toEqual({ code: 1, out: '', err: expect.stringContaining(problem) });
});

test('"kubelab help explain" is the usage, but a question that begins with that word goes to the manual', () => {
  expect(parseArguments(['help', 'explain'])).toMatchObject({ usage: expect.stringContaining('kubelab explain FILE') });
  expect(parseArguments(['help', 'explain', 'probes'])).toEqual({ command: 'manual', query: 'explain probes' });
});
