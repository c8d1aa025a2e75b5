// Finds on the machines why a static pod of the control plane is down or useless. Its status cannot say that while the
// API server is down.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { problemsOn } from '../../components/client/settings/component-problems.ts';
import { duplicatesOf } from '../../components/node/kubelet/duplicate-manifests.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import { startErrorOf } from '../../explain/judge/facts/pods/container-end.ts';
import type { ComponentTrouble } from '../../explain/judge/question.ts';

const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** A kubelet has started all its static pods this long after the first one. */
const SETTLED_US = 30_000_000;

/** `systemPods`: those of kube-system. It knows only the present. */
export function componentTroubles(kernel: Kernel, systemPods: readonly Pod[]): readonly ComponentTrouble[] {
  const mirrors = systemPods.filter(({ metadata }) => metadata.labels?.['tier'] === 'control-plane');
  return kernel.machines.flatMap((machine) => {
    const reported = [...problemsOn(machine)];
    const own = mirrors.filter(({ spec }) => spec.nodeName === machine.name);
    if (reported.length + own.length === 0 || !kernel.isOn(machine)) return [];
    return COMPONENTS.flatMap((component) => {
      const found =
        reported.find(([process]) => process.startsWith(component))?.[1] ??
        (own.some(({ metadata }) => metadata.labels?.['component'] === component)
          ? containerProblem(kernel, machine, component)
          : undefined);
      if (found === undefined) return [];
      const duplicates = duplicatesOf(machine, `kube-system/${component}-${machine.name}`);
      return [{ ...found, component, node: machine.name, ...(duplicates && { duplicates }) }];
    });
  });
}

function containerProblem(
  kernel: Kernel,
  machine: Machine,
  component: string,
): Pick<ComponentTrouble, 'state' | 'problem'> | undefined {
  const { containers, sandboxes } = containerTable(machine);
  const all = [...containers.values()];
  const sandbox = [...sandboxes.values()].findLast(({ config }) => config.podName === `${component}-${machine.name}`);
  const last = all.findLast(({ sandboxId }) => sandboxId === sandbox?.id);
  if (last?.reason === 'StartError') return { state: 'does not start', problem: startErrorOf(last.message) };
  const isSettled = all.some(
    ({ state, startedAtUs }) => state === 'running' && kernel.nowUs > startedAtUs + SETTLED_US,
  );
  if (last !== undefined || !isSettled) return undefined;
  const problem =
    sandbox === undefined
      ? 'its manifest is missing or invalid, or one of its volumes cannot be mounted'
      : 'the kubelet cannot pull its image or create its container';
  return { state: 'has no container', problem };
}
