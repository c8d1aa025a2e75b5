// Runs the components that are in containers as processes of the simulation, so that views show them and users can kill
// them.
import { forgetProblem } from '../../components/client/settings/component-problems.ts';
import type { ComponentName } from '../../components/node/images/image-definition.ts';
import type {
  ComponentContainer,
  ComponentHost,
  ComponentProcess,
} from '../../components/node/runtime/component-types.ts';
import type { CriSandbox } from '../../components/node/runtime/cri.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { runPodKubectl } from './pod-kubectl.ts';

export interface ContainerProgram {
  /**
   * Only one process has the name at a time: `kube-proxy/node-1`, `coredns/coredns-66bc5c9577-4kx2p`. Undefined: the
   * component has no task in this container.
   */
  readonly processName: (sandbox: CriSandbox, machine: Machine) => string | undefined;
  /** Several processes may want the same name. Later ones get a number behind it. */
  readonly isNumbered?: boolean;
  /** Called when the process begins, before its program has started. */
  readonly begin?: (() => void) | undefined;
  readonly run: (sim: Sim, container: ComponentContainer) => void;
}

/** A machine runs the images of other components as ordinary containers. */
export type ContainerPrograms = Readonly<Partial<Record<ComponentName, ContainerProgram>>>;

const KILLED = 137;
const noProcess: ComponentProcess = { end: () => {}, forget: () => {} };

export function componentHost(
  kernel: Kernel,
  machine: Machine,
  programOf: (component: ComponentName) => ContainerProgram | undefined,
): ComponentHost {
  return {
    runKubectl: runPodKubectl,
    isNeeded: (component, sandbox) => programOf(component)?.processName(sandbox, machine) !== undefined,
    start(component, container) {
      const program = programOf(component);
      const wanted = program?.processName(container.sandbox, machine);
      if (program === undefined || wanted === undefined) {
        if (component === 'kube-scheduler' || component === 'kube-controller-manager' || component === 'kube-apiserver')
          container.reportLimit(`a further ${component} is not simulated, so this container does nothing`);
        return noProcess;
      }
      let name = wanted;
      for (let number = 2; program.isNumbered === true && kernel.isRunning(name); number++)
        name = `${wanted}.${number}`;
      if (kernel.isRunning(name)) return undefined;
      const { cause, startMs, ended } = container;
      kernel.start(
        machine,
        {
          name,
          run: (sim) => {
            program.begin?.();
            sim.clock.after(startMs * 1000, cause.background, () => program.run(sim, container));
          },
          onEnd: (by) => ended(by, KILLED),
        },
        cause,
      );
      return {
        end: (by) => void kernel.kill(name, by),
        forget() {
          forgetProblem(machine, name);
          kernel.forget(name);
        },
      };
    },
  };
}
