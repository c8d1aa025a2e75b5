// Tests the way from a beginner's folder to its result, and from there to its page or to its mistake.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { triedFiles } from '../../../lab-cluster/features/try/testing.ts';
import { flowService } from '../../../lab-cluster/manifests/project/needs/testing.ts';
import type { ToAppPage } from '../../../webview/app-page/protocol.ts';
import type { ProjectResult } from '../../../lab-cluster/pictures/result-types.ts';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { appPageType } from '../../window/registry.ts';
import { callFromPage, stateInPage } from '../../test/stand-in/cluster-page.ts';
import type { PageCall } from '../../../webview/testing/page-calls.ts';

const path = (prefix: string): string =>
  `{ path: ${prefix}, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }`;
const ingress = (spec = '', metadata = ''): string => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web, ${metadata} }
spec: { rules: [{ host: shop.example, http: { paths: [${path('/api')}, ${path('/')}] } }], ${spec} }
`;
const REWRITE = 'annotations: { nginx.ingress.kubernetes.io/rewrite-target: / }';
const web = (image?: string, fields?: string): string =>
  together(deploymentText('web', 1, image, fields), serviceText('web', 'ClusterIP'));
const shop = { 'k8s/web.yaml': web(), 'k8s/ingress.yaml': ingress() };
const database = `${deploymentText('db', 1, 'postgres:16')}          env: [{ name: POSTGRES_PASSWORD, value: pw }]
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;
const kind = `kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes: [{ role: control-plane, image: "kindest/node:v1.28.0", extraPortMappings: [{ containerPort: 80, hostPort: 80 }] }, { role: worker }]
`;

async function untilEnd(user: User): Promise<void> {
  for (let turn = 0; turn < 6; turn++) await user.call('skip', { ms: 20_000 }).then(() => user.waits(2));
}

/** Lets as little time pass as the card needs. */
async function shownResult(user: User): Promise<ProjectResult> {
  for (let turn = 0; turn < 100; turn++) {
    const { state } = stateInPage(user).result ?? {};
    if (state?.type === 'done') return state.result;
    await user.quietly(() => user.waits(0.2));
  }
  throw new Error('The card has no result.');
}

async function clicksInView(user: User, message: PageCall): Promise<void> {
  await user.does(`clicks ${message.type}`, () => callFromPage(user, message));
}

/** Clicks Open on the card, and lets the cluster run at its own speed until something opens. */
async function clicksOpen(user: User, { addresses: [main] }: ProjectResult): Promise<void> {
  const { entrance } = main ?? expect.fail('The card has no address.');
  await clicksInView(user, { type: 'enter', command: 'openApp', object: entrance.object, entrance });
  for (let turn = 0; turn < 50 && !(openedPage(user) ?? stateInPage(user).known); turn++)
    await user.quietly(() => user.waits(2));
}

function openedPage(user: User) {
  return ((user.window.panels.find(appPageType)?.received ?? []) as ToAppPage[]).find(
    (message) => message.type === 'open',
  )?.entrance;
}

function problemsIn(user: User, file: string): readonly string[] {
  return user.window.languages.api
    .getDiagnostics(user.uri(file))
    .map(({ range, source }) => `${source}, line ${range.start.line + 1}`);
}

const isOutdated = (user: User) => stateInPage(user).result?.isOutdated;
const NOTIFICATIONS = /^ {2}(?:information|warning|error|pick|question|dialog):.*/m;

