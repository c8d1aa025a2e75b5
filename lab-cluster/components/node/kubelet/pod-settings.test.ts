// Tests how a kubelet admits a pod and translates its spec for the container runtime.
import { expect, test } from 'vitest';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { createKernel } from '../../../base/sim/kernel.ts';
import { nowAt, type Parts, plainNode, plainPod, requesting } from '../../../testing/fixtures/plain-objects.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { hostFiles } from '../pod-volumes.ts';
import { installRuntime } from '../runtime/products/registry.ts';
import { checkAdmission } from './admission.ts';
import { containerConfig, containerResources } from './container-config.ts';
import { actionOf } from './container-probes.ts';
import { fieldText, resourceText } from './environment.ts';
import { preparePath } from './host-path.ts';
import { type Kubelet, newWorker } from './kubelet-state.ts';
import { resolvConf } from './pod-dns.ts';
import { sandboxConfig } from './sandbox-config.ts';
import { defaultSettings } from './settings.ts';

/** As kubeadm configures a kubelet. Its own defaults name no DNS server. */
const WITH_DNS = { ...defaultSettings, clusterDNS: ['10.96.0.10'], clusterDomain: 'cluster.local' };

const newMachine = () => createKernel({ seed: 1 }).machine('node-1', '10.0.0.1');
const started = { status: { startTime: 'then' } };
const hostPort = { containers: [{ name: 'c', ports: [{ containerPort: 80, hostPort: 80 }] }] };
const sysctl = (name: string): Parts => ({ spec: { securityContext: { sysctls: [{ name, value: '1' }] } } });

/** On a node with SELinux, 2 CPUs, 1,000 bytes and room for two pods. */
function refusalOf({ spec, ...parts }: Parts, others: readonly Parts[]): string | undefined {
  const machine = newMachine();
  installRuntime(machine, 'cri-o');
  const pod = plainPod('new', { ...parts, spec: { tolerations: [{ key: 'k', operator: 'Exists' }], ...spec } });
  const workers = [pod, ...others.map((other, index) => plainPod(`p${index}`, other))].map((each) =>
    newWorker(each, { span: 0, background: false }),
  );
  const kubelet = {
    sim: { machine },
    settings: { ...defaultSettings, allowedUnsafeSysctls: ['kernel.msg*', 'net.core.somaxconn'] },
    allocatable: { cpu: '2', memory: '1000', pods: '2' },
    node: plainNode('node-1', {
      spec: {
        taints: [
          { key: 'k', effect: 'NoExecute' },
          { key: 'soft', effect: 'NoSchedule' },
        ],
      },
    }),
    workers: new Map(workers.map((worker) => [worker.uid, worker])),
    refuse: () => undefined,
  } as unknown as Kubelet;
  const refusal = checkAdmission(kubelet, workers[0] as never);
  return refusal && `${refusal.reason}: ${refusal.message}`;
}

const half = { spec: requesting({ cpu: '1', memory: '500' }), ...started };

test.each<[Parts, Parts[], string | undefined]>([
  [{ spec: half.spec }, [half], undefined],
  [
    { spec: requesting({ cpu: '1001m' }) },
    [half],
    "OutOfcpu: Node didn't have enough resource: cpu, requested: 1001, used: 1000, capacity: 2000",
  ],
  [
    { spec: requesting({ memory: '501' }) },
    [half],
    "OutOfmemory: Node didn't have enough resource: memory, requested: 501, used: 500, capacity: 1000",
  ],
  [{ spec: requesting({ memory: '1' }) }, [{ spec: requesting({ cpu: '3' }), ...started }], undefined],
  [{ spec: requesting({ cpu: '1' }) }, [{ spec: requesting({ memory: '3000' }), ...started }], undefined],
  [{}, [started, started], "OutOfpods: Node didn't have enough resource: pods, requested: 1, used: 2, capacity: 2"],
  [
    { spec: hostPort },
    [started, { spec: hostPort }, { spec: hostPort, status: { startTime: 'then', phase: 'Failed' } }],
    undefined,
  ],
  [
    { spec: hostPort },
    [{ spec: hostPort, ...started }],
    "NodePorts: Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
  ],
  [
    { spec: { nodeSelector: { a: 'b' } } },
    [],
    "NodeAffinity: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
  ],
  [
    { spec: { tolerations: [] } },
    [],
    "TaintToleration: Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
  ],
  [
    { spec: { os: { name: 'windows' } } },
    [],
    "PodOSNotSupported: Failed to admit pod as the OS field doesn't match node OS",
  ],
  [
    { metadata: { labels: { 'kubernetes.io/os': 'windows' } } },
    [],
    "PodOSSelectorNodeLabelDoesNotMatch: Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
  ],
  [sysctl('net/ipv4/tcp_syncookies'), [], undefined],
  [sysctl('kernel.msgmax'), [], undefined],
  [sysctl('net.core.somaxconn'), [], undefined],
  [sysctl('kernel.sem'), [], 'SysctlForbidden: forbidden sysctl: "kernel.sem" not allowlisted'],
  [{ spec: { securityContext: { appArmorProfile: { type: 'Unconfined' } } } }, [], undefined],
  [
    { spec: { securityContext: { appArmorProfile: { type: 'RuntimeDefault' } } } },
    [],
    'AppArmor: Cannot enforce AppArmor: AppArmor is not enabled on the host',
  ],
])('the admission of %j beside %j gives %s', (parts, others, expected) => {
  expect(refusalOf(parts, others)).toBe(expected);
});

