// Finds out which pods would accept a connection now. These packets are computed, and leave no trace.
import type { Endpoints } from '../../../../api/core/endpoints/kind.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { keyOf } from '../../../../api/shared/object/object.ts';
import { createRng } from '../../../../base/sim/rng.ts';
import { planOrder } from '../../../../cluster/observe/outside-ports.ts';
import { clusterNetwork } from '../../../../cluster/wiring/cluster-network.ts';
import type { PacketOrder } from '../../../../components/network/packet-walk-types.ts';
import { routePacket } from '../../../../components/network/walk.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import { containerOf, type MilestoneRun } from './milestone-run.ts';

/** How long the rules of nodes, and proxies, may take to follow a change of the pods. */
export const FOLLOW_SECONDS = 3;

export function wouldConnect({ cluster: { parts } }: MilestoneRun, order: PacketOrder): boolean {
  const planned = planOrder(parts, order);
  return (
    planned.ok &&
    routePacket(clusterNetwork(parts), planned.request, createRng(1, 'milestone')).walk.outcome === 'answered'
  );
}

/** No NetworkPolicy stops a pod's own node. */
export function fromOwnNode(pod: Pod, port: number): PacketOrder {
  return { toPod: keyOf(pod), fromNode: pod.spec.nodeName ?? '', port };
}

export function listens(run: MilestoneRun, pod: Pod, port: number): boolean {
  return wouldConnect(run, fromOwnNode(pod, port));
}

export function allListen(run: MilestoneRun, workload: Workload): boolean {
  const tiers = run.plan.tiers.filter((tier) => containerOf(workload, tier));
  return tiers.every(({ port }) => run.stayingPods([workload]).every((pod) => listens(run, pod, port)));
}

/** Without a readiness probe, a pod is ready before its program listens. */
export function waitUntilServing(run: MilestoneRun): void {
  const isListening = (): boolean => run.workloads.every((workload) => allListen(run, workload));
  run.settle();
  if (!isListening()) run.waitUntil(isListening);
  run.wait(FOLLOW_SECONDS - 1);
  run.settle();
}

/** A Service that also selects the pods of another tier loses only some requests. */
export function hasClosedEndpoint(run: MilestoneRun): boolean {
  const lists = run.store.listAt<Endpoints>('endpoints').filter((each) => run.applied.has(`services/${keyOf(each)}`));
  return lists
    .flatMap(({ subsets = [] }) => subsets)
    .some(({ addresses = [], ports = [] }) =>
      addresses.some(({ targetRef }) => {
        const pod = run.store.objectAt(`pods/${targetRef?.namespace}/${targetRef?.name}`) as Pod | undefined;
        return pod !== undefined && ports.some(({ port }) => !listens(run, pod, port));
      }),
    );
}
