// Tries changes whose harm shows in the answers to requests, and their harmless relatives.
import { expect, test } from 'vitest';
import { CHART, manifest, sidesOf, triedChange, web } from '../../testing.ts';

function server(name: string, image: string, env: Record<string, string> = {}, port = '80', service = name): string {
  const variables = Object.entries(env).map(([key, value]) => `{name: ${key}, value: "${value}"}`);
  const pod = `{metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: "${image}", env: [${variables.join()}]}]}}`;
  return (
    manifest('apps/v1 Deployment', name, `spec: {selector: {matchLabels: {app: ${name}}}, template: ${pod}}`) +
    manifest('v1 Service', service, `spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}`)
  );
}

function ingress({ name = 'shop', host = 'shop.test', api = '/api', metadata = '', tls = '' } = {}): string {
  const paths = Object.entries({ web: '/', api }).map(
    ([to, path]) => `{path: ${path}, pathType: Prefix, backend: {service: {name: ${to}, port: {number: 80}}}}`,
  );
  const body = `spec: {ingressClassName: nginx, rules: [{host: ${host}, http: {paths: [${paths.join()}]}}], ${tls}}`;
  return (
    server('web', 'example/web:1') +
    server('api', 'example/api:1') +
    manifest('networking.k8s.io/v1 Ingress', name, body, metadata)
  );
}

const caller = (host = 'cache'): string => server('api', 'example/api:1', { STORE_URL: `tcp://${host}:6379` });
const cache = (service = 'cache'): string => server('cache', 'redis:7', {}, '6379', service);
const policy = (from: string): string =>
  manifest(
    'networking.k8s.io/v1 NetworkPolicy',
    'guard',
    `spec: {podSelector: {matchLabels: {app: cache}}, ingress: [{from: [{podSelector: {matchLabels: {app: ${from}}}}]}]}`,
  );
const guard = (rules: string): string =>
  manifest('networking.k8s.io/v1 NetworkPolicy', 'guard', `spec: {podSelector: {}, ingress: [${rules}]}`);
const page = (mount: string, data = 'config.js: a', image = 'nginx:1.27'): string =>
  manifest('v1 ConfigMap', 'page', `data: {${data}}`) +
  web({
    image,
    pod: 'volumes: [{name: c, configMap: {name: page}}]',
    container: `volumeMounts: [{name: c, mountPath: ${mount}}]`,
  }).replace(/readinessProbe.*/, '');
const CERTIFICATE = manifest(
  'cert-manager.io/v1 Certificate',
  'tls',
  'spec: {secretName: tls, dnsNames: [shop.test], issuerRef: {name: own}}',
);
const blog =
  server('db', 'mysql:8.0', { MYSQL_ROOT_PASSWORD: 'first123', MYSQL_DATABASE: 'blog' }, '3306') +
  server('web', 'wordpress', {
    WORDPRESS_DB_HOST: 'db',
    WORDPRESS_DB_USER: 'root',
    WORDPRESS_DB_NAME: 'blog',
    WORDPRESS_DB_PASSWORD: '«first123|other456»',
  });

function tried(text: string, accepted: readonly string[] = []): ReturnType<typeof triedChange> {
  const [old, next] = sidesOf(text);
  return triedChange({ ...CHART, 'templates/a.yaml': old }, { 'templates/a.yaml': next }, { accepted, cluster: {} });
}

test.each([
  ['a wrong password', blog, /password.* and now gets 500/s],
  [
    'a mount that hides the page',
    page('/usr/share/nginx/html«/config.js, subPath: config.js|»'),
    /index\.html.* got 200 OK before, and now gets 403/s,
  ],
  [
    'a configuration that the next pods read',
    page('/etc/nginx/conf.d', 'a.conf: "server { listen 80; return «200|503»; }"'),
    /gets 503.* after a restart/,
  ],
  ['another host', ingress({ host: '«shop|store».test' }), /no longer serves shop.test.*gets 404/],
  ['a path that another rule takes over', ingress({ api: '/«api|apl»' }), /Service web answers there now/],
  [
    'a renamed Service that a workload calls',
    caller() + cache('«cache|redis»'),
    /call from Deployment api to Service cache.* no connection/,
  ],
  ['a policy that blocks a call', caller() + cache() + policy('«api|web»'), /guard.* call from Deployment api/s],
])('%s fails with the request and its cause', async (_, text, expected) => {
  const { effects } = await tried(text);
  expect(effects.filter(({ fails }) => fails).map((each) => each.text)).toEqual([expect.stringMatching(expected)]);
  expect(JSON.stringify(effects)).not.toMatch(/first123|other456/);
});

test.each([
  ['a renamed Ingress', ingress({ name: '«shop|store»' })],
  ['added TLS', ingress({ tls: '«|tls: [{hosts: [shop.test], secretName: tls}]»' }) + CERTIFICATE],
  ['a Service that is renamed with its address', caller('«cache|redis»') + cache('«cache|redis»')],
  ['a page that both versions hide', page('/usr/share/nginx/html', 'config.js: a', 'nginx:«1.27|1.28»')],
  ['a page that stays hidden in the same pods', page('/usr/share/nginx/html', 'config.js: «a|b»')],
])('%s gets no worse answer', async (_, text) => {
  const { effects, outcome } = await tried(text);
  expect([outcome, effects.flatMap(({ answers = [] }) => answers)]).toEqual(['passed', []]);
});