const CLUSTER =
  'search team.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n';
const MACHINE = 'nameserver 192.0.2.53\n';
const dnsConfig = {
  nameservers: ['10.96.0.10', '192.0.2.1'],
  searches: ['example.com'],
  options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
};

test.each<[object, object, string]>([
  [{ dnsPolicy: 'ClusterFirst' }, {}, CLUSTER],
  [{ dnsPolicy: 'ClusterFirst', hostNetwork: true }, {}, MACHINE],
  [{ dnsPolicy: 'ClusterFirstWithHostNet', hostNetwork: true }, {}, CLUSTER],
  [{ dnsPolicy: 'Default' }, {}, MACHINE],
  [{ dnsPolicy: 'ClusterFirst' }, { clusterDNS: [] }, MACHINE],
  [{ dnsPolicy: 'ClusterFirst' }, { clusterDomain: '' }, 'nameserver 10.96.0.10\noptions ndots:5\n'],
  [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['192.0.2.1'] } }, {}, 'nameserver 192.0.2.1\n'],
  [
    { dnsPolicy: 'ClusterFirst', dnsConfig },
    {},
    'search team.svc.cluster.local svc.cluster.local cluster.local example.com\nnameserver 10.96.0.10\nnameserver 192.0.2.1\noptions ndots:2 edns0\n',
  ],
])('resolv.conf for %j on a kubelet with %j does not depend on earlier pods', (spec, changes, expected) => {
  const settings = { ...WITH_DNS, ...changes };
  for (const namespace of ['other', 'team'])
    resolvConf({ containers: [], dnsPolicy: 'ClusterFirst' }, namespace, settings);
  expect(resolvConf(spec as Pod['spec'], 'team', settings)).toBe(expected);
});

test.each([
  ['Default', 'search corp.example\nnameserver 10.9.9.9\noptions edns0 ndots:2\n'],
  ['ClusterFirst', CLUSTER.replace('\n', ' corp.example\n')],
] as const)("the dnsPolicy %s takes its share of the node's resolv.conf", (dnsPolicy, expected) => {
  const ofNode =
    '# nameserver 10.1.1.1\nnameserver 10.9.9.9\nsearch old.example\nsearch corp.example\noptions edns0 ndots:2\n';
  expect(resolvConf({ containers: [], dnsPolicy }, 'team', WITH_DNS, ofNode)).toBe(expected);
});

test("a pod gets only the first three servers of the node's resolv.conf", () => {
  const servers = (...hosts: number[]): string => hosts.map((host) => `nameserver 10.1.1.${host}\n`).join('');
  expect(resolvConf({ containers: [], dnsPolicy: 'Default' }, 'team', WITH_DNS, servers(1, 2, 3, 4))).toBe(
    servers(1, 2, 3),
  );
});

test.each<[object, object]>([
  [{}, {}],
  [
    { hostname: `${'h'.repeat(62)}-x`, subdomain: 'db' },
    { hostname: 'h'.repeat(62), domain: 'db.default.svc.cluster.local' },
  ],
  [
    { hostNetwork: true, hostPID: true, hostIPC: true },
    { hostNetwork: true, hostname: 'node-1', hostPid: true, hostIpc: true },
  ],
  [
    { hostUsers: false, shareProcessNamespace: true, hostAliases: [] },
    { hasOwnUsers: true, sharesProcesses: true, hostAliases: [] },
  ],
  [{ securityContext: { sysctls: [{ name: 'net/a', value: '1 2' }] } }, { sysctls: { 'net.a': '1\t2' } }],
])('a pod with %j gets a sandbox with %j', (spec, expected) => {
  const pod = plainPod('p', { spec: { dnsPolicy: 'Default', ...spec } });
  const usual = {
    podUid: 'p',
    podName: 'p',
    namespace: 'default',
    attempt: 2,
    hostNetwork: false,
    hostname: 'p',
    resolvConf: MACHINE,
    qosClass: 'BestEffort',
  };
  expect(sandboxConfig(pod, { nodeName: 'node-1', settings: WITH_DNS }, 2)).toStrictEqual({ ...usual, ...expected });
});

