// The part of a storage driver that runs on each node. The kubelet calls it.
import type { Machine } from '../../base/sim/machine.ts';

/** A disk that is attached to the machine. */
export interface AttachedDisk {
  readonly sizeBytes: number;
  /** What machines have written on it, like `Machine.disk`. */
  readonly contents: Map<string, unknown>;
}

export interface NodeDriver {
  readonly name: string;
  /** How many volumes can be attached to the node. */
  readonly maxVolumes: number;
  /** The labels of nodes that say which volumes they can reach. */
  readonly topologyKeys: readonly string[];
  find(machine: Machine, volumeHandle: string): AttachedDisk | undefined;
}
