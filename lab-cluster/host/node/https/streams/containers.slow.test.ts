// Tests exec, attach and run of kubectl with the processes of simulated containers.
import { spawn, spawnSync } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findKubectl, type KubectlOptions, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  const create = (name: string, container: object): Promise<unknown> =>
    lab.request('POST', '/api/v1/namespaces/default/pods', {
      body: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [{ name: 'c', ...container }] } },
    });
  await create('web', { image: 'nginx' });
  const echo = 'while read line; do echo "got $line"; done';
  for (const name of ['echo-1.27', 'echo-1.34'])
    await create(name, { image: 'busybox', command: ['sh', '-c', echo], stdin: true, stdinOnce: true });
  await create('reader', { image: 'busybox', command: ['sh', '-c', echo], stdin: true });
  await create('console', { image: 'busybox', stdin: true, stdinOnce: true, tty: true });
  await create('loop', {
    image: 'busybox',
    command: ['sh', '-c', 'trap "echo bye; exit 5" TERM; while true; do sleep 1; done'],
  });
  await lab.call('skip', { ms: 10_000 });
});
afterAll(() => lab.stop());

/** The program that gives another one a terminal. */
const TERMINAL = 'script';
const CLOSE = 'close the terminal';
const hasTerminal = spawnSync(TERMINAL, ['--version']).status === 0;

describe.each(['1.27', '1.34'])('kubectl %s', (version) => {
  const binary = findKubectl(version);
  const options = (): KubectlOptions => ({
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, `cache-${version}`),
  });
  const run = (args: readonly string[], more: Pick<KubectlOptions, 'input'> = {}): Promise<Ran> =>
    runKubectl(binary ?? '', args, { ...options(), ...more });

  /**
   * Runs kubectl in a terminal in which a user types `keys`, each after the text that it waits for. `CLOSE` closes it.
   */
  function type(args: string, keys: readonly (readonly [after: string, keys: string])[]): Promise<string> {
    const { kubeconfig, cacheDir } = options();
    const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
    const child = spawn(TERMINAL, ['-qec', `${binary} ${args}`, '/dev/null'], {
      env,
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    let out = '';
    let seen = 0;
    const waiting = [...keys];
    child.stdout.on('data', (part: Buffer) => {
      out += part.toString();
      for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
        const at = out.indexOf(next[0], seen);
        if (at < 0) return;
        seen = at + next[0].length;
        if (next[1] === CLOSE) child.kill('SIGKILL');
        else child.stdin.write(next[1]);
        waiting.shift();
      }
    });
    return new Promise((resolve) => child.on('close', () => resolve(out)));
  }

  test(
    'exec runs commands with input, output, errors and exit codes',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      expect(await run(['exec', 'web', '--', 'sh', '-c', 'echo "$HOSTNAME"; ls /nosuch; exit 3'])).toMatchObject({
        code: 3,
        out: 'web\n',
        err: expect.stringContaining("ls: cannot access '/nosuch': No such file or directory\n"),
      });
      expect(await run(['exec', '-i', 'web', '--', 'wc', '-c'], { input: 'x'.repeat(300_000) })).toMatchObject({
        code: 0,
        out: '300000\n',
      });
      expect((await run(['exec', 'web', '--', 'nosuch'])).err).toContain(
        'exec: "nosuch": executable file not found in $PATH',
      );
    },
  );

  test('exec shows the image’s own program as process 1', needs({ [`kubectl ${version}`]: binary }), async () => {
    expect((await run(['exec', 'web', '--', 'cat', '/proc/1/cmdline'])).out).toContain('nginx');
  });

  test(
    'attach connects with the input and output of the entry point',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      expect((await run(['attach', '-i', `echo-${version}`], { input: 'one\n' })).out).toContain('got one\n');
    },
  );

  test(
    'attach ends with its input, and without stdinOnce the next client can continue',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      for (const word of ['one', 'two'])
        expect(await run(['attach', '-i', 'reader'], { input: `${word}\n` })).toMatchObject({
          code: 0,
          out: `got ${word}\n`,
        });
    },
  );

  test(
    'a shell keeps running when the terminal of attach is closed',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      const attach = (line: string, answer: string): Promise<string> =>
        type('attach -it console', [
          ['pressing enter.', '\r'],
          ['# ', `${line}\r`],
          [answer, CLOSE],
        ]);
      await attach(`kept=${version}; echo $((6*7))`, '42');
      await lab.call('skip', { ms: 30_000 });
      expect(await attach('echo "<$kept>" $((6*7))', '42')).toContain(`<${version}> 42`);
    },
  );

  test(
    'exec -it opens a shell',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      const out = await type('exec -it loop -- sh', [
        ['# ', 'echo $((6*7)); tty\r'],
        ['/dev/pts', 'sleep 1000\r'],
        ['sleep 1000', '\x03'],
        ['# ', 'exit 4\r'],
      ]);
      expect(out).toContain('42\r\n');
      expect(out).toContain('command terminated with exit code 4');
    },
  );

  test(
    'run -it --rm opens a shell in a new pod and removes it',
    needs({ [`kubectl ${version}`]: binary, 'the program script of Linux': hasTerminal }),
    async () => {
      const name = `box-${version.replace('.', '-')}`;
      const out = await type(`run ${name} -it --rm --image=busybox --restart=Never -- sh`, [
        ['pressing enter.', '\r'],
        ['# ', 'hostname\r'],
        [`${name}\r\n`, 'exit\r'],
      ]);
      expect(out).toContain(`pod "${name}" deleted`);
    },
  );
});
