// amqp-declare-queue, amqp-publish, amqp-get and amqp-consume: the clients with which tutorials use RabbitMQ.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import { contentFile } from '../../files/open-regular-file.ts';
import type { Bytes, Process } from '../../program.ts';
import { readAll } from '../../read-all.ts';
import { AMQP_PORT } from '../../servers/rabbitmq.ts';
import { encodeReply, type Reply, RespReader } from '../../servers/redis/protocol.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const options = {
  letters: 'u:s:q:r:b:e:c:dpAx',
  ignored: 'ex',
  long: {
    url: 'u',
    server: 's',
    queue: 'q',
    'routing-key': 'r',
    body: 'b',
    exchange: 'e',
    count: 'c',
    durable: 'd',
    persistent: 'p',
    'no-ack': 'A',
  },
  stopsAtOperand: true,
};

export const amqpTools = defineTool({
  names: ['amqp-consume', 'amqp-declare-queue', 'amqp-get', 'amqp-publish'],
  folder: '/usr/bin',
  run: textTool({
    options,
    usage: '[OPTIONS]... <command> <args>',
    *run({ name, process }, given) {
      const queue = given.value('q') ?? given.value('r') ?? '';
      const ask = yield* connect(process, given);
      if (name === 'amqp-declare-queue') {
        yield* ask('DECLARE', queue);
        yield* process.print(`${queue}\n`);
      } else if (name === 'amqp-publish') {
        const input = process.descriptors.get(0);
        yield* ask('PUBLISH', queue, given.value('b') ?? (input === undefined ? '' : yield* readAll(process, input)));
      } else if (name === 'amqp-get') {
        const message = yield* ask('GET', queue);
        if (typeof message !== 'string') return 2;
        yield* process.print(message);
      } else {
        const count = Number(given.value('c') ?? Number.POSITIVE_INFINITY);
        for (let done = 0; done < count; done++) yield* handOver(process, given.operands, yield* ask('CONSUME', queue));
      }
      return 0;
    },
  }),
});

/** Starts the command, with the message as its input. */
function* handOver(process: Process, command: readonly Bytes[], message: Reply): Task<void> {
  const started = process.start(command, {
    descriptors: new Map([[0, contentFile(typeof message === 'string' ? message : '')]]),
  });
  if (!started.ok) throw new ToolFailure(`${command[0] ?? ''}: ${errorText(started.error)}`);
  yield* started.value.wait();
}

type Ask = (...words: readonly Bytes[]) => Task<Reply>;

function* connect(process: Process, given: Options): Task<Ask> {
  const address = (given.value('u') ?? given.value('s') ?? 'localhost').replace(/^amqps?:\/\/(?:[^@/]*@)?|\/.*$/g, '');
  const [host = '', port = String(AMQP_PORT)] = address.split(':');
  const found = yield* resolveHost(process, host);
  const opened = found.ok ? yield* openConnection(process, found.address, Number(port)) : undefined;
  if (opened?.ok !== true) {
    const why = opened === undefined ? 'could not resolve hostname' : errorText(opened.error);
    throw new ToolFailure(`opening socket to ${host}:${port}: ${why}`);
  }
  const { connection } = opened.value;
  const reader = new RespReader(connection);
  return function* ask(...words) {
    yield* connection.write(encodeReply(words));
    const answer = yield* reader.reply();
    if (answer === undefined) throw new ToolFailure('connection closed unexpectedly');
    const { reply } = answer;
    if (typeof reply === 'object' && 'error' in reply)
      throw new ToolFailure(`server channel error 404, message: ${reply.error}`);
    return reply;
  };
}
