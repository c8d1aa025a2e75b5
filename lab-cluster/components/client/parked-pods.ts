// The pods that a copy of a cluster keeps as objects, but doesn't run. They stay ready, and keep their share of their
// node. Kubernetes has no such thing. What if parks the pods that have nothing to do with an edit, to save their work.
import type { Machine } from '../../base/sim/machine.ts';

const SLOT = 'parked-pods';

export interface ParkedPod {
  readonly uid: string;
  readonly node: string;
  /** What its containers were using when the copy was made. */
  readonly memoryBytes: number;
}

interface ParkedPods {
  /** Those of the whole cluster. */
  readonly uids: ReadonlySet<string>;
  /** The memory of those on this machine. */
  readonly bytes: number;
}

/** Call this before any process starts. */
export function parkPods(machines: readonly Machine[], pods: readonly ParkedPod[]): void {
  const uids = new Set(pods.map(({ uid }) => uid));
  for (const { name, kernel } of machines) {
    const bytes = pods.reduce((sum, { node, memoryBytes }) => sum + (node === name ? memoryBytes : 0), 0);
    kernel.set(SLOT, { uids, bytes } satisfies ParkedPods);
  }
}

export function isParked(machine: Machine, podUid: string): boolean {
  return parkedOn(machine)?.uids.has(podUid) === true;
}

export function parkedBytes(machine: Machine): number {
  return parkedOn(machine)?.bytes ?? 0;
}

function parkedOn({ kernel }: Machine): ParkedPods | undefined {
  return kernel.get(SLOT) as ParkedPods | undefined;
}