test.each<[string, Record<string, string>, RegExp]>([
  ['no class', {}, /tried the Ingresses with Traefik/],
  [
    'TLS and the class of a cloud',
    { 'k8s/ingress.yaml': ingress('ingressClassName: alb, tls: [{ hosts: [shop.example], secretName: tls }]') },
    /of the class `alb`/,
  ],
  [
    'the old annotation',
    { 'k8s/ingress.yaml': ingress('', 'annotations: { kubernetes.io/ingress.class: nginx }') },
    /ingress-nginx was retired/,
  ],
  [
    'a local image',
    { 'k8s/web.yaml': web('my-shop', '          imagePullPolicy: Never\n          ports: [{ containerPort: 80 }]\n') },
    /my-shop/,
  ],
  [
    'a second Ingress for a program that it does not install',
    {
      'k8s/admin.yaml': ingress('', 'namespace: admin')
        .replace('shop.example', 'admin.example')
        .replaceAll('name: web', 'name: console-web'),
    },
    /the Service `console-web`/,
  ],
  [
    'a database for minikube',
    { 'k8s/db.yaml': database },
    /We chose a simulated kind cluster, because Deployment db may not start/,
  ],
  ['an invalid kind configuration', { 'kind.yaml': `${kind}nodez: []\n` }, /couldn’t create the kind cluster.*nodez/],
  [
    'one namespace and a kind configuration',
    {
      'cluster/kind.yaml': kind,
      'k8s/db.yaml': database,
      'k8s/paint.yaml': configMapText('paint\n  namespace: shop'),
      'k8s/web.yaml': web(undefined, '          envFrom: [{ configMapRef: { name: paint } }]\n'),
    },
    /cluster\/kind\.yaml.*add -n shop/s,
  ],
])(
  'a project with %s ends on a card whose Open gets through at once, without any message or question',
  (_, files, told) =>
    withUser({ files: { ...shop, ...files }, hasCluster: false }, async (user) => {
      await user.runs('applySource', 'workspace');
      const result = await shownResult(user);
      expect(JSON.stringify(stateInPage(user).result)).toMatch(told);
      expect(result.addresses[0]?.text).toMatch(/^https?:\/\/shop\.example\/$/);
      await clicksOpen(user, result);
      expect(user.transcript).not.toMatch(NOTIFICATIONS);
      expect(stateInPage(user)).toHaveProperty('waitingToOpen', undefined);
      const { object = '', request } = openedPage(user) ?? {};
      if (files['k8s/web.yaml']?.includes('my-shop')) expect(stateInPage(user).known?.route.port).toBe(80);
      else
        expect((await user.call('loadPage', { entrance: object, ...request, browser: 'page' })).response?.status).toBe(
          200,
        );
    }),
);

const postgres = (password: string): string =>
  together(
    `${deploymentText('db', 1, 'postgres:16')}          env: [{ name: POSTGRES_PASSWORD, value: ${password} }]\n`,
    flowService('db', 'db', 'type: NodePort, ports: [{ port: 5432 }]'),
  );
const client = (url: string): string =>
  `${deploymentText('web', 1, 'acme/shop:1')}          ports: [{ containerPort: 3000 }]\n          env: [{ name: DATABASE_URL, value: "${url}" }]\n`;
const front = (type: string, more = ''): string => serviceText('web', type, `[{ port: 80, targetPort: 3000${more} }]`);
const wrongSelector = together(deploymentText('web', 1), serviceText('web', 'NodePort', undefined, 'wbe'));
const autoscaler = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: webapp }, maxReplicas: 3 }
`;
const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec: { podSelector: { matchLabels: { app: db } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: wbe } } }] }] }
`;
const withDatabase = (url: string) => ({
  'k8s/web.yaml': together(client(url), front('LoadBalancer')),
  'k8s/db.yaml': postgres('s3cret-pw'),
});
const rightUrl = 'postgres://postgres:s3cret-pw@db:5432/postgres?sslpassword=s3cret-pw';

test.each<[string, Record<string, string>]>([
  ['a wrong selector', { 'k8s/web.yaml': wrongSelector }],
  ['a mistyped tag', { ...shop, 'k8s/web.yaml': web('nginx:1.277') }],
  ['a wrong password', withDatabase('postgres://postgres:wrong@db:5432/postgres')],
  ['an autoscaler without its target', { 'k8s/web.yaml': web(), 'k8s/hpa.yaml': autoscaler }],
  ['a policy whose label matches nothing', { ...withDatabase(rightUrl), 'k8s/policy.yaml': policy }],
  ['a rewrite that loses the path', { ...shop, 'k8s/ingress.yaml': ingress('ingressClassName: nginx', REWRITE) }],
  ['a field that the API server rejects', { ...shop, 'k8s/web.yaml': web().replace('replicas', 'replcas') }],
])('with %s, the card and Problems have the findings of kubelab try, each once', (_, files) =>
  withUser({ files }, async (user) => {
    await user.runs('applySource', 'workspace');
    const { findings } = await shownResult(user);
    const report = await triedFiles(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, [text]])));
    const questions = report.questions.map((question) => ({ ...question, type: 'limit' }));
    const causes = [...report.causes.filter(({ question }) => question === undefined), ...questions];
    const wordsOf = ({
      type,
      text,
      advice,
      places,
    }: Pick<(typeof causes)[number], 'type' | 'text' | 'advice' | 'places'>): string =>
      [type, text, advice, ...places.map(({ file, line }) => `${file}:${line}`)].join(' ');
    expect(causes).not.toEqual([]);
    expect(findings.map(wordsOf).toSorted()).toEqual(causes.map(wordsOf).toSorted());
    await untilEnd(user);
    for (const file of Object.keys(files)) {
      const lines = causes.flatMap(({ places }) => places).filter((place) => place.file === file);
      expect(problemsIn(user, file), file).toEqual(lines.map(({ line }) => `kubelab try, line ${line}`));
    }
  }),
);

