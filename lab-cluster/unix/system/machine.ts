// What a container sees of the machine under it.

export interface MachineFacts {
  readonly cpus: number;
  readonly memoryBytes: number;
  /** As `uname -r` prints it. */
  readonly kernelRelease: string;
  readonly startedAtUs: number;
}

export const DEFAULT_MACHINE: MachineFacts = {
  cpus: 4,
  memoryBytes: 8 * 1024 ** 3,
  kernelRelease: '6.8.0-lab',
  startedAtUs: 0,
};

export const KERNEL_VERSION = '#1 SMP PREEMPT_DYNAMIC';
