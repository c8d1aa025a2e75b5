// Which nodes have a running speaker, as the speakers tell each other. So one that is gone is replaced within seconds.
// Models hashicorp/memberlist. Simplified: each speaker watches only the next one in the order of the names, and tells
// all others itself.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { speakerLost } from './decisions.ts';

type Message =
  | { readonly say: 'alive'; readonly node: string }
  /** The next speaker did not answer for `SUSPICION_MS`. */
  | { readonly say: 'dead'; readonly node: string };

const EVERY_MS = 1_000;
const TIMEOUT_MS = 500;
const SUSPICION_MS = 4_000;

export class Members {
  readonly #sim: Sim;
  readonly #node: string;
  readonly #changed: (ctx: Context) => void;
  #alive: readonly string[];
  /** The nodes whose speakers may start again. */
  #known: readonly string[] = [];

  /** `changed` is called when a speaker has joined or is gone. */
  constructor(sim: Sim, node: string, changed: (ctx: Context) => void) {
    this.#sim = sim;
    this.#node = node;
    this.#changed = changed;
    this.#alive = [node];
    sim.net.listen(addressOf(node), (exchange) => {
      this.#hear(exchange.request as Message, exchange.ctx);
      exchange.reply(this.#alive, exchange.ctx);
    });
  }

  /** The names of the nodes, sorted. */
  get nodes(): readonly string[] {
    return this.#alive;
  }

  /** Tells the speakers of these nodes that this one runs, then watches the next one. */
  *run(nodes: readonly string[], start: Context): Task<void> {
    this.#known = nodes;
    yield* this.#join(start);
    const ctx: Context = { span: start.span, background: true };
    for (let failedMs = 0; ;) {
      yield* sleep(this.#sim, EVERY_MS, true);
      const next = this.#next;
      if (next === undefined) {
        yield* this.#join(ctx);
        continue;
      }
      const heard = yield* this.#tell(next, { say: 'alive', node: this.#node }, ctx);
      failedMs = heard ? 0 : failedMs + EVERY_MS;
      if (failedMs < SUSPICION_MS) continue;
      failedMs = 0;
      yield* this.#bury(next, ctx);
    }
  }

  /** The speaker that this one watches. */
  get #next(): string | undefined {
    const others = this.#alive.filter((node) => node !== this.#node);
    return others.find((node) => node > this.#node) ?? others[0];
  }

  *#join(ctx: Context): Task<void> {
    for (const node of this.#known) {
      if (node !== this.#node && !this.#alive.includes(node))
        yield* this.#tell(node, { say: 'alive', node: this.#node }, ctx);
    }
  }

  *#bury(node: string, ctx: Context): Task<void> {
    const { trace } = this.#sim;
    const span = trace.start('sync', { span: ctx.span, background: false }, { verb: 'miss', object: `nodes/${node}` });
    trace.end(span, speakerLost({ node, seconds: SUSPICION_MS / 1000 }));
    this.#hear({ say: 'dead', node }, span);
    for (const other of this.#alive) if (other !== this.#node) yield* this.#tell(other, { say: 'dead', node }, span);
  }

  /** Returns whether the other speaker has answered. */
  *#tell(node: string, message: Message, ctx: Context): Task<boolean> {
    const reply = yield* this.#sim.net.call<readonly string[]>(addressOf(node), message, ctx, TIMEOUT_MS);
    if (reply.ok) this.#hear({ say: 'alive', node }, ctx);
    return reply.ok;
  }

  #hear({ say, node }: Message, { span }: Context): void {
    const isKnown = this.#alive.includes(node);
    if (isKnown === (say === 'alive') || node === this.#node) return;
    this.#alive = say === 'alive' ? [...this.#alive, node].sort() : this.#alive.filter((each) => each !== node);
    this.#changed({ span, background: false });
  }
}

function addressOf(node: string): string {
  return `memberlist/${node}`;
}
