// Tests that `try` and the start of `test` give the same result, and that neither passes files which disagree.
import { describe, expect, test } from 'vitest';
import {
  flowClaim,
  flowIngress,
  flowManifest,
  flowService,
  flowWorkload,
  mounting,
} from '../../../manifests/project/needs/testing.ts';
import { withConfirmedNeeds } from '../../../manifests/project/config/confirmed-needs.ts';
import { readProject } from '../../../manifests/project/read-project.ts';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { rehearseFiles } from '../../rehearsal/callers/rehearse-files.ts';
import type { Report } from '../../rehearsal/rehearsal-types.ts';
import { tryProject } from '../../try/try-project.ts';
import type { TryReport } from '../../try/try-types.ts';
import { parseConfirm } from '../../cluster-commands/confirm.ts';

type Files = Readonly<Record<string, string>>;

async function reportsOf(
  documents: readonly string[],
  others: Files = {},
): Promise<{ tried: TryReport; tested: Report }> {
  const texts = Object.entries({ 'app.yaml': documents.join('\n---\n'), ...others });
  const files = filesInMemory(Object.fromEntries(texts.map(([path, text]) => [`/app/${path}`, `${text}\n`])));
  const project = readProject({ paths: ['/app'] }, files);
  const showPath = (path: string): string => path.replace('/app/', '');
  const tried = await tryProject({ project, cluster: {}, ignored: [], showPath, progress: () => undefined });
  const { result: tested } = await rehearseFiles(
    { paths: ['/app'], from: [], only: ['start'] },
    files,
    () => 'continue',
  );
  if (tried.type !== 'report' || tested.type !== 'report') throw new Error('the files were refused');
  return { tried: tried.report, tested: tested.report };
}

async function expectTitle(
  title: TryReport['title'],
  documents: readonly string[],
  others?: Files,
): Promise<TryReport> {
  const { tried, tested } = await reportsOf(documents, others);
  expect({ try: tried.title, test: tested.title }).toEqual({ try: title, test: title });
  return tried;
}

function confirming(...needs: readonly string[]): Files {
  const confirmed = withConfirmedNeeds('', needs);
  if (!confirmed.ok) throw new Error(confirmed.problem);
  return { '.kubelab/config.yaml': confirmed.text };
}

const OWN_IMAGE = 'ghcr.io/acme/orders:3';
const PORT = 'ports: [{ containerPort: 80 }]';
const SECRET = 'env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: login, key: token } } }]';

describe.each([
  { image: 'nginx:1.27', working: 'It runs', wrongPort: 'Broken' },
  { image: OWN_IMAGE, working: 'The wiring holds', wrongPort: 'Open questions' },
] as const)('with the image $image', ({ image, working, wrongPort }) => {
  const application = [
    flowWorkload('web', {
      image,
      container: `${PORT},\n  readinessProbe: { httpGet: { path: /, port: 80 } },\n  ${SECRET}`,
    }),
    flowService('web', 'web', 'ports: [{ port: 80, targetPort: 80 }]'),
    flowManifest('Secret', 'login', 'stringData: { token: green-pear-7 }'),
  ];

  test(`files that agree give "${working}"`, () => expectTitle(working, application));

  test.each([
    ['targetPort', 'targetPort: 80', 'targetPort: 8000', wrongPort],
    ['probe port', 'path: /, port: 80', 'path: /, port: 9000', wrongPort],
    ['label', 'selector: { app: web }', 'selector: { app: shop }', 'Broken'],
    ['key', 'key: token', 'key: password', 'Broken'],
    ['Secret name', 'name: login, key', 'name: credentials, key', 'Open questions'],
  ] as const)('a wrong %s does not pass', async (_, right, wrong, title) => {
    const edited = application.map((text) => text.replace(right, wrong));
    await expectTitle(title, edited);
  });
});

