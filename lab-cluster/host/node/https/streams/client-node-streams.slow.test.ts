// Tests the streams of the official JavaScript client with the shell, tools and server of an nginx container.
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { Cp, Exec, KubeConfig, PortForward, type V1Status } from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ServedLab } from '../../../../testing/fixtures/served-lab.ts';

const LARGE_BYTES = 100 * 1024 * 1024;
const PAGES = '/usr/share/nginx/html';
const hash = (data: Buffer): string => createHash('sha1').update(data).digest('hex');
const config = new KubeConfig();

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  const spec = { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx' }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  await lab.request('POST', '/api/v1/namespaces/default/pods', { body });
  await lab.call('skip', { ms: 10_000 });
  config.loadFromFile(lab.kubeconfig);
});
afterAll(() => lab.stop());

test('a shell in a terminal sees each size of the terminal, and its exit code arrives', async () => {
  let shown = '';
  const screen = Object.assign(new PassThrough(), { columns: 101, rows: 33 });
  screen.on('data', (part: Buffer) => (shown += part.toString()));
  const keys = new PassThrough();
  const status = new Promise<V1Status>((resolve, reject) => {
    new Exec(config).exec('default', 'web', 'c', ['bash'], screen, null, keys, true, resolve).catch(reject);
  });
  await expect.poll(() => shown).toContain('root@web:/# ');
  keys.write('stty size\r');
  await expect.poll(() => shown).toContain('33 101\r\n');
  Object.assign(screen, { columns: 90, rows: 20 }).emit('resize');
  keys.write('stty size\r');
  await expect.poll(() => shown).toContain('20 90\r\n');
  keys.write('exit 3\r');
  expect(await status).toMatchObject({
    status: 'Failure',
    details: { causes: [{ reason: 'ExitCode', message: '3' }] },
  });
});

test('discards the output that the client has not asked for, however long it is', async () => {
  expect(await printedBy('head -c 5000000 /dev/zero >&2; echo out')).toBe('out\n');
  const errors = new PassThrough();
  await new Exec(config).exec(
    'default',
    'web',
    'c',
    ['sh', '-c', 'echo out; echo error >&2'],
    null,
    errors,
    null,
    false,
  );
  expect(await text(errors)).toBe('error\n');
});

test('100 MiB arrive unchanged in a container, and return through exec and through a forwarded port', async () => {
  const data = randomBytes(LARGE_BYTES);
  const folder = path.join(lab.dir, 'pages');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'large'), data);
  // The client does not wait for the end of the copy.
  await new Cp(config).cpToPod('default', 'web', 'c', folder, PAGES);
  await expect.poll(() => printedBy(`stat -c %s ${PAGES}/large`)).toBe(`${LARGE_BYTES}\n`);
  const copy = new PassThrough();
  await start(`cat ${PAGES}/large`, copy);
  expect(hash(await buffer(copy))).toBe(hash(data));

  const request = new PassThrough();
  const response = new PassThrough();
  const forwarded = await new PortForward(config).portForward('default', 'web', [80], response, null, request);
  if (typeof forwarded === 'function') throw new Error('the client returns a socket unless it may retry');
  forwarded.on('close', () => response.end());
  request.write('GET /large HTTP/1.1\r\nHost: web\r\nConnection: close\r\n\r\n');
  const received = await buffer(response);
  expect(hash(received.subarray(received.indexOf('\r\n\r\n') + 4))).toBe(hash(data));
});

test('a command waits while the client does not read, and loses nothing', async () => {
  const output = new PassThrough();
  const socket = await start(`head -c ${LARGE_BYTES} /dev/zero; touch /tmp/done`, output);
  await once(output, 'readable');
  socket.pause();
  await lab.call('skip', { ms: 10_000 });
  expect(await printedBy('test -e /tmp/done; echo $?')).toBe('1\n');
  socket.resume();
  expect((await buffer(output)).length).toBe(LARGE_BYTES);
  expect(await printedBy('test -e /tmp/done; echo $?')).toBe('0\n');
});

test('a stream closes when its kubelet is killed, and commands run again after the restart', async () => {
  const socket = await start('cat /dev/zero', new Writable({ write: (_part, _encoding, done) => done() }));
  const closed = once(socket, 'close');
  await once(socket, 'message');
  await lab.call('kill', { process: 'kubelet/node-1' });
  await closed;
  const refused = await new Promise<V1Status>((resolve, reject) => {
    new Exec(config)
      .exec('default', 'web', 'c', ['hostname'], new PassThrough(), null, null, false, resolve)
      .catch(reject);
  });
  expect(refused).toMatchObject({
    status: 'Failure',
    message: expect.stringContaining(':10250: connect: connection refused'),
  });
  await lab.call('restart', { process: 'kubelet/node-1' });
  await lab.call('skip', { ms: 10_000 });
  expect(await printedBy('hostname')).toBe('web\n');
});

function start(script: string, stdout: Writable): ReturnType<Exec['exec']> {
  return new Exec(config).exec('default', 'web', 'c', ['sh', '-c', script], stdout, null, null, false);
}

async function printedBy(script: string): Promise<string> {
  const output = new PassThrough();
  await start(script, output);
  return text(output);
}
