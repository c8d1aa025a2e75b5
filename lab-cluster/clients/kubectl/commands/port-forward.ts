// `kubectl port-forward`: listens on ports of the user's computer, and passes each connection to a pod.
// Models kubectl/pkg/cmd/portforward and client-go/tools/portforward.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { TaskGroup } from '../../../base/sim/task-group.ts';
import { Promised } from '../../../base/sim/task.ts';
import { isIpv4, parseIp } from '../../../base/text/ip.ts';
import type { Connection, Listener } from '../../../unix/network.ts';
import { keepSocket } from '../../../unix/sockets/descriptors.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { type ClientSession, joinConnection } from '../client-session.ts';
import { containersOf, findObject, podPath, podsOf, podTimeoutFlag, withPodType } from '../pods/find-pods.ts';
import { withSession } from '../pods/pod-session.ts';

interface Forward {
  /** 0: any free port. */
  readonly local: number;
  readonly remote: number;
}

interface OpenForward extends Forward {
  readonly listener: Listener;
}

const FREE_PORTS = { first: 32_768, count: 28_232 };

export const portForward = defineCommand({
  name: 'port-forward',
  summary: 'Forward one or more local ports to a pod',
  usage: 'TYPE/NAME [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]',
  example: `# Reach port 80 of a Service's pod at localhost:8080, while the shell stays free
kubectl port-forward service/web 8080:80 &
curl localhost:8080`,
  completes: { namesOf: 'pods' },
  flags: {
    ...podTimeoutFlag,
    address: { type: 'strings', default: ['localhost'], help: 'The addresses to listen on.' },
  },
  *run(ctx, { args, flags }) {
    const [name, ...ports] = args;
    if (name === undefined || ports.length === 0)
      throw ctx.usageError('TYPE/NAME and list of ports are required for port-forward');
    const object = yield* findObject(ctx, { args: [withPodType(name)] });
    const [pod] = yield* podsOf(ctx, object, { purpose: 'session', timeoutMs: flags['pod-running-timeout'] });
    const forwards = ports.map((text) => forwardOf(text, object, pod));
    if (pod.status?.phase !== 'Running')
      fail(`unable to forward port because pod is not running. Current status=${pod.status?.phase}`);
    const hosts = flags.address.flatMap(hostsOf);
    const path = podPath(pod.metadata.namespace, pod.metadata.name, 'portforward');
    yield* withSession(ctx, { path }, function* (session, group) {
      const open = yield* listen(ctx, forwards, hosts);
      const connections = { count: 0 };
      for (const forward of open) {
        group.spawn(accept({ ctx, session, group, connections }, forward));
        group.spawn(shareWithRealComputer(ctx, path, forward));
      }
      let isInterrupted = false;
      ctx.process.onSignal('INT', () => {
        isInterrupted = true;
        session.close();
      });
      yield* session.ended.wait();
      if (!isInterrupted) fail('lost connection to pod');
    });
  },
});

function hostsOf(address: string): readonly string[] {
  if (address === 'localhost') return ['127.0.0.1', '[::1]'];
  if (isIpv4(address)) return [address];
  return parseIp(address) !== undefined ? [`[${address}]`] : fail(`${address} is not a valid IP`);
}

function forwardOf(text: string, object: KubeObject, pod: Pod): Forward {
  const parts = text.split(':');
  if (parts.length > 2) fail(`invalid port format '${text}'`);
  const named = parts.at(-1) ?? '';
  const { port, remote } = object.kind === 'Service' ? servicePort(object as Service, named, pod) : podPort(pod, named);
  const local = parts.length === 1 ? port : parts[0] === '' ? 0 : portNumber(parts[0] ?? '', 'local');
  return remote === 0 ? fail('remote port must be > 0') : { local, remote };
}

function podPort(pod: Pod, text: string): { readonly port: number; readonly remote: number } {
  const declared = containersOf(pod).flatMap(({ ports = [] }) => ports);
  const port = /^\d+$/.test(text)
    ? portNumber(text, 'remote')
    : (declared.find(({ name }) => name === text)?.containerPort ??
      fail(`Pod '${pod.metadata.name}' does not have a named port '${text}'`));
  return { port, remote: port };
}

