// Tests real calls to servers on this computer, alone and from a served cluster.
import { once } from 'node:events';
import { createServer as createPlainServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Webhook } from '../../../api/admissionregistration/webhooks.ts';
import { type DialRequest, MAX_ANSWER_BYTES, TOO_LARGE } from '../../../index.ts';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { CONFIG_MAPS, configMap, registration, type SentReview } from '../../../testing/fixtures/webhook-lab.ts';
import { createAuthority, createSigned } from '../https/certificates.ts';
import { callLoopback } from './loopback-call.ts';

const YEAR_MS = 365 * 86_400_000;
const authority = createAuthority(Date.now());
const caBundle = Buffer.from(authority.certificate).toString('base64');
const servers: Server[] = [];

async function listen(server: Server): Promise<number> {
  servers.push(server.listen(0, '127.0.0.1'));
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

function serve(handle: RequestListener, altNames = ['localhost', '127.0.0.1'], nowMs = Date.now()): Promise<number> {
  const { certificate: cert, key } = createSigned(
    authority,
    { subject: { commonName: 'hook' }, use: 'server', altNames },
    nowMs,
  );
  return listen(createServer({ cert, key }, handle));
}

async function call(port: number, changes: Partial<DialRequest> = {}): Promise<string> {
  const place = { host: 'localhost', port, serverName: 'localhost', caBundle };
  const request = {
    ...place,
    method: 'POST',
    target: '/',
    headers: [['Host', 'localhost'] as const],
    body: '{}',
    timeoutMs: 60_000,
    canStream: false,
  };
  const answer = await callLoopback({ ...request, ...changes }, { cancel: undefined, isCancelled: false });
  return answer.ok ? answer.body : answer.problem;
}

afterAll(() => {
  for (const server of servers) server.close().closeAllConnections();
});

describe('a call to this computer', () => {
  const hello: RequestListener = (_, response) => response.end('hello');

  it("verifies the certificate, and reports it in Go's words", async () => {
    const port = await serve(hello, ['localhost']);
    const other = Buffer.from(createAuthority(Date.now()).certificate).toString('base64');
    expect(await call(port)).toBe('hello');
    expect(await call(port, { caBundle: other })).toBe(
      'tls: failed to verify certificate: x509: certificate signed by unknown authority',
    );
    expect(await call(port, { serverName: 'a.b.svc' })).toContain(
      'x509: certificate is valid for localhost, not a.b.svc',
    );
    expect(await call(port, { serverName: '127.0.0.1' })).toContain("because it doesn't contain any IP SANs");
    expect(await call(await serve(hello, ['localhost'], Date.now() - 2 * YEAR_MS))).toMatch(
      /has expired or is not yet valid: current time .* is after/,
    );
  });

  it('reports a server that has ended, speaks no TLS, closes the connection or never answers', async () => {
    const port = await serve(hello);
    await once(servers.at(-1)?.close() as Server, 'close');
    expect(await call(port, { host: '127.0.0.1' })).toBe(`dial tcp 127.0.0.1:${port}: connect: connection refused`);
    expect(await call(await listen(createPlainServer(hello)))).toBe('http: server gave HTTP response to HTTPS client');
    expect(await call(await serve(({ socket }) => socket.destroy()))).toBe('EOF');
    expect(await call(await serve(() => {}), { timeoutMs: 50 })).toBe('context deadline exceeded');
  });

  it('stops reading an answer that is too large, also a packed one', async () => {
    const part = Buffer.alloc(1 << 20);
    expect(
      await call(await serve((_, response) => void Readable.from(Array<Buffer>(100).fill(part)).pipe(response))),
    ).toBe(TOO_LARGE);
    const packed =
      (bytes: Buffer): RequestListener =>
      (_, response) =>
        response.setHeader('Content-Encoding', 'gzip').end(gzipSync(bytes));
    expect(await call(await serve(packed(Buffer.alloc(MAX_ANSWER_BYTES + 1))))).toBe(TOO_LARGE);
    expect(await call(await serve(packed(Buffer.from('small'))))).toBe('small');
  });
});

describe('a served cluster with a webhook on this computer', () => {
  let lab: ServedLab;
  let onReview: (review: SentReview, response: ServerResponse) => void = () => {};
  let calls = 0;
  let port = 0;
  const allow = ({ uid }: SentReview, response: ServerResponse): void =>
    void response.end(
      JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response: { uid, allowed: true } }),
    );
  const register = async (name: string, clientConfig: NonNullable<Webhook['clientConfig']>): Promise<void> => {
    const matchConditions = [{ name: 'own', expression: `request.name == "${name}"` }];
    const { path, body } = registration('Validating', name, {
      clientConfig: { ...clientConfig, caBundle },
      matchConditions,
      timeoutSeconds: 30,
    });
    expect((await lab.request('POST', path, { body })).code).toBe(201);
  };
  const create = async (name: string, query = ''): Promise<number> =>
    (await lab.request('POST', CONFIG_MAPS + query, { body: configMap(name) })).code;

  beforeAll(async () => {
    const handle: RequestListener = (request, response) => {
      calls++;
      void json(request).then((review) => onReview((review as { request: SentReview }).request, response));
    };
    port = await serve(handle, ['127.0.0.1', 'outside.default.svc']);
  });
  beforeEach(async () => {
    lab = await new ServedLab().start({ workers: 1 });
  });
  afterEach(() => lab.stop());

  it('answers other requests while the webhook is asked, and virtual time does not end the call', async () => {
    await register('slow', { url: `https://127.0.0.1:${port}` });
    const asked = new Promise<Parameters<typeof allow>>((resolve) => (onReview = (...question) => resolve(question)));
    const slow = create('slow', '?timeout=32s');
    const question = await asked;
    expect(await create('other')).toBe(201);
    await lab.call('skip', { ms: 120_000 });
    allow(...question);
    expect(await slow).toBe(201);
  });

  it('does not call it while calls to this computer are forbidden', async () => {
    await register('forbidden', { url: `https://127.0.0.1:${port}` });
    onReview = allow;
    const before = calls;
    await lab.call('callComputer', { on: false });
    expect([await create('forbidden'), calls]).toEqual([500, before]);
    await lab.call('callComputer', { on: true });
    expect(await create('forbidden')).toBe(201);
  });

  it('reaches it through a Service of type ExternalName, and a rewind does not call it again', async () => {
    const service = { metadata: { name: 'outside' }, spec: { type: 'ExternalName', externalName: 'localhost' } };
    await lab.request('POST', '/api/v1/namespaces/default/services', { body: service });
    await register('named', { service: { namespace: 'default', name: 'outside', port } });
    onReview = allow;
    expect(await create('named')).toBe(201);
    const { timeUs } = await lab.call('pause', null);
    const before = calls;
    await lab.call('rewind', { timeUs });
    expect([lab.cluster?.objectAt('configmaps/default/named')?.kind, calls]).toEqual(['ConfigMap', before]);
  });

  it('does not call it in a lesson, also not for the starting state', async () => {
    const { body } = registration('Validating', 'lesson', {
      clientConfig: { url: `https://127.0.0.1:${port}`, caBundle },
    });
    const goals = [{ title: 'It exists', object: 'configmap/made' }];
    const tasks = [
      {
        title: 'Create it',
        text: 'Create it.',
        goals,
        solution: 'kubectl create configmap made',
        explanation: 'Done.',
      },
    ];
    const start = 'kubectl apply -f hook.json\nkubectl create configmap early || true';
    const lesson = { title: 'Webhooks', chapter: 'Tests', summary: 'A webhook.', minutes: 1, start, tasks };
    const before = calls;
    await lab.call('startLesson', {
      folder: { 'lesson.yaml': JSON.stringify(lesson), 'files/hook.json': JSON.stringify(body) },
    });
    const { text } = await lab.request('POST', CONFIG_MAPS, { body: configMap('made') });
    expect([text, calls]).toEqual([expect.stringContaining('connection refused (kubelab calls'), before]);
  });
});