test('a mistake that the editor underlines in an open file is not listed again, and returns when the file closes', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    await user.opens('k8s/web.yaml');
    await user.waits(3);
    expect(problemsIn(user, 'k8s/web.yaml')).toEqual(['kubelab, line 22']);
    await user.closesTab('web.yaml');
    await user.waits(3);
    expect(problemsIn(user, 'k8s/web.yaml')).toEqual(['kubelab try, line 22']);
  }));

test('Fix and apply edits the file in an editor, saves it, and ends on a result without the mistake', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector.replaceAll('\n', '\r\n') } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    await clicksInView(user, { type: 'resultAction', action: { do: 'fix', finding: 0 } });
    await untilEnd(user);
    expect(user.editor.document.uri.path).toMatch(/web\.yaml$/);
    expect(user.read('k8s/web.yaml')).toBe(wrongSelector.replace('wbe', 'web').replaceAll('\n', '\r\n'));
    expect([(await shownResult(user)).findings, isOutdated(user), problemsIn(user, 'k8s/web.yaml')]).toEqual([
      [],
      false,
      [],
    ]);
  }));

test('a double click on Fix and apply edits the file once', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    const click = () => callFromPage(user, { type: 'resultAction', action: { do: 'fix', finding: 0 } });
    await user.does('clicks twice', () => [click(), click()]);
    await untilEnd(user);
    expect(user.read('k8s/web.yaml')).toBe(wrongSelector.replace('wbe', 'web'));
    expect(user.transcript).not.toMatch(NOTIFICATIONS);
  }));

test('a folder whose only file has a syntax error ends on a result too', () =>
  withUser(
    { files: { 'k8s/web.yaml': deploymentText('web', 1).replace('  replicas', '\treplicas') }, hasCluster: false },
    async (user) => {
      await user.runs('applySource', 'workspace');
      expect((await shownResult(user)).findings.map(({ text }) => text)).toEqual([expect.stringContaining('tabs')]);
      expect(problemsIn(user, 'k8s/web.yaml')).toHaveLength(1);
      expect(user.transcript).not.toMatch(NOTIFICATIONS);
    },
  ));

test('a kustomization that names a missing file ends on a result too', () =>
  withUser(
    { files: { 'kustomization.yaml': 'resources: [web.yaml, gone.yaml]\n', 'web.yaml': web() }, hasCluster: false },
    async (user) => {
      await user.runs('applySource', 'workspace');
      expect((await shownResult(user)).findings.map(({ text }) => text)).toEqual([
        expect.stringContaining('gone.yaml'),
      ]);
      expect(user.transcript).not.toMatch(NOTIFICATIONS);
    },
  ));

test('Open waits for a database that is ready, but does not listen yet', () => {
  const mysql = together(
    `${deploymentText('db', 1, 'mysql:8')}          env: [{ name: MYSQL_ROOT_PASSWORD, value: pw }]\n`,
    flowService('db', 'db', 'ports: [{ port: 3306 }]'),
  );
  return withUser(
    { files: { ...withDatabase('mysql://root:pw@db:3306/mysql'), 'k8s/db.yaml': mysql } },
    async (user) => {
      await user.runs('applySource', 'workspace');
      await clicksOpen(user, await shownResult(user));
      expect(stateInPage(user).known?.route.databases.map(({ text }) => text)).toEqual([
        expect.stringContaining('it’s open'),
      ]);
    },
  );
});

test('the result notices that its workload was deleted, and that it is back', () =>
  withUser({ files: { 'k8s/web.yaml': web() } }, async (user) => {
    const isDeleted = () => stateInPage(user).result?.isDeleted;
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    expect(isDeleted()).toBe(false);
    await user.answers('Delete 2 Objects').runs('deleteFile', user.uri('k8s/web.yaml'));
    await user.waits(5);
    expect(isDeleted()).toBe(true);
    await user.has(deploymentText('web', 1));
    await user.waits(2);
    expect(isDeleted()).toBe(false);
  }));

