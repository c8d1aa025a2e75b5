// Opens exec, attach and port-forward sessions with a pod, and turns the end of a remote command into kubectl's error.
// Models client-go/tools/remotecommand.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { TaskGroup } from '../../../base/sim/task-group.ts';
import type { Context, Session } from '../cli/context.ts';
import { caught, fail, KubectlError } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import { ClientSession } from '../client-session.ts';
import { podPath } from './find-pods.ts';

export const streamFlags = {
  stdin: { type: 'boolean', short: 'i', help: 'Pass standard input to the container.' },
  tty: { type: 'boolean', short: 't', help: 'Give the command a terminal.' },
  quiet: { type: 'boolean', short: 'q', help: 'Print only the output of the container.' },
} as const satisfies Flags;

export interface StreamOptions {
  readonly stdin: boolean;
  readonly tty: boolean;
  readonly quiet: boolean;
}

export type SessionRequest = Omit<ApiRequest, 'method'>;

/** `command`: undefined for attach. */
export function commandRequest(
  { metadata }: Pod,
  {
    container,
    command,
    stdin,
    tty,
  }: Omit<StreamOptions, 'quiet'> & { readonly container: string; readonly command?: readonly string[] },
): SessionRequest {
  const streams = { stdout: 'true', ...(stdin && { stdin: 'true' }), ...(tty ? { tty: 'true' } : { stderr: 'true' }) };
  return {
    path: podPath(metadata.namespace, metadata.name, command === undefined ? 'attach' : 'exec'),
    query: { container, ...(command && { command }), ...streams },
  };
}

/** Runs `use` with an open session, and closes it afterwards. `use` may spawn tasks in the group. */
export function* withSession<Result>(
  ctx: Context,
  request: SessionRequest,
  use: (session: ClientSession, group: TaskGroup) => Task<Result>,
): Task<Result> {
  const link = yield* connect(ctx, request);
  const group = new TaskGroup();
  const session = new ClientSession((receiver) => {
    group.spawn(
      (function* receive(): Task<void> {
        for (let message = yield* link.next(); message !== undefined; message = yield* link.next())
          receiver.message(message);
        receiver.end();
      })(),
    );
    return link;
  });
  try {
    return yield* group.run(use(session, group));
  } finally {
    link.close();
  }
}

/** Fails unless the remote command has ended with exit code 0. */
export function checkEnd({ exitCode, status }: ClientSession): void {
  if (exitCode === 0) return;
  if (exitCode === undefined)
    return fail(
      status?.message ?? 'error reading from error stream: websocket: close 1006 (abnormal closure): unexpected EOF',
    );
  const message = `command terminated with exit code ${exitCode}`;
  throw new KubectlError(message, { printed: message, exitCode });
}

/** Whether the session gets a terminal. That needs standard input, which must be a terminal itself. */
export function* usesTerminal(ctx: Context, { stdin, tty, quiet }: StreamOptions): Task<boolean> {
  if (!stdin || !tty) return false;
  if (ctx.process.descriptors.get(0)?.isTerminal === true) return true;
  if (!quiet) yield* ctx.complain('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  return false;
}

/** kubectl tries WebSocket, which is a GET, and then SPDY, which is a POST. It reports only the second refusal. */
function* connect(ctx: Context, request: SessionRequest): Task<Session> {
  try {
    return yield* ctx.connect({
      ...request,
      method: 'GET',
      headers: { 'sec-websocket-protocol': 'v5.channel.k8s.io' },
    });
  } catch (error) {
    if (caught(error).status === undefined) throw error;
  }
  try {
    return yield* ctx.connect({ ...request, method: 'POST' });
  } catch (error) {
    if (caught(error).status === undefined || !ctx.release.has('SessionErrorsWithoutStatus')) throw error;
    const prefix = request.path.endsWith('/portforward') ? 'error upgrading connection: ' : '';
    return fail(`${prefix}unable to upgrade connection: ${caught(error).message}`);
  }
}

export function checkNotCompleted({ status }: Pod, verb: 'exec into' | 'attach'): void {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed')
    fail(`cannot ${verb} a container in a completed pod; current phase is ${status.phase}`);
}
