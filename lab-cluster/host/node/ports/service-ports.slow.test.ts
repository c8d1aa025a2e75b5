// Tests that programs on this computer reach the Services of a running cluster: ports, pages, packets, guards, rewinds
// and the end.
import { createServer, connect as connectSocket } from 'node:net';
import { request } from 'node:http';
import { request as secureRequest } from 'node:https';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { LabCalls } from '../../lab-calls.ts';
import { LabHost } from '../../lab-host.ts';
import { nodePlatform } from '../platform.ts';
import type { ServicePort } from '../../protocol.ts';
import { portsFor } from '../../service-ports.ts';
import type { PacketWalk } from '../../../index.ts';
import { listenLocally } from './local-port.ts';

let ports: readonly ServicePort[] = [];
const walks: PacketWalk[] = [];
const host: LabHost = new LabHost(
  (message) => {
    if (!('event' in message)) calls.take(message);
    else if (message.event === 'services') ({ ports } = message);
    else if (message.event === 'packet') walks.push(message.walk);
  },
  nodePlatform,
  { listen: listenLocally },
);
const calls = new LabCalls((call) => void host.receive(call));
const soon = { timeout: 20_000 };
const labels = { app: 'web' };

function create(plural: string, object: object): Promise<unknown> {
  return calls.call('api', {
    method: 'POST',
    path: `/api/v1/namespaces/default/${plural}`,
    body: { apiVersion: 'v1', ...object },
  });
}

function createService(
  name: string,
  type: string,
  port: number,
  selector: object = labels,
  targetPort = 80,
): Promise<unknown> {
  const spec = { type, selector, ports: [{ port, targetPort }] };
  return create('services', { kind: 'Service', metadata: { name }, spec });
}

const localOf = (service: string): string => ports.find((port) => port.service === `default/${service}`)?.local ?? '';

function get(
  url: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<{ readonly status: number; readonly text: string }> {
  return new Promise((resolve, reject) => {
    const send = url.startsWith('https:') ? secureRequest : request;
    const sent = send(url, { headers, agent: false, rejectUnauthorized: false }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => (text += part));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }));
    });
    sent.on('error', reject).end();
  });
}

beforeAll(async () => {
  await calls.call('start', { seed: 1, workers: 2 });
  await calls.call('reachServices', { on: true });
  await create('pods', {
    kind: 'Pod',
    metadata: { name: 'web', labels },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  });
  await createService('web', 'LoadBalancer', 18_080);
  await createService('node', 'NodePort', 80);
  await createService('inside', 'ClusterIP', 80);
  await createService('empty', 'LoadBalancer', 80, { app: 'none' });
  await calls.call('skip', { ms: 20_000 });
  await vi.waitFor(() => expect(ports).toHaveLength(3), soon);
}, 60_000);

afterAll(async () => {
  await calls.call('reachServices', { on: false });
  await calls.call('pause', null);
});

test('a Service with a load balancer or node port is on a port of 127.0.0.1, others are not', async () => {
  expect(ports.find(({ service }) => service === 'default/web')).toMatchObject({
    port: 18_080,
    address: expect.stringMatching(/^198\.51\.100\.\d+:18080$/),
    local: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/),
  });
  expect(localOf('inside')).toBe('');
  expect((await get(localOf('web'))).text).toContain('Welcome to nginx!');
  expect((await get(localOf('node'))).text).toContain('Welcome to nginx!');
}, 60_000);

test('a request passes the load balancer, the node and the rules of the Service, and begins an episode', async () => {
  walks.length = 0;
  await get(localOf('web'));
  // The walk of an earlier test's request may still arrive.
  const walk = (): PacketWalk | undefined =>
    walks.find(({ title }) => title === 'Request to Service default/web from this computer');
  await expect.poll(walk, soon).toMatchObject({ outcome: 'answered' });
  const way = walk()?.hops.filter(({ direction }) => direction === 'out') ?? [];
  const places = way.map(({ place }) => place.replace(/\d+$/, 'N'));
  expect(places).toEqual(expect.arrayContaining(['client', 'load balancer', 'node-N', 'default/web']));
  const [newest] = await calls.call('episodes', { limit: 1 });
  expect(newest?.title).toBe('open Service web');
}, 60_000);

