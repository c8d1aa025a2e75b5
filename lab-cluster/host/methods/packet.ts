// Sends a packet to a Service or a pod, from a client on the internet, a pod or a node, and records its way hop by hop.
import type { Action, ClusterParts, PacketWalk } from '../../index.ts';
import { clusterNetwork } from '../../lab/cluster-network.ts';
import { planOrder } from '../../lab/outside-ports.ts';
import { sendRecorded } from '../../network/packet-spans.ts';
import { walkPacket } from '../../network/walk.ts';
import type { Task } from '../../sim/sim.ts';
import { optional, type ParamsOf, text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

const params = {
  service: optional(text),
  toPod: optional(text),
  port: optional(wholeFrom(1, 65_535, 'a port from 1 to 65535')),
  fromPod: optional(text),
  fromNode: optional(text),
};

type PacketParams = ParamsOf<typeof params>;

export const packet = defineMethod({ name: 'packet', params, run: (lab, sent) => lab.act(packetAction(sent)) });

export function packetAction(sent: PacketParams): Action<PacketWalk> {
  return {
    type: 'action',
    title: `packet to ${sent.service ?? sent.toPod}`,
    verb: 'send',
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
function walkOf(parts: ClusterParts, sent: PacketParams): PacketWalk {
  const planned = planOrder(parts, sent);
  return planned.ok ? walkPacket(clusterNetwork(parts), planned.request, parts.kubectl.sim.rng) : planned.walk;
}
