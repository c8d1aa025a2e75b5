// Applies a search to the pods that an object describes, or to each of their containers.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { controllerOf } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { activityOf } from '../../activity.ts';
import type { Finding } from '../../model-types.ts';
import type { Rule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { kindsWithPods, type PlacedContainer, type Workload, workloadOf } from '../../workload.ts';
import { imageVolumesOf } from './mounts.ts';

/** A mistake in the object that the rule looks at. */
export type Hazard = Omit<Finding, 'object'>;

export function forWorkloads(find: (workload: Workload, around: Surroundings) => Iterable<Hazard>): Rule<Finding> {
  return {
    kinds: kindsWithPods,
    find(object, around) {
      const workload = workloadOf(object);
      const hazards = workload === undefined ? [] : [...find(workload, around)];
      if (hazards.length === 0 || activityOf(object) !== 'idle')
        return hazards.map((hazard) => ({ ...hazard, object }));
      // Finished work and the old ReplicaSets of a Deployment need no further pod.
      if (controllerOf(object) !== undefined || object.kind === 'Pod' || valueAt(object, ['status', 'completionTime']))
        return [];
      return hazards.map((hazard) => ({
        ...hazard,
        object,
        outcome: hazard.outcome === 'fails' ? 'can-hang' : hazard.outcome,
      }));
    },
  };
}

export function forContainers(
  find: (placed: PlacedContainer, workload: Workload, around: Surroundings) => Iterable<Hazard>,
): Rule<Finding> {
  return forWorkloads((workload, around) =>
    workload.containers.flatMap((placed) => [...find(placed, workload, around)]),
  );
}

/** The image of a container or of a volume. */
interface UsedImage {
  readonly image: string;
  readonly path: Path;
  readonly policy: Container['imagePullPolicy'];
  readonly policyPath: Path;
}

export function forImages(find: (used: UsedImage, around: Surroundings) => Iterable<Hazard>): Rule<Finding> {
  return forWorkloads(function* (workload, around) {
    for (const { container, path } of workload.containers) {
      const { image = '', imagePullPolicy: policy } = container;
      yield* find({ image, path: [...path, 'image'], policy, policyPath: [...path, 'imagePullPolicy'] }, around);
    }
    for (const { source, path } of imageVolumesOf(workload)) {
      const { reference: image = '', pullPolicy: policy } = source;
      yield* find({ image, path: [...path, 'reference'], policy, policyPath: [...path, 'pullPolicy'] }, around);
    }
  });
}
