// Tests that try and try --from follow redirects, log in to databases, and wait for a resumed Job.
import { describe, expect, test } from 'vitest';
import { flowIngress, flowManifest, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { reportOf } from '../../testing/rehearsals/weak-applications.ts';
import { sidesOf, triedChange } from '../change/testing.ts';
import { triedFiles } from '../try/testing.ts';

const NGINX = 'nginx.ingress.kubernetes.io';
const WEB = [flowWorkload('web'), flowService('web')];
const GATEWAY = 'gateway.networking.k8s.io/v1';

const variables = (values: Readonly<Record<string, string>>): string =>
  `env: ${JSON.stringify(Object.entries(values).map(([name, value]) => ({ name, value })))}`;

function changed(documents: readonly string[]): ReturnType<typeof triedChange> {
  const [old, next] = sidesOf(documents.join('\n---\n'));
  return triedChange({ 'app.yaml': old }, { 'app.yaml': next }, { cluster: {} });
}

function tried(documents: readonly string[]): ReturnType<typeof triedFiles> {
  return triedFiles({ 'app.yaml': [sidesOf(documents.join('\n---\n'))[1]] });
}

function site(rules: string): readonly string[] {
  const pod = 'volumes: [{ name: settings, configMap: { name: web } }]';
  return [
    flowManifest('ConfigMap', 'web', `data: { default.conf: "server { listen 80; ${rules} }" }`),
    flowWorkload('web', { container: 'volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }]', pod }),
  ];
}

describe('redirects', () => {
  const toHttps = 'filters: [{ type: RequestRedirect, requestRedirect: { scheme: https, statusCode: 301 } }]';
  const gateway = [
    ...WEB,
    flowManifest(
      `${GATEWAY} Gateway`,
      'door',
      'spec: { gatewayClassName: edge, listeners: [{ name: http, protocol: HTTP, port: 80 }] }',
    ),
    flowManifest(
      `${GATEWAY} HTTPRoute`,
      'shop',
      `spec: { parentRefs: [{ name: door }], hostnames: [shop.example], rules: [{ «backendRefs: [{ name: web, port: 80 }]|${toHttps}» }] }`,
    ),
  ];
  const redirected = (url: string): readonly string[] => [
    ...WEB,
    flowIngress(`shop, annotations: { «|${NGINX}/permanent-redirect: "${url}"» }`, 'web'),
  ];

  test('a route that redirects to HTTPS fails if its Gateway has no such listener', async () => {
    const cause = /redirected to https:\/\/shop\.example\/, but the Gateway has no listener on port 443/;
    expect((await changed(gateway)).effects).toContainEqual(
      expect.objectContaining({ fails: true, text: expect.stringMatching(cause) }),
    );
    expect(await tried(gateway)).toMatchObject({ outcome: 'failed', causes: [{ text: expect.stringMatching(cause) }] });
  });

  test('the same route passes on a Gateway that the files lack, whose listeners are unknown', async () => {
    const { outcome, requests } = await tried(gateway.filter((document) => !document.includes('kind: Gateway')));
    expect([outcome, requests.map(({ result }) => result)]).toEqual(['passed', ['assumed']]);
  });

  test('an Ingress that redirects in a loop fails', async () => {
    const files = redirected('http://shop.example.com/');
    expect((await changed(files)).lines).toContain('!fails-now worse-answer shop');
    expect(await tried(files)).toMatchObject({
      outcome: 'failed',
      requests: [{ answer: 'redirect loop', result: 'broken' }],
    });
  });

  test.each(['http://web/', 'http://web.default.svc.cluster.local/'])(
    'a redirect to %s fails, as no browser can follow it',
    async (url) => {
      const { outcome, causes } = await tried(redirected(url));
      expect(outcome).toBe('failed');
      expect(causes[0]?.text).toContain(`redirected to ${url}, but that address only works inside the cluster`);
    },
  );

  test('a new redirect to another site is a warning, and its answer is only assumed', async () => {
    const files = redirected('https://elsewhere.example/');
    expect((await changed(files)).lines).toContain('may-fail worse-answer shop');
    expect(await tried(files)).toMatchObject({
      outcome: 'passed',
      requests: [{ answer: '301 Moved Permanently', result: 'assumed' }],
    });
  });

  test('a redirect to another host of the cluster gets the page there', async () => {
    const { requests } = await tried([...redirected('http://www.example.com/'), flowIngress('www', 'web')]);
    expect(requests.map(({ url, answer }) => `${url} ${answer}`)).toEqual([
      'http://shop.example.com/ 200 OK',
      'http://www.example.com/ 200 OK',
    ]);
  });

  test.each([
    ['ClusterIP', 'passed'],
    ['LoadBalancer', 'failed'],
  ])('a server behind a %s Service on port 80 that redirects to HTTPS has %s', async (type, outcome) => {
    const service = flowService('web', 'web', `type: ${type}, ports: [{ port: 80 }]`);
    expect((await tried([...site('return 301 https://$host$request_uri;'), service])).outcome).toBe(outcome);
  });
});

describe('logins', () => {
  const application = (
    client: Readonly<Record<string, string>>,
    image: string,
    port: number,
    server: string,
  ): readonly string[] => [
    flowWorkload('api', { image: 'acme/api:1', container: variables(client) }),
    flowWorkload('db', { image, container: server }),
    flowService('db', 'db', `ports: [{ port: ${port} }]`),
  ];
  const postgres = (url: string): readonly string[] =>
    application({ DATABASE_URL: url }, 'postgres:16', 5432, variables({ POSTGRES_PASSWORD: 'first123' }));

  test.each<[string, readonly string[]]>([
    ['Redis', application({ REDIS_URL: 'redis://db:6379/0' }, 'redis:7', 6379, 'args: [«|--requirepass, first123»]')],
    ['PostgreSQL', postgres('postgres://postgres:«first123|other456»@db/postgres')],
    [
      'MySQL',
      application(
        { DB_HOST: 'db', DB_USER: 'root', DB_PASSWORD: '«first123|other456»' },
        'mysql:8.0',
        3306,
        variables({ MYSQL_ROOT_PASSWORD: 'first123' }),
      ),
    ],
    [
      'MongoDB',
      application(
        { MONGO_URL: 'mongodb://admin:«first123|other456»@db:27017/shop?authSource=admin' },
        'mongo:7',
        27_017,
        variables({ MONGO_INITDB_ROOT_USERNAME: 'admin', MONGO_INITDB_ROOT_PASSWORD: 'first123' }),
      ),
    ],
  ])('a change fails if %s no longer accepts the password of its client', async (product, files) => {
    const [change, report] = [await changed(files), await tried(files)];
    expect(change.effects.filter(({ fails }) => fails)).toMatchObject([
      { text: expect.stringContaining(`${product} refused the login`) },
    ]);
    expect(report.causes).toMatchObject([
      {
        type: 'mistake',
        text: expect.stringContaining(`Deployment api cannot use its database: ${product} refused the login`),
      },
    ]);
    expect(JSON.stringify([change, report])).not.toMatch(/first123|other456/);
  });

  test('a change fails if it adds a client with a wrong password', async () => {
    const [client = '', ...server] = postgres('postgres://postgres:other456@db/postgres');
    expect((await changed([...server, `«|${client}»`])).lines).toContain('!fails-now broken api');
  });

  test('a change names a wrong password that both versions have', async () => {
    const files = postgres('postgres://postgres:other456@db/postgres').map((text) =>
      text.replace('acme/api:1', 'acme/api:«1|2»'),
    );
    expect((await changed(files)).environments).toMatchObject([{ shared: ['Deployment api does not work'] }]);
  });

  test('a missing user is only a warning if a Job may create it', async () => {
    const files = [
      ...postgres('postgres://app:other456@db/postgres'),
      flowWorkload('setup', { kind: 'Job', image: 'acme/setup:1' }),
    ];
    expect((await tried(files)).causes).toMatchObject([{ type: 'warning', text: expect.stringContaining('no user') }]);
  });

  test('a password for a Redis that has none is a warning, because only some clients stop', async () => {
    const files = application(
      { REDIS_HOST: 'db', REDIS_PASSWORD: 'first123' },
      'redis:7',
      6379,
      'args: [«--requirepass, first123|»]',
    );
    expect((await tried(files)).causes).toMatchObject([
      { type: 'warning', text: expect.stringContaining('Redis has no password') },
    ]);
    expect((await changed(files)).lines).toContain('may-fail worse-answer api');
  });

  test('a needless password does not hide that Redis then asks for another one', async () => {
    const files = application(
      { REDIS_URL: 'redis://:first123@db:6379' },
      'redis:7',
      6379,
      'args: [«|--requirepass, other456»]',
    );
    expect((await changed(files)).lines).toContain('!fails-now worse-answer api');
  });

  test('a Redis without a password accepts any password for the user default', async () => {
    expect(
      (await tried(application({ REDIS_URL: 'redis://default:first123@db:6379' }, 'redis:7', 6379, ''))).causes,
    ).toEqual([]);
  });

  test('a client that two databases refuse gets both causes', async () => {
    const client = { DATABASE_URL: 'postgres://postgres:other456@db/postgres', REDIS_URL: 'redis://cache:6379' };
    const files = [
      ...application(client, 'postgres:16', 5432, variables({ POSTGRES_PASSWORD: 'first123' })),
      flowWorkload('cache', { image: 'redis:7', container: 'args: [--requirepass, first123]' }),
      flowService('cache', 'cache', 'ports: [{ port: 6379 }]'),
    ];
    const products = (await tried(files)).causes.map(({ text }) => /(\w+) refused the login/.exec(text)?.[1]);
    expect(products).toEqual(['PostgreSQL', 'Redis']);
  });

  test('a change warns if Redis gets a password, and the address in an argument has none', async () => {
    const [, ...server] = application({}, 'redis:7', 6379, 'args: [«|--requirepass, first123»]');
    const client = flowWorkload('api', {
      image: 'acme/api:1',
      container: 'args: [serve, "--cache-server=tcp://db:6379"]',
    });
    expect((await changed([client, ...server])).lines).toContain('may-fail worse-answer api');
  });

  test('a database that does not exist is only a question, because the program may create it', async () => {
    const files = postgres('postgres://postgres:first123@db/orders');
    expect(await tried(files)).toMatchObject({
      outcome: 'not-judged',
      questions: [{ text: expect.stringContaining('orders') }],
    });
    expect((await reportOf(files.join('\n---\n'), { only: ['start'] })).outcome).toBe('not-judged');
  });

  test('a client whose settings have no password may have one in its code', async () => {
    expect(await tried(postgres('jdbc:postgresql://db/postgres'))).toMatchObject({ outcome: 'passed', causes: [] });
  });
});

describe('workloads that share their requests', () => {
  const answering = (name: string, status: number): readonly string[] => [
    flowManifest('ConfigMap', name, `data: { default.conf: "server { listen 80; return ${status}; }" }`),
    flowWorkload(name, {
      container: 'volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }]',
      pod: `volumes: [{ name: settings, configMap: { name: ${name} } }]`,
    }),
  ];
  const both = (blue: number, green: number): readonly string[] => [
    ...answering('blue', blue),
    ...answering('green', green),
  ];
  const shared = (files: readonly string[], spec = ''): readonly string[] => [
    ...files.map((text) => text.replaceAll(/app: (?:blue|green)/g, '$&, tier: web')),
    flowManifest('Service', 'web', `spec: { selector: { tier: web }, ports: [{ port: 80 }], ${spec} }`),
  ];

  test.each([
    [404, 502],
    [502, 404],
  ])('behind one Service, the answers %i and %i fail', async (blue, green) => {
    expect((await tried(shared(both(blue, green)))).requests).toMatchObject([
      { answer: '502 Bad Gateway', result: 'broken' },
    ]);
  });

  test('a workload that no request reaches costs the tick', async () => {
    expect((await tried(shared(both(200, 200)))).requests).toMatchObject([{ result: 'works' }]);
    expect((await tried(shared(both(200, 200), 'sessionAffinity: ClientIP'))).requests).toMatchObject([
      { result: 'assumed' },
    ]);
  });

  test.each([
    [200, 502],
    [502, 200],
  ])('behind the weights of an HTTPRoute, the answers %i and %i fail', async (blue, green) => {
    const rule = '{ backendRefs: [{ name: blue, port: 80 }, { name: green, port: 80 }] }';
    const route = flowManifest(
      `${GATEWAY} HTTPRoute`,
      'shop',
      `spec: { parentRefs: [{ name: door }], rules: [${rule}] }`,
    );
    const { requests } = await tried([
      ...both(blue, green),
      flowService('blue', 'blue'),
      flowService('green', 'green'),
      route,
    ]);
    expect(requests).toMatchObject([{ answer: '502 Bad Gateway' }]);
  });
});

test('try and the start of a rehearsal both fail if the server behind an Ingress answers 500', async () => {
  const files = [...site('location / { return 500; }'), flowService('web'), flowIngress('shop', 'web')];
  expect((await tried(files)).outcome).toBe('failed');
  expect((await reportOf(files.join('\n---\n'), { only: ['start'] })).outcome).toBe('failed');
});

test('a change fails if it resumes a Job that fails after two minutes', async () => {
  const container = 'command: [sh, -c, "sleep 120; exit 1"]';
  const job = flowWorkload('migrate', {
    kind: 'Job',
    image: 'busybox:1.36',
    spec: 'suspend: «true|false», backoffLimit: 0,',
    container,
  });
  expect((await changed([...WEB, job])).effects.filter(({ fails }) => fails)).toMatchObject([
    { object: { name: 'migrate' } },
  ]);
});
