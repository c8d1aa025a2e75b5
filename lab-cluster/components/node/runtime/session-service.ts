// Serves exec, attach and port-forward: connects the streams of a client with the processes of a container or the ports
// of a pod.
// Models containerd's internal/cri/server/streaming.go, and pkg/cri/streaming of the kubelet for the status of a
// command.
import { namespaceOfPod } from '../../../unix/sockets/pod-addresses.ts';
import type { SessionStatus } from '../../../api/shared/requests/session.ts';
import { STDERR, STDIN, STDOUT } from '../../../api/shared/requests/session.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { SessionStream } from '../../client/session-stream.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import type { CommandEnd, ProcessStreams } from './container-processes.ts';
import type { CriReply, CriSandbox, CriSessionRequest } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { commandEnded, connectionEnded } from './decisions.ts';
import { hasUserLeft } from './session-result.ts';
import { hexIdentifier } from './identifier.ts';
import { type SessionExchange, SessionStreams } from './session-streams.ts';

const SIGKILL_EXIT_CODE = 137;
/** Open connections of one client. Further ones are refused. */
const MAX_CONNECTIONS = 1_000;

type CommandRequest = Exclude<CriSessionRequest, { readonly op: 'PortForward' }>;

export function openSession(daemon: Daemon, request: CriSessionRequest, exchange: SessionExchange): void {
  if (request.op === 'PortForward') return forwardPorts(daemon, request.sandboxId, exchange);
  const container = daemon.table.containers.get(request.containerId);
  if (container?.state !== 'running') {
    const state = container === undefined ? 'not found' : `in CONTAINER_${container.state.toUpperCase()} state`;
    return refuse(exchange, `container is ${state}`);
  }
  daemon.sim.spawn(runCommand(daemon, request, exchange));
}

function* runCommand(daemon: Daemon, request: CommandRequest, exchange: SessionExchange): Task<void> {
  const { sim, table, processes } = daemon;
  const container = table.containers.get(request.containerId);
  const sandbox = table.sandboxes.get(container?.sandboxId ?? '');
  if (container === undefined || sandbox === undefined) return;
  const { namespace, podName } = sandbox.config;
  const verb = request.op === 'Exec' ? 'exec' : 'attach';
  const span = sim.trace.start('runtime', exchange.ctx, {
    verb,
    object: `pods/${namespace}/${podName}/${container.name}`,
  });
  exchange.reply({ ok: true, value: undefined } satisfies CriReply<undefined>, span);

  const session = new SessionStreams(exchange);
  session.ctx = span;
  const streams = standardStreams(session, request);
  session.listen();
  const end = new Promised<CommandEnd>();
  const stopped = (): void => end.settle({ exitCode: SIGKILL_EXIT_CODE });
  daemon.endCallbacks.set(container.id, [...(daemon.endCallbacks.get(container.id) ?? []), stopped]);
  sim.spawn(
    (function* (): Task<void> {
      const running =
        request.op === 'Exec'
          ? processes.exec(container, request.command, streams, span)
          : processes.attach(container, streams, span);
      end.settle(yield* running);
    })(),
  );
  const ended = yield* end.wait();
  const callbacks = daemon.endCallbacks.get(container.id);
  if (callbacks !== undefined)
    daemon.endCallbacks.set(
      container.id,
      callbacks.filter((act) => act !== stopped),
    );
  const command = request.op === 'Exec' ? request.command : [];
  const code = 'exitCode' in ended ? ended.exitCode : 126;
  const isLeft = 'exitCode' in ended && hasUserLeft(code, { command: command.join(' '), tty: request.tty });
  const decision = commandEnded({ command, ...ended, ...(isLeft && { isLeft }) });
  sim.trace.end(span, { ...decision, uid: container.podUid, code });
  if (code !== 0) daemon.onCommandFailed?.(span, command);
  session.send({ type: 'exit', status: statusOf(ended, command, hexIdentifier(`exec ${container.id} ${span.span}`)) });
  session.end();
}

export function standardStreams(
  session: SessionStreams,
  { stdin, tty }: Pick<CommandRequest, 'stdin' | 'tty'>,
): ProcessStreams {
  const stdout = session.stream(STDOUT);
  return {
    stdin: stdin ? session.stream(STDIN) : undefined,
    stdout,
    stderr: tty ? stdout : session.stream(STDERR),
    terminal: tty ? session.terminal : undefined,
  };
}

/** Models ServeExec of pkg/cri/streaming/remotecommand/exec.go. */
export function statusOf(end: CommandEnd, command: readonly string[], execId: string): SessionStatus {
  if ('startError' in end) {
    const why = `failed to start exec "${execId}": OCI runtime exec failed: exec failed: unable to start container process: ${end.startError}: unknown`;
    const {
      kind: _,
      apiVersion: __,
      ...status
    } = internalError(`error executing command in container: failed to exec in container: ${why}`);
    return status;
  }
  const { exitCode } = end;
  if (exitCode === 0) return { metadata: {}, status: 'Success' };
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: error executing command [${command.join(' ')}], exit code ${exitCode}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}

function forwardPorts(daemon: Daemon, sandboxId: string, exchange: SessionExchange): void {
  const { sim, table } = daemon;
  const sandbox = table.sandboxes.get(sandboxId);
  if (sandbox?.state !== 'ready') return refuse(exchange, `sandbox container "${sandboxId}" is not running`);
  exchange.reply({ ok: true, value: undefined } satisfies CriReply<undefined>, exchange.ctx);
  const session = new SessionStreams(exchange, (port, stream) => {
    if (session.connections > MAX_CONNECTIONS)
      fail(session, stream, `error forwarding port ${port}: too many connections`);
    else sim.spawn(connectPort(daemon, sandbox, port, session, stream));
  });
  session.listen();
}

function* connectPort(
  daemon: Daemon,
  sandbox: CriSandbox,
  port: number,
  session: SessionStreams,
  stream: SessionStream,
): Task<void> {
  const { sim, processes } = daemon;
  const { namespace, podName } = sandbox.config;
  const span: Context = sim.trace.start('runtime', session.ctx, {
    verb: 'connect',
    object: `pods/${namespace}/${podName}:${port}`,
  });
  const isOpen = yield* processes.connect(sandbox, port, stream, span);
  sim.trace.end(span, {
    ...connectionEnded({ port, wasOpen: isOpen }),
    uid: sandbox.config.podUid,
    code: isOpen ? 0 : 1,
  });
  if (!isOpen) return fail(session, stream, refusedText(sandbox, port));
  session.send({ type: 'end', stream: stream.number });
  session.remove(stream);
}

function fail(session: SessionStreams, stream: SessionStream, message: string): void {
  session.send({ type: 'failed', stream: stream.number, message });
  session.remove(stream);
}

function refusedText({ id, config }: CriSandbox, port: number): string {
  const namespace = `/var/run/netns/${namespaceOfPod(config.podUid)}`;
  const refused = (network: string, host: string): string =>
    `dial ${network} ${host}:${port}: connect: connection refused`;
  return (
    `error forwarding port ${port} to pod ${id}, uid : failed to execute portforward in network namespace "${namespace}": ` +
    `failed to connect to localhost:${port} inside namespace "${id}", IPv4: ${refused('tcp4', '127.0.0.1')} IPv6 ${refused('tcp6', '[::1]')} `
  );
}

function refuse(exchange: SessionExchange, message: string): void {
  exchange.reply({ ok: false, error: { code: 'Unknown', message } } satisfies CriReply<undefined>, exchange.ctx);
  exchange.end(exchange.ctx);
}
