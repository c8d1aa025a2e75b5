// The API server's requests to servers on the user's computer. The host of the cluster sends them, outside the simulation. Each reply
// is an input, so a replay takes it from the log and sends nothing.
import { type DialAnswer, type DialRequest, hostWithPort } from '../apiserver/webhooks/dial.ts';
import type { Kernel } from '../sim/kernel.ts';
import type { Context, Sim, Task } from '../sim/sim.ts';
import { Promised, sleep } from '../sim/task.ts';

export interface ReplyInput {
  readonly type: 'reply';
  /** The calls of a cluster are numbered from 1. */
  readonly call: number;
  readonly answer: DialAnswer;
}

/** Sends the request, and later applies a `ReplyInput`. Returns false if it sends nothing. */
export type ComputerCaller = (call: number, request: DialRequest) => boolean;

const WAY_MS = 0.2;
const NOT_CALLED = 'kubelab calls servers on this computer only from "kubelab serve" and from the desktop editor, outside lessons';

export class ComputerCalls {
  /** Without it, every call is refused. */
  caller: ComputerCaller | undefined;
  /** While it is true, the log has the replies. */
  isReplaying = false;
  /** Logs and applies an input. The cluster sets it. */
  apply: (input: ReplyInput) => void = (input) => this.take(input);
  readonly #kernel: Kernel;
  readonly #open = new Map<number, { readonly answer: Promised<DialAnswer>; isSent: boolean }>();
  #count = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** No virtual timer ends the wait: the host counts the time-out in real seconds. */
  *call(sim: Sim, request: DialRequest, { background }: Context): Task<DialAnswer> {
    const call = ++this.#count;
    const open = { answer: new Promised<DialAnswer>(), isSent: false };
    // An event of its own, so that a refusal within it has the same place in history as a logged input after it.
    sim.clock.after(WAY_MS * 1000, background, () => {
      this.#open.set(call, open);
      if (this.isReplaying) return;
      open.isSent = this.caller?.(call, request) ?? false;
      if (!open.isSent)
        this.#fail(call, `dial tcp ${hostWithPort(request.host, request.port)}: connect: connection refused (${NOT_CALLED})`);
    });
    const answer = yield* open.answer.wait();
    yield* sleep(sim, WAY_MS, background);
    return answer;
  }

  take({ call, answer }: ReplyInput): void {
    this.#open.get(call)?.answer.settle(answer);
    this.#open.delete(call);
    this.#kernel.settle();
  }

  /** Ends the calls whose replies came after the end of a replay. They are not sent again. */
  endReplayed(): void {
    for (const [call, { isSent }] of this.#open) if (!isSent) this.#fail(call, 'EOF');
  }

  #fail(call: number, problem: string): void {
    this.apply({ type: 'reply', call, answer: { ok: false, problem, tookMs: 0 } });
  }
}