describe("a liveness probe that disagrees with a placeholder's port", () => {
  const doubtful = `{ name: app, image: "${OWN_IMAGE}", ${PORT}, livenessProbe: { tcpSocket: { port: 9000 } } }`;
  const second = `{ name: two, image: "${OWN_IMAGE}", ports: [{ containerPort: 81 }], livenessProbe: { tcpSocket: { port: 9001 } } }`;
  const workload = (...containers: readonly string[]): string => {
    const template = `{ metadata: { labels: { app: web } }, spec: { containers: [${containers.join(', ')}] } }`;
    return flowManifest(
      'Deployment',
      'web',
      `spec: { selector: { matchLabels: { app: web } }, template: ${template} }`,
    );
  };

  test('is a question by itself', () => expectTitle('Open questions', [workload(doubtful), flowService('web')]));

  describe.each([
    ['a database without a password', '{ name: db, image: "postgres:16" }', 'POSTGRES_PASSWORD'],
    ['a program that the image lacks', '{ name: tool, image: "busybox:1.37", command: [bash] }', 'bash'],
    [
      'a wrong probe of a known server',
      '{ name: cache, image: "redis:7", livenessProbe: { tcpSocket: { port: 6000 } } }',
      '6000',
    ],
  ])('does not excuse %s', (_, faulty, cause) => {
    async function expectCause(...containers: readonly string[]): Promise<void> {
      const { tried, tested } = await reportsOf([workload(...containers), flowService('web')]);
      expect({ try: tried.title, test: tested.title }).toEqual({ try: 'Broken', test: 'Broken' });
      const mistakes = tried.causes.filter(({ type }) => type === 'mistake');
      expect(mistakes.map(({ text }) => text)).toContainEqual(expect.stringContaining(cause));
      expect(tested.findings.map(({ because }) => because)).toEqual([expect.stringContaining(cause)]);
    }

    test('in a container after it', () => expectCause(doubtful, faulty));
    test('in a container before it', () => expectCause(faulty, doubtful));
    test('beside two such probes', () => expectCause(doubtful, second, faulty));
  });
});

describe('a Job that is deleted as soon as it ends', () => {
  const template = (container: string): string =>
    `template: { spec: { restartPolicy: Never, containers: [{ name: main, ${container} }] } }`;
  const job = (container: string): string =>
    flowManifest('Job', 'task', `spec: { ttlSecondsAfterFinished: 0, backoffLimit: 0, ${template(container)} }`);
  const cronJob = (container: string): string =>
    flowManifest(
      'CronJob',
      'task',
      `spec: { schedule: "0 3 * * *", successfulJobsHistoryLimit: 0, jobTemplate: { spec: { ${template(container)} } } }`,
    );
  // `test` passes nothing without a workload that keeps running.
  const web = flowWorkload('web');
  const SUCCEEDS = 'image: "busybox:1.37", command: ["true"]';

  describe.each([
    ['by its TTL', job],
    ["by its CronJob's history limit", cronJob],
  ])('%s', (_, manifest) => {
    test('runs if all its code is simulated', () => expectTitle('It runs', [web, manifest(SUCCEEDS)]));

    test.each([
      [`image: "${OWN_IMAGE}"`, OWN_IMAGE],
      ['image: "postgres:16", command: [/scripts/backup]', 'does not know the program'],
      [`${SUCCEEDS}, resources: { limits: { memory: 5Mi } }`, 'at most 5Mi'],
    ])('keeps what it has assumed with %s', async (container, assumed) => {
      const tried = await expectTitle('The wiring holds', [web, manifest(container)]);
      expect(JSON.stringify(tried)).toContain(assumed);
    });
  });

  test("has its CronJob's untested settings in the report of a test", async () => {
    const { tested } = await reportsOf([web, cronJob(`${SUCCEEDS}, resources: { limits: { memory: 5Mi } }`)]);
    expect(tested.assumptions).toContainEqual(expect.stringMatching(/^CronJob task: .* at most 5Mi/));
  });

  test('is broken if it has failed', () =>
    expectTitle('Broken', [web, job('image: "busybox:1.37", command: ["false"]')]));

  test('keeps its assumptions while a long Job runs', () => {
    const long = flowManifest('Job', 'long', `spec: { ${template('image: "busybox:1.37", command: [sleep, "900"]')} }`);
    return expectTitle('The wiring holds', [web, job(`image: "${OWN_IMAGE}"`), long]);
  });
});

