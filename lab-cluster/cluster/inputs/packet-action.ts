// The input that sends a packet to a Service or a pod, and records its way hop by hop.
import { sendRecorded } from '../../components/network/packet-spans.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import { routePacket } from '../../components/network/walk.ts';
import type { Task } from '../../base/sim/sim.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import { clusterNetwork } from '../wiring/cluster-network.ts';
import type { Action } from '../cluster-types.ts';
import { planOrder } from '../observe/outside-ports.ts';
import { faultyReply } from './faulty-reply.ts';

export function packetAction(sent: PacketOrder): Action<PacketWalk> {
  return {
    type: 'action',
    title: `packet to ${sent.service ?? sent.toPod}`,
    verb: 'send',
    packet: sent,
    object: sent.service === undefined ? `pods/${sent.toPod}` : `services/${sent.service}`,
    run(parts, ctx, answer) {
      const { sim } = parts.kubectl;
      const planned = planOrder(parts, sent);
      const network = clusterNetwork(parts);
      const routed: ReturnType<typeof routePacket> = planned.ok ? routePacket(network, planned.request, sim.rng) : planned;
      const faulty = routed.walk.outcome === 'answered' ? faultyReply(routed.delivery) : undefined;
      const walk: PacketWalk = {
        ...routed.walk,
        sent,
        ...(faulty && { verdict: faulty.verdict, reply: { result: 'failed', text: faulty.text } }),
      };
      sim.spawn(
        (function* (): Task<void> {
          const recorded = yield* sendRecorded(sim, ctx, walk);
          if (planned.ok) {
            const call = { from: planned.request.from, origin: 'user', service: sent.service } as const;
            const watch = new RequestWatch(parts.packets.requests, sim.clock, call);
            watch.sent(recorded, network);
            if (faulty !== undefined) watch.end(faulty.failure);
          }
          parts.packets.walks.push(recorded);
          parts.packets.recorder?.(recorded);
          answer(recorded);
        })(),
      );
    },
  };
}
