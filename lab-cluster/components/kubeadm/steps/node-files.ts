// Writes the files of the kubelet and the static pods, starts the kubelet, and waits until they work.
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { goDuration } from '../../../base/text/duration.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { containerTable } from '../../node/runtime/container-table.ts';
import { pauseFlags } from '../../node/systemd/installed-units.ts';
import { systemdOf } from '../../node/systemd/manager.ts';
import { type Answer, Api, DONE, must, notYet, waitFor } from '../api.ts';
import { overlaid } from '../configuration/documents.ts';
import {
  type LocalEndpoint,
  millisOf,
  type NodeConfiguration,
  type Registration,
} from '../configuration/node-configuration.ts';
import { sharedEndpoint } from '../configuration/read-configuration.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINTS } from '../installed/cluster-objects.ts';
import { controlPlaneComponents, manifestOf } from '../installed/control-plane-pods.ts';
import { surroundingsOf } from '../installed/surroundings.ts';
import { noticeStaticPods } from '../../node/kubelet/static-pod-sources.ts';
import type { PkiPlace } from '../pki-phases.ts';
import { type Call, fail } from '../subcommand.ts';
import { MANIFESTS } from './preflight.ts';

/** A machine of the control plane, with what its files depend on. */
export interface ControlPlaneMachine {
  readonly call: Call;
  readonly cluster: ClusterConfiguration;
  readonly local: LocalEndpoint;
}

export const KUBELET_FOLDER = '/var/lib/kubelet';
export const FLAGS_FILE = `${KUBELET_FOLDER}/kubeadm-flags.env`;
export const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** A program with a wrong flag or file has ended by then. */
const SETTLED_US = 1_800_000;

export function placeOf({ call, cluster, local }: ControlPlaneMachine): PkiPlace {
  return {
    nodeName: call.sim.machine.name,
    ...local,
    endpoint: sharedEndpoint(cluster, local.bindPort),
    ...cluster.networking,
    extraNames: cluster.apiServer.certSANs ?? [],
    certificatesDir: cluster.certificatesDir,
    clusterName: cluster.clusterName,
    lifetimeMs: millisOf(cluster.certificateValidityPeriod),
    authorityLifetimeMs: millisOf(cluster.caCertificateValidityPeriod),
  };
}

/**
 * Undefined for etcd in a cluster whose etcd is external. `joins`: the member joins those of the other control-plane
 * nodes.
 */
export function manifestFor(
  { call, cluster, local }: ControlPlaneMachine,
  component: string,
  { joins } = { joins: false },
): string | undefined {
  const { machine } = call.sim;
  const node = { name: machine.name, address: local.advertiseAddress, port: local.bindPort };
  const members = [...(joins ? surroundingsOf(machine).otherControlPlanes() : []), node];
  const { local: member } = cluster.etcd;
  const extraArgs = [...(member?.extraArgs ?? []), { name: 'initial-cluster-state', value: 'existing' }];
  const settings = joins && member !== undefined ? { ...cluster, etcd: { local: { ...member, extraArgs } } } : cluster;
  const pod = controlPlaneComponents(settings, node, members, call.release).find(({ name }) => name === component);
  return pod && manifestOf(pod);
}

export function writeManifest(call: Call, component: string, text: string): void {
  call.writeFile(`${MANIFESTS}/${component}.yaml`, text);
  surroundingsOf(call.sim.machine).updateRole();
  noticeStaticPods(call.sim.machine, call.ctx);
}

export function* storedKubeletConfiguration(api: Api, failure: string): Task<string> {
  const { data } = must(yield* api.get(configMaps, NAMESPACE, 'kubelet-config'), failure);
  const text = data?.['kubelet'] ?? fail(`${failure}: the ConfigMap kubelet-config has no key kubelet`);
  const read = readYaml(text);
  return read.ok ? text : fail(`${failure}: yaml: ${read.problem}`);
}

