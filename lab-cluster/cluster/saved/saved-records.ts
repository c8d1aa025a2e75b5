// Saves what the processes of each ended container have recorded. Such a container doesn't run again after a reload, so
// without these records its verdict would lose its assumptions.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { endedProcessRecords, type ProcessRecords, restoreProcessRecords } from '../observe/process-records.ts';

/** The name among the saved files. */
export const PROCESS_RECORDS = 'records of ended containers';

export function saveRecords(kernel: Kernel, pods: readonly Pod[]): Readonly<Record<string, string>> {
  const records = pods.flatMap((pod) => endedProcessRecords(kernel, pod));
  return records.length === 0 ? {} : { [PROCESS_RECORDS]: JSON.stringify(Object.fromEntries(records)) };
}

/** A damaged text must not keep a cluster from opening. The judge then says that the records are lost. */
export function loadRecords(kernel: Kernel, text = '{}'): void {
  const isRecord = (value: unknown): boolean => typeof value === 'object' && value !== null && 'type' in value;
  const isEntry = (entry: [string, unknown]): entry is [string, ProcessRecords] =>
    Array.isArray(entry[1]) && entry[1].every(isRecord);
  try {
    restoreProcessRecords(kernel, new Map(Object.entries<unknown>(JSON.parse(text)).filter(isEntry)));
  } catch {
    restoreProcessRecords(kernel, new Map());
  }
}
