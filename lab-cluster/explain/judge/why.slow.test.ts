// Tests the answers to "why?" in whole clusters: each object must get the sentence that names its cause.
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ApiRequest, Cluster, ObjectList, Why } from '../../index.ts';
import { packetAction } from '../../cluster/inputs/packet-action.ts';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { faults } from '../../testing/fixtures/faults.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';

let cluster: Cluster;

function run(seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

async function apply(text: string): Promise<void> {
  const api = new ClusterApi(cluster);
  const { objects, errors } = readObjects(text, 'faults.yaml');
  expect(errors).toEqual([]);
  const outcomes = await applyManifests(api, new RestMapper(api), objects, {
    source: 'faults.yaml',
    namespace: 'default',
  });
  expect(outcomes.filter(({ ok }) => !ok)).toEqual([]);
}

function request(
  method: ApiRequest['method'],
  path: string,
  body?: unknown,
  headers: ApiRequest['headers'] = {},
): void {
  cluster.apply({ type: 'api', request: { method, path, body, headers } });
  run(2);
}

function patch(path: string, body: unknown): void {
  request('PATCH', path, body, { 'content-type': 'application/merge-patch+json' });
}

function why(object: string): Why {
  const found = cluster.why(object);
  if (found === undefined) throw new Error(`there is no ${object}`);
  return found;
}

function podOf(workload: string): string {
  const { items } = cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/pods' }).body as ObjectList<Pod>;
  return items.find(({ metadata }) => metadata.name.startsWith(`${workload}-`))?.metadata.name ?? '';
}

/** The test gets a cluster of its own, with two sound Deployments. */
function useNewCluster(): void {
  cluster = bootedCluster();
  for (const name of ['shop', 'sound'])
    request('POST', '/apis/apps/v1/namespaces/default/deployments', deploymentManifest(name, 1));
  run(20);
}

describe('why', () => {
  beforeAll(async () => {
    cluster = bootedCluster({ addons: true });
    const manifests = faults.flatMap(({ manifest }) => (manifest === '' ? [] : [manifest]));
    await apply(manifests.join('\n---\n'));
    run(180);
  });

  test.each(faults)('names the cause for $name', ({ object, says, adds = '' }) => {
    const { text, steps, next } = why(object);
    expect(text).toContain(says);
    expect([...steps, next].join('\n')).toContain(adds);
  });

  test('leads from every cause to a stored object, or to a step with a trace', () => {
    const { pods, loops, services, nodes } = cluster.picture();
    const objects = [
      ...pods.map(({ namespace, name }) => `pods/${namespace}/${name}`),
      ...services.map(({ namespace, name }) => `services/${namespace}/${name}`),
      ...nodes.map(({ name }) => `nodes/${name}`),
      ...loops.map(({ key }) => key),
    ];
    const reasons = objects.flatMap((object) => cluster.explain({ object }).reasons);
    const spans = new Set(reasons.flatMap(({ span, object }) => (object === undefined ? [span] : [])));
    const named = reasons.flatMap(({ object }) => object ?? []);
    expect(Math.min(spans.size, named.length)).toBeGreaterThan(5);
    expect(named.filter((object) => cluster.objectAt(object) === undefined)).toEqual([]);
    expect([...spans].filter((span) => cluster.episode(span, 1).spans.length === 0)).toEqual([]);
  });

  test('gives a next step for every problem', () => {
    const silent = faults.filter(({ object }) => why(object).isProblem && why(object).next === '');
    expect(silent.map(({ object }) => object)).toEqual([]);
  });
});

describe('why is a deleted object still there', () => {
  beforeEach(useNewCluster);

  test('names the finalizer that no controller removes, and the namespace that waits for it', async () => {
    await apply(`apiVersion: v1
kind: Namespace
metadata: {name: old}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kept, namespace: old, finalizers: [example.com/backup]}`);
    request('DELETE', '/api/v1/namespaces/old');
    run(30);
    expect(why('configmaps/old/kept')).toMatchObject({
      text: 'ConfigMap kept is being deleted: it has the finalizer example.com/backup, and no controller has removed it yet.',
      next: expect.stringContaining('kubectl patch configmap kept -n old --type=merge'),
    });
    expect(why('namespaces/old').text).toContain('example.com/backup in 1 resource instances');
  });
});

describe('why is a pod with an ephemeral volume pending', () => {
  beforeEach(useNewCluster);

  test('names what the nodes lack, and not its claim, which only waits for the node', async () => {
    await apply(`apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  containers: [{name: c, image: nginx, resources: {requests: {cpu: "99"}}}]
  volumes:
  - name: tmp
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}`);
    run(5);
    expect(why('pods/default/scratch').text).toContain('Insufficient cpu');
  });
});

describe('why is a user forbidden to act', () => {
  beforeEach(useNewCluster);

  test('names the verb, the resource and a role that allows it, until the user has the role', async () => {
    const headers = { 'impersonate-user': 'system:serviceaccount:default:default' };
    request('GET', '/api/v1/namespaces/default/pods', undefined, headers);
    expect(why('serviceaccounts/default/default')).toMatchObject({
      text: 'ServiceAccount default lacks a permission: ServiceAccount default may not list pods in the namespace default.',
      steps: ['The ClusterRole view would allow it.'],
      next: 'kubectl create rolebinding default-view --clusterrole=view --serviceaccount=default:default',
    });
    await apply(`apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: default-view}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]`);
    expect(why('serviceaccounts/default/default').isProblem).toBe(false);
  });
});

describe('why does a packet not arrive', () => {
  beforeEach(useNewCluster);

  test('gives the end of its path, until it arrives', async () => {
    await apply(`apiVersion: v1
kind: Service
metadata: {name: closed}
spec: {type: NodePort, selector: {app: sound}, ports: [{port: 81, targetPort: 80}]}`);
    await apply(`apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {}, policyTypes: [Ingress]}`);
    run(5);
    cluster.act(packetAction({ service: 'default/closed' }));
    run(5);
    expect(why('services/default/closed').text).toMatch(
      /^Service closed did not answer the last request: .*NetworkPolicy/,
    );
    request('DELETE', '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/closed');
    expect(why('services/default/closed').isProblem).toBe(false);
  });
});

describe('why does nothing happen after the user killed a component', () => {
  beforeEach(useNewCluster);

  test('names the kubelet for its node and pods', () => {
    const pod = `pods/default/${podOf('shop')}`;
    const node = (cluster.objectAt(pod) as Pod).spec.nodeName ?? '';
    cluster.apply({ type: 'kill', process: `kubelet/${node}` });
    run(60);
    expect(why(`nodes/${node}`).text).toBe(`Node ${node} is NotReady: the kubelet on ${node} is stopped.`);
    expect(why(pod).text).toContain(`is not ready: the kubelet on ${node} is stopped.`);
    request('DELETE', `/api/v1/namespaces/default/${pod.replace('pods/default', 'pods')}`);
    expect(why(pod)).toMatchObject({
      text: expect.stringContaining(`stays Terminating: the kubelet on ${node} is stopped`),
      steps: expect.arrayContaining([expect.stringMatching(/can corrupt data.*--force/)]),
    });
    cluster.apply({ type: 'restart', process: `kubelet/${node}` });
    run(30);
    expect(why(`nodes/${node}`).isProblem).toBe(false);
  });

  test('names the machine that is switched off', () => {
    cluster.apply({ type: 'machine', change: 'switchOff', machine: 'node-1' });
    run(60);
    expect(why('nodes/node-1')).toMatchObject({
      text: 'Node node-1 is NotReady: the machine node-1 is switched off.',
      steps: expect.arrayContaining(['All its containers have ended.']),
      next: 'Switch node-1 on',
    });
  });

  test('names the scheduler and the controller manager', async () => {
    cluster.apply({ type: 'kill', process: 'kube-scheduler' });
    await apply('apiVersion: v1\nkind: Pod\nmetadata: {name: late}\nspec: {containers: [{name: c, image: nginx}]}');
    expect(why('pods/default/late').text).toBe(
      'Pod late is pending: the scheduler is stopped, so nothing chooses its node.',
    );
    cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    patch('/apis/apps/v1/namespaces/default/deployments/shop', { spec: { replicas: 4 } });
    expect(why('deployments/default/shop').text).toContain(
      'the controller manager is stopped, so nothing creates or deletes its pods',
    );
  });
});

test('names the static pod of the scheduler if its file is gone', async () => {
  cluster = bootedCluster({ preset: 'kubeadm' });
  await apply(`apiVersion: v1
kind: Pod
metadata: {name: remover}
spec:
  nodeName: control-plane
  restartPolicy: Never
  volumes: [{name: m, hostPath: {path: /etc/kubernetes/manifests}}]
  containers: [{name: c, image: busybox, command: [rm, /m/kube-scheduler.yaml], volumeMounts: [{name: m, mountPath: /m}]}]`);
  run(40);
  await apply('apiVersion: v1\nkind: Pod\nmetadata: {name: late}\nspec: {containers: [{name: c, image: nginx}]}');
  expect(why('pods/default/late')).toMatchObject({
    text: 'Pod late is pending: the scheduler is missing (it has no static pod), so nothing chooses its node.',
    next: 'Put a valid kube-scheduler.yaml into /etc/kubernetes/manifests on control-plane',
  });
});
