// Gives pods the worst nodes that their manifests allow. On a real cluster, full nodes and earlier drains do that.
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { zoneOfMachine } from '../../../components/cloud/zones.ts';
import { hasDisk } from './data-folders.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import { isUnschedulable, wantedPods } from './workloads.ts';

export type Domain = 'node' | 'zone';

export const ZONE_KEY = 'topology.kubernetes.io/zone';

/** The nodes that fail together. */
export function nodeGroups({ nodes }: RehearsalRun, domain: Domain): readonly (readonly string[])[] {
  if (domain === 'node') return nodes.map((node) => [node]);
  return [...new Set(nodes.map(zoneOfMachine))].map((zone) => nodes.filter((node) => zoneOfMachine(node) === zone));
}

/**
 * Replaces the pods while only one node or zone has room. A pod whose rules forbid that waits, and then goes elsewhere.
 */
export function gather(run: RehearsalRun, domain: Domain): void {
  if (!run.variation.hasWorstPlacement) return;
  const several = run.workloads.filter((workload) => wantedPods(workload) > 1 && workload.object.kind !== 'DaemonSet');
  const movable = several.filter((workload) => !hasDisk(run, workload) && !prefersSpreading(workload, domain));
  if (movable.length < several.length)
    run.assumptions.add('The scheduler has room to spread pods that prefer it, and pods with disks of their own.');
  const others = nodeGroups(run, domain).slice(1).flat();
  // A pod that is in place stays. While it ends, it could keep its own replacement away.
  const pods = movable
    .flatMap((workload) => run.podsOf(workload))
    .filter(({ spec }) => others.includes(spec.nodeName ?? ''));
  if (pods.length === 0) return;
  run.disturbance = 'deletion';
  onOtherNodes(run, others, () => {
    for (const pod of pods) run.delete(pod);
  });
}

/** The pods that `act` causes avoid the nodes if they can. Ends when the workloads have settled. */
export function onOtherNodes(run: RehearsalRun, nodes: readonly (string | undefined)[], act: () => void): void {
  run.cordon(nodes);
  act();
  const isPlaced = (workload: Workload): boolean =>
    run.isComplete(workload) || run.podsOf(workload).some(isUnschedulable);
  if (nodes.length > 0) run.waitUntil(() => run.workloads.every(isPlaced));
  run.uncordon();
  run.settle();
}

/** The nodes that a new pod must avoid in order to miss its disk. */
export function nodesWithDisks(run: RehearsalRun): readonly (string | undefined)[] {
  const sharing = run.workloads.filter((workload) => workload.object.kind === 'Deployment' && hasDisk(run, workload));
  return run.variation.hasWorstPlacement
    ? sharing.flatMap((workload) => run.podsOf(workload).map(({ spec }) => spec.nodeName))
    : [];
}

function prefersSpreading(workload: Workload, domain: Domain): boolean {
  const { spec, labels } = workload;
  // With Honor, the cordons would switch off a rule that holds on full nodes.
  const constraints = (spec.topologySpreadConstraints ?? []).filter(
    (each) =>
      each.whenUnsatisfiable === 'ScheduleAnyway' ||
      (each.nodeTaintsPolicy === 'Honor' && each.maxSkew < wantedPods(workload)),
  );
  const terms = (spec.affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
    ({ podAffinityTerm }) => podAffinityTerm,
  );
  return [...constraints, ...terms].some(
    ({ topologyKey, labelSelector }) =>
      matchesSelector(labelSelector, labels) && (domain === 'node' || topologyKey === ZONE_KEY),
  );
}
