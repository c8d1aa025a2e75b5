// The service KV of etcd's API: range, put, delete and transaction. Each of them becomes one transaction of the member.
// Models server/etcdserver/api/v3rpc/key.go and server/etcdserver/txn.
import { REGISTRY } from '../apiserver/storage/registry-key.ts';
import {
  type Compare,
  isInRange,
  type KeyValue,
  type OpResult,
  type RangeResult,
  type TxnOp,
  type TxnResult,
} from '../etcd/api.ts';
import { allOps } from '../etcd/txn.ts';
import type { Task } from '../../base/sim/sim.ts';
import { invalidArgument, type MemberClient } from './member-client.ts';
import { COMPARE_RESULTS, COMPARE_TARGETS, type Message, SORT_ORDERS, SORT_TARGETS } from './messages.ts';
import { keyValueOf, storedKey, storedRange, storedValue, valueBytes } from './stored-values.ts';

/** --max-txn-ops. */
const MAX_OPS = 128;
const SORTED_FIELDS = {
  KEY: 'key',
  VERSION: 'version',
  CREATE: 'createRevision',
  MODIFY: 'modRevision',
  VALUE: 'value',
} as const;

type Txn = Omit<TxnOp & { readonly type: 'txn' }, 'type'>;

export function* runOp(client: MemberClient, op: Message<'RequestOp'>): Task<Message<'ResponseOp'>> {
  return (yield* runTxn(client, { success: [op] })).responses?.[0] ?? {};
}

export function* runTxn(client: MemberClient, request: Message<'TxnRequest'>): Task<Message<'TxnResponse'>> {
  const txn = yield* txnOf(client, request, MAX_OPS);
  for (const branch of [txn.success, txn.failure ?? []]) checkOverlaps(branch);
  const serializable = [...(request.success ?? []), ...(request.failure ?? [])].every(
    ({ range }) => range?.serializable === true,
  );
  const result = yield* client.ask<TxnResult>({ op: 'txn', ...txn, isDetailed: true, serializable });
  return txnResponse(client, request, { ...result, items: [] });
}

function* txnOf(
  client: MemberClient,
  { compare = [], success = [], failure = [] }: Message<'TxnRequest'>,
  maxOps: number,
): Task<Txn> {
  const count = Math.max(compare.length, success.length, failure.length);
  if (count > maxOps) throw invalidArgument('too many operations in txn request');
  const txn = { compare: [] as Compare[], success: [] as TxnOp[], failure: [] as TxnOp[] };
  for (const condition of compare) txn.compare.push(yield* compareOf(client, condition));
  for (const op of success) txn.success.push(yield* opOf(client, op, maxOps - count));
  for (const op of failure) txn.failure.push(yield* opOf(client, op, maxOps - count));
  return txn;
}

function* compareOf(client: MemberClient, condition: Message<'Compare'>): Task<Compare> {
  const range = rangeOf(condition);
  const target = COMPARE_TARGETS[condition.target ?? 0];
  const result = COMPARE_RESULTS[condition.result ?? 0];
  if (target === undefined || result === undefined) throw invalidArgument('invalid comparison');
  const {
    version = 0,
    create_revision: createRevision = 0,
    mod_revision: modRevision = 0,
    value = '',
    lease = 0,
  } = condition;
  if (target === 'value' && range.end === undefined && range.key.startsWith(REGISTRY)) {
    // The store does not know the bytes of an object. If they are the given ones, the condition asks for this version.
    const [present] = (yield* client.ask<RangeResult>({ op: 'range', ...range })).items;
    if (typeof present?.value === 'object' && valueBytes(present.value) === value)
      return { ...range, target: 'modRevision', result, value: present.modRevision };
  }
  return { ...range, target, result, value: { version, createRevision, modRevision, value, lease }[target] };
}