test('a later change of the cluster puts the result out of date, also after a reload, but Open does not', () =>
  withUser({ files: shop }, async (user) => {
    const isOvertaken = () => user.app.clusterView.results.result?.isOvertaken;
    await user.runs('applySource', 'workspace');
    await clicksOpen(user, await shownResult(user));
    expect(isOvertaken()).toBe(false);
    await user.has(deploymentText('other', 0));
    await user.waits(1);
    expect(isOvertaken()).toBe(true);
    await user.reload();
    await user.waits(10);
    expect(isOvertaken()).toBe(true);
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    expect(isOvertaken()).toBe(false);
  }));

test('a cluster to which the user has added a node is kept, although a kind cluster would suit the folder', () =>
  withUser({ files: { ...shop, 'k8s/db.yaml': database } }, async (user) => {
    await user.runs('addWorker');
    await user.waits(5);
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    expect(stateInPage(user).result?.cluster.join(' ')).toContain('since it has the nodes that you chose');
  }));

test('the result lasts over a reload, and says whether the files have changed since', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector } }, async (user) => {
    await user.runs('applySource', 'workspace');
    const result = await shownResult(user);
    await user.reload();
    await user.waits(5);
    await user.runs('openClusterView');
    expect([await shownResult(user), isOutdated(user)]).toEqual([result, false]);
    expect(problemsIn(user, 'k8s/web.yaml')).toEqual(['kubelab try, line 22']);
    await user.opens('k8s/web.yaml', 2);
    await user.replaces('wbe', 'web');
    expect(isOutdated(user)).toBe(true);
    await user.replaces('{ app: web }', '{ app: wbe }');
    expect(isOutdated(user)).toBe(false);
    await user.writes('k8s/paint.yaml', configMapText('paint'));
    await user.waits(1);
    expect(isOutdated(user)).toBe(true);
    await clicksInView(user, { type: 'resultAction', action: { do: 'applyAgain' } });
    await untilEnd(user);
    expect(isOutdated(user)).toBe(false);
    expect(await user.get('/api/v1/namespaces/default/configmaps/paint')).toMatchObject({ kind: 'ConfigMap' });
  }));

const needsSecret = `${deploymentText('web', 1)}          envFrom: [{ secretRef: { name: login } }]\n`;

test.each([
  ['creates the config', {}, 'needs:\n  Secret/default/login: []\n'],
  [
    'keeps the comments of the config',
    { '.kubelab/config.yaml': 'prefer: [prod] # Ours\n' },
    'prefer: [prod] # Ours\nneeds:\n  Secret/default/login: []\n',
  ],
])('"My cluster has it" %s, and the question is not asked again', (_, config, expected) =>
  withUser({ files: { 'k8s/web.yaml': needsSecret, ...config } }, async (user) => {
    await user.runs('applySource', 'workspace');
    expect(await shownResult(user)).toMatchObject({ outcome: 'not-judged', findings: [{ name: 'missing-secret' }] });
    await clicksInView(user, { type: 'resultAction', action: { do: 'confirm', finding: 0 } });
    await untilEnd(user);
    expect(readFileSync(user.uri('.kubelab/config.yaml').fsPath, 'utf8')).toBe(expected);
    expect(await shownResult(user)).toMatchObject({ outcome: 'passed', findings: [] });
  }),
);

test('after an Undo and a Redo, the result is out of date, and the files keep their problems', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    const problems = problemsIn(user, 'k8s/web.yaml');
    expect(problems).not.toEqual([]);
    await user.runs('undo');
    await user.runs('redo');
    await expect.poll(() => stateInPage(user).result?.isOvertaken).toBe(true);
    expect(problemsIn(user, 'k8s/web.yaml')).toEqual(problems);
  }));

test('a rewind to before the Apply takes the result and its problems away', () =>
  withUser({ files: { 'k8s/web.yaml': wrongSelector } }, async (user) => {
    const revision = user.app.lab.state?.revision;
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    await user.runs('rewind', { revision });
    await user.waits(2);
    expect([stateInPage(user).result, problemsIn(user, 'k8s/web.yaml')]).toEqual([undefined, []]);
  }));

