// Sends steady traffic as a client outside the cluster: through the load balancer or a node port, like a program on the
// user's computer. The client of a rehearsal can also send from the nodes.
import { keyOf } from '../../api/shared/object/object.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { sendQuietly } from '../../components/network/packet-spans.ts';
import { lookupWalk } from '../../components/network/record/plain-walks.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import { routePacket } from '../../components/network/walk.ts';
import { askOnce, STEADY_TIMEOUT_MS, steadyUrlText } from '../../unix/http/steady-request.ts';
import { withDeadline } from '../../unix/sockets/deadline.ts';
import type { ClusterParts } from '../cluster-types.ts';
import { openDelivered } from '../inputs/visits.ts';
import { clusterNetwork } from '../wiring/cluster-network.ts';
import type { Machines } from '../wiring/machines.ts';
import { createCalmCheck, evidentFailure, rehearsalWay, type Way } from './rehearsal-way.ts';
import { planTraffic, type TrafficPlan } from './traffic-plan.ts';
import type { TrafficOrder } from './traffic-types.ts';

/** How often the client reads the addresses and rules of its target again. */
const PLAN_US = 5_000_000;

export type StartOrder = TrafficOrder & { readonly target: string; readonly perSecond: number };

export interface OutsideSender {
  readonly order: StartOrder;
  /** The last plan that reached the target from outside. A restored cluster has none until its store is open. */
  plan: TrafficPlan | undefined;
}

interface OutsideSenders {
  readonly byTarget: Map<string, OutsideSender>;
  /** How often one began or ended. */
  changes: number;
}

export function outsideSenders({ laptop }: Machines): OutsideSenders {
  return slot<OutsideSenders>(laptop.kernel, 'steady-traffic', () => ({ byTarget: new Map(), changes: 0 }));
}

export function startOutside(parts: ClusterParts, order: StartOrder, plan?: TrafficPlan): void {
  const senders = outsideSenders(parts.machines);
  const sender = { order, plan };
  senders.byTarget.set(order.target, sender);
  const sim = parts.kubectl.sim.child(`traffic ${++senders.changes}`);
  sim.spawn(keepSending(sim, parts, sender));
}

export function stopOutside(machines: Machines, target: string): void {
  const senders = outsideSenders(machines);
  if (senders.byTarget.delete(target)) senders.changes++;
}

/** All its timers are background work, so the cluster still becomes idle. */
function* keepSending(sim: Sim, parts: ClusterParts, sender: OutsideSender): Task<void> {
  const { store, machines } = parts;
  const { order } = sender;
  const isCalm = order.isRehearsal && order.target.startsWith('services/') ? createCalmCheck(sim, parts) : undefined;
  let uid: string | undefined;
  let plannedUs = Number.NEGATIVE_INFINITY;
  for (let turn = 0; outsideSenders(machines).byTarget.get(order.target) === sender; turn++) {
    const target = store.objectAt(order.target);
    uid ??= target?.metadata.uid;
    if (store.revision > 0 && (target === undefined || target.metadata.uid !== uid))
      return stopOutside(machines, order.target);
    if (target !== undefined && sim.clock.nowUs - plannedUs >= PLAN_US) {
      const plan = planTraffic(parts, target, order);
      if (typeof plan !== 'string' && (plan.outside !== undefined || order.isRehearsal)) sender.plan = plan;
      plannedUs = sim.clock.nowUs;
    }
    if (sender.plan !== undefined && (isCalm?.(sender.plan) !== true || turn % order.perSecond === 0))
      for (const index of order.morePorts ? sender.plan.urls.keys() : [turn % sender.plan.urls.length])
        sim.spawn(sendOne(sim, parts, order, sender.plan, index));
    yield* sleep(sim, 1000 / order.perSecond, true);
  }
}

/** Simplified: the client does not send a lost packet again. */
export function* sendOne(
  sim: Sim,
  parts: ClusterParts,
  { isRehearsal }: Pick<StartOrder, 'isRehearsal'>,
  plan: TrafficPlan,
  index: number,
): Task<void> {
  const url = plan.urls[index];
  if (url === undefined) return;
  const { from, to }: Way = isRehearsal
    ? rehearsalWay(sim, parts, plan, index)
    : { from: { kind: 'internet' }, to: plan.outside?.[index] };
  const service = keyOf(plan.entry);
  const client = { kind: 'traffic', url: steadyUrlText(url) } as const;
  const watch = new RequestWatch(parts.packets.requests, sim.clock, {
    from,
    origin: 'program',
    service,
    isSteady: true,
    client,
  });
  if (to === undefined) return watch.unsent(lookupWalk('', url.host, { type: 'noReadyPod', service }));
  const network = { ...clusterNetwork(parts), skipsPolicies: from.kind === 'node' };
  const { walk, delivery } = routePacket(
    network,
    { title: '', from, to: to.address, port: to.port, protocol: 'tcp' },
    sim.rng,
  );
  watch.sent(yield* sendQuietly(sim, walk), network);
  const failure = isRehearsal && delivery ? evidentFailure(delivery, sim.clock.nowUs) : undefined;
  if (failure !== undefined) return watch.end(failure);
  const opened = delivery && (yield* openDelivered(delivery, to, watch));
  if (opened?.ok !== true) return;
  watch.observe(opened.value);
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, true, act) };
  yield* withDeadline(timers, STEADY_TIMEOUT_MS, askOnce(opened.value, url));
  opened.value.close();
}
