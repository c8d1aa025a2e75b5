// Tests which containers can change settings of the kernel, and which see the change.
import { expect, test } from 'vitest';
import { PodLab } from '../../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab({ seed: 3 });
const busybox = { image: 'busybox', command: ['sleep', '1d'] };
lab.startPod('admin', { ...busybox, securityContext: { privileged: true } }, { nodeName: 'node-1' });
lab.startPod('near', busybox, { nodeName: 'node-1' });
lab.startPod('far', busybox, { nodeName: 'node-2' });

test('a setting of the machine changes for all pods of the node', () => {
  expect(lab.shell('admin', 'sysctl -w vm.max_map_count=262144')).toBe('vm.max_map_count = 262144\n');
  expect(lab.shell('near', 'sysctl -n vm.max_map_count')).toBe('262144\n');
  expect(lab.shell('far', 'cat /proc/sys/vm/max_map_count')).toBe('65530\n');
});

test('a setting of the network changes only for the pod', () => {
  expect(lab.shell('admin', 'echo 100 > /proc/sys/net/core/somaxconn; sysctl net.core')).toBe(
    'net.core.somaxconn = 100\n',
  );
  expect(lab.shell('near', 'sysctl net.core.somaxconn')).toBe('net.core.somaxconn = 4096\n');
});

test('sysctl rejects a container without privileges, an unknown key and a wrong value', () => {
  expect(lab.shell('near', 'sysctl -w vm.swappiness=1; echo $?')).toBe(
    "sysctl: error setting key 'vm.swappiness': Read-only file system\n1\n",
  );
  expect(lab.shell('admin', 'sysctl vm.nope')).toBe("sysctl: error: 'vm.nope' is an unknown key\n");
  expect(lab.shell('admin', 'sysctl -w vm.swappiness=low')).toBe(
    "sysctl: error setting key 'vm.swappiness': Invalid argument\n",
  );
});

test('a pod has the settings of its security context', () => {
  lab.startPod('tuned', busybox, { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_syncookies', value: '0' }] } });
  expect(lab.shell('tuned', 'sysctl -n net.ipv4.tcp_syncookies')).toBe('0\n');
});

test('after chroot to the root of the node, sysctl reads and writes its settings', () => {
  const container = {
    ...busybox,
    securityContext: { privileged: true },
    volumeMounts: [{ name: 'host', mountPath: '/host' }],
  };
  lab.startPod('debug', container, {
    nodeName: 'node-1',
    hostNetwork: true,
    volumes: [{ name: 'host', hostPath: { path: '/' } }],
  });
  expect(lab.shell('debug', 'chroot /host sysctl net.ipv4.ip_forward')).toBe('net.ipv4.ip_forward = 1\n');
  lab.shell('debug', 'chroot /host sysctl -w vm.swappiness=7');
  expect(lab.shell('near', 'sysctl -n vm.swappiness')).toBe('7\n');
});
