// Passes the calls of etcd's clients to the running cluster as logged inputs. Responses wait until the cluster is
// saved.
import {
  type CallEvent,
  type CallStart,
  type CallStep,
  CODES,
  type EtcdCall,
  type RpcStatus,
  STOPPED,
} from '../components/etcd-api/call-types.ts';
import { acceptsClients } from '../index.ts';
import { memberName } from '../cluster/wiring/machines.ts';
import type { SessionHooks } from './gateway-sessions.ts';

const CLOSED: EtcdCall = { send: () => {}, close: () => {} };
/** While the cluster cannot be saved, only these are answered. */
const READS: ReadonlySet<CallStart['method']> = new Set([
  'Range',
  'Watch',
  'Status',
  'MemberList',
  'Snapshot',
  'Hash',
  'HashKV',
]);
/** These change what is saved, but need not create a revision. */
const WITHOUT_REVISION = /^(LeaseGrant|LeaseRevoke|MemberAdd|MemberRemove|MemberPromote)$/;

export class GatewayEtcd {
  readonly #hooks: SessionHooks;
  /** The function that delivers the events of each open call. */
  readonly #open = new Set<(event: CallEvent) => void>();
  /** Numbers are never reused, because a rewind applies the inputs of the previous cluster to the new one. */
  #next = 1;

  constructor(hooks: SessionHooks) {
    this.#hooks = hooks;
  }

  get members(): readonly string[] {
    return this.#hooks.current()?.cluster.parts.machines.etcd.map(memberName) ?? [];
  }

  accepts(member: string): boolean {
    const parts = this.#hooks.current()?.cluster.parts;
    return parts !== undefined && acceptsClients(parts, member);
  }

  open(start: CallStart, receive: (event: CallEvent) => void): EtcdCall {
    const { current, put, saver } = this.#hooks;
    const running = current();
    const mayWrite = !READS.has(start.method);
    const problem = mayWrite ? saver.problem : undefined;
    if (running === undefined || problem !== undefined) {
      receive({ status: problem === undefined ? STOPPED : unsaved(problem) });
      return CLOSED;
    }
    const { cluster, pace } = running;
    const call = this.#next++;
    let answered = pace.addWaitingClient();
    const deliver = (event: CallEvent): void => {
      if (!this.#open.has(deliver)) return;
      if ('status' in event) this.#open.delete(deliver);
      answered();
      if (WITHOUT_REVISION.test(start.method) && 'response' in event) saver.touch?.();
      saver.afterSave((failure) => {
        if (!mayWrite || failure === undefined) receive(event);
        else if ('status' in event) receive({ status: unsaved(failure) });
      });
    };
    const apply = (step: CallStep | 'close'): void => {
      if (current()?.cluster === cluster) put(() => cluster.apply({ type: 'etcd', call, step }));
    };
    this.#open.add(deliver);
    put(() =>
      cluster.apply({ type: 'etcd', call, start }, (output) => output.type === 'etcd' && deliver(output.event)),
    );
    return {
      send: (step) => {
        if (!this.#open.has(deliver)) return;
        if ('request' in step) {
          answered();
          answered = pace.addWaitingClient();
        }
        apply(step);
      },
      close: () => {
        answered();
        if (this.#open.delete(deliver)) apply('close');
      },
    };
  }

  /** Call this when the cluster is replaced or stopped. */
  endAll(): void {
    for (const deliver of this.#open) deliver({ status: STOPPED });
  }
}

function unsaved(message: string): RpcStatus {
  return { code: CODES.ResourceExhausted, message };
}
