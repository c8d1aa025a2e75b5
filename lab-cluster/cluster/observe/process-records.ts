// Reads the records that only a container's run can make. The runtime's other records follow from the pod's spec, so
// they needn't be saved.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { hasBuiltInProgram } from '../../components/node/images/built-in-program.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import { type ContainerRecord, containerTable } from '../../components/node/runtime/container-table.ts';
import type { StartGap } from '../../components/node/runtime/gap-types.ts';
import { locate, statusesOf } from './observe-containers.ts';

export type ProcessRecords = readonly StartGap[];

interface RecordedRun {
  readonly record: ContainerRecord;
  readonly ofProcesses: ProcessRecords;
}

const SLOT = 'restored process records';

/** Undefined if the container ran before a reload, or its pod's records have been dropped. */
export function recordedRun(kernel: Kernel, pod: Pod, containerId: string | undefined): RecordedRun | undefined {
  const found = locate(kernel, pod, containerId);
  const run = findInPod(
    kernel,
    pod.metadata.uid,
    'run',
    ({ container }) => containerId?.endsWith(`//${container.id}`) === true,
  );
  const record = found?.record ?? run?.container;
  if (record === undefined) return undefined;
  // Beside a described program, only probes and the user's commands run processes.
  if (!record.isProcess) return { record, ofProcesses: [] };
  const all = found === undefined ? run?.unsimulated : containerTable(found.machine).logs.get(record.id)?.unsimulated;
  const counts = ({ type }: StartGap): boolean => type !== 'directives' || hasBuiltInProgram(record.definition);
  return { record, ofProcesses: all?.filter(counts) ?? [] };
}

/** By the container's id. An empty list says that kubelab has really run everything. */
export function endedProcessRecords(kernel: Kernel, pod: Pod): readonly (readonly [string, ProcessRecords])[] {
  return statusesOf(pod).flatMap(({ containerID, state }) => {
    if (containerID === undefined || state?.terminated === undefined) return [];
    const run = recordedRun(kernel, pod, containerID);
    const records =
      run === undefined
        ? restoredProcessRecords(kernel, containerID)
        : [...run.record.gaps.filter(({ type }) => type === 'made-up-variable'), ...run.ofProcesses];
    return records === undefined ? [] : [[containerID, records] as const];
  });
}

export function restoreProcessRecords({ surroundings }: Kernel, records: ReadonlyMap<string, ProcessRecords>): void {
  surroundings.set(SLOT, records);
}

/** Undefined if the saved state had no records of this container. */
export function restoredProcessRecords({ surroundings }: Kernel, containerId: string): ProcessRecords | undefined {
  return (surroundings.get(SLOT) as ReadonlyMap<string, ProcessRecords> | undefined)?.get(containerId);
}
