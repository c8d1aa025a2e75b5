// Provides the data that a packet walk needs of a running cluster: its machines, and the ports that answer.
import { LOAD_BALANCER } from '../../components/network/api-load-balancer.ts';
import type { ClusterNetwork } from '../../components/network/walk-types.ts';
import { answerOf, openPortsOf } from '../../components/node/runtime/port-answer.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { isOut } from '../../base/sim/outages.ts';
import { idlePortAt, isListeningAt, isLoopbackOnlyAt } from '../../unix/sockets/machine-sockets.ts';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';
import { RequestLog } from '../../components/network/request-log.ts';
import { instanceName, type Machines } from './machines.ts';
import { forwardsPackets } from '../../components/node/kernel/linux.ts';

export interface NetworkSources {
  readonly kernel: Kernel;
  readonly machines: Machines;
  readonly packets: PacketLog;
}

/**
 * Tells an observer the paths of the requests that users send, from a shell or from their computer. Listening changes
 * no history.
 */
export interface PacketLog {
  listener: ((walk: PacketWalk) => void) | undefined;
  /** For lessons. It also gets the packets that the user orders in the editor. */
  recorder?: (walk: PacketWalk) => void;
  /** All requests, also those of the pods' own programs. */
  readonly requests: RequestLog;
}

export function emptyPacketLog(): PacketLog {
  return { listener: undefined, requests: new RequestLog() };
}

const API_SERVER_PORT = 6443;

export function clusterNetwork({ kernel, machines }: NetworkSources): ClusterNetwork {
  const isUp = (process: string): boolean => kernel.processes().some(({ name, up }) => name === process && up);
  const serverOn = (machine: Machine): string | undefined => {
    if (machine === machines.loadBalancer) return LOAD_BALANCER;
    return machines.controlPlanes.includes(machine) ? instanceName(machines, 'kube-apiserver', machine) : undefined;
  };
  return {
    machines: kernel.machines,
    internet: machines.internet,
    nowUs: kernel.nowUs,
    isRunning: isUp,
    isUp: (machine) => kernel.isOn(machine) && kernel.isPlugged(machine),
    link(a, b) {
      const { links } = kernel;
      // The connections of a machine that is off have been closed.
      const isCut = !kernel.connects(a, b) && kernel.isOn(a) && kernel.isOn(b);
      if (!isCut && links.areSound) return undefined;
      return { isCut, loss: links.loss(a.name, b.name), lateUs: (rng) => links.lateUs(a.name, b.name, rng) };
    },
    forwards: (machine) => !machines.nodes.includes(machine) || forwardsPackets(machine),
    isOut: (service) => isOut(kernel, service),
    unchangedUs: (machine) => kernel.unchangedUs(machine),
    listening: (machine, address) => openPortsOf(machine, address, kernel.nowUs),
    answers: (machine, question) => {
      const server =
        question.ip === machine.address && question.port === API_SERVER_PORT ? serverOn(machine) : undefined;
      if (server !== undefined) return { kind: isUp(server) ? 'open' : 'closed' };
      const idle = question.protocol === 'udp' ? undefined : idlePortAt(machine, question.ip, question.port);
      if (idle !== undefined) return { kind: idle.isOpen() && !idle.isLocal ? 'open' : 'closed' };
      if (isLoopbackOnlyAt(machine, question.ip, question.port, question.protocol)) return { kind: 'closed' };
      if (isListeningAt(machine, question.ip, question.port, question.protocol)) return { kind: 'open' };
      return answerOf(machine, question, kernel.nowUs);
    },
  };
}
