// Tests `kubectl debug` and `kubectl run -it`, which attach to a container that they have just created.
import { spawn, spawnSync } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { findAnyKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

const POD = '/api/v1/namespaces/default/pods/web';
const HALF = '/api/v1/namespaces/default/pods/half';
/** The program that gives another one a terminal. */
const TERMINAL = 'script';
const hasTerminal = spawnSync(TERMINAL, ['--version']).status === 0;
const binary = findAnyKubectl();

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  await lab.request('POST', path.posix.dirname(POD), {
    body: {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    },
  });
  const containers = [
    { name: 'runs', image: 'busybox', command: ['sleep', '9999'] },
    { name: 'ended', image: 'busybox', command: ['true'] },
  ];
  await lab.request('POST', path.posix.dirname(HALF), {
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'half' }, spec: { restartPolicy: 'Never', containers } },
  });
  await lab.call('skip', { ms: 20_000 });
});
afterAll(() => lab.stop());

/** Types each text after the output has matched the pattern before it. Returns all output. */
async function type(args: string, ...dialogue: readonly (readonly [RegExp, string])[]): Promise<string> {
  const env = { ...process.env, KUBECONFIG: lab.kubeconfig, KUBECACHEDIR: path.join(lab.dir, 'cache') };
  const child = spawn(TERMINAL, ['-qec', `stty cols 120 rows 40; ${binary} ${args}`, '/dev/null'], {
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  let all = '';
  let seen = 0;
  child.stdout.setEncoding('utf8').on('data', (part: string) => (all += part));
  const ended = new Promise((resolve) => child.on('close', resolve));
  for (const [pattern, text] of dialogue) {
    await expect.poll(() => all.slice(seen), { timeout: 30_000 }).toMatch(pattern);
    seen = all.length;
    child.stdin.write(text);
  }
  await ended;
  return all;
}

const podNow = async (at: string): Promise<Pod> => JSON.parse((await lab.request('GET', at)).text) as Pod;

test(
  'debug --target opens a shell that sees the processes and the network of the pod',
  needs({ kubectl: binary, 'the program script of Linux': hasTerminal }),
  async () => {
    const out = await type(
      'debug -it web --image=busybox --target=c --container=debugger',
      [/pressing enter/, '\r'],
      [/# /, 'ps; wget -qO- localhost | grep title\r'],
      [/Welcome to nginx!/, 'exit\r'],
    );
    expect(out).toMatch(/1 .*nginx/);
    await lab.call('skip', { ms: 60_000 });
    const { spec, status } = await podNow(POD);
    expect(spec.ephemeralContainers?.[0]).toMatchObject({ name: 'debugger', targetContainerName: 'c' });
    expect(status.ephemeralContainerStatuses).toMatchObject([
      { name: 'debugger', ready: false, restartCount: 0, state: { terminated: { exitCode: 0, reason: 'Completed' } } },
    ]);
    expect([status.phase, status.containerStatuses?.[0]?.restartCount]).toEqual(['Running', 0]);
  },
);

test('an ephemeral container never restarts, and does not start without the processes of its target', async () => {
  const add = async (container: object): Promise<number> => {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    const body = { spec: { ephemeralContainers: [{ image: 'busybox', ...container }] } };
    return (await lab.request('PATCH', `${HALF}/ephemeralcontainers`, { headers, body })).code;
  };
  expect(await add({ name: 'fails', command: ['sh', '-c', 'exit 3'] })).toBe(200);
  expect(await add({ name: 'lost', command: ['sh'], targetContainerName: 'ended' })).toBe(200);
  await lab.call('skip', { ms: 60_000 });
  const { ephemeralContainerStatuses: statuses = [], phase } = (await podNow(HALF)).status;
  expect(phase).toBe('Running');
  const byName = Object.fromEntries(statuses.map((status) => [status.name, status]));
  expect(byName).toMatchObject({
    fails: { restartCount: 0, state: { terminated: { exitCode: 3 } } },
    lost: {
      state: { waiting: { reason: 'CreateContainerConfigError', message: 'unable to find target container ended' } },
    },
  });
});

test(
  'run -it --rm opens a shell in a pod that would restart, and removes the pod',
  needs({ kubectl: binary, 'the program script of Linux': hasTerminal }),
  async () => {
    const out = await type(
      'run t -it --rm --image=busybox -- sh',
      [/pressing enter/, '\r'],
      [/# /, 'echo $((6*7))\r'],
      [/42/, 'exit\r'],
    );
    expect(out).toContain('pod "t" deleted');
    // kubectl does not wait for the end of the grace period.
    await lab.call('skip', { ms: 60_000 });
    expect((await lab.request('GET', path.posix.join(POD, '../t'))).code).toBe(404);
  },
);
