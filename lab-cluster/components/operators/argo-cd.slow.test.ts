// Tests the image file of Argo CD in a whole cluster.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import {
  conditionOf,
  defineCustomKind,
  startOperatorPod,
  type WithStatus,
} from '../../testing/fixtures/operator-lab.ts';

const APPLICATIONS = '/apis/argoproj.io/v1alpha1/namespaces/default/applications';
const MAPS = '/api/v1/namespaces/default/configmaps';
const EXAMPLES = 'https://github.com/argoproj/argocd-example-apps.git';
const cluster = bootedCluster();
const client = new ClusterClient(cluster);
defineCustomKind(client, 'applications.argoproj.io', 'Application', { version: 'v1alpha1', hasStatus: false });
startOperatorPod(client, 'argocd', {
  image: 'quay.io/argoproj/argocd:v3.2.0',
  args: ['/usr/local/bin/argocd-application-controller'],
});
client.run(30);

function create(name: string, source: object, automated?: object): void {
  const destination = { server: 'https://kubernetes.default.svc', namespace: name };
  const spec = {
    project: 'default',
    source,
    destination,
    syncPolicy: { automated, syncOptions: ['CreateNamespace=true'] },
  };
  const metadata = { name, finalizers: ['resources-finalizer.argocd.argoproj.io'] };
  client.post(APPLICATIONS, { apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', metadata, spec });
  client.run(1);
}

function stateOf(name: string): string {
  const { sync, health } = client.get<WithStatus>(`${APPLICATIONS}/${name}`).status as Record<
    string,
    { readonly status: string }
  >;
  return `${sync?.status} ${health?.status}`;
}

const namesAt = (path: string): readonly string[] => client.list(path).map(({ metadata }) => metadata.name);

test('an automated Application syncs, becomes healthy and undoes changes', () => {
  const deployment = '/apis/apps/v1/namespaces/guestbook/deployments/guestbook-ui';
  create('guestbook', { repoURL: EXAMPLES, path: 'guestbook' }, { selfHeal: true });
  expect(stateOf('guestbook')).toBe('Synced Progressing');
  client.runUntil(() => stateOf('guestbook') === 'Synced Healthy');
  client.patch(deployment, { spec: { replicas: 5 } });
  client.run(1);
  expect(client.get(deployment)).toMatchObject({ spec: { replicas: 1 } });
});

test('an Application without automation waits for an operation, and its deletion removes its objects', () => {
  create('manual', {
    repoURL: EXAMPLES,
    path: 'kustomize-guestbook',
    kustomize: { nameSuffix: '-x', images: ['gcr.io/google-samples/gb-frontend=nginx:1.27'] },
  });
  expect(stateOf('manual')).toBe('OutOfSync Missing');
  client.patch(`${APPLICATIONS}/manual`, { operation: { sync: {} } }, 'merge');
  client.run(1);
  expect(client.list('/apis/apps/v1/namespaces/manual/deployments')).toMatchObject([
    {
      metadata: { name: 'kustomize-guestbook-ui-x' },
      spec: { template: { spec: { containers: [{ image: 'nginx:1.27' }] } } },
    },
  ]);
  client.delete(`${APPLICATIONS}/manual`);
  client.run(2);
  expect(namesAt('/api/v1/namespaces/manual/services')).toEqual([]);
  expect(namesAt(APPLICATIONS)).not.toContain('manual');
});

test("an unknown repository is an error until a ConfigMap provides it, and the ConfigMap's changes are synced", () => {
  const secret = (name: string): string =>
    `apiVersion: v1\nkind: Secret\nmetadata: { name: ${name} }\nstringData: { a: b }\n`;
  create('shop', { repoURL: 'git@example.com:me/shop.git', path: './deploy' }, { prune: true });
  expect(conditionOf(client, `${APPLICATIONS}/shop`, 'ComparisonError')?.message).toContain(
    'repository not found: git@example.com:me/shop.git',
  );
  const annotations = { 'kubelab/git-url': 'https://example.com/me/shop', 'kubelab/git-path': 'deploy' };
  client.post(MAPS, {
    metadata: { name: 'shop', annotations },
    data: { 'all.yaml': `${secret('one')}---\n${secret('two')}` },
  });
  client.run(1);
  expect([stateOf('shop'), namesAt('/api/v1/namespaces/shop/secrets')]).toEqual(['Synced Healthy', ['one', 'two']]);
  client.patch(`${MAPS}/shop`, { data: { 'all.yaml': secret('two') } });
  client.run(1);
  expect([stateOf('shop'), namesAt('/api/v1/namespaces/shop/secrets')]).toEqual(['Synced Healthy', ['two']]);
  client.delete('/api/v1/namespaces/shop/secrets/two');
  client.run(1);
  expect(stateOf('shop')).toBe('OutOfSync Missing');
  client.patch(`${MAPS}/shop`, { data: { 'all.yaml': secret('Bad_Name') } });
  client.run(1);
  expect(conditionOf(client, `${APPLICATIONS}/shop`, 'SyncError')?.message).toContain('Secret "Bad_Name" is invalid');
});

test('a chart is a limit of the simulation, and a missing folder is a mistake', () => {
  const verdict = (): string | undefined => cluster.why('applications.argoproj.io/default/chart')?.verdict;
  create('chart', { repoURL: EXAMPLES, chart: 'web' });
  expect(verdict()).toBe('assumed');
  client.patch(`${APPLICATIONS}/chart`, { spec: { source: { chart: null, path: 'gone' } } }, 'merge');
  client.run(1);
  expect(verdict()).toBe('waiting');
  client.run(60);
  expect(verdict()).toBe('broken');
});
