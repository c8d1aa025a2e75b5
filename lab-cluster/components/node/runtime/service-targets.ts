// Lets the placeholder of an unknown program listen where its Services send, if nothing says where the real program
// listens.
// Simplified: a real program knows nothing of Services. Here the kubelet leaves their ports in the machine's kernel.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { type ContainerRecord, isListening } from './container-table.ts';

/** The numbered TCP ports to which Services send the requests for a pod. */
type TargetsOfPod = (podUid: string) => readonly number[];

const SLOT = 'service targets';

export function setServiceTargets({ kernel }: Machine, targetsOf: TargetsOfPod): void {
  kernel.set(SLOT, targetsOf);
}

/** The ports of a placeholder beyond those of its program. */
export function portsForServices(
  { kernel }: Machine,
  { podUid, program }: Pick<ContainerRecord, 'podUid' | 'program'>,
): readonly number[] {
  const { followsServices, ports } = program;
  if (followsServices !== true || ports.length === 0) return [];
  const targets = (kernel.get(SLOT) as TargetsOfPod | undefined)?.(podUid) ?? [];
  return targets.filter((port) => !ports.includes(port));
}

/**
 * The placeholder's own port whose server also takes the connections to `port`. Undefined if it does not take them now.
 */
export function portServing(
  machine: Machine,
  container: ContainerRecord,
  port: number,
  nowUs: Micros,
): number | undefined {
  if (!portsForServices(machine, container).includes(port)) return undefined;
  return container.program.ports.find((own) => isListening(container, own, nowUs));
}

/** Whether the container accepts connections at this port of the pod's address: at one of its own, or for a Service. */
export function acceptsAt(machine: Machine, container: ContainerRecord, port: number, nowUs: Micros): boolean {
  return isListening(container, port, nowUs) || portServing(machine, container, port, nowUs) !== undefined;
}
