// The old and new values of the fields that Apply would change, and the pods that a lower replica count would remove.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Now } from '../../base/sim/sim.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { podsToDelete } from '../../components/controllers/shared/pod-deletion-order.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';
import type { Scaling } from '../../pictures/draft/draft-types.ts';
import type { ChangedValue } from './forecast-types.ts';
import type { Neighbours } from './neighbours.ts';

const MAX_VALUE_CHARACTERS = 60;
/** Variables, commands, data and annotations can hold passwords. */
const MAY_BE_SECRET = /^(?:env|data|stringData|binaryData|args|command|annotations|httpHeaders)$/;

/** One entry for each of `fields`, which are paths in the manifest. */
export function changedValues(
  fields: readonly FieldPath[],
  manifest: unknown,
  { before, after }: Readonly<Record<'before' | 'after', KubeObject>>,
): readonly ChangedValue[] {
  return fields.map((path) => {
    if (after.kind === 'Secret' || path.some((step) => MAY_BE_SECRET.test(String(step)))) return {};
    // A list may have another order in the cluster, and then the same path leads to another item.
    const isSameItem = path.every(
      (step, depth) =>
        typeof step !== 'number' ||
        valueAt(before, [...path.slice(0, depth + 1), 'name']) ===
          valueAt(manifest, [...path.slice(0, depth + 1), 'name']),
    );
    const [from, to] = [isSameItem ? shortText(valueAt(before, path)) : undefined, shortText(valueAt(manifest, path))];
    return { ...(from !== undefined && from !== to && { from }), ...(to !== undefined && { to }) };
  });
}

function shortText(value: unknown): string | undefined {
  const text = ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';
  return text === '' || text.length > MAX_VALUE_CHARACTERS || text.includes('\n') ? undefined : text;
}

/** Undefined unless the replicas of a built-in workload change. */
export function scalingOf(before: KubeObject, after: KubeObject, around: Neighbours, now: Now): Scaling | undefined {
  const [from, to] = [before, after].map((version) => valueAt(version, ['spec', 'replicas']));
  const isBuiltIn = after.apiVersion === 'apps/v1' || after.kind === 'ReplicationController';
  if (!isBuiltIn || typeof from !== 'number' || typeof to !== 'number' || from === to) return undefined;
  const removed = to < from ? surplusPods(after, to, around, now) : [];
  return { from, to, removed: removed.map(({ metadata }) => metadata.name) };
}

/** Simplified: during a rollout, a Deployment shares the loss among its ReplicaSets. This ranks all pods together. */
function surplusPods(workload: KubeObject, replicas: number, around: Neighbours, now: Now): readonly Pod[] {
  const owners = workload.kind === 'Deployment' ? around.ownedBy(workload, 'replicasets') : [workload];
  const pods = owners.flatMap((owner) => around.podsOf(owner));
  if (workload.kind !== 'StatefulSet') return podsToDelete(pods, pods, Math.max(0, pods.length - replicas), now);
  const end = Number(valueAt(workload, ['spec', 'ordinals', 'start']) ?? 0) + replicas;
  return pods.filter(({ metadata }) => Number(/\d+$/.exec(metadata.name)?.[0]) >= end);
}
