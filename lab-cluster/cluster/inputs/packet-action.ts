// The input that sends a packet to a Service or a pod, and records its way hop by hop.
import { sendRecorded } from '../../components/network/packet-spans.ts';
import { walkPacket } from '../../components/network/walk.ts';
import type { Task } from '../../base/sim/sim.ts';
import type { PacketOrder, PacketWalk } from '../../components/network/packet-walk-types.ts';
import { clusterNetwork } from '../wiring/cluster-network.ts';
import type { Action, ClusterParts } from '../cluster-types.ts';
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
      const walk = { ...walkOf(parts, sent), sent };
      sim.spawn(
        (function* (): Task<void> {
          const recorded = yield* sendRecorded(sim, ctx, walk);
          parts.packets.recorder?.(recorded);
          answer(recorded);
        })(),
      );
    },
  };
}

/** Computes the way of a packet that is sent now, without writing to the trace. */
function walkOf(parts: ClusterParts, sent: PacketOrder): PacketWalk {
  const planned = planOrder(parts, sent);
  return planned.ok ? walkPacket(clusterNetwork(parts), planned.request, parts.kubectl.sim.rng) : planned.walk;
}
