// Compares the kubelet and kube-proxy with the real programs of 1.34.3, which got the same flags and files. The real
// ones had no runtime and no cluster: `starts` stands for a program that came as far as to miss those.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BASE_RELEASE, releaseNamed } from '../../api/shared/releases/release.ts';
import type { Exit } from '../client/settings/read-flags.ts';
import { planProxy } from './kube-proxy/start-plan.ts';
import { installedSettings, kubeletConfiguration } from './kubelet/startup/installed-configuration.ts';
import { type KubeletMachine, planStart } from './kubelet/startup/start-plan.ts';

interface Recorded {
  readonly program: 'kubelet' | 'kube-proxy';
  readonly args: readonly string[];
  /** Null: the file is deleted. */
  readonly files: Readonly<Record<string, string | null>>;
  readonly answer: string;
  readonly warns: boolean;
}

const CONFIG = '/var/lib/kubelet/config.yaml';
const PROXY_CONFIG = '/var/lib/kube-proxy/config.conf';
const KUBECONFIG = '/etc/kubernetes/kubelet.conf';
const HEAD = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
const PROXY_HEAD = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';
const KUBELET = [
  'kubelet',
  '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf',
  `--kubeconfig=${KUBECONFIG}`,
  `--config=${CONFIG}`,
];
const socket = '/run/containerd/containerd.sock';

function machineWith(files: Recorded['files'], hasSwap = false): KubeletMachine {
  const all: Recorded['files'] = { [CONFIG]: HEAD, [PROXY_CONFIG]: PROXY_HEAD, ...files };
  const names = (folder: string): string[] =>
    Object.keys(all).flatMap((path) => (path.startsWith(`${folder}/`) ? [path.slice(folder.length + 1)] : []));
  return {
    hostname: 'node-1',
    release: releaseNamed('1.34.3') ?? BASE_RELEASE,
    dateMs: 0,
    socket,
    hasSwap,
    read: (path) => all[path] ?? undefined,
    list: (folder) => (names(folder).length === 0 ? undefined : names(folder)),
    isAsInstalled: (path) => [KUBECONFIG, '/etc/kubernetes/pki/ca.crt'].includes(path) && !(path in files),
  };
}

function answerOf(plan: string | Exit | { readonly type: 'start' }): string {
  return typeof plan === 'string' ? plan.trimEnd() : plan.type === 'exit' ? plan.lines.join('\n') : 'starts';
}