const ports = [
  { name: 'web', containerPort: 80 },
  { containerPort: 53, protocol: 'UDP' },
];
const local = (localhostProfile: string) => ({ type: 'Localhost', localhostProfile });

test.each<[object, object, object]>([
  [{}, {}, {}],
  [{ restartPolicy: 'Never' }, {}, { runsToEnd: true }],
  [
    { restartPolicy: 'Never' },
    { ports, livenessProbe: { grpc: { port: 9 } }, lifecycle: { preStop: { httpGet: { port: 'web' } } } },
    { ports: [80], probedPorts: [9, 80] },
  ],
  [
    { hostNetwork: true },
    { tty: true, stdin: true, stdinOnce: true },
    { hasOwnNetwork: undefined, tty: true, stdin: true, stdinOnce: true },
  ],
  [
    { initContainers: [{ restartPolicy: 'Always' }] },
    { workingDir: '/w' },
    { hasOwnNetwork: undefined, workingDir: '/w' },
  ],
  [{}, { command: ['$(A)'], args: ['$$(A)', '$(B)'] }, { command: ['1'], args: ['$(A)', '$(B)'] }],
  [
    {},
    {
      volumeMounts: [
        { name: 'v', mountPath: '/v', subPathExpr: 'x$(A)', readOnly: true },
        { name: 'w', mountPath: '/w', subPath: '' },
      ],
    },
    {
      mounts: [
        { volume: 'v', path: '/v', subPath: 'x1', isReadOnly: true },
        { volume: 'w', path: '/w' },
      ],
    },
  ],
  [
    { securityContext: { runAsUser: 1, runAsGroup: 2, supplementalGroups: [3], fsGroup: 4 } },
    { securityContext: { runAsUser: 5 } },
    { user: { uid: 5, gid: 2, groups: [3, 4], isOnlyInTheseGroups: false } },
  ],
  [
    { securityContext: { supplementalGroupsPolicy: 'Strict' } },
    {},
    { user: { groups: [], isOnlyInTheseGroups: true } },
  ],
  [{}, { securityContext: { privileged: true } }, { capabilities: { add: ['ALL'] }, security: { isPrivileged: true } }],
  [
    {},
    { securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false } },
    { isRootReadOnly: true, hasNoNewPrivileges: true },
  ],
  [
    {
      securityContext: {
        seccompProfile: local('a.json'),
        appArmorProfile: local('pod'),
        seLinuxOptions: { level: 's0' },
      },
    },
    { securityContext: { appArmorProfile: { type: 'Unconfined' } } },
    {
      security: {
        seccomp: { type: 'Localhost', profile: '/var/lib/kubelet/seccomp/a.json' },
        appArmor: { type: 'Unconfined' },
        seLinux: { level: 's0' },
      },
    },
  ],
  [
    { securityContext: { seccompProfile: { type: 'RuntimeDefault' } } },
    { securityContext: { seccompProfile: { type: 'Unconfined' } } },
    {},
  ],
])('in a pod with %j, a container with %j gets %j', (spec, fields, expected) => {
  const container: Container = { name: 'c', image: 'i', ...fields };
  expect(containerConfig(plainPod('p', { spec }), { container, init: false }, new Map([['A', '1']]), 0)).toEqual({
    ...{
      name: 'c',
      attempt: 0,
      image: 'i',
      command: [],
      args: [],
      env: [{ name: 'A', value: '1' }],
      ports: [],
      mounts: [],
    },
    ...{ runsToEnd: false, tty: false, stdin: false, stdinOnce: false, cpuShares: 2, hasOwnNetwork: true },
    ...expected,
  });
});

test.each([
  [
    { requests: { cpu: '250m' }, limits: { cpu: '1500m', memory: '1Ki' } },
    { cpuShares: 256, cpuLimit: 1.5, memoryLimitBytes: 1024 },
  ],
  [{ limits: { cpu: '1', memory: '0' } }, { cpuShares: 1024, cpuLimit: 1 }],
])('the resources %j become %j', (resources, expected) => {
  expect(containerResources({ name: 'c', resources })).toStrictEqual(expected);
});

