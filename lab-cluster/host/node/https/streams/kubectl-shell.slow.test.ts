// Tests that `kubectl exec` opens a shell in the simulated Unix of a container.
import { spawn, spawnSync } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findKubectl, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  const containers = [{ name: 'c', image: 'nginx' }];
  await lab.request('POST', '/api/v1/namespaces/default/pods', {
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers } },
  });
  await lab.call('skip', { ms: 10_000 });
});
afterAll(() => lab.stop());

const TERMINAL = 'script';
const hasTerminal = spawnSync(TERMINAL, ['--version']).status === 0;

describe.each(['1.27', '1.34'])('kubectl %s', (version) => {
  const binary = findKubectl(version);
  const options = (): { kubeconfig: string; cacheDir: string } => ({
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, `cache-${version}`),
  });

  test(
    'exec runs a script of the shell and returns its exit code',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      const script = 'read line; echo "$HOSTNAME got $line"; echo oops >&2; exit 4';
      expect(
        await runKubectl(binary ?? '', ['exec', '-i', 'web', '--', 'sh', '-c', script], {
          ...options(),
          input: 'this\n',
        }),
      ).toEqual({
        code: 4,
        out: 'web got this\n',
        err: 'oops\ncommand terminated with exit code 4\n',
      });
    },
  );

  /** Runs a command with a terminal: types each text after the output has matched the pattern before it. */
  async function type(command: string, ...dialogue: readonly (readonly [RegExp, string])[]): Promise<unknown> {
    const { kubeconfig, cacheDir } = options();
    const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
    const child = spawn(TERMINAL, ['-qec', `${binary} exec -it web -- ${command}`, '/dev/null'], {
      env,
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    let out = '';
    child.stdout.setEncoding('utf8').on('data', (part: string) => (out += part));
    const ended = new Promise((resolve) => child.on('close', resolve));
    for (const [pattern, text] of dialogue) {
      await expect.poll(() => out).toMatch(pattern);
      out = '';
      child.stdin.write(text);
    }
    return ended;
  }

  test(
    'exec -it opens an interactive shell with a terminal',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      expect(await type('sh', [/[#$] /, 'echo $((6*7))\r'], [/42\r\n/, 'exit 5\r'])).toBe(5);
    },
  );

  test(
    'a command on a terminal knows its type and size from the start',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      const { kubeconfig, cacheDir } = options();
      const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
      const command = `stty cols 101 rows 33; ${binary} exec -it web -- sh -c 'echo $TERM; stty size'`;
      const child = spawn(TERMINAL, ['-qec', command, '/dev/null'], { env, stdio: ['pipe', 'pipe', 'ignore'] });
      let out = '';
      child.stdout.setEncoding('utf8').on('data', (part: string) => (out += part));
      await new Promise((resolve) => child.on('close', resolve));
      expect(out).toBe('xterm\r\n33 101\r\n');
    },
  );

  test(
    'Ctrl-C in a terminal ends the program',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      expect(await type('sh -c "echo ready; cat"', [/ready/, 'more\r'], [/more\r\nmore\r\n/, '\x03'])).toBe(130);
    },
  );
});