test('a question about a port names both lines', async () => {
  const application = [
    flowWorkload('web', { image: OWN_IMAGE, container: PORT }),
    flowService('web', 'web', 'ports: [{ port: 8000 }]'),
  ];
  const { questions } = await expectTitle('Open questions', application);
  const places = [
    { file: 'app.yaml', line: 12 },
    { file: 'app.yaml', line: 6 },
  ];
  expect(questions).toMatchObject([{ type: 'disagreement', places }]);
});

test.each([
  ['Secret/default/login:token', [flowWorkload('web', { container: SECRET })]],
  ['ConfigMap/default/look', [flowWorkload('web', { container: 'envFrom: [{ configMapRef: { name: look } }]' })]],
  [
    'PersistentVolumeClaim/default/uploads',
    [flowWorkload('web', mounting('persistentVolumeClaim: { claimName: uploads }'))],
  ],
  ['ServiceAccount/default/robot', [flowWorkload('web', { pod: 'serviceAccountName: robot' })]],
  ['Service/default/payments', [flowWorkload('web'), flowService('web'), flowIngress('shop', 'payments')]],
])('%s is a question until the config confirms it', async (need, application) => {
  const { questions } = await expectTitle('Open questions', application);
  expect(questions).toMatchObject([{ type: 'stand-in', need }]);
  expect(parseConfirm([need])).toMatchObject({ needs: [need] });
  const { tried, tested } = await reportsOf(application, confirming(need));
  expect({ try: tried.outcome, test: tested.outcome }).toEqual({ try: 'passed', test: 'passed' });
});

test('an ingress controller, a StorageClass and a local image are needs, and no questions', async () => {
  const { container, pod } = mounting('persistentVolumeClaim: { claimName: files }');
  const web = flowWorkload('web', { image: 'shop-web:1', container: `${PORT}, ${container}`, pod });
  const application = [
    web,
    flowService('web'),
    flowIngress('shop', 'web', 'ingressClassName: nginx'),
    flowClaim('files', 'storageClassName: fast'),
  ];
  const { needs, caveat } = await expectTitle('The wiring holds', application);
  expect(needs.map(({ kind }) => kind)).toEqual(['StorageClass', 'IngressClass', 'image']);
  expect(caveat).toBe("kubelab didn't run the code of Deployment web.");
});

