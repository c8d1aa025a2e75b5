// A watch through an APIService, over real connections: from a client to the served cluster, and on to a server on this
// computer.
import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import https from 'node:https';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type MockHttpsServer, startMockServer } from '../../../testing/extensions/mock-https-server.ts';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { createAuthority } from './certificates.ts';

const EVENT = '{"type":"ADDED","object":{"metadata":{"name":"désk"},"size":12345678901234567890}}\n';
const PATIENT = { timeout: 120_000 };

const lab = new ServedLab();
const watches: ServerResponse[] = [];
let server: MockHttpsServer;

beforeAll(async () => {
  const authority = createAuthority(Date.now());
  server = await startMockServer(authority, 'lights.default.svc', ({ path }, response) => {
    response.writeHead(200, { 'Content-Type': 'application/json' });
    if (!path.includes('watch=true')) return void response.end('{"kind":"APIResourceList","resources":[]}');
    response.flushHeaders();
    watches.push(response);
  });
  await lab.start({ workers: 1 });
  await lab.call('skip', { ms: 10_000 });
  const service = { metadata: { name: 'lights' }, spec: { type: 'ExternalName', externalName: 'localhost' } };
  await lab.request('POST', '/api/v1/namespaces/default/services', { body: service });
  const spec = {
    group: 'lights.example',
    version: 'v1',
    groupPriorityMinimum: 50,
    versionPriority: 5,
    service: { namespace: 'default', name: 'lights', port: server.port },
    caBundle: Buffer.from(authority.certificate).toString('base64'),
  };
  await lab.request('POST', '/apis/apiregistration.k8s.io/v1/apiservices', {
    body: { metadata: { name: 'v1.lights.example' }, spec },
  });
  await vi.waitFor(async () => expect((await lab.request('GET', '/apis/lights.example/v1')).code).toBe(200), PATIENT);
});

afterAll(() => Promise.all([lab.stop(), server.close()]));

async function openWatch(): Promise<{ readonly client: IncomingMessage; readonly served: ServerResponse }> {
  const sent = https.get(`${lab.server}/apis/lights.example/v1/lamps?watch=true`, { agent: lab.agent() });
  const [client] = (await once(sent, 'response')) as [IncomingMessage];
  return { client: client.setEncoding('utf8'), served: watches.at(-1) as ServerResponse };
}

test('passes on each event unchanged while the watch is open, and then its end', async () => {
  const { client, served } = await openWatch();
  const bytes = Buffer.from(EVENT);
  const inCharacter = bytes.indexOf(0xa9);
  served.write(bytes.subarray(0, inCharacter));
  served.write(bytes.subarray(inCharacter));
  expect(await once(client, 'data')).toEqual([EVENT]);
  served.end();
  await once(client, 'end');
  expect(client.complete).toBe(true);
});

test('closes the watch at the server when its client leaves', async () => {
  const { client, served } = await openWatch();
  client.destroy();
  await once(served, 'close');
  expect(served.writableEnded).toBe(false);
});
