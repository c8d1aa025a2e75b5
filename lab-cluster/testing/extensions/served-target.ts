// A cluster that is served over HTTPS, in real time, with real servers on 127.0.0.1 and a stock kubectl.
import { readFileSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import https from 'node:https';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { METRICS_SERVICE } from '../../api/metrics/api-service-name.ts';
import { createAuthority, createSigned, type KeyPair } from '../../host/node/https/certificates.ts';
import { kubeconfig } from '../../host/node/https/kubeconfig.ts';
import { runKubectl } from '../clients/kubectl.ts';
import { ServedLab } from '../fixtures/served-lab.ts';
import { startMockServer } from './mock-https-server.ts';
import { aggregatedAnswer, type MockAnswer, webhookAnswer } from './mock-servers.ts';
import { type HookCall, type RecordedRequest, type Recording, valueAt } from './recording.ts';
import { bodyText, type ClosedWatch, TAKEOVER_MS, type Target } from './target.ts';

const ADMIN = 'oracle-admin';
const BOOT_MS = 10_000;

/** `kubectl` is the path of the program. */
export async function startServedTarget(recording: Recording, kubectl: string): Promise<Target> {
  const calls: HookCall[] = [];
  const authority = createAuthority(Date.now());
  const handlerOf = (answerOf: typeof webhookAnswer) => (call: HookCall, response: ServerResponse) => {
    calls.push(asOfRecordedUser(call));
    respond(answerOf(recording, call), response);
  };
  const hooks = await startMockServer(authority, 'localhost', handlerOf(webhookAnswer));
  const aggregated = await startMockServer(authority, 'lights.agg.svc', handlerOf(aggregatedAnswer));
  const lab = await new ServedLab().start({ workers: 1 });
  await lab.call('skip', { ms: BOOT_MS });
  await lab.call('kill', { process: 'kube-scheduler' });
  // The recorded cluster had no metrics server.
  await lab.request('DELETE', `/apis/apiregistration.k8s.io/v1/apiservices/${METRICS_SERVICE}`);
  const read = (name: string): string => readFileSync(join(lab.dir, name), 'utf8');
  const pairOf = (commonName: string, organizations: readonly string[]): KeyPair =>
    createSigned(
      { certificate: read('ca.crt'), key: read('ca.key') },
      { subject: { commonName, organizations }, use: 'client' },
      Date.now(),
    );
  const agentOf = ({ certificate, key }: KeyPair): https.Agent => lab.agent({ cert: certificate, key }, true);
  const admin = pairOf(ADMIN, ['system:masters']);
  const agents = { admin: agentOf(admin), bob: agentOf(pairOf('bob', [])), nobody: lab.agent({}, true) };
  const files = { kubeconfig: join(lab.dir, 'recorder.yaml'), cacheDir: join(lab.dir, 'cache') };
  writeFileSync(files.kubeconfig, kubeconfig({ server: lab.server, authority: read('ca.crt'), admin }));
  const send = (request: RecordedRequest): Promise<ClosedWatch> => exchange(agents[request.as_], lab.server, request);
  return {
    servers: {
      hooksPort: hooks.port,
      aggregatedPort: aggregated.port,
      caBundle: Buffer.from(authority.certificate).toString('base64'),
    },
    calls,
    day: new Date(lab.cluster?.dateMs ?? 0).toISOString().slice(0, 10),
    send,
    watch(request) {
      const closed = send(request);
      return () => closed;
    },
    async kubectl(words, input) {
      const { code, out, err } = await runKubectl(kubectl, ['--kubeconfig', files.kubeconfig, ...words], {
        ...files,
        input,
      });
      return { exit: code, stdout: out, stderr: err };
    },
    wait: (ms) => sleep(ms),
    async setControllers(state) {
      await lab.call(state === 'halted' ? 'kill' : 'restart', { process: 'kube-controller-manager' });
      if (state === 'running') await lab.call('skip', { ms: TAKEOVER_MS });
    },
    close: async () => void (await Promise.all([lab.stop(), hooks.close(), aggregated.close()])),
  };
}

function respond(answer: MockAnswer | undefined, response: ServerResponse): void {
  if (answer === undefined) return void response.destroy();
  const headers = { ...answer.headers, 'Content-Length': Buffer.byteLength(answer.text) };
  setTimeout(() => response.writeHead(answer.status, headers).end(answer.text), answer.delayMs).unref();
}

/** The recorder's token had a uid. A certificate has none, but has an id of its own. */
function asOfRecordedUser(call: HookCall): HookCall {
  const { headers, body } = call.request;
  const user = valueAt(body, '/request/userInfo') as Record<string, unknown> | undefined;
  if (user?.['username'] === ADMIN) Object.assign(user, { uid: ADMIN, extra: undefined });
  if (headers['x-remote-user'] !== ADMIN) return call;
  const kept = Object.entries(headers).filter(([name]) => !name.startsWith('x-remote-extra-'));
  return { ...call, request: { ...call.request, headers: { ...Object.fromEntries(kept), 'x-remote-uid': ADMIN } } };
}

function exchange(agent: https.Agent, server: string, request: RecordedRequest): Promise<ClosedWatch> {
  const startMs = Date.now();
  const body = bodyText(request);
  const headers = {
    ...request.headers,
    'Accept-Encoding': 'identity',
    ...(body === '' ? {} : { 'Content-Length': Buffer.byteLength(body) }),
  };
  return new Promise((resolve) => {
    const sent = https.request(server + request.path, { method: request.method, agent, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => (text += part));
      const received = response.headersDistinct as Record<string, string[]>;
      response.on('close', () =>
        resolve({ status: response.statusCode ?? 0, headers: received, text, closedAtMs: Date.now() - startMs }),
      );
    });
    sent.on('error', () => resolve({ status: 0, headers: {}, text: '', closedAtMs: 0 })).end(body);
  });
}
