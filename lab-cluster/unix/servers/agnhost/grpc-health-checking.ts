// `agnhost grpc-health-checking`: a gRPC server whose health changes with time, or by requests to its HTTP port.
import type { Task } from '../../../base/sim/sim.ts';
import type { HealthReply } from '../../http/grpc-health.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import type { Bytes } from '../../program.ts';
import { runHttpServer } from '../http-program.ts';
import { TLS_FLAGS } from './https.ts';
import { defineSubcommand, log, NOT_FOUND } from './subcommand.ts';
import { recordLimit } from '../../unsimulated.ts';

export const healthChecking = defineSubcommand({
  flags: { port: 5000, 'http-port': 8080, service: '', 'delay-unhealthy-sec': -1, ...TLS_FLAGS },
  *run(
    process,
    {
      port,
      'http-port': httpPort,
      service: knownService,
      'delay-unhealthy-sec': healthyS,
      'tls-cert-file': certificate,
    },
  ) {
    if (certificate !== '') yield* log(process, recordLimit(process, 'gRPC over TLS, so --tls-cert-file is ignored'));
    const { clock } = process.system;
    const startUs = clock.nowUs;
    const ageS = (): number => (clock.nowUs - startUs) / 1_000_000;
    let isForcedUnhealthy = false;
    const check = (service: Bytes): HealthReply => {
      if (service !== knownService) return { code: 'NotFound', message: 'unknown service' };
      const isUnhealthy = isForcedUnhealthy || (healthyS >= 0 && ageS() >= healthyS);
      return { code: 'OK', status: isUnhealthy ? 'NOT_SERVING' : 'SERVING' };
    };
    const handle = function* answer({ path }: HttpRequest): Task<HttpResponse> {
      if (path !== '/make-serving' && path !== '/make-not-serving') return NOT_FOUND;
      isForcedUnhealthy = path === '/make-not-serving';
      yield* log(process, `Mark as ${isForcedUnhealthy ? 'unhealthy' : 'healthy'}`);
      return textResponse(`${ageS()}s`);
    };
    yield* log(process, `Http server starting to listen on :${httpPort}`);
    yield* log(process, `gRPC server starting to listen on :${port}`);
    return yield* runHttpServer(process, { ports: [httpPort], handle, health: { port, check } });
  },
});
