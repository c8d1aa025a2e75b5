// Finds the processes and machines that faults can hit.
import { componentsOf, isNode } from './switches.ts';
import type { ProcessState } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context } from '../../base/sim/sim.ts';
import type { World } from './fault.ts';

export function processNames({ kernel }: World): readonly string[] {
  return componentsOf(kernel).map(({ name }) => name);
}

export function processNamed({ kernel }: World, name: string): ProcessState | undefined {
  return kernel.processes().find((process) => process.name === name);
}

/** `kube-scheduler` for `kube-scheduler/control-plane-2`, and `etcd` for `etcd-1`. */
export function programOf(process: string): string {
  return process.replace(/\/.*|(?<=^etcd)-\d+$/, '');
}

export function instancesOf({ kernel }: World, program: string): readonly ProcessState[] {
  return kernel.processes().filter(({ name }) => programOf(name) === program);
}

export function processesOn({ kernel }: World, machine: Machine): readonly ProcessState[] {
  return kernel.processes().filter((process) => process.machine === machine);
}

export function machineNames({ kernel }: World): readonly string[] {
  return kernel.machines.filter(isNode).map(({ name }) => name);
}

/** For a name of `machineNames`. */
export function machineNamed({ kernel }: World, name: string): Machine {
  const machine = kernel.machines.find((each) => each.name === name);
  if (machine === undefined) throw new Error(`no machine is named "${name}"`);
  return machine;
}

export function namesOf(things: readonly { readonly name: string }[]): readonly string[] {
  return things.map(({ name }) => name);
}

/** When a process that was ended has started again, or has been removed. Undefined while it is down. */
export function startedAgainUs(world: World, { name, restarts, startedUs }: ProcessState): number | undefined {
  const now = processNamed(world, name);
  if (now === undefined) return world.kernel.nowUs;
  return now.restarts === restarts && (!now.up || now.startedUs === startedUs)
    ? undefined
    : (now.startedUs ?? world.kernel.nowUs);
}

/** Ends a process and starts it again, unless the kubelet does that. */
export function crash(world: World, name: string, ctx: Context): void {
  world.switches.changeProcess('SIGKILL', name, ctx);
  if (processNamed(world, name)?.isSupervised === false) world.switches.changeProcess('restart', name, ctx);
}
