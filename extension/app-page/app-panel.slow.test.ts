// Tests Open My App with a running cluster: the requests of its tab, and the port for a real browser.
import { type IncomingMessage, request, type RequestOptions } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import type { ObjectList, PacketOrder } from '../../lab-cluster/index.ts';
import { answererOf, detourText, entryText, isAssumed, isOtherProtocol } from '../../webview/app-page/answer-facts.ts';
import type { FromAppPage, ToAppPage } from '../../webview/app-page/protocol.ts';
import { deploymentText, podText, serviceText, together } from '../test/manifests.ts';
import { INGRESS_NGINX, shopSite } from '../test/shop-site.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const rule = (name: string): string =>
  `{ host: ${name}.example, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: ${name}, port: { number: 80 } } } }] } }`;
const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: door }
spec: { ingressClassName: nginx, rules: [${rule('tea')}, ${rule('typo')}] }
`;
const TEA = '{ service: { name: tea, port: { number: 80 } } }';
const PATTERNS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: patterns, annotations: { nginx.ingress.kubernetes.io/rewrite-target: /echo } }
spec:
  ingressClassName: nginx
  tls: [{ hosts: ['*.tea.example'] }]
  rules: [{ host: '*.tea.example', http: { paths: [{ path: '/v[0-9]+(/|$)(.*)', pathType: ImplementationSpecific, backend: ${TEA} }] } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: rest }
spec: { ingressClassName: nginx, defaultBackend: ${TEA} }
`;

const tabOf = (user: User) => user.window.panels.find('kubelab.app');
const posts = (user: User, message: FromAppPage) => user.does(message.type, () => tabOf(user)?.fromPage.fire(message));

function last<Type extends ToAppPage['type']>(user: User, type: Type) {
  const received = (tabOf(user)?.received ?? []) as readonly ToAppPage[];
  return received.findLast((message): message is Extract<ToAppPage, { type: Type }> => message.type === type);
}

async function loads(user: User, order: PacketOrder) {
  const answer = await user.does('loads', () => user.app.lab.call('loadPage', { browser: 'page', ...order }));
  const path = answer?.walk?.flow?.path;
  const facts = answer &&
    path && { by: answererOf(path), entry: entryText(path), detour: detourText(answer), isAssumed: isAssumed(answer) };
  return {
    ...answer?.response,
    ...facts,
    url: answer?.url,
    hasNoPages: answer && isOtherProtocol(answer),
    cause: path?.failure?.cause,
  };
}

async function opens(user: User, row: string, ...answers: string[]) {
  await user.answers(...answers).runs('openApp', `object::${row}`);
  await posts(user, { type: 'ready' });
  const entrance = last(user, 'open')?.entrance;
  return loads(user, { entrance: entrance?.object ?? '', ...entrance?.request });
}

test('the tab gets the text of the clipboard when it asks for it', () =>
  withUser({}, async (user) => {
    await user.has(shopSite());
    await user.runs('openApp', 'object::services/default/tea');
    await posts(user, { type: 'ready' });
    await posts(user, { type: 'readClipboard' });
    expect(last(user, 'clipboard')?.text).toBe('copied text');
  }));

test('each rule of an Ingress opens with its host, in the tab and in a real browser', () =>
  withUser({}, async (user) => {
    await user.has(together(shopSite(), INGRESS));
    expect((await opens(user, 'ingresses/default/door', 'tea.example')).cause?.advice?.remedy?.label).toBe(
      'Install ingress-nginx',
    );
    await user.has(
      (await user.does('downloads', () => user.app.lab.call('addOnManifest', { url: INGRESS_NGINX }))) ?? '',
      60,
    );
    expect(await opens(user, 'ingresses/default/door', 'tea.example')).toMatchObject({
      url: 'http://tea.example/',
      status: 200,
      by: expect.stringMatching(/^tea-/),
      entry: expect.stringContaining('load balancer'),
      detour: undefined,
      isAssumed: false,
    });
    expect(await opens(user, 'ingresses/default/door', 'typo.example')).toMatchObject({
      status: 502,
      by: expect.stringMatching(/^ingress-nginx-/),
      cause: { fields: [{ value: '3000' }, { value: '80' }] },
    });
    await user.has(PATTERNS);
    expect(await opens(user, 'ingresses/default/patterns')).toMatchObject({
      url: 'https://www.tea.example/v1/',
      status: 200,
    });
    expect(await opens(user, 'ingresses/default/rest')).toMatchObject({ status: 200 });

    await user.answers('tea.example').runs('openService');
    const port = /browser: http:\/\/127\.0\.0\.1:(\d+)\/$/m.exec(user.transcript)?.[1];
    if (port === undefined) throw new Error('No browser has opened.');
    const visits = (options: RequestOptions, body = '') =>
      user.withoutTime(() =>
        user.does('visits', async () => {
          const response = await new Promise<IncomingMessage>((resolve, reject) => {
            request({ host: '127.0.0.1', port, agent: false, ...options }, resolve)
              .on('error', reject)
              .end(body);
          });
          return { status: response.statusCode, ...response.headers, body: await text(response) };
        }),
      );
    expect((await visits({ path: '/' }))?.body).toContain('Crème');
    expect((await visits({ path: '/echo?a', method: 'POST' }, 'abc'))?.body).toContain(
      'POST tea.example /echo?a length=3',
    );
    expect(await visits({ path: '/login' })).toMatchObject({
      location: `http://127.0.0.1:${port}/echo`,
      'set-cookie': ['user=ada; Path=/'],
    });
    expect((await visits({ headers: { host: 'other.example' } }))?.status).toBe(421);
    expect((await visits({ method: 'POST' }, 'a'.repeat(1_000_001)))?.status).toBe(413);
    await user.runs('stop');
    await expect(visits({})).rejects.toThrow('ECONNREFUSED');
  }));