test.each<[string, Record<string, string>, string, readonly string[]]>([
  ['a LoadBalancer', {}, 'Service web LoadBalancer, port 80', ['Service **web** passed it from port 80 to port 3000.']],
  [
    'a NodePort',
    { 'k8s/web.yaml': together(client(rightUrl), front('NodePort', ', nodePort: 30080')) },
    'Service web NodePort 30080',
    ['Service **web** passed it from NodePort 30080 to port 3000.'],
  ],
  [
    'an Ingress without a host',
    { 'k8s/ingress.yaml': ingress().replace('host: shop.example, ', '') },
    'Ingress web path / on any host',
    ['Ingress **web** matched `/`.', 'Service **web** passed it from port 80 to port 3000.'],
  ],
])(
  'behind %s, an image that cannot run opens no tab, but its route and its database without the password',
  (_, files, address, hops) =>
    withUser({ files: { ...withDatabase(rightUrl), ...files } }, async (user) => {
      await user.runs('applySource', 'workspace');
      const result = await shownResult(user);
      expect(`${result.addresses[0]?.text} ${result.addresses[0]?.note}`).toBe(address);
      await clicksOpen(user, result);
      const { route, lines } = stateInPage(user).known ?? expect.fail('The card has no route.');
      expect(route.hops.map(({ text }) => text)).toEqual([...hops, 'We assume your program is listening there.']);
      expect(route.databases.map(({ text }) => text)).toEqual([
        '**web** is set to use `postgres://postgres:***@db:5432/postgres`. We tried that port from its pod, and it’s open.',
      ]);
      expect([...lines.hops.slice(-2), ...lines.databases]).toEqual(['web.yaml:24', 'web.yaml:18', 'web.yaml:19']);
      expect(user.window.panels.find(appPageType)).toBeUndefined();
      expect(stateInPage(user).result?.isOvertaken).toBe(false);
    }),
);

test.each([
  [
    'a site that a skipped step builds',
    'FROM node:22 AS build\nWORKDIR /app\nRUN npm run build\nFROM nginx:1.27\nCOPY --from=build /app/dist /usr/share/nginx/html\n',
    false,
  ],
  ['a site that is copied as it is', 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n', true],
])('for %s, Open shows a tab only if the page is real', (_, dockerfile, isReal) =>
  withUser(
    { files: { 'k8s/web.yaml': web('shop-web'), 'web/Dockerfile': dockerfile, 'web/index.html': '<h1>Tea</h1>' } },
    async (user) => {
      await user.runs('applySource', 'workspace');
      await clicksOpen(user, await shownResult(user));
      expect([openedPage(user) !== undefined, stateInPage(user).known === undefined]).toEqual([isReal, isReal]);
    },
  ),
);

test('Open My App takes the main address without asking, and never opens a database', () =>
  withUser({ files: { ...shop, 'k8s/db.yaml': postgres('pw') } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    await user.runs('openApp');
    expect(openedPage(user)?.request).toMatchObject({ host: 'shop.example', path: '/' });
    await user.runs('openApp', 'object::services/default/db');
    expect(user.transcript).toContain('Service db leads to a database');
  }));

test('a cluster with the user’s objects is kept, although the project describes a kind cluster', () =>
  withUser({ files: { ...shop, 'kind.yaml': kind } }, async (user) => {
    await user.has(configMapText('mine'));
    await user.runs('applySource', 'workspace');
    await shownResult(user);
    expect(stateInPage(user).result?.cluster.join(' ')).toContain(
      'We kept your running cluster, since it has configmap/mine',
    );
    expect(await user.get('/api/v1/namespaces/default/configmaps/mine')).toMatchObject({ kind: 'ConfigMap' });
  }));

test('deleting a folder asks first, and removes only its own objects', () =>
  withUser({ files: { 'k8s/web.yaml': web(), 'other/api.yaml': deploymentText('api', 1) } }, async (user) => {
    const expectLeft = async (...names: readonly string[]) =>
      expect(await user.get('/apis/apps/v1/namespaces/default/deployments')).toMatchObject({
        items: names.map((name) => ({ metadata: { name } })),
      });
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    await user.runs('deleteSource', user.uri('k8s'));
    await expectLeft('api', 'web');
    await user.answers('Delete 2 Objects').runs('deleteSource', user.uri('k8s'));
    await expectLeft('api');
    await untilEnd(user);
    await user.runs('deleteSource', user.uri('k8s'));
    expect(user.transcript).toContain('The cluster has no objects of k8s/.');
  }));
