// Tells how many pods a workload has, and how it replaces them.
import { rolloutBounds } from '../../../../api/apps/deployment/rollout-bounds.ts';
import type { Deployment } from '../../../../api/apps/deployment/types.ts';
import type { HorizontalPodAutoscaler } from '../../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { controllerOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { harmful } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Repair } from '../../model-types.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import type { Hazard } from './pod-rule.ts';

const causes = defineWording({
  rejected: ({ object }: { object: KubeObject }) => ({ state: object.kind === 'Pod' ? 'is rejected' : 'gets no pods' }),
  cannotReplacePods: () => ({ state: 'cannot replace its pods' }),
});

/** The least number of pods that the object keeps. Undefined if it depends on the nodes or on the work. */
export function replicasOf(object: KubeObject, around: Surroundings): number | undefined {
  if (object.kind === 'Pod') return 1;
  const replicas = valueAt(object, ['spec', 'replicas']);
  if (typeof replicas !== 'number') return undefined;
  return replicas === 0
    ? 0
    : Math.max(replicas, ...autoscalersOf(object, around).map(({ spec }) => spec.minReplicas ?? 1));
}

export function autoscalersOf(
  { kind, metadata }: KubeObject,
  around: Surroundings,
): readonly HorizontalPodAutoscaler[] {
  const spaces = metadata.namespace === undefined ? ['*'] : [metadata.namespace, ''];
  return spaces.flatMap((space) => around.index(autoscalersByTarget).get(`${space}/${kind}/${metadata.name}`) ?? []);
}

function autoscalersByTarget(around: Surroundings): ReadonlyMap<string, readonly HorizontalPodAutoscaler[]> {
  return grouped(
    around.ofKind<HorizontalPodAutoscaler>('HorizontalPodAutoscaler'),
    ({ metadata, spec: { scaleTargetRef } }) =>
      ['*', metadata.namespace ?? ''].map((space) => `${space}/${scaleTargetRef.kind}/${scaleTargetRef.name}`),
  );
}

/** The object is a Deployment that stops an old pod only after a new one is ready. */
export function needsExtraPod(object: KubeObject, around: Surroundings): boolean {
  if (object.kind !== 'Deployment') return false;
  const { strategy } = (object as Deployment).spec;
  const replicas = replicasOf(object, around) ?? 0;
  return replicas > 0 && strategy?.type !== 'Recreate' && rolloutBounds(strategy, replicas).unavailable === 0;
}

/** The repair for a Deployment that has no room for its extra pod. */
export function stopFirst(deployment: KubeObject): Repair {
  const isAlone = (valueAt(deployment, ['spec', 'replicas']) ?? 1) === 1;
  return {
    ...harmful(isAlone ? 'downtime' : 'none', 'Set strategy.rollingUpdate.maxUnavailable to 1'),
    edits: [{ op: 'set', path: ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable'], value: 1 }],
  };
}

/** The repair for a Deployment whose old and new pod cannot run together. */
export const RECREATE: Repair = {
  ...harmful('downtime', 'Set strategy.type: Recreate'),
  edits: [
    { op: 'remove', path: ['spec', 'strategy', 'rollingUpdate'] },
    { op: 'set', path: ['spec', 'strategy', 'type'], value: 'Recreate' },
  ],
};

/** The user wrote the object. Its ReplicaSets, Jobs and pods would only repeat what is true for it. */
export function isTopLevel(object: KubeObject): boolean {
  return controllerOf(object) === undefined;
}

/** What follows if the API server rejects the object's pods. Undefined if it needs no further pod. */
export function rejectionOf(object: KubeObject): Pick<Hazard, 'outcome' | 'state'> | undefined {
  const isStored = object.metadata.resourceVersion !== undefined;
  const number = (...path: readonly string[]): number => Number(valueAt(object, path) ?? 0);
  const rejected = { outcome: 'fails', ...causes.rejected({ object }) } as const;
  if (!isStored) return rejected;
  if (object.kind === 'Pod') return undefined;
  if (object.kind === 'Job')
    return number('status', 'active') + number('status', 'succeeded') + number('status', 'failed') > 0
      ? undefined
      : rejected;
  if (object.kind === 'CronJob') return rejected;
  const wanted = number('spec', 'replicas') + number('status', 'desiredNumberScheduled');
  const present =
    number('status', object.kind === 'Deployment' ? 'updatedReplicas' : 'replicas') +
    number('status', 'currentNumberScheduled');
  return present < wanted ? rejected : { outcome: 'can-hang', ...causes.cannotReplacePods() };
}