test.each([
  ['an address that outlives its application', `${caller()}«${cache()}|»`],
  [
    'a list of allowed clients',
    ingress({ metadata: '«|annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: 192.0.2.0/24}»' }),
  ],
])('%s is an open question', async (_, text) => {
  const { effects, outcome } = await tried(text);
  expect([outcome, effects.filter(({ answers }) => answers?.length).map(({ kind }) => kind)]).toEqual([
    'not-judged',
    ['may-fail'],
  ]);
});

test('a removed route is accepted by its name', async () => {
  const text = ingress({ api: '/«api|v2»' });
  expect((await tried(text)).effects[0]?.acceptWith).toBe('route-removed:shop');
  expect((await tried(text, ['route-removed:shop'])).outcome).toBe('passed');
});

test.each([
  ['', 'failed'],
  ['{from: [{namespaceSelector: {matchLabels: {role: edge}}}]}', 'not-judged'],
])('behind an Ingress, a new policy with the rules [%s] has %s', async (rules, outcome) => {
  expect((await tried(`${ingress()}«|${guard(rules)}»`)).outcome).toBe(outcome);
});

test('a page that only one of two workloads behind a Service loses fails now, although no pod restarts', async () => {
  const site = (name: string, key: string): string =>
    manifest('v1 ConfigMap', name, `data: {${key}: hello}`) +
    web({
      name,
      pod: `volumes: [{name: c, configMap: {name: ${name}}}]`,
      container: 'volumeMounts: [{name: c, mountPath: /usr/share/nginx/html}]',
    })
      .replace(/readinessProbe.*/, '')
      .replace(/---\napiVersion: v1\nkind: Service.*/s, '');
  const service = manifest('v1 Service', 'web', 'spec: {selector: {tier: front}, ports: [{port: 80}]}');
  for (const [blue, green] of [
    ['«index|home».html', 'index.html'],
    ['index.html', '«index|home».html'],
  ] as const) {
    const { effects } = await tried(site('blue', blue) + site('green', green) + service);
    expect(effects.filter(({ fails }) => fails)).toMatchObject([
      { kind: 'fails-now', text: expect.stringContaining('now gets 403') },
    ]);
  }
});

test('a change to a database also runs its clients in other folders', async () => {
  const withArguments = (text: string): string => cache().replace('env: []', `args: [${text}]`);
  const files = {
    'api/a.yaml': server('api', 'example/api:1', { REDIS_URL: 'redis://cache:6379' }),
    'cache/a.yaml': withArguments(''),
  };
  const others = Object.fromEntries(
    Array.from({ length: 9 }, (_, index) => [`other${index}/a.yaml`, server(`other${index}`, 'nginx')]),
  );
  const { lines } = await triedChange(
    { ...files, ...others },
    { 'cache/a.yaml': withArguments('--requirepass, first123') },
    { cluster: {} },
  );
  expect(lines).toContain('!fails-now worse-answer api');
});

test('a password that has worked is proven to be in use, and its failure points at the edited file in plain words', async () => {
  const secret = manifest('v1 Secret', 'login', 'stringData: {right: password, wrong: pass}');
  const fromSecret = (name: string, key: string): string =>
    `{name: ${name}, valueFrom: {secretKeyRef: {name: login, key: ${key}}}}`;
  const database = server('db', 'postgres:16', {}, '5432').replace(
    'env: []',
    `env: [${fromSecret('POSTGRES_PASSWORD', 'right')}]`,
  );
  const variables = `{name: STORE_HOST, value: db}, {name: POSTGRES_USER, value: postgres}, ${fromSecret('POSTGRES_PWD', '«right|wrong»')}`;
  const [old, next] = sidesOf(server('api', 'example/api:1').replace('env: []', `env: [${variables}]`));
  const { effects } = await triedChange(
    { 'api.yaml': old, 'db.yaml': secret + database },
    { 'api.yaml': next },
    { cluster: {} },
  );
  expect(effects.filter(({ fails }) => fails)).toMatchObject([
    { text: expect.stringContaining('wrong password'), place: { file: 'api.yaml' } },
  ]);
});

test('a policy that drops the DNS queries of one workload is one failure, however many requests show it', async () => {
  const onlyDatabase =
    'spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{ports: [{port: 3306}]}]}';
  const { effects } = await tried(
    `${sidesOf(blog)[0]}«|${manifest('networking.k8s.io/v1 NetworkPolicy', 'guard', onlyDatabase)}»`,
  );
  expect(effects.filter(({ fails }) => fails)).toHaveLength(1);
});

test.each([1, 2, 3])(
  'a new image for %i pods is not blamed for an old policy that admits only certain clients',
  async (replicas) => {
    const text =
      web({ image: 'nginx:«1.27|1.28»', spec: `replicas: ${replicas}` }) +
      guard('{from: [{podSelector: {matchLabels: {app: edge}}}]}');
    const { lines, environments } = await tried(text);
    expect([lines.filter((line) => line.includes('fail')), environments.flatMap(({ shared }) => shared)]).toEqual([
      [],
      [],
    ]);
  },
);

test('a port that changes from TCP to UDP is an open question', async () => {
  const { effects, outcome } = await tried(server('api', 'example/api:1', {}, '80, protocol: «TCP|UDP»'));
  expect([outcome, effects.flatMap(({ answers = [] }) => answers)]).toEqual([
    'not-judged',
    ['A request to port 80 of Service api got 200 OK before, and now gets no connection.'],
  ]);
});
