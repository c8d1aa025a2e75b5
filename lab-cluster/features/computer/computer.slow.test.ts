// Tests what the user's computer reaches in a cluster: Services, nodes, components and machines.
import { beforeAll, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';
import { ScriptRunner } from './script-runner.ts';

let cluster: Cluster;
let runner: ScriptRunner;
const walks: PacketWalk[] = [];

/** The exit code, then the output. */
function run(script: string): string {
  const { exitCode, output } = runner.run(script);
  return `${exitCode} ${output}`;
}

beforeAll(() => {
  cluster = bootedCluster();
  cluster.onPacket((walk) => walks.push(walk));
  const create = (plural: string, body: object): void =>
    cluster.apply({ type: 'api', request: { method: 'POST', path: `/api/v1/namespaces/default/${plural}`, body } });
  const metadata = { name: 'web', labels: { app: 'web' } };
  create('pods', { metadata, spec: { nodeName: 'node-2', containers: [{ name: 'web', image: 'nginx' }] } });
  const ports = [{ port: 80, nodePort: 30080 }];
  create('services', {
    metadata,
    spec: { type: 'LoadBalancer', clusterIP: '10.96.0.80', selector: metadata.labels, ports },
  });
  runner = new ScriptRunner(cluster);
  runner.run('sleep 60');
}, 60_000);

test('reaches a load balancer and a node port, and reports the path of the packet', () => {
  expect(run('curl -s 198.51.100.1 | grep title')).toContain('Welcome to nginx');
  expect(run('wget -qO- 10.0.1.1:30080')).toContain('Welcome to nginx');
  expect(run('curl -s --resolve shop.test:80:198.51.100.1 shop.test')).toContain('Welcome to nginx');
  expect(run('nc -z 198.51.100.1 80')).toMatch(/^0 /);
  expect(walks.at(-1)).toMatchObject({
    outcome: 'answered',
    title: 'Request to Service default/web from this computer',
  });
});

test('does not reach cluster IPs, closed ports or names of the cluster', () => {
  expect(run('curl -s -m 3 10.96.0.80')).toBe('28 ');
  expect(walks.at(-1)?.verdict).toContain('exists only on the nodes');
  expect(run('curl -s 10.0.1.1:30081')).toBe('7 ');
  expect(run('curl -s localhost:8080')).toBe('7 ');
  expect(run('curl -s web.default.svc.cluster.local')).toBe('6 ');
});

test('runs commands on a node with ssh, with standard input and an exit code', () => {
  expect(run('ssh root@node-2 hostname')).toBe('0 node-2\n');
  expect(run('echo kept | ssh node-2 "sudo tee /tmp/a >/dev/null"; ssh -o BatchMode=yes 10.0.1.2 cat /tmp/a')).toBe(
    '0 kept\n',
  );
  expect(run('ssh node-2 <<EOF\ncurl -s 10.96.0.80 | grep -c title\nexit 3\nEOF')).toBe('3 1\n');
  expect(run('ssh node-9 true')).toBe('255 ssh: Could not resolve hostname node-9: Name or service not known\n');
});

test('keeps a login while the kubelet is stopped', () => {
  const script = 'systemctl stop kubelet; sleep 1; systemctl is-active kubelet';
  expect(run(`ssh node-3 "${script}"; ssh node-3 "${script.replace('stop', 'start')}"`)).toBe('0 inactive\nactive\n');
});

test('runs crictl on the chosen node', () => {
  expect(run('crictl ps')).not.toContain('web');
  expect(run('crictl --node node-2 ps')).toContain('web');
  expect(run('CRICTL_NODE=node-2 sudo crictl pods')).toContain('web');
});

test('explains objects and packets with kubelab', () => {
  expect(run('kubelab packet svc/web')).toMatch(/^0 .*answered/);
  expect(walks.at(-1)?.sent).toEqual({ service: 'default/web' });
  expect(run('kubelab why pod/wbe')).toBe('1 error: pods "wbe" not found. Did you mean web?\n');
  const inContext =
    'cp ~/.kube/config other; export KUBECONFIG=other; kubectl config set-context --current --namespace kube-system';
  expect(run(`(${inContext}; kubelab why pod/web)`)).toContain('error: pods "web" not found');
  expect(run('kubelab machine node-1')).toMatch(/^1 error: name a node/);
});

test('stops and starts the API server and a machine', () => {
  expect(run('kubelab component kube-apiserver stop')).toMatch(/^0 kube-apiserver is stopped/);
  expect(cluster.apiServer).toBe('down');
  expect(run('kubelab component kube-apiserver start; sleep 5')).toBe('0 kube-apiserver is started.\n');
  expect(cluster.apiServer).toBe('up');
  expect(run('kubelab machine node-3 off >/dev/null; ssh node-3 true')).toContain('No route to host');
  expect(run('kubelab machine node-3 on >/dev/null; sleep 5; ssh node-3 hostname')).toBe('0 node-3\n');
});

test('kubelab control-plane adds a node, and says why it refuses a change', () => {
  expect(run('kubelab control-plane add')).toMatch(/^1 error: this cluster has no load balancer/);
  const own = new ScriptRunner(bootedCluster({ preset: 'stacked', workers: 1 }));
  const output = (script: string): string => own.run(script).output;
  expect(output('kubelab control-plane remove')).toMatch(/^error: name the node to remove/);
  expect(output('kubelab component kube-scheduler stop')).toContain(
    'Name one of its instances: kube-scheduler/control-plane',
  );
  expect(output('kubelab control-plane add; sleep 15; kubectl get nodes')).toMatch(
    /^control-plane-4 joins.*control-plane-4 +Ready +control-plane/s,
  );
  expect(output('kubelab why etcd')).toContain('etcd-3 is a follower');
  expect(output('ssh control-plane-4 ls /etc/kubernetes/manifests')).toContain('etcd.yaml');
  expect(output('ssh control-plane "helm create web; helm install web ./web" >/dev/null; helm list --short')).toBe(
    'web\n',
  );
});

test('a watch gets changes, ends with the API server, and closes when its program is killed', () => {
  const watch = 'kubectl get secrets -w -o name & sleep 1';
  expect(run(`${watch}; kubectl create secret generic a >/dev/null; sleep 1; kill $!; sleep 1`)).toBe('0 secret/a\n');
  expect(cluster.inputs.at(-1)?.input.type).toBe('close');
  const restart =
    '{ kubelab component kube-apiserver stop; wait $!; kubelab component kube-apiserver start; } >/dev/null; sleep 30';
  expect(run(`${watch}; ${restart}`)).toBe('0 secret/a\n');
});
