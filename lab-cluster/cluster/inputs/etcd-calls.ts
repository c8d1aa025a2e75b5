// The calls of etcd's API that programs on the user's computer make. Their start, each later step and their end are
// inputs.
import type { CallEvent, CallStart, CallStep, EtcdCall } from '../../components/etcd-api/call-types.ts';
import { loadEtcdApi } from '../../components/etcd-api/load-etcd-api.ts';
import type { Method } from '../../components/etcd-api/messages.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { KubectlProcess } from './kubectl-process.ts';

/** The caller chooses `call`, a new number for each call. */
export type EtcdInput = { readonly type: 'etcd'; readonly call: number } & (
  | { readonly start: CallStart }
  | { readonly step: CallStep | 'close' }
);

/** The methods that can change something. Each of their calls begins an episode. */
const CHANGES: Readonly<Partial<Record<Method, string>>> = {
  Put: 'put a key in',
  DeleteRange: 'delete keys in',
  Txn: 'run a transaction in',
  Compact: 'compact',
  LeaseGrant: 'grant a lease in',
  LeaseRevoke: 'revoke a lease in',
  MemberAdd: 'add a member beside',
  MemberRemove: 'remove a member beside',
  MemberPromote: 'promote a member beside',
  MoveLeader: 'move the leadership from',
};

export class EtcdCalls {
  readonly #kernel: Kernel;
  readonly #kubectl: KubectlProcess;
  readonly #onEpisode: (root: SpanId) => void;
  readonly #open = new Map<number, EtcdCall>();
  readonly #waiting = new Map<number, string>();

  constructor(kernel: Kernel, kubectl: KubectlProcess, onEpisode: (root: SpanId) => void) {
    this.#kernel = kernel;
    this.#kubectl = kubectl;
    this.#onEpisode = onEpisode;
  }

  /** Texts of the calls that have no answer yet. */
  get waiting(): Iterable<string> {
    return this.#waiting.values();
  }

  apply(input: EtcdInput, receive: (event: CallEvent) => void): void {
    if ('start' in input) return this.#start(input.call, input.start, receive);
    // The call may have ended already.
    const call = this.#open.get(input.call);
    if (input.step !== 'close') return call?.send(input.step);
    call?.close();
    this.#open.delete(input.call);
    this.#waiting.delete(input.call);
  }

  #start(number: number, start: CallStart, receive: (event: CallEvent) => void): void {
    const { method, member } = start;
    const change = CHANGES[method];
    this.#waiting.set(number, `${method} from a client of ${member}`);
    this.#kernel.input(change ?? 'read from', member, (ctx) => {
      if (change !== undefined) this.#onEpisode(ctx.span);
      let hasEnded = false;
      const call = loadEtcdApi().openCall(this.#kubectl.sim, ctx, start, (event) => {
        this.#waiting.delete(number);
        hasEnded = 'status' in event;
        if (hasEnded) this.#open.delete(number);
        receive(event);
      });
      if (!hasEnded) this.#open.set(number, call);
    });
  }
}
