// Sends the gRPC probes of a kubelet, and says what upstream's prober says. Models pkg/probe/grpc/grpc.go.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { checkHealth, type HealthReply, startHttp2 } from '../../../unix/http/grpc-health.ts';
import type { Connection } from '../../../unix/network.ts';
import { withDeadline } from '../../../unix/sockets/deadline.ts';
import type { ProbeAction, ProbeResult } from './cri.ts';
import { connectFromNode } from './pod-ports.ts';

/** Simplified: upstream's client waits longer after each failed attempt. */
const RETRY_MS = 1000;

type GrpcAction = Extract<ProbeAction, { kind: 'grpc' }>;

/** The connection of a probe, which the probe closes when its time is over. */
interface Attempt {
  connection?: Connection;
  isConnected: boolean;
}

export function* probeGrpc(sim: Sim, ip: string, action: GrpcAction, ctx: Context): Task<ProbeResult> {
  const { port, timeoutSeconds } = action;
  const attempt: Attempt = { isConnected: false };
  const timers = { after: (ms: number, act: () => void) => sim.clock.after(ms * 1000, ctx.background, act) };
  const reply = yield* withDeadline(timers, timeoutSeconds * 1000, ask(sim, ip, action, attempt));
  attempt.connection?.close();
  if (reply !== undefined) return resultOf(reply);
  const output = attempt.isConnected
    ? `timeout: health rpc did not complete within ${timeoutSeconds}s`
    : `timeout: failed to connect service "${ip}:${port}" within ${timeoutSeconds}s: context deadline exceeded`;
  return { success: false, output };
}

/**
 * Tries to connect until a server answers with HTTP/2. A closed port and an HTTP/1.1 server therefore both end in a
 * timeout.
 */
function* ask(sim: Sim, ip: string, { port, service }: GrpcAction, attempt: Attempt): Task<HealthReply> {
  for (;;) {
    const opened = yield* connectFromNode(sim, ip, port);
    if (opened.ok) {
      attempt.connection = opened.value;
      attempt.isConnected = yield* startHttp2(opened.value);
      if (attempt.isConnected) return yield* checkHealth(opened.value, toBytes(service));
      opened.value.close();
    }
    yield* sleep(sim, RETRY_MS, true);
  }
}

function resultOf(reply: HealthReply): ProbeResult {
  if (reply.code === 'OK') {
    const success = reply.status === 'SERVING';
    return { success, output: success ? 'service healthy' : `service unhealthy (responded with "${reply.status}")` };
  }
  const { code, message } = reply;
  const output =
    code === 'Unimplemented'
      ? `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${message}`
      : `error: health rpc probe failed: rpc error: code = ${code} desc = ${message}`;
  return { success: false, output };
}
