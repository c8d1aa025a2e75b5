// The clients of a random run of etcd members. They record each request for the linearizability checker, and check
// their watches.
import type { EtcdReply, EtcdRequest, RangeResult, TxnOp, TxnResult, WatchFrame } from '../../components/etcd/api.ts';
import type { Context, Sim } from '../../base/sim/sim.ts';
import { type Call, History } from './history.ts';
import type { Reply, Request, Value } from './linearizability.ts';
import type { Tally } from './tally.ts';

const CTX: Context = { span: 0, background: true };
/** The API server retries after these errors, so they must mean that nothing has changed. */
const WITHOUT_EFFECT: ReadonlySet<string> = new Set(['refused', 'noLeader', 'learner', 'proposalDropped']);

export class Clients {
  readonly history = new History();
  readonly #sim: Sim;
  readonly #tally: Tally;
  /** What the first watcher saw at each revision. */
  readonly #events: string[] = [];

  constructor(sim: Sim, tally: Tally) {
    this.#sim = sim;
    this.#tally = tally;
  }

  /** `answered` gets the value, or the reason of the failure. */
  send<T extends object>(member: string, request: EtcdRequest, answered: (answer: T | string) => void): void {
    let isAnswered = false;
    const answer = (result: T | string): void => {
      if (isAnswered) return;
      isAnswered = true;
      stream.cancel();
      answered(result);
    };
    const stream = this.#sim.net.stream<EtcdReply<T>, never>(`${member}:2379`, request, CTX, {
      reply: (reply) => answer(reply.ok ? reply.value : reply.error.reason),
      frame: () => {},
      close: (fault) => answer(fault ?? 'reset'),
    });
  }

  request(member: string, request: Request): Call {
    const call = this.history.begin(request);
    const requireLeader = this.#sim.rng.below(2) === 0;
    this.send<RangeResult | TxnResult>(member, { ...toEtcd(request), requireLeader }, (answer) => {
      if (typeof answer !== 'string') return this.history.finish(call, toReply(request, answer));
      this.#tally.reached(`errors (${answer})`);
      if (WITHOUT_EFFECT.has(answer)) this.history.reject(call);
    });
    return call;
  }

  /**
   * Every watcher must see the same event at each revision, without gaps. Each write of these clients has one event.
   */
  watch(member: string): void {
    let revision = Math.max(1, this.#events.length - 1 - this.#sim.rng.below(5));
    this.#sim.net.stream<unknown, WatchFrame>(
      `${member}:2379`,
      { op: 'watch', key: ' ', end: '~', startRevision: revision + 1 },
      CTX,
      {
        reply: () => {},
        frame: ({ events }) => {
          for (const { key, value, modRevision } of events) {
            const event = `${key} ${JSON.stringify(value)}`;
            if (modRevision !== ++revision)
              throw new Error(`watch: ${member} sent revision ${modRevision} in place of ${revision}`);
            if ((this.#events[revision] ??= event) !== event)
              throw new Error(`watch: ${member} sent another event at revision ${revision}`);
          }
          this.#tally.reached('watch events', events.length);
        },
        close: () => {},
      },
    );
  }
}

function toEtcd(request: Request): EtcdRequest {
  const { key } = request;
  if (request.type === 'get') return { op: 'range', key };
  const write: TxnOp = request.value === null ? { type: 'delete', key } : { type: 'put', key, value: request.value };
  if (request.type === 'put') return { op: 'txn', compare: [], success: [write] };
  const { expected } = request;
  const compare =
    expected === null ? ({ target: 'version', value: 0 } as const) : ({ target: 'value', value: expected } as const);
  return {
    op: 'txn',
    compare: [{ key, result: '=', ...compare }],
    success: [write],
    failure: [{ type: 'range', key }],
  };
}

function toReply(request: Request, answer: RangeResult | TxnResult): Reply {
  const found = (('items' in answer ? answer.items : answer.found)[0]?.value ?? null) as Value;
  if ('items' in answer) return { found };
  if (request.type !== 'swap') return {};
  return answer.succeeded ? { swapped: true } : { swapped: false, found };
}
