// Sends requests over the simulated network to the address of an API server.
import type { ApiResponse, WatchEvent } from '../../api/shared/requests/request.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { Transport } from './client.ts';

/** The address of the API server, or of the load balancer in front of several. */
export const API_ADDRESS = 'kube-apiserver:6443';

export function createNetTransport(sim: Sim, address = API_ADDRESS): Transport {
  return {
    send: (request, ctx) => sim.net.call<ApiResponse>(address, request, ctx),
    watch: (request, ctx, handlers) =>
      sim.net.stream<ApiResponse, WatchEvent>(address, request, ctx, {
        reply: (response, replyCtx) => handlers.opened(response, replyCtx),
        frame: (event, frameCtx) => handlers.event(event, frameCtx),
        close: (fault, cause) => handlers.closed(fault, cause),
      }),
  };
}
