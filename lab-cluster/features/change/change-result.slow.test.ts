// Tests which result a change gets: what is new stops it, and what both versions have does not.
import { describe, expect, test } from 'vitest';
import { triedFiles } from '../try/testing.ts';
import { changeMarkdown } from './report/markdown.ts';
import { manifest, sidesOf, triedChange } from './testing.ts';

const KNOWN = 'nginx:1.27';
const UNKNOWN = 'ghcr.io/acme/orders:3';
const NEW_TAG = 'ghcr.io/acme/orders:«3|4»';
const PORT = 'ports: [{containerPort: 80}]';

function workload({ name = 'orders', image = UNKNOWN, main = PORT, pod = '', spec = '', labels = '' } = {}): string {
  const template = `{metadata: {labels: {app: ${name}, ${labels}}}, spec: {containers: [{name: main, image: "${image}", ${main}}], ${pod}}}`;
  return manifest(
    'apps/v1 Deployment',
    name,
    `spec: {selector: {matchLabels: {app: ${name}}}, template: ${template}, ${spec}}`,
  );
}

function service({
  name = 'orders',
  app = name,
  targetPort = '80',
}: {
  name?: string;
  app?: string;
  targetPort?: string;
} = {}): string {
  return manifest(
    'v1 Service',
    name,
    `spec: {selector: {app: ${app}}, ports: [{port: 80, targetPort: ${targetPort}}]}`,
  );
}

function fromSecret(name: string, key = 'token'): string {
  return `${PORT}, env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]`;
}

function changed(text: string, accepted: readonly string[] = []): ReturnType<typeof triedChange> {
  const [old, next] = sidesOf(text);
  return triedChange({ 'app.yaml': old }, { 'app.yaml': next }, { accepted, cluster: {} });
}

describe.each([KNOWN, UNKNOWN])('with the image %s, try and --from agree on', (image) => {
  const secret = manifest('v1 Secret', 'login', 'stringData: {token: first123}');

  test.each([
    ['a wrong targetPort', workload({ image }) + service({ targetPort: '«80|8000»' })],
    [
      'a probe on a wrong port',
      workload({ image, main: `${PORT}, readinessProbe: {httpGet: {port: «80|9000»}}` }) + service(),
    ],
    ['a wrong label', workload({ image }) + service({ app: '«orders|order»' })],
    ['a mistyped name', secret + workload({ image, main: fromSecret('«login|logn»') })],
    ['another name', secret + workload({ image, main: fromSecret('«login|vault»') })],
    ['a wrong key', secret + workload({ image, main: fromSecret('login', '«token|password»') })],
  ])('%s', async (_, text) => {
    const alone = await triedFiles({ 'app.yaml': [sidesOf(text)[1]] });
    const change = await changed(text);
    expect(change.outcome).not.toBe('passed');
    expect(change.outcome).toBe(alone.outcome);
  });
});

test.each([
  ['a Secret from elsewhere', workload({ main: `«${PORT}|${fromSecret('login')}»` }), 'new-need'],
  ['another key of a Secret from elsewhere', workload({ main: fromSecret('login', '«token|tokn»') }), 'new-need'],
  [
    'a Secret that leaves the files',
    `«${manifest('v1 Secret', 'login', 'stringData: {token: a}')}|»${workload({ main: fromSecret('login') })}`,
    'new-need',
  ],
  [
    'a claim from elsewhere',
    workload({ pod: '«|volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]»' }),
    'new-need',
  ],
  [
    'another database host',
    workload({ main: 'env: [{name: DATABASE_URL, value: "postgres://«db|store»:5432/shop"}]' }),
    'new-need',
  ],
  ['a placeholder in the image', workload({ image: '«ghcr.io/acme/|<REGISTRY>»orders:3' }) + service(), 'may-fail'],
  [
    'a first limit far below the request',
    workload({ main: 'resources: {«requests|limits»: {memory: «512Mi|16Mi»}}' }),
    'may-fail',
  ],
  ['a tenth of the memory', workload({ main: 'resources: {limits: {memory: «480Mi|48Mi»}}' }), 'may-fail'],
  ['a ServiceAccount from elsewhere', workload({ pod: '«|serviceAccountName: robot»' }), 'new-need'],
  [
    'a heap above the limit',
    workload({ main: 'resources: {limits: {memory: 1Gi}}, env: [{name: JAVA_OPTS, value: -Xmx«512m|2g»}]' }),
    'may-fail',
  ],
])('%s is an open question', async (_, text, kind) => {
  const { outcome, effects } = await changed(text);
  expect(outcome).toBe('not-judged');
  expect(effects.filter(({ isQuestion }) => isQuestion)).toMatchObject([{ kind, place: { file: 'app.yaml' } }]);
});

