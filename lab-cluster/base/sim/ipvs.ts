// The kernel's load balancer IPVS: virtual servers with real servers, how it chooses one, and its text as `ipvsadm -Ln`
// prints it.
import { parseAddress } from './address.ts';
import { type Machine, slot } from './machine.ts';
import type { Packet } from './netfilter-walk.ts';
import type { IpvsTable, RealServer, VirtualServer } from './virtual-server.ts';

/** What the kernel remembers of a virtual server. */
interface Memory {
  turn: number;
  readonly clients: Map<string, { readonly server: RealServer; readonly untilUs: number }>;
}

export function virtualServerKey({
  protocol,
  address,
  port,
}: Pick<VirtualServer, 'protocol' | 'address' | 'port'>): string {
  return `${protocol} ${address}:${port}`;
}

export function virtualServerOf(
  { virtualServers }: IpvsTable,
  { protocol, destination, destinationPort: port }: Packet,
  isLocal: (address: string) => boolean,
): VirtualServer | undefined {
  if (protocol === 'icmp') return undefined;
  const own = virtualServers.get(virtualServerKey({ protocol, address: destination, port }));
  return (
    own ?? (isLocal(destination) ? virtualServers.get(virtualServerKey({ protocol, address: '', port })) : undefined)
  );
}

/** With persistence, a client keeps its server as long as it comes back in time. */
export function chooseServer(
  { kernel }: Machine,
  virtual: VirtualServer,
  client: string,
  nowUs: number,
): RealServer | undefined {
  const memories = slot(kernel, 'ipvs-connections', () => new Map<string, Memory>());
  const key = virtualServerKey(virtual);
  const memory = memories.get(key) ?? { turn: 0, clients: new Map() };
  memories.set(key, memory);
  const known = memory.clients.get(client);
  const isKnown = known !== undefined && known.untilUs > nowUs && virtual.persistentSeconds > 0;
  const kept = isKnown
    ? virtual.servers.find(({ address, port }) => address === known.server.address && port === known.server.port)
    : undefined;
  const server = kept ?? virtual.servers[draw(virtual, client, memory) % Math.max(1, virtual.servers.length)];
  if (server !== undefined && virtual.persistentSeconds > 0) {
    memory.clients.set(client, { server, untilUs: nowUs + virtual.persistentSeconds * 1_000_000 });
  }
  return server;
}

/**
 * Simplified: connections end at once and all weights are 1, so the schedulers that count connections take turns, as
 * `rr` does.
 */
function draw({ scheduler, address }: VirtualServer, client: string, memory: Memory): number {
  if (scheduler === 'sh' || scheduler === 'mh') return hashOf(client);
  return scheduler === 'dh' || scheduler.startsWith('lblc') ? hashOf(address) : memory.turn++;
}

/** The kernel's multiplicative hash of an address, to one of 256 buckets. */
function hashOf(address: string): number {
  return Math.imul(parseAddress(address) ?? 0, 0x61c88647) >>> 24;
}

/** `address`: that of the machine. */
export function ipvsText({ virtualServers }: IpvsTable, address: string): string {
  const lines = ['IP Virtual Server version 1.2.1 (size=4096)', 'Prot LocalAddress:Port Scheduler Flags'];
  lines.push('  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn');
  const sorted = [...virtualServers.values()].map((server) => ({ ...server, address: server.address || address }));
  for (const virtual of sorted.sort((a, b) => (virtualServerKey(a) < virtualServerKey(b) ? -1 : 1))) {
    lines.push(virtualText(virtual));
    for (const server of virtual.servers)
      lines.push(`  -> ${`${server.address}:${server.port}`.padEnd(28)} Masq    1      0          0         `);
  }
  return `${lines.join('\n')}\n`;
}

export function virtualText({ protocol, address, port, scheduler, persistentSeconds }: VirtualServer): string {
  const flags = persistentSeconds > 0 ? ` persistent ${persistentSeconds}` : '';
  return `${protocol.toUpperCase()}  ${address}:${port} ${scheduler}${flags}`;
}
