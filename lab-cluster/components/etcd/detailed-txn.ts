// Transactions with all options of etcd's API: each operation has a result, and sees what the operations before it
// wrote.
// Models server/etcdserver/txn.
import {
  type EtcdError,
  type EtcdReply,
  isDeletion,
  isInRange,
  type KeyValue,
  type OpResult,
  type TxnOp,
  type TxnRequest,
} from './api.ts';
import type { Change, MvccStore } from './mvcc.ts';
import { holds, type TxnPlan } from './txn.ts';

const KEY_NOT_FOUND: EtcdError = { reason: 'keyNotFound', message: 'etcdserver: key not found' };
const NO_CAUSE = { span: 0, background: true };

/** Changes nothing. One failed operation fails the whole transaction. */
export function planDetailedTxn(store: MvccStore, request: TxnRequest): EtcdReply<TxnPlan> {
  const draft = new Draft(store);
  const { succeeded, results } = draft.run(request);
  if (draft.error !== undefined) return { ok: false, error: draft.error };
  return { ok: true, value: { succeeded, results, changes: draft.changes, found: [] } };
}

/** The store as it will be after the operations so far. */
class Draft {
  readonly changes: Change[] = [];
  error: EtcdError | undefined;
  readonly #store: MvccStore;
  readonly #written = new Map<string, KeyValue>();

  constructor(store: MvccStore) {
    this.#store = store;
  }

  /** The conditions of an inner transaction, too, see the store as it was before the outer one. */
  run({ compare, success, failure = [] }: Omit<TxnRequest, 'op'>): {
    readonly succeeded: boolean;
    readonly results: readonly OpResult[];
  } {
    const succeeded = compare.every((condition) => holds(this.#store, condition));
    const results = (succeeded ? success : failure).map((op) => ({ ...this.#apply(op), revision: this.#revision }));
    return { succeeded, results };
  }

  get #revision(): number {
    return this.#store.revision + Math.min(1, this.changes.length);
  }

  #apply(op: TxnOp): Omit<OpResult, 'revision'> {
    if (op.type === 'txn') return { items: [], ...this.run(op) };
    if (op.type === 'range') return { items: this.#read(op.key, op.end, op.revision) };
    const items = this.#read(op.key, op.type === 'put' ? undefined : op.end);
    if (op.type === 'put') this.#put(op, items[0]);
    else {
      for (const version of items) {
        this.changes.push({ type: 'delete', key: version.key });
        this.#written.set(version.key, { ...version, version: 0 });
      }
    }
    return { items };
  }

  #put(op: TxnOp & { readonly type: 'put' }, previous: KeyValue | undefined): void {
    if (previous === undefined && (op.keepsValue === true || op.keepsLease === true)) this.error ??= KEY_NOT_FOUND;
    const { key } = op;
    const value = op.keepsValue === true ? copyForStamp(previous?.value) : op.value;
    const lease = (op.keepsLease === true ? previous?.lease : op.lease) ?? 0;
    this.changes.push({ type: 'put', key, value, lease });
    const modRevision = this.#revision;
    const createRevision = previous?.createRevision ?? modRevision;
    this.#written.set(key, {
      key,
      value,
      lease,
      createRevision,
      modRevision,
      version: (previous?.version ?? 0) + 1,
      commit: NO_CAUSE,
    });
  }

  #read(key: string, end: string | undefined, revision = 0): readonly KeyValue[] {
    const stored = this.#store.range(key, end, { revision });
    if (!stored.ok) this.error ??= stored.error;
    const items = stored.ok ? stored.value.items : [];
    if (revision > 0 || this.#written.size === 0) return items;
    const written = [...this.#written.values()].filter(
      (version) => isInRange({ key, end }, version.key) && !isDeletion(version),
    );
    return [...items.filter((version) => !this.#written.has(version.key)), ...written].sort((a, b) =>
      a.key < b.key ? -1 : 1,
    );
  }
}

/** The commit writes its revision into a part of the value, and the older version must keep its own. */
function copyForStamp(value: unknown): unknown {
  return typeof value === 'object' ? JSON.parse(JSON.stringify(value)) : value;
}
