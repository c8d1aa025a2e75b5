// `agnhost guestbook`: one program that is the front end, the primary store or a replica of a small application.
import type { Task } from '../../../base/sim/sim.ts';
import { formValues } from '../../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { runHttpServer } from '../http-program.ts';
import { callUrl } from './call.ts';
import { defineSubcommand, EXPECTATION_FAILED, fatal, jsonFields, log, NOT_FOUND } from './subcommand.ts';

const REGISTER_US = 15_000_000;
/** The Services to which the front end sends each command, as the image documents them. */
const BACKENDS = new Map([
  ['set', 'agnhost-primary'],
  ['get', 'agnhost-replica'],
]);

interface Store {
  readonly values: Map<Bytes, Bytes>;
  readonly replicas: Set<Bytes>;
  readonly backendPort: number;
}

export const guestbook = defineSubcommand({
  flags: { 'http-port': 80, 'backend-port': 6379, replicaof: '' },
  *run(process, { 'http-port': port, 'backend-port': backendPort, replicaof }) {
    // Simplified: a replica opens its port only after it has registered.
    const data = replicaof === '' ? {} : yield* register(process, `${replicaof}:${backendPort}`);
    if (data === undefined) return yield* fatal(process, `the primary ${replicaof} did not answer in time`);
    const store: Store = { values: new Map(Object.entries(data)), replicas: new Set(), backendPort };
    return yield* runHttpServer(process, {
      ports: [port],
      handle: (request, worker) => answer(store, request, worker),
    });
  },
});

/** Returns the data of the primary. */
function* register(process: Process, primary: Bytes): Task<Record<Bytes, Bytes> | undefined> {
  const { clock, network } = process.system;
  for (const endUs = clock.nowUs + REGISTER_US; clock.nowUs < endUs; yield* process.sleep(1000)) {
    const { text } = yield* callUrl(process, `http://${primary}/register?host=${network.addresses[0]}`);
    const { data } = jsonFields<{ data: Record<Bytes, Bytes> }>(text);
    if (data !== undefined) return data;
    yield* log(process, `cannot register yet: ${text}`);
  }
  return undefined;
}

function* answer(
  { values, replicas, backendPort }: Store,
  { path, query }: HttpRequest,
  worker: Process,
): Task<HttpResponse> {
  const form = formValues(query);
  const [key = '', value = '', host = '', command = ''] = ['key', 'value', 'host', 'cmd'].map((name) => form.get(name));
  switch (path) {
    case '/register':
      replicas.add(host);
      return textResponse(JSON.stringify({ data: Object.fromEntries(values) }));
    case '/get':
      return textResponse(JSON.stringify({ data: key === '' ? Object.fromEntries(values) : (values.get(key) ?? '') }));
    case '/set':
      if (key === '') return textResponse('the key must not be empty\n', 400);
      values.set(key, value);
      for (const replica of replicas) {
        const { ok, text } = yield* callUrl(worker, `http://${replica}:${backendPort}/set?${query}`);
        if (!ok) return textResponse(`${text}\n`, EXPECTATION_FAILED);
      }
      return textResponse('{"message":"Updated"}');
    case '/guestbook': {
      if (!BACKENDS.has(command)) return textResponse('cmd must be get or set\n', 400);
      const { ok, text } = yield* callUrl(worker, `http://${BACKENDS.get(command)}:${backendPort}/${command}?${query}`);
      return textResponse(text, ok ? 200 : EXPECTATION_FAILED);
    }
    default:
      return NOT_FOUND;
  }
}
