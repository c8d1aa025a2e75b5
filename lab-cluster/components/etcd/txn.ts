// Transactions with conditions: computes what a request changes and reads, without changing the store.
import type { Compare, KeyValue, OpResult, TxnOp, TxnRequest } from './api.ts';
import type { Change, MvccStore } from './mvcc.ts';

/** The result of evaluating a transaction: the branch that runs, its changes, and what it reads before the changes. */
export interface TxnPlan {
  readonly succeeded: boolean;
  readonly changes: readonly Change[];
  readonly found: readonly KeyValue[];
  readonly results?: readonly OpResult[];
}

export function planTxn(store: MvccStore, request: TxnRequest): TxnPlan {
  const succeeded = request.compare.every((compare) => holds(store, compare));
  const ops = (succeeded ? request.success : request.failure) ?? [];
  const changes: Change[] = [];
  const found: KeyValue[] = [];
  for (const op of ops) {
    if (op.type === 'put') changes.push({ type: 'put', key: op.key, value: op.value, lease: op.lease ?? 0 });
    else if (op.type === 'delete') for (const { key } of select(store, op)) changes.push({ type: 'delete', key });
    else if (op.type === 'range') found.push(...select(store, op));
  }
  return { succeeded, changes, found };
}

/** True when neither branch writes. Such a request needs no log entry. */
export function isReadOnly({ success, failure = NO_OPS }: Omit<TxnRequest, 'op'>): boolean {
  return success.every(isRead) && failure.every(isRead);
}

const NO_OPS: readonly TxnOp[] = [];

function isRead(op: TxnOp): boolean {
  return op.type === 'txn' ? isReadOnly(op) : op.type === 'range';
}

/** Returns a key that one branch puts twice, which etcd rejects. */
export function duplicateKey(request: TxnRequest): string | undefined {
  return findDuplicate(request.success) ?? findDuplicate(request.failure ?? NO_OPS);
}

function findDuplicate(ops: readonly TxnOp[]): string | undefined {
  if (ops.length < 2) return undefined;
  const seen = new Set<string>();
  for (const op of ops) {
    if (op.type !== 'put') continue;
    if (seen.has(op.key)) return op.key;
    seen.add(op.key);
  }
  return undefined;
}

function select(store: MvccStore, op: { readonly key: string; readonly end?: string }): readonly KeyValue[] {
  const reply = store.range(op.key, op.end);
  return reply.ok ? reply.value.items : [];
}

export function holds(store: MvccStore, compare: Compare): boolean {
  if (compare.end === undefined) return holdsFor(store.get(compare.key), compare);
  const versions = select(store, compare);
  return versions.length === 0 ? holdsFor(undefined, compare) : versions.every((version) => holdsFor(version, compare));
}

/** Simplified: the store does not know the bytes of an object. They begin with these. */
const OBJECT_START = 'k8s\0\n';

function holdsFor(version: KeyValue | undefined, { target, result, value }: Compare): boolean {
  if (target === 'lease') return isTrue(BigInt(version?.lease ?? 0), result, BigInt(value));
  if (target !== 'value') return isTrue(version?.[target] ?? 0, result, value);
  return (
    version !== undefined && isTrue(typeof version.value === 'string' ? version.value : OBJECT_START, result, value)
  );
}

function isTrue<T extends number | string | bigint>(actual: T, result: Compare['result'], value: T): boolean {
  switch (result) {
    case '=':
      return actual === value;
    case '!=':
      return actual !== value;
    case '<':
      return actual < value;
    case '>':
      return actual > value;
  }
}

/** The operations of both branches, also those of inner transactions. */
export function allOps({ success, failure = NO_OPS }: Omit<TxnRequest, 'op'>): readonly TxnOp[] {
  return [...success, ...failure].flatMap((op) => (op.type === 'txn' ? allOps(op) : [op]));
}