test('an effect shows a placeholder, and not the value that was made up for it', async () => {
  const { effects } = await changed(workload({ image: '«ghcr.io/acme/|<REGISTRY>»orders:3' }));
  expect(effects.at(-1)?.text).toContain('ghcr.io/acme/orders:3 → <REGISTRY>orders:3');
});

test('a new Secret passes once the same change confirms it in the config', async () => {
  const [old, next] = sidesOf(workload({ main: `«${PORT}|${fromSecret('login')}»` }));
  const open = await triedChange({ 'app.yaml': old }, { 'app.yaml': next });
  expect(open.effects[0]?.advice.text).toContain('kubelab confirm Secret/default/login:token');
  const config = 'needs: {Secret/default/login: true}';
  const confirmed = await triedChange({ 'app.yaml': old }, { 'app.yaml': next, '.kubelab/config.yaml': config });
  expect(confirmed.outcome).toBe('passed');
});

test.each([
  ['true', 'not-judged'],
  ['[token]', 'not-judged'],
  ['[token, tokn]', 'passed'],
  ['{tokn: example}', 'passed'],
])('another key of a Secret that the config confirms with %s has the outcome %s', async (answer, outcome) => {
  const [old, next] = sidesOf(workload({ main: fromSecret('login', '«token|tokn»') }));
  const config = { '.kubelab/config.yaml': `needs: {Secret/default/login: ${answer}}` };
  expect((await triedChange({ 'app.yaml': old, ...config }, { 'app.yaml': next, ...config })).outcome).toBe(outcome);
});

test('a rollout that hangs on its disk hides neither a warning nor a mistyped tag', async () => {
  const claim = manifest(
    'v1 PersistentVolumeClaim',
    'data',
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
  );
  const mounted = {
    main: 'volumeMounts: [{name: a, mountPath: /data}]',
    pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]',
  };
  const outcomeWith = async (tag: string): Promise<string> =>
    (await changed(claim + workload({ image: `redis:«7-alpine|${tag}»`, ...mounted }))).outcome;
  const probe = 'livenessProbe: {tcpSocket: {port: «6379|redis»}}';
  expect(
    (await changed(claim + workload({ image: 'redis:7', ...mounted, main: `${mounted.main}, ${probe}` }))).outcome,
  ).toBe('not-judged');
  expect([await outcomeWith('7-apline'), await outcomeWith('7.4-alpine')]).toEqual(['failed', 'passed']);
});

test.each([
  ['127.0.0.1', 'failed'],
  ['::', 'passed'],
])('an edit of the Dockerfile alone that binds %s has %s', async (address, outcome) => {
  const files = (host: string): Record<string, string> => ({
    'app.yaml': workload({ image: 'tally:1' }) + service(),
    'compose.yaml': 'services: {api: {build: ., image: "tally:1"}}',
    Dockerfile: `FROM python:3.12-slim\nRUN pip install uvicorn\nEXPOSE 80\nCMD ["uvicorn", "main:app", "--port", "80", "--host", "${host}"]`,
  });
  expect((await triedChange(files('0.0.0.0'), files(address))).outcome).toBe(outcome);
});

test('an edit of the nginx configuration that a Dockerfile copies is tried', async () => {
  const files = (port: number): Record<string, string> => ({
    'app.yaml': workload({ image: 'site:1' }) + service(),
    'compose.yaml': 'services: {site: {build: ., image: "site:1"}}',
    Dockerfile: 'FROM nginx:1.27\nCOPY default.conf /etc/nginx/conf.d/',
    'default.conf': `server { listen ${port}; return 200 hello; }`,
  });
  expect((await triedChange(files(80), files(8080))).outcome).toBe('failed');
});

test('a question passes with the flag that the report prints', async () => {
  const text = workload({ main: '«|securityContext: {readOnlyRootFilesystem: true}»' });
  expect((await changed(text)).effects[0]).toMatchObject({ isQuestion: true, acceptWith: 'privilege-lost:orders' });
  expect((await changed(text, ['privilege-lost:orders'])).outcome).toBe('passed');
});

test.each([
  ['/', 'passed'],
  ['/nope', 'failed'],
])('a liveness probe on %s that begins after 400 seconds has %s', async (path, outcome) => {
  const probe = `«|livenessProbe: {httpGet: {path: ${path}, port: 80}, initialDelaySeconds: 400}»`;
  expect((await changed(workload({ image: KNOWN, main: probe }))).outcome).toBe(outcome);
});

