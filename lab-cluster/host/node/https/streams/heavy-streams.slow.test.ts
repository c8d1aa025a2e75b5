// Tests streams under load with real clients: large transfers, many streams at once, slow clients, and a kubelet that
// is killed.
import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import { Exec, KubeConfig, PortForward } from '@kubernetes/client-node';
import { PassThrough, Writable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { findKubectl, runKubectl } from '../../../../testing/clients/kubectl.ts';
import { forwardPort } from '../../../../testing/clients/kubectl-forward.ts';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';
import { streamPrograms } from '../../../../testing/fixtures/stream-programs.ts';
import { needs } from '../../../../testing/skip.ts';
import { sliceOf } from '../../../../testing/slice.ts';

let lab: ServedLab;
let config: KubeConfig;
beforeAll(async () => {
  lab = await new ServedLab(undefined, { processes: streamPrograms }).start();
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  for (const name of ['web', 'victim'])
    await lab.request('POST', '/api/v1/namespaces/default/pods', {
      body: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec },
    });
  await lab.call('skip', { ms: 10_000 });
  config = new KubeConfig();
  config.loadFromFile(lab.kubeconfig);
});
afterAll(() => lab.stop());

const MEBIBYTE = 1024 * 1024;
const hash = (data: Buffer): string => createHash('sha1').update(data).digest('hex');

/** Sends data to a server that returns it, and resolves with the hash of what came back. */
function echoed(port: number, data: Buffer): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = net.connect(port, '127.0.0.1');
    const digest = createHash('sha1');
    let left = data.length;
    socket.on('data', (part: Buffer) => {
      digest.update(part);
      left -= part.length;
      if (left > 0) return;
      resolve(digest.digest('hex'));
      socket.destroy();
    });
    socket.on('error', reject);
    socket.on('close', () => reject(new Error(`closed with ${left} bytes missing`)));
    socket.write(data);
  });
}

/** That of the pod `victim`, until the test ends. */
async function killKubelet(): Promise<void> {
  const pod = lab.cluster?.objectAt('pods/default/victim') as { spec?: { nodeName?: string } } | undefined;
  const kubelet = `kubelet/${pod?.spec?.nodeName}`;
  await lab.call('kill', { process: kubelet });
  onTestFinished(async () => {
    await lab.call('restart', { process: kubelet });
    await lab.call('skip', { ms: 10_000 });
  });
}

/** These use WebSockets. A sample must not draw one that is missing. */
const installed = ['1.30', '1.33', '1.34'].filter((version) => findKubectl(version) !== undefined);

describe.each(['1.27', ...sliceOf('heavy streams', installed, installed.length)])('kubectl %s', (version) => {
  const binary = findKubectl(version);
  const options = (): { kubeconfig: string; cacheDir: string } => ({
    kubeconfig: lab.kubeconfig,
    cacheDir: path.join(lab.dir, `cache-${version}`),
  });

  test(
    'port-forward returns 20 MiB unchanged, while 50 other connections are served',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      const forward = await forwardPort(binary ?? '', ['pod/web', ':7'], options());
      const large = randomBytes(20 * MEBIBYTE);
      const small = Array.from({ length: 50 }, (_, index) => Buffer.from(`message ${index}`));
      const answers = await Promise.all([large, ...small].map((data) => echoed(forward.port, data)));
      expect(answers).toEqual([large, ...small].map(hash));
      forward.stop();
    },
  );

  test(
    'exec ends when the kubelet is killed, and the next command is refused',
    needs({ [`kubectl ${version}`]: binary }),
    async () => {
      const { kubeconfig, cacheDir } = options();
      const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
      const child = spawn(binary ?? '', ['exec', '-i', 'victim', '--', 'cat'], { env });
      let out = '';
      child.stdout.on('data', (part: Buffer) => (out += part.toString()));
      const ended = new Promise((resolve) => child.on('close', resolve));
      child.stdin.write('first\n');
      await expect.poll(() => out).toBe('first\n');
      await killKubelet();
      // Like a real one, kubectl takes the end of the streams for a success.
      expect(await ended).toBe(0);
      // Over WebSockets, kubectl may create its streams after the refusal has come. It then discards it, and hangs.
      const overSpdy = { ...options(), env: { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: 'false' } };
      const refused = await runKubectl(binary ?? '', ['exec', 'victim', '--', 'echo'], overSpdy);
      expect(refused).toMatchObject({
        code: 1,
        err: expect.stringMatching(/dial tcp 10\.0\.1\.\d:10250: connect: connection refused/),
      });
    },
  );
});

