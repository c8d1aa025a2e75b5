// Connects the API server with webhooks and aggregated servers: in the simulation through its network, or on the user's
// computer.
// Simplified: a simulated server is verified only if it shows its whole certificate. Most show none.
import { latinOfBase64 } from '../../base/text/base64.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import { certificateProblem } from '../../base/x509/verify.ts';
import {
  type Dial,
  type DialRequest,
  hostWithPort,
  isComputer,
  MAX_ANSWER_BYTES,
  TIMED_OUT,
  TOO_LARGE,
} from '../../components/apiserver/webhooks/dial.ts';
import type { OutboundAnswer } from '../../components/apiserver/subresources/outbound.ts';
import { addressesOf } from '../../components/network/internet/sites.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { Connection } from '../../unix/network.ts';
import type { Errno } from '../../unix/open-file.ts';
import { withDeadline } from '../../unix/sockets/deadline.ts';
import { askForCertificate } from '../../unix/sockets/tls.ts';
import type { NetworkSources } from './cluster-network.ts';
import type { ComputerCalls } from '../inputs/computer-calls.ts';
import { nodeNetwork } from './pod-network.ts';
import { proxiedAnswer } from './proxied-answer.ts';

const CONNECT_PROBLEMS: Readonly<Partial<Record<Errno, string>>> = {
  ECONNREFUSED: 'connect: connection refused',
  EHOSTUNREACH: 'connect: no route to host',
};

export function dialOf(sources: NetworkSources, sim: Sim, computer: ComputerCalls): Dial {
  return function* dial(request, ctx) {
    if (isComputer(request.host)) return yield* computer.call(sim, request, ctx);
    const startUs = sim.clock.nowUs;
    const timers = {
      after: (ms: number, act: () => void) => sim.clock.after(Math.round(ms * 1000), ctx.background, act),
    };
    const held: Held = {};
    const answer = yield* withDeadline(timers, request.timeoutMs, exchange(sources, sim, request, held, ctx));
    if (answer === undefined) held.connection?.close();
    return { ...(answer ?? { ok: false, problem: TIMED_OUT }), tookMs: (sim.clock.nowUs - startUs) / 1000 };
  };
}

/** For closing the connection of a request that times out. */
interface Held {
  connection?: Connection;
}

function* exchange(
  sources: NetworkSources,
  sim: Sim,
  request: DialRequest,
  held: Held,
  ctx: Context,
): Task<OutboundAnswer> {
  const { host, port, body } = request;
  const fail = (problem: string): OutboundAnswer => ({ ok: false, problem });
  if (host.includes(':')) return fail(`dial tcp ${hostWithPort(host, port)}: connect: network is unreachable`);
  // The API server uses the DNS server of its machine, which does not know the names of Services.
  const [address] = isIpv4(host) ? [host] : addressesOf(host.toLowerCase().replace(/\.$/, ''));
  if (address === undefined) return fail(`dial tcp: lookup ${host}: no such host`);
  const opened = yield* nodeNetwork(sources, sim, ctx).connect(address, port);
  if (!opened.ok) return fail(`dial tcp ${address}:${port}: ${CONNECT_PROBLEMS[opened.error] ?? 'i/o timeout'}`);
  const connection = (held.connection = opened.value);
  const refused = yield* handshakeProblem(sim, connection, request);
  if (refused !== undefined) {
    connection.close();
    return fail(refused);
  }
  const length = body === '' ? [] : [['Content-Length', String(body.length)] as const];
  const isUpgrade = request.headers.some(([name]) => name.toLowerCase() === 'upgrade');
  const headers = [...request.headers, ...length, ['Connection', isUpgrade ? 'Upgrade' : 'close'] as const];
  const answer = yield* proxiedAnswer(sim, connection, { ...request, headers }, ctx, MAX_ANSWER_BYTES + 1);
  return answer.ok && answer.body.length > MAX_ANSWER_BYTES ? fail(TOO_LARGE) : answer;
}

function* handshakeProblem(
  { clock }: Sim,
  connection: Connection,
  { serverName, caBundle }: DialRequest,
): Task<string | undefined> {
  const shown = yield* askForCertificate(connection, serverName);
  if (shown === undefined) return 'http: server gave HTTP response to HTTPS client';
  const chain = shown.certificate?.chain;
  if (chain === undefined || caBundle === undefined) return undefined;
  const dateMs = clock.calendar.dateUs(clock.nowUs) / 1000;
  const problem = certificateProblem(chain, {
    authorities: latinOfBase64(caBundle),
    dateMs,
    use: 'server',
    host: serverName,
  });
  return problem && `tls: failed to verify certificate: ${problem}`;
}
