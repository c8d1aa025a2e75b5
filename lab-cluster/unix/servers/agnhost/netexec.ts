// `agnhost netexec`: a server that describes its requests, and calls other pods on demand. Simplified: it has no SCTP
// and no /upload.
import type { Task } from '../../../base/sim/sim.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { headerOf } from '../../http/message.ts';
import { formValues } from '../../http/paths.ts';
import { type HttpRequest, type HttpResponse, jsonResponse, textResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { outputOf } from '../command-output.ts';
import { runHttpServer } from '../http-program.ts';
import { callUdp, callUrl } from './call.ts';
import { serveDatagrams } from './datagrams.ts';
import { runHttpsServer, TLS_FLAGS } from './https.ts';
import { defineSubcommand, EXPECTATION_FAILED, log, sniffedResponse } from './subcommand.ts';
import { limitText, recordLimit } from '../../unsimulated.ts';

type Query = ReadonlyMap<Bytes, Bytes>;

interface Server {
  readonly process: Process;
  readonly hasUdp: boolean;
  isStopping: boolean;
  /** Set by /exit. */
  exitCode?: number;
}

export const netexec = defineSubcommand({
  flags: {
    ...TLS_FLAGS,
    'http-port': 8080,
    'udp-port': 8081,
    'sctp-port': -1,
    'http-override': '',
    'udp-listen-addresses': '',
    'delay-shutdown': 0,
  },
  *run(process, flags) {
    const { 'http-port': port, 'udp-port': udpPort, 'http-override': override } = flags;
    const server: Server = { process, hasUdp: udpPort !== -1, isStopping: false };
    yield* log(process, `Started HTTP server on port ${port}`);
    if (flags['sctp-port'] !== -1) yield* log(process, recordLimit(process, 'SCTP, so --sctp-port opens no port'));
    if (server.hasUdp) {
      yield* log(process, `Started UDP server on port  ${udpPort}`);
      serveDatagrams(process, udpPort, (datagram, client) => {
        const command = datagram.trim().toLowerCase();
        const facts = new Map([
          ['hostname', process.system.hostname],
          ['clientip', client],
          ['serverport', String(udpPort)],
        ]);
        return facts.get(command) ?? /^echo (.*)/s.exec(command)?.[1];
      });
    }
    const [path = '', query = ''] = override.split('?');
    const program = {
      ports: [port],
      handle: (request: HttpRequest, worker: Process) =>
        answer(server, override === '' ? request : { ...request, target: override, path, query }, worker),
      onTerm() {
        server.isStopping = true;
        return flags['delay-shutdown'] * 1000;
      },
    };
    const code = yield* flags['tls-cert-file'] === ''
      ? runHttpServer(process, program)
      : runHttpsServer(process, flags, program);
    return server.exitCode ?? code;
  },
});

function* answer(server: Server, request: HttpRequest, worker: Process): Task<HttpResponse> {
  const { clock, hostname } = worker.system;
  const isForm = headerOf(request.headers, 'content-type') === 'application/x-www-form-urlencoded';
  const query = formValues(isForm ? `${request.query}&${request.body}` : request.query);
  yield* log(server.process, `GET ${request.target}`);
  if (!/^\d*$/.test(query.get('code') ?? '')) return textResponse("argument 'code' must be an integer or empty\n", 400);
  const code = Number(query.get('code') ?? 0);
  switch (request.path) {
    case '/clientip':
      return textResponse(request.client);
    case '/serverport':
      return textResponse(String(request.port));
    case '/dial':
      return yield* dial(worker, query);
    case '/echo':
      return sniffedResponse(query.get('msg') ?? '', code || 200);
    case '/header':
      return textResponse(headerOf(request.headers, query.get('key')?.toLowerCase() ?? '') ?? '');
    case '/healthz':
      return textResponse('', server.hasUdp ? 200 : 412);
    case '/readyz':
      return server.isStopping ? textResponse('shutting down', 503) : textResponse('', server.hasUdp ? 200 : 412);
    case '/hostname':
    case '/hostName':
      return textResponse(hostname);
    case '/redirect':
      return { status: code || 302, headers: [['Location', query.get('location') ?? '/']], body: '' };
    case '/shell':
      return yield* runShell(worker, query.get('shellCommand') ?? query.get('cmd') ?? '');
    case '/exit':
    case '/shutdown':
      return exitLater(server, code, query.get('wait') ?? '0s');
    case '/upload':
      return textResponse(`${limitText('/upload')}\n`, 501);
    default:
      return textResponse(
        `NOW: ${clock.calendar.microTimestamp(clock.nowUs).replace('T', ' ').slice(0, 19)} +0000 UTC`,
      );
  }
}

function exitLater(server: Server, code: number, wait: Bytes): HttpResponse {
  const { process } = server;
  const waitMs = parseDurationMs(wait);
  if (typeof waitMs === 'string') return textResponse(`argument 'wait': ${waitMs}\n`, 400);
  server.exitCode = code;
  process.system.after(Math.max(1, Math.ceil(waitMs)), () => process.system.kill(process.pid, 'INT', process));
  return textResponse('');
}

function* runShell(worker: Process, command: Bytes): Task<HttpResponse> {
  const { code, output } = yield* outputOf(worker, ['sh', '-c', command]);
  return jsonResponse({ output, ...(code === 0 ? {} : { error: `exit status ${code}` }) });
}

function* dial(worker: Process, query: Query): Task<HttpResponse> {
  const needed = ['host', 'port', 'request'];
  const missing = needed.find((name) => (query.get(name) ?? '') === '');
  if (missing !== undefined) return textResponse(`${missing} parameter not specified.\n`, 400);
  const [host = '', port = '', request = ''] = needed.map((name) => query.get(name));
  const protocol = query.get('protocol')?.toLowerCase() ?? '';
  if (!['', 'http', 'udp'].includes(protocol)) return textResponse(`unsupported protocol. ${protocol}\n`, 400);
  const errors: Bytes[] = [];
  const responses: Bytes[] = [];
  for (let left = Number(query.get('tries') ?? 1); left > 0; left--) {
    yield* worker.work(100);
    const { ok, text } = yield* protocol === 'udp'
      ? callUdp(worker, host, Number(port), request)
      : callUrl(worker, `http://${host}:${port}/${request}`);
    (ok ? responses : errors).push(text);
  }
  const text = JSON.stringify({ ...(errors.length > 0 && { errors }), ...(responses.length > 0 && { responses }) });
  return textResponse(text, errors.length > 0 && responses.length === 0 ? EXPECTATION_FAILED : 200);
}
