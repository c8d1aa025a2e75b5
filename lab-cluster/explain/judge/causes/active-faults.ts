// Finds the active faults that can explain the state of an object.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ActiveFault, Concern, WhySource } from '../question.ts';

const OF_KIND: Readonly<Record<string, readonly Concern[]>> = {
  Service: ['traffic', 'controllers'],
  Ingress: ['traffic'],
  PersistentVolumeClaim: ['storage', 'controllers'],
  CronJob: ['schedules', 'controllers'],
};

/** `troubled`: the objects with a problem that the answer passed, such as a Deployment and its pod. */
export function faultsOf(
  source: WhySource,
  object: KubeObject,
  troubled: readonly KubeObject[],
): readonly ActiveFault[] {
  const faults = source.activeFaults?.() ?? [];
  if (faults.length === 0) return [];
  const concerns = new Set<Concern>([
    'all',
    ...placeOf(object),
    ...troubled.flatMap((each) => [...placeOf(each), ...needsOf(source, each)]),
  ]);
  return faults.filter((fault) => fault.concerns.some((concern) => concerns.has(concern)));
}

function placeOf(object: KubeObject): readonly Concern[] {
  const ofPod = object.kind === 'Pod' ? (object as Pod).spec.nodeName : undefined;
  const node = object.kind === 'Node' ? object.metadata.name : ofPod;
  return node === undefined ? [] : [`node/${node}`, `pod/${object.metadata.uid}`];
}

function needsOf(source: WhySource, object: KubeObject): readonly Concern[] {
  if (object.kind !== 'Pod') return object.kind === 'Node' ? [] : (OF_KIND[object.kind] ?? ['controllers']);
  const { spec, status } = object as Pod;
  if (spec.nodeName === undefined) return ['scheduling'];
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  if (containers.some(({ state }) => state?.waiting?.reason?.includes('ImagePull'))) return ['pulls'];
  return source.failedRequests?.(object).some(({ request }) => request.loss !== undefined) ? ['traffic'] : [];
}