test.each([
  ['a new tag', workload({ image: NEW_TAG }) + service()],
  ['half the memory', workload({ main: 'resources: {limits: {memory: «512Mi|256Mi»}}' })],
  [
    'a second workload with an old local image',
    `${workload({ image: 'shop:latest' })}«|${workload({ name: 'cart', image: 'shop:latest' })}»`,
  ],
  ['more replicas', workload({ spec: 'replicas: «1|3»' }) + service()],
  ['a new variable', workload({ main: `${PORT}, «|env: [{name: LOG_LEVEL, value: debug}]»` }) + service()],
  ['a new label', workload({ labels: '«|team: sales»' }) + service()],
  [
    'a correct probe',
    workload({ main: `${PORT}, «|readinessProbe: {httpGet: {path: /ready, port: 80}}»` }) + service(),
  ],
  ['a new component', `${workload()}${service()}«|${workload({ name: 'cart' })}${service({ name: 'cart' })}»`],
  [
    'a policy that admits a client',
    `${workload()}${service()}${workload({ name: 'cart' })}«|${manifest('networking.k8s.io/v1 NetworkPolicy', 'guard', 'spec: {podSelector: {matchLabels: {app: orders}}, ingress: [{from: [{podSelector: {matchLabels: {app: cart}}}]}]}')}»`,
  ],
  ['a new tag beside an unconfirmed Secret', workload({ image: NEW_TAG, main: fromSecret('login') })],
  ['a new tag beside a placeholder', workload({ image: '<REGISTRY>orders:«3|4»' })],
  ['a new tag beside a wrong targetPort', workload({ image: NEW_TAG }) + service({ targetPort: '8000' })],
  [
    'a new tag beside a probe on a wrong port',
    workload({ image: NEW_TAG, main: `${PORT}, readinessProbe: {httpGet: {port: 9000}}` }),
  ],
  [
    'a new name beside an old warning',
    workload({
      name: '«orders|sales»',
      main: 'resources: {limits: {memory: 1Gi}}, env: [{name: JAVA_OPTS, value: -Xmx2g}]',
    }),
  ],
])('%s passes', async (_, text) => {
  const { outcome, lines } = await changed(text);
  expect(outcome, lines.join()).toBe('passed');
});

