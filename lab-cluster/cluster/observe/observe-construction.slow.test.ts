// Builds a cluster on bare machines with the commands that its picture offers, and holds each stop against kubectl.
import { expect, test } from 'vitest';
import { architectureOf } from '../../explain/view-model/architecture/architecture-of.ts';
import { drawnRows } from '../../explain/view-model/architecture/drawn-rows.ts';
import { ScriptRunner } from '../../index.ts';
import { paintArchitecture } from '../../pictures/architecture/paint-architecture.ts';
import { BUILD_WORDS, constructionStory } from '../../pictures/architecture/subjects/construction-story.ts';
import { type BuildPart, type Construction } from '../../pictures/architecture/subjects/construction-types.ts';
import { flawsOf } from '../../pictures/architecture/testing.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const SIZES = [
  { width: 500, height: 264 },
  { width: 510, height: 456 },
  { width: 620, height: 380 },
  { width: 1000, height: 466 },
];

function bareMachines() {
  const cluster = bootedCluster({ preset: 'bare', addons: true });
  const shell = new ScriptRunner(cluster, {});
  const type = (line: string): string => shell.run(line).output;
  const now = (): Construction =>
    cluster.picture().construction ?? expect.fail('the cluster is not under construction');
  /** The keys of the parts with an amber outline. */
  const amber = (): readonly string[] =>
    SIZES.map((size) => {
      const scene = {
        ...size,
        cluster: architectureOf(drawnRows(cluster.picture())),
        measure: tableMeasure,
        nowUs: cluster.nowUs,
      };
      const painted = paintArchitecture(scene);
      expect(flawsOf(scene, painted), JSON.stringify(size)).toEqual([]);
      expect(painted.plan.height * painted.plan.scale).toBeLessThanOrEqual(size.height + 0.01);
      return painted.parts.flatMap(({ key, markup }) => (/kf-warnFace ks-warn"/.test(markup) ? [key] : []));
    })[0] ?? [];
  const add = (part: BuildPart): void => {
    expect(now().missing).toBe(part);
    expect(type('kubelab why')).toContain(`This cluster still needs ${BUILD_WORDS[part].name}, to `);
    expect(JSON.parse(type('kubelab why --format json')).missingPart).toEqual({ name: part, commands: now().commands });
    const { exitCode, output } = shell.run(['set -e', ...now().commands].join('\n'));
    expect(exitCode, output).toBe(0);
    expect(cluster.picture().construction?.parts[part]).not.toBe('absent');
    amber();
    type('sleep 60');
  };
  return { cluster, type, now, amber, add, sentence: () => sentenceText(constructionStory(now()).sentence) };
}

test('the offered commands add every part, and before each one the cluster really stops there', () => {
  const { cluster, type, now, amber, add, sentence } = bareMachines();
  expect([now().added, sentence(), amber()]).toEqual([0, 'This cluster still needs etcd.', ['etcd']]);
  add('etcd');
  expect(type('kubectl get nodes')).toContain('refused');
  expect(amber()).toEqual(['api']);
  expect(type('kubelab why deployment/web')).toMatch(/no objects.\nThis cluster still needs the API server/);
  add('api');
  type("curl -sk -H 'Authorization: Bearer guess' https://10.0.0.10:6443/api");
  expect(type('kubelab flow')).toContain('The API server does not know who is calling, so it answered 401');
  type('kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80; sleep 20');
  expect(type('kubectl get replicasets')).toContain('No resources found');
  expect([sentence(), amber()]).toEqual([
    'Deployment web is stored, but nothing acts on it.',
    ['controllers', 'station 0'],
  ]);
  add('controllers');
  expect(type('kubectl get pods -o wide').match(/Pending .* <none> +<none>/g)).toHaveLength(3);
  expect(type('kubectl get events --field-selector involvedObject.kind=Pod')).toContain('No resources found');
  expect([sentence(), amber()]).toEqual(['3 pods wait: nothing picks a node for them.', ['scheduler', 'station 2']]);
  expect(constructionStory(now())).toMatchObject({ progress: '3 of 8 parts added', action: 'Add the scheduler' });
  add('scheduler');
  expect(type('kubectl get nodes -o name')).toBe('node/control-plane\n');
  expect([sentence(), amber()]).toEqual([
    '3 pods wait: no worker has joined the cluster yet.',
    ['kubelet node-1', 'station 2'],
  ]);
  expect(type('kubelab why deployment/web')).toContain('The cluster has no worker');
  add('kubelet');
  expect(type('kubelab why deployment/web')).toContain('waiting for node node-1, which is NotReady: it has no network');
  expect(type('kubelab why')).not.toContain('node-2');
  expect(type('kubectl get node node-1')).toContain('NotReady');
  const callApi = (): string => type('ssh node-1 curl -ksS -m 5 https://10.96.0.1/livez');
  expect(callApi()).toContain('timed out');
  expect([sentence(), amber()]).toEqual([
    '3 pods wait: the network plugin needs kube-proxy first.',
    ['proxy node-1', 'station 2'],
  ]);
  expect(type('kubelab flow')).toContain(
    'Service kubernetes has no rule on node-1, because kube-proxy does not run there',
  );
  add('proxy');
  expect(callApi()).toBe('ok');
  expect([sentence(), amber()]).toEqual([
    '3 pods wait: no node is ready without a network plugin.',
    ['network node-1', 'station 2'],
  ]);
  add('network');
  const curl = (host: string): string => type(`kubectl exec deployment/web -- curl -sS -m 5 ${host}`);
  const address = type('kubectl get service web -o jsonpath={.spec.clusterIP}');
  expect(now().chain).toMatchObject({ pods: 3, placed: 3, ready: 3 });
  curl('10.244.1.200');
  expect(type('kubelab flow')).toContain('No pod has the address 10.244.1.200 now');
  expect([curl(address).includes('Welcome'), curl('web').includes('Welcome'), amber()]).toEqual([true, false, ['dns']]);
  expect([sentence(), type('kubelab flow')]).toEqual([
    'Pods can’t find Service web by its name without CoreDNS.',
    expect.stringContaining('CoreDNS is not installed'),
  ]);
  add('dns');
  expect(curl('web')).toContain('Welcome');
  expect(cluster.picture().construction).toBeUndefined();
  expect(cluster.picture().components.filter(({ version }) => version !== undefined)).toEqual([]);
  type(`kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'; sleep 20`);
  expect(type('kubectl get service web')).toContain('<pending>');
  expect([sentence(), amber()]).toEqual(['Service web gets no public address without a load balancer.', ['balancer']]);
  add('balancer');
  expect([cluster.picture().construction, type('kubelab why service/web')]).toEqual([
    undefined,
    expect.stringContaining('no address pools'),
  ]);
  expect(type('kubelab why service/web')).not.toMatch(/Undo|worked until|back to/);
  const titles = cluster.actions(100).map(({ title }) => title);
  expect(titles.filter((title) => title.startsWith('add '))).toEqual(
    expect.arrayContaining(['add etcd', 'add scheduler', 'add CoreDNS']),
  );
});

test('a pod that is bound by hand gets further, and the others still wait for the scheduler', () => {
  const { type, now, amber, add, sentence } = bareMachines();
  for (const part of ['etcd', 'api', 'controllers'] as const) add(part);
  type('kubectl create deployment web --image=nginx --replicas=3; sleep 5');
  const name = type('kubectl get pods -o jsonpath={.items[0].metadata.name}');
  type(
    `echo '{apiVersion: v1, kind: Binding, metadata: {name: ${name}}, target: {kind: Node, name: control-plane}}' | kubectl create -f -`,
  );
  expect(now().chain).toMatchObject({ pods: 3, placed: 1, ready: 0 });
  expect([sentence(), amber()]).toEqual(['2 pods wait: nothing picks a node for them.', ['scheduler', 'station 2']]);
});

test('a Service with a ready pod is broken if kube-proxy never ran, but not if it has left its rules behind', () => {
  const { cluster, type, add } = bareMachines();
  for (const part of ['etcd', 'api', 'controllers', 'scheduler', 'kubelet'] as const) add(part);
  const spec = '{"spec": {"hostNetwork": true, "nodeName": "node-1"}}';
  type(`kubectl run web --image=nginx --overrides='${spec}'; kubectl expose pod web --port=80; sleep 90`);
  const call = (): string => type('ssh node-1 curl -sS -m 5 $(kubectl get service web -o jsonpath={.spec.clusterIP})');
  expect(type('kubelab why service/web')).toContain(
    'Service web does not answer at its cluster IP: kube-proxy is not installed',
  );
  expect(call()).toContain('Failed to connect');
  add('proxy');
  type('kubectl -n kube-system delete daemonset kube-proxy; sleep 120');
  expect(call()).toContain('Welcome');
  expect([type('kubelab why service/web').includes('not installed'), cluster.picture().construction]).toEqual([
    false,
    undefined,
  ]);
});

test('after kubeadm init only a worker and a network are missing, and a fault or a drill hides the construction', () => {
  const { cluster, type, now } = bareMachines();
  type("ssh control-plane 'sysctl -w net.ipv4.ip_forward=1; kubeadm init --pod-network-cidr=10.244.0.0/16'; sleep 60");
  expect(now()).toMatchObject({
    missing: 'kubelet',
    added: 6,
    parts: { network: 'absent', proxy: 'running', dns: 'starting' },
  });
  type('kubectl taint node control-plane node-role.kubernetes.io/control-plane-');
  expect(now()).toMatchObject({ missing: 'network', machine: 'control-plane' });
  cluster.faults.hidesCauses = true;
  expect(cluster.picture().construction).toBeUndefined();
  cluster.faults.hidesCauses = false;
  type('kubelab fault apply switch-off node-3');
  expect(cluster.picture().construction).toBeUndefined();
});

test('a part that fails is not shown as starting, and a preset with a cluster is never under construction', () => {
  const { cluster, type, add } = bareMachines();
  for (const part of ['etcd', 'api', 'controllers', 'scheduler'] as const) add(part);
  type(
    "ssh control-plane sed -i 's/--leader-elect=/--no-such-flag=/' /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 60",
  );
  expect(cluster.picture().construction).toBeUndefined();
  expect(bootedCluster({ addons: false }).picture().construction).toBeUndefined();
});

test('a part that will never start is not shown as starting', () => {
  const { cluster, type, now, add } = bareMachines();
  type(`${now().commands.slice(0, -1).join('\n')}\nsleep 300`);
  expect(now().parts.etcd, 'no kubelet reads its manifest').toBe('absent');
  for (const part of now().needed) add(part);
  type('kubectl -n kube-system scale deployment coredns --replicas=0; sleep 60');
  expect(cluster.picture().construction).toBeUndefined();
  type('ssh control-plane sed -i s/Pod$/Pood/ /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 120');
  expect([type('kubectl get pods -n kube-system').includes('kube-scheduler'), cluster.picture().construction]).toEqual([
    false,
    undefined,
  ]);
});
