// Saves what the processes of each ended container have recorded. Such a container doesn't run again after a reload, so
// without these records its verdict would lose its assumptions.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { SourceRead } from '../../components/node/pod-records.ts';
import { endedProcessRecords, type ProcessRecords, restoreProcessRecords } from '../observe/process-records.ts';
import { restoreStandIns, standInsReadBy } from '../observe/read-stand-ins.ts';

/** The names among the saved files. */
export const PROCESS_RECORDS = 'records of ended containers';
export const STAND_INS_READ = 'stand-ins of ended pods';

export function saveRecords(kernel: Kernel, pods: readonly Pod[]): Readonly<Record<string, string>> {
  const standIns = pods
    .filter(({ status }) => status.phase === 'Succeeded' || status.phase === 'Failed')
    .map((pod) => [pod.metadata.uid, standInsReadBy(kernel, pod, kernel.nowUs)] as const)
    .filter(([, read]) => read.length > 0);
  return {
    ...fileOf(
      PROCESS_RECORDS,
      pods.flatMap((pod) => endedProcessRecords(kernel, pod)),
    ),
    ...fileOf(STAND_INS_READ, standIns),
  };
}

/**
 * A record can hold words of a container's files, which no screen shows because they may be secret. So the state in
 * a link keeps only the containers that have none. For the others, the judge says that the records are lost.
 */
export function withoutRecordedTexts(files: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const { [PROCESS_RECORDS]: text, ...others } = files;
  const empty = [...listsIn<ProcessRecords>(text, 'type')].filter(([, records]) => records.length === 0);
  return { ...others, ...fileOf(PROCESS_RECORDS, empty) };
}

export function loadRecords(kernel: Kernel, files: Readonly<Record<string, string>>): void {
  restoreProcessRecords(kernel, listsIn<ProcessRecords>(files[PROCESS_RECORDS], 'type'));
  restoreStandIns(kernel, listsIn<readonly SourceRead[]>(files[STAND_INS_READ], 'name'));
}

function fileOf(name: string, entries: readonly (readonly [string, unknown])[]): Readonly<Record<string, string>> {
  return entries.length === 0 ? {} : { [name]: JSON.stringify(Object.fromEntries(entries)) };
}

/** A damaged text must not keep a cluster from opening. The judge then says that the records are lost. */
function listsIn<List>(text: string | undefined, field: string): ReadonlyMap<string, List> {
  const isRecord = (value: unknown): boolean => typeof value === 'object' && value !== null && field in value;
  const isEntry = (entry: [string, unknown]): entry is [string, List] =>
    Array.isArray(entry[1]) && entry[1].every(isRecord);
  try {
    return new Map(Object.entries<unknown>(JSON.parse(text ?? '{}')).filter(isEntry));
  } catch {
    return new Map();
  }
}
