// Stops and starts components and machines by the names that users type, and explains a wrong name.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { FaultInput } from './board.ts';
import type { ClusterParts } from '../cluster-types.ts';
import { componentsOf } from './switches.ts';
import type { Machines } from '../wiring/machines.ts';
import { systemdOf } from '../../components/node/systemd/manager.ts';

export interface ComponentOutcome {
  /** False if the process was in the wanted state already. */
  readonly isChanged: boolean;
  /** The kubelet restarts it. */
  readonly isSupervised: boolean;
}

const MAX_LISTED = 12;

/** Throws an error if the process does not exist, or cannot be started. */
export function setComponent(
  { kernel }: ClusterParts,
  { process, isRunning }: { readonly process: string; readonly isRunning: boolean },
  apply: (fault: FaultInput) => boolean,
): ComponentOutcome {
  const components = componentsOf(kernel);
  const found = components.find(({ name }) => name === process);
  if (found === undefined) {
    const names = components.map(({ name }) => name);
    throw new Error(`no component is named "${process}". ${suggestion(process, names)}`);
  }
  const { up, isSupervised, machine } = found;
  if (isRunning && !kernel.isOn(machine))
    throw new Error(`${process} cannot start, because ${machine.name} is switched off`);
  if (isRunning && !up && isSupervised)
    throw new Error(`${process} is in a container, which the kubelet restarts after a while`);
  const refusal = isRunning && !up ? systemdOf(machine)?.refusalOfProcess(process) : undefined;
  if (refusal !== undefined) throw new Error(`${process} cannot start: ${refusal}`);
  return { isChanged: up !== isRunning && apply({ type: isRunning ? 'restart' : 'kill', process }), isSupervised };
}

/** The names of the workers, and of the machines of the control plane, of etcd and of their load balancer. */
export function changeableMachines({ controlPlanes, etcd, loadBalancer, workers }: Machines): readonly string[] {
  return [...new Set([...controlPlanes, ...workers, ...etcd, loadBalancer])].flatMap((machine) => machine?.name ?? []);
}

export function checkMachineName({ machines }: ClusterParts, machine: string): void {
  if (!changeableMachines(machines).includes(machine)) throw new Error(`no machine is named "${machine}"`);
}

function suggestion(process: string, names: readonly string[]): string {
  const instances = names.filter((name) => /^kube-(?!proxy)/.test(name) && name.startsWith(`${process}/`));
  if (instances.length > 1) return `Name one of its instances: ${instances.join(', ')}`;
  const near =
    names.find((name) => name.startsWith(`${process}/`) || name === `kube-${process}`) ?? nearestName(process, names);
  if (near !== undefined) return `Did you mean ${near}?`;
  return `The cluster has ${names.slice(0, MAX_LISTED).join(', ')}${names.length > MAX_LISTED ? ' and more' : ''}`;
}
