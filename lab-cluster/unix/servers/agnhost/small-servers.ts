// The servers of agnhost that have one simple answer: serve-hostname, liveness, test-webserver and porter.
import type { Task } from '../../../base/sim/sim.ts';
import { fileResponse } from '../../http/file-response.ts';
import { encodePath, formValues, normalPath } from '../../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import type { Process } from '../../program.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { runHttpServer } from '../http-program.ts';
import { serveDatagrams } from './datagrams.ts';
import { runHttpsServer } from './https.ts';
import { defineSubcommand, fatal, log, NOT_FOUND, sniffedResponse } from './subcommand.ts';
import { recordLimit } from '../../unsimulated.ts';

const HEALTHY_S = 10;

/** Simplified: it ends at once after SIGTERM. */
export const serveHostname = defineSubcommand({
  flags: { port: 9376, http: true, tcp: false, udp: false, close: false },
  *run(process, { port, http, tcp, udp, close }) {
    const { hostname } = process.system;
    if (http && (tcp || udp)) return yield* fatal(process, '--tcp and --udp need --http=false');
    if (udp) serveDatagrams(process, port, () => hostname);
    if (http)
      return yield* runHttpServer(process, {
        ports: [port],
        version: close ? '1.0' : '1.1',
        *handle() {
          return textResponse(hostname);
        },
      });
    return yield* serveConnections(process, {
      ports: tcp ? [port] : [],
      *serve(_, connection) {
        yield* connection.write(hostname);
      },
    });
  },
});

/** Is healthy for ten seconds, as the tutorial about liveness probes needs it. */
export const liveness = defineSubcommand({
  flags: { port: 8080 },
  run(process, { port }) {
    const { clock } = process.system;
    const startUs = clock.nowUs;
    const handle = function* answer({ path, query }: HttpRequest): Task<HttpResponse> {
      const seconds = (clock.nowUs - startUs) / 1_000_000;
      if (path === '/started') return textResponse(`${seconds}s`);
      if (path === '/healthz') return seconds > HEALTHY_S ? textResponse(`error: ${seconds}`, 500) : textResponse('ok');
      if (path !== '/redirect') return NOT_FOUND;
      const location = formValues(query).get('loc') ?? '/';
      return {
        status: 302,
        headers: [['Location', location]],
        body: `<a href="${encodePath(location)}">Found</a>.\n\n`,
      };
    };
    return runHttpServer(process, { ports: [port], handle });
  },
});

export const testWebserver = defineSubcommand({
  flags: { port: 80 },
  run: (process, { port }) => runHttpServer(process, { ports: [port], handle: sendFile }),
});

function* sendFile(request: HttpRequest, { files }: Process): Task<HttpResponse> {
  const path = normalPath(request.path) ?? '/';
  const names = files.list(path);
  if (names.ok && !path.endsWith('/')) return { status: 301, headers: [['Location', `${encodePath(path)}/`]] };
  const found = fileResponse(files, names.ok ? `${path}index.html` : path, request);
  if (found.ok) return found.value;
  if (!names.ok) return NOT_FOUND;
  const links = names.value.map((name) => encodePath(files.list(path + name).ok ? `${name}/` : name));
  return sniffedResponse(
    `<!doctype html>\n<pre>\n${links.map((link) => `<a href="${link}">${link}</a>\n`).join('')}</pre>\n`,
  );
}

/** Serves the value of each variable such as `SERVE_PORT_80` or `SERVE_TLS_PORT_443` on that port. */
export const porter = defineSubcommand({
  flags: { 'json-response': false },
  *run(process, flags) {
    const { environment } = process;
    const portsOf = (pattern: RegExp): number[] =>
      [...environment.keys()].flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
    for (const port of portsOf(/^SERVE_SCTP_PORT_(\d+)$/))
      yield* log(process, recordLimit(process, `SCTP, so port ${port} stays closed`));
    const handle = function* answer({ port, method }: HttpRequest): Task<HttpResponse> {
      const value = environment.get(`SERVE_PORT_${port}`) ?? environment.get(`SERVE_TLS_PORT_${port}`) ?? '';
      return flags['json-response']
        ? textResponse(JSON.stringify({ Method: method, Body: value }), 200, 'application/json')
        : sniffedResponse(value);
    };
    const program = {
      ports: portsOf(/^SERVE_(?:TLS_)?PORT_(\d+)$/),
      tlsPorts: portsOf(/^SERVE_TLS_PORT_(\d+)$/),
      handle,
    };
    const pair = {
      'tls-cert-file': environment.get('CERT_FILE') ?? 'localhost.crt',
      'tls-private-key-file': environment.get('KEY_FILE') ?? 'localhost.key',
    };
    return yield* program.tlsPorts.length === 0
      ? runHttpServer(process, program)
      : runHttpsServer(process, pair, program);
  },
});
