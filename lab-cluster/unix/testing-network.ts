// A network for tests of tools and servers: the container's own ports, and names that lead to it or to hosts that do
// not answer.
import type { Task } from '../base/sim/sim.ts';
import type { Connection, DnsRecord, DnsReply, Network } from './network.ts';
import type { Attempt, Bytes, Errno } from './open-file.ts';
import { NetworkNamespace } from './sockets/network-namespace.ts';

const OWN_ADDRESS = '10.244.1.5';

export interface TestNetworkOptions {
  /** Addresses by full name. */
  readonly names?: Readonly<Record<string, Bytes>>;
  /** Other records, which are found by name and type. */
  readonly records?: readonly DnsRecord[];
  /** Addresses to which no connection is possible, with the error. All others lead to the container itself. */
  readonly unreachable?: Readonly<Record<string, Errno>>;
  readonly dns?: 'up' | 'down';
}

export function createTestNetwork({
  names = {},
  records = [],
  unreachable = {},
  dns = 'up',
}: TestNetworkOptions = {}): Network {
  const own = new NetworkNamespace(OWN_ADDRESS);
  const addresses = Object.entries(names).map(([name, data]) => ({ name, type: 'A', ttl: 30, data }));
  const known = [...addresses, ...records];
  return {
    addresses: [OWN_ADDRESS],
    get sockets() {
      return own.sockets;
    },
    *lookUp(name, type): Task<DnsReply> {
      if (dns === 'down') return { code: 'timeout', records: [] };
      const ofName = known.filter((record) => record.name === name);
      return {
        code: ofName.length === 0 ? 'NXDOMAIN' : 'NOERROR',
        records: ofName.filter((record) => record.type === type),
      };
    },
    *connect(address, port, protocol): Task<Attempt<Connection>> {
      const error = unreachable[address];
      if (error !== undefined) return { ok: false, error };
      return (protocol === 'udp' ? own.udp : own).open(port, {
        from: `${address.startsWith('127.') ? address : OWN_ADDRESS}:${own.nextPort()}`,
        to: `${address}:${port}`,
        namespace: protocol === 'udp' ? own.udp : own,
      });
    },
    listen: (...ports) => own.listen(ports),
    listenUdp: (port) => own.udp.listen([port]),
    route(address) {
      const error = unreachable[address];
      return error === undefined ? ['10.244.1.1', address] : error === 'ETIMEDOUT' ? 'silent' : 'unreachable';
    },
  };
}
