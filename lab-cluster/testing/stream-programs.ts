// Small programs for tests of exec, attach and port-forward: cat, echo, exit codes, endless output, and servers that answer.
import type { Bytes } from '../api/shared/requests/session.ts';
import type {
  ByteReader,
  ByteWriter,
  CommandEnd,
  ContainerProcesses,
  ProcessStreams,
  TerminalSize,
} from '../components/node/runtime/container-processes.ts';
import type { Sim, Task } from '../base/sim/sim.ts';
import { Promised, sleep } from '../base/sim/task.ts';

const BLOCK: Bytes = 'x'.repeat(64 * 1024);
const MOST_BYTES = 1_000_000_000;

export function streamPrograms(sim: Sim): ContainerProcesses {
  return {
    exec: (_container, command, streams) => run(sim, command, streams),
    attach: (_container, streams) => run(sim, ['cat'], streams),
    *connect(_sandbox, port, client) {
      if (port === 80) yield* answerRequests(client);
      else if (port === 7) yield* copy(client, client);
      else return false;
      return true;
    },
  };
}

function* run(sim: Sim, [name = '', ...args]: readonly string[], streams: ProcessStreams): Task<CommandEnd> {
  const { stdin, stdout, stderr, terminal } = streams;
  switch (name) {
    case 'cat':
      if (stdin !== undefined) yield* copy(stdin, stdout);
      return { exitCode: 0 };
    case 'count': {
      let count = 0;
      for (let bytes = yield* read(stdin); bytes !== ''; bytes = yield* read(stdin)) count += bytes.length;
      yield* stdout.write(`${count}\n`);
      return { exitCode: 0 };
    }
    case 'echo':
      yield* stdout.write(`${args.join(' ')}\n`);
      return { exitCode: 0 };
    case 'complain':
      yield* stderr.write(`${args.join(' ')}\n`);
      return { exitCode: 3 };
    case 'zeros': {
      for (let left = Math.min(Number(args[0] ?? MOST_BYTES), MOST_BYTES); left > 0; left -= BLOCK.length)
        if (!(yield* stdout.write(left < BLOCK.length ? BLOCK.slice(0, left) : BLOCK))) return { exitCode: 141 };
      return { exitCode: 0 };
    }
    case 'size': {
      // A client sends its size shortly after the command has started.
      const first = new Promised<TerminalSize>();
      terminal?.onResize((size) => first.settle(size));
      const { columns, rows } = yield* first.wait();
      yield* stdout.write(`${columns}x${rows}\r\n`);
      return { exitCode: 0 };
    }
    case 'sleep':
      yield* sleep(sim, Number(args[0] ?? 0) * 1000);
      return { exitCode: 0 };
  }
  return { startError: `exec: "${name}": executable file not found in $PATH` };
}

function* read(stdin: ByteReader | undefined): Task<Bytes> {
  return stdin === undefined ? '' : yield* stdin.read();
}

function* copy(from: ByteReader, to: ByteWriter): Task<void> {
  for (;;) {
    const bytes = yield* from.read();
    if (bytes === '' || !(yield* to.write(bytes))) return;
  }
}

/** A web server with one short page. */
function* answerRequests(client: ByteReader & ByteWriter): Task<void> {
  let received = '';
  for (let bytes = yield* client.read(); bytes !== ''; bytes = yield* client.read()) {
    received += bytes;
    const requests = received.split('\r\n\r\n');
    received = requests.pop() ?? '';
    for (const _ of requests) if (!(yield* client.write('HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello\n'))) return;
  }
}
