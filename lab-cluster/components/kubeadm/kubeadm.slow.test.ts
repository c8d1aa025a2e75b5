// Tests kubeadm and the package tools as a user types them: building a cluster, joining, resetting and upgrading.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const NODES = "kubectl get nodes --no-headers | awk '{ print $1, $2, $3, $5 }'";

function shell(cluster: Cluster): (script: string) => string {
  const runner = new ScriptRunner(cluster);
  return (script) => runner.run(script).output.trimEnd();
}

function reopened(cluster: Cluster, options: ClusterOptions): Cluster {
  const resume = cluster.save();
  expect(resume).toBeDefined();
  return bootedCluster({ ...options, ...(resume && { resume }) });
}

test('rejects wrong flags with the errors that the real kubeadm 1.34 has given', () => {
  const run = shell(bootedCluster({ preset: 'bare', workers: 1 }));
  const recorded = readFileSync(new URL('testdata/real-errors.txt', import.meta.url), 'utf8')
    .replaceAll('\r', '')
    .trimEnd();
  const lines = recorded.split('\n').filter((line) => line.startsWith('$ '));
  const script = lines.map(
    (line) => `echo '${line}'; ssh -n node-1 '${line.slice(2)}' 2>&1 | grep -o 'error: .*' | tail -1`,
  );
  expect(run(script.join('\n'))).toBe(recorded);
});

test('apt respects holds, and says that an older minor release is not simulated', () => {
  const run = shell(bootedCluster({ preset: 'bare', workers: 1 }));
  const last = (command: string): string => run(`ssh -n node-1 "${command}" 2>&1 | tail -1`);
  expect(last("apt-get install -y kubeadm='1.34.11-*'")).toBe("E: Version '1.34.11-*' for 'kubeadm' was not found");
  expect(last('apt-get update; apt-mark hold kubeadm; apt-get install -y kubeadm')).toMatch(
    /^E: Held packages were changed/,
  );
  expect(
    last("apt-mark unhold kubeadm; apt-get install -y curl gpg kubeadm='1.34.10-*'; kubeadm version -o short"),
  ).toBe('v1.34.10');
  expect(last('apt-get install -y kubeadm=1.34.2-1.1')).toMatch(/^E: Packages were downgraded/);
  expect(last('apt-get remove -y kubeadm; kubeadm version')).toMatch(/kubeadm: command not found$/);
  expect(last('rm /etc/apt/keyrings/*; apt-get update')).toMatch(/is not signed\.$/);
  expect(last('sed -i s/1.34/1.33/ /etc/apt/sources.list.d/*; apt-get update')).toMatch(
    /^E: kubelab does not simulate Kubernetes 1\.33/,
  );
});

test('init refuses a machine that is too small', () => {
  const run = shell(bootedCluster({ preset: 'bare', workers: 1, nodeCpus: 1, nodeMemoryGi: 1 }));
  const errors = run('ssh control-plane kubeadm init 2>&1 | grep ERROR');
  expect(errors).toContain('[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2');
  expect(errors).toContain('[ERROR Mem]: the system RAM (1024 MB) is less than the minimum 1700 MB');
});

test('bare machines become a cluster with two control planes, which a save keeps at every stage', () => {
  const options = { preset: 'bare', workers: 1 };
  const empty = bootedCluster(options);
  expect(shell(empty)('ssh control-plane kubeadm init 2>&1 | grep ERROR')).toMatch(
    /ip_forward contents are not set to 1$/,
  );
  shell(empty)(
    'for m in control-plane node-1; do ssh $m "echo net.ipv4.ip_forward=1 >> /etc/sysctl.conf; echo 10.0.0.10 api >> /etc/hosts"; done',
  );
  const cluster = reopened(empty, options);
  const run = shell(cluster);
  run(
    'ssh control-plane kubeadm init --control-plane-endpoint api --upload-certs --pod-network-cidr 10.244.0.0/16 > out',
  );
  expect(run('ssh node-1 kubeadm init 2>&1 | grep ^error')).toContain('does not simulate a second cluster');
  run(`ssh node-1 "$(grep -B2 -e '--control-plane --cert' out)"`);
  expect(run(NODES)).toBe('control-plane NotReady control-plane v1.34.9\nnode-1 NotReady control-plane v1.34.9');
  run(
    'kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.30.0/manifests/calico.yaml; sleep 30',
  );
  const again = shell(reopened(cluster, options));
  expect(again(`sleep 10; ${NODES}`)).toBe(
    'control-plane Ready control-plane v1.34.9\nnode-1 Ready control-plane v1.34.9',
  );
  expect(again('kubelab why etcd')).toContain('2 of 2 voting members');
  expect(again('ssh node-1 kubeadm reset -f >/dev/null; sleep 5; kubelab why etcd')).toContain('1 of 1 voting members');
});

