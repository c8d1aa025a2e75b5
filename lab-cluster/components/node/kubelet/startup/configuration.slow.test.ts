// Tests what the fields of a KubeletConfiguration change in a running cluster.
import { describe, expect, test } from 'vitest';
import type { KubeNode } from '../../../../api/core/node/types.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { PodLab } from '../../../../testing/fixtures/pod-lab.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { CONFIGURATION_FILE, hostFiles } from '../../pod-volumes.ts';

const KIND = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
const CLIENT_CA = 'authentication: { x509: { clientCAFile: /etc/kubernetes/pki/ca.crt } }\n';

function configure(lab: PodLab, text: string, authentication = CLIENT_CA): PodLab {
  for (const machine of lab.cluster.parts.machines.workers)
    filesOf(hostFiles(machine), { nowS: 0 }).writeFile(CONFIGURATION_FILE, KIND + authentication + text);
  lab.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  lab.cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
  lab.wait(5);
  return lab;
}

const labWith = (text: string): PodLab => configure(new PodLab({ addons: false, seed: 3, workers: 1 }), text);
const nodeOf = ({ cluster }: PodLab): KubeNode => cluster.objectAt('nodes/node-1') as KubeNode;
const conditionOf = (lab: PodLab, type: string) => nodeOf(lab).status.conditions?.find((each) => each.type === type);

describe('the file', () => {
  test('keeps the kubelet from starting if it is invalid, until the user restores it', () => {
    const lab = labWith('syncFrequency: 5');
    lab.wait(60);
    expect(lab.cluster.why('nodes/node-1')?.text).toMatch(
      /is NotReady: the kubelet on node-1 does not start: .*syncFrequency/,
    );
    lab.cluster.apply({ type: 'machine', machine: 'node-1', change: 'resetKubelet' });
    lab.wait(15);
    expect(lab.cluster.why('nodes/node-1')?.isProblem).toBe(false);
  });
});

test('reserved resources and hard thresholds reduce what pods can request', () => {
  const lab = labWith(`kubeReserved: {cpu: 500m, memory: 1Gi}
systemReserved: {cpu: "1", memory: 512Mi}
evictionHard: {memory.available: 512Mi, nodefs.available: 10%}
podsPerCore: 5`);
  expect(nodeOf(lab).status.capacity).toEqual({ cpu: '4', memory: '8Gi', 'ephemeral-storage': '100Gi', pods: '20' });
  expect(nodeOf(lab).status.allocatable).toEqual({
    cpu: '2500m',
    memory: '6Gi',
    'ephemeral-storage': '90Gi',
    pods: '20',
  });
  lab.createPod('large', { resources: { requests: { cpu: '3' } } }, { nodeName: 'node-1' });
  lab.wait(5);
  expect(lab.pod('large').status.reason).toBe('OutOfcpu');
});

test('new pods get the DNS server, the domain and the sysctls that the kubelet allows', () => {
  const lab = labWith('clusterDNS: [169.254.20.10]\nclusterDomain: lab.example\nallowedUnsafeSysctls: ["net.core.*"]');
  const sysctl = (name: string) => ({ securityContext: { sysctls: [{ name, value: '1024' }] } });
  lab.createPod('allowed', { command: ['sleep', '999'] }, sysctl('net.core.somaxconn'));
  lab.createPod('other', { command: ['sleep', '999'] }, sysctl('kernel.msgmax'));
  lab.wait(10);
  expect(lab.exec('allowed', ['cat', '/etc/resolv.conf'])).toBe(
    'search default.svc.lab.example svc.lab.example lab.example\nnameserver 169.254.20.10\noptions ndots:5\n',
  );
  expect(lab.pod('other').status.reason).toBe('SysctlForbidden');
});

test('a kubelet rejects the API server until its file names a client CA', () => {
  const lab = new PodLab({ addons: false, seed: 3, workers: 1 });
  lab.createPod('shell', { command: ['sleep', '999'] });
  lab.wait(10);
  expect(configure(lab, '', '').exec('shell', ['echo', 'inside'])).not.toContain('inside');
  expect(configure(lab, '').exec('shell', ['echo', 'inside'])).toBe('inside\n');
});

test('nodeStatusUpdateFrequency sets how often the kubelet reports its status', () => {
  const lab = labWith('nodeStatusUpdateFrequency: 4s');
  const times = new Set<string | undefined>();
  for (let second = 0; second < 20; second++) {
    times.add(conditionOf(lab, 'Ready')?.lastHeartbeatTime);
    lab.wait(1);
  }
  expect(times.size).toBeGreaterThanOrEqual(5);
  expect(times.size).toBeLessThanOrEqual(6);
});

test('a soft threshold sets the condition at once, evicts after its grace period, and gives the pod time to end', () => {
  const lab = new PodLab({ addons: false, seed: 3, workers: 1 });
  lab.createPod('slow', { command: ['sleep', '9999'] });
  lab.wait(5);
  configure(
    lab,
    'evictionSoft: {memory.available: 8Gi}\nevictionSoftGracePeriod: {memory.available: 1m}\nevictionMaxPodGracePeriod: 20',
  );
  lab.wait(20);
  expect(conditionOf(lab, 'MemoryPressure')?.status).toBe('True');
  // The first check is at 10 s, so the eviction begins at 70 s and ends at 90 s.
  lab.wait(60);
  expect(lab.pod('slow').status.phase).toBe('Running');
  lab.wait(10);
  expect(lab.pod('slow').status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
});

test('a kubelet runs the pods that a URL serves, keeps them while the server fails, and follows changes', () => {
  const lab = new PodLab({ addons: false, seed: 3, workers: 1 });
  lab.createPod('server', { image: 'nginx' });
  lab.wait(15);
  const pod = (name: string): object => ({ metadata: { name }, spec: { containers: [{ name: 'c', image: 'nginx' }] } });
  const serve = (script: string): void => {
    lab.exec('server', ['sh', '-c', `cd /usr/share/nginx/html; ${script}`]);
    lab.wait(20);
  };
  const mirror = (name: string): Pod | undefined =>
    lab.cluster.objectAt(`pods/default/${name}-node-1`) as Pod | undefined;
  const settings = `staticPodURL: http://${lab.pod('server').status.podIP}/pods\nhttpCheckFrequency: 5s`;
  configure(lab, settings);
  serve(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'PodList', items: [pod('a'), pod('b')] })}' > pods`);
  expect(mirror('a')?.metadata.annotations).toMatchObject({ 'kubernetes.io/config.source': 'http' });
  expect([mirror('a')?.status.phase, mirror('b')?.status.phase]).toEqual(['Running', 'Running']);
  const container = mirror('a')?.status.containerStatuses?.[0]?.containerID;
  configure(lab, settings);
  serve('echo { > pods');
  serve('rm pods');
  serve(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'PodList', items: [pod('a')] })}' > pods`);
  expect(mirror('a')?.status.containerStatuses?.[0]).toMatchObject({ containerID: container, ready: true });
  expect(mirror('b')).toBeUndefined();
  serve(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod('c') })}' > pods`);
  expect([mirror('a'), mirror('c')?.status.phase]).toEqual([undefined, 'Running']);
});
