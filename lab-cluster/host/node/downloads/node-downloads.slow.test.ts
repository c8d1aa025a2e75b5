// Tests downloads over real sockets, from a server and a proxy on loopback. The resolver is a fake.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { fakeSurroundings } from '../../../testing/downloads/fake-surroundings.node.ts';
import { startLoopbackInternet } from '../../../testing/downloads/loopback-internet.node.ts';
import { guardNetwork } from '../../../testing/downloads/network-guard.node.ts';
import { TypedLab } from '../../../testing/sessions/typed-lab.ts';
import { DOWNLOAD_LIMITS } from '../../downloads/checked-get.ts';
import { type DownloadFlags, nodeDownloads } from './node-downloads.ts';
import { createNodeTransport } from './node-transport.ts';

const MANIFEST = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}\n';
const ROUTES: Readonly<Record<string, (response: ServerResponse) => unknown>> = {
  '/pod.yaml': (response) => response.end(MANIFEST),
  '/cut': (response) =>
    response.writeHead(200, { 'content-length': 999 }).write(MANIFEST, () => response.socket?.end()),
  '/cut-chunks': (response) => response.write(MANIFEST, () => response.socket?.end()),
  '/slow': (response) => response.write(MANIFEST),
  '/announced': (response) => response.writeHead(200, { 'content-length': 1e9 }).flushHeaders(),
  '/large': (response) => response.write('#'.repeat(20_000)),
  '/loop': (response) => response.writeHead(302, { location: '/loop' }).end(),
};
const received: IncomingHttpHeaders[] = [];
const internet = await startLoopbackInternet(({ url = '', headers }, response) => {
  received.push(headers);
  ROUTES[url]?.(response);
});
const lab = await TypedLab.start({ workers: 1 });
const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-downloads-'));
afterAll(() => {
  internet.close();
  rmSync(folder, { recursive: true });
});

const url = 'https://files.test/pod.yaml';
const allowed: DownloadFlags = { isAllowed: true, privateAddresses: [], cacheFile: undefined };
const behind = ({ proxy, ca }: { proxy: string; ca?: string }, addresses = ['203.0.113.7']) =>
  createNodeTransport(
    {},
    fakeSurroundings({ environment: { HTTPS_PROXY: proxy }, lookUp: async () => addresses, ...(ca && { ca }) }),
  );
const run = (script: string, ...args: Required<Parameters<typeof nodeDownloads.downloadByFlags>>) =>
  new ScriptRunner(lab.cluster, { awaitedDownload: nodeDownloads.downloadByFlags(...args) }).runWaiting(script);

test('connects to the address that it has checked, with one lookup', async () => {
  const answers = [['127.0.0.1']];
  const transport = createNodeTransport(
    {},
    fakeSurroundings({ lookUp: async () => answers.shift() ?? [], ca: internet.ca }),
  );
  const download = nodeDownloads.downloadByFlags({ ...allowed, privateAddresses: ['127.0.0.1'] }, transport);
  for (const host of ['files.test', '127.0.0.1'])
    expect(await download({ url: `https://${host}:${internet.port}/pod.yaml` })).toMatchObject({ body: MANIFEST });
});

test('sends the login of the proxy only to the proxy, and checks the certificate', async () => {
  const proxy = internet.proxy.replace('//', '//me:p%40ss@');
  expect(await nodeDownloads.downloadByFlags(allowed, behind({ ...internet, proxy }))({ url })).toMatchObject({
    body: MANIFEST,
  });
  expect(internet.tunnels.at(-1)?.headers).toMatchObject({
    host: '203.0.113.7:443',
    'proxy-authorization': `Basic ${btoa('me:p@ss')}`,
  });
  expect(Object.keys(received.at(-1) ?? {})).toEqual(['host', 'user-agent', 'accept-encoding', 'accept', 'connection']);
  expect(await nodeDownloads.downloadByFlags(allowed, behind({ proxy }))({ url })).toMatchObject({
    sentence: expect.stringContaining('the certificate of files.test is not trusted'),
  });
});

