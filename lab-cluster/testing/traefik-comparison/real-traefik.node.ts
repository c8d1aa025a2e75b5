// Starts the real Traefik for one situation, and collects its answers.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { type Answer, answerOf, type Outcome, type Recording } from './answer.ts';
import { close, freePorts, listen, LOOPBACK, send } from './loopback.node.ts';
import { BALANCER_ADDRESS, classesAndSecrets, serviceOf, SERVICES, type ShortService } from './shared-objects.ts';
import {
  ENTRY_POINTS,
  type EntryPoint,
  type Manifest,
  objectsOf,
  optionsOf,
  parseRequest,
  PROVIDER,
  type Situation,
} from './situation.ts';
import { standInApi } from './stand-in-api.node.ts';

type Ports = Readonly<Record<EntryPoint, number>>;

interface LogLine
  extends Readonly<Partial<Record<'level' | 'message' | 'error' | 'providerName' | 'routerName' | 'ingress', string>>> {
  readonly config?: { readonly http?: { readonly routers?: object } };
}

const POLL_MS = 400;
const MAX_POLLS = 100;
/** Like the nodes of a simulated cluster, this one has no ExternalIP. */
const NODE = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'node-1' },
  status: { addresses: [{ type: 'InternalIP', address: LOOPBACK }] },
};

/**
 * `backends` has the port of each backend. `home` is an empty folder, so that Traefik finds no configuration file
 * there.
 */
export async function askTraefik(
  situation: Situation,
  backends: ReadonlyMap<string, number>,
  home: string,
): Promise<Recording['situations'][string]> {
  const addresses = new Map<string, readonly unknown[]>(situation.ingresses.map(({ name }) => [name, []]));
  const objects = [NODE, ...classesAndSecrets(), ...objectsOf(situation)];
  const api = standInApi(objects, addresses);
  const endpoint = `${PROVIDER}.endpoint=http://${LOOPBACK}:${await listen(api)}`;
  const [web = 0, websecure = 0, traefik = 0, closed = 0] = await freePorts(4);
  const ports = { web, websecure, traefik };
  objects.push(...SERVICES.flatMap((service) => onLoopback(service, backends, closed)));

  const ownOptions = [endpoint, '--log.level=DEBUG', '--log.format=json', '--providers.providersthrottleduration=10ms'];
  const options = [...optionsOf(situation, (name) => `${LOOPBACK}:${ports[name]}`), ...ownOptions];
  const env = { PATH: process.env.PATH, HOME: home, KUBE_FEATURE_WatchListClient: 'false' };
  const child = spawn('traefik', options, { cwd: home, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const log: LogLine[] = [];
  createInterface({ input: child.stdout }).on('line', (line) =>
    log.push(line.startsWith('{') ? (JSON.parse(line) as LogLine) : {}),
  );
  try {
    const answers = await settledAnswers(situation, ports, log);
    const errors = errorsIn(log);
    return {
      answers,
      ...(situation.compares === 'status' ? { addresses: Object.fromEntries(addresses) } : {}),
      ...(errors.length > 0 ? { errors } : {}),
    };
  } finally {
    child.kill('SIGKILL');
    await ended;
    await close(api);
  }
}

/** Returns the Service with its EndpointSlice. Everything that Traefik may connect to is a port of the recorder. */
function onLoopback(
  service: ShortService,
  backends: ReadonlyMap<string, number>,
  closedPort: number,
): readonly Manifest[] {
  const { name, namespace = 'default', backend, portName = 'http', targetPort, spec } = service;
  if (spec?.type === 'ExternalName')
    return [
      serviceOf({ ...service, port: backends.get('a') ?? closedPort, spec: { ...spec, externalName: LOOPBACK } }),
    ];
  const status = spec?.type === 'LoadBalancer' ? { loadBalancer: { ingress: [{ ip: BALANCER_ADDRESS }] } } : {};
  const slice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name, namespace, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ...(backend !== undefined && {
      ports: [{ name: portName, port: targetPort === undefined ? backends.get(backend) : closedPort }],
      endpoints: [{ addresses: [LOOPBACK], conditions: { ready: true, serving: true } }],
    }),
  };
  return [{ ...serviceOf(service), status }, slice];
}

/**
 * Traefik does not log that its routes are in use. So this waits until it builds them, and its answers are the same
 * three times.
 */
async function settledAnswers(
  situation: Situation,
  ports: Ports,
  log: readonly LogLine[],
): Promise<Outcome['answers']> {
  const rounds: unknown[] = [];
  for (let poll = 0; poll < MAX_POLLS; poll++) {
    await setTimeout(POLL_MS);
    if (!hasBuiltRoutes(log)) continue;
    // Traefik can drop a TLS connection while it starts.
    const answers = await answersOf(situation, ports).catch(String);
    const isStable = rounds.length >= 2 && rounds.slice(-2).every((earlier) => isDeepStrictEqual(earlier, answers));
    if (isStable && typeof answers !== 'string') return answers;
    rounds.push(answers);
  }
  throw new Error(
    `Traefik gave no stable answers for "${situation.name}": ${JSON.stringify([rounds.at(-1), ...errorsIn(log)])}`,
  );
}

function hasBuiltRoutes(log: readonly LogLine[]): boolean {
  const received = log.findLast(
    ({ message, providerName }) => message === 'Configuration received' && providerName === 'kubernetes',
  );
  if (received === undefined) return false;
  return (
    received.config?.http?.routers === undefined || log.some(({ routerName }) => routerName?.endsWith('@kubernetes'))
  );
}

async function answersOf(situation: Situation, ports: Ports): Promise<Outcome['answers']> {
  const answers: Record<string, Answer> = {};
  for (const text of situation.requests) {
    const request = parseRequest(text);
    const response = await send(request, ports[request.entryPoint]);
    const location = response.location?.replace(`:${ports.websecure}/`, `:${ENTRY_POINTS.websecure}/`);
    answers[text] = answerOf({ ...response, location }, situation);
  }
  return answers;
}

function errorsIn(log: readonly LogLine[]): readonly string[] {
  const errors = log.filter(({ level }) => level === 'error' || level === 'fatal');
  return [
    ...new Set(errors.map(({ ingress, message, error }) => [ingress, message, error].filter(Boolean).join(': '))),
  ].sort();
}
