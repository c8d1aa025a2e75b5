// The Service `kubernetes`, at which a pod calls the API server. Its address works only with the rules of kube-proxy.
// Simplified: a program checks the address from its node, when it starts. Later requests go straight to the API server.
// Of the server's certificate, it checks only that it has this address.
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import { certificateHostProblem } from '../../base/x509/verify.ts';

const DIAL_TIMEOUT_S = 30;

/** The container of a program that calls the API server. */
export interface ApiServiceCaller {
  /** Whether a packet from its node to this address gets any reply, also a refusal. */
  readonly getsReply: (address: string, port: number) => boolean;
  /**
   * The PEM of the API server that answers at this address. Undefined if none answers, or if it still has the
   * certificate of a preset.
   */
  readonly certificateAt: (address: string, port: number) => string | undefined;
  /** The value of an environment variable of the container, or an empty text. */
  readonly variable: (name: string) => string;
}

function addressOf({ variable }: ApiServiceCaller): readonly [string, number] {
  return [variable('KUBERNETES_SERVICE_HOST'), Number(variable('KUBERNETES_SERVICE_PORT'))];
}

export function isApiServiceSilent(caller: ApiServiceCaller): boolean {
  const [address, port] = addressOf(caller);
  return isIpv4(address) && !caller.getsReply(address, port);
}

/** Go's error if the API server's certificate lacks the address that the program calls. */
export function apiCertificateProblem(sim: Sim, caller: ApiServiceCaller): string | undefined {
  const [address, port] = addressOf(caller);
  if (!isIpv4(address)) return undefined;
  const certificate = caller.certificateAt(address, port);
  return certificate === undefined ? undefined : certificateHostProblem(certificate, address);
}

/**
 * Waits for a reply as long as client-go does. Returns the error of a request for `path` if the program gets no
 * connection.
 */
export function* dialApiService(sim: Sim, caller: ApiServiceCaller, path: string): Task<string | undefined> {
  const target = addressOf(caller).join(':');
  const url = `"https://${target}${path}"`;
  for (let waitedS = 0; waitedS < DIAL_TIMEOUT_S; waitedS++) {
    if (!isApiServiceSilent(caller)) {
      const problem = apiCertificateProblem(sim, caller);
      return problem && `${url}: tls: failed to verify certificate: ${problem}`;
    }
    yield* sleep(sim, 1_000, true);
  }
  return `${url}: dial tcp ${target}: i/o timeout`;
}
