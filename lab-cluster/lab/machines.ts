// Creates the machines of a cluster and assigns their network addresses.
import { MACHINE_DNS } from '../network/internet/sites.ts';
import { ROUTER_ADDRESS } from '../network/router.ts';
import type { Kernel } from '../sim/kernel.ts';
import type { Machine } from '../sim/machine.ts';
import type { Preset } from './presets/preset.ts';

export interface Machines {
  /** The simulated computer of the user. kubectl runs here. */
  readonly laptop: Machine;
  readonly controlPlane: Machine;
  /** Those that have or had a member of etcd. Observers look for the store on their disks. */
  readonly etcd: readonly Machine[];
  readonly workers: readonly Machine[];
  /** Those with a kubelet: the workers, and the control plane if it is a node. */
  readonly nodes: readonly Machine[];
  /** The cloud provider, whose API the cloud controller manager calls. */
  readonly cloud: Machine;
  /** Between the machines and the world outside, in clusters without a provider. */
  readonly router: Machine | undefined;
  /** All sites of the simulated internet. Pods reach it through their node. */
  readonly internet: Machine;
  /** Adds a worker while the cluster runs. `name` is `node-` and a number. */
  readonly addWorker: (name: string) => Machine;
  readonly removeWorker: (machine: Machine) => void;
}

const CONTROL_PLANE = 'control-plane';

export function createMachines(kernel: Kernel, count: number, { controlPlane: ownNode, hasCloud }: Preset): Machines {
  const laptop = kernel.machine('laptop', '203.0.113.50');
  const controlPlane = kernel.machine(CONTROL_PLANE, '10.0.0.10');
  const cloud = kernel.machine('cloud', '192.0.2.10');
  const internet = kernel.machine('internet', MACHINE_DNS);
  const workers: Machine[] = [];
  const nodes: Machine[] = ownNode === undefined ? [] : [controlPlane];
  const addWorker = (name: string): Machine => {
    const machine = kernel.machine(name, addressOf(name));
    for (const list of [workers, nodes]) list.push(machine);
    return machine;
  };
  const removeWorker = (machine: Machine): void => {
    for (const list of [workers, nodes]) if (list.includes(machine)) list.splice(list.indexOf(machine), 1);
    kernel.remove(machine);
  };
  for (let number = 1; number <= count; number++) addWorker(`node-${number}`);
  // A provider has routers of its own.
  const router = hasCloud ? undefined : kernel.machine('router', ROUTER_ADDRESS);
  return { laptop, controlPlane, etcd: [controlPlane], workers, nodes, cloud, internet, router, addWorker, removeWorker };
}

/** Up to 250 nodes share a /24 network: node-1 has 10.0.1.1, node-251 has 10.0.2.1. */
function addressOf(name: string): string {
  const index = Number(name.slice(name.lastIndexOf('-') + 1)) - 1;
  return `10.0.${1 + Math.floor(index / 250)}.${1 + (index % 250)}`;
}
