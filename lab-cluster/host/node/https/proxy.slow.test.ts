// Tests the subresource `proxy` of pods, Services and nodes with kubectl and plain requests.
import type { IncomingMessage } from 'node:http';
import https from 'node:https';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findAnyKubectl, type Ran, runKubectl } from '../../../testing/clients/kubectl.ts';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { needs } from '../../../testing/skip.ts';

const HERE = '/api/v1/namespaces/default';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start();
  const create = (plural: string, kind: string, name: string, spec: object, labels = {}): Promise<unknown> =>
    lab.request('POST', `${HERE}/${plural}`, { body: { apiVersion: 'v1', kind, metadata: { name, labels }, spec } });
  const pod = (name: string, container: object): Promise<unknown> =>
    create('pods', 'Pod', name, { containers: [{ name: 'c', ...container }] }, { app: name });
  await pod('web', { image: 'nginx', ports: [{ containerPort: 80 }] });
  const link = '<a href="/sub/a.txt" title="/x">a</a> <img src="b.png">';
  const script = `cd /usr/share/nginx/html; mkdir sub; echo é >sub/a.txt; echo '${link}' >index.html; exec nginx -g 'daemon off;'`;
  await pod('files', { image: 'nginx', command: ['sh', '-c', script] });
  await pod('echo', { image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: ['netexec', '--http-port=8080'] });
  const head = 'while read line; do [ "$line" = "$(printf "\\r")" ] && break; done';
  const serves = (script: string): object => {
    const command = `echo started; printf '%s\\n' '${head}' '${script}' >/answer; exec nc -lk -p 8080 -e sh /answer`;
    return { image: 'busybox', command: ['sh', '-c', command] };
  };
  await pod('ticks', serves('printf "HTTP/1.1 200 OK\\r\\n\\r\\n"; echo one; sleep 1; echo two'));
  await pod(
    'echo-protocol',
    serves('printf "HTTP/1.1 101 Switching Protocols\\r\\nUpgrade: echo\\r\\n\\r\\n"; exec cat'),
  );
  const ports = [{ name: 'http', port: 8080, targetPort: 80 }];
  await create('services', 'Service', 'web', { selector: { app: 'web' }, ports: [{ port: 80 }] });
  await create('services', 'Service', 'named', { selector: { app: 'web' }, ports });
  await create('services', 'Service', 'empty', { selector: { app: 'nothing' }, ports });
  await lab.call('skip', { ms: 60_000 });
});
afterAll(() => lab.stop());

const get = async (target: string): Promise<readonly [number, string]> => {
  const { code, text } = await lab.request('GET', `${HERE}/${target}`);
  return [code, text];
};
const messageOf = async (target: string): Promise<readonly [number, string]> => {
  const [code, text] = await get(target);
  return [code, (JSON.parse(text) as { message: string }).message];
};

test('passes a request with the method OPTIONS on to a pod', async () => {
  expect(await lab.request('OPTIONS', `${HERE}/pods/echo:8080/proxy/hostname`)).toMatchObject({
    code: 200,
    text: 'echo',
  });
});

describe('services/proxy', () => {
  const binary = findAnyKubectl();
  const raw = (target: string): Promise<Ran> =>
    runKubectl(binary ?? '', ['get', '--raw', target], {
      kubeconfig: lab.kubeconfig,
      cacheDir: path.join(lab.dir, 'cache'),
    });

  test('kubectl get --raw prints the page of the Service', needs({ kubectl: binary }), async () => {
    expect(await raw(`${HERE}/services/web/proxy/`)).toMatchObject({
      code: 0,
      out: expect.stringContaining('Welcome to nginx!') as string,
    });
    expect((await raw(`${HERE}/services/empty:http/proxy/`)).err).toContain(
      'no endpoints available for service "empty"',
    );
  });

  test('accepts a scheme, and a port by name or number', async () => {
    for (const name of ['named:http', 'named:8080', 'http:named:http'])
      expect(await get(`services/${name}/proxy/`)).toEqual([200, expect.stringContaining('Welcome to nginx!')]);
    expect(await messageOf('services/named:81/proxy/')).toEqual([503, 'no service port 81 found for service "named"']);
    expect(await messageOf('services/named/proxy/')).toEqual([503, 'no endpoints available for service "named"']);
    expect(await messageOf('services/ftp:named:http/proxy/')).toEqual([
      400,
      'invalid service request "ftp:named:http"',
    ]);
    expect(await messageOf('services/nosuch/proxy/')).toEqual([404, 'endpoints "nosuch" not found']);
  });
});

