// Tests the way from a beginner's folder to an answer through its Ingress, or to its mistake.
import { expect, test } from 'vitest';
import { triedFiles } from '../../../lab-cluster/features/try/testing.ts';
import { flowService } from '../../../lab-cluster/manifests/project/needs/testing.ts';
import type { ToAppPage } from '../../../webview/app-page/protocol.ts';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { withUser } from '../../test/stand-in/scenario.ts';
import type { User } from '../../test/stand-in/user.ts';
import { appPageType } from '../../views/registry.ts';

const path = (prefix: string): string => `{ path: ${prefix}, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }`;
const ingress = (spec = '', metadata = ''): string => `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web, ${metadata} }
spec: { rules: [{ host: shop.example, http: { paths: [${path('/api')}, ${path('/')}] } }], ${spec} }
`;
const web = (image?: string, fields?: string): string => together(deploymentText('web', 1, image, fields), serviceText('web', 'ClusterIP'));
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

test.each<[string, Record<string, string>, RegExp]>([
  ['no class', {}, /Installed Traefik/],
  [
    'TLS and the class of a cloud',
    { 'k8s/ingress.yaml': ingress('ingressClassName: alb, tls: [{ hosts: [shop.example], secretName: tls }]') },
    /stand-ins.*alb/,
  ],
  ['the old annotation', { 'k8s/ingress.yaml': ingress('', 'annotations: { kubernetes.io/ingress.class: nginx }') }, /Installed/],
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
    /stand-ins.*console-web/,
  ],
  ['a database for minikube', { 'k8s/db.yaml': database }, /Deployment db may not start on a cloud disk/],
  ['an invalid kind configuration', { 'kind.yaml': `${kind}nodez: []\n` }, /No kind cluster was created.*nodez/],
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
])('a project with %s ends with Open My App, which answers', (_, files, told) =>
  withUser({ files: { ...shop, ...files }, hasCluster: false }, async (user) => {
    if ('k8s/db.yaml' in files) user.answers('Create kind Cluster');
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    expect(user.transcript).toMatch(told);
    expect(user.transcript).not.toMatch(/warning:|error:|pick:/);
    await user.clicks('Open My App');
    const opened = ((user.window.panels.find(appPageType)?.received ?? []) as ToAppPage[]).find((message) => message.type === 'open');
    const { object = '', request } = opened?.entrance ?? {};
    expect(request).toMatchObject({ host: 'shop.example', path: '/' });
    expect((await user.call('loadPage', { entrance: object, ...request, browser: 'page' })).response?.status).toBe(200);
  }),
);

test('a mistake gives one message with its button, and its repair leads to Open My App', () =>
  withUser({ files: { ...shop, 'k8s/web.yaml': web('nginx:1.277') } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    expect(user.transcript.match(/warning: .*/g)).toEqual([expect.stringMatching(/Deployment web .*1\.277.*\[Why\?\]$/)]);
    expect(user.transcript).not.toContain('Open My App');
    await user.has(web());
    await untilEnd(user);
    expect(user.transcript).toContain('[Open My App]');
  }));

test('a mistake that only a login reveals ends the Apply with the words of kubelab try', () => {
  const client = web('acme/shop:1', '          env: [{ name: DATABASE_URL, value: "postgres://postgres:wrong@db:5432/postgres" }]\n');
  const server = `${deploymentText('db', 1, 'postgres:16')}          env: [{ name: POSTGRES_PASSWORD, value: right }]\n`;
  const files = { 'k8s/web.yaml': client, 'k8s/db.yaml': together(server, flowService('db', 'db', 'ports: [{ port: 5432 }]')) };
  return withUser({ files }, async (user) => {
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    const { causes } = await triedFiles(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, [text]])));
    expect(causes).toMatchObject([{ type: 'mistake', text: expect.stringContaining('refused the login') }]);
    expect(user.transcript.match(/warning: .*/g)).toEqual([expect.stringContaining(`has 1 mistake. ${causes[0]?.text} [Open the Line]`)]);
    expect(user.transcript).not.toContain('is running');
  });
});

test('a folder that runs says how many warnings kubelab try has for it', () => {
  const client = web('acme/shop:1', '          env: [{ name: REDIS_URL, value: "redis://:needless@db:6379" }]\n');
  const server = together(deploymentText('db', 1, 'redis:7'), flowService('db', 'db', 'ports: [{ port: 6379 }]'));
  return withUser({ files: { 'k8s/web.yaml': client, 'k8s/db.yaml': server } }, async (user) => {
    await user.runs('applySource', 'workspace');
    await untilEnd(user);
    expect(user.transcript).toMatch(/is running.* It has 1 warning\. .*\[Show Output\]/);
  });
});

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
