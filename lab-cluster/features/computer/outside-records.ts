// Records the pings and look-ups with which users test their cluster from the computer. They are no inputs, so they
// change no history.
import type { Service } from '../../api/core/service/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { createRng } from '../../base/sim/rng.ts';
import { clusterNetwork } from '../../cluster/wiring/cluster-network.ts';
import { siteAt } from '../../components/network/internet/sites.ts';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';
import { commandText, isNetworkTool } from '../../components/network/record/command-text.ts';
import { answeredPing, lookupWalk } from '../../components/network/record/plain-walks.ts';
import { RequestWatch, type WatchedCall } from '../../components/network/request-watch.ts';
import { routePacket } from '../../components/network/walk.ts';
import type { Process } from '../../unix/program.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';
import { noteOnOwnHost } from './own-hosts.ts';

const from = { kind: 'internet' } as const;
/** A command has one record, however often it tries. */
const recorded = new WeakSet<Process>();

export function recordPing(link: ComputerLink, process: Process | undefined, to: string): void {
  const watch = siteAt(to) === undefined ? watchOf(link, process, { protocol: 'icmp' }) : undefined;
  if (watch === undefined) return;
  const { parts } = link.cluster;
  const network = clusterNetwork(parts);
  const request = { title: `Ping to ${to} from this computer`, from, to, port: 0, protocol: 'icmp' } as const;
  const { walk } = routePacket(network, request, createRng(0, 'ping'));
  watch.sent(parts.machines.nodes.some(({ address }) => address === to) ? answeredPing(walk) : walk, network);
}

/** Only for a name of the user's own cluster, which the computer's DNS server does not know. */
export function recordUnknownName(link: ComputerLink, process: Process | undefined, name: string): void {
  if (machinesOf(link) === undefined) return;
  const isNamed = ({ metadata }: Service): boolean =>
    name === metadata.name || name.startsWith(`${metadata.name}.${metadata.namespace}.svc`);
  if (noteOnOwnHost(link, name, 0) === undefined && !link.cluster.parts.store.listAt<Service>('services').some(isNamed))
    return;
  watchOf(link, process, { host: name })?.unsent(
    lookupWalk(`Request to ${name} from this computer`, name, { type: 'unknownName', name }),
  );
}

/** Only for a port that one of the user's Services has. */
export function recordClosedPort(link: ComputerLink, process: Process | undefined, port: number): void {
  if (machinesOf(link) === undefined) return;
  const services = link.cluster.parts.store.listAt<Service>('services');
  const alike = services
    .filter(({ metadata }) => metadata.namespace !== 'kube-system' && metadata.name !== 'kubernetes')
    .flatMap((service) => (service.spec.ports ?? []).map((each) => ({ ...each, service: keyOf(service) })))
    .filter((each) => each.port === port || each.nodePort === port);
  const meant = alike.find(({ nodePort }) => nodePort !== undefined) ?? alike[0];
  if (meant === undefined) return;
  const { service } = meant;
  const end = { type: 'localClosed', service, port, servicePort: meant.port } as const;
  watchOf(link, process, { service })?.unsent(
    lookupWalk(`Request to localhost:${port} from this computer`, 'localhost', end),
  );
}

function watchOf(
  link: ComputerLink,
  process: Process | undefined,
  facts: Partial<WatchedCall>,
): RequestWatch | undefined {
  if (process === undefined || recorded.has(process) || !isNetworkTool(process.argv) || machinesOf(link) === undefined)
    return undefined;
  recorded.add(process);
  const { packets, kubectl } = link.cluster.parts;
  const client = { kind: 'computer', command: commandText(process.argv) } as const;
  const report = (walk: PacketWalk): void => packets.listener?.(walk);
  return new RequestWatch(packets.requests, kubectl.sim.clock, {
    from,
    origin: 'user',
    client,
    report,
    isUnlogged: true,
    ...facts,
  });
}
