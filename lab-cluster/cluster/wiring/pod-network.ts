// Gives the programs of a pod the network of the running cluster.
import type { Machine } from '../../base/sim/machine.ts';
import { TrafficCauses } from '../../components/network/traffic-causes.ts';
import { isNetworkTool } from '../../components/network/record/command-text.ts';
import { openWatched, type RecorderOptions } from '../../components/network/record/program-recorder.ts';
import { RequestWatch } from '../../components/network/request-watch.ts';
import type { WatchOpening } from '../../components/node/runtime/pod-ports.ts';
import { PodNetwork, type PodNetworkOptions } from '../../components/network/pod-network.ts';
import { containersOf, containerTable } from '../../components/node/runtime/container-table.ts';
import type { CriSandbox } from '../../components/node/runtime/cri.ts';
import type { Context, Sim, SpanId } from '../../base/sim/sim.ts';
import { clusterNetwork, type NetworkSources } from './cluster-network.ts';
import { withListeners } from '../../components/node/kernel/listeners.ts';
import { isTestCommand } from './test-pod.ts';

const FOREGROUND_US = 60_000_000;

/** The network of a process of the machine itself. Only a user's login has `current`. */
export function nodeNetwork(
  sources: NetworkSources,
  sim: Sim,
  cause: Context,
  current?: RecorderOptions['current'],
): PodNetwork {
  return new PodNetwork({
    sim,
    address: sim.machine.address,
    cluster: () => clusterNetwork(sources),
    cause: () => cause,
    ...(current && { recording: recording(sources, current, () => cause) }),
    showSockets: (opened) => withListeners(sim.machine, opened),
  });
}

/**
 * `sim`: the part of the simulation in which the container runs. `client`: the request of the user whose command runs
 * now.
 */
export function podNetwork(
  sources: NetworkSources,
  { id, ip, config }: CriSandbox,
  sim: Sim,
  client: () => Context | undefined,
  current?: RecorderOptions['current'],
): PodNetwork {
  const session: RecorderOptions['session'] = () => client() ?? testSession(sim.machine, id);
  return new PodNetwork({
    sim,
    pod: `${config.namespace}/${config.podName}`,
    address: ip,
    cluster: () => clusterNetwork(sources),
    client,
    causes: new TrafficCauses(sim, config.podUid, startOfServer),
    onClientPacket: (walk) => sources.packets.recorder?.(walk),
    ...(current && { recording: recording(sources, current, session) }),
    cause: () => {
      const container = containersOf(containerTable(sim.machine), id).at(-1);
      if (container === undefined) return sim.startedBy;
      // The start of the container is the cause of what its programs do. No user waits for requests that never stop.
      const { cause, startedAtUs, attempt } = container;
      return {
        span: cause.span,
        background: cause.background || attempt > 0 || sim.clock.nowUs - startedAtUs > FOREGROUND_US,
      };
    },
  });
}

export function watchForward(
  sources: NetworkSources,
  sim: Sim,
  { ip, config }: CriSandbox,
  port: number,
  { span }: Context,
): WatchOpening {
  const { packets } = sources;
  const receiver = { machine: sim.machine, address: ip, pod: `${config.namespace}/${config.podName}` };
  const local = { via: 'port-forward', receiver, address: '127.0.0.1', port } as const;
  const watch = new RequestWatch(packets.requests, sim.clock, {
    from: { kind: 'internet' },
    origin: 'user',
    client: { kind: 'computer', session: span },
    report: (walk) => packets.listener?.(walk),
    isUnlogged: true,
    local,
  });
  return (open) => openWatched(watch, local, clusterNetwork(sources), open);
}

/** Reports a request again, because only now its exit code and its time of waiting are known. */
export function reportGivingUp({ packets }: NetworkSources, { span }: Context, command: readonly string[]): void {
  const [newest] = packets.requests.records.ofUsers;
  if (newest?.client.session === span && isNetworkTool(command)) packets.listener?.(newest.first.walk);
}

function recording(
  { packets }: NetworkSources,
  current: RecorderOptions['current'],
  session: RecorderOptions['session'],
): NonNullable<PodNetworkOptions['recording']> {
  return { requests: packets.requests, current, session, report: (walk) => packets.listener?.(walk) };
}

function testSession(machine: Machine, sandboxId: string): ReturnType<RecorderOptions['session']> {
  const container = containersOf(containerTable(machine), sandboxId).at(-1);
  const isTest = container?.attempt === 0 && isTestCommand(container.argv, container.config);
  return isTest ? container.cause : undefined;
}

function startOfServer(machine: Machine, address: string): SpanId | undefined {
  const table = containerTable(machine);
  const sandbox = [...table.sandboxes.values()].findLast(({ ip }) => ip === address);
  return sandbox && containersOf(table, sandbox.id).at(-1)?.cause.span;
}
