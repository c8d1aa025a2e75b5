// Gives the programs of a pod the network of the running cluster.
import type { Machine } from '../../base/sim/machine.ts';
import { TrafficCauses } from '../../components/network/traffic-causes.ts';
import { PodNetwork } from '../../components/network/pod-network.ts';
import { containersOf, containerTable } from '../../components/node/runtime/container-table.ts';
import type { CriSandbox } from '../../components/node/runtime/cri.ts';
import type { Context, Sim, SpanId } from '../../base/sim/sim.ts';
import { clusterNetwork, type NetworkSources, reportPacket, reportReply } from './cluster-network.ts';
import { withListeners } from '../../components/node/kernel/listeners.ts';
import { isTestCommand } from './test-pod.ts';

const FOREGROUND_US = 60_000_000;

/** The network of a process of the machine itself. */
export function nodeNetwork(sources: NetworkSources, sim: Sim, cause: Context): PodNetwork {
  return new PodNetwork({
    sim,
    address: sim.machine.address,
    cluster: () => clusterNetwork(sources),
    cause: () => cause,
    showSockets: (opened) => withListeners(sim.machine, opened),
  });
}

/** `sim`: the part of the simulation in which the container runs. `client`: the request of the user whose command runs now. */
export function podNetwork(
  sources: NetworkSources,
  { id, ip, config }: CriSandbox,
  sim: Sim,
  client: () => Context | undefined,
): PodNetwork {
  return new PodNetwork({
    sim,
    pod: `${config.namespace}/${config.podName}`,
    address: ip,
    cluster: () => clusterNetwork(sources),
    client,
    causes: new TrafficCauses(sim, config.podUid, startOfServer),
    requests: sources.packets.requests,
    onClientPacket: (walk) => reportPacket(sources.packets, walk),
    testObserver: () => {
      const container = containersOf(containerTable(sim.machine), id).at(-1);
      return container?.attempt === 0 && isTestCommand(container.argv, container.config)
        ? (walk) => sources.packets.walks.push(walk)
        : undefined;
    },
    onClientQuery: (query) => sources.packets.queries.push(query),
    onClientReply: (walk) => reportReply(sources.packets, walk),
    cause: () => {
      const container = containersOf(containerTable(sim.machine), id).at(-1);
      if (container === undefined) return sim.startedBy;
      // The start of the container is the cause of what its programs do. No user waits for requests that never stop.
      const { cause, startedAtUs, attempt } = container;
      return { span: cause.span, background: cause.background || attempt > 0 || sim.clock.nowUs - startedAtUs > FOREGROUND_US };
    },
  });
}

function startOfServer(machine: Machine, address: string): SpanId | undefined {
  const table = containerTable(machine);
  const sandbox = [...table.sandboxes.values()].findLast(({ ip }) => ip === address);
  return sandbox && containersOf(table, sandbox.id).at(-1)?.cause.span;
}
