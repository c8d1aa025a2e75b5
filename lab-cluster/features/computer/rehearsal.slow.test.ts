// Tests `kubelab test` in the simulated shell, with the files of its lesson.
import { expect, test } from 'vitest';
import { courseLesson } from '../../testing/course/course.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from './script-runner.ts';
import { runnable } from '../course/solution/runnable.ts';

const { files, tasks } = courseLesson('lessons/49-rehearsals');

test('finds the weakness that the lesson teaches, and passes after its solutions', async () => {
  const cluster = bootedCluster();
  const runner = new ScriptRunner(cluster, { files, canWait: true });
  const failed = await runner.runWaiting('kubelab test . --only rollout --junit out/result.xml');
  expect(failed).toMatchObject({
    exitCode: 1,
    stderr: '',
    stdout: expect.stringMatching(/^web\.yaml:16: .*\[no-prestop\]/),
  });
  expect([runner.readFile('out/result.xml'), cluster.inputs]).toEqual([expect.stringContaining('failures="1"'), []]);
  for (const { solution } of tasks) await runner.runWaiting(runnable(solution));
  const passed = await runner.runWaiting('kubelab test - --only drain,node-loss --format json < web.yaml');
  expect([passed.exitCode, JSON.parse(passed.stdout)]).toMatchObject([
    0,
    { findings: [], unavoidable: [{ cause: 'dead-machine' }] },
  ]);
});

test('names what is wrong in its arguments', async () => {
  const runner = new ScriptRunner(bootedCluster(), { files, canWait: true });
  const errors = {
    '': 'name at least one file',
    'none.yaml': 'the path "none.yaml" does not exist',
    'web.yaml --only rain': 'no scenario has the name "rain"',
    '--junit web.yaml none.yaml': 'it exists and is not a JUnit report',
    'web.yaml --from main': 'This terminal has no Git',
    'web.yaml --set a=b': 'are for a Helm chart',
    'web.yaml --images .': './web.yaml: ',
  };
  for (const [words, error] of Object.entries(errors))
    expect(await runner.runWaiting(`kubelab test ${words}`)).toMatchObject({
      exitCode: 1,
      stdout: '',
      stderr: expect.stringContaining(error),
    });
});

test('fails in a script whose work is limited', () => {
  const result = new ScriptRunner(bootedCluster(), { files }).run('kubelab test web.yaml');
  expect(result).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('not in the scripts of lessons') });
});

test('is refused while a drill or a mock exam hides the causes', async () => {
  const cluster = bootedCluster();
  cluster.faults.hidesCauses = true;
  const result = await new ScriptRunner(cluster, { files, canWait: true }).runWaiting(
    'kubelab test web.yaml --only start',
  );
  expect(result).toMatchObject({ exitCode: 1, stdout: '', stderr: expect.stringContaining('would show the causes') });
});

test('kubelab try runs the working folder, and leaves the cluster alone', async () => {
  const cluster = bootedCluster();
  const runner = new ScriptRunner(cluster, { files, canWait: true });
  expect(await runner.runWaiting('kubelab try')).toMatchObject({
    exitCode: 0,
    stderr: '',
    stdout: expect.stringContaining('It runs'),
  });
  expect(cluster.inputs).toEqual([]);
  for (const words of ['--format yaml', '--seed yaml', '--ignore yaml', 'none.yaml'])
    expect(await runner.runWaiting(`kubelab try ${words}`)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('yaml"'),
    });
  expect((await runner.runWaiting('kubelab try --from main')).stderr).toContain('only the installed kubelab');
  await runner.runWaiting(`mkdir .kubelab own; echo 'flags: {try: {nodes: 2, images: own}}' > .kubelab/config.yaml`);
  expect((await runner.runWaiting('kubelab try')).stderr).toContain('own: no file there');
  cluster.faults.hidesCauses = true;
  expect((await runner.runWaiting('kubelab try')).stderr).toContain('would show the causes');
});

test('kubelab confirm writes the answer into the config of the working folder', async () => {
  const runner = new ScriptRunner(bootedCluster(), { files, canWait: true });
  const { stdout } = await runner.runWaiting('kubelab confirm Secret/shop/db:user && cat .kubelab/config.yaml');
  expect(stdout).toBe(
    '.kubelab/config.yaml now says that your cluster has Secret/shop/db with the key user.\nneeds:\n  Secret/shop/db: [user]\n',
  );
});
