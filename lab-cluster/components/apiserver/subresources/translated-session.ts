// Sessions of clients that use version 5 of the remote command protocol. The API server accepts them before it has
// reached the kubelet, so it reports the kubelet's errors inside the session.
// Models apiserver/pkg/util/proxy/streamtranslator.go.
import type { KubeletSessionAnswer } from '../../../api/core/pod/kubelet-session.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { ServerMessage, SessionStatus } from '../../../api/shared/requests/session.ts';
import type { Backend } from '../../../base/sim/backend.ts';
import type { ResourceCall } from '../call.ts';
import { headerOf } from '../encoding/negotiation.ts';
import type { Answer } from '../rest/read.ts';
import { sessionOpened, serveEnd } from '../decisions.ts';

export function reportsInSession({ request, route }: ResourceCall): boolean {
  return (
    route.subresource !== 'portforward' &&
    headerOf(request, 'sec-websocket-protocol').split(/,\s*/).includes('v5.channel.k8s.io')
  );
}

/** `problem`: the kubelet's error, or why it could not be reached. */
export function translated(
  call: ResourceCall,
  kubelet: Backend<KubeletSessionAnswer, ServerMessage>,
  problem: KubeletSessionAnswer | string | undefined,
  url: string,
): Answer {
  const why =
    typeof problem === 'string'
      ? `error sending request: Post "${url}": ${problem}`
      : problem && `unable to upgrade connection: ${problem.text}`;
  return {
    response: { code: 101, body: undefined },
    session: (client) => {
      if (why !== undefined) {
        client.send({ type: 'exit', status: statusOf(internalError(why)) }, call.ctx);
        client.end(call.ctx);
        return { send: () => {}, end: () => {} };
      }
      let hasExited = false;
      kubelet.pass({
        send: (message, ctx) => {
          hasExited ||= message.type === 'exit';
          client.send(message.type === 'exit' ? { type: 'exit', status: reworded(message.status) } : message, ctx);
        },
        end: (ctx) => {
          // Upstream takes a lost connection to the kubelet for a success, because its streams end without an error.
          if (!hasExited) client.send({ type: 'exit', status: { metadata: {}, status: 'Success' } }, ctx);
          client.end(ctx);
        },
      });
      return { send: (message, ctx) => kubelet.send(message, ctx), end: () => kubelet.cancel() };
    },
    end: serveEnd(call, sessionOpened({ error: why }), 101),
  };
}

function statusOf({ kind: _, apiVersion: __, ...status }: ReturnType<typeof internalError>): SessionStatus {
  return status;
}

/** Upstream reads the runtime's status and writes a new one, which quotes the text of the first. */
function reworded(status: SessionStatus): SessionStatus {
  if (status.status === 'Success') return status;
  const code = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
  if (status.reason !== 'NonZeroExitCode' || code === undefined) return statusOf(internalError(status.message ?? ''));
  return {
    ...status,
    message: `command terminated with non-zero exit code: command terminated with exit code ${code}`,
  };
}
