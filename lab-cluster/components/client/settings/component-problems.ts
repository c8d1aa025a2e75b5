// Keeps on a machine why a component does not start or work. The API server may be that component, so no status can say
// it.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';

export interface ComponentProblem {
  /** To follow the component's name: `does not start`. */
  readonly state:
    | 'does not start'
    | 'has no container'
    | 'refuses its usual clients'
    | 'cannot reach etcd'
    | 'cannot reach the API server'
    | 'is rejected by the API server';
  /** In the words of the program. */
  readonly problem: string;
}

const SLOT = 'component problems';

/** `sim`: the component's process. Undefined: the problem is gone. */
export function reportProblem({ machine, name }: Sim, problem: ComponentProblem | undefined): void {
  if (problem === undefined) forgetProblem(machine, name);
  else slot(machine.kernel, SLOT, () => new Map<string, ComponentProblem>()).set(name, problem);
}

/** Call this when the pod of the process has ended. */
export function forgetProblem({ kernel }: Machine, process: string): void {
  (kernel.get(SLOT) as Map<string, ComponentProblem> | undefined)?.delete(process);
}

/** By process. */
export function problemsOn({ kernel }: Machine): ReadonlyMap<string, ComponentProblem> {
  return (kernel.get(SLOT) as ReadonlyMap<string, ComponentProblem> | undefined) ?? new Map();
}