describe('pods/proxy', () => {
  test('returns status, headers and body of the server', async () => {
    const { code, headers, text } = await lab.request('GET', `${HERE}/pods/web/proxy/nosuch`);
    expect([code, headers['server'], text]).toEqual([
      404,
      expect.stringContaining('nginx'),
      expect.stringContaining('404 Not Found'),
    ]);
    expect(await get('pods/files/proxy/sub/a.txt')).toEqual([200, 'é\n']);
  });

  test('passes method, query and body on', async () => {
    const echoed = await lab.request('GET', `${HERE}/pods/echo:8080/proxy/echo?msg=a%20b%26c`);
    expect([echoed.code, echoed.text]).toEqual([200, 'a b&c']);
    const head = await lab.request('HEAD', `${HERE}/pods/web/proxy/`);
    expect([head.code, head.text]).toEqual([200, '']);
    expect((await lab.request('DELETE', `${HERE}/pods/web/proxy/`)).code).toBe(405);
  });

  test('rewrites redirects and links so that they lead through the proxy', async () => {
    const bare = await lab.request('GET', `${HERE}/pods/web/proxy`);
    expect([bare.code, bare.headers['location']]).toEqual([301, `${HERE}/pods/web/proxy/`]);
    const folder = await lab.request('GET', `${HERE}/pods/files/proxy/sub`);
    expect([folder.code, folder.headers['location']]).toEqual([301, `${HERE}/pods/files/proxy/sub/`]);
    expect(await get('pods/files/proxy/')).toEqual([
      200,
      `<a href="${HERE}/pods/files/proxy/sub/a.txt" title="/x">a</a> <img src="b.png">\n`,
    ]);
  });

  test('says why a server cannot be reached', async () => {
    expect(await messageOf('pods/web:81/proxy/')).toEqual([
      503,
      expect.stringMatching(
        /^error trying to reach service: dial tcp 10\.244\.\d+\.\d+:81: connect: connection refused$/,
      ),
    ]);
    expect(await messageOf('pods/nosuch/proxy/')).toEqual([404, 'pods "nosuch" not found']);
  });

  test('needs the permission for the subresource and the verb of the method', async () => {
    const { code, text } = await lab.request('POST', `${HERE}/pods/web/proxy/a/b`, { isAnonymous: true });
    expect([code, text]).toEqual([
      403,
      expect.stringContaining('cannot create resource \\"pods/proxy\\" in API group'),
    ]);
  });
});

describe('a proxied answer that stays open', () => {
  const WAY = `${HERE}/pods`;

  test('is streamed to the client, and the audit log has its start and its end', async () => {
    const stages: unknown[] = [];
    lab.cluster?.onAudit(({ stage, objectRef }) => objectRef?.subresource === 'proxy' && stages.push(stage));
    const parts: string[] = [];
    const response = await opened(`${WAY}/ticks:8080/proxy/`);
    response.on('data', (part: Buffer) => parts.push(part.toString()));
    await new Promise((resolve) => response.on('end', resolve));
    expect(parts.join('')).toBe('one\ntwo\n');
    expect(stages).toEqual(['RequestReceived', 'ResponseStarted', 'ResponseComplete']);
  });

  test('can be the log of a container from its kubelet', async () => {
    const { text } = await lab.request('GET', `${HERE}/pods/ticks`);
    const { nodeName } = (JSON.parse(text) as { spec: { nodeName: string } }).spec;
    const response = await opened(`/api/v1/nodes/${nodeName}/proxy/containerLogs/default/ticks/c?follow=true`);
    expect(await new Promise((resolve) => response.once('data', (part: Buffer) => resolve(part.toString())))).toBe(
      'started\n',
    );
    response.destroy();
  });

  test('can change the protocol, and then passes bytes in both directions', async () => {
    const headers = { connection: 'Upgrade', upgrade: 'echo' };
    const sent = Buffer.alloc(1_000_000, 0xfe);
    const request = https.request(`${lab.server}${WAY}/echo-protocol:8080/proxy/`, {
      agent: lab.agent({ keepAlive: false }),
      headers,
    });
    const received = new Promise<Buffer>((resolve, reject) => {
      request.on('error', reject);
      request.on('response', ({ statusCode }) => reject(new Error(`HTTP ${statusCode}`)));
      request.on('upgrade', (_response, socket, head) => {
        let all = head;
        socket.on('data', (part: Buffer) => {
          all = Buffer.concat([all, part]);
          if (all.length < sent.length) return;
          socket.destroy();
          resolve(all);
        });
        socket.write(sent);
      });
    });
    request.end();
    expect((await received).equals(sent)).toBe(true);
  });

  function opened(target: string): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      https.get(`${lab.server}${target}`, { agent: lab.agent({ keepAlive: false }) }, resolve).on('error', reject);
    });
  }
});

test('nodes/proxy shows the pages of the kubelet', async () => {
  const { text } = await lab.request('GET', `${HERE}/pods/web`);
  const { nodeName } = (JSON.parse(text) as { spec: { nodeName: string } }).spec;
  const page = (name: string): ReturnType<typeof lab.request> =>
    lab.request('GET', `/api/v1/nodes/${nodeName}/proxy/${name}`);
  expect((await page('healthz')).text).toBe('ok');
  const pods = JSON.parse((await page('pods')).text) as {
    items: { metadata: { name: string }; status: { phase: string } }[];
  };
  expect(pods.items.find(({ metadata }) => metadata.name === 'web')?.status.phase).toBe('Running');
  expect((await page('containerLogs/default/web/c?tailLines=1')).text).toMatch(/^[^\n]+\n$/);
  expect((await page('nosuch')).code).toBe(404);
});
