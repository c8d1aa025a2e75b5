// Creates the machines of a cluster and assigns their network addresses.
import { MACHINE_DNS } from '../../components/network/internet/sites.ts';
import { ROUTER_ADDRESS } from '../../components/network/router.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Preset } from '../presets/preset.ts';
import { type LocalCluster, localNodeName, localNodeNumber } from '../presets/local-cluster.ts';

export interface Machines {
  /** The simulated computer of the user. kubectl runs here. */
  readonly laptop: Machine;
  /** The oldest of `controlPlanes`. */
  readonly controlPlane: Machine;
  /** Those with an API server. */
  readonly controlPlanes: readonly Machine[];
  /** In front of the API servers, in clusters that can have several. */
  readonly loadBalancer: Machine | undefined;
  /** Those that have a member of etcd. Observers look for the store on their disks. */
  readonly etcd: readonly Machine[];
  readonly workers: readonly Machine[];
  /** Those with a kubelet: the workers, and those of the control plane if they are nodes. */
  readonly nodes: readonly Machine[];
  /** The cloud provider, whose API the cloud controller manager calls. */
  readonly cloud: Machine;
  /** Between the machines and the world outside, in clusters without a provider. */
  readonly router: Machine | undefined;
  /** All sites of the simulated internet. Pods reach it through their node. */
  readonly internet: Machine;
  /** The machines have only their packages at first, and users build the cluster with kubeadm. */
  readonly isBare: boolean;
  /** Present if minikube or kind has made the cluster. */
  readonly local: LocalCluster | undefined;
  readonly preset: Preset;
  /** Adds a worker while the cluster runs. `name` comes from `workerName`. */
  readonly addWorker: (name: string) => Machine;
  /** Adds a control-plane node while the cluster runs. `name` comes from `controlPlaneName`. */
  readonly addControlPlane: (name: string) => Machine;
  /** Adds a machine for a member of etcd. `name` is `etcd-` and a digit. */
  readonly addEtcd: (name: string) => Machine;
  /** Gives these nodes the role, and takes it from all others. */
  readonly setControlPlanes: (chosen: readonly Machine[]) => void;
  /** Removes a worker or a control-plane node. */
  readonly remove: (machine: Machine) => void;
}

const CONTROL_PLANE = 'control-plane';
/** On the disk of a machine that joins a running control plane or etcd. */
export const JOINS_ETCD = 'etcd/joins';
export const LOAD_BALANCER_ADDRESS = '10.0.0.9';

export function createMachines(kernel: Kernel, count: number, preset: Preset): Machines {
  const { controlPlaneNodes, etcdMembers, hasCloud, local, names } = preset;
  const laptop = kernel.machine('laptop', '203.0.113.50');
  const controlPlanes: Machine[] = [];
  const etcd: Machine[] = [];
  const workers: Machine[] = [];
  const nodes: Machine[] = [];
  const addControlPlane = (name: string): Machine => {
    const machine = kernel.machine(name, `10.0.0.${9 + (local ? localNodeNumber(local, name) : numberIn(name))}`);
    controlPlanes.push(machine);
    if (etcdMembers === undefined) etcd.push(machine);
    if (preset.controlPlane !== undefined) nodes.push(machine);
    return machine;
  };
  const addWorker = (name: string): Machine => {
    const machine = kernel.machine(name, addressOf(local ? localNodeNumber(local, name) : numberIn(name)));
    for (const list of [workers, nodes]) list.push(machine);
    return machine;
  };
  const addEtcd = (name: string): Machine => {
    const machine = kernel.machine(name, `10.0.0.${20 + Number(name.slice('etcd-'.length))}`);
    etcd.push(machine);
    return machine;
  };
  const setControlPlanes = (chosen: readonly Machine[]): void => {
    for (const list of etcdMembers === undefined ? [controlPlanes, etcd] : [controlPlanes])
      list.splice(0, list.length, ...chosen);
  };
  const remove = (machine: Machine): void => {
    for (const list of [controlPlanes, etcd, workers, nodes])
      if (list.includes(machine)) list.splice(list.indexOf(machine), 1);
    kernel.remove(machine);
  };
  for (let number = 1; number <= (controlPlaneNodes ?? 1); number++)
    addControlPlane(
      local ? localNodeName(local, CONTROL_PLANE, number) : (names?.controlPlane ?? controlPlaneName(number)),
    );
  const cloud = kernel.machine('cloud', '192.0.2.10');
  const internet = kernel.machine('internet', MACHINE_DNS);
  for (let number = 1; number <= count; number++) addWorker(workerName(preset, number));
  for (let index = 0; index < (etcdMembers ?? 0); index++) addEtcd(`etcd-${index}`);
  // A provider has routers of its own.
  const router = hasCloud ? undefined : kernel.machine('router', ROUTER_ADDRESS);
  const loadBalancer =
    controlPlaneNodes === undefined ? undefined : kernel.machine('load-balancer', LOAD_BALANCER_ADDRESS);
  return {
    get controlPlane() {
      return controlPlanes[0] as Machine;
    },
    isBare: preset.isBare === true,
    local,
    preset,
    laptop,
    controlPlanes,
    loadBalancer,
    etcd,
    workers,
    nodes,
    cloud,
    internet,
    router,
    addWorker,
    addControlPlane,
    addEtcd,
    setControlPlanes,
    remove,
  };
}

export function workerName({ local, names }: Preset, number: number): string {
  return local ? localNodeName(local, 'worker', number) : (names?.worker(number) ?? `node-${number}`);
}

/** `control-plane`, `control-plane-2` and so on. */
export function controlPlaneName(number: number): string {
  return number === 1 ? CONTROL_PLANE : `${CONTROL_PLANE}-${number}`;
}

/** The first control-plane node has no digits in its name. */
function numberIn(name: string): number {
  return Number(/\d+$/.exec(name)?.[0] ?? 1);
}

/**
 * The process of the etcd member on a machine: `etcd-0` on `control-plane` or `etcd-0`, `etcd-1` on `control-plane-2`
 * or `etcd-1`.
 */
export function memberName({ name, address = '' }: { readonly name: string; readonly address?: string }): string {
  // A control-plane node of minikube or kind can have any name.
  if (/^10\.0\.0\.1\d$/.test(address)) return `etcd-${address.slice(-1)}`;
  // kubeadm can make a worker a control plane: node-1 then has etcd-11.
  if (name.startsWith('node')) return `etcd-${10 + numberIn(name)}`;
  return name.startsWith(CONTROL_PLANE) ? `etcd-${numberIn(name) - 1}` : name;
}

/**
 * The process of a component on a machine of the control plane. It has the machine's name behind a load balancer, or if
 * it has joined another one.
 */
export function instanceName({ loadBalancer }: Machines, component: string, machine: Machine): string {
  return loadBalancer === undefined && !machine.disk.has(JOINS_ETCD) ? component : `${component}/${machine.name}`;
}

/** Up to 250 nodes share a /24 network: node-1 has 10.0.1.1, node-251 has 10.0.2.1. */
function addressOf(number: number): string {
  const index = number - 1;
  return `10.0.${1 + Math.floor(index / 250)}.${1 + (index % 250)}`;
}
