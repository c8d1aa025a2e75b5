// The condition of a machine's disk. Faults change it; programs that write or read files decide what follows from it.
import type { Machine } from './machine.ts';
import type { Micros } from './sim.ts';

export interface DiskCondition {
  /** How much longer each fsync takes than on a good disk. */
  readonly syncDelayUs: Micros;
  /** Writes fail with "no space left on device". */
  readonly isFull: boolean;
  /** At the next crash, the last write reaches the disk only in part. The program that repairs its file resets this. */
  readonly tearsAtCrash: boolean;
  /**
   * A bad sector returns flipped bits from the middle of existing files. A program notices that when it reads them
   * again.
   */
  readonly isCorrupt: boolean;
}

const GOOD_DISK: DiskCondition = { syncDelayUs: 0, isFull: false, tearsAtCrash: false, isCorrupt: false };
const SLOT = 'disk condition';

export function diskCondition({ disk }: Machine): DiskCondition {
  return (disk.get(SLOT) as DiskCondition | undefined) ?? GOOD_DISK;
}

/** The condition outlasts a reboot. */
export function setDiskCondition(machine: Machine, change: Partial<DiskCondition>): void {
  machine.disk.set(SLOT, { ...diskCondition(machine), ...change });
}
