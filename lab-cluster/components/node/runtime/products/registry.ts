// The container runtimes that a cluster can have.
import { machineRelease } from '../../../../api/shared/releases/process-release.ts';
import { type Machine, slot } from '../../../../base/sim/machine.ts';
import { containerd } from './containerd.ts';
import { crio } from './cri-o.ts';
import { docker } from './docker.ts';
import type { RuntimeProduct } from './product.ts';

const products: readonly RuntimeProduct[] = [containerd, crio, docker];

export type RuntimeName = RuntimeProduct['name'];

export const runtimeNames: readonly RuntimeName[] = products.map(({ name }) => name);

export function isRuntimeName(name: unknown): name is RuntimeName {
  return products.some((product) => product.name === name);
}

export const DEFAULT_RUNTIME: RuntimeName = 'containerd';

function productNamed(name: RuntimeName): RuntimeProduct {
  return products.find((product) => product.name === name) ?? containerd;
}

/** The runtime that is installed on a machine. */
export function runtimeOf(machine: Machine): RuntimeProduct {
  return slot(machine.disk, 'containerRuntime', () => containerd);
}

export function installRuntime(machine: Machine, name: RuntimeName): void {
  // The minor releases of CRI-O follow those of Kubernetes.
  machine.disk.set(
    'containerRuntime',
    name === 'cri-o' ? { ...crio, release: `${machineRelease(machine).minor}.0` } : productNamed(name),
  );
}
