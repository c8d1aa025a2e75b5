// Sends a routing table to a proxy.
// Simplified: real proxies call their controller. Here the controller calls them, past all packet rules; only faults of
// machines and links stop it.
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { exchange } from '../../../unix/http/client.ts';
import { ADMIN_PORT, CONTROLLER_ADDRESS } from '../../../unix/servers/gateway/table.ts';
import { withDeadline } from '../../../unix/sockets/deadline.ts';
import { isListeningAt, socketsAt } from '../../../unix/sockets/machine-sockets.ts';
import { podNetworkOf } from '../cni.ts';
import type { ClusterNetwork } from '../walk-types.ts';

const TIMEOUT_MS = 2000;

/** `table` is JSON. False: the proxy did not take it. */
export function* deliver(sim: Sim, network: ClusterNetwork, address: string, table: string): Task<boolean> {
  const machine = network.machines.find((each) => each.address === address || podNetworkOf(each).has(address));
  if (machine === undefined || !isListeningAt(machine, address, ADMIN_PORT)) return false;
  if (machine !== sim.machine && network.link?.(sim.machine, machine)?.isCut === true) return false;
  const opened = socketsAt(machine, address).open(ADMIN_PORT, {
    from: CONTROLLER_ADDRESS,
    to: `${address}:${ADMIN_PORT}`,
  });
  if (!opened.ok) return false;
  const body = toBytes(table);
  const headers = [['Content-Length', String(body.length)] as const, ['Connection', 'close'] as const];
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, true, act) };
  const reply = yield* withDeadline(
    timers,
    TIMEOUT_MS,
    exchange(opened.value, { method: 'PUT', target: '/table', headers, body }),
  );
  opened.value.close();
  return reply?.ok === true && reply.response.status === 200;
}
