// The UDP servers of agnhost.
import type { Task } from '../../../base/sim/sim.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { keepSocket } from '../../sockets/descriptors.ts';

/** Answers in a thread. A datagram for which `answer` has no text gets no reply. */
export function serveDatagrams(
  process: Process,
  port: number,
  answer: (datagram: Bytes, client: Bytes) => Bytes | undefined,
): void {
  const talk = function* (client: Connection): Task<number> {
    for (let text = yield* client.read(); text !== ''; text = yield* client.read()) {
      const reply = answer(text, client.remote);
      if (reply !== undefined) yield* client.write(reply);
    }
    return 0;
  };
  const serve = function* (thread: Process): Task<number> {
    const listening = thread.system.network.listenUdp(port);
    if (!listening.ok) return 1;
    keepSocket(thread, listening.value);
    while (!listening.value.isClosed) {
      const client = yield* listening.value.accept();
      if (client !== undefined)
        thread.fork(() => talk(client), { isThread: true, isDetached: true, descriptors: new Map([[3, client]]) });
    }
    return 0;
  };
  process.fork(serve, { isThread: true });
}
