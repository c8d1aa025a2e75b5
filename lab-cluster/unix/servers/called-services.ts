// Finds the services that a program's environment variables name, and tries to connect with them.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import type { Bytes, Process } from '../program.ts';
import { withDeadline } from '../sockets/deadline.ts';
import { openConnection } from '../sockets/descriptors.ts';
import { resolveHost } from '../sockets/resolver.ts';

export interface CalledService {
  readonly host: Bytes;
  readonly port: number;
  /** `answers`, or why not. */
  readonly result: Bytes;
}

const MAX_SERVICES = 30;
const TIMEOUT_MS = 1000;

const PORT_OF_SCHEME: Readonly<Record<string, number>> = {
  amqp: 5672,
  http: 80,
  https: 443,
  mongodb: 27_017,
  mysql: 3306,
  nats: 4222,
  postgres: 5432,
  postgresql: 5432,
  redis: 6379,
};

/** The variables that Kubernetes itself sets for each Service. */
const SERVICE_LINK = /^KUBERNETES_|_SERVICE_HOST$|_SERVICE_PORT(?:_\w+)?$|_PORT(?:_\d+_TCP\w*)?$/;

export function* callServices(worker: Process): Task<readonly CalledService[]> {
  const called: CalledService[] = [];
  for (const [host, port, variable] of namedServices(worker.environment)) {
    called.push({ host, port, result: yield* tryService(worker, host, port, variable) });
  }
  return called;
}

/** `ADDR=host:port`, `URL=scheme://host`, and pairs such as `DB_HOST` and `DB_PORT`. */
function namedServices(
  environment: ReadonlyMap<Bytes, Bytes>,
): readonly (readonly [host: Bytes, port: number, variable: Bytes])[] {
  const found = new Map<Bytes, readonly [Bytes, number, Bytes]>();
  for (const [name, value] of environment) {
    if (SERVICE_LINK.test(name)) continue;
    const [, scheme = '', host = '', given] =
      /^(?:(\w+):\/\/)?(?:[^@/\s]*@)?([a-z][a-z0-9.-]*)(?::(\d+))?(?:[/?].*)?$/.exec(value) ?? [];
    const pair = name.endsWith('_HOST') ? environment.get(name.replace(/HOST$/, 'PORT')) : undefined;
    const port = Number(given ?? pair ?? PORT_OF_SCHEME[scheme] ?? 0);
    if (host !== '' && port > 0 && port < 65_536) found.set(`${host}:${port}`, [host, port, name]);
  }
  return [...found.values()].slice(0, MAX_SERVICES);
}

function* tryService(worker: Process, host: Bytes, port: number, assumedFrom: Bytes): Task<Bytes> {
  const found = yield* resolveHost(worker, host, { assumedFrom });
  if (!found.ok) return 'unknown host';
  const opened = yield* withDeadline(
    worker.system,
    TIMEOUT_MS,
    openConnection(worker, found.address, port, 'tcp', { assumedFrom }),
  );
  if (opened === undefined) return 'no answer';
  const { system } = worker;
  if (!opened.ok && found.address === '127.0.0.1' && system.hasUnknownSibling())
    return 'not known: another container of this pod may listen there';
  if (!opened.ok) return errorText(opened.error).toLowerCase();
  opened.value.close();
  return 'answers';
}
