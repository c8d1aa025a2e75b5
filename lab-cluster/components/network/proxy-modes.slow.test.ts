// Tests the modes of kube-proxy in a whole cluster: its configuration, the rules that commands on a node print, and
// requests.
import { expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const core = '/api/v1/namespaces/default';

function ask(cluster: Cluster, method: 'GET' | 'POST' | 'PUT', path: string, body?: unknown, seconds = 1): string {
  let answer = '';
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } }, (output) => {
    if (output.type === 'api') answer = output.response.raw?.text ?? JSON.stringify(output.response.body);
  });
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return answer;
}

/** The output of a script in a pod that uses the network of its node. */
function runOnNode(cluster: Cluster, name: string, script: string): string {
  const containers = [{ name: 'c', image: 'nicolaka/netshoot', command: ['sh', '-c', script] }];
  const spec = { restartPolicy: 'Never', hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet', containers };
  ask(cluster, 'POST', `${core}/pods`, { metadata: { name }, spec }, 25);
  return ask(cluster, 'GET', `${core}/pods/${name}/log`);
}

/** Pods read the configuration when they start. */
function useMode(cluster: Cluster, mode: string): void {
  const data = {
    'config.conf': `apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ${mode}\n`,
  };
  const system = '/api/v1/namespaces/kube-system';
  ask(cluster, 'PUT', `${system}/configmaps/kube-proxy`, {
    metadata: { name: 'kube-proxy', namespace: 'kube-system' },
    data,
  });
  const query = { labelSelector: 'k8s-app=kube-proxy' };
  cluster.apply({ type: 'api', request: { method: 'DELETE', path: `${system}/pods`, query } });
  cluster.runUntil(cluster.nowUs + 10_000_000);
}

test('kube-proxy uses the mode of its configuration, and commands on a node print its rules', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  ask(cluster, 'POST', `${core}/pods`, {
    metadata: { name: 'web', labels: { app: 'web' } },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  });
  ask(
    cluster,
    'POST',
    `${core}/services`,
    { metadata: { name: 'web' }, spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } },
    20,
  );
  const request = 'curl -s web | grep -c Welcome';
  expect(
    runOnNode(
      cluster,
      'first',
      `${request}; iptables-save -t nat | grep -c KUBE-SVC; iptables -t nat -S KUBE-MARK-MASQ`,
    ),
  ).toMatch(/^2\n[1-9]\d*\n-N KUBE-MARK-MASQ\n-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000\/0x4000\n$/);
  useMode(cluster, 'ipvs');
  expect(
    runOnNode(cluster, 'second', `${request}; ipvsadm -Ln | grep -A1 '^TCP.*:80 '; iptables-save | grep -c KUBE-SVC`),
  ).toMatch(/^2\nTCP {2}10\.96\.\d+\.\d+:80 rr\n {2}-> 10\.244\.\d\.\d+:80 +Masq +1 +0 +0 +\n0\n$/);
  useMode(cluster, 'nftables');
  expect(runOnNode(cluster, 'third', `${request}; nft list ruleset | grep -c 'chain endpoint-.*default/web/tcp'`)).toBe(
    '2\n1\n',
  );
});

test('iptables, ipvsadm and nft print the part of the rules that the user asks for', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  expect(
    runOnNode(
      cluster,
      'first',
      'iptables -t nat -nL KUBE-MARK-MASQ; iptables -tnat -L KUBE-SERVICES -n | grep kubernetes:https',
    ),
  ).toMatch(
    new RegExp(
      '^Chain KUBE-MARK-MASQ \\(\\d+ references\\)\n' +
        'target     prot opt source               destination         \n' +
        'MARK       all  --  0.0.0.0/0            0.0.0.0/0            MARK or 0x4000\n' +
        'KUBE-SVC-NPX46M4PTMTKRN6Y tcp  --  0.0.0.0/0            10.96.0.1            /\\* default/kubernetes:https cluster IP \\*/ tcp dpt:443\n$',
    ),
  );
  useMode(cluster, 'ipvs\nipvs: {scheduler: lc}');
  expect(runOnNode(cluster, 'second', 'ipvsadm -Ln -t 10.96.0.1:443 | tail -n +3')).toMatch(
    /^TCP {2}10.96.0.1:443 lc\n {2}-> 10.0.0.10:6443 .*\n$/,
  );
  useMode(cluster, 'nftables');
  expect(
    runOnNode(
      cluster,
      'third',
      'nft list tables; nft list chain ip kube-proxy mark-for-masquerade; nft list set ip kube-proxy x',
    ),
  ).toBe(
    'table ip kube-proxy\ntable ip kube-proxy {\n\tchain mark-for-masquerade {\n\t\tmeta mark set meta mark | 0x00004000\n\t}\n}\n' +
      'Error: No such file or directory\n',
  );
});

test('kube-proxy logs its mode, and ends with an error if it does not know the mode', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const log = (): string => {
    const name = /"name":"(kube-proxy-\w+)"/.exec(ask(cluster, 'GET', '/api/v1/namespaces/kube-system/pods'))?.[1];
    return ask(cluster, 'GET', `/api/v1/namespaces/kube-system/pods/${name}/log`);
  };
  useMode(cluster, 'ipvs');
  expect(log()).toContain('"Using ipvs Proxier"');
  useMode(cluster, 'userspace');
  expect(log()).toContain('Mode: Invalid value: \\"userspace\\": must be iptables, ipvs, nftables or blank');
  expect(cluster.why('daemonsets/kube-system/kube-proxy')?.text).toContain('keeps restarting');
});
