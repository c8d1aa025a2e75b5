// What kubeadm needs to know of the simulation around its machine. `cluster/wiring/machine-roles.ts` provides it.
import { invariant } from '../../../base/sim/invariant.ts';
import type { Machine } from '../../../base/sim/machine.ts';

export interface Surroundings {
  /** Lets the machine run the control plane, or no longer, as its files say. */
  updateRole(): void;
  /** The other machines whose files are those of a control plane. */
  otherControlPlanes(): readonly Machine[];
  /** Why this machine cannot become the first or a further control plane. */
  whyNoControlPlane(which: 'first' | 'further'): string | undefined;
  readonly cpus: number;
  readonly memoryBytes: number;
  /** The name of this machine's member of etcd. */
  readonly member: string;
  /** Where the members of other machines listen. */
  otherMembers(): readonly string[];
}

const SLOT = 'kubeadmSurroundings';

export function setSurroundings({ disk }: Machine, surroundings: Surroundings): void {
  disk.set(SLOT, surroundings);
}

export function surroundingsOf({ disk, name }: Machine): Surroundings {
  const surroundings = disk.get(SLOT) as Surroundings | undefined;
  invariant(surroundings !== undefined, () => `${name} is no node`);
  return surroundings;
}
