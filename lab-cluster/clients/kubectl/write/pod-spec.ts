// Finds the pod spec inside an object of any kind that has one.
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isMap, valueAt } from '../values.ts';

const WITH_TEMPLATE = ['Deployment', 'DaemonSet', 'ReplicaSet', 'StatefulSet', 'Job', 'ReplicationController'];

/** Returns a part of `object`, not a copy. */
export function podSpecOf(object: Pick<KubeObject, 'kind'>): PodSpec | undefined {
  const { kind } = object;
  const holder =
    kind === 'CronJob'
      ? ['spec', 'jobTemplate', 'spec', 'template']
      : WITH_TEMPLATE.includes(kind)
        ? ['spec', 'template']
        : [];
  const spec = holder.length > 0 || kind === 'Pod' ? valueAt(object, [...holder, 'spec']) : undefined;
  return isMap(spec) && Array.isArray(spec['containers']) ? (spec as unknown as PodSpec) : undefined;
}
