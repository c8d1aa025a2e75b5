// The lines of Traefik's log.
import type { Task } from '../../../base/sim/sim.ts';
import type { HttpRequest, HttpResponse } from '../../http/server.ts';
import type { Process } from '../../program.ts';
import { commonLogTime } from '../log-time.ts';
import type { Router, SkipReason } from './routers.ts';

/** Traefik says nothing about a default backend beside rules. */
const MESSAGES: Readonly<Record<SkipReason, string | undefined>> = {
  annotation: 'Failed to parse annotations',
  'no middleware': 'error="middleware does not exist"',
  'no service': 'Cannot create service error="service not found"',
  'no port': 'Cannot create service error="service port not found"',
  'external name': 'Cannot create service error="externalName services not allowed"',
  'no endpoints': 'Skipping service: no endpoints found',
  'second default': 'The default backend already exists.',
  'beside rules': undefined,
};

export function skipMessage({ servers, ingress: { metadata }, backend }: Router): string | undefined {
  const message = typeof servers === 'string' ? MESSAGES[servers] : undefined;
  const service =
    servers === 'annotation' || servers === 'no middleware' ? '' : ` serviceName=${backend.service?.name ?? ''}`;
  return (
    message && `${message} ingress=${metadata.name} namespace=${metadata.namespace} providerName=kubernetes${service}`
  );
}

export function* logError(process: Process, message: string): Task<void> {
  const { clock } = process.system;
  const time = new Date(clock.calendar.dateUs(clock.nowUs) / 1000).toISOString().replace(/\.\d+/, '');
  yield* process.print(`${time} ERR ${message}\n`);
}

/** Simplified: the line ends before the fields that Traefik adds to the common format. */
export function* logAccess(
  worker: Process,
  { client, method, target }: HttpRequest,
  { status, body = '' }: HttpResponse,
): Task<void> {
  const address = client.replace(/:\d+$/, '');
  yield* worker.print(
    `${address} - - [${commonLogTime(worker.system)}] "${method} ${target} HTTP/1.1" ${status} ${body.length}\n`,
  );
}
