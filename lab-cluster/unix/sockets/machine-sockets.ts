// The sockets of all pods of a machine, by address. They are a part of its kernel, so they survive a restart of the
// container runtime.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Task } from '../../base/sim/sim.ts';
import type { Listener } from '../network.ts';
import type { Bytes } from '../open-file.ts';
import { NetworkNamespace } from './network-namespace.ts';

/**
 * Starts a server that does not run yet although its port counts as open, and returns when it listens. So an idle
 * server costs nothing.
 */
export type StartServer = (address: Bytes, port: number) => Task<void>;

/** A port of a service of the machine itself, whose server starts with its first client. */
export interface IdlePort {
  readonly isOpen: () => boolean;
  /** Only programs of the machine reach it. */
  readonly isLocal: boolean;
  readonly start: () => Task<Pick<Listener, 'close'> | undefined>;
  listener?: Pick<Listener, 'close'> | undefined;
}

interface MachineSockets {
  readonly idlePorts: Map<number, IdlePort>;
  readonly namespaces: Map<Bytes, NetworkNamespace>;
  startServer: StartServer | undefined;
}

/** The sockets of a pod, or of the machine itself. Its first use creates them. */
export function socketsAt(machine: Machine, address: Bytes): NetworkNamespace {
  const { namespaces } = socketsOf(machine);
  let namespace = namespaces.get(address);
  if (namespace === undefined) {
    namespace = new NetworkNamespace(address);
    namespaces.set(address, namespace);
  }
  return namespace;
}

export function isListeningAt(machine: Machine, address: Bytes, port: number, protocol = 'tcp'): boolean {
  return portsAt(machine, address, protocol)?.isListening(port) === true;
}

/** Whether a server listens on the port, but only for its own pod. */
export function isLoopbackOnlyAt(machine: Machine, address: Bytes, port: number, protocol = 'tcp'): boolean {
  return portsAt(machine, address, protocol)?.isLoopbackOnly(port) === true;
}

/** The TCP ports on which the processes of a pod listen. Unlike `socketsAt`, this creates no network. */
export function listeningSocketsAt(machine: Machine, address: Bytes): NetworkNamespace['sockets'] {
  return portsAt(machine, address, 'tcp')?.sockets.filter(({ state }) => state === 'LISTEN') ?? [];
}

function portsAt(machine: Machine, address: Bytes, protocol: string): NetworkNamespace | undefined {
  const namespace = socketsOf(machine).namespaces.get(address);
  return protocol === 'udp' ? namespace?.udp : namespace;
}

/** Ends the connections of a pod that is gone. */
export function closeSockets(machine: Machine, address: Bytes): void {
  const { namespaces } = socketsOf(machine);
  namespaces.get(address)?.close();
  namespaces.delete(address);
}

/** The container runtime of the machine says how to start its idle servers. */
export function setStartServer(machine: Machine, startServer: StartServer): void {
  socketsOf(machine).startServer = startServer;
}

export function setIdlePort(machine: Machine, port: number, idle: IdlePort): void {
  const { idlePorts } = socketsOf(machine);
  idlePorts.get(port)?.listener?.close();
  idlePorts.set(port, idle);
}

export function idlePortAt(machine: Machine, address: Bytes, port: number): IdlePort | undefined {
  return address === machine.address ? socketsOf(machine).idlePorts.get(port) : undefined;
}

/** The sockets at an address, with the server of the port running if there is one. */
export function* awaken(machine: Machine, address: Bytes, port: number): Task<NetworkNamespace> {
  const { startServer, idlePorts } = socketsOf(machine);
  const idle = idlePortAt(machine, address, port);
  if (idle?.isOpen() === false) {
    idle.listener?.close();
    idlePorts.delete(port);
  } else if (idle !== undefined && !isListeningAt(machine, address, port))
    idle.listener = (yield* idle.start()) ?? idle.listener;
  if (startServer !== undefined && !isListeningAt(machine, address, port)) yield* startServer(address, port);
  return socketsAt(machine, address);
}

function socketsOf(machine: Machine): MachineSockets {
  return slot(machine.kernel, 'sockets', () => ({
    idlePorts: new Map(),
    namespaces: new Map(),
    startServer: undefined,
  }));
}
