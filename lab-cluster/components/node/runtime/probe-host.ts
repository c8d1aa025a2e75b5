// Sends a probe or hook that names another host than its pod. The kubelet dials from the node, and asks the node's
// resolver.
import type { Context, Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import { probeHttp, probeTcp } from '../../../unix/http/probe.ts';
import type { Network } from '../../../unix/network.ts';
import { withDeadline } from '../../../unix/sockets/deadline.ts';
import { MACHINE_DNS } from '../kubelet/pod-dns.ts';
import type { ProbeAction, ProbeResult } from './cri.ts';
import type { Daemon } from './daemon.ts';

type HostAction = Exclude<ProbeAction, { kind: 'grpc' }>;

export const HTTP_TIMED_OUT = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

export function* probeHost(
  { sim, nodeNetwork }: Daemon,
  host: string,
  action: HostAction,
  ctx: Context,
): Task<ProbeResult> {
  const network = nodeNetwork(sim, ctx);
  const { port, timeoutSeconds = 1 } = action;
  const fail = (why: string): ProbeResult => ({
    success: false,
    output: action.kind === 'tcp' ? why : `Get "${urlOf(host, action)}": ${why}`,
  });
  const send = function* (): Task<ProbeResult> {
    const address = host === sim.machine.name ? sim.machine.address : yield* resolve(network, host);
    if (address === undefined) return fail(`dial tcp: lookup ${host} on ${MACHINE_DNS}:53: no such host`);
    const connect = (toPort: number): ReturnType<Network['connect']> => network.connect(address, toPort);
    if (action.kind === 'tcp') return yield* probeTcp(connect, address, port);
    const headers = (action.headers ?? []).map(({ name, value }) => [name, value] as const);
    return yield* probeHttp(connect, {
      scheme: action.scheme,
      host,
      port,
      path: action.path,
      userAgent: action.userAgent,
      headers,
    });
  };
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, ctx.background, act) };
  const result = yield* withDeadline(timers, timeoutSeconds * 1000, send());
  return result ?? fail(action.kind === 'tcp' ? `dial tcp ${host}:${port}: i/o timeout` : HTTP_TIMED_OUT);
}

export function urlOf(ip: string, { scheme, host = ip, port, path }: Extract<ProbeAction, { kind: 'http' }>): string {
  return `${scheme}://${host}:${port}${path.startsWith('/') ? '' : '/'}${path}`;
}

/** The node's resolver knows no names of Services. */
function* resolve(network: Network, host: string): Task<string | undefined> {
  if (isIpv4(host)) return host;
  const { records } = yield* network.lookUp(host.toLowerCase(), 'A', MACHINE_DNS);
  return records.find(({ type }) => type === 'A')?.data;
}
