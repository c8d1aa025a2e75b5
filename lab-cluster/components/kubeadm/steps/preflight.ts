// The checks before init and join change anything, and the pulling of images. Models
// cmd/kubeadm/app/preflight/checks.go.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { IP_FORWARD, linuxOf, readSetting } from '../../node/kernel/linux.ts';
import { listenersOf } from '../../node/kernel/listeners.ts';
import { createRuntimeClient, type RuntimeClient } from '../../node/kubelet/runtime-client.ts';
import { installedVersion } from '../../node/packages/installed-version.ts';
import { runtimeOf } from '../../node/runtime/products/registry.ts';
import { runtimeAddress } from '../../node/runtime/cri.ts';
import { systemdOf } from '../../node/systemd/manager.ts';
import type { Registration } from '../configuration/node-configuration.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { imageOf } from '../installed/control-plane-pods.ts';
import { surroundingsOf } from '../installed/surroundings.ts';
import { type Call, fail } from '../subcommand.ts';

export interface Finding {
  readonly check: string;
  readonly text: string;
  readonly isWarning?: true;
}

export const MANIFESTS = '/etc/kubernetes/manifests';
const KUBELET_PORT = 10_250;
const MIN_MEMORY_MB = 1700;
const SWAP =
  'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node';

export function ignoredChecks(call: Call, ignorePreflightErrors: readonly string[] = []): readonly string[] {
  const ignored = [...call.list('ignore-preflight-errors'), ...ignorePreflightErrors].map((name) => name.toLowerCase());
  if (ignored.includes('all') && new Set(ignored).size > 1)
    fail(
      `ignore-preflight-errors: Invalid value: "${ignored.toSorted().join(',')}": don't specify individual checks if 'all' is used`,
    );
  return ignored;
}

/** Prints the warnings, and fails with the errors that are not ignored. */
export function* report(
  call: Call,
  findings: readonly Finding[],
  { ignorePreflightErrors = [] }: Partial<Registration> = {},
): Task<void> {
  const ignored = ignoredChecks(call, ignorePreflightErrors);
  const errors = findings.filter(
    ({ check, isWarning }) => isWarning !== true && !ignored.includes('all') && !ignored.includes(check.toLowerCase()),
  );
  for (const { check, text } of findings.filter((finding) => !errors.includes(finding)))
    yield* call.warn(`\t[WARNING ${check}]: ${text}`);
  if (errors.length === 0) return;
  yield* call.warn(
    '[preflight] Some fatal errors occurred:',
    ...errors.map(({ check, text }) => `\t[ERROR ${check}]: ${text}`),
    '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`',
  );
  fail('preflight checks failed');
}

export function* machineFindings(call: Call, { name, criSocket }: Registration): Task<readonly Finding[]> {
  const { machine } = call.sim;
  if (name !== machine.name)
    fail(`kubelab does not simulate a Node whose name, ${name}, differs from that of its machine, ${machine.name}`);
  const runtime = yield* runtimeProblem(call, criSocket);
  const findings: Finding[] = [];
  const hasNewChecks = call.release.has('KubeadmRuntimeChecks');
  if (runtime !== undefined && hasNewChecks)
    for (const check of ['CRI', 'ContainerRuntimeVersion'])
      findings.push({ check, text: `could not connect to the container runtime: ${runtime}` });
  else if (runtime !== undefined)
    yield* call.logWarning(
      'checks.go:1046',
      `[preflight] WARNING: Couldn't create the interface used for talking to the container runtime: ${runtime}`,
    );
  if (readSetting(machine, IP_FORWARD) !== '1')
    findings.push({
      check: 'FileContent--proc-sys-net-ipv4-ip_forward',
      text: '/proc/sys/net/ipv4/ip_forward contents are not set to 1',
    });
  if (linuxOf(machine).swaps.size > 0) findings.push({ check: 'Swap', text: SWAP, isWarning: true });
  if (installedVersion(machine, 'kubelet') === undefined)
    findings.push({
      check: 'KubeletVersion',
      text: `couldn't get kubelet version: cannot execute 'kubelet --version': exec: "kubelet": executable file not found in $PATH`,
    });
  if (systemdOf(machine)?.isEnabled('kubelet') !== true)
    findings.push({
      check: hasNewChecks ? 'Service-kubelet' : 'Service-Kubelet',
      text: "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
      isWarning: true,
    });
  return [...findings, ...portFindings(call, [KUBELET_PORT])];
}

