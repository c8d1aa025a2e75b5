// Gives a socket to a process: it gets the lowest free descriptor, and closes when the process ends.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection, Listener, Protocol, Purpose } from '../network.ts';
import type { Attempt, Bytes } from '../open-file.ts';
import type { Process } from '../program.ts';

/** Returns the number of the descriptor. */
export function keepSocket(process: Process, socket: Connection | Listener): number {
  socket.pid = process.pid;
  if ('accept' in socket) process.system.onListen?.(socket);
  let number = 3;
  while (process.descriptors.has(number)) number++;
  process.descriptors.set(number, socket);
  return number;
}

/**
 * A process that does not say which request it serves, such as a script behind nc, serves the only one that waits for
 * it.
 */
export function purposeOf({ descriptors, serves }: Process): Purpose {
  const waiting = [...descriptors.values()].flatMap((file) => {
    const { carries } = file as Partial<Connection>;
    return carries?.isWaiting === true ? [carries] : [];
  });
  return {
    served: serves ?? (waiting.length === 1 ? waiting[0] : undefined),
    isSteady: waiting.some(({ isSteady }) => isSteady) && waiting.every(({ isSteady }) => isSteady !== false),
  };
}

export interface OpenConnection {
  readonly connection: Connection;
  close(): void;
}

export function* openConnection(
  process: Process,
  address: Bytes,
  port: number,
  protocol: Protocol = 'tcp',
  purpose: Purpose = {},
): Task<Attempt<OpenConnection>> {
  const opened = yield* process.system.network.connect(address, port, protocol, { ...purposeOf(process), ...purpose });
  if (!opened.ok) return opened;
  const number = keepSocket(process, opened.value);
  return { ok: true, value: { connection: opened.value, close: () => void process.descriptors.delete(number) } };
}
