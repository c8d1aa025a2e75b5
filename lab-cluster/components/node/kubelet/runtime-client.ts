// The kubelet's client for the container runtime interface: calls, and the stream of container events.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { CriError, CriEvent, CriOperation, CriOperations, CriReply } from '../runtime/cri.ts';

/** The reply, or an error with the text that a kubelet reports. */
export type RuntimeResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly code: CriError['code']; readonly message: string; readonly description: string };

export interface RuntimeClient {
  call<Op extends CriOperation>(
    ctx: Context,
    op: Op,
    request: CriOperations[Op]['request'],
  ): Task<RuntimeResult<CriOperations[Op]['answer']>>;
  /** Like `call`, but retries until the runtime answers. For operations that must complete. */
  insist<Op extends CriOperation>(ctx: Context, op: Op, request: CriOperations[Op]['request']): Task<void>;
  /** Opens the event stream. Calls `opened` when the runtime accepts it, and `closed` when the connection ends. */
  events(ctx: Context, handlers: RuntimeEventHandlers): void;
}

export interface RuntimeEventHandlers {
  /** `runtime` is the cause of the runtime's start. */
  opened(runtime: Context): void;
  event(event: CriEvent, ctx: Context): void;
  /** `cause` is what killed the runtime, if it died. */
  closed(cause: Context | undefined): void;
}

const RETRY_MS = 1_000;

/** `message` is the error as Go's gRPC client prints it, `description` its text alone. */
function rpcError(code: CriError['code'], description: string): Extract<RuntimeResult<never>, { readonly ok: false }> {
  return { ok: false, code, description, message: `rpc error: code = ${code} desc = ${description}` };
}

function* call<T>(sim: Sim, address: string, ctx: Context, request: object): Task<RuntimeResult<T>> {
  const sent = yield* sim.net.call<CriReply<T>>(address, request, ctx);
  if (!sent.ok) return rpcError('Unavailable', `connection error: ${sent.fault}`);
  if (sent.value.ok) return sent.value;
  return rpcError(sent.value.error.code, sent.value.error.message);
}

function* insist(sim: Sim, address: string, ctx: Context, request: object): Task<void> {
  for (;;) {
    const answered = yield* call(sim, address, ctx, request);
    if (answered.ok || answered.code !== 'Unavailable') return;
    yield* sleep(sim, RETRY_MS, true);
  }
}

export function createRuntimeClient(sim: Sim, address: string): RuntimeClient {
  return {
    call: (ctx, op, request) => call(sim, address, ctx, { op, ...request }),
    insist: (ctx, op, request) => insist(sim, address, ctx, { op, ...request }),
    events(ctx, handlers) {
      sim.net.stream<CriReply<undefined>, CriEvent>(address, { op: 'GetContainerEvents' }, ctx, {
        reply: (_, replyCtx) => handlers.opened(replyCtx),
        frame: (event, frameCtx) => handlers.event(event, frameCtx),
        close: (_, cause) => handlers.closed(cause),
      });
    },
  };
}
