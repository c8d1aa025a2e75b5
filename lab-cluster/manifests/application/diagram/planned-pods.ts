// What the manifest of a workload says about its pods: how many there will be, and how many its card needs room for.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Card, PodTile, WorkloadFacts } from '../../../pictures/diagram-types.ts';
import { workloadOf } from '../workload.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import { listeningOf } from '../listening.ts';
import type { Surroundings } from '../surroundings.ts';

/** A card lists at most so many pods. */
export const MAX_TILES = 60;

export function plannedFacts(
  object: KubeObject,
  { namespace, name, standsFor = [] }: Card,
  around: Surroundings,
): WorkloadFacts {
  const others = object.kind === 'Pod' ? standsFor : [];
  const podCount = replicasOf(object) + others.length;
  const pods = Array.from({ length: Math.min(podCount, MAX_TILES) }, (_, index): PodTile => {
    const key =
      object.kind === 'Pod' ? (others[index - 1] ?? `pods/${namespace}/${name}`) : `pods/${namespace}/${name}-${index}`;
    const hasKnownName = object.kind === 'Pod' || object.kind === 'StatefulSet';
    return {
      key,
      name: hasKnownName ? key.replace(/.*\//, '') : `${name}-…`,
      state: 'planned',
      isOld: false,
      note: '',
    };
  });
  const words: Readonly<Record<string, string>> = {
    DaemonSet: '1 per node',
    Pod: counted(podCount, 'pod'),
    Job: 'runs once',
    CronJob: 'on schedule',
  };
  const count = words[object.kind] ?? counted(podCount, 'replica');
  return { room: roomOf(object), pods, podCount, count, status: portText(object, around) };
}

/** Replicas plus surge. */
export function roomOf(object: KubeObject): number {
  const replicas = replicasOf(object);
  const surge = object.kind === 'Deployment' ? valueAt(object, ['spec', 'strategy', 'rollingUpdate', 'maxSurge']) : 0;
  const more =
    typeof surge === 'string' ? Math.ceil((Number.parseInt(surge, 10) * replicas) / 100) : Number(surge ?? 0);
  return Math.max(1, replicas + more);
}

/** `port 8080`, or empty. The ports of a Dockerfile count too. */
export function portText(object: KubeObject, around: Surroundings): string {
  const workload = workloadOf(object);
  const all = workload?.containers.flatMap((placed) => {
    if (placed.role !== 'main') return [];
    const listening = imageOf(placed.container, around).traits?.project && listeningOf(workload, placed, around);
    const declared = (placed.container.ports ?? []).map(({ containerPort }) => containerPort);
    return listening !== undefined && (listening.dockerfile !== undefined || declared.length === 0)
      ? listening.ports
      : declared;
  });
  const [first, ...others] = new Set(all);
  return first === undefined
    ? ''
    : others.length === 0
      ? `port ${first}`
      : `ports ${first}, ${others.length === 1 ? others[0] : '…'}`;
}

function replicasOf(object: KubeObject): number {
  const paths = [
    ['spec', 'replicas'],
    ['spec', 'parallelism'],
    ['spec', 'jobTemplate', 'spec', 'parallelism'],
  ];
  const written = paths.map((path) => valueAt(object, path)).find((value) => typeof value === 'number');
  return written ?? (Number(valueAt(object, ['status', 'desiredNumberScheduled'])) || 1);
}
