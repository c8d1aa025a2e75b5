// podinfo: a small web application with probes, whose readiness can be changed by requests.
import type { Task } from '../../base/sim/sim.ts';
import { sha256 } from '../../base/text/digest.ts';
import { healthyServices } from '../http/grpc-health.ts';
import { headerOf } from '../http/message.ts';
import { type HttpRequest, type HttpResponse, jsonResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { optionValue, portNumber } from './option-values.ts';

const VERSION = '6.9.2';

export const podinfo = defineServer({
  names: ['podinfo'],
  folder: '/bin',
  *run(process) {
    const { argv, environment } = process;
    const port = portNumber(optionValue(argv, 'port') ?? environment.get('PODINFO_PORT'), 9898);
    const metricsPort = portNumber(optionValue(argv, 'port-metrics'), 9797);
    const grpcPort = portNumber(optionValue(argv, 'grpc-port'), 9999);
    const check = healthyServices('', optionValue(argv, 'grpc-service-name') ?? 'podinfo');
    const message =
      environment.get('PODINFO_UI_MESSAGE') ?? optionValue(argv, 'ui-message') ?? `greetings from podinfo v${VERSION}`;
    const color = environment.get('PODINFO_UI_COLOR') ?? '#34577c';
    let isReady = true;
    let requests = 0;
    const handle = function* answer(
      { path, method, headers, body }: HttpRequest,
      worker: Process,
    ): Task<HttpResponse | undefined> {
      requests++;
      const { system } = worker;
      const [, name = '', value = ''] = path.split('/');
      switch (name) {
        case '':
        case 'api':
          return jsonResponse({
            hostname: system.hostname,
            version: VERSION,
            color,
            message,
            goos: 'linux',
            goarch: 'amd64',
            num_cpu: String(Math.ceil(system.cpus)),
          });
        case 'healthz':
          return jsonResponse({ status: 'OK' });
        case 'readyz':
          if (value !== '' && method === 'POST') isReady = value === 'enable';
          return isReady || method === 'POST'
            ? jsonResponse({ status: 'OK' }, method === 'POST' ? 202 : 200)
            : textResponse('', 503);
        case 'env':
          return jsonResponse([...worker.environment].map(([key, each]) => `${key}=${each}`));
        case 'headers':
          return jsonResponse(Object.fromEntries(headers.map(([key, each]) => [key, [each]])));
        case 'echo':
          return textResponse(body, 202);
        case 'status':
          return jsonResponse({ status: Number(value) }, Number(value) || 400);
        case 'delay':
          yield* worker.sleep(Math.min(Number(value) || 0, 300) * 1000);
          return jsonResponse({ delay: Number(value) });
        case 'token':
          return value === 'validate'
            ? validate(headerOf(headers, 'authorization') ?? '')
            : jsonResponse({ token: tokenOf(body || 'anonymous') });
        case 'version':
          return jsonResponse({ version: VERSION });
        case 'metrics':
          return textResponse(`# TYPE http_requests_total counter\nhttp_requests_total{status="200"} ${requests}\n`);
        case 'panic':
          system.kill(process.pid, 'TERM', worker);
          return undefined;
        default:
          return textResponse('404 page not found\n', 404);
      }
    };
    return yield* runHttpServer(process, {
      ports: [...new Set([port, metricsPort])],
      handle,
      health: { port: grpcPort, check },
    });
  },
});

/** Simplified: a token is the name with a checksum. It is no JWT, and does not expire. */
function tokenOf(name: Bytes): Bytes {
  return `${name}.${sha256(name).slice(0, 8).join('')}`;
}

function validate(header: Bytes): HttpResponse {
  const token = header.replace(/^bearer /i, '');
  const name = token.replace(/\.\d*$/, '');
  return token === tokenOf(name)
    ? jsonResponse({ token_name: name })
    : jsonResponse({ code: 401, message: 'invalid token' }, 401);
}
