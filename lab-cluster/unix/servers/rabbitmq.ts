// rabbitmq-server: keeps messages in queues for the amqp tools. Simplified: it speaks the protocol of Redis with them,
// not AMQP.
import type { Task } from '../../base/sim/sim.ts';
import { Signal as Wakeup } from '../../base/sim/task.ts';
import type { Connection } from '../network.ts';
import type { Bytes, Process } from '../program.ts';
import { serveConnections } from '../sockets/serve-connections.ts';
import { defineServer } from '../tool.ts';
import { encodeReply, OK, type Reply, RespReader } from './redis/protocol.ts';

export const AMQP_PORT = 5672;

export const rabbitmq = defineServer({
  names: ['rabbitmq-server'],
  folder: '/usr/sbin',
  run(process) {
    const queues = new Queues();
    return serveConnections(process, {
      ports: [AMQP_PORT],
      serve: (worker, connection) => queues.serve(worker, connection),
    });
  },
});

class Queues {
  readonly #messages = new Map<Bytes, Bytes[]>();
  readonly #arrived = new Wakeup();

  *serve(worker: Process, connection: Connection): Task<void> {
    const reader = new RespReader(connection);
    for (;;) {
      const words = yield* reader.command();
      if (words === undefined) return;
      yield* worker.work(20);
      const [action = '', queue = '', text = ''] = words;
      const reply = yield* this.#answer(action, queue, text);
      if ((yield* connection.write(encodeReply(reply))).ok) continue;
      // Another client gets the message.
      if (action === 'CONSUME' && typeof reply === 'string') this.#messages.get(queue)?.unshift(reply);
      return;
    }
  }

  *#answer(action: Bytes, queue: Bytes, text: Bytes): Task<Reply> {
    const messages = this.#messages.get(queue);
    if (action === 'DECLARE') {
      if (messages === undefined) this.#messages.set(queue, []);
      return OK;
    }
    // The default exchange drops messages for queues that do not exist.
    if (action === 'PUBLISH') {
      messages?.push(text);
      this.#arrived.wake();
      return OK;
    }
    if (messages === undefined) return { error: `NOT_FOUND - no queue '${queue}' in vhost '/'` };
    while (action === 'CONSUME' && messages.length === 0) yield* this.#arrived.wait();
    return messages.shift();
  }
}