function servicePort(
  { metadata, spec }: Service,
  text: string,
  pod: Pod,
): { readonly port: number; readonly remote: number } {
  const isNumber = /^\d+$/.test(text);
  const found = spec.ports?.filter(({ name, port }) => (isNumber ? port === Number(text) : name === text)) ?? [];
  if (found.length === 0)
    fail(
      isNumber
        ? `Service ${metadata.name} does not have a service port ${text}`
        : `Service '${metadata.name}' does not have a named port '${text}'`,
    );
  const { port, targetPort = port } =
    found.find(({ protocol }) => protocol !== 'UDP') ?? fail(`UDP protocol is not supported for ${text}`);
  return { port, remote: spec.clusterIP === 'None' ? port : podPort(pod, String(targetPort)).remote };
}

function portNumber(text: string, side: 'local' | 'remote'): number {
  const problem = !/^\d+$/.test(text) ? 'invalid syntax' : Number(text) > 65_535 ? 'value out of range' : undefined;
  return problem === undefined
    ? Number(text)
    : fail(`error parsing ${side} port '${text}': strconv.ParseUint: parsing "${text}": ${problem}`);
}

function* listen(ctx: Context, forwards: readonly Forward[], hosts: readonly string[]): Task<readonly OpenForward[]> {
  const { network, rng } = ctx.process.system;
  const open: OpenForward[] = [];
  for (const { local: wanted, remote } of forwards) {
    const local = wanted || FREE_PORTS.first + rng.below(FREE_PORTS.count);
    const listening = network.listen(local);
    if (listening.ok) {
      keepSocket(ctx.process, listening.value);
      open.push({ local, remote, listener: listening.value });
      yield* ctx.print(hosts.map((host) => `Forwarding from ${host}:${local} -> ${remote}\n`).join(''));
      continue;
    }
    const errors = hosts.map(
      (host) =>
        `unable to create listener: Error listen tcp${host.startsWith('[') ? 6 : 4} ${host}:${local}: bind: address already in use`,
    );
    yield* ctx.complain(
      `Unable to listen on port ${local}: Listeners failed to create with the following errors: [${errors.join(' ')}]\n`,
    );
  }
  const all = forwards.map(({ local, remote }) => `{${local} ${remote}}`).join(' ');
  return open.length > 0 ? open : fail(`unable to listen on any of the requested ports: [${all}]`);
}

interface Forwarder {
  readonly ctx: Context;
  readonly session: ClientSession;
  readonly group: TaskGroup;
  /** Each connection of the session has a new number. */
  readonly connections: { count: number };
}

function* accept(forwarder: Forwarder, forward: OpenForward): Task<void> {
  for (
    let connection = yield* forward.listener.accept();
    connection !== undefined;
    connection = yield* forward.listener.accept()
  )
    forwarder.group.spawn(pass(forwarder, forward, connection));
}

function* pass(
  { ctx, session, connections }: Forwarder,
  { local, remote }: Forward,
  connection: Connection,
): Task<void> {
  const stream = ++connections.count;
  const descriptor = keepSocket(ctx.process, connection);
  yield* ctx.print(`Handling connection for ${local}\n`);
  session.send({ type: 'connect', stream, port: remote });
  yield* joinConnection(session, stream, connection);
  ctx.process.descriptors.delete(descriptor);
  const failure = session.failures.get(stream);
  if (failure === undefined) return;
  const time = new Date(ctx.dateMs).toISOString().replace(/^\d+-(\d+)-(\d+)T(.*)Z$/, '$1$2 $3000');
  const error = JSON.stringify(`an error occurred forwarding ${local} -> ${remote}: ${failure}`);
  yield* ctx.complain(
    `E${time} ${String(ctx.process.pid).padStart(7)} portforward.go:424] "Unhandled Error" err=${error}\n`,
  );
  session.close();
}

/** In VS Code, the user's browser reaches the port, too. */
function* shareWithRealComputer(ctx: Context, path: string, { local, remote }: Forward): Task<void> {
  const opened = new Promised<number>();
  const request = { ...(yield* ctx.identity({ method: 'POST', path })), method: 'POST', path } as const;
  const close = ctx.link.forwardRealPort?.({ request: ctx.action?.marked(request) ?? request, local, remote }, (port) =>
    opened.settle(port),
  );
  if (close === undefined) return;
  ctx.atExit(close);
  const port = yield* opened.wait();
  if (port !== local)
    yield* ctx.complain(
      `Port ${local} of your real computer is not free. Your browser reaches the pod at 127.0.0.1:${port}\n`,
    );
}