test('a rule of an HTTPRoute opens with the host of its listener, and the header that it matches', () =>
  withUser({ hasSamples: true }, async (user) => {
    await user.runs('installGatewayApi');
    await user.call('skip', { ms: 30_000 });
    const classes = (await user.get('/apis/gateway.networking.k8s.io/v1/gatewayclasses')) as ObjectList;
    const manifest = (kind: string, spec: string): string =>
      `apiVersion: gateway.networking.k8s.io/v1\nkind: ${kind}\nmetadata: { name: door }\nspec: { ${spec} }\n`;
    const listener = '{ name: http, port: 80, protocol: HTTP, hostname: tea.example }';
    const canary = '{ matches: [{ headers: [{ name: env, value: canary }] }], backendRefs: [{ name: tea, port: 80 }] }';
    const gateway = manifest(
      'Gateway',
      `gatewayClassName: ${classes.items[0]?.metadata.name}, listeners: [${listener}]`,
    );
    await user.has(
      together(shopSite(), gateway, manifest('HTTPRoute', `parentRefs: [{ name: door }], rules: [${canary}]`)),
      90,
    );
    const page = await opens(user, 'httproutes.gateway.networking.k8s.io/default/door');
    expect(page).toMatchObject({ url: 'http://tea.example/', status: 200, by: expect.stringMatching(/^tea-/) });
  }));

test('a ClusterIP Service opens from inside, an unknown image is assumed, and a silent server times out', () =>
  withUser({}, async (user) => {
    const mute = podText(
      'mute',
      "{ containers: [{ name: a, image: busybox, command: [sh, -c, 'sleep 999 | nc -l -p 80'] }] }",
    );
    await user.has(
      together(
        shopSite(),
        deploymentText('own', 1, 'ghcr.io/acme/own:1'),
        serviceText('own', 'NodePort', '[{ port: 80 }]', 'own'),
        mute,
      ),
      30,
    );
    expect(await opens(user, 'services/default/tea')).toMatchObject({
      status: 200,
      detour: expect.stringContaining('not reachable'),
    });
    expect(await loads(user, { entrance: 'services/default/own' })).toMatchObject({
      isAssumed: true,
      detour: undefined,
    });
    await user.has(
      together(deploymentText('cache', 1, 'redis:7'), serviceText('cache', 'ClusterIP', '[{ port: 6379 }]', 'cache')),
      30,
    );
    expect(await loads(user, { entrance: 'services/default/cache' })).toMatchObject({
      hasNoPages: true,
      cause: undefined,
    });
    const silence = await loads(user, { toPod: 'default/mute', port: 80, fromNode: 'node-1' });
    expect([silence.status, silence.cause === undefined]).toEqual([undefined, false]);
  }));

test('a style is no action, a large answer has no body, and a paused or stopped cluster is announced', () =>
  withUser({}, async (user) => {
    await user.has(shopSite());
    const { url = '' } = await opens(user, 'services/default/tea');
    const episodes = () =>
      user.does('lists', () => user.app.lab.call('episodes', { limit: 100 }).then(({ length }) => length));
    const before = await episodes();
    expect((await loads(user, { url: `${url}site.css`, browser: 'resource' })).body).toContain('@import');
    expect(await episodes()).toBe(before);
    expect(await loads(user, { url, maxBytes: 100 })).toMatchObject({
      status: 200,
      isTooLarge: true,
      body: '',
      cause: undefined,
    });

    await posts(user, {
      type: 'showField',
      purpose: 'look',
      place: { object: 'services/default/tea', path: ['spec', 'ports'] },
    });
    await expect.poll(() => user.transcript).toMatch(/mark.* lines? \d/);

    await user.runs('pause');
    await posts(user, { type: 'load', id: 1, order: { url, browser: 'page' } });
    expect([last(user, 'surroundings')?.surroundings.cluster, last(user, 'loaded')]).toEqual(['paused', undefined]);
    expect(user.transcript).not.toContain('Time is paused');
    await posts(user, { type: 'resume' });
    await user.waits(1);
    expect(last(user, 'loaded')).toMatchObject({ id: 1, answer: { response: { status: 200 } } });
    await user.runs('stop');
    expect(last(user, 'surroundings')?.surroundings).toMatchObject({ cluster: 'stopped', hasRealBrowser: false });
    expect(last(user, 'otherHistory')).toBeDefined();
  }));

test('the tab closes when a lesson turns to its next task, but not when a score changes', () =>
  withUser({}, async (user) => {
    await user.has(shopSite());
    await opens(user, 'services/default/tea');
    const isOpenAt = (title: string, place: string, isPageVisible: boolean): boolean => {
      user.app.clusterView.showLesson({ title, place, isPageVisible, hidesCauses: false });
      return tabOf(user) !== undefined;
    };
    expect(isOpenAt('Call it', '0 points', false)).toBe(true);
    expect(isOpenAt('Call it', '2 points', true)).toBe(true);
    expect(isOpenAt('Scale it', '2 points', true)).toBe(false);
  }));
