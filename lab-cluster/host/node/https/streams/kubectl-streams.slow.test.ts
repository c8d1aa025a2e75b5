// Tests exec, attach and port-forward of several versions of kubectl, with small programs in the containers.
import { spawn, spawnSync } from 'node:child_process';
import http from 'node:http';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findKubectl, type KubectlOptions, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { forwardPort } from '../../../../testing/clients/kubectl-forward.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { streamPrograms } from '../../../../testing/fixtures/stream-programs.ts';
import { needs } from '../../../../testing/skip.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab(undefined, { processes: streamPrograms }).start();
  const containers = [{ name: 'c', image: 'nginx' }];
  await lab.request('POST', '/api/v1/namespaces/default/pods', {
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers } },
  });
  await lab.call('skip', { ms: 10_000 });
});
afterAll(() => lab.stop());

/** The program that gives another one a terminal. */
const TERMINAL = 'script';
const hasTerminal = spawnSync(TERMINAL, ['--version']).status === 0;

/** 1.27 uses SPDY, 1.30 WebSocket for commands, and 1.33 and 1.34 WebSocket for everything. */
describe.each(['1.27', '1.30', '1.33', '1.34'])('kubectl %s', (version) => {
  const binary = findKubectl(version);
  const options = (): KubectlOptions => ({
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, `cache-${version}`),
  });
  const run = (args: string, more: Pick<KubectlOptions, 'input'> = {}): Promise<Ran> =>
    runKubectl(binary ?? '', args.split(' '), { ...options(), ...more });

  test(
    'exec returns the output and the exit code of a command',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      expect(await run('exec web -- echo one two')).toEqual({ code: 0, out: 'one two\n', err: '' });
      expect(await run('exec web -- complain no')).toEqual({
        code: 3,
        out: '',
        err: 'no\ncommand terminated with exit code 3\n',
      });
    },
  );

  test('exec passes standard input until its end', needs({ [`kubectl ${version}`]: binary }), async () => {
    const input = 'grüezi\n'.repeat(100_000);
    expect(await run('exec -i web -- cat', { input })).toEqual({ code: 0, out: input, err: '' });
  });

  test(
    'exec and attach report what is wrong in the words of Kubernetes',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      expect((await run('exec web -- nosuch')).err).toMatch(
        /Internal error occurred: error executing command in container: .*exec: "nosuch": executable file not found in \$PATH: unknown\n$/,
      );
      expect((await run('exec web -c other -- ls')).err).toBe(
        'Error from server (BadRequest): container other is not valid for pod web\n',
      );
      expect((await run('exec none -- ls')).err).toBe('Error from server (NotFound): pods "none" not found\n');
    },
  );

  test('attach connects with the process of the container', needs({ [`kubectl ${version}`]: binary }), async () => {
    expect(await run('attach -i web', { input: 'typed\n' })).toMatchObject({
      code: 0,
      out: expect.stringContaining('typed\n'),
    });
  });

  test(
    'exec -it passes the size of the terminal',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      const { kubeconfig, cacheDir } = options();
      const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
      const command = `stty cols 101 rows 33; ${binary} exec -it web -- size`;
      const child = spawn(TERMINAL, ['-qec', command, '/dev/null'], { env, stdio: ['pipe', 'pipe', 'ignore'] });
      let out = '';
      child.stdout.on('data', (part: Buffer) => (out += part.toString()));
      await new Promise((resolve) => child.on('close', resolve));
      expect(out).toContain('101x33\r\n');
    },
  );

  test(
    'port-forward passes connections, also one after another and at the same time',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      const forward = await forwardPort(binary ?? '', ['pod/web', ':80'], options());
      const pages = await Promise.all(Array.from({ length: 20 }, () => page(forward.port)));
      expect(new Set(pages)).toEqual(new Set(['hello\n']));
      expect(await page(forward.port)).toBe('hello\n');
      forward.stop();
    },
  );

  test('port-forward reports a port on which nothing listens', needs({ [`kubectl ${version}`]: binary }), async () => {
    const forward = await forwardPort(binary ?? '', ['pod/web', ':81'], options());
    await expect(page(forward.port)).rejects.toThrow();
    await expect
      .poll(forward.errors)
      .toMatch(/error forwarding port 81 to pod \w+, uid : .*127\.0\.0\.1:81: connect: connection refused/);
    forward.stop();
  });
});

function page(port: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const request = http.get({ host: '127.0.0.1', port, agent: false }, (response) => {
      let text = '';
      response.on('data', (part: Buffer) => (text += part.toString()));
      response.on('end', () => resolve(text));
    });
    request.on('error', reject);
  });
}
