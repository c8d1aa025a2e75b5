// The input that sends a packet to a Service or a pod, and records its way hop by hop.
import { sendRecorded } from '../../components/network/packet-spans.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import { walkPacket } from '../../components/network/walk.ts';
import type { Task } from '../../base/sim/sim.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import { clusterNetwork } from '../wiring/cluster-network.ts';
import type { Action } from '../cluster-types.ts';
import { planOrder } from '../observe/outside-ports.ts';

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
      const walk = { ...(planned.ok ? walkPacket(network, planned.request, sim.rng) : planned.walk), sent };
      sim.spawn(
        (function* (): Task<void> {
          const recorded = yield* sendRecorded(sim, ctx, walk);
          if (planned.ok) {
            const call = { from: planned.request.from, origin: 'user', service: sent.service } as const;
            new RequestWatch(parts.packets.requests, sim.clock, call).sent(recorded, network);
          }
          parts.packets.walks.push(recorded);
          parts.packets.recorder?.(recorded);
          answer(recorded);
        })(),
      );
    },
  };
}
