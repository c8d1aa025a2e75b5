// What happens to a request when a certificate is not valid at the time of the machine that checks it. Models
// crypto/x509.
import { unauthorized } from '../../api/shared/errors/status-errors.ts';
import { TLS_FAILURE } from '../../api/shared/requests/request.ts';
import { type Hindrance, hindrancesOf, type Obstacle } from '../../components/apiserver/hindrance.ts';
import { LOAD_BALANCER } from '../../components/network/api-load-balancer.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Observation, Window, World } from './fault.ts';
import { spansOf } from './report/steps.ts';
import { processNamed, programOf } from './targets.ts';
import { certificateRejected } from '../../components/apiserver/decisions.ts';
import { wordsOf } from '../../base/sim/decision.ts';

/** The other programs send the token of a service account. */
export const WITH_CERTIFICATE: readonly string[] = ['kubelet', 'kube-scheduler', 'kube-controller-manager', 'kubectl'];

/** Dates, in microseconds since 1970. */
export interface Validity {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** Undefined if the certificate is valid by the clock of the machine. */
export function x509Error({ kernel }: World, machine: Machine, { fromUs, untilUs }: Validity): string | undefined {
  const nowUs = kernel.calendarOf(machine).dateUs(kernel.nowUs);
  if (nowUs >= fromUs && nowUs <= untilUs) return undefined;
  const limit = nowUs < fromUs ? `before ${dateText(fromUs)}` : `after ${dateText(untilUs)}`;
  return `x509: certificate has expired or is not yet valid: current time ${dateText(nowUs)} is ${limit}`;
}

function dateText(us: number): string {
  return `${new Date(us / 1000).toISOString().slice(0, 19)}Z`;
}

/** The API server checks a client's certificate for each request. It tells the client no reason. */
export function rejectedClient(error: string | undefined): Obstacle | undefined {
  if (error === undefined) return undefined;
  return { problem: certificateRejected({ of: 'client', error }), response: { code: 401, body: unauthorized() } };
}

export function failedHandshake(error: string | undefined): Obstacle | undefined {
  if (error === undefined) return undefined;
  const message = `tls: failed to verify certificate: ${error}`;
  const body = {
    apiVersion: 'v1',
    kind: 'Status',
    metadata: {},
    status: 'Failure',
    reason: 'ServiceUnavailable',
    message,
    code: 0,
  } as const;
  return {
    problem: certificateRejected({ of: 'server', error: message }),
    response: { code: TLS_FAILURE, body, raw: { contentType: 'text/plain; charset=utf-8', text: `${message}\n` } },
  };
}

/**
 * A client checks the server's certificate only when it connects. Components keep their connection until one side
 * starts again. Each run of kubectl connects anew, and so do the programs in pods, whose requests the API server's own
 * process passes on.
 */
export function connectsAfter(world: World, client: string, server: string, sinceUs: Micros): boolean {
  if (client === 'kubectl' || programOf(client) === 'kube-apiserver') return true;
  return [client, server].some((name) => (processNamed(world, name)?.startedUs ?? 0) >= sinceUs);
}

/** Returns the reverse. */
export function hinder({ kernel }: World, hindrance: Hindrance): () => void {
  const hindrances = hindrancesOf(kernel.surroundings);
  const withClient: Hindrance = (arriving) => {
    if (arriving.from !== LOAD_BALANCER) return hindrance(arriving);
    // The load balancer passes TLS through. Its own health checks verify no certificate, and are exempt from queues.
    const client = [...kernel.exchanges()].find(
      ({ from, request }) => request === arriving.request && from !== LOAD_BALANCER,
    );
    return client && hindrance({ ...arriving, from: client.from });
  };
  hindrances.add(withClient);
  return () => void hindrances.delete(withClient);
}

/** The reason for a 401, which only the API server knows. */
export function observeRejections(world: World, { beganUs, endedUs }: Window): readonly Observation[] {
  const span = spansOf(world, beganUs, endedUs).find(({ end }) => certificateRejected.factsOf(end)?.of === 'client');
  if (span === undefined) return [];
  return [
    {
      sign: 'certificateRejected',
      atUs: span.endUs,
      names: [span.component],
      text: `${span.component} noted: ${wordsOf(span.end).decided}`,
    },
  ];
}
