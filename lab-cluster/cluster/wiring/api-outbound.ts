// Connects the API server with servers in pods, for the subresource `proxy`.
import type { Outbound, OutboundAnswer } from '../../components/apiserver/subresources/outbound.ts';
import { podNetworkOf } from '../../components/network/cni.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { awaken, socketsAt } from '../../unix/sockets/machine-sockets.ts';
import { startTls } from '../../unix/sockets/tls.ts';
import { proxiedAnswer } from './proxied-answer.ts';

const WAY_MS = 0.2;
/** The time until Linux notices that no machine has an address. */
const ARP_MS = 3_070;

/**
 * Simplified: packets to a pod's own address pass no rules of kube-proxy, so they are not followed through the nodes.
 */
export function outboundOf(kernel: Kernel, sim: Sim): Outbound {
  return function* send({ scheme, address, port, method, target, headers, body, canStream }, ctx) {
    const { background } = ctx;
    const host = `${address}:${port}`;
    const fail = (problem: string): OutboundAnswer => ({ ok: false, problem });
    const machine = kernel.machines.find(
      (each) => (each.address === address || podNetworkOf(each).has(address)) && kernel.connects(sim.machine, each),
    );
    yield* sleep(sim, machine === undefined ? ARP_MS : WAY_MS, background);
    if (machine === undefined) return fail(`dial tcp ${host}: connect: no route to host`);
    const server = yield* awaken(machine, address, port);
    const own = sim.machine.address;
    const opened = server.open(port, { from: `${own}:${socketsAt(sim.machine, own).nextPort()}`, to: host });
    if (!opened.ok) return fail(`dial tcp ${host}: connect: connection refused`);
    const connection = opened.value;
    if (scheme === 'https' && !(yield* startTls(connection))) {
      connection.close();
      return fail('tls: first record does not look like a TLS handshake');
    }
    const length = body === '' ? [] : [['Content-Length', String(body.length)] as const];
    const connects = ['Connection', headers.some(([name]) => name === 'upgrade') ? 'Upgrade' : 'close'] as const;
    const all = [['Host', host] as const, ...headers, ...length, connects];
    const answer = yield* proxiedAnswer(sim, connection, { method, target, headers: all, body, canStream }, ctx);
    yield* sleep(sim, WAY_MS, background);
    return answer;
  };
}
