// The network of a pod that reaches nothing, for runtimes without a cluster.
import type { Network } from '../../../unix/network.ts';
import type { Bytes } from '../../../unix/open-file.ts';

export function isolatedNetwork(address: Bytes): Network {
  return {
    addresses: [address],
    sockets: [],
    *lookUp() {
      return { code: 'timeout', records: [] };
    },
    *connect() {
      return { ok: false, error: 'ENETUNREACH' };
    },
    route: () => 'unreachable',
    listenUdp: () => ({ ok: false, error: 'EADDRINUSE' }),
    listen: () => ({ ok: false, error: 'EADDRINUSE' }),
  };
}