test('a Service without ready pods answers with the reason', async () => {
  expect(await get(localOf('empty'))).toMatchObject({ status: 502, text: expect.stringContaining('has no endpoints') });
}, 60_000);

test('a Service has an https address if its server speaks TLS, whatever its port is', async () => {
  const app = { app: 'secure' };
  const ports8443 = [{ containerPort: 8443 }];
  await create('pods', {
    kind: 'Pod',
    metadata: { name: 'secure', labels: app },
    spec: { containers: [{ name: 'c', image: 'example/secure', ports: ports8443 }] },
  });
  await createService('secure', 'NodePort', 443, app, 8443);
  await createService('plain', 'NodePort', 443);
  await calls.call('skip', { ms: 20_000 });
  await expect.poll(() => localOf('secure'), soon).toMatch(/^https:/);
  await expect.poll(() => localOf('plain'), soon).toMatch(/^http:/);
  expect(await get(localOf('secure'))).toMatchObject({ status: 200, text: expect.stringContaining('secure') });
  expect((await get(localOf('plain'))).status).toBe(200);
  await expect(get(localOf('plain').replace('http:', 'https:'))).rejects.toThrow(/wrong version number|packet length/);
}, 60_000);

test('a browser that uses a foreign host name is rejected, other programs may use any name', async () => {
  const browser = { 'accept-language': 'en' };
  expect((await get(localOf('web'), { host: 'evil.example:80', ...browser })).status).toBe(421);
  expect((await get(localOf('web'), { host: 'localhost', ...browser })).status).toBe(200);
  expect((await get(localOf('web'), { host: 'shop.example' })).status).toBe(200);
  await calls.call('allowHost', { host: 'editor.example' });
  expect((await get(localOf('web'), { host: 'editor.example', ...browser })).status).toBe(200);
}, 60_000);

test('a port that another program uses is replaced by one that depends on the name of the Service', async () => {
  const visit = { service: 'default/busy', port: 80, to: { address: '198.51.100.9', port: 80 } };
  const [own = 0, named] = portsFor(visit);
  expect(own).toBe(8080);
  expect(portsFor({ ...visit })[1]).toBe(named);
  const other = createServer();
  const taken = await new Promise<number>((resolve) =>
    other.listen(0, '127.0.0.1', () => resolve((other.address() as { readonly port: number }).port)),
  );
  const unused = (): never => {
    throw new Error('nothing connects');
  };
  const local = await listenLocally({ ports: [taken], connect: unused, onProblem: unused });
  expect(local.port).not.toBe(taken);
  local.close();
  other.close();
});

test('a rewind to before the Service closes its port, and the request is run again by a later one', async () => {
  await createService('late', 'NodePort', 80);
  await calls.call('skip', { ms: 5_000 });
  await expect.poll(() => localOf('late'), soon).not.toBe('');
  const local = localOf('late');
  expect((await get(local)).status).toBe(200);
  const { timeUs } = await calls.call('pause', null);
  await calls.call('rewind', { timeUs });
  const [newest] = await calls.call('episodes', { limit: 1 });
  expect(newest?.title).toBe('open Service late');
  await calls.call('rewind', { timeUs: (newest?.startUs ?? 0) - 5_500_000 });
  await calls.call('resume', null);
  await expect.poll(() => localOf('late'), soon).toBe('');
  const refused = new Promise((resolve) =>
    connectSocket(Number(local.split(':').at(-1)), '127.0.0.1').on('error', resolve),
  );
  expect(await refused).toMatchObject({ code: 'ECONNREFUSED' });
}, 60_000);
