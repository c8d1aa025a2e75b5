// Tests what administrators type on a node besides kubeadm: installing a runtime and etcd's clients, and looking into
// pods.
import { beforeAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const DOCKER = 'https://download.docker.com/linux/debian';

let runner: ScriptRunner;
beforeAll(() => {
  runner = new ScriptRunner(bootedCluster({ preset: 'kubeadm', addons: true, workers: 1 }));
  run('kubectl run web --image nginx; kubectl wait pod/web --for condition=Ready');
});

function run(script: string): string {
  return runner.run(script).output.trim();
}

function on(node: string, script: string): string {
  return run(`ssh ${node} <<'END'\n${script}\nEND`);
}

test('etcdctl names a member as the manifest of its node does, and reaches that address', () => {
  const etcdctl = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;
  expect(on('control-plane', `${etcdctl} member list | cut -d, -f3-`)).toBe(
    'control-plane, https://10.0.0.10:2380, https://10.0.0.10:2379, false',
  );
  expect(on('control-plane', `${etcdctl} endpoint health --cluster | cut -d' ' -f1-3`)).toBe(
    'https://10.0.0.10:2379 is healthy:',
  );
});

test("etcdctl accepts the server's own certificate as the authority, but no other one", () => {
  const put = (trusted: string): string =>
    on(
      'control-plane',
      `etcdctl --cacert ${PKI}/${trusted} --cert ${PKI}/peer.crt --key ${PKI}/peer.key put a b 2>&1 | tail -1`,
    );
  expect([put('server.crt'), put('peer.crt')]).toEqual(['OK', 'Error: context deadline exceeded']);
});

test('a simulated release of etcd brings its clients, and the error for another release names the simulation', () => {
  const url = (tag: string): string =>
    `https://github.com/etcd-io/etcd/releases/download/${tag}/etcd-${tag}-linux-amd64.tar.gz`;
  expect(on('node-1', `curl -sL ${url('v3.6.5')} | tar xz; etcd-v3.6.5-linux-amd64/etcdctl version | head -1`)).toBe(
    'etcdctl version: 3.6.5',
  );
  expect(on('node-1', `curl -sL ${url('v3.7.0')} | tar tz | head -1`)).toBe('etcd-v3.7.0-linux-amd64/etcdctl');
  expect(on('node-1', `wget ${url('v3.4.1')} 2>&1 | grep -o 'ERROR.*'`)).toBe(
    'ERROR 404: Not Found in the simulated internet of kubelab.',
  );
});

test("apt knows containerd.io only with Docker's repository and its key", () => {
  const last = (script: string): string => on('node-1', `{ ${script}; } 2>&1 | grep -v '^0 upgraded' | tail -1`);
  const install = 'apt-get update; apt-get install -y lsb-release containerd.io';
  expect(last(install)).toBe('E: Unable to locate package containerd.io');
  on(
    'node-1',
    `echo "deb [signed-by=/etc/apt/docker.asc] ${DOCKER} $(lsb_release -cs) stable" > /etc/apt/sources.list.d/docker.list`,
  );
  expect(last('apt-get update')).toBe(`E: The repository '${DOCKER}  InRelease' is not signed.`);
  expect(last(`curl -fsSL ${DOCKER}/gpg -o /etc/apt/docker.asc; ${install}`)).toBe(
    'containerd is already the newest version (2.1.4-1).',
  );
  expect(on('node-1', 'lsb_release -cs; lsb_release --release')).toBe('bookworm\nRelease:\t12');
});

test('nsenter and ip netns show the address of a pod, and refuse other commands', () => {
  const address = run('kubectl get pod web -o jsonpath={.status.podIP}');
  const pid = '$(crictl inspect $(crictl ps -q --name web) | jq .info.pid)';
  const name =
    "$(basename $(crictl inspectp $(crictl pods -q --name web) | jq -r '.info.runtimeSpec.linux.namespaces[0].path'))";
  const addressIn = (prefix: string): string => on('node-1', `${prefix} -br address show eth0 | awk '{ print $3 }'`);
  expect([`nsenter -t ${pid} -n ip`, `ip netns exec ${name} ip`, `ip -n ${name}`].map(addressIn)).toEqual(
    Array(3).fill(`${address}/24`),
  );
  expect(addressIn('nsenter -t 1 -n ip')).toBe('10.0.1.1/16');
  expect(on('node-1', `ip netns | grep -c ${name}`)).toBe('1');
  expect(on('node-1', `nsenter -t ${pid} -n curl localhost`)).toMatch(/^kubelab only lists the network namespaces/);
  expect(on('node-1', 'nsenter -t 99999 -n ip a')).toBe(
    'nsenter: cannot open /proc/99999/ns/net: No such file or directory',
  );
});

test('ps takes the options of BSD also with a dash', () => {
  expect(on('node-1', "ps -aux | awk '$11 ~ /kubelet$/ { print $1, $11 }'")).toBe('root /usr/bin/kubelet');
});

test("ifconfig shows the node's own interfaces", () => {
  expect(on('node-1', 'ifconfig eth0 | grep inet; ifconfig | grep -o ^cni0')).toBe(
    'inet 10.0.1.1  netmask 255.255.0.0\ncni0',
  );
});

test('sysctl skips an unknown key with --system, and reports it with -p', () => {
  const script =
    'echo net.none=1 > /etc/sysctl.d/x.conf; sysctl -q --system >/dev/null; echo $?; sysctl -p /etc/sysctl.d/x.conf';
  expect(on('node-1', script)).toBe('0\nsysctl: cannot stat /proc/sys/net/none: No such file or directory');
});

test('a container has its token below /run, to which /var/run links', () => {
  expect(run('kubectl exec web -- cat /run/secrets/kubernetes.io/serviceaccount/namespace')).toBe('default');
});

test('an alias counts in a substitution among its own arguments, but not in its own text', () => {
  const aliases = "shopt -s expand_aliases\nalias say=echo show=cat loop='echo x$(loop 2>/dev/null)'\n";
  expect(run(`${aliases}say a $(say b)\nshow <(say c | show)\nloop`)).toBe('a b\nc\nx');
});

test('apply names a resource without its group when the annotation is missing', () => {
  const create = 'kubectl create deployment idle --image nginx --replicas 0';
  expect(run(`${create} >/dev/null; ${create} --dry-run=client -o yaml | kubectl apply -f -`)).toMatch(
    /^Warning: resource deployments\/idle is/,
  );
});
