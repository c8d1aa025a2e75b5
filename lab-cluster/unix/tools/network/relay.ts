// Copies standard input to a connection and the connection to standard output, as nc and telnet do it.
import type { Task, Timer } from '../../../base/sim/sim.ts';
import type { Connection } from '../../network.ts';
import type { Process } from '../../program.ts';

interface RelayOptions {
  /** With it, the relay also returns at the end of standard input. */
  readonly onInputEnd?: () => void;
  /** After the end of standard input, the relay returns when the other side has sent nothing for this time. */
  readonly idleMs?: number | undefined;
  /** The other side does not learn that standard input has ended, as with UDP. */
  readonly keepsOutput?: boolean;
}

/** Returns when the other side has ended. */
export function* relay(
  process: Process,
  connection: Connection,
  { onInputEnd, idleMs, keepsOutput }: RelayOptions = {},
): Task<void> {
  let idle: Timer | undefined;
  const restartIdleTime = (): void => {
    idle?.cancel();
    if (idleMs !== undefined) idle = process.system.after(idleMs, () => connection.close());
  };
  const sender = process.fork(function* run(child) {
    for (;;) {
      const bytes = yield* child.read();
      if (bytes === '' || !(yield* connection.write(bytes)).ok) break;
    }
    if (keepsOutput !== true) connection.endOutput();
    restartIdleTime();
    if (onInputEnd === undefined) return 0;
    onInputEnd();
    connection.close();
    return 0;
  });
  for (;;) {
    const bytes = yield* connection.read();
    if (bytes === '') break;
    if (idle !== undefined) restartIdleTime();
    yield* process.work(1 + (bytes.length >> 10));
    yield* process.print(bytes);
  }
  if (sender.isRunning) process.system.kill(sender.pid, 'KILL', process);
  yield* sender.wait();
  idle?.cancel();
}
