// Tests in one whole cluster how workloads store their revisions.
import { beforeAll, expect, test } from 'vitest';
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { deploymentManifest, workloadManifest } from '../../../testing/fixtures/manifests.ts';
import { patchText, type TemplatePatch, templatePatch } from './template-patch.ts';

const APPS = '/apis/apps/v1/namespaces/default';

let client: ClusterClient;
beforeAll(() => {
  client = new ClusterClient(bootedCluster({ workers: 1 }));
});

const revisionsOf = (app: string): readonly ControllerRevision[] =>
  client
    .list<ControllerRevision>(`${APPS}/controllerrevisions`)
    .filter(({ metadata }) => metadata.labels?.['app'] === app);

const podsOf = (app: string): readonly string[] =>
  client
    .list('/api/v1/namespaces/default/pods')
    .flatMap(({ metadata }) => (metadata.labels?.['app'] === app ? [metadata.uid] : []));

test.each(['DaemonSet', 'StatefulSet'] as const)(
  'the revision of a %s has sorted keys, and one in the earlier order rolls no pod',
  (kind) => {
    const app = kind.toLowerCase();
    client.post(`${APPS}/${app}s`, workloadManifest(kind, app));
    client.run(10);
    const [stored] = revisionsOf(app) as [ControllerRevision];
    expect(JSON.stringify(stored.data)).toBe(patchText(stored.data as TemplatePatch));
    const pods = podsOf(app);

    const data = templatePatch(client.get<DaemonSet>(`${APPS}/${app}s/${app}`).spec.template);
    const { name, labels, ownerReferences } = stored.metadata;
    client.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    client.delete(`${APPS}/controllerrevisions/${name}`);
    client.post(`${APPS}/controllerrevisions`, { metadata: { name, labels, ownerReferences }, revision: 1, data });
    client.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    client.run(40);
    expect(revisionsOf(app).map((each) => JSON.stringify(each.data))).toEqual([JSON.stringify(data)]);
    expect([pods.length, podsOf(app)]).toEqual([1, pods]);
  },
);

test('a Deployment counts on from an adopted revision that needs 64 bits', () => {
  const key = 'deployment.kubernetes.io/revision';
  const { spec } = deploymentManifest('web', 0, 'httpd') as { spec: object };
  client.post(`${APPS}/replicasets`, {
    metadata: { name: 'old', labels: { app: 'web' }, annotations: { [key]: '3546343826724305832' } },
    spec,
  });
  client.post(`${APPS}/deployments`, deploymentManifest('web', 0));
  client.run(5);
  expect(client.list(`${APPS}/replicasets`).map(({ metadata }) => metadata.annotations?.[key])).toEqual([
    '3546343826724305832',
    '3546343826724305833',
  ]);
});