export function* writeKubeletConfiguration(call: Call, text: string, criSocket: string): Task<void> {
  const read = readYaml(text);
  const own = { containerRuntimeEndpoint: criSocket.replace(/^\//, 'unix:///') };
  call.writeFile(
    `${KUBELET_FOLDER}/instance-config.yaml`,
    yamlText({ apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration', ...own }),
    0o644,
  );
  call.writeFile(`${KUBELET_FOLDER}/config.yaml`, yamlText(overlaid(read.ok ? read.value : {}, own)), 0o644);
  yield* call.say(
    `[kubelet-start] Writing kubelet configuration to file "${KUBELET_FOLDER}/instance-config.yaml"`,
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
    `[kubelet-start] Writing kubelet configuration to file "${KUBELET_FOLDER}/config.yaml"`,
  );
}

export function* writeKubeletFlags(
  call: Call,
  { kubeletExtraArgs = [] }: Registration,
  taints: Registration['taints'] = [],
): Task<void> {
  const flags = [
    ...kubeletExtraArgs.map(({ name, value }) => `--${name}=${value}`),
    ...pauseFlags(call.release),
    ...(taints.length === 0 ? [] : [`--register-with-taints=${taints.map(taintText).join(',')}`]),
  ];
  yield* writeFlagsFile(call, flags);
}

export function* writeFlagsFile(call: Call, flags: readonly string[]): Task<void> {
  call.writeFile(FLAGS_FILE, `KUBELET_KUBEADM_ARGS="${flags.join(' ')}"\n`, 0o644);
  yield* call.say(`[kubelet-start] Writing kubelet environment file with flags to file "${FLAGS_FILE}"`);
}

export function* startKubelet(call: Call): Task<void> {
  if (call.isOn('dry-run')) return;
  yield* call.say('[kubelet-start] Starting the kubelet');
  yield* restartKubelet(call);
}

export function* restartKubelet(call: Call): Task<void> {
  const systemd = systemdOf(call.sim.machine);
  systemd?.reload();
  const refusal = systemd?.restart('kubelet', call.ctx);
  if (refusal !== undefined)
    yield* call.logWarning(
      'kubelet.go:43',
      `[kubelet-start] WARNING: unable to start the kubelet service: [${refusal}]`,
    );
}

export function* waitForKubelet(
  call: Call,
  { timeouts: { kubeletHealthCheck: limit } }: NodeConfiguration,
): Task<void> {
  const { clock, machine } = call.sim;
  const url = 'http://127.0.0.1:10248/healthz';
  if (call.isOn('dry-run')) return yield* call.say(`[dryrun] Would make sure the kubelet returns 'ok' at ${url}`);
  yield* call.say(`[kubelet-check] Waiting for a healthy kubelet at ${url}. This can take up to ${limit}`);
  const startUs = clock.nowUs;
  let failedUs = startUs;
  // systemd starts the process after this program has paused.
  yield* call.process.sleep(100);
  const healthy = yield* waitFor(call, millisOf(limit), function* () {
    yield* call.process.work(1);
    if (systemdOf(machine)?.isActive('kubelet') !== true) failedUs = clock.nowUs + 4_000_000;
    return clock.nowUs - failedUs >= 1_500_000 ? DONE : notYet('the kubelet does not run. See: journalctl -u kubelet');
  });
  if (healthy.ok) return yield* call.say(`[kubelet-check] The kubelet is healthy after ${sinceText(call, startUs)}`);
  yield* call.say(
    `[kubelet-check] The kubelet is not healthy after ${limit}`,
    '',
    "See 'systemctl status kubelet' and 'journalctl -xeu kubelet'.",
  );
  fail(
    `failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL ${url}' returned error: Get "${url}": dial tcp 127.0.0.1:10248: connect: connection refused`,
  );
}

/**
 * Simplified: kubeadm asks the health port of each component. This one takes a container that keeps running for a
 * healthy one.
 */
export function* componentState(call: Call, component: string, sinceUs = 0): Task<Answer<undefined>> {
  const { clock, machine } = call.sim;
  yield* call.process.work(1);
  const running = [...containerTable(machine).containers.values()].filter(
    ({ name, state, startedAtUs }) => name === component && state === 'running' && startedAtUs >= sinceUs,
  );
  if (running.some(({ startedAtUs }) => clock.nowUs - startedAtUs >= SETTLED_US)) return DONE;
  if (running.some(({ attempt }) => attempt === 0)) return notYet(`${component} is still starting`);
  return notYet(`${component} does not run. See: crictl ps -a, crictl logs ID, journalctl -u kubelet`);
}

/** `api`: its credentials are used for the API server of this machine. */
export function* waitForControlPlane({ call, local }: ControlPlaneMachine, api: Api, limit: string): Task<void> {
  if (call.isOn('dry-run')) return;
  const server = `https://${local.advertiseAddress}:${local.bindPort}`;
  const own = new Api(call, { ...api.credentials, server });
  const urls = [`${server}/livez`, 'https://127.0.0.1:10257/healthz', 'https://127.0.0.1:10259/livez'];
  const startUs = call.sim.clock.nowUs;
  yield* call.say(
    `[control-plane-check] Waiting for healthy control plane components. This can take up to ${limit}`,
    ...COMPONENTS.map((name, index) => `[control-plane-check] Checking ${name} at ${urls[index]}`),
  );
  for (const [index, name] of COMPONENTS.entries()) {
    const healthy = yield* waitFor<unknown>(call, millisOf(limit), function* () {
      const state = yield* componentState(call, name);
      return state.ok && index === 0 ? yield* own.send({ method: 'GET', path: '/readyz' }) : state;
    });
    yield* call.say(
      `[control-plane-check] ${name} is ${healthy.ok ? '' : 'not '}healthy after ${sinceText(call, startUs)}`,
    );
    must(healthy, `failed while waiting for the control plane to start: ${name} check failed at ${urls[index]}`);
  }
}

export function* markControlPlane(
  call: Call,
  api: Api,
  { name, taints = CONTROL_PLANE_TAINTS }: Registration,
): Task<void> {
  const marking = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
  yield* call.say(`${marking} labels: [${Object.keys(CONTROL_PLANE_LABELS).join(' ')}]`);
  if (taints.length > 0) yield* call.say(`${marking} taints [${taints.map(taintText).join(' ')}]`);
  if (call.isOn('dry-run')) return;
  const marked = yield* waitFor(call, 60_000, function* () {
    const node = yield* api.get(nodes, undefined, name);
    if (!node.ok) return node;
    const { metadata, spec } = node.value;
    const others = (spec.taints ?? []).filter(({ key }) => !taints.some((taint) => taint.key === key));
    const { resourceVersion } = metadata;
    return yield* api.patch(nodes, undefined, name, {
      metadata: { labels: CONTROL_PLANE_LABELS, resourceVersion },
      spec: { taints: [...taints, ...others] },
    });
  });
  must(marked, 'error patching node');
}

function taintText({ key, value, effect }: NonNullable<Registration['taints']>[number]): string {
  return `${key}${value === undefined ? '' : `=${value}`}:${effect}`;
}

function sinceText({ sim }: Call, startUs: number): string {
  return goDuration(Math.round((sim.clock.nowUs - startUs) / 1000));
}
