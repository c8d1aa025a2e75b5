// Finds the remedies that depend on more than the cause: on the cluster's add-ons, or on the strategy of a workload.
import {
  classNameOf,
  controllerToInstall,
  DEFAULT_CLASS_ANNOTATION,
  type IngressController,
} from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import {
  type IngressVariant,
  type Remedy,
  type RemedyStep,
  type RemedyTarget,
  remedy,
  remedyTarget,
} from '../../base/text/remedy.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import type { WhySource } from './question.ts';
import { strategyHold } from './revisions/pod-revision.ts';

export function mistakeRemedy({ name, object }: Mistake, source: WhySource): Remedy | undefined {
  return name === 'missing-class' && object.kind === 'Ingress' ? ingressRemedy(object as Ingress, source) : undefined;
}

function ingressRemedy(ingress: Ingress, source: WhySource): Remedy | undefined {
  const wanted = classNameOf(ingress);
  const [present, ...others] = source.list('ingressclasses').map((each) => each.metadata.name);
  const setClass = (ingressClassName: string): RemedyStep => ({
    do: 'patch',
    target: remedyTarget('ingresses', ingress.metadata),
    patch: { spec: { ingressClassName } },
  });
  if (wanted === undefined && present !== undefined)
    return others.length === 0 ? remedy(`Use class ${present}`, setClass(present)) : undefined;
  const controller = controllerToInstall(ingress);
  if (controller === undefined) return undefined;
  const { name, className } = controller;
  const steps = installSteps(controller, source.ingressVariant?.(present !== undefined) ?? { provider: 'baremetal' });
  if (wanted !== undefined) return remedy(`Install ${name}`, ...steps);
  const asDefault = { metadata: { annotations: { [DEFAULT_CLASS_ANNOTATION]: 'true' } } };
  const makeDefault = { do: 'patch', target: { plural: 'ingressclasses', name: className }, patch: asDefault } as const;
  // The API server writes the default class only into a new Ingress.
  return remedy(`Install ${name}`, ...steps, ...(controller.takesUnclassed ? [] : [makeDefault, setClass(className)]));
}

function installSteps(
  controller: IngressController,
  { provider, node, address }: IngressVariant,
): readonly RemedyStep[] {
  const { name, manifestUrl, sample, minikube, deployment } = controller;
  const url = manifestUrl.replace('PROVIDER', provider === 'minikube' ? 'kind' : provider);
  const install = {
    do: 'install',
    name,
    url,
    sample,
    ...(address !== undefined && { minikube: address, addOn: minikube.addOn }),
  } as const;
  if (node === undefined) return [install];
  const patch = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': node } } } } };
  return [install, { do: 'patch', target: { plural: 'deployments', ...deployment }, patch }];
}

export function restartRemedy(workload: KubeObject): Remedy | undefined {
  const target = strategyHold(workload) === undefined ? rollingTarget(workload) : undefined;
  return target && remedy(`Restart ${target.name}`, { do: 'restart', target });
}

/** Undefined unless a change of its template replaces pods. */
export function rollingTarget(workload: KubeObject): RemedyTarget | undefined {
  const hold = strategyHold(workload);
  return hold === undefined || hold === 'partition'
    ? remedyTarget(`${workload.kind.toLowerCase()}s`, workload.metadata)
    : undefined;
}
