// Checks that a DaemonSet has one pod on a node, and that the name of a StatefulSet's pod is free only after its
// containers stopped.
import type { DaemonSet } from '../../api/apps/daemon-set/types.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { type CheckerFactory, objectsOf, type World } from './checker.ts';

export const workloadPods: CheckerFactory = () => ({
  name: 'a node runs one pod of a DaemonSet, and each pod of a StatefulSet runs once',
  onChange({ plural, object, next, previous }, world) {
    if (plural !== 'pods') return [];
    const owner = controllerOf((next ?? previous) as Pod);
    if (next === undefined && owner?.kind === 'StatefulSet')
      return running(previous as Pod).map((name) => `${object}: deleted while ${name} runs`);
    // Only a new pod or its binding can add one to a node.
    if (
      owner?.kind !== 'DaemonSet' ||
      next === undefined ||
      nodeOf(next as Pod) === nodeOf(previous as Pod | undefined)
    )
      return [];
    return tooMany(next as Pod, owner.uid, world);
  },
});

function running({ status }: Pod): readonly string[] {
  return (status.containerStatuses ?? []).filter(({ state }) => state?.running !== undefined).map(({ name }) => name);
}

function nodeOf(pod: Pod | undefined): string {
  return pod?.spec.nodeName ?? '';
}

function tooMany(added: Pod, owner: string, world: World): readonly string[] {
  const set = objectsOf<DaemonSet>(world, 'daemonsets').find(({ metadata }) => metadata.uid === owner);
  const surge = set?.spec.updateStrategy?.rollingUpdate?.maxSurge ?? 0;
  const there = objectsOf<Pod>(world, 'pods').filter(
    (pod) =>
      controllerOf(pod)?.uid === owner &&
      nodeOf(pod) === nodeOf(added) &&
      !isPodTerminal(pod) &&
      pod.metadata.deletionTimestamp === undefined,
  );
  if (there.length <= (surge === 0 ? 1 : 2)) return [];
  return [`${nodeOf(added)} runs ${there.map(({ metadata }) => metadata.name).join(' and ')}`];
}
