// The HTTPS port of the API server for programs in pods: `curl https://kubernetes/api`. Tokens and certificates decide
// what they may do.
import type { ApiRequest, Parameters } from '../../api/shared/requests/request.ts';
import type { Transport } from '../client/client.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { formValues } from '../../unix/http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../unix/http/server.ts';
import type { Program } from '../../unix/program.ts';
import { runHttpServer } from '../../unix/servers/http-program.ts';
import { setIdlePort, socketsAt } from '../../unix/sockets/machine-sockets.ts';
import { CLIENT_PAIR_HEADER } from '../../unix/sockets/tls.ts';
import { certificateOf, clientOf } from './api-port-tls.ts';
import { launchServer } from './machine-server.ts';

const NAME = 'kube-apiserver';
const PORT = 6443;

/** Starts to listen when the first program connects. `sim`: the process of the API server. */
export function serveApiPort(sim: Sim, transport: Transport): void {
  const { machine } = sim;
  const { address } = machine;
  const run: Program = (process) =>
    runHttpServer(process, {
      ports: [PORT],
      tlsPorts: [PORT],
      certificateOf: () => certificateOf(sim),
      handle: (request) => answer(sim, transport, request),
    });
  // The machine's other ports belong to the kubelet, and to pods with the host's network.
  setIdlePort(machine, PORT, {
    isOpen: () => sim.isAlive(),
    isLocal: false,
    *start() {
      yield* launchServer(sim, { name: NAME, address, run });
      return { close: () => socketsAt(machine, address).closePort(PORT) };
    },
  });
}

/** Simplified: a watch or a log that is followed gets status 501. */
function* answer(sim: Sim, transport: Transport, request: HttpRequest): Task<HttpResponse> {
  const query = Object.fromEntries([...formValues(request.query)].map(([name, value]) => [name, toText(value)]));
  if (['watch', 'follow'].some((name) => !['0', 'false', undefined].includes(query[name]))) {
    return textResponse('kubelab does not simulate watches of programs in pods\n', 501);
  }
  const reply = yield* transport.send(
    { ...apiRequest(request, query), ...clientOf(sim, request) },
    { span: sim.startedBy.span, background: true },
  );
  if (!reply.ok) return textResponse('', 504);
  const { code, body, raw, headers = {} } = reply.value;
  const type = raw?.contentType ?? 'application/json';
  const text = raw?.text ?? `${JSON.stringify(body, undefined, 2)}\n`;
  return { status: code, headers: [['Content-Type', type], ...Object.entries(headers)], body: toBytes(text) };
}

function apiRequest({ method, path, headers, body }: HttpRequest, query: Parameters): ApiRequest {
  const { [CLIENT_PAIR_HEADER]: _pair, ...names } = Object.fromEntries(
    headers.map(([name, value]) => [name.toLowerCase(), toText(value)]),
  );
  return {
    method: method as ApiRequest['method'],
    path: toText(path),
    query,
    headers: names,
    ...(body === '' ? {} : { body: toText(body) }),
  };
}