const recorded = readFileSync(new URL('testdata/wrong-settings.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Recorded);

test.each(recorded)(
  '$program answers as the real one to $args and $files',
  ({ program, args, files, answer, warns }) => {
    const machine = machineWith(files);
    const logged: string[] = [];
    const plan =
      program === 'kubelet'
        ? planStart([...KUBELET, ...args], machine, (_, __, message) => logged.push(message))
        : planProxy([program, `--config=${PROXY_CONFIG}`, ...args], machine.read, BASE_RELEASE);
    expect(answerOf(plan)).toBe(answer);
    const hasWarned =
      logged.some((line) => line.includes('lenient')) ||
      (typeof plan === 'object' && 'warning' in plan && !!plan.warning);
    if (answer === 'starts') expect(hasWarned).toBe(warns);
  },
);

const plan = (text: string, ...args: string[]) =>
  planStart([...KUBELET, ...args], machineWith({ [CONFIG]: text }), () => {});

test('the installed file gives the settings that an untouched kubelet takes without reading it, and no note', () => {
  expect(plan(kubeletConfiguration({ socket }))).toMatchObject({
    settings: installedSettings(socket),
    notSimulated: [],
  });
});

test('flags override drop-in files, which override the main file, and settings without an effect are named', () => {
  const files = {
    [CONFIG]: `${HEAD}maxPods: 1\npodsPerCore: 1\nport: 1\npodPidsLimit: 9`,
    '/etc/more/a.conf': `${HEAD}maxPods: 2\npodsPerCore: 2`,
    '/etc/more/b.txt': 'port: 3',
  };
  const args = [
    '--config-dir=/etc/more',
    '--max-pods=3',
    '--hostname-override=Other',
    '--eviction-hard=memory.available<1Gi',
    '-v=2',
  ];
  expect(planStart([...KUBELET, ...args], machineWith(files), () => {})).toMatchObject({
    nodeName: 'other',
    settings: { maxPods: 3, podsPerCore: 2, port: 1, evictionHard: { 'memory.available': '1Gi' } },
    notSimulated: ['--v', 'podPidsLimit'],
  });
});

test('swap ends the kubelet unless failSwapOn is false', () => {
  const withSwap = (...args: string[]): string =>
    answerOf(planStart([...KUBELET, ...args], machineWith({}, true), () => {}));
  expect([withSwap(), withSwap('--fail-swap-on=false')]).toEqual([
    expect.stringContaining('running with swap on is not supported'),
    'starts',
  ]);
});

test.each([
  ['evictionHard: {cpu.available: "1"}', 'evictionHard: unsupported eviction signal cpu.available'],
  [
    'evictionHard: {pid.available: 101%}',
    'evictionHard: pid.available must be a quantity or a percentage up to 100%, not "101%"',
  ],
  [
    'evictionSoft: {memory.available: 1Gi}',
    'evictionSoftGracePeriod: grace period must be specified for the soft eviction threshold memory.available',
  ],
  [
    'evictionSoft: {pid.available: "1"}\nevictionSoftGracePeriod: {pid.available: soon}',
    'evictionSoftGracePeriod: time: invalid duration "soon"',
  ],
  ['kubeReserved: {gpu: "1"}', 'kubeReserved: cannot reserve "gpu" resource'],
  ['systemReserved: {cpu: "-1"}', 'systemReserved: cpu must be a quantity, not "-1"'],
  [
    'systemReserved: {cpu: "2"}\nkubeReserved: {cpu: 2001m}',
    'kubeReserved and systemReserved reserve more cpu than the capacity of 4',
  ],
  [
    'allowedUnsafeSysctls: [net.*, vm.swappiness]',
    'allowedUnsafeSysctls: the sysctl "vm.swappiness" is not known to be namespaced',
  ],
])('the kubelet ends with %j', (text, problem) => {
  expect(plan(HEAD + text)).toBe(`failed to run Kubelet: ${problem}`);
});

test('kube-proxy takes the scheduler of IPVS from its file, and names the flags that the file overrides', () => {
  const read = machineWith({ [PROXY_CONFIG]: `${PROXY_HEAD}mode: ipvs\nipvs: {scheduler: sh, strictARP: true}` }).read;
  expect(
    planProxy(['kube-proxy', `--config=${PROXY_CONFIG}`, '--proxy-mode=nftables'], read, BASE_RELEASE),
  ).toMatchObject({
    settings: { mode: 'ipvs', scheduler: 'sh' },
    notSimulated: ['ipvs.strictARP'],
    ignored: ['--proxy-mode'],
  });
});

test.each([
  ['1.34', 'kubelet --pod-infra-container-image=x', '', 'starts'],
  ['1.35', 'kubelet --pod-infra-container-image=x', '', 'unknown flag: --pod-infra-container-image'],
  ['1.36', 'kubelet --containerd=x', '', 'starts'],
  ['1.37', 'kubelet --containerd=x', '', 'unknown flag: --containerd'],
  ['1.35', 'kubelet --feature-gates=PodIndexLabel=true', '', 'unrecognized feature gate: PodIndexLabel'],
  ['1.35', 'kubelet', 'featureGates: { ImageVolume: false }', 'starts'],
  ['1.36', 'kubelet', 'featureGates: { ImageVolume: false }', 'ImageVolume to false, feature is locked to true'],
  [
    '1.36',
    'kubelet --feature-gates=ContainerRestartRules=false',
    '',
    'depends on features that are disabled: [ContainerRestartRules]',
  ],
  ['1.35', 'kubelet', 'memoryReservationPolicy: Some', 'starts'],
  ['1.36', 'kubelet', 'memoryReservationPolicy: Some', 'option "Some" specified for memoryReservationPolicy'],
  ['1.36', 'kubelet', 'memoryReservationPolicy: TieredReservation', 'requires MemoryQoS feature gate'],
  ['1.36', 'kubelet', 'imageMinimumGCAge: -2m', 'imageMinimumGCAge -2m0s must not be negative'],
  ['1.37', 'kube-proxy --proxy-mode=ipvs', '', 'starts'],
  [
    '1.37',
    'kube-proxy --proxy-mode=ipvs --feature-gates=KubeProxyIPVS=false',
    '',
    'must be iptables, nftables or blank',
  ],
])('in %s, %s with the file "%s": %s', (version, line, text, answer) => {
  const machine = { ...machineWith({ [CONFIG]: HEAD + text }), release: releaseNamed(version) ?? BASE_RELEASE };
  const argv = line.split(' ');
  const planned =
    argv[0] === 'kubelet'
      ? planStart([...KUBELET, ...argv.slice(1)], machine, () => {})
      : planProxy(argv, machine.read, machine.release);
  expect(answerOf(planned)).toContain(answer);
});

test("a kubelet's flag switches single gates of its file, and it names those that are not simulated", () => {
  expect(
    plan(`${HEAD}featureGates: { ImageVolume: false, QOSReserved: true }`, '--feature-gates=ImageVolume=true'),
  ).toMatchObject({
    release: { switches: { ImageVolume: true, QOSReserved: true } },
    notSimulated: ['the feature gate QOSReserved'],
  });
});