test.each([
  [{ tcpSocket: { port: 'web' } }, { kind: 'tcp', port: 80 }],
  [
    { grpc: { port: 9 }, timeoutSeconds: 3 },
    { kind: 'grpc', port: 9, service: '', timeoutSeconds: 3 },
  ],
  [
    { httpGet: { port: 81, host: '' } },
    { kind: 'http', userAgent: 'probe', port: 81, path: '/', scheme: 'http', timeoutSeconds: 1 },
  ],
  [
    { httpGet: { port: 81, host: 'h', path: '/up', scheme: 'HTTPS', httpHeaders: [] } },
    {
      kind: 'http',
      userAgent: 'probe',
      port: 81,
      path: '/up',
      scheme: 'https',
      host: 'h',
      headers: [],
      timeoutSeconds: 1,
    },
  ],
])('the probe %j asks the runtime for %j', (probe, expected) => {
  expect(actionOf(probe as never, { name: 'c', ports } as Container, 'probe')).toStrictEqual(expected);
});

test.each([
  ['metadata.uid', 'p'],
  ['metadata.labels', 'a="1"\nb="2"'],
  ['metadata.annotations', 'note="two\\nlines"'],
  ["metadata.labels['b']", '2'],
  ["metadata.annotations['note']", 'two\nlines'],
  ["metadata.labels['none']", ''],
  ['spec.serviceAccountName', 'robot'],
  ['status.podIPs', '10.244.0.2'],
  ['status.hostIPs', '10.0.0.1'],
])('the field %s is %j', (path, expected) => {
  const metadata = { labels: { b: '2', a: '1' }, annotations: { note: 'two\nlines' } };
  const pod = plainPod('p', {
    metadata,
    spec: { serviceAccountName: 'robot' },
    status: { podIP: '10.244.0.2', hostIP: '10.0.0.1' },
  });
  expect(fieldText(pod, path)).toBe(expected);
});

test.each([
  ['requests.cpu', '0', '1'],
  ['requests.cpu', '1m', '250'],
  ['requests.memory', '1', '0'],
  ['limits.memory', '1Mi', '8192'],
])('%s in units of %s is %s for a container that requests 250m', (resource, divisor, expected) => {
  expect(
    resourceText({ name: 'c', resources: { requests: { cpu: '250m' } } }, { resource, divisor }, { memory: '8Gi' }),
  ).toBe(expected);
});

test.each([
  ['Directory', '/etc', 'folder'],
  ['Directory', '/none', 'is not a directory'],
  ['DirectoryOrCreate', '/etc/hostname', 'is not a directory'],
  ['DirectoryOrCreate', '/new/deep', 'folder'],
  ['File', '/etc/hostname', 'file'],
  ['File', '/none', 'is not a file'],
  ['FileOrCreate', '/etc', 'is not a file'],
  ['FileOrCreate', '/mnt/new', 'file'],
  ['Socket', '/etc/hostname', 'is not a socket file'],
  ['FileOrCreate', '/new/deep', 'open /new/deep: no such file or directory'],
  ['Directory', '/sys/fs/bpf', 'folder'],
  ['Directory', '/sys/kernel/debug/', 'folder'],
  ['Directory', '/bin', 'folder'],
  ['Socket', '/run/containerd/containerd.sock', 'file'],
  ['Socket', '/var/run/containerd/containerd.sock', 'file'],
  ['File', '/run/containerd/containerd.sock', 'is not a file'],
  ['Socket', '/var/run/docker.sock', 'is not a socket file'],
  ['CharDevice', '/dev/net/tun', 'file'],
  ['BlockDevice', '/dev/net/tun', 'is not a block device'],
  ['', '/etc/passwd', 'file'],
  ['', '/etc/hosts', 'file'],
  ['', '/etc/hostname', 'file'],
  ['', '/new/deep', 'folder'],
])('a hostPath of the type "%s" at %s: %s', (type, path, expected) => {
  const machine = newMachine();
  const volume = hostFiles(machine);
  const problem = preparePath(machine, path, type, nowAt(0));
  const facts = filesOf(volume, { nowS: 0 }).facts(path);
  expect(problem?.replace(`hostPath type check failed: ${path} `, '') ?? (facts.ok && facts.value.type)).toBe(expected);
});