test('a dry run leaves the machine empty, and the ranges of a configuration file count', () => {
  const run = shell(bootedCluster({ preset: 'bare', workers: 1 }));
  const file =
    'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nnetworking:\\n  podSubnet: 192.168.0.0/16\\n';
  run(`ssh control-plane "sysctl -w net.ipv4.ip_forward=1; printf '${file}' > c.yaml"`);
  expect(
    run(
      "ssh control-plane 'kubeadm init --config c.yaml --dry-run >/dev/null 2>&1; echo $?; ls /etc/kubernetes/manifests'",
    ),
  ).toBe('0');
  run('ssh control-plane kubeadm init --config c.yaml; sleep 20');
  expect(run('kubectl get nodes -o jsonpath={..podCIDR}')).toBe('192.168.0.0/24');
});

test('a worker joins again only with a valid token and hash, and the control plane is upgraded before its kubelet', () => {
  const run = shell(bootedCluster({ preset: 'kubeadm', workers: 1, addons: true }));
  const error = (host: string, command: string): string => run(`ssh -n ${host} "${command}" 2>&1 | grep ^error`);
  const create = (flags: string): string =>
    run(`sleep 5; ssh control-plane kubeadm token create --print-join-command ${flags}`);
  const [expired, join] = [create('--ttl 1s'), create('')];
  expect(error('node-1', join)).toBe('error: error execution phase preflight: preflight checks failed');
  run('ssh node-1 kubeadm reset -f; kubectl delete node node-1');
  expect(error('node-1', expired)).toContain('could not find a JWS signature');
  expect(error('node-1', join.replace(/\.[a-z0-9]{16}/, '.0123456789abcdef'))).toContain(
    'failed to verify JWS signature',
  );
  expect(error('node-1', join.replace(/[0-9a-f]{64}/, '0'.repeat(64)))).toContain('none of the public keys');
  expect(error('node-1', join)).toBe('');
  expect(create('abcdef.0123456789abcdef')).toContain('kubelab: everyone knows this example token');
  expect(error('control-plane', 'kubeadm upgrade apply -y v1.34.11')).toContain('the version argument is invalid');
  const install = 'apt-get install -y --allow-change-held-packages';
  expect(error('control-plane', `apt-get update; ${install} kubeadm kubelet; kubeadm upgrade apply -y v1.34.11`)).toBe(
    '',
  );
  expect(run(`kubectl version | tail -1; ${NODES}`).split('\n')).toEqual([
    'Server Version: v1.34.11+kubelab',
    'control-plane Ready control-plane v1.34.9',
    'node-1 Ready <none> v1.34.9',
  ]);
  expect(run(`ssh control-plane systemctl restart kubelet; sleep 20; ${NODES} | head -1`)).toBe(
    'control-plane Ready control-plane v1.34.11',
  );
});

test('says that the cluster signs with one key, where a real one would use another', () => {
  const run = shell(bootedCluster({ preset: 'kubeadm', workers: 1 }));
  const notes = (host: string, command: string): string =>
    run(`ssh -n ${host} '${command}' 2>&1 | grep -c 'key of the earlier one'`);
  const manifest = '/etc/kubernetes/manifests/kube-controller-manager.yaml';
  run(`ssh control-plane "sed -i /cluster-signing/s,pki/ca,pki/front-proxy-ca, ${manifest}"; sleep 40`);
  const log = run('kubectl -n kube-system logs kube-controller-manager-control-plane');
  expect(log).toContain('another authority in --cluster-signing-cert-file');
  const [reset, create] = ['kubeadm reset -f', 'kubeadm init phase certs ca'];
  expect([notes('node-1', reset), notes('control-plane', reset), notes('control-plane', create)]).toEqual([
    '0',
    '1',
    '1',
  ]);
});
