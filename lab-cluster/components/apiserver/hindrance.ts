// Lets faults delay or reject requests before the API server handles them, as full queues and invalid certificates do.
import type { ApiRequest, ApiResponse, UserInfo } from '../../api/shared/requests/request.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { ANONYMOUS, authenticate } from './authn/authenticate.ts';
import { type Access, accessOf } from './authz/access.ts';
import type { Call } from './call.ts';
import type { Answer } from './rest/read.ts';
import type { Server } from './server-state.ts';
import { certificateRejected, serveEnd } from './decisions.ts';
import type { Decision } from '../../base/sim/decision.ts';

interface Arriving {
  /** The client's process. */
  readonly from: string;
  readonly request: ApiRequest;
  readonly server: Sim;
  readonly user: UserInfo;
  readonly hasCertificate: boolean;
  readonly access: Access;
}

export interface Obstacle {
  /** For the trace. */
  readonly problem: Decision;
  readonly waitUs?: Micros;
  readonly response?: ApiResponse;
}

export type Hindrance = (request: Arriving) => Obstacle | undefined;

const SLOT = 'hindrances';

export function hindrancesOf(surroundings: Sim['surroundings']): Set<Hindrance> {
  return slot(surroundings, SLOT, () => new Set());
}

export function isHindered({ surroundings }: Sim): boolean {
  return surroundings.size > 0 && hindrancesOf(surroundings).size > 0;
}

/** Returns the answer if a fault rejects the request. */
export function* passHindrances(call: Call, server: Server, from: string): Task<Answer | undefined> {
  const { request, route, ctx, detail } = call;
  const known = authenticate(request, server, { warn: () => {}, annotate: () => {} });
  const user = known.ok ? known.value : ANONYMOUS;
  const arriving = {
    from,
    request,
    server: server.sim,
    user,
    hasCertificate: request.user !== undefined,
    access: accessOf(request, route, user),
  };
  for (const hindrance of [...hindrancesOf(server.sim.surroundings)]) {
    const { problem, waitUs, response } = hindrance(arriving) ?? {};
    if (waitUs !== undefined) yield* sleep(server.sim, waitUs / 1000, ctx.background);
    if (problem === undefined || response === undefined) continue;
    if (response.code === 429) detail.authenticate = detail.user = (call.user = user).name;
    else
      detail.refusal = { step: 'authenticate', status: { message: certificateRejected.factsOf(problem)?.error ?? '' } };
    return { response, end: serveEnd(call, problem, response.code) };
  }
  return undefined;
}
