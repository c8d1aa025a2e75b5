// The main loop of a server: accepts connections, and handles each in a process of its own. While it waits, it costs no
// events.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import type { Connection } from '../network.ts';
import type { Bytes, Child, Process } from '../program.ts';
import { keepSocket } from './descriptors.ts';
import { isKeptOnLoopback } from './loopback.ts';

export interface ServerLoop {
  readonly ports: readonly number[];
  /** Those of the ports that only the pod itself reaches. */
  readonly loopbackPorts?: readonly number[];
  /** Talks with one client. The connection closes when it returns. */
  serve(worker: Process, connection: Connection): Task<void>;
  /** Printed when a port is in use. */
  readonly inUse?: (port: number, error: string) => Bytes;
  /** The exit code after SIGTERM. 0 without it. */
  readonly exitCode?: number;
  /** Called at SIGTERM. Returns for how many milliseconds the server goes on serving. */
  readonly onTerm?: (() => number) | undefined;
}

/** Returns the exit code of the server, after a signal has ended it. */
export function* serveConnections(
  process: Process,
  { ports, loopbackPorts = [], serve, inUse, exitCode = 0, onTerm }: ServerLoop,
): Task<number> {
  const { network } = process.system;
  const listening = network.listen(...ports);
  if (!listening.ok) {
    const busy =
      ports.find((port) =>
        network.sockets.some(({ state, local }) => state === 'LISTEN' && local.endsWith(`:${port}`)),
      ) ?? 0;
    const text = errorText(listening.error);
    yield* process.complain(inUse?.(busy, text) ?? `listen tcp :${busy}: bind: ${text.toLowerCase()}\n`);
    return 1;
  }
  const listener = listening.value;
  listener.loopbackPorts = isKeptOnLoopback(process.system) ? ports : loopbackPorts;
  const number = keepSocket(process, listener);
  for (const signal of ['TERM', 'INT', 'QUIT'] as const) process.onSignal(signal, () => listener.close());
  if (onTerm !== undefined)
    process.onSignal('TERM', () => process.system.after(Math.max(0, onTerm()), () => listener.close()));
  process.onSignal('CHLD', () => listener.interrupt());
  let workers: Child[] = [];
  while (!listener.isClosed) {
    const connection = yield* listener.accept();
    const ended = workers.find(({ isRunning }) => !isRunning);
    if (ended !== undefined) {
      yield* ended.wait();
      workers = workers.filter(({ isRunning }) => isRunning);
    }
    if (connection !== undefined) workers.push(startWorker(process, number, connection, serve));
  }
  return exitCode;
}

/** In the worker, the connection takes the place of the listening socket. */
function startWorker(process: Process, number: number, connection: Connection, serve: ServerLoop['serve']): Child {
  const program = function* run(worker: Process): Task<number> {
    connection.pid = worker.pid;
    worker.serves = connection.carries;
    yield* serve(worker, connection);
    return 0;
  };
  const worker = process.fork(program, { isThread: true, descriptors: new Map([[number, connection]]) });
  if (worker.pid < 0) connection.release?.();
  return worker;
}
