// The parts of `agnhost netexec` that test the network between pods: its UDP commands, and /dial, which asks another pod.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import { exchange } from '../http/client.ts';
import { type HttpResponse, textResponse } from '../http/server.ts';
import type { Connection } from '../network.ts';
import type { Bytes, Process } from '../program.ts';
import { withDeadline } from '../sockets/deadline.ts';
import { keepSocket, openConnection } from '../sockets/descriptors.ts';
import { resolveHost } from '../sockets/resolver.ts';

const TIMEOUT_MS = 5000;
const EXPECTATION_FAILED = 417;

/** Answers `hostname`, `echo TEXT` and `clientip` in a thread. */
export function serveUdpCommands(process: Process, port: number): void {
  const serve = function* (thread: Process): Task<number> {
    const listening = thread.system.network.listenUdp(port);
    if (!listening.ok) return 1;
    keepSocket(thread, listening.value);
    while (!listening.value.isClosed) {
      const client = yield* listening.value.accept();
      if (client === undefined) continue;
      thread.fork((worker) => answerCommands(worker, client), { isThread: true, isDetached: true, descriptors: new Map([[3, client]]) });
    }
    return 0;
  };
  process.fork(serve, { isThread: true });
}

function* answerCommands({ system }: Process, client: Connection): Task<number> {
  for (let text = yield* client.read(); text !== ''; text = yield* client.read()) {
    const command = text.trim().toLowerCase();
    if (command === 'hostname') yield* client.write(system.hostname);
    else if (command === 'clientip') yield* client.write(client.remote);
    else if (command.startsWith('echo ')) yield* client.write(command.slice('echo '.length));
  }
  return 0;
}

export function* dial(worker: Process, query: ReadonlyMap<Bytes, Bytes>): Task<HttpResponse> {
  const missing = ['host', 'port', 'request'].find((name) => (query.get(name) ?? '') === '');
  if (missing !== undefined) return textResponse(`${missing} parameter not specified.\n`, 400);
  const errors: Bytes[] = [];
  const responses: Bytes[] = [];
  for (let left = Number(query.get('tries') ?? 1); left > 0; left--) {
    yield* worker.work(100);
    const asked = yield* ask(worker, query);
    if (asked.ok) responses.push(asked.text);
    else errors.push(asked.text);
  }
  const text = JSON.stringify({ ...(errors.length > 0 && { errors }), ...(responses.length > 0 && { responses }) });
  return textResponse(text, errors.length > 0 && responses.length === 0 ? EXPECTATION_FAILED : 200);
}

function* ask(worker: Process, query: ReadonlyMap<Bytes, Bytes>): Task<{ readonly ok: boolean; readonly text: Bytes }> {
  const [host = '', port = '', request = ''] = ['host', 'port', 'request'].map((name) => query.get(name));
  const protocol = query.get('protocol')?.toLowerCase() === 'udp' ? 'udp' : 'tcp';
  const found = yield* resolveHost(worker, host);
  if (!found.ok) return { ok: false, text: `dial ${protocol}: lookup ${host}: no such host` };
  const opened = yield* withDeadline(worker.system, TIMEOUT_MS, openConnection(worker, found.address, Number(port), protocol));
  const failure = (why: Bytes): { ok: false; text: Bytes } => ({ ok: false, text: `dial ${protocol} ${found.address}:${port}: ${why}` });
  if (opened?.ok !== true) return failure(errorText(opened?.error ?? 'ETIMEDOUT').toLowerCase());
  const { connection, close } = opened.value;
  const talk = function* (): Task<Bytes | undefined> {
    if (protocol === 'udp') return (yield* connection.write(request)).ok ? yield* connection.read() : undefined;
    const reply = yield* exchange(connection, { method: 'GET', target: `/${request}`, headers: [['Host', `${host}:${port}`]] });
    return reply.ok ? reply.response.body : undefined;
  };
  const text = yield* withDeadline(worker.system, TIMEOUT_MS, talk());
  close();
  return text === undefined ? failure('i/o timeout') : { ok: true, text };
}
