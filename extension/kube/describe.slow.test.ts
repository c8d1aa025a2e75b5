// Tests that descriptions of objects in a simulated cluster equal those of kubectl.
import { describe, expect, test } from 'vitest';
import { type ApiResponse, createCluster, type ObjectList } from '../../lab-cluster/index.ts';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { describe as describeObject } from './describe.ts';

/** A cluster with one running pod. */
function cluster() {
  const lab = createCluster({ seed: 3 });
  while (!lab.boot().every((step) => step.done)) lab.step();
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'myapp' },
    spec: { containers: [{ name: 'app', image: 'nginx' }] },
  };
  lab.apply({ type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/pods', body: pod } });
  lab.runToIdle(lab.nowUs + 60_000_000);
  const api: KubeApi = {
    request: (request): Promise<ApiResponse> => Promise.resolve(lab.read(request)),
    watch: () => ({ cancel: () => undefined }),
  };
  return { lab, api };
}

describe('a description', () => {
  test('of a pod has its node, its state and its events', async () => {
    const { lab, api } = cluster();
    const text = await describeObject(
      api,
      { plural: 'pods', namespace: 'default', name: 'myapp' },
      Date.UTC(2026, 0, 1) + lab.nowUs / 1000,
    );
    expect(text).toMatch(/^Name: +myapp\nNamespace: +default\n/);
    expect(text).toMatch(/\nNode: +node-\d\/[\d.]+\n/);
    expect(text).toMatch(/\n {4}State: +Running\n/);
    expect(text).toMatch(
      /\n {2}Normal {2}Scheduled +\d+s +default-scheduler +Successfully assigned default\/myapp to node-\d\n/,
    );
  });

  test('works for objects of all main kinds in a new cluster', async () => {
    const { lab, api } = cluster();
    let described = 0;
    for (const plural of ['nodes', 'namespaces', 'services', 'configmaps', 'serviceaccounts', 'endpointslices']) {
      const path = plural === 'endpointslices' ? '/apis/discovery.k8s.io/v1/endpointslices' : `/api/v1/${plural}`;
      for (const { metadata } of (lab.read({ method: 'GET', path }).body as ObjectList).items) {
        const ref = {
          plural,
          name: metadata.name,
          ...(metadata.namespace !== undefined && { namespace: metadata.namespace }),
        };
        expect(
          await describeObject(api, ref, Date.UTC(2026, 0, 1) + lab.nowUs / 1000),
          `${plural}/${metadata.name}`,
        ).toMatch(/^Name: +\S/);
        described++;
      }
    }
    expect(described).toBeGreaterThan(10);
  });

  test('of a StatefulSet and a DaemonSet has the lines of kubectl', async () => {
    const template = { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'db', image: 'redis:7' }] } };
    const templateText = `Pod Template:
  Labels:  app=db
  Containers:
   db:
    Image:         redis:7
    Port:          <none>
    Host Port:     <none>
    Environment:   <none>
    Mounts:        <none>
  Volumes:         <none>
  Node-Selectors:  <none>
  Tolerations:     <none>
`;
    const metadata = { name: 'db', namespace: 'demo', uid: 'u', creationTimestamp: '2026-11-20T12:17:23Z' };
    const selector = { matchLabels: { app: 'db' } };
    const textOf = (kind: string, spec: object, status: object): Promise<string> => {
      const object = { apiVersion: 'apps/v1', kind, metadata, spec: { selector, template, ...spec }, status };
      const answer = (path: string): unknown => (path.endsWith('/db') ? object : { items: [] });
      const api: KubeApi = {
        request: ({ path }): Promise<ApiResponse> => Promise.resolve({ code: 200, body: answer(path) } as ApiResponse),
        watch: () => ({ cancel: () => undefined }),
      };
      return describeObject(api, { plural: `${kind.toLowerCase()}s`, namespace: 'demo', name: 'db' }, 0);
    };
    const strategy = { type: 'RollingUpdate', rollingUpdate: { partition: 0 } };
    expect(
      await textOf('StatefulSet', { replicas: 2, updateStrategy: strategy }, { replicas: 2 }),
    ).toBe(`Name:               db
Namespace:          demo
CreationTimestamp:  Fri, 20 Nov 2026 12:17:23 +0000
Selector:           app=db
Labels:             <none>
Annotations:        <none>
Replicas:           2 desired | 2 total
Update Strategy:    RollingUpdate
  Partition:        0
Pods Status:        0 Running / 0 Waiting / 0 Succeeded / 0 Failed
${templateText}Volume Claims:     <none>
Events:            <none>
`);
    expect(
      await textOf('DaemonSet', {}, { desiredNumberScheduled: 3, currentNumberScheduled: 2 }),
    ).toBe(`Name:           db
Namespace:      demo
Selector:       app=db
Node-Selector:  <none>
Labels:         <none>
Annotations:    <none>
Desired Number of Nodes Scheduled: 3
Current Number of Nodes Scheduled: 2
Number of Nodes Scheduled with Up-to-date Pods: 0
Number of Nodes Scheduled with Available Pods: 0
Number of Nodes Misscheduled: 0
Pods Status:  0 Running / 0 Waiting / 0 Succeeded / 0 Failed
${templateText}Events:            <none>
`);
  });

  test('of a missing object is the error of kubectl', async () => {
    const { api } = cluster();
    const text = await describeObject(api, { plural: 'pods', namespace: 'default', name: 'absent' }, 0);
    expect(text).toBe('Error from server (NotFound): pods "absent" not found\n');
  });
});
