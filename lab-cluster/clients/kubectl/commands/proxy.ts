// `kubectl proxy`: serves the API on a port of the user's computer, over HTTP and with the user's credentials.
// Models kubectl/pkg/proxy.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { formValues } from '../../../unix/http/paths.ts';
import { type HttpRequest, type HttpResponse, serveHttp, textResponse } from '../../../unix/http/server.ts';
import { serveConnections } from '../../../unix/sockets/serve-connections.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail } from '../cli/errors.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';

const PASSED_HEADERS: readonly string[] = ['accept', 'content-type', 'user-agent'];

const filterFlags = {
  'accept-hosts': {
    type: 'string',
    default: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$',
    help: 'Regular expressions for the hosts to accept.',
  },
  'accept-paths': { type: 'string', default: '^.*', help: 'Regular expressions for the paths to accept.' },
  'reject-paths': {
    type: 'string',
    default: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach',
    help: 'Regular expressions for the paths to reject.',
  },
  'reject-methods': {
    type: 'string',
    default: '^$',
    help: 'Regular expressions for the methods to reject, such as POST,PUT.',
  },
  'disable-filter': { type: 'boolean', help: 'Accept every request.' },
} as const satisfies Flags;

export const proxy = defineCommand({
  name: 'proxy',
  summary: 'Run a proxy to the Kubernetes API server',
  usage: '[--port=PORT]',
  example: `# Read the API with curl
kubectl proxy &
curl localhost:8001/api/v1/namespaces/default/pods`,
  flags: {
    ...filterFlags,
    port: { type: 'int', short: 'p', default: 8001, help: 'The port to listen on.' },
    address: { type: 'string', default: '127.0.0.1', help: 'The address to listen on.' },
  },
  *run(ctx, { flags }) {
    const { process } = ctx;
    const accepts = createFilter(flags);
    const port = flags.port || 32_768 + process.system.rng.below(28_232);
    if (port < 0 || port > 65_535) fail(`listen tcp: address ${port}: invalid port`);
    if (process.system.network.sockets.some(({ state, local }) => state === 'LISTEN' && local.endsWith(`:${port}`)))
      fail(`listen tcp ${flags.address}:${port}: bind: address already in use`);
    yield* ctx.print(`Starting to serve on ${flags.address}:${port}\n`);
    return yield* serveConnections(process, {
      ports: [port],
      serve: (worker, connection) =>
        serveHttp(worker, connection, { handle: (request) => pass(ctx, request, accepts) }),
    });
  },
});

function createFilter(flags: FlagValues<typeof filterFlags>): (request: HttpRequest) => boolean {
  if (flags['disable-filter']) return () => true;
  const anyOf = (list: string): ((text: string) => boolean) => {
    const patterns = list
      .split(',')
      .map((pattern) => goRegex(pattern))
      .map((regex) => (typeof regex === 'string' ? fail(regex) : regex));
    return (text) => patterns.some((regex) => regex.matcher(text).find());
  };
  const [acceptsHost, acceptsPath] = [anyOf(flags['accept-hosts']), anyOf(flags['accept-paths'])];
  const [rejectsMethod, rejectsPath] = [anyOf(flags['reject-methods']), anyOf(flags['reject-paths'])];
  return ({ method, path, headers }) => {
    const host = headers.find(([name]) => name.toLowerCase() === 'host')?.[1].replace(/:\d+$/, '') ?? '';
    return acceptsHost(host) && acceptsPath(path) && !rejectsMethod(method) && !rejectsPath(path);
  };
}

function* pass(ctx: Context, received: HttpRequest, accepts: (request: HttpRequest) => boolean): Task<HttpResponse> {
  if (!accepts(received)) return textResponse('Forbidden\n', 403);
  const { method, path, query, headers, body } = received;
  const parameters = Object.fromEntries([...formValues(query)].map(([name, value]) => [toText(name), toText(value)]));
  // Simplified: the HTTP server of the simulated computer sends whole responses only.
  if (['watch', 'follow'].some((name) => /^(1|true)$/.test(parameters[name] ?? '')))
    return textResponse('This kubectl proxy does not stream. Use kubectl get --watch or kubectl logs -f.\n', 501);
  const passed = headers
    .map(([name, value]) => [name.toLowerCase(), value] as const)
    .filter(([name]) => PASSED_HEADERS.includes(name));
  const request = {
    path: toText(path),
    query: parameters,
    headers: Object.fromEntries(passed),
    ...(body !== '' && { body: toText(body) }),
  };
  try {
    const { code, raw, body: object } = yield* ctx.send({ ...request, method: method as ApiRequest['method'] });
    return textResponse(
      toBytes(raw?.text ?? JSON.stringify(object, undefined, 2) ?? ''),
      code,
      raw?.contentType ?? 'application/json',
    );
  } catch (error) {
    return textResponse(toBytes(`${caught(error).message}\n`), 500);
  }
}
