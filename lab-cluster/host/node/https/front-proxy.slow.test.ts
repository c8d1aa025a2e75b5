// A server on this computer that demands the API server's client certificate, as one built on k8s.io/apiserver does.
import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { CONFIG_MAPS, configMap, registration } from '../../../testing/fixtures/webhook-lab.ts';
import { createAuthority, createSigned } from './certificates.ts';

const lab = new ServedLab();
const authority = createAuthority(Date.now());
const caBundle = Buffer.from(authority.certificate).toString('base64');
const methods = new Set<string | undefined>();
let trusted: Record<string, string>;
let server: Server;
let port: number;

const read = async (target: string) => JSON.parse((await lab.request('GET', target)).text);

beforeAll(async () => {
  await lab.start({ workers: 1 });
  await lab.call('skip', { ms: 10_000 });
  const map = '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication';
  trusted = (await read(map)).data;
  const altNames = ['lights.default.svc', 'localhost'];
  const { certificate: cert, key } = createSigned(
    authority,
    { subject: { commonName: 'lights' }, use: 'server', altNames },
    Date.now(),
  );
  const options = {
    cert,
    key,
    ca: trusted['requestheader-client-ca-file'],
    requestCert: true,
    rejectUnauthorized: true,
  };
  server = createServer(options, ({ socket, headers, method }, response) => {
    methods.add(method);
    const proxy = (socket as TLSSocket).getPeerCertificate().subject.CN;
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify({ kind: 'APIResourceList', resources: [], proxy, user: headers['x-remote-user'] }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ({ port } = server.address() as AddressInfo);
});

afterAll(async () => {
  server.close().closeAllConnections();
  await lab.stop();
});

test('an aggregated server verifies the API server with the ConfigMap, and learns the user', async () => {
  const service = { metadata: { name: 'lights' }, spec: { type: 'ExternalName', externalName: 'localhost' } };
  await lab.request('POST', '/api/v1/namespaces/default/services', { body: service });
  const version = { group: 'lights.example', version: 'v1', groupPriorityMinimum: 50, versionPriority: 5 };
  const spec = { ...version, service: { namespace: 'default', name: 'lights', port }, caBundle };
  await lab.request('POST', '/apis/apiregistration.k8s.io/v1/apiservices', {
    body: { metadata: { name: 'v1.lights.example' }, spec },
  });
  await vi.waitFor(async () => expect((await lab.request('GET', '/apis/lights.example/v1')).code).toBe(200), {
    timeout: 120_000,
  });
  const { proxy, user } = await read('/apis/lights.example/v1/lamps');
  expect(user).toBe('kubernetes-admin');
  expect(trusted['requestheader-allowed-names']).toBe(JSON.stringify([proxy]));
});

test('a webhook does not get the certificate', async () => {
  const hook = registration('Validating', 'lights', {
    clientConfig: { url: `https://localhost:${port}`, caBundle },
    timeoutSeconds: 30,
  });
  await lab.request('POST', hook.path, { body: hook.body });
  const { text } = await lab.request('POST', CONFIG_MAPS, { body: configMap('colours') });
  expect(text).toContain('failed calling webhook');
  expect(methods).not.toContain('POST');
});
