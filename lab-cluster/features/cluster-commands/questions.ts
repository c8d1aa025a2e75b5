// What a command asks of a cluster. Commands are generators that yield questions. So the same code runs in `kubelab`,
// which asks over HTTPS, and in the simulated shell of the user's computer.
import type { Status } from '../../api/shared/errors/status.ts';
import type { FaultAnswer, FaultRequest, FaultRow } from '../../cluster/faults/requests.ts';
import type { ComponentOutcome } from '../../cluster/faults/components.ts';
import type { MachineChange } from '../../cluster/faults/switches.ts';
import type { ChosenFlow, FlowChoice } from '../../cluster/observe/choose-flow.ts';
import type { CompleteWalk } from '../../cluster/observe/observe-request.ts';
import type { ProblemReport } from '../../cluster/observe/problem-report.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import type { TrafficOrder, TrafficOutcome, TrafficRow } from '../../cluster/traffic/traffic-types.ts';
import type { Why } from '../../explain/judge/why.ts';
import type { WorkerOutcome } from '../../cluster/wiring/worker-changes.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { Box } from '../../pictures/inside/box.ts';

/** The lab methods that the commands call. */
interface Methods {
  readonly why: { readonly params: { readonly object: string }; readonly result: Why | undefined };
  readonly problemReport: {
    readonly params: { readonly namespace?: string };
    readonly result: ProblemReport | undefined;
  };
  readonly box: { readonly params: { readonly address: BoxAddress }; readonly result: Box | undefined };
  readonly chooseFlow: { readonly params: FlowChoice; readonly result: ChosenFlow };
  readonly packet: { readonly params: PacketOrder; readonly result: CompleteWalk };
  readonly setTraffic: { readonly params: TrafficOrder; readonly result: TrafficOutcome };
  readonly runningTraffic: { readonly params: null; readonly result: readonly TrafficRow[] };
  readonly setMachine: {
    readonly params: { readonly machine: string; readonly change: MachineChange };
    readonly result: { readonly isChanged: boolean; readonly fault?: FaultRow };
  };
  readonly setFault: { readonly params: FaultRequest; readonly result: FaultAnswer };
  readonly changeControlPlane: {
    readonly params: { readonly remove?: string };
    readonly result: { readonly node: string };
  };
  readonly changeWorkers: { readonly params: { readonly remove?: string }; readonly result: WorkerOutcome };
  readonly setComponent: {
    readonly params: { readonly process: string; readonly isRunning: boolean };
    readonly result: ComponentOutcome & { readonly fault?: FaultRow };
  };
}

export type MethodCall = {
  [M in keyof Methods]: { readonly method: M; readonly params: Methods[M]['params'] };
}[keyof Methods];

/** A path is answered with a `Page`, and a method with its result. */
export type Question = { readonly path: string } | MethodCall;

/** A command ends with an error if it throws one, or if a question fails. */
export type Asking<Result> = Generator<Question, Result, unknown>;

export interface Page {
  readonly code: number;
  readonly text: string;
}

/** What a command prints, and its exit code. */
export interface Printed {
  readonly lines: readonly string[];
  readonly exitCode: 0 | 1;
  /** The caller writes this file before it prints. It replaces only an empty file or another SVG image. */
  readonly svg?: { readonly path: string; readonly text: string };
}

export function* read(path: string): Asking<Page> {
  return (yield { path }) as Page;
}

export function* call<M extends keyof Methods>(method: M, params: Methods[M]['params']): Asking<Methods[M]['result']> {
  return (yield { method, params } as MethodCall) as Methods[M]['result'];
}

export function jsonLines(value: object): readonly string[] {
  return JSON.stringify(value, undefined, 2).split('\n');
}

export function messageIn(text: string, code: number): string {
  const unknown = `the cluster answered with status ${code}`;
  try {
    return (JSON.parse(text) as Status).message || unknown;
  } catch {
    return unknown;
  }
}
