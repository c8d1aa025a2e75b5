// What clients reach inside a pod with exec, attach and port-forward. The container runtime passes the clients' streams
// to it, and knows nothing of how processes run.
import type { Bytes } from '../../../api/shared/requests/session.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { ContainerRecord } from './container-table.ts';
import type { CriSandbox } from './cri.ts';
import type { Machine } from '../../../base/sim/machine.ts';

export interface ByteReader {
  /** Up to `maxBytes` bytes. Waits while none are there. `''`: the end. */
  read(maxBytes?: number): Task<Bytes>;
}

export interface ByteWriter {
  /** Waits while the client is too slow. False: the client is gone, and nothing was written. */
  write(bytes: Bytes): Task<boolean>;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** The streams of a command, as its client connected them. */
export interface ProcessStreams {
  /** Undefined: the client passes no standard input. */
  readonly stdin: ByteReader | undefined;
  readonly stdout: ByteWriter;
  /** With a terminal, this is the same stream as `stdout`. */
  readonly stderr: ByteWriter;
  /** Undefined: the process has no terminal. */
  readonly terminal: ClientTerminal | undefined;
}

export interface ClientTerminal {
  /** False until the client has sent its size. */
  readonly hasSize: boolean;
  /** 80 by 24 until the client has sent its size, shortly after the start. */
  readonly size: TerminalSize;
  /** Calls `act` at each change of the size. */
  onResize(act: (size: TerminalSize) => void): void;
}

/** How a command ended. `startError`: it could not start, in the words of the low-level runtime. */
export type CommandEnd = { readonly exitCode: number } | { readonly startError: string };

/** The simulated processes of a node's containers. Each task runs until the command or connection has ended. */
export interface ContainerProcesses {
  exec(container: ContainerRecord, command: readonly string[], streams: ProcessStreams, ctx: Context): Task<CommandEnd>;
  /** Connects the client with the container's own process. */
  attach(container: ContainerRecord, streams: ProcessStreams, ctx: Context): Task<CommandEnd>;
  /** Connects to a port inside the pod's network. False: nothing listens there. */
  connect(sandbox: CriSandbox, port: number, client: ByteReader & ByteWriter, ctx: Context): Task<boolean>;
}

const SLOT = 'containerProcesses';

/**
 * The runtime does this when it starts, for `crictl exec`. Simplified: upstream, crictl connects to its streaming
 * server.
 */
export function setContainerProcesses({ kernel }: Machine, processes: ContainerProcesses): void {
  kernel.set(SLOT, processes);
}

export function containerProcessesOf({ kernel }: Machine): ContainerProcesses | undefined {
  return kernel.get(SLOT) as ContainerProcesses | undefined;
}