describe('with a confirmed Secret', () => {
  const config = confirming('Secret/default/login:password');
  const password = (name: string, key = 'password'): string =>
    `{ name: ${name}, valueFrom: { secretKeyRef: { name: login, key: ${key} } } }`;
  const server = `env: [{ name: POSTGRES_USER, value: notes }, ${password('POSTGRES_PASSWORD')}]`;
  const database = [
    flowWorkload('db', { image: 'postgres:16', container: server }),
    flowService('db', 'db', 'ports: [{ port: 5432 }]'),
  ];
  const variables = (user: string, key: string): string =>
    `env: [{ name: PGHOST, value: db }, { name: PGUSER, value: ${user} }, ${password('PGPASSWORD', key)}]`;

  test.each([
    ['notes', 'password', 'The wiring holds'],
    ['notes', 'pasword', 'Open questions'],
    ['notes', 'password2', 'Open questions'],
    ['app', 'password', 'Open questions'],
  ] as const)('a client with the user %s and the key %s gives "%s"', async (user, key, title) => {
    await expectTitle(
      title,
      [...database, flowWorkload('api', { image: OWN_IMAGE, container: variables(user, key) })],
      config,
    );
  });

  test('a wrong user in a URL is a question too', async () => {
    const container = `env: [${password('DB_PASSWORD')}, { name: DATABASE_URL, value: "postgres://app:$(DB_PASSWORD)@db/notes" }]`;
    await expectTitle('Open questions', [...database, flowWorkload('api', { image: OWN_IMAGE, container })], config);
  });

  const agent = (key: string): readonly string[] => [
    flowWorkload('agent', { image: OWN_IMAGE, container: `env: [${password('KEY', key)}]` }),
  ];

  test('a key that the confirmation lacks is a question, even if no other key is used', async () => {
    const { questions } = await expectTitle('Open questions', agent('pasword'), config);
    const advice = 'Did you mean password? If not, confirm that your Secret has it';
    expect(questions).toMatchObject([{ name: 'missing-key', need: 'Secret/default/login:pasword', advice }]);
  });

  test.each([
    ['{ token: example }', 'The wiring holds'],
    ['{ user: shop, token: null }', 'The wiring holds'],
    ['{ user: shop }', 'Open questions'],
    ['[]', 'Open questions'],
  ] as const)('the key token and the entry %s give "%s"', async (entry, title) => {
    await expectTitle(title, agent('token'), { '.kubelab/config.yaml': `needs: { Secret/login: ${entry} }` });
  });

  test('an entry without keys covers all keys, and both reports say so', async () => {
    const { tried, tested } = await reportsOf(agent('token'), {
      '.kubelab/config.yaml': 'needs: { Secret/login: true }',
    });
    const caveat = 'The config names no keys of Secret login, so kubelab assumes that it has token';
    expect(tried).toMatchObject({ outcome: 'passed', needs: [{ caveat }] });
    expect(tested.assumptions).toContain(`${caveat}.`);
  });

  describe('an entry without keys', () => {
    const anyKey = { '.kubelab/config.yaml': 'needs: { Secret/login: true }' };
    const reading = (...keys: readonly string[]): string => {
      const variables = keys.map((key, at) => password(`KEY_${at}`, key));
      return flowWorkload('agent', { image: OWN_IMAGE, container: `env: [${variables.join(', ')}]` });
    };

    test('leaves two keys open if one looks like a typo of the other', async () => {
      const { questions } = await expectTitle('Open questions', [reading('user', 'password', 'pasword')], anyKey);
      expect(questions).toMatchObject([{ name: 'missing-key', need: 'Secret/default/login:user,password,pasword' }]);
      const answered = withConfirmedNeeds(anyKey['.kubelab/config.yaml'], [questions[0]?.need ?? '']);
      const config = { '.kubelab/config.yaml': answered.ok ? answered.text : '' };
      await expectTitle('The wiring holds', [reading('user', 'password', 'pasword')], config);
    });

    test('covers keys that only belong to one family', async () => {
      const keys = ['user', 'username', 'password', 'root-password', 'key1', 'key2', 'tls.crt', 'tls.key'];
      await expectTitle('The wiring holds', [reading(...keys)], anyKey);
    });

    test.each([
      ['Secret', 'stringData: { password: example }'],
      ['bitnami.com/v1alpha1 SealedSecret', 'spec: { encryptedData: { password: AgBy } }'],
    ])("doesn't cover a key that the %s in the files lacks", async (kind, fields) => {
      const { tried, tested } = await reportsOf([flowManifest(kind, 'login', fields), reading('token')], anyKey);
      expect([tried.outcome, tested.outcome]).toEqual(['failed', 'failed']);
    });
  });

  test('a typo of its name gets a suggestion', async () => {
    const mistyped = agent('password').map((text) => text.replace('name: login', 'name: logn'));
    const { questions } = await expectTitle('Open questions', mistyped, config);
    expect(questions).toMatchObject([
      { advice: expect.stringContaining('Did you mean login, which you have confirmed?') },
    ]);
  });

  test.each([
    ['notes', 'passed'],
    ['backup', 'not-judged'],
  ])('a nightly backup as the user %s has the outcome %s', async (user, outcome) => {
    const container = `{ name: main, image: "postgres:16", command: [pg_dump, notes], ${variables(user, 'password')} }`;
    const job = `{ spec: { template: { spec: { restartPolicy: Never, containers: [${container}] } } } }`;
    const backup = flowManifest('CronJob', 'backup', `spec: { schedule: "0 3 * * *", jobTemplate: ${job} }`);
    expect((await reportsOf([...database, backup], config)).tried.outcome).toBe(outcome);
  });
});

