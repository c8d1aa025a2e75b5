// Decides where a request of a rehearsal enters the cluster. Its client is no pod, so no drain, quota or policy affects
// it.
import type { Endpoints } from '../../api/core/endpoints/kind.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import { lagUs } from '../../base/sim/timing.ts';
import type { PacketSender } from '../../components/network/walk-types.ts';
import type { Delivery } from '../../components/network/walk.ts';
import { containersAt, doingAt, isShuttingDown } from '../../components/node/runtime/container-table.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { Visit } from '../inputs/visits.ts';
import type { TrafficPlan } from './traffic-plan.ts';

export interface Way {
  readonly from: PacketSender;
  /** Undefined if the name of a headless Service has no address. */
  readonly to: Visit['to'] | undefined;
}

/** Through the load balancer if the Service has an open one. Otherwise from a random node that runs. */
export function rehearsalWay(
  sim: Sim,
  { kernel, machines, store }: ClusterParts,
  plan: TrafficPlan,
  index: number,
): Way {
  const { type, clusterIP = '', loadBalancerSourceRanges = [], ports = [] } = plan.entry.spec;
  const outside = plan.outside?.[index];
  if (type === 'LoadBalancer' && loadBalancerSourceRanges.length === 0 && outside)
    return { from: { kind: 'internet' }, to: outside };
  const pick = <T>(items: readonly T[]): T | undefined => items[sim.rng.below(Math.max(1, items.length))];
  const from = {
    kind: 'node',
    node: pick(machines.workers.filter((machine) => kernel.isOn(machine)))?.name ?? '',
  } as const;
  if (clusterIP !== 'None') return { from, to: { address: clusterIP, port: plan.urls[index]?.port ?? 0 } };
  // Simplified: the client sends no DNS query. It knows the ready pods as late as kube-proxy does.
  const known = store.objectAt(`endpoints/${keyOf(plan.entry)}`, sim.clock.nowUs - lagUs(sim, 'rulesLagMs')) as
    | Endpoints
    | undefined;
  const { name: wanted = '', targetPort } = ports.find(({ protocol = 'TCP' }) => protocol === 'TCP') ?? {};
  // Only the endpoints know the number of a named port, and the ports of a Service without a selector.
  const planned =
    typeof targetPort === 'number' && plan.entry.spec.selector !== undefined ? plan.urls[0]?.port : undefined;
  const servers = (known?.subsets ?? []).flatMap(({ addresses = [], ports: open = [] }) =>
    open
      .filter(({ name = '' }) => name === wanted)
      .flatMap(({ port }) => addresses.map(({ ip }) => ({ address: ip, port: planned ?? port }))),
  );
  return { from, to: pick(servers) };
}

/**
 * The failure of a request (empty: none) if the state of the container decides it. A program that starts or stops
 * refuses it. An unknown program would answer anything, so it needs no processes.
 */
export function evidentFailure({ machine, packet }: Delivery, nowUs: Micros): string | undefined {
  const server = containersAt(machine, packet.destination).find(
    ({ state, program }) => state === 'running' && program.ports.includes(packet.destinationPort),
  );
  if (server === undefined || server.isProcess) return undefined;
  if (doingAt(server, nowUs)?.doing !== 'serving') return 'refused';
  if (isShuttingDown(server)) return 'refused';
  return server.definition.isUnlisted === true ? '' : undefined;
}

/** Short losses happen only for so long after rules and load balancers have followed a change. */
const BUSY_US = 3_000_000;

/**
 * Returns a test of whether the pods of a Service have not changed for a while. One request a second is enough then.
 */
export function createCalmCheck(sim: Sim, { store }: ClusterParts): (plan: TrafficPlan) => boolean {
  let version: string | undefined;
  let changedUs = Number.NEGATIVE_INFINITY;
  return ({ entry }) => {
    const newest = store.objectAt(`endpoints/${keyOf(entry)}`)?.metadata.resourceVersion;
    if (version !== undefined && newest !== version) changedUs = sim.clock.nowUs;
    version = newest;
    const balancerUs = entry.spec.externalTrafficPolicy === 'Local' ? lagUs(sim, 'balancerLagMs') : 0;
    return sim.clock.nowUs - changedUs > lagUs(sim, 'rulesLagMs') + balancerUs + BUSY_US;
  };
}
