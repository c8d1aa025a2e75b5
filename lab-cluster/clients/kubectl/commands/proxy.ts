// `kubectl proxy`: serves the API on a port of the user's computer, over HTTP and with the user's credentials.
// Models kubectl/pkg/proxy.
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { formValues } from '../../../unix/http/paths.ts';
import { type HttpRequest, type HttpResponse, serveHttp, textResponse } from '../../../unix/http/server.ts';
import { serveConnections } from '../../../unix/sockets/serve-connections.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';

const REJECTED_PATHS = /^\/api\/.*\/pods\/.*\/(exec|attach)/;
const PASSED_HEADERS: readonly string[] = ['accept', 'content-type', 'user-agent'];

export const proxy = defineCommand({
  name: 'proxy',
  summary: 'Run a proxy to the Kubernetes API server',
  usage: '[--port=PORT]',
  example: `# Read the API with curl
kubectl proxy &
curl localhost:8001/api/v1/namespaces/default/pods`,
  flags: {
    port: { type: 'int', short: 'p', default: 8001, help: 'The port to listen on.' },
    address: { type: 'string', default: '127.0.0.1', help: 'The address to listen on.' },
  },
  *run(ctx, { flags }) {
    const { process } = ctx;
    const port = flags.port || 32_768 + process.system.rng.below(28_232);
    if (port < 0 || port > 65_535) fail(`listen tcp: address ${port}: invalid port`);
    if (process.system.network.sockets.some(({ state, local }) => state === 'LISTEN' && local.endsWith(`:${port}`)))
      fail(`listen tcp ${flags.address}:${port}: bind: address already in use`);
    yield* ctx.print(`Starting to serve on ${flags.address}:${port}\n`);
    return yield* serveConnections(process, {
      ports: [port],
      serve: (worker, connection) => serveHttp(worker, connection, { handle: (request) => pass(ctx, request) }),
    });
  },
});

function* pass(ctx: Context, { method, path, query, headers, body }: HttpRequest): Task<HttpResponse> {
  if (REJECTED_PATHS.test(path)) return textResponse('Forbidden\n', 403);
  const parameters = Object.fromEntries([...formValues(query)].map(([name, value]) => [toText(name), toText(value)]));
  // Simplified: the HTTP server of the simulated computer sends whole responses only.
  if (['watch', 'follow'].some((name) => /^(1|true)$/.test(parameters[name] ?? '')))
    return textResponse('This kubectl proxy does not stream. Use kubectl get --watch or kubectl logs -f.\n', 501);
  const passed = headers.map(([name, value]) => [name.toLowerCase(), value] as const).filter(([name]) => PASSED_HEADERS.includes(name));
  const request = {
    path: toText(path),
    query: parameters,
    headers: Object.fromEntries(passed),
    ...(body !== '' && { body: toText(body) }),
  };
  try {
    const { code, raw, body: object } = yield* ctx.send({ ...request, method: method as ApiRequest['method'] });
    return textResponse(toBytes(raw?.text ?? JSON.stringify(object, undefined, 2) ?? ''), code, raw?.contentType ?? 'application/json');
  } catch (error) {
    return textResponse(toBytes(`${caught(error).message}\n`), 500);
  }
}