test.each([
  [502, [], ['203.0.113.7:443', '[2001:db8::1]:443'], { body: MANIFEST }],
  [
    403,
    [],
    ['203.0.113.7:443'],
    { sentence: expect.stringContaining('if you trust files.test, add it to --allow-address.') },
  ],
  [403, ['files.test'], ['files.test:443'], { body: MANIFEST }],
  [407, [], ['203.0.113.7:443'], { sentence: expect.stringContaining('needs a valid login') }],
])(
  'a proxy that answers %i for an address, with the named hosts %j, is asked for %j',
  async (status, privateAddresses, targets, result) => {
    const server = await startLoopbackInternet(
      (_request, response) => response.end(MANIFEST),
      (target) => (target.startsWith('203.') ? status : 200),
    );
    onTestFinished(() => server.close());
    const download = nodeDownloads.downloadByFlags(
      { ...allowed, privateAddresses },
      behind(server, ['2001:db8::1', '203.0.113.7']),
    );
    expect(await download({ url })).toMatchObject(result);
    expect(server.tunnels.map((tunnel) => tunnel.url)).toEqual(targets);
  },
);

test.each([
  ['cut', {}, ' failed, because the connection closed before the whole file had arrived.'],
  ['cut-chunks', {}, ' failed, because the connection closed before the whole file had arrived.'],
  ['slow', { silentSeconds: 0.1 }, ' failed, because the server sent nothing for 0.1 seconds.'],
  ['slow', { seconds: 0.1 }, ' failed, because it took more than 0.1 seconds.'],
  ['announced', {}, ' was refused, because the file is larger than 64 MB.'],
  ['large', { megabytes: 0.01 }, ' was refused, because the file is larger than 0.01 MB.'],
  ['loop', {}, ', which leads to https://files.test/loop, failed, because the server redirects more than 5 times.'],
])(
  'a download of /%s with the limits %j gives one sentence, and leaves no file or object',
  async (name, limits, end) => {
    const [address, cacheFile] = [`https://files.test/${name}`, path.join(folder, name)];
    const script = `curl -sSLO ${address} || wget ${address} || kubectl apply -n kube-public -f ${address} || echo failed; ls -A; kubectl get pods -n kube-public -o name`;
    const { stdout, stderr } = await run(script, { ...allowed, cacheFile }, behind(internet), {
      ...DOWNLOAD_LIMITS,
      ...limits,
    });
    expect(stderr.match(/The download of.*/g)).toEqual(Array(3).fill(`The download of ${address}${end}`));
    expect([stdout, existsSync(cacheFile)]).toEqual(['failed\n', false]);
  },
);

test('leaves a file alone that is not a cache', async () => {
  const cacheFile = path.join(folder, 'package.json');
  writeFileSync(cacheFile, '{}');
  const result = await nodeDownloads.downloadByFlags({ ...allowed, cacheFile }, behind(internet))({ url });
  expect([result, readFileSync(cacheFile, 'utf8')]).toMatchObject([
    { sentence: expect.stringContaining('its "format" must be') },
    '{}',
  ]);
});

test('the guard of the tests notices a download', async () => {
  const endGuard = guardNetwork();
  await nodeDownloads.downloadByFlags(allowed, behind(internet))({ url });
  expect(endGuard()).toEqual([new URL(internet.proxy).host]);
});

test('with the server gone, a session and a link replay to the same hash, and a rewind and the cache work', async () => {
  const server = await startLoopbackInternet((_request, response) => response.end(MANIFEST));
  const flags = { ...allowed, cacheFile: path.join(folder, 'class.json') };
  expect((await run(`kubectl apply -f ${url}`, flags, behind(server), DOWNLOAD_LIMITS)).output).toBe(
    'pod/web created\n',
  );
  server.close();
  const endGuard = guardNetwork();
  onTestFinished(() => void endGuard());
  lab.wait(10);
  const { traceHash, nowUs } = lab.cluster;
  const other = await TypedLab.start({ workers: 1 });
  const { text } = await lab.call('saveSessionFile', null);
  expect(await other.call('openSessionFile', { text })).toMatchObject({
    outcome: 'replayed',
    replay: { hash: traceHash },
  });
  const { fragment } = await lab.call('makeLink', { files: {}, commands: [`kubectl apply -f ${url}`] });
  expect([await other.call('openLink', { address: fragment }), other.cluster.traceHash]).toEqual([
    { type: 'replayed' },
    traceHash,
  ]);
  await lab.call('rewind', { timeUs: nowUs - 1_000_000 });
  const offline = await run(
    `kubectl get -o name -f ${url}; curl -sS ${url}; curl -sS ${url}2`,
    { ...flags, isAllowed: false },
    behind(server),
    DOWNLOAD_LIMITS,
  );
  expect(offline).toMatchObject({
    stdout: `pod/web\n${MANIFEST}`,
    stderr: expect.stringContaining('with --allow-downloads'),
  });
  expect(endGuard()).toEqual([]);
});
