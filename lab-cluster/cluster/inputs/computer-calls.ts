// The API server's requests to servers on the user's computer. The host of the cluster sends them, outside the
// simulation. Each reply is an input, so a replay takes it from the log and sends nothing.
import type { Bytes } from '../../api/shared/requests/session.ts';
import type { RestOfAnswer } from '../../components/apiserver/subresources/outbound.ts';
import { type DialAnswer, type DialRequest, hostWithPort } from '../../components/apiserver/webhooks/dial.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { Promised, sleep } from '../../base/sim/task.ts';

/**
 * The calls of a cluster are numbered from 1. If an answer `isOpen`, the parts of its body follow. An empty part ends
 * it.
 */
export type ReplyInput = { readonly type: 'reply'; readonly call: number } & (
  | { readonly answer: DialAnswer; readonly isOpen?: true }
  | { readonly part: Bytes }
);

interface OpenCall {
  readonly answer: Promised<DialAnswer>;
  isSent: boolean;
  /** The parts that the API server has not passed on yet. */
  readonly parts: Bytes[];
  /** Set while it waits for the next part. */
  arrival: Promised<void> | undefined;
}

/**
 * Sends the request, and later applies a `ReplyInput`. Returns false, or a reason for the user, if it sends nothing.
 */
export type ComputerCaller = (call: number, request: DialRequest) => boolean | string;

const WAY_MS = 0.2;
const NOT_CALLED =
  'kubelab calls servers on this computer only from "kubelab serve" and from the desktop editor with a trusted folder, outside lessons';

export class ComputerCalls {
  /** The only ports that the host calls, if it has such a list. The cluster only saves it. */
  allowedPorts: ReadonlySet<number> | undefined;
  /** Without it, every call is refused. */
  caller: ComputerCaller | undefined;
  /** Ends an open answer that no client reads any more. */
  closer: ((call: number) => void) | undefined;
  /** While it is true, the log has the replies. */
  isReplaying = false;
  /** Logs and applies an input. The cluster sets it. */
  apply: (input: ReplyInput) => void = (input) => this.take(input);
  readonly #kernel: Kernel;
  readonly #open = new Map<number, OpenCall>();
  #count = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** No virtual timer ends the wait: the host counts the time-out in real seconds. */
  *call(sim: Sim, request: DialRequest, ctx: Context): Task<DialAnswer> {
    const { background } = ctx;
    const call = ++this.#count;
    const open: OpenCall = { answer: new Promised(), isSent: false, parts: [], arrival: undefined };
    // An event of its own, so that a refusal within it has the same place in history as a logged input after it.
    sim.clock.after(WAY_MS * 1000, background, () => {
      this.#open.set(call, open);
      if (this.isReplaying) return;
      const outcome = this.caller?.(call, request) ?? false;
      open.isSent = outcome === true;
      const address = hostWithPort(request.host, request.port);
      if (outcome !== true)
        this.#fail(call, `dial tcp ${address}: connect: connection refused (${outcome || NOT_CALLED})`);
    });
    const answer = yield* open.answer.wait();
    const isOpen = this.#open.has(call);
    yield* sleep(sim, WAY_MS, background);
    return isOpen && answer.ok ? { ...answer, rest: this.#streamOf(sim, call, open, ctx) } : answer;
  }

  take(input: ReplyInput): void {
    const open = this.#open.get(input.call);
    if ('part' in input) {
      open?.parts.push(input.part);
      open?.arrival?.settle();
    } else {
      if (input.isOpen !== true) this.#open.delete(input.call);
      open?.answer.settle(input.answer);
    }
    this.#kernel.settle();
  }

  /** Ends the calls whose replies came after the end of a replay. They are not sent again. */
  endReplayed(): void {
    for (const [call, { isSent, answer }] of this.#open) {
      if (isSent) continue;
      if (answer.settled) this.apply({ type: 'reply', call, part: '' });
      else this.#fail(call, 'EOF');
    }
  }

  #streamOf(sim: Sim, call: number, open: OpenCall, ctx: Context): RestOfAnswer {
    const close = (): void => {
      this.#open.delete(call);
      this.closer?.(call);
    };
    return {
      type: 'stream',
      start: (client) => {
        const pass = function* (): Task<void> {
          for (let part = open.parts.shift(); part !== ''; part = open.parts.shift()) {
            if (part === undefined) yield* (open.arrival = new Promised()).wait();
            else client.send({ bytes: Uint8Array.from(part, (character) => character.charCodeAt(0)) }, ctx);
          }
          close();
          client.end(ctx);
        };
        sim.spawn(pass());
        return close;
      },
    };
  }

  #fail(call: number, problem: string): void {
    this.apply({ type: 'reply', call, answer: { ok: false, problem, tookMs: 0 } });
  }
}
