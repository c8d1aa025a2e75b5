// Connects clients on the node with ports of its pods: probes, port-forward, and the servers that start when a client
// needs them.
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { CarriedRequest, Connection } from '../../../unix/network.ts';
import type { Attempt } from '../../../unix/open-file.ts';
import {
  awaken,
  isListeningAt,
  isLoopbackOnlyAt,
  socketsAt,
  type StartServer,
} from '../../../unix/sockets/machine-sockets.ts';
import { podGateway } from '../../../unix/sockets/pod-addresses.ts';
import type { ByteReader, ByteWriter } from './container-processes.ts';
import { openSystem } from './container-systems.ts';
import { containersAt, hasOpened } from './container-table.ts';
import type { CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { acceptsAt, portServing } from './service-targets.ts';

const MAX_WAITS = 100;

/** Starts the process of a container whose program is computed, because a client wants to talk with it. */
export function startIdleServers(daemon: Daemon): StartServer {
  const sim = daemon.sim.onMachine('idle servers');
  function* start(address: string, port: number): Task<void> {
    const container = containersAt(sim.machine, address).find((each) => hasOpened(each, port, sim.clock.nowUs));
    if (container === undefined || openSystem(daemon, container.id) === undefined) return;
    for (let waits = 0; waits < MAX_WAITS && !isListeningAt(sim.machine, address, port); waits++)
      yield* sleep(sim, 1, true);
  }
  return function* startOrShare(address, port) {
    const [shared] = containersAt(sim.machine, address).flatMap(
      (each) => portServing(sim.machine, each, port, sim.clock.nowUs) ?? [],
    );
    yield* start(address, shared ?? port);
    if (shared !== undefined) socketsAt(sim.machine, address).shareListener(shared, port);
  };
}

/** Connects as a process of the node does it: the pod sees the address of the node's bridge. */
export function* connectFromNode({ machine }: Sim, address: string, port: number): Task<Attempt<Connection>> {
  const pod = yield* awaken(machine, address, port);
  return pod.open(port, { from: `${podGateway(address)}:${pod.nextPort()}`, to: `${address}:${port}` });
}

/** Connects to 127.0.0.1 of the node itself, where only pods with the host's network listen. */
export function* connectOnNode({ machine }: Sim, port: number): Task<Attempt<Connection>> {
  const node = yield* awaken(machine, machine.address, port);
  return node.open(port, { from: `127.0.0.1:${node.nextPort()}`, to: `127.0.0.1:${port}` });
}

/** Lets an observer follow a connection, which it opens with `open`. */
export type WatchOpening = (open: (request?: CarriedRequest) => Attempt<Connection>) => Attempt<Connection>;

/** Connects inside the pod's network, and copies the data of both directions. False: nothing listens on the port. */
export function* forwardPort(
  sim: Sim,
  { ip }: CriSandbox,
  port: number,
  client: ByteReader & ByteWriter,
  watch: WatchOpening = (open) => open(),
): Task<boolean> {
  const pod = yield* awaken(sim.machine, ip, port);
  const opened = watch((request) =>
    pod.open(port, { from: `127.0.0.1:${pod.nextPort()}`, to: `127.0.0.1:${port}`, request }),
  );
  if (!opened.ok) return false;
  yield* joinStreams(sim, opened.value, client);
  return true;
}

/** Copies the data of both directions between a connection and a client, until the server or the client ends it. */
export function* joinStreams(sim: Sim, connection: Connection, client: ByteReader & ByteWriter): Task<void> {
  sim.spawn(
    (function* send(): Task<void> {
      for (let bytes = yield* client.read(); bytes !== ''; bytes = yield* client.read()) {
        if (!(yield* connection.write(bytes)).ok) return;
      }
      connection.endOutput();
    })(),
  );
  for (let bytes = yield* connection.read(); bytes !== ''; bytes = yield* connection.read()) {
    if (!(yield* client.write(bytes))) break;
  }
  connection.close();
}

/** Whether a container of the pod accepts connections, as a process or as a computed program. */
export function isPortOpen({ machine, clock }: Pick<Sim, 'machine' | 'clock'>, address: string, port: number): boolean {
  const containers = containersAt(machine, address);
  if (isLoopbackOnlyAt(machine, address, port)) return false;
  return (
    isListeningAt(machine, address, port) || containers.some((each) => acceptsAt(machine, each, port, clock.nowUs))
  );
}
