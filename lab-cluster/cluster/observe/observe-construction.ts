// Finds out which parts a cluster on bare machines has so far, from its files, its processes and its objects.
import type { DaemonSet } from '../../api/apps/daemon-set/types.ts';
import type { Deployment } from '../../api/apps/deployment/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { changedAtS } from '../../components/node/host-reader.ts';
import { STATIC_POD_PATH } from '../../components/node/pod-volumes.ts';
import { isMetalLbController } from '../../explain/judge/facts/network/service-without-endpoints.ts';
import { lacksNetwork } from '../../explain/view-model/node-row.ts';
import { isOwn } from '../../explain/view-model/own-rows.ts';
import type { ClusterPicture } from '../../explain/view-model/picture-types.ts';
import { ownerOf } from '../../explain/view-model/workload.ts';
import {
  BUILD_PARTS,
  type BuildPart,
  type Chain,
  type ChainService,
  type Construction,
  type PartState,
} from '../../pictures/architecture/subjects/construction-types.ts';
import { hasJoined } from '../wiring/machine-roles.ts';
import type { Machines } from '../wiring/machines.ts';
import type { StoreObserver } from './observe-store.ts';
import { hasServiceRules } from './why-source.ts';

const CONTROL_PLANE_TAINT = 'node-role.kubernetes.io/control-plane';
const CNI_FOLDER = '/etc/cni/net.d';
const POD_RANGE = '--pod-network-cidr=10.244.0.0/16';
const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
/** The files keep the settings through a reboot, and a saved cluster opens with one. */
const KERNEL_SETUP = [
  "'echo br_netfilter > /etc/modules-load.d/k8s.conf; modprobe br_netfilter'",
  "'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf; sysctl -p /etc/sysctl.d/k8s.conf'",
];
const METALLB = 'https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml';
const MAX_START_S = 90;

interface World {
  readonly kernel: Kernel;
  readonly machines: Machines;
}

type Finding = PartState | 'failing';

/**
 * Undefined once all parts run. It is also undefined while something is broken, because the usual picture explains
 * that.
 */
export function constructionOf(
  kernel: Kernel,
  machines: Machines,
  store: StoreObserver,
  picture: ClusterPicture,
): Construction | undefined {
  if (!machines.isBare || picture.faults?.length || picture.nodes.some(({ ready }) => ready === 'Unknown'))
    return undefined;
  const accepting = store.listAt<KubeNode>('nodes').filter((node) => acceptsPods(machines, node));
  const networked = picture.nodes.flatMap(({ name, ready }) => (ready === 'True' ? [name] : []));
  const findings = findingsOf({ kernel, machines }, store, picture, accepting);
  const chain = chainOf(store, picture);
  const awaitsAddress = chain?.service?.wantsBalancer === true && chain.service.externalIp === undefined;
  const needed = BUILD_PARTS.filter((part) => part !== 'balancer' || awaitsAddress);
  const missing = needed.find((part) => findings[part] !== 'running');
  if (missing === undefined || findings[missing] === 'failing') return undefined;
  // A part can fail for lack of an earlier one, as an API server does without etcd.
  const states = BUILD_PARTS.map((part) => [part, findings[part] === 'failing' ? 'starting' : findings[part]] as const);
  const workers = machines.workers.filter((machine) => !machines.controlPlanes.includes(machine));
  const machine = accepting[0]?.metadata.name ?? (workers.find(hasJoined) ?? workers[0] ?? machines.controlPlane).name;
  const nodes = picture.nodes.map(({ name }) => name);
  return {
    kind: 'construction',
    key: '',
    parts: Object.fromEntries(states) as Construction['parts'],
    needed,
    added: needed.filter((part) => findings[part] !== 'absent').length,
    missing,
    commands: findings[missing] === 'absent' ? commandsFor(missing, machines.controlPlane.name, machine, nodes) : [],
    machine,
    networked,
    chain,
  };
}

function acceptsPods({ controlPlanes }: Machines, { metadata, spec }: KubeNode): boolean {
  const isControlPlane = controlPlanes.some(({ name }) => name === metadata.name);
  return !isControlPlane || !spec.taints?.some(({ key }) => key === CONTROL_PLANE_TAINT);
}

function findingsOf(
  { kernel, machines }: World,
  store: StoreObserver,
  { components, pods }: ClusterPicture,
  accepting: readonly KubeNode[],
): Readonly<Record<BuildPart, Finding>> {
  const staticPod = (name: string, { needsWatch }: { readonly needsWatch: boolean }): Finding => {
    const rows = components.filter((row) => row.name.startsWith(name));
    if (rows.some(({ up, problem, watches }) => up && problem === undefined && (!needsWatch || watches.length > 0)))
      return 'running';
    if (rows.some(({ problem }) => problem !== undefined)) return 'failing';
    return manifestFinding({ kernel, machines }, components, name);
  };
  const addOn = (workloads: readonly string[], works?: boolean): Finding => {
    const own = pods.filter(({ workload }) => workloads.includes(workload));
    if (own.some(({ health }) => health === 'broken')) return 'failing';
    if (works ?? own.some(({ ready }) => ready)) return 'running';
    if (own.length > 0) return 'starting';
    // It has been scaled to zero, or selects no node.
    return workloads.some((object) => store.objectAt(object) !== undefined) ? 'failing' : 'absent';
  };
  const plugins = store.listAt<DaemonSet>('daemonsets').filter(installsNetwork);
  const balancers = store
    .listAt<Deployment>('deployments')
    .filter(({ spec }) => isMetalLbController(spec.template.spec));
  const isJoining = machines.workers.some((machine) => !machines.controlPlanes.includes(machine) && hasJoined(machine));
  const withoutNode: Finding = isJoining ? 'starting' : 'absent';
  // A kube-proxy that was removed leaves its rules behind, so Services may still answer.
  const proxy = addOn(['daemonsets/kube-system/kube-proxy']);
  return {
    etcd: staticPod('etcd', { needsWatch: false }),
    api: staticPod('kube-apiserver', { needsWatch: false }),
    controllers: staticPod('kube-controller-manager', { needsWatch: true }),
    scheduler: staticPod('kube-scheduler', { needsWatch: true }),
    kubelet: accepting.length > 0 ? 'running' : withoutNode,
    network: addOn(
      plugins.map(({ metadata }) => `daemonsets/${metadata.namespace}/${metadata.name}`),
      store
        .listAt<KubeNode>('nodes')
        .some((node) => !lacksNetwork(node) && (accepting.length === 0 || accepting.includes(node))),
    ),
    proxy: proxy === 'absent' && hasServiceRules(machines) ? 'failing' : proxy,
    dns: addOn(['deployments/kube-system/coredns']),
    balancer: addOn(balancers.map(({ metadata }) => `deployments/${metadata.namespace}/${metadata.name}`)),
  };
}

