// Tests each way from a real browser into a cluster: the application's own cookie arrives, and another program's is
// never recorded.
import { mkdtempSync, rmSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { request as secureRequest } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CONNECTION_STREAM, outsidePorts } from '../../index.ts';
import { ServedLab } from '../../testing/fixtures/served-lab.ts';
import { createTerminalLink } from '../terminal-link.ts';
import { openSavedFolder } from '../node/disk/saved-folder.ts';
import { listenLocally } from '../node/ports/local-port.ts';
import { withUser } from '../../features/computer/computer-link.ts';
import type { SessionLink, SessionReceiver } from '../gateway.ts';

const HERE = '/api/v1/namespaces/default';
const FOREIGN = 'made-up-login-4711';
const BROWSER = { 'user-agent': 'Mozilla/5.0', 'proxy-authorization': `Basic ${FOREIGN}` };
const SITE =
  'server { listen 80; location /login { add_header Set-Cookie "user=$arg_as"; return 200; } location / { return 200 "got $http_cookie."; } }';
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-cookies-'));

type Get = (lab: ServedLab, target: string, headers: Readonly<Record<string, string>>) => Promise<string>;

async function open(dir: string): Promise<ServedLab> {
  const lab = new ServedLab(undefined, {
    openSaved: (wanted, report) => Promise.resolve(openSavedFolder(wanted, report)),
  });
  await lab.call('keep', { dir: path.join(root, dir), holder: 'test' });
  await lab.start({ workers: 1 });
  return lab;
}

async function withSites(lab: ServedLab): Promise<ServedLab> {
  const labels = { app: 'web' };
  const command = ['sh', '-c', `echo '${SITE}' >/etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`];
  const create = async (kind: string, name: string, spec: object): Promise<void> => {
    const body = { apiVersion: 'v1', kind, metadata: { name, labels: { app: name } }, spec };
    expect(await lab.request('POST', `${HERE}/${kind.toLowerCase()}s`, { body })).toMatchObject({ code: 201 });
  };
  await create('Pod', 'web', { containers: [{ name: 'c', image: 'nginx', command }] });
  await create('Service', 'web', { type: 'NodePort', selector: labels, ports: [{ port: 80 }] });
  await create('Pod', 'secure', {
    containers: [{ name: 'c', image: 'example/secure', ports: [{ containerPort: 8443 }] }],
  });
  await lab.call('skip', { ms: 20_000 });
  return lab;
}

async function close(lab: ServedLab): Promise<void> {
  await lab.call('unkeep', null);
  await lab.stop();
}

function throughPort(connect: (lab: ServedLab, receiver: SessionReceiver) => SessionLink, send = request): Get {
  return async (lab, target, headers) => {
    const local = await listenLocally({
      ports: [],
      connect: (receiver) => connect(lab, receiver),
      onProblem: () => {},
    });
    const options = {
      host: '127.0.0.1',
      port: local.port,
      path: target,
      headers,
      agent: false,
      rejectUnauthorized: false,
    };
    const body = await text(
      await new Promise<IncomingMessage>((resolve, reject) => send(options, resolve).on('error', reject).end()),
    );
    local.close();
    return body;
  };
}

const visitOf = ({ host }: ServedLab) => outsidePorts(host.lab.cluster.parts)[0] ?? expect.unreachable();
const servicePort = throughPort((lab, receiver) => lab.host.lab.gateway.visit(visitOf(lab), receiver));

/** Like kubectl, it sends nothing before the API server has opened the session. */
function forwardTo(pod: string, port: number): (lab: ServedLab, receiver: SessionReceiver) => SessionLink {
  return (lab, receiver) => {
    let onOpen = (): void => {};
    const opened = new Promise<void>((resolve) => (onOpen = resolve));
    const link = lab.host.lab.gateway.connect(withUser({ method: 'POST', path: `${HERE}/pods/${pod}/portforward` }), {
      ...receiver,
      opened: onOpen,
    });
    const send: SessionLink['send'] = (messages) => void opened.then(() => link.send(messages));
    send([{ type: 'connect', stream: CONNECTION_STREAM, port }]);
    return { send, close: () => link.close() };
  };
}

const WAYS: Readonly<Record<string, Get>> = {
  service: servicePort,
  forward: throughPort(forwardTo('web', 80)),
  proxy: async (lab, target, headers) =>
    (await lab.request('GET', `${HERE}/services/web/proxy${target}`, { headers })).text,
  page: async (lab, target, headers) => {
    const order = { entrance: 'services/default/web', url: `http://web${target}`, headers: Object.entries(headers) };
    return (await lab.call('loadPage', { ...order, browser: 'page' })).response?.body ?? '';
  },
};

let shared: ServedLab;
beforeAll(async () => void (shared = await withSites(await open('shared'))), 60_000);
afterAll(async () => {
  await close(shared);
  rmSync(root, { recursive: true, force: true });
});

const history = (): string => JSON.stringify(shared.host.lab.cluster.inputs);

test.each(Object.entries(WAYS))(
  'through the %s, only the cookie that the application has set arrives',
  async (way, get) => {
    const headers = { ...BROWSER, cookie: `other=${FOREIGN}; user=${way}` };
    expect(await get(shared, '/', headers)).toBe('got .');
    await get(shared, `/login?as=${way}`, headers);
    expect(await get(shared, '/', headers)).toBe(`got user=${way}.`);
    expect(history()).toContain(`user=${way}`);
    expect(history()).not.toContain(FOREIGN);
  },
);

test('a foreign cookie is not recorded over TLS, or in a request to the API itself', async () => {
  const headers = { ...BROWSER, cookie: `other=${FOREIGN}` };
  expect(await throughPort(forwardTo('secure', 8443), secureRequest)(shared, '/over-tls', headers)).toContain('secure');
  expect((await shared.request('GET', `${HERE}/pods`, { headers })).code).toBe(200);
  expect(history()).toContain('/over-tls');
  expect(history()).not.toContain(FOREIGN);
});

test('a real curl sends any cookie, and so does the simulated terminal under a browser’s name', async () => {
  expect(await servicePort(shared, '/', { 'user-agent': 'curl/8.5.0', cookie: 'canary=always' })).toBe(
    'got canary=always.',
  );
  const terminal = throughPort((lab, receiver) =>
    createTerminalLink(lab.host.lab, () => undefined).visit(visitOf(lab), receiver),
  );
  expect(await terminal(shared, '/', { 'user-agent': 'Mozilla/5.0', cookie: 'canary=never' })).toBe(
    'got canary=never.',
  );
});

test('the cookie of the application still arrives after a reload', async () => {
  const first = await withSites(await open('reloaded'));
  await servicePort(first, '/login?as=ada', BROWSER);
  await close(first);
  const next = await open('reloaded');
  expect(await servicePort(next, '/', { ...BROWSER, cookie: `user=ada; other=${FOREIGN}` })).toBe('got user=ada.');
  await close(next);
}, 60_000);
