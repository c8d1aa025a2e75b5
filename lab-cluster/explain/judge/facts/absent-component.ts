// Why is a kubelet or a component of the control plane down? A user has killed it, or has broken its files or its
// machine.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Advised, Diagnosed } from '../diagnosis.ts';
import { defineQuestion, type WhySource } from '../question.ts';
import { absenceCauses, componentCauses, kubeletCauses } from '../wording/absent-component.ts';

/** Undefined if the controller manager runs all of these controllers, named as in --controllers. */
export function absentController(source: WhySource, ...controllers: readonly string[]): Absence | undefined {
  const manager = absentComponent(source, 'kube-controller-manager');
  if (manager !== undefined) return manager;
  for (const name of controllers) {
    const node = source.nodeWithout?.(name);
    if (node === undefined) continue;
    return absenceCauses.controllerLeftOut({ name, node });
  }
  return undefined;
}

/** Undefined if the component runs. */
export function absentComponent(
  source: WhySource,
  name: 'kube-scheduler' | 'kube-controller-manager',
): Absence | undefined {
  const trouble = source.componentTroubles?.().find(({ component }) => component === name);
  const instances = source
    .list<Pod>('pods', 'kube-system')
    .filter(({ metadata }) => metadata.labels?.['component'] === name);
  if (trouble !== undefined && (instances.length < 2 || source.isStopped(name)))
    return absenceCauses.troubled({ name, trouble });
  const mirrors = source
    .list<Pod>('pods', 'kube-system')
    .filter(({ metadata }) => metadata.labels?.['tier'] === 'control-plane');
  const [other] = mirrors;
  if (other !== undefined && !mirrors.some(({ metadata }) => metadata.labels?.['component'] === name))
    return absenceCauses.noStaticPod({ name, nodeName: other.spec.nodeName });
  return source.isStopped(name) ? absenceCauses.stopped({ name }) : undefined;
}

export const componentTrouble = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'component-down',
  answer({ metadata, spec }, source) {
    if (metadata.namespace !== 'kube-system' || metadata.labels?.['tier'] !== 'control-plane') return undefined;
    const trouble = source
      .componentTroubles?.()
      .find(({ component, node }) => metadata.name === `${component}-${node}` && node === spec.nodeName);
    return trouble && componentCauses.troubled({ trouble });
  },
});

/** Its repair brings the component back. */
export type Absence = Diagnosed<Advised>;

/** Undefined if the kubelet reports. */
export function absentKubelet(source: WhySource, name: string): Absence | undefined {
  const machine = source.lostMachine(name);
  if (machine !== undefined)
    return machine === 'off' ? kubeletCauses.machineOff({ name }) : kubeletCauses.machineUnplugged({ name });
  const error = source.startError(`kubelet/${name}`);
  if (error !== undefined) return kubeletCauses.startFails({ name, error });
  if (source.isStopped(`kubelet/${name}`)) return kubeletCauses.stopped({ name });
  const trouble = source.kubeletTrouble?.(name);
  if (trouble !== undefined) return kubeletCauses.cannotUseApi({ name, trouble });
  const node = source.list<KubeNode>('nodes').find(({ metadata }) => metadata.name === name);
  if (node === undefined) return kubeletCauses.nodeGone({ name });
  const ready = node.status.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'Unknown' ? kubeletCauses.silent({ name }) : undefined;
}