function* opOf(
  client: MemberClient,
  { range, put, delete: deletion, txn }: Message<'RequestOp'>,
  maxOps: number,
): Task<TxnOp> {
  if (range !== undefined) {
    const keys = rangeOf(range);
    if (SORT_ORDERS[range.sort_order ?? 0] === undefined || SORT_TARGETS[range.sort_target ?? 0] === undefined)
      throw invalidArgument('invalid sort option');
    return { type: 'range', ...keys, revision: range.revision ?? 0 };
  }
  if (put !== undefined) {
    const { value = '', lease = 0, ignore_value: keepsValue = false, ignore_lease: keepsLease = false } = put;
    const { key } = rangeOf(put);
    if (keepsValue && value !== '') throw invalidArgument('value is provided');
    if (keepsLease && lease !== 0) throw invalidArgument('lease is provided');
    return {
      type: 'put',
      key,
      value: storedValue(storedKey(put.key), value, client.sim),
      lease,
      keepsValue,
      keepsLease,
    };
  }
  if (deletion !== undefined) return { type: 'delete', ...rangeOf(deletion) };
  if (txn === undefined) throw invalidArgument('key not found');
  return { type: 'txn', ...(yield* txnOf(client, txn, maxOps)) };
}

function rangeOf(request: Parameters<typeof storedRange>[0]): ReturnType<typeof storedRange> {
  if ((request.key ?? '') === '') throw invalidArgument('key is not provided');
  return storedRange(request);
}

/**
 * A key that one operation puts may not be put or deleted by another. The two branches of an inner transaction exclude
 * each other.
 */
function checkOverlaps(branch: readonly TxnOp[]): void {
  const put = new Set<string>();
  const deleted: (TxnOp & { readonly type: 'delete' })[] = [];
  for (const op of branch) {
    if (op.type === 'txn') for (const inner of [op.success, op.failure ?? []]) checkOverlaps(inner);
    const ops = op.type === 'txn' ? allOps(op) : [op];
    const keys = ops.flatMap((each) => (each.type === 'put' ? [each.key] : []));
    const ranges = ops.filter((each) => each.type === 'delete');
    const overlaps =
      keys.some((key) => put.has(key) || deleted.some((range) => isInRange(range, key))) ||
      ranges.some((range) => [...put].some((key) => isInRange(range, key)));
    if (overlaps) throw invalidArgument('duplicate key given in txn request');
    for (const key of keys) put.add(key);
    deleted.push(...ranges);
  }
}

function txnResponse(client: MemberClient, request: Message<'TxnRequest'>, result: OpResult): Message<'TxnResponse'> {
  const { succeeded = false, results = [], revision } = result;
  const ops = (succeeded ? request.success : request.failure) ?? [];
  return {
    header: client.header(revision),
    succeeded,
    responses: results.map((each, at) => opResponse(client, ops[at] ?? {}, each)),
  };
}

function opResponse(client: MemberClient, op: Message<'RequestOp'>, result: OpResult): Message<'ResponseOp'> {
  const { items, revision } = result;
  const header = client.header(revision);
  if (op.range !== undefined) return { range: { header, ...selected(op.range, items) } };
  const previous = (op.put ?? op.delete)?.prev_kv === true ? items.map((version) => keyValueOf(version)) : [];
  if (op.put !== undefined) return { put: { header, prev_kv: previous[0] } };
  if (op.delete !== undefined) return { delete: { header, deleted: items.length, prev_kvs: previous } };
  return { txn: txnResponse(client, op.txn ?? {}, result) };
}

/** The count is that of the whole range, before the filters. */
function selected(request: Message<'RangeRequest'>, all: readonly KeyValue[]): Message<'RangeResponse'> {
  if (request.count_only === true) return { count: all.length };
  const isBetween = (value: number, min = 0, max = 0): boolean =>
    (min === 0 || value >= min) && (max === 0 || value <= max);
  const matching = all.filter(
    ({ modRevision, createRevision }) =>
      isBetween(modRevision, request.min_mod_revision, request.max_mod_revision) &&
      isBetween(createRevision, request.min_create_revision, request.max_create_revision),
  );
  const field = SORTED_FIELDS[SORT_TARGETS[request.sort_target ?? 0] ?? 'KEY'];
  const direction = SORT_ORDERS[request.sort_order ?? 0] === 'DESCEND' ? -1 : 1;
  const sorted = matching
    .map((version) => ({ version, rank: field === 'value' ? valueBytes(version.value) : version[field] }))
    .sort((a, b) => (a.rank < b.rank ? -direction : a.rank > b.rank ? direction : 0));
  const { limit = 0 } = request;
  const page = limit > 0 ? sorted.slice(0, limit) : sorted;
  const kvs = page.map(({ version }) => keyValueOf(version, request.keys_only !== true));
  return { kvs, more: page.length < sorted.length, count: all.length };
}
