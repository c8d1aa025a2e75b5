// Tests NetworkPolicies in a whole cluster: what programs in pods see, and what the path of a packet says.
import { expect, test } from 'vitest';
import { packetAction } from '../../../cluster/inputs/packet-action.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import type { PacketWalk } from '../packet-walk-types.ts';
import { POLICY_SLOT } from './policy-rules.ts';

const core = '/api/v1/namespaces/default';
const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';

function ask(cluster: Cluster, method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown): string {
  let answer = '';
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } }, (output) => {
    if (output.type === 'api') answer = output.response.raw?.text ?? JSON.stringify(output.response.body);
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return answer;
}

function createPod(cluster: Cluster, name: string, container: object, spec: object = {}): void {
  const containers = [{ name: 'c', ...container }];
  ask(cluster, 'POST', `${core}/pods`, { metadata: { name, labels: { app: name } }, spec: { ...spec, containers } });
}

/** The output of a script in a new pod. */
function run(cluster: Cluster, name: string, script: string, spec: object = {}): string {
  createPod(cluster, name, { image: 'busybox', command: ['sh', '-c', script] }, { restartPolicy: 'Never', ...spec });
  cluster.runUntil(cluster.nowUs + 20_000_000);
  return ask(cluster, 'GET', `${core}/pods/${name}/log`);
}

function send(cluster: Cluster, fromPod: string): PacketWalk {
  let walk: PacketWalk | undefined;
  cluster.act(packetAction({ service: 'default/web', fromPod }), (result) => (walk = result));
  cluster.runUntil(cluster.nowUs + 200_000);
  if (walk === undefined) throw new Error('the packet gave no walk');
  return walk;
}

test('a denied connection times out, names the policy, and works for allowed pods, nodes and probes', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 1 };
  createPod(cluster, 'web', { image: 'nginx:1.27', ports: [{ containerPort: 80 }], readinessProbe });
  createPod(cluster, 'idle', { image: 'busybox', command: ['sleep', '9999'] });
  ask(cluster, 'POST', `${core}/services`, {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  cluster.runUntil(cluster.nowUs + 20_000_000);
  for (const { kernel } of cluster.parts.machines.workers) expect(kernel.has(POLICY_SLOT)).toBe(false);
  expect(send(cluster, 'default/idle').outcome).toBe('answered');

  const ingress = [{ from: [{ podSelector: { matchLabels: { app: 'friend' } } }] }];
  const spec = { podSelector: { matchLabels: { app: 'web' } }, ingress };
  ask(cluster, 'POST', policies, { metadata: { name: 'friends' }, spec });
  const walk = send(cluster, 'default/idle');
  expect(walk.outcome).toBe('dropped');
  expect(walk.verdict).toMatch(
    /^node-\d dropped TCP from .* to .*:80: no rule of NetworkPolicy default\/friends allows traffic to pod default\/web\.$/,
  );
  expect(run(cluster, 'stranger', 'wget -T 2 -qO- http://web 2>&1')).toBe('wget: download timed out\n');
  expect(run(cluster, 'friend', 'wget -T 2 -qO- http://web 2>&1')).toContain('Welcome to nginx!');
  createPod(
    cluster,
    'curl',
    { image: 'curlimages/curl', args: ['-sS', '-m', '2', 'http://web'] },
    { restartPolicy: 'Never' },
  );
  cluster.runUntil(cluster.nowUs + 10_000_000);
  expect(ask(cluster, 'GET', `${core}/pods/curl`)).toContain('"exitCode":28');
  expect(ask(cluster, 'GET', `${core}/pods/web`)).toContain('"type":"Ready","status":"True"');

  ask(cluster, 'DELETE', `${policies}/friends`);
  expect(send(cluster, 'default/idle').outcome).toBe('answered');
});

test('a pod that may not send packets cannot resolve names until a policy allows DNS', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const deny = { podSelector: {}, policyTypes: ['Egress'] };
  ask(cluster, 'POST', policies, { metadata: { name: 'deny' }, spec: deny });
  expect(run(cluster, 'first', 'nslookup kubernetes.default.svc.cluster.local')).not.toContain('10.96.0.1\n');
  const egress = [{ ports: [{ protocol: 'UDP', port: 53 }] }];
  ask(cluster, 'POST', policies, { metadata: { name: 'dns' }, spec: { ...deny, egress } });
  expect(run(cluster, 'second', 'nslookup kubernetes.default.svc.cluster.local')).toContain('10.96.0.1\n');
});

test('a pod in the network of its node reaches Services, and policies do not apply to it', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  createPod(cluster, 'web', { image: 'nginx:1.27', ports: [{ containerPort: 80 }] });
  ask(cluster, 'POST', `${core}/services`, {
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  ask(cluster, 'POST', policies, {
    metadata: { name: 'deny' },
    spec: { podSelector: { matchLabels: { app: 'host' } }, policyTypes: ['Egress'] },
  });
  cluster.runUntil(cluster.nowUs + 20_000_000);
  const spec = { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' };
  expect(run(cluster, 'host', 'wget -T 2 -qO- http://web 2>&1', spec)).toContain('Welcome to nginx!');
});
