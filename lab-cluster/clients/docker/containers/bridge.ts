// The network of a container on the computer: its own ports, the other containers, and all that the computer reaches.
import type { Sim, Task } from '../../../base/sim/sim.ts';
import type { Connection, Listener, Network } from '../../../unix/network.ts';
import { isLoopback } from '../../../unix/sockets/loopback.ts';
import type { NetworkNamespace } from '../../../unix/sockets/network-namespace.ts';

const GATEWAY = '172.17.0.1';

export function bridgedNetwork(
  own: NetworkNamespace,
  computer: Network,
  others: () => readonly NetworkNamespace[],
): Network {
  return {
    addresses: [own.address],
    get sockets() {
      return own.sockets;
    },
    listen: (...ports) => own.listen(ports),
    listenUdp: (port) => own.udp.listen([port]),
    lookUp: (name, type, server) => computer.lookUp(name, type, server),
    route: (address) => (isLoopback(address) || address.startsWith('172.17.') ? [address] : computer.route(address)),
    *connect(address, port, protocol) {
      const peer =
        isLoopback(address) || address === '0.0.0.0' ? own : others().find((other) => other.address === address);
      if (peer === undefined)
        return yield* computer.connect(address === GATEWAY ? '127.0.0.1' : address, port, protocol);
      const client = {
        from: `${peer === own ? address : own.address}:${own.nextPort()}`,
        to: `${address}:${port}`,
        namespace: own,
      };
      return (protocol === 'udp' ? peer.udp : peer).open(port, client);
    },
  };
}

/**
 * Passes the connections of a port of the computer on to a port of the container, until the listener is closed. Models
 * docker-proxy.
 */
export function* publishPort(sim: Sim, listener: Listener, container: NetworkNamespace, port: number): Task<void> {
  for (let outer = yield* listener.accept(); outer !== undefined; outer = yield* listener.accept()) {
    const inner = container.open(port, {
      from: `${GATEWAY}:${container.nextPort()}`,
      to: `${container.address}:${port}`,
    });
    if (!inner.ok) outer.close();
    else {
      sim.spawn(pass(outer, inner.value, () => inner.value.endOutput()));
      const both = [outer, inner.value];
      sim.spawn(pass(inner.value, outer, () => both.forEach((end) => end.close())));
    }
  }
}

function* pass(from: Connection, to: Connection, onEnd: () => void): Task<void> {
  for (let bytes = yield* from.read(); bytes !== '' && (yield* to.write(bytes)).ok;) bytes = yield* from.read();
  onEnd();
}
