// Keeps on a machine which controllers its controller manager runs, so that `why` can name one that --controllers
// leaves out.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Controller } from '../../controllers/define-controller.ts';

const SLOT = 'chosen controllers';

export function announceControllers({ kernel }: Machine, chosen: readonly Controller[]): void {
  kernel.set(SLOT, chosen);
}

/** The first machine with a controller manager in a static pod, if none of these runs the controller. */
export function machineWithout(machines: readonly Machine[], controller: string): Machine | undefined {
  const managers = machines.filter(({ kernel }) => kernel.has(SLOT));
  const runs = ({ kernel }: Machine): boolean =>
    (kernel.get(SLOT) as readonly Controller[]).some(({ name }) => name === controller);
  return managers.some(runs) ? undefined : managers[0];
}
