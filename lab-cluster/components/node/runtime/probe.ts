// Sends the network probes of a kubelet to a container. Programs that answer every path with their page are not asked.
// Models pkg/kubelet/prober and pkg/probe, including their messages.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { probeHttp, probeTcp } from '../../../unix/http/probe.ts';
import { matchesRoute } from '../../../unix/http/paths.ts';
import { withDeadline } from '../../../unix/sockets/deadline.ts';
import { isLoopback } from '../../../unix/sockets/loopback.ts';
import type { ComponentSocket } from './component-types.ts';
import { type ContainerRecord, containersOf, containerTable } from './container-table.ts';
import type { ProbeAction, ProbeResult } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { probeGrpc } from './grpc-probe.ts';
import { connectFromNode, connectOnNode, isPortOpen } from './pod-ports.ts';
import { probeFailures } from './probe-failures.ts';
import { HTTP_TIMED_OUT, probeHost, urlOf } from './probe-host.ts';
import { acceptsAt } from './service-targets.ts';

interface ProbeTarget {
  readonly container: ContainerRecord;
  readonly ip: string;
}

type HttpAction = Extract<ProbeAction, { kind: 'http' }>;

export function* probeContainer(
  daemon: Daemon,
  target: ProbeTarget,
  action: ProbeAction,
  ctx: Context,
): Task<ProbeResult> {
  const { sim } = daemon;
  const { container, ip } = target;
  const { port } = action;
  const failure = probeFailures.get(container.config)?.(action);
  if (failure !== undefined) return { success: false, output: failure };
  const { sockets } = container.program;
  if (action.kind === 'grpc') {
    const isServed = sockets?.some((socket) => socket.port === port && socket.grpcServices?.includes(action.service));
    return isServed || (container.fault === undefined && isUnknownServer(sim, container, port))
      ? { success: true, output: 'service healthy' }
      : yield* probeGrpc(sim, ip, action, ctx);
  }
  const { host = ip } = action;
  const isForNode = isLoopback(host) || host === '0.0.0.0';
  if (host !== ip && !isForNode) return yield* probeHost(daemon, host, action, ctx);
  const connect = (toPort: number): ReturnType<typeof connectFromNode> =>
    isForNode ? connectOnNode(sim, toPort) : connectFromNode(sim, ip, toPort);
  const reachesPod = !isForNode || ip === sim.machine.address;
  if (sockets !== undefined) return answerOfSockets(sockets, host, action);
  if (action.kind === 'tcp')
    return reachesPod && isPortOpen(sim, ip, port)
      ? { success: true, output: '' }
      : yield* probeTcp(connect, host, port);
  if (reachesPod && isComputed(container, action) && acceptsAt(sim.machine, container, port, sim.clock.nowUs)) {
    return computedAnswer(container, ip, action);
  }
  const { scheme, path, userAgent, headers = [], timeoutSeconds = 1 } = action;
  const given = headers.map(({ name, value }) => [name, value] as const);
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, ctx.background, act) };
  const result = yield* withDeadline(
    timers,
    timeoutSeconds * 1000,
    probeHttp(connect, { scheme, host, port, path, userAgent, headers: given }),
  );
  return result ?? { success: false, output: `Get "${urlOf(ip, action)}": ${HTTP_TIMED_OUT}` };
}

/** Whether the answer is the image's one page, so that no process has to be asked. */
function isComputed({ isProcess, definition, fault }: ContainerRecord, { path }: HttpAction): boolean {
  if (isProcess || definition.server !== undefined || fault !== undefined) return false;
  return !definition.routes.some((route) => matchesRoute(route, 'GET', path.replace(/\?.*/, '').replace(/^\/?/, '/')));
}

/**
 * Simplified: a program of which only the pod's ports are known answers each gRPC probe, because its manifest has the
 * probe.
 */
function isUnknownServer({ machine, clock }: Sim, { sandboxId }: ContainerRecord, port: number): boolean {
  return containersOf(containerTable(machine), sandboxId).some(
    (each) =>
      each.definition.server === undefined &&
      each.definition.ports === undefined &&
      acceptsAt(machine, each, port, clock.nowUs),
  );
}

/** For a component whose flags say where it listens. */
function answerOfSockets(
  sockets: readonly ComponentSocket[],
  host: string,
  action: Exclude<ProbeAction, { kind: 'grpc' }>,
): ProbeResult {
  const address = host === 'localhost' ? '127.0.0.1' : host;
  const socket = sockets.find((each) => each.port === action.port && [address, '0.0.0.0'].includes(each.address));
  const refused = `dial tcp ${address}:${action.port}: connect: connection refused`;
  if (action.kind === 'tcp') return { success: socket !== undefined, output: socket === undefined ? refused : '' };
  const fail = (why: string): ProbeResult => ({ success: false, output: `Get "${urlOf(host, action)}": ${why}` });
  if (socket === undefined) return fail(refused);
  if (action.scheme === 'https' && !socket.isTls) return fail('http: server gave HTTP response to HTTPS client');
  const isKnown = socket.paths?.includes(/^\/?([^/?]*)/.exec(action.path)?.[1]?.replace(/^/, '/') ?? '') ?? true;
  const status = action.scheme === 'http' && socket.isTls ? 400 : isKnown ? 200 : socket.otherStatus;
  return status === 200
    ? { success: true, output: 'HTTP 200' }
    : { success: false, output: `HTTP probe failed with statuscode: ${status}` };
}

function computedAnswer({ program }: ContainerRecord, ip: string, action: HttpAction): ProbeResult {
  const { port, scheme } = action;
  const { page, plainPorts = [], tlsPorts = [] } = program;
  const fail = (why: string): ProbeResult => ({ success: false, output: `Get "${urlOf(ip, action)}": ${why}` });
  if (page === undefined) return fail('net/http: HTTP/1.x transport connection broken: malformed HTTP response');
  if (scheme === 'https' && plainPorts.includes(port)) return fail('http: server gave HTTP response to HTTPS client');
  if (scheme === 'http' && tlsPorts.includes(port))
    return { success: false, output: 'HTTP probe failed with statuscode: 400' };
  return { success: true, output: 'HTTP 200' };
}
