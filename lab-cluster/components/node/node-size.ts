// The CPUs and the memory of a node: which sizes the user may choose, and what the processes on a node see of its size.
import type { Machine } from '../../base/sim/machine.ts';
import { DEFAULT_MACHINE, type MachineFacts } from '../../unix/system/machine.ts';

/** The size of every node of a cluster. What it leaves out is as in `USUAL_NODE_SIZE`. */
export interface NodeSize {
  readonly nodeCpus?: number;
  /** In GiB. It may have a fraction, which is rounded to whole MiB. */
  readonly nodeMemoryGi?: number;
}

const MIB = 1024 ** 2;
const GIB = 1024 ** 3;

export const USUAL_NODE_SIZE = { nodeCpus: DEFAULT_MACHINE.cpus, nodeMemoryGi: DEFAULT_MACHINE.memoryBytes / GIB };
export const MAX_NODE_CPUS = 1024;
export const MAX_NODE_MEMORY_GI = 8192;

export function isNodeCpus(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= MAX_NODE_CPUS;
}

export function isNodeMemoryGi(value: unknown): value is number {
  return typeof value === 'number' && value >= 1 && value <= MAX_NODE_MEMORY_GI;
}

/** Takes the size out of other options. */
export function nodeSizeIn({
  nodeCpus,
  nodeMemoryGi,
}: { readonly [Name in keyof NodeSize]?: number | undefined }): NodeSize {
  return { ...(nodeCpus !== undefined && { nodeCpus }), ...(nodeMemoryGi !== undefined && { nodeMemoryGi }) };
}

/** Reads `4Gi`, `4g`, `1.5GB` or `4096mb` as GiB. As in minikube and docker, all units are powers of 1024. */
export function memoryGiIn(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([kmgt])i?b?$/i.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * 1024 ** ('kmgt'.indexOf(unit.toLowerCase()) - 2);
}

/** As a quantity of Kubernetes: `4Gi` or `3000Mi`. */
export function memoryQuantity(memoryGi: number): string {
  const mebibytes = Math.round(memoryGi * 1024);
  return mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}

const sizes = new WeakMap<Machine, NodeSize>();

export function setNodeSize(machine: Machine, size: NodeSize): void {
  sizes.set(machine, size);
}

/** What the kubelet reports, where it differs from the usual size. */
export function chosenCapacity(machine: Machine): { readonly cpu?: string; readonly memory?: string } {
  const { nodeCpus, nodeMemoryGi } = sizes.get(machine) ?? {};
  return {
    ...(nodeCpus !== undefined && { cpu: String(nodeCpus) }),
    ...(nodeMemoryGi !== undefined && { memory: memoryQuantity(nodeMemoryGi) }),
  };
}

/**
 * What the processes on a node see and can use.
 * Simplified: that's at most the usual size. A larger node only has room for more requests.
 */
export function machineFactsOf(machine: Machine): MachineFacts {
  const { nodeCpus, nodeMemoryGi } = { ...USUAL_NODE_SIZE, ...sizes.get(machine) };
  return {
    ...DEFAULT_MACHINE,
    cpus: Math.min(nodeCpus, DEFAULT_MACHINE.cpus),
    memoryBytes: Math.min(Math.round(nodeMemoryGi * 1024) * MIB, DEFAULT_MACHINE.memoryBytes),
  };
}
