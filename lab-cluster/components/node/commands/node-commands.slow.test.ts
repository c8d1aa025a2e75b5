// Tests the commands that a user types on a node, in a pod that sees its whole file system, like that of
// `kubectl debug node/…`.
import { beforeEach, expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';

let lab: PodLab;
beforeEach(() => {
  lab = new PodLab({ addons: false, seed: 3, workers: 1 });
  lab.createPod(
    'shell',
    { command: ['sleep', '100000'], volumeMounts: [{ name: 'host', mountPath: '/host' }] },
    { volumes: [{ name: 'host', hostPath: { path: '/' } }], hostNetwork: true, hostPID: true },
  );
  lab.createPod('broken', { image: 'nginx:latst' });
  lab.createPod('web', { image: 'nginx' });
  lab.wait(20);
});

const onNode = (script: string, seconds = 5): string =>
  lab.exec('shell', ['chroot', '/host', 'sh', '-c', script], { seconds });

test('crictl lists the containers, pods and images of the node, and prints the log of a container', () => {
  expect(onNode('crictl ps')).toMatch(
    /^CONTAINER {11}IMAGE {15}CREATED {13}STATE {15}NAME {16}ATTEMPT {13}POD ID {14}POD {17}NAMESPACE\n(?:[0-9a-f]{13} {7}[0-9a-f]{13} {7}\d+ seconds ago +Running +c +0 +[0-9a-f]{13} +(?:web|shell) +default\n){2}$/,
  );
  expect(onNode('crictl pods --name web')).toMatch(
    /\n[0-9a-f]{13} +\d+ seconds ago +Ready +web +default +0 +\(default\)\n$/,
  );
  expect(onNode('crictl images')).toMatch(/\ndocker\.io\/library\/nginx +latest +[0-9a-f]{13} +\d+MB\n/);
  expect(onNode('crictl logs $(crictl ps --name c -q --pod $(crictl pods -q --name web)) | tail -n 1')).toMatch(
    /start worker process/,
  );
  expect(onNode('crictl logs nosuch; echo $?')).toMatch(/NotFound.*\n1\n$/);
});

test('sudo runs a command, and curl reaches a pod', () => {
  expect(onNode('sudo -u root mkdir -p /mnt/data && sudo sh -c "echo hello > /mnt/data/a" && cat /mnt/data/a')).toBe(
    'hello\n',
  );
  expect(onNode(`curl -s ${lab.pod('web').status.podIP} | grep title`)).toContain('Welcome to nginx!');
});

test("pager prints the list of repositories, and apt accepts another name of Kubernetes' host", () => {
  const list = '/etc/apt/sources.list.d/kubernetes.list';
  expect(onNode(`sed -i s/k8s.io/kubernetes.io/ ${list}; pager ${list}`)).toContain('//pkgs.kubernetes.io/');
  expect(onNode('apt-get update; echo $?')).toMatch(/^Hit:1 .*\n.*Done\n0\n$/);
});

test('ps shows the processes of the pods, and iptables-save the rules of the node', () => {
  expect(onNode('ps -ef')).toMatch(/^UID .* CMD\n[^]*sleep 100000/);
  expect(onNode('iptables-save | grep -c KUBE-SERVICES')).toMatch(/^[1-9]/);
});

test('journalctl prints what the kubelet did, and why a pod does not start', () => {
  const log = onNode('journalctl -u kubelet --no-pager');
  expect(log).toMatch(
    /^.* systemd\[1\]: Started kubelet\.service .*\nJan 01 00:00:0\d node-1 kubelet\[731\]: I0101 00:00:0\d\.\d{6} +731 server\.go:529\] "Kubelet version" kubeletVersion="v1\.34\.\d+"\n/,
  );
  expect(log).toContain('"SyncLoop ADD" source="api" pods=["default/web"]');
  expect(log).toMatch(/E0101 .*"Error syncing pod, skipping" err=.*ErrImagePull.* pod="default\/broken"/);
  expect(onNode('journalctl -u kubelet -n 1 | wc -l')).toBe('1\n');
});

test('a kubelet that systemctl stops makes its node unready, until it starts again', () => {
  expect(onNode('systemctl status kubelet | grep Active; systemctl is-active kubelet')).toMatch(
    /Active: active \(running\) since .* ago\nactive\n$/,
  );
  const ready = (): unknown => {
    const node = lab.ask('GET', '/api/v1/nodes/node-1') as {
      status: { conditions: { type: string; status: string }[] };
    };
    return node.status.conditions.find(({ type }) => type === 'Ready')?.status;
  };
  // The kubelet also runs the command, so its answer is lost.
  onNode('systemctl stop kubelet');
  lab.wait(60);
  expect(ready()).toBe('Unknown');
});
