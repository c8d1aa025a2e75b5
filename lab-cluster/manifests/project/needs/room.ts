// Adds up the nodes, CPUs and memory that the pods of an application ask for.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isQuantity, milliValue } from '../../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { grouped } from '../../application/surroundings.ts';
import { POD_PATHS } from '../../application/workload.ts';
import { itemsAt } from '../release.ts';
import type { Need } from './need-types.ts';

export interface Room {
  readonly pods: number;
  readonly nodes: number;
  readonly cpus: number;
  readonly memoryMi: number;
}

/** Simplified: each workload counts with at least one pod, and init containers count beside the others. */
export function roomFor(objects: readonly KubeObject[], needs: readonly Need[]): Room {
  const scalers = objects.filter((object) => valueAt(object, ['spec', 'scaleTargetRef']) !== undefined);
  const demands = objects.flatMap((object) => demandOf(object, scalers) ?? []);
  const total = (amount: (demand: Demand) => number): number =>
    demands.reduce((sum, each) => sum + amount(each) * each.replicas, 0);
  const labels = grouped(needs, ({ standIn }) => standIn.label?.slice(0, 1) ?? []);
  const apart = demands.flatMap(({ needsOwnNode, replicas }) => (needsOwnNode ? [replicas] : []));
  return {
    pods: total(() => 1),
    nodes: Math.max(1, ...apart, ...[...labels.values()].map(({ length }) => length)),
    cpus: Math.round(total(({ cpu }) => cpu) * 100) / 100,
    memoryMi: Math.round(total(({ memoryGi }) => memoryGi) * 1024),
  };
}

/** Undefined if the manifest describes no pods. */
function podSpecIn(object: KubeObject): unknown {
  const path = POD_PATHS.get(object.kind);
  return path && valueAt(object, [...path, 'spec']);
}

export interface Demand {
  readonly replicas: number;
  readonly isScaled: boolean;
  readonly cpu: number;
  readonly memoryGi: number;
  readonly needsOwnNode: boolean;
  readonly isOnEachNode: boolean;
}

export function demandOf(object: KubeObject, others: readonly KubeObject[]): Demand | undefined {
  const spec = podSpecIn(object);
  if (spec === undefined) return undefined;
  const containers = [...itemsAt(spec, ['containers']), ...itemsAt(spec, ['initContainers'])];
  const amount = (resource: string): number =>
    [spec, ...containers].reduce<number>((sum, owner) => {
      const value =
        valueAt(owner, ['resources', 'requests', resource]) ?? valueAt(owner, ['resources', 'limits', resource]);
      return (
        sum +
        ((typeof value === 'string' || typeof value === 'number') && isQuantity(value)
          ? Math.max(0, milliValue(String(value)) / 1000)
          : 0)
      );
    }, 0);
  const scaler = others.find((other) => valueAt(other, ['spec', 'scaleTargetRef', 'name']) === object.metadata.name);
  const counts = [
    valueAt(object, ['spec', 'replicas']),
    valueAt(object, ['spec', 'parallelism']),
    valueAt(scaler, ['spec', 'minReplicas']),
  ];
  const replicas = Math.max(1, ...counts.map((count) => Number(count) || 0));
  const needsOwnNode =
    valueAt(spec, ['hostNetwork']) === true ||
    itemsAt(spec, ['affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution']).length > 0 ||
    containers.some((container) =>
      itemsAt(container, ['ports']).some((port) => valueAt(port, ['hostPort']) !== undefined),
    );
  return {
    replicas,
    isScaled: scaler !== undefined,
    cpu: amount('cpu'),
    memoryGi: amount('memory') / 2 ** 30,
    needsOwnNode,
    isOnEachNode: object.kind === 'DaemonSet',
  };
}
