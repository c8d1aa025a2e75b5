// Tests files of 100 MiB through `kubectl cp` and `kubectl port-forward`, also while the kubelet on their way is
// killed.
import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { findKubectl, type Ran, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { forwardPort } from '../../../../testing/clients/kubectl-forward.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../../testing/skip.ts';
import { sliceOf } from '../../../../testing/slice.ts';
import http from 'node:http';
import path from 'node:path';

const LARGE_BYTES = 100 * 1024 * 1024;
const PAGES = '/usr/share/nginx/html';
const hash = (data: Buffer): string => createHash('sha1').update(data).digest('hex');

let lab: ServedLab;
let local = '';
let expected = '';
beforeAll(async () => {
  lab = await new ServedLab().start();
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  await lab.request('POST', '/api/v1/namespaces/default/pods', { body });
  await lab.call('skip', { ms: 10_000 });
  const data = randomBytes(LARGE_BYTES);
  local = path.join(lab.dir, 'large');
  expected = hash(data);
  writeFileSync(local, data);
});
afterAll(() => lab.stop());

// 1.27 uses SPDY, and the later ones WebSocket.
/** These use WebSockets. A sample must not draw one that is missing. */
const installed = ['1.30', '1.33', '1.34'].filter((version) => findKubectl(version) !== undefined);

describe.each(['1.27', ...sliceOf('large transfers', installed, installed.length)])('kubectl %s', (version) => {
  const binary = findKubectl(version) ?? '';
  const isMissing = binary === '';
  const options = (): { kubeconfig: string; cacheDir: string } => ({
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, `cache-${version}`),
  });
  const run = (...args: string[]): Promise<Ran> => runKubectl(binary, args, options());
  /**
   * Asks over SPDY. On a busy computer, a short session over WebSocket can end before kubectl has created its streams.
   */
  const exists = async (file: string): Promise<boolean> => {
    const args = ['exec', 'web', '--', 'find', path.posix.dirname(file)];
    const { code, out, err } = await runKubectl(binary, args, {
      ...options(),
      env: { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: 'false' },
    });
    expect(code, err).toBe(0);
    return out.split('\n').includes(file);
  };
  const folder = (): string => path.join(lab.dir, version);
  beforeEach(() => void mkdirSync(folder(), { recursive: true }));

  test('cp and port-forward pass 100 MiB unchanged', needs({ [`kubectl ${version}`]: !isMissing }), async () => {
    const copy = path.join(folder(), 'copy');
    expect(await run('cp', local, `web:${PAGES}/large`)).toEqual({ code: 0, out: '', err: '' });
    expect(await run('cp', `web:${PAGES}/large`, copy)).toMatchObject({ code: 0 });
    expect(hash(readFileSync(copy))).toBe(expected);
    const forward = await forwardPort(binary, ['pod/web', ':80'], options());
    expect(await download(forward.port)).toBe(expected);
    forward.stop();
  });

  test(
    'a command waits while the output of kubectl is not read, and loses nothing',
    needs({ [`kubectl ${version}`]: !isMissing }),
    async () => {
      const isCopied = await exists(`${PAGES}/large`);
      if (!isCopied) expect(await run('cp', local, `web:${PAGES}/large`)).toMatchObject({ code: 0 });
      const script = `rm -f /tmp/done; cat ${PAGES}/large; touch /tmp/done`;
      const child = spawn(binary, ['exec', 'web', '--', 'sh', '-c', script], {
        env: { ...process.env, KUBECONFIG: lab.kubeconfig },
      });
      const errors = text(child.stderr);
      await once(child.stdout, 'readable');
      await lab.call('skip', { ms: 10_000 });
      expect(await exists('/tmp/done')).toBe(false);
      const output = await buffer(child.stdout);
      expect(hash(output), `${output.length} bytes. ${await errors}`).toBe(expected);
      expect(await exists('/tmp/done'), await errors).toBe(true);
    },
  );

  test(
    'each stream ends when its kubelet is killed, and works again after the restart',
    needs({ [`kubectl ${version}`]: !isMissing }),
    async () => {
      const copy = path.join(folder(), 'part');
      const forward = await forwardPort(binary, ['pod/web', ':80'], options());
      const printing = spawn(binary, ['exec', 'web', '--', 'cat', '/dev/zero'], {
        env: { ...process.env, KUBECONFIG: lab.kubeconfig },
      });
      const exited = new Promise((resolve) => printing.on('close', resolve));
      await new Promise((resolve) => printing.stdout.once('data', resolve));
      printing.stdout.resume();
      const copied = run('cp', `web:${PAGES}/large`, copy);
      await expect.poll(() => existsSync(copy) && statSync(copy).size > 0, { interval: 1 }).toBe(true);
      const cut = download(forward.port, () => void lab.call('kill', { process: kubelet() }));
      await expect(cut).rejects.toThrow();
      expect(await forward.ended).toBe(1);
      expect(forward.errors()).toContain('lost connection to pod');
      expect(await copied).toMatchObject({ code: 1, err: expect.stringContaining('unexpected EOF') });
      // Like a real one, kubectl takes the end of the streams for a success.
      expect(await exited).toBe(0);
      await lab.call('restart', { process: kubelet() });
      await lab.call('skip', { ms: 10_000 });
      expect(await run('exec', 'web', '--', 'hostname')).toEqual({ code: 0, out: 'web\n', err: '' });
    },
  );
});

function kubelet(): string {
  const pod = lab.cluster?.objectAt('pods/default/web') as { spec?: { nodeName?: string } } | undefined;
  return `kubelet/${pod?.spec?.nodeName}`;
}

/** Resolves with the hash of the large file. `started` is called when its first bytes have arrived. */
function download(port: number, started: () => void = () => {}): Promise<string> {
  return new Promise((resolve, reject) => {
    const request = http.get({ host: '127.0.0.1', port, path: '/large', agent: false }, (response) => {
      const digest = createHash('sha1');
      response.once('data', started);
      response.on('data', (part: Buffer) => digest.update(part));
      response.on('end', () => resolve(digest.digest('hex')));
      response.on('error', reject);
    });
    request.on('error', reject);
  });
}