describe("a headless Service whose targetPort isn't the port of its pods", () => {
  const cache = [
    flowWorkload('cache', { image: 'redis:7.4', container: 'ports: [{ containerPort: 6379 }]' }),
    flowService('cache', 'cache', 'clusterIP: None, ports: [{ port: 6379, targetPort: 6380 }]'),
  ];

  test('breaks nothing, because its clients choose the port', async () => {
    const { tried, tested } = await reportsOf(cache);
    expect([tried.outcome, tested.outcome]).toEqual(['passed', 'passed']);
  });

  test('is a question if a client names the port, and the advice keeps that working address', async () => {
    const container = 'env: [{ name: REDIS_URL, value: "redis://cache:6379" }]';
    const client = flowWorkload('api', { image: OWN_IMAGE, container });
    const { questions } = await expectTitle('Open questions', [...cache, client]);
    expect(questions).toMatchObject([
      { advice: expect.stringContaining('Set the targetPort of Service cache to 6379') },
    ]);
  });
});

test('a Service that was copied without changing its name is a question with both lines', async () => {
  const copy = [flowWorkload('cart', { image: OWN_IMAGE, container: PORT }), flowService('web', 'cart')].join(
    '\n---\n',
  );
  const { questions } = await expectTitle('Open questions', [flowWorkload('web'), flowService('web')], {
    'cart.yaml': copy,
  });
  expect(questions).toMatchObject([
    { name: 'duplicate-object', places: [{ file: 'app.yaml' }, { file: 'cart.yaml' }] },
  ]);
});

