// Connects the API server with the container runtime, for exec, attach and port-forward.
// Models getExec, getAttach and getPortForward of pkg/kubelet/server/server.go, and GetExec of
// pkg/kubelet/kubelet_pods.go.
import type { KubeletSessionAnswer, KubeletSessionRequest } from '../../../api/core/pod/kubelet-session.ts';
import type { ServerMessage } from '../../../api/shared/requests/session.ts';
import { Backend } from '../../../base/sim/backend.ts';
import type { Exchange, Task } from '../../../base/sim/sim.ts';
import type { CriReply, CriSessionRequest } from '../runtime/cri.ts';
import type { Kubelet } from './kubelet-state.ts';

export type PodSessionExchange = Exchange<unknown, KubeletSessionAnswer, ServerMessage>;

export function* openPodSession(
  kubelet: Kubelet,
  request: KubeletSessionRequest,
  exchange: PodSessionExchange,
): Task<void> {
  const { ctx } = exchange;
  const refuse = (code: number, text: string): void => {
    exchange.reply({ code, text }, ctx);
    exchange.end(ctx);
  };
  const target = locate(kubelet, request);
  if ('code' in target) return refuse(target.code, target.text);
  const runtime = new Backend<CriReply<undefined>, ServerMessage>();
  exchange.onClose(() => runtime.cancel());
  const opened = yield* runtime.open(kubelet.sim.net, kubelet.options.runtimeAddress, target, ctx);
  if (typeof opened === 'string')
    return refuse(500, `rpc error: code = Unavailable desc = connection error: ${opened}`);
  if (!opened.ok) return refuse(500, `rpc error: code = ${opened.error.code} desc = ${opened.error.message}`);
  exchange.reply({ code: 101, text: '' }, ctx);
  exchange.onFrame((message, cause) => runtime.send(message, cause));
  runtime.pass({ send: (message, cause) => exchange.send(message, cause), end: (cause) => exchange.end(cause) });
}

/** Finds the running container or sandbox in the kubelet's cache of the runtime. */
function locate(kubelet: Kubelet, request: KubeletSessionRequest): CriSessionRequest | KubeletSessionAnswer {
  const key = `${request.namespace}/${request.pod}`;
  const worker = [...kubelet.workers.values()].find((each) => each.key === key && !each.gone);
  if (worker === undefined) return { code: 404, text: 'pod does not exist' };
  const { sandboxes, containers } = kubelet.cache.get(worker.uid);
  if (request.path === 'portForward') {
    const sandbox = sandboxes.find(({ state }) => state === 'ready');
    if (sandbox === undefined) return { code: 500, text: `pod not found ("${request.pod}_${request.namespace}")` };
    return { op: 'PortForward', sandboxId: sandbox.id };
  }
  const container = containers.find(({ name, state }) => name === request.container && state === 'running');
  if (container === undefined) return { code: 500, text: `container not found ("${request.container}")` };
  const { stdin, tty } = request;
  const streams = { containerId: container.id, stdin, tty };
  return request.path === 'attach'
    ? { op: 'Attach', ...streams }
    : { op: 'Exec', command: request.command, ...streams };
}
