// The features that a pod needs of its kubelet, which declares its own in the status of its Node.
// Models staging/src/k8s.io/component-helpers/nodedeclaredfeatures.
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { PodSpec } from './spec/pod-spec.ts';
import { canRestartAll } from './spec/restart-rules.ts';

export function featuresNeededBy(spec: PodSpec): readonly string[] {
  return canRestartAll(spec) ? ['RestartAllContainersOnContainerExits'] : [];
}

export function featuresNeededByUpdate(next: PodSpec, previous: PodSpec): readonly string[] {
  const resizesInit = previous.initContainers?.some(
    ({ restartPolicy, resources }, index) =>
      restartPolicy !== 'Always' && !deepEqual(resources, next.initContainers?.[index]?.resources),
  );
  return [
    ...(deepEqual(next.resources, previous.resources) ? [] : ['InPlacePodLevelResourcesVerticalScaling']),
    ...(resizesInit === true ? ['InPlacePodVerticalScalingInitContainers'] : []),
  ];
}