describe('a Service with another selector and the same name', () => {
  const chart = (name: string, ...more: readonly string[]): Files => ({
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0`,
    [`${name}/templates/all.yaml`]: [flowWorkload(name), flowService('web', name), ...more].join('\n---\n'),
  });

  test('in a second chart is one question, and passes no test', async () => {
    const { tried, tested } = await reportsOf([], { ...chart('one'), ...chart('two') });
    expect(tried.questions).toMatchObject([{ name: 'duplicate-object', type: 'predicted-failure' }]);
    expect(tested.outcome).not.toBe('passed');
  });

  test('is no question if it is a hook', async () => {
    const hook = flowService('web, annotations: { helm.sh/hook: pre-delete }', 'farewell');
    expect((await reportsOf([], chart('one', hook))).tried.questions).toEqual([]);
  });
});

test('a port that the user has accepted raises no second question', async () => {
  const service = flowService('web', 'web', 'ports: [{ port: 80, targetPort: 8000 }]');
  const application = [flowWorkload('web', { image: OWN_IMAGE, container: PORT }), service, flowIngress('shop', 'web')];
  await expectTitle('The wiring holds', ['# kubelab-ignore-file: port-not-declared\n' + application.join('\n---\n')]);
});

test('a made-up value is a question until the config gives it', async () => {
  const application = [flowWorkload('web', { image: '<IMAGE-URI>orders:3', container: PORT })];
  const { questions } = await expectTitle('Open questions', application);
  expect(questions).toMatchObject([
    { type: 'made-up-value', advice: 'Set IMAGE-URI under `variables` in .kubelab/config.yaml' },
  ]);
  await expectTitle('The wiring holds', application, {
    '.kubelab/config.yaml': 'variables: { IMAGE-URI: ghcr.io/acme/ }',
  });
});

describe('a volume that hides the pages of nginx', () => {
  const site = (source: string, more = ''): readonly string[] => {
    const { container, pod } = mounting(source, 'mountPath: /usr/share/nginx/html');
    return [flowWorkload('web', { container, pod: `${pod}, ${more}` }), flowService('web')];
  };

  test('is a mistake if nothing fills it', () => expectTitle('Broken', site('emptyDir: {}')));

  test('is a question if it is a new disk', () =>
    expectTitle('Open questions', [...site('persistentVolumeClaim: { claimName: pages }'), flowClaim('pages')]));

  test("is neither if code that wasn't run may fill it", () => {
    const builder = `initContainers: [{ name: build, image: "${OWN_IMAGE}", volumeMounts: [{ name: files, mountPath: /out }] }]`;
    return expectTitle('The wiring holds', site('emptyDir: {}', builder));
  });
});

describe.each(['', 'storageClassName: standard'])('PostgreSQL on the root of a claim with %j', (fields) => {
  const { container, pod } = mounting(
    'persistentVolumeClaim: { claimName: data }',
    'mountPath: /var/lib/postgresql/data',
  );
  const password = 'env: [{ name: POSTGRES_PASSWORD, value: green-pear-7 }]';
  const application = [
    flowWorkload('db', { image: 'postgres:16', container: `${password}, ${container}`, pod }),
    flowClaim('data', fields),
  ];

  test('is a question, because it starts on some clusters only', async () => {
    const { questions, workloads } = await expectTitle('Open questions', application);
    expect(questions).toMatchObject([{ type: 'predicted-failure', text: expect.stringContaining('lost+found') }]);
    expect(workloads).toMatchObject([{ state: '1/1 ready' }]);
  });

  test('passes with the comment that the question offers, which hides no other crash', async () => {
    const comment = (text: string): string =>
      text.replace(/mountPath: \/var\S+ /, '\n  $&  # kubelab-ignore: image-start-fails\n  ');
    const answered = application.map((text) => comment(text.replace('/data }', '/data  }')));
    await expectTitle('The wiring holds', answered);
    await expectTitle(
      'Broken',
      answered.map((text) => text.replace('POSTGRES_PASSWORD', 'PASSWORD')),
    );
  });
});

describe("the repository's own Python program", () => {
  const repository = {
    Dockerfile:
      'FROM python:3.12-slim\nWORKDIR /app\nRUN pip install flask\nCOPY mail_worker.py .\nCMD ["python", "mail_worker.py"]',
    'mail_worker.py': 'import flask',
    'compose.yaml': 'services: { mail: { build: ., image: "mail:1" } }',
  };
  const settings = flowManifest('ConfigMap', 'settings', 'data: { LOG_LEVEL: info }');

  test.each([
    ['its own script', 'The wiring holds', { container: 'command: [python, -u, mail_worker.py]' }],
    ['a script that the image lacks', 'Open questions', { container: 'command: [python, -u, worker.py]' }],
    ['settings that hide its folder', 'Open questions', mounting('configMap: { name: settings }', 'mountPath: /app')],
  ] as const)('with %s gives "%s"', async (_, title, fields) => {
    await expectTitle(title, [settings, flowWorkload('mail', { image: 'mail:1', ...fields })], repository);
  });
});

describe('a Compose file beside the manifests', () => {
  const compose = {
    'compose.yaml': `services:
  web:
    image: ${OWN_IMAGE}
    environment: { QUEUE: orders, DEBUG: "1" }
    ports: ["8080:80"]
    healthcheck: { test: curl -f localhost/healthz }`,
  };
  const probe = 'readinessProbe: { httpGet: { path: /healthz, port: 80 } }';
  const env = 'env: [{ name: QUEUE, value: orders }]';
  const agreeing = flowWorkload('web', { image: OWN_IMAGE, container: `${PORT}, ${env}, ${probe}` });

  test('raises no question if they agree', () => expectTitle('The wiring holds', [agreeing], compose));

  test.each([
    ['a missing variable', `${env}, `, '', "compose.yaml:4 sets QUEUE, but container main doesn't", 4],
    ['another value', 'value: orders', 'value: order', 'compose.yaml:4 sets QUEUE to orders', 4],
    ['another port', /: 80\b/g, ': 3000', 'compose.yaml:5 uses port 80, but the manifests use 3000', 5],
    ['no port', `${PORT}, `, '', 'has no port and no Service', 5],
    [
      'another health path',
      '/healthz',
      '/health',
      'compose.yaml:6 checks /healthz, but the readinessProbe asks for /health',
      6,
    ],
    ['no probe', `, ${probe}`, '', 'has no probe', 6],
  ])('asks about %s, names both lines, and takes one answer', async (_, right, wrong, text, line) => {
    const edited = agreeing.replace(right, wrong);
    const { questions } = await expectTitle('Open questions', [edited], compose);
    expect(questions).toMatchObject([
      { text: expect.stringContaining(text), places: [{ file: 'app.yaml' }, { file: 'compose.yaml', line }] },
    ]);
    const lines = edited.split('\n');
    lines[Number(questions[0]?.places[0]?.line) - 1] += ' # kubelab-ignore: differs-from-compose';
    await expectTitle('The wiring holds', [lines.join('\n')], compose);
  });
});

test('a variable PORT that disagrees with the probe and the Service is a question', () => {
  const container = `${PORT}, readinessProbe: { tcpSocket: { port: 80 } }, env: [{ name: PORT, value: "8080" }]`;
  return expectTitle('Open questions', [flowWorkload('web', { image: OWN_IMAGE, container }), flowService('web')]);
});

describe("the repository's own Node.js server", () => {
  const repository = (packages: string, code: string): Files => ({
    Dockerfile: `FROM node:22-alpine\nWORKDIR /app\nCOPY server.js .\n${packages}\nEXPOSE 3000\nCMD ["node", "server.js"]`,
    'server.js': code,
    'compose.yaml': `services:
  api:
    build: .
    image: tally:1
    environment: { TOKEN: abc, DEBUG: "1" }`,
  });
  const api = (fields: string): readonly string[] => [
    flowWorkload('api', { image: 'tally:1', container: `ports: [{ containerPort: 3000 }], ${fields}` }),
  ];
  const token = 'env: [{ name: TOKEN, value: abc }]';
  const plain = repository(
    '',
    `if (!process.env.TOKEN) { console.error('TOKEN is missing'); process.exit(1); }
require('http').createServer((q, s) => s.end('ok')).listen(3000);`,
  );
  const express = repository(
    'RUN npm install express',
    `const token = process.env.TOKEN;
if (process.env.DEBUG) console.log('starting');
require('express')().get('/healthz', (q, s) => s.send(token)).listen(3000);`,
  );

  test('crashes without its variable, if kubelab can run it', async () => {
    const { causes } = await expectTitle('Open questions', api(''), plain);
    expect(causes[0]?.text).toContain('TOKEN is missing');
  });

  test('passes with its variable, but the image must still be pushed', async () => {
    const { tried } = await reportsOf(api(token), plain);
    expect(tried).toMatchObject({
      outcome: 'passed',
      needs: [{ name: 'tally:1', caveat: expect.stringContaining('pushed') }],
    });
  });

  test('is compared with its source code and the compose file, if it has packages', async () => {
    const { questions } = await expectTitle(
      'Open questions',
      api('readinessProbe: { httpGet: { path: /health, port: 3000 } }'),
      express,
    );
    expect(questions.map(({ text }) => text)).toEqual([
      'Deployment api may fail: the probe asks for /health, but the code that Dockerfile copies has /healthz.',
      "Deployment api may fail: its code reads TOKEN, which compose.yaml:5 sets but container main doesn't.",
    ]);
    await expectTitle(
      'The wiring holds',
      api(`${token}, readinessProbe: { httpGet: { path: /healthz, port: 3000 } }`),
      express,
    );
  });
});
