// `agnhost grpc-health-checking`: a gRPC server whose health changes with time, or by requests to its HTTP port.
import type { Task } from '../../base/sim/sim.ts';
import type { HealthReply } from '../http/grpc-health.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { runHttpServer } from './http-program.ts';
import { optionValue, portNumber } from './option-values.ts';

export function* runHealthChecking(process: Process): Task<number> {
  const { argv, system } = process;
  const { clock } = system;
  const startUs = clock.nowUs;
  const port = portNumber(optionValue(argv, 'port'), 5000);
  const httpPort = portNumber(optionValue(argv, 'http-port'), 8080);
  const knownService = optionValue(argv, 'service') ?? '';
  const healthyS = Number(optionValue(argv, 'delay-unhealthy-sec') ?? -1);
  const ageS = (): number => (clock.nowUs - startUs) / 1_000_000;
  let isForcedUnhealthy = false;
  const check = (service: Bytes): HealthReply => {
    if (service !== knownService) return { code: 'NotFound', message: 'unknown service' };
    const isUnhealthy = isForcedUnhealthy || (healthyS >= 0 && ageS() >= healthyS);
    return { code: 'OK', status: isUnhealthy ? 'NOT_SERVING' : 'SERVING' };
  };
  const handle = function* answer({ path }: HttpRequest): Task<HttpResponse> {
    if (path !== '/make-serving' && path !== '/make-not-serving') return textResponse('404 page not found\n', 404);
    isForcedUnhealthy = path === '/make-not-serving';
    yield* log(process, `Mark as ${isForcedUnhealthy ? 'unhealthy' : 'healthy'}`);
    return textResponse(`${ageS()}s`);
  };
  yield* log(process, `Http server starting to listen on :${httpPort}`);
  yield* log(process, `gRPC server starting to listen on :${port}`);
  return yield* runHttpServer(process, { ports: [httpPort], handle, health: { port, check } });
}

/** Prints a line in the format of klog: `I1010 22:55:04.772001      16 log.go:245] Mark as healthy`. */
function* log(process: Process, text: Bytes): Task<void> {
  const { clock } = process.system;
  const dateUs = clock.calendar.dateUs(clock.nowUs);
  const date = new Date(dateUs / 1000).toISOString();
  const micros = String(Math.floor(dateUs % 1_000_000)).padStart(6, '0');
  const time = `${date.slice(5, 7)}${date.slice(8, 10)} ${date.slice(11, 19)}.${micros}`;
  yield* process.complain(`I${time} ${String(process.pid).padStart(7)} log.go:245] ${text}\n`);
}