/**
 * A manifest counts only where a kubelet reads it. One that has led to nothing for this long is not starting, whatever
 * is wrong with it.
 */
function manifestFinding({ kernel, machines }: World, components: ClusterPicture['components'], name: string): Finding {
  const readers = machines.controlPlanes.filter((machine) =>
    components.some((row) => row.up && row.name === `kubelet/${machine.name}`),
  );
  const ages = readers.flatMap((machine) => {
    const writtenS = changedAtS(machine, `${STATIC_POD_PATH}/${name}.yaml`);
    return writtenS === undefined ? [] : [kernel.calendarOf(machine).dateUs(kernel.nowUs) / 1_000_000 - writtenS];
  });
  if (ages.length === 0) return 'absent';
  return Math.min(...ages) > MAX_START_S ? 'failing' : 'starting';
}

/** A network plugin writes its configuration into a folder of the node. */
function installsNetwork({ spec }: DaemonSet): boolean {
  return spec.template.spec.volumes?.some(({ hostPath }) => hostPath?.path === CNI_FOLDER) === true;
}

function chainOf(store: StoreObserver, picture: ClusterPicture): Chain | undefined {
  const loop = picture.loops.find((each) => each.kind === 'Deployment' && isOwn(each));
  if (loop === undefined) return undefined;
  const pods = picture.pods.filter(({ workload }) => workload === loop.key);
  const set = store.listAt('replicasets').findLast((each) => ownerOf(each) === loop.key);
  return {
    deployment: loop.key,
    wanted: loop.desired,
    replicaSet: pods[0]?.owner ?? (set && `replicasets/${set.metadata.namespace}/${set.metadata.name}`),
    pods: pods.length,
    placed: pods.filter(({ node }) => node !== '').length,
    ready: pods.filter(({ ready }) => ready).length,
    refusal: pods.find(({ node }) => node === '')?.reason ?? '',
    service: serviceOf(store, picture, loop.key),
  };
}

/** Of several, the one that asks for a load balancer has the longest way. */
function serviceOf(store: StoreObserver, picture: ClusterPicture, deployment: string): ChainService | undefined {
  const { metadata, spec } = store.objectAt(deployment) as Deployment;
  const rows = picture.services.filter(({ namespace, name }) => {
    const { selector, clusterIP = 'None' } = (store.objectAt(`services/${namespace}/${name}`) as Service).spec;
    if (namespace !== metadata.namespace || selector === undefined || clusterIP === 'None') return false;
    return matchesSelector({ matchLabels: selector }, spec.template.metadata?.labels);
  });
  const row = rows.find(({ type }) => type === 'LoadBalancer') ?? rows[0];
  if (row === undefined) return undefined;
  const object = `services/${row.namespace}/${row.name}`;
  const [ingress] = (store.objectAt(object) as Service).status.loadBalancer.ingress ?? [];
  const { clusterIp, readyEndpoints } = row;
  return {
    object,
    clusterIp,
    readyEndpoints,
    wantsBalancer: row.type === 'LoadBalancer',
    externalIp: ingress?.ip ?? ingress?.hostname,
  };
}

function commandsFor(
  part: BuildPart,
  controlPlane: string,
  worker: string,
  nodes: readonly string[],
): readonly string[] {
  const phases = (...names: string[]): string[] =>
    names.map((name) => `ssh ${controlPlane} kubeadm init phase ${name}`);
  const prepare = (machine: string): string[] => KERNEL_SETUP.map((command) => `ssh ${machine} ${command}`);
  switch (part) {
    case 'etcd':
      return [...prepare(controlPlane), ...phases('certs all', 'kubeconfig all', 'etcd local', 'kubelet-start')];
    case 'api':
      return phases('control-plane apiserver', 'mark-control-plane');
    case 'controllers':
      return phases(`control-plane controller-manager ${POD_RANGE}`);
    case 'scheduler':
      return phases('control-plane scheduler');
    case 'kubelet':
      if (worker === controlPlane) return [`kubectl taint node ${worker} ${CONTROL_PLANE_TAINT}-`];
      return [
        ...phases('upload-config all', 'bootstrap-token'),
        ...prepare(worker),
        `ssh ${worker} "$(ssh ${controlPlane} kubeadm token create --print-join-command)"`,
      ];
    case 'network':
      return [...nodes.flatMap(prepare), `kubectl apply -f ${FLANNEL}`];
    case 'proxy':
      return phases(`addon kube-proxy ${POD_RANGE}`);
    case 'dns':
      return phases('addon coredns');
    case 'balancer':
      return [`kubectl apply -f ${METALLB}`];
  }
}
