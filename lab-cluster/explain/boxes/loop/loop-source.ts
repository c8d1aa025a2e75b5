// What the box of a controller or of the scheduler is read from.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { SpanRecord } from '../../../base/sim/span-ring.ts';
import type { QueueRecords } from '../../../components/client/queue-records.ts';
import type { NodeInfo } from '../../../components/scheduler/node-info.ts';
import type { PodInfo } from '../../../components/scheduler/pod-info.ts';
import type { SchedulerTable } from '../../../components/scheduler/table-types.ts';
import type { MachineSource } from '../machine-source.ts';

/** A decision of the scheduler, with the copy of the cluster that it used. */
export interface Scheduling {
  readonly pod: PodInfo;
  readonly table: SchedulerTable;
  node(name: string): NodeInfo | undefined;
}

export interface LoopSource extends MachineSource {
  readonly queues: readonly QueueRecords[];
  machineOf(process: string): string | undefined;
  /** The spans of its ring that began from its start until `toUs`. */
  spansAfter(span: SpanRecord, toUs: Micros): Iterable<SpanRecord>;
  versions(
    object: string,
    revision: number,
  ): { readonly before: KubeObject | undefined; readonly after: KubeObject | undefined };
  /** The revision of the stored object, or 0. */
  revisionOf(object: string, timeUs: Micros): number;
  scheduling(span: SpanRecord): Scheduling | undefined;
}
