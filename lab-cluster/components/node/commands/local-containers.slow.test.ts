// Tests containers that a user starts on a node without Kubernetes.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';
import type { RuntimeName } from '../runtime/products/registry.ts';

/**
 * A lab with a pod that sees the whole node, like that of `kubectl debug node/…`. The function runs a command on the
 * node.
 */
function nodeShell(runtime: RuntimeName): { readonly lab: PodLab; readonly onNode: (script: string) => string } {
  const lab = new PodLab({ addons: false, workers: 1, runtime });
  const mounts = { volumeMounts: [{ name: 'host', mountPath: '/host' }] };
  lab.createPod(
    'shell',
    { command: ['sleep', '100000'], ...mounts },
    { volumes: [{ name: 'host', hostPath: { path: '/' } }] },
  );
  lab.wait(10);
  return { lab, onNode: (script) => lab.exec('shell', ['chroot', '/host', 'sh', '-c', script], { seconds: 15 }) };
}

test('ctr runs a container that neither the kubelet nor crictl sees', () => {
  const { lab, onNode } = nodeShell('containerd');
  const image = 'docker.io/library/redis:7';
  expect(onNode(`ctr run -d ${image} mine`)).toBe(`ctr: image "${image}": not found\n`);
  expect(onNode(`ctr image pull ${image} >/dev/null && ctr run -d ${image} mine && ctr task ls`)).toMatch(
    /^TASK +STATUS *\nmine +RUNNING *\n$/,
  );
  expect(onNode('crictl ps -q | wc -l; crictl images | grep -c redis')).toBe('1\n0\n');
  expect(onNode('ctr -n k8s.io c ls | grep -c busybox')).toBe('1\n');
  // The kubelet removes what it does not know when it starts.
  lab.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  lab.cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
  lab.wait(60);
  expect(onNode('ctr task ls')).toContain('RUNNING');
  expect(onNode('ctr task kill mine; ctr c rm mine; ctr c ls | wc -l')).toBe('1\n');
});

test('docker also lists the containers of pods, and podman only its own', () => {
  const docker = nodeShell('docker').onNode;
  expect(docker('docker run --rm busybox echo hello')).toMatch(/hello\n$/);
  expect(docker('docker run -d --name web nginx:1.27 >/dev/null 2>&1; docker ps')).toMatch(
    / web\n.* k8s_c_shell_default_[-0-9a-f]+_0\n$/,
  );
  expect(docker('docker stop web; docker ps -a | grep -c Exited; ctr version')).toMatch(
    /^web\n1\n.*ctr: (?:command )?not found\n$/,
  );
  const podman = nodeShell('cri-o').onNode;
  expect(podman('podman run -d --name web nginx:1.27 >/dev/null 2>&1; podman ps | wc -l; crictl ps | wc -l')).toBe(
    '2\n2\n',
  );
});
