// Calculates the taints for a node's conditions. Pure: it writes nothing.
// Models pkg/controller/nodelifecycle/node_lifecycle_controller.go and pkg/util/taints.
import type { KubeNode, Taint } from '../../../api/core/node/types.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import { conditionOf } from '../shared/conditions.ts';
import type { Outage } from './zone-outage.ts';

const notReady = 'node.kubernetes.io/not-ready';
const unreachable = 'node.kubernetes.io/unreachable';

/** The keys of taints that the controller adds and removes. It does not change any others. */
const pressures: Readonly<Record<string, string>> = {
  MemoryPressure: 'node.kubernetes.io/memory-pressure',
  DiskPressure: 'node.kubernetes.io/disk-pressure',
  NetworkUnavailable: 'node.kubernetes.io/network-unavailable',
  PIDPressure: 'node.kubernetes.io/pid-pressure',
};
const unschedulable = 'node.kubernetes.io/unschedulable';
const managed: Readonly<Record<string, readonly string[]>> = {
  NoSchedule: [notReady, unreachable, unschedulable, ...Object.values(pressures)],
  NoExecute: [notReady, unreachable],
};

/** The node's taints, corrected for one effect. Returns the same list if nothing changes. */
export function wantedTaints(
  node: KubeNode,
  effect: 'NoSchedule' | 'NoExecute',
  now: string,
  outage: Outage = 'none',
): readonly Taint[] {
  const present = node.spec.taints ?? [];
  const keys = effect === 'NoSchedule' ? noScheduleKeys(node) : evictingKeys(node, outage);
  const missing = new Set(keys);
  const wanted: Taint[] = [];
  for (const taint of present) {
    if (taint.effect === effect) missing.delete(taint.key);
    if (taint.effect !== effect || keys.includes(taint.key) || managed[effect]?.includes(taint.key) !== true)
      wanted.push(taint);
  }
  if (missing.size === 0 && wanted.length === present.length) return present;
  for (const key of missing) wanted.push({ key, effect, timeAdded: now });
  return wanted;
}

function readinessKeys(node: KubeNode): readonly string[] {
  const ready: Condition | undefined = conditionOf(node.status.conditions, 'Ready');
  if (ready?.status === 'False') return [notReady];
  return ready?.status === 'Unknown' ? [unreachable] : [];
}

/** If all nodes fail, no pods are evicted. If most nodes of a zone fail, no further nodes get the taint. */
function evictingKeys(node: KubeNode, outage: Outage): readonly string[] {
  if (outage === 'all') return [];
  if (outage === 'none') return readinessKeys(node);
  return readinessKeys(node).filter((key) =>
    node.spec.taints?.some((taint) => taint.key === key && taint.effect === 'NoExecute'),
  );
}

function noScheduleKeys(node: KubeNode): readonly string[] {
  const keys = [...readinessKeys(node)];
  // A node that has never been ready keeps the taint from its creation.
  if (
    conditionOf(node.status.conditions, 'Ready') === undefined &&
    (node.spec.taints ?? []).some((taint) => taint.key === notReady)
  )
    keys.push(notReady);
  for (const type in pressures)
    if (conditionOf(node.status.conditions, type)?.status === 'True') keys.push(pressures[type] as string);
  if (node.spec.unschedulable === true) keys.push(unschedulable);
  return keys;
}