describe('the official JavaScript client', () => {
  const exec = (command: string[], stdout: Writable, stdin: PassThrough | null = null): Promise<{ status?: string }> =>
    new Promise((resolve, reject) => {
      new Exec(config).exec('default', 'web', 'c', command, stdout, null, stdin, false, resolve).catch(reject);
    });

  function collect(): { readonly stream: Writable; text: string } {
    const collected = { stream: new Writable(), text: '' };
    collected.stream._write = (part: Buffer, _, done) => {
      collected.text += part.toString();
      done();
    };
    return collected;
  }

  test('gets the refusal of a dead kubelet over WebSockets', async () => {
    await killKubelet();
    const status = await new Promise((resolve, reject) => {
      new Exec(config)
        .exec('default', 'victim', 'c', ['echo'], collect().stream, null, null, false, resolve)
        .catch(reject);
    });
    expect(status).toMatchObject({
      status: 'Failure',
      message: expect.stringContaining('10250: connect: connection refused'),
    });
  });

  test('runs 50 commands at once, each with its own input', async () => {
    const outputs = await Promise.all(
      Array.from({ length: 50 }, async (_, index) => {
        const output = collect();
        const stdin = new PassThrough();
        stdin.end(`input ${index}`);
        const status = await exec(['cat'], output.stream, stdin);
        return `${status.status} ${output.text}`;
      }),
    );
    expect(outputs).toEqual(Array.from({ length: 50 }, (_, index) => `Success input ${index}`));
  });

  test('forwards a port over WebSocket channels', async () => {
    const input = new PassThrough();
    const output = collect();
    await new PortForward(config).portForward('default', 'web', [7], output.stream, null, input);
    input.write('echo');
    await expect.poll(() => output.text).toBe('echo');
    input.end();
  });
});

test('a client that stops reading stops the process, and no memory fills up', async () => {
  const socket = await upgraded(`/api/v1/namespaces/default/pods/web/exec?command=zeros&stdout=true`);
  let received = 0;
  socket.on('data', (part: Buffer) => {
    received += part.length;
  });
  await expect.poll(() => received).toBeGreaterThan(MEBIBYTE);
  socket.pause();
  const before = process.memoryUsage().rss;
  await new Promise((resolve) => setTimeout(resolve, 500));
  const stopped = received;
  expect(process.memoryUsage().rss - before).toBeLessThan(100 * MEBIBYTE);
  expect((await lab.request('GET', '/api/v1/namespaces/default/pods/web')).code).toBe(200);
  socket.resume();
  await expect.poll(() => received).toBeGreaterThan(stopped + MEBIBYTE);
  socket.destroy();
});

/** A WebSocket connection for version 5 of the remote command protocol, after its handshake. */
function upgraded(target: string): Promise<net.Socket> {
  return new Promise((resolve, reject) => {
    const request = https.request(`${lab.server}${target}`, {
      agent: lab.agent({ keepAlive: false }),
      headers: {
        connection: 'Upgrade',
        upgrade: 'websocket',
        'sec-websocket-version': '13',
        'sec-websocket-key': 'AAAAAAAAAAAAAAAAAAAAAA==',
        'sec-websocket-protocol': 'v5.channel.k8s.io',
      },
    });
    request.on('upgrade', (_response, socket: net.Socket) => resolve(socket));
    request.on('response', (response) => reject(new Error(`HTTP ${response.statusCode}`)));
    request.on('error', reject);
    request.end();
  });
}
