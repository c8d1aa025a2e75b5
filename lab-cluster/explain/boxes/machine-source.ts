// What the boxes of a controller, the scheduler and a node are read from, and the little that their readers share.
import type { Catalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { RunChange, RunState } from '../../base/sim/process-history.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type { CardAction } from '../../pictures/inside/box-types.ts';
import type { ClusterPicture, FaultMark } from '../view-model/picture-types.ts';
import type { Why } from '../judge/why-types.ts';

/** Objects, states and faults are those of `atUs`. Spans and changes go on until `nowUs`. */
export interface MachineSource {
  readonly atUs: Micros;
  readonly nowUs: Micros;
  readonly catalog: Catalog;
  readonly faults: readonly FaultMark[];
  readonly isApiDown: boolean;
  span(id: SpanId): SpanRecord | undefined;
  object<T extends KubeObject>(object: string): T | undefined;
  list<T extends KubeObject>(plural: string): readonly T[];
  picture(): ClusterPicture;
  why(object: string): Why | undefined;
  stateOf(of: RunChange['of'], name: string): RunState;
  changesOf(of: RunChange['of'], name: string): readonly RunChange[];
}

export function hasEnded({ endUs }: SpanRecord, atUs: Micros): boolean {
  return endUs >= 0 && endUs <= atUs;
}

/** When the run of a process ended that was under way at `fromUs`. Infinite while it lasts. */
export function endOfRun(source: MachineSource, process: string, fromUs: Micros): Micros {
  return (
    source.changesOf('process', process).find(({ to, atUs }) => to === 'stopped' && atUs > fromUs)?.atUs ?? Infinity
  );
}

/** Ends the fault that affects a process or its machine. */
export function repairActions({ faults }: MachineSource, process: string, machine: string): readonly CardAction[] {
  const fault =
    faults.findLast(({ processes }) => processes.includes(process)) ??
    faults.findLast(
      ({ machines, fault: name }) => machines.includes(machine) && (name === 'switch-off' || name === 'unplug'),
    );
  const labels: Readonly<Record<string, string>> = {
    pause: 'Resume it',
    'switch-off': 'Switch it on',
    unplug: 'Plug it in',
  };
  return fault === undefined ? [] : [{ label: labels[fault.fault] ?? 'End the fault', repair: fault.id }];
}

/** How long before its first event a scale begins. */
export const MAX_LEAD_US = 1000;

/** A scale with a margin around a period. */
export function scaleAround(fromUs: Micros, toUs: Micros): { readonly fromUs: Micros; readonly toUs: Micros } {
  const marginUs = Math.max(MAX_LEAD_US, Math.round((toUs - fromUs) * 0.04));
  return { fromUs: Math.max(0, fromUs - MAX_LEAD_US), toUs: toUs + marginUs };
}