export function controlPlaneFindings(
  call: Call,
  { etcd: { local } }: ClusterConfiguration,
  port: number,
): readonly Finding[] {
  const { cpus, memoryBytes } = surroundingsOf(call.sim.machine);
  const memoryMb = Math.floor(memoryBytes / 2 ** 20);
  const data = local && call.process.files.list(toBytes(local.dataDir));
  return [
    ...(cpus < 2
      ? [{ check: 'NumCPU', text: `the number of available CPUs ${cpus} is less than the required 2` }]
      : []),
    ...(memoryMb < MIN_MEMORY_MB
      ? [{ check: 'Mem', text: `the system RAM (${memoryMb} MB) is less than the minimum ${MIN_MEMORY_MB} MB` }]
      : []),
    ...portFindings(call, [port, 10_259, 10_257]),
    ...fileFindings(
      call,
      ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map(
        (name) => `${MANIFESTS}/${name}.yaml`,
      ),
    ),
    ...(local === undefined ? [] : portFindings(call, [2379, 2380])),
    ...(data?.ok === true && data.value.length > 0
      ? [{ check: `DirAvailable-${local?.dataDir.replaceAll('/', '-')}`, text: `${local?.dataDir} is not empty` }]
      : []),
  ];
}

export function fileFindings({ process }: Call, paths: readonly string[]): readonly Finding[] {
  return paths
    .filter((path) => process.files.linkFacts(path).ok)
    .map((path) => ({ check: `FileAvailable-${path.replaceAll('/', '-')}`, text: `${path} already exists` }));
}

function portFindings({ sim }: Call, ports: readonly number[]): readonly Finding[] {
  const used = new Set(listenersOf(sim.machine).map(({ port }) => port));
  return ports
    .filter((port) => used.has(port))
    .map((port) => ({ check: `Port-${port}`, text: `Port ${port} is in use` }));
}

export function runtimeClient({ sim }: Call): RuntimeClient {
  return createRuntimeClient(sim, runtimeAddress(sim.machine.name));
}

/** Why the container runtime does not answer at this socket. */
export function* runtimeProblem(call: Call, socket: string): Task<string | undefined> {
  const path = socket.replace(/^unix:\/\//, '');
  const isOwn = path.replace(/^\/var/, '') === runtimeOf(call.sim.machine).socket.replace(/^\/var/, '');
  // The runtime may be starting.
  for (let tries = 0; isOwn && tries < 4; tries++) {
    if ((yield* runtimeClient(call).call(call.ctx, 'Status', {})).ok) return undefined;
    yield* call.process.sleep(500);
  }
  return (
    `failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "unix://${path}": ` +
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`
  );
}

export function clusterImages(cluster: ClusterConfiguration, kubeadm: Release): readonly string[] {
  const names = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'coredns', 'pause'];
  return [...names, ...(cluster.etcd.local === undefined ? [] : ['etcd'])].map((name) =>
    imageOf(name, cluster, kubeadm),
  );
}

/** Returns the error. */
export function* pullImage(call: Call, image: string): Task<string | undefined> {
  const runtime = runtimeClient(call);
  const present = yield* runtime.call(call.ctx, 'ImageStatus', { image });
  const pulled =
    present.ok && present.value !== undefined ? present : yield* runtime.call(call.ctx, 'PullImage', { image });
  return pulled.ok ? undefined : `failed to pull image ${image}: ${pulled.message}`;
}

export function* pullImages(
  call: Call,
  cluster: ClusterConfiguration,
  registration: Registration,
  prefix = 'preflight',
): Task<void> {
  if (call.isOn('dry-run'))
    return yield* call.say(`[${prefix}] Would pull the required images (like 'kubeadm config images pull')`);
  yield* call.say(
    `[${prefix}] Pulling images required for setting up a Kubernetes cluster`,
    `[${prefix}] This might take a minute or two, depending on the speed of your internet connection`,
    `[${prefix}] You can also perform this action beforehand using 'kubeadm config images pull'`,
  );
  const problem = yield* runtimeProblem(call, registration.criSocket);
  if (problem !== undefined) fail(`[preflight] Some fatal errors occurred:\n${problem}`);
  const findings: Finding[] = [];
  for (const image of clusterImages(cluster, call.release)) {
    const text = yield* pullImage(call, image);
    if (text !== undefined) findings.push({ check: 'ImagePull', text });
  }
  yield* report(call, findings, registration);
}