test.each([
  ['It runs', workload({ image: 'nginx:«1.27|1.28»' }) + service(), /^### ✅ kubelab: It runs$/m],
  [
    'whose code was not run',
    workload({ image: NEW_TAG }),
    /The wiring holds$.*didn't run the code of Deployment orders/ms,
  ],
  [
    'an old mistake',
    workload({ image: NEW_TAG }) + service({ app: 'order' }),
    /The wiring holds, apart from 1 mistake that both versions have/,
  ],
  ['an old question', workload({ image: NEW_TAG, main: fromSecret('login') }), /Both versions leave 1 question open/],
  ['Open questions', workload({ image: '«|<REGISTRY>»orders:3' }), /^### ❓ kubelab: Open questions$/m],
])('the comment says %s', async (_, text, expected) => {
  expect(changeMarkdown({ ...(await changed(text)), from: { type: 'folder', name: 'old' } })).toMatch(expected);
});

describe('a page from the files', () => {
  const HTML = '/usr/share/nginx/html';
  const page = (name: string, text = '<h1>Bakery</h1>'): string =>
    manifest('v1 ConfigMap', name, `data: {index.html: "${text}"}`);
  const server = ({ name = 'orders', mount = HTML, source = 'site', image = KNOWN, labels = '' } = {}): string =>
    workload({
      name,
      image,
      labels,
      main: `volumeMounts: [{name: a, mountPath: ${mount}}]`,
      pod: `volumes: [{name: a, configMap: {name: ${source}}}]`,
    });
  const moved = server({ mount: `«${HTML}|/var/www/html»` }) + service();

  test.each([
    ['its mount moves', page('site') + moved],
    ['it is edited, and its mount moves', page('site', '«Bakery|Cakes»') + moved],
    [
      'another ConfigMap takes its place',
      page('site') + page('admin', 'Admin') + server({ source: '«site|admin»' }) + service(),
    ],
    [
      'the Service turns to another server',
      page('site') + server() + workload({ name: 'cart', image: KNOWN }) + service({ app: '«orders|cart»' }),
    ],
  ])('fails the change if %s', async (_, text) => {
    const { lines } = await changed(text);
    expect(lines.filter((line) => line.startsWith('!'))).toEqual(['!fails-now page-changed orders']);
  });

  test.each([
    ['it is edited', page('site', '«Bakery|Cakes»') + server() + service()],
    [
      'it is edited under a new name',
      page('«site|site-2»', '«Bakery|Cakes»') + server({ source: '«site|site-2»' }) + service(),
    ],
    ['its server gets a new tag', page('site') + server({ image: 'nginx:«1.27|1.28»' }) + service()],
    ['it replaces the welcome page', page('site') + server({ mount: `«/var/www/html|${HTML}»` }) + service()],
    [
      'a canary shares the requests',
      page('site') +
        server({ labels: 'tier: web' }) +
        `«|${workload({ name: 'canary', image: KNOWN, labels: 'tier: web', spec: 'replicas: 3' })}»` +
        service().replace('app: orders', 'tier: web'),
    ],
  ])('stops nothing if %s', async (_, text) => {
    const { outcome, lines } = await changed(text);
    expect(outcome, lines.join()).toBe('passed');
  });

  test('may change once the user accepts that', async () => {
    expect((await changed(page('site') + moved, ['page-changed:orders'])).outcome).toBe('passed');
  });
});

describe('the page of a known image', () => {
  const HTTPD = 'httpd:2.4';
  const WHOAMI = 'traefik/whoami:v1.10';
  const turned = service({ app: '«orders|cart»' });
  const pair = (first: string, second: string): string =>
    workload({ image: first }) + workload({ name: 'cart', image: second });
  const configured = (name: string, folder: string, data: string): string =>
    manifest('v1 ConfigMap', name, `data: {${data}}`) +
    workload({
      name,
      image: KNOWN,
      main: `volumeMounts: [{name: a, mountPath: ${folder}}]`,
      pod: `volumes: [{name: a, configMap: {name: ${name}}}]`,
    });
  const ingress = manifest(
    'networking.k8s.io/v1 Ingress',
    'orders',
    'spec: {ingressClassName: nginx, rules: [{host: shop.test, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: «orders|cart», port: {number: 80}}}}]}}]}',
  );
  const withSidecar = (image: string): string =>
    workload({ image: KNOWN, main: `${PORT}}, {name: side, image: "${image}", ports: [{containerPort: 8080}]` }) +
    service({ targetPort: '«80|8080»' });

  test.each([
    ['the Service turns to another known image', pair(KNOWN, HTTPD) + turned],
    ['the Service turns to an unknown image', pair(KNOWN, UNKNOWN) + turned],
    ["it has the pod's name, and the Service turns to another image", pair(WHOAMI, HTTPD) + turned],
    [
      'the Service turns to another site on the same image',
      workload({ image: KNOWN }) + configured('cart', '/usr/share/nginx/html', 'index.html: Cart') + turned,
    ],
    ['the Ingress turns to another Service', pair(KNOWN, HTTPD) + service() + service({ name: 'cart' }) + ingress],
    ['the Service turns to a known sidecar', withSidecar('gcr.io/google-samples/hello-app:1.0')],
  ])('fails the change if %s', async (_, text) => {
    const { lines } = await changed(text);
    expect(lines.filter((line) => line.startsWith('!'))).toEqual(['!fails-now page-changed orders']);
  });

  test.each([
    ['its image gets a new tag', workload({ image: 'traefik/whoami:«v1.10|v1.11»' }) + service()],
    ['its workload gets another image', workload({ image: `«${KNOWN}|${HTTPD}»` }) + service()],
    ['the Service turns from blue to green', pair(WHOAMI, 'traefik/whoami:v1.11') + turned],
    ['an unknown sidecar may pass it on', withSidecar(UNKNOWN)],
    [
      'a proxy passes it on',
      workload({ image: WHOAMI }) +
        service({ name: 'inner', app: 'orders' }) +
        configured(
          'cart',
          '/etc/nginx/conf.d',
          'a.conf: "server { listen 80; location / { proxy_pass http://inner; } }"',
        ) +
        turned,
    ],
  ])('stops nothing if %s', async (_, text) => {
    const { outcome, lines } = await changed(text);
    expect(outcome, lines.join()).toBe('passed');
  });

  test.each(['env: [{name: UPSTREAM_URL, value: "http://inner"}]', 'args: ["--upstream=http://inner"]'])(
    'is an open question if an unknown image with %s now answers',
    async (setting) => {
      const proxy = workload({ name: 'cart', main: `${PORT}, ${setting}` });
      const inner = service({ name: 'inner', app: 'orders' });
      const { outcome, lines } = await changed(workload({ image: KNOWN }) + inner + proxy + turned);
      expect(lines, lines.join()).toContain('may-fail page-changed orders');
      expect(outcome, lines.join()).toBe('not-judged');
    },
  );

  test('is not lost if several new workloads replace its own', async () => {
    const replaced = `«${workload({ image: KNOWN })}|${workload({ name: 'cart' })}${workload({ name: 'api' })}»`;
    const { lines } = await changed(replaced + turned);
    expect(lines).toContain('created new cart');
    expect(lines.join()).not.toContain('page-changed');
  });

  test('is not lost if another image gets only some of the requests', async () => {
    const canary = workload({ name: 'canary', image: HTTPD, labels: 'tier: web', spec: 'replicas: 3' });
    const shared = service().replace('app: orders', 'tier: web');
    const { lines } = await changed(`${workload({ image: WHOAMI, labels: 'tier: web' })}«|${canary}»${shared}`);
    expect(lines).toEqual(['may-fail backends-mixed orders', 'created new canary']);
  });
});
