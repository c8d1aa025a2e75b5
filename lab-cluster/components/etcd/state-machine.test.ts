// Tests what members replicate, without a network: conditions, detailed transactions, leases, alarms, sizes and hashes.
import { describe, expect, test } from 'vitest';
import type { Compare, OpResult, TxnOp, TxnRequest, TxnResult } from './api.ts';
import { crc32c, hashStore } from './hash.ts';
import { versionBytes } from './space.ts';
import { type Command, StateMachine } from './state-machine.ts';
import { duplicateKey, holds, isReadOnly } from './txn.ts';
import { wordsOf } from '../../base/sim/decision.ts';
import { entryApplied, entryResult } from './decisions.ts';

const CTX = { span: 0, background: false };
const txn = (...success: TxnOp[]): TxnRequest => ({ op: 'txn', compare: [], success });
const put = (key: string, value: unknown = 'v', lease = 0): TxnOp => ({ type: 'put', key, value, lease });
const inner = (success: TxnOp[], failure: TxnOp[] = [], compare: Compare[] = []): TxnOp => ({
  type: 'txn',
  compare,
  success,
  failure,
});

function stateAfter(...commands: Command[]) {
  const state = StateMachine.empty(() => {});
  /** Returns the value of the reply, or the reason of its error. */
  const apply = (command: Command): unknown => {
    const { reply } = state.apply(command, 0, CTX);
    return reply.ok ? reply.value : reply.error.reason;
  };
  commands.forEach(apply);
  return { state, apply };
}

/** `a` has version 2, and was created at revision 3 and changed at 4. */
const filled = () =>
  stateAfter({ op: 'leaseGrant', id: 7, ttlSeconds: 9 }, txn(put('b', {})), txn(put('a', 'x')), txn(put('a', 'm', 7)));

describe('a condition', () => {
  const signs = (condition: Omit<Compare, 'result'>): string =>
    (['<', '=', '>', '!='] as const)
      .filter((result) => holds(filled().state.store, { ...condition, result }))
      .join(' ');

  test.each([
    ['version', 'a', [1, 2, 3]],
    ['createRevision', 'a', [2, 3, 4]],
    ['modRevision', 'a', [3, 4, 5]],
    ['value', 'a', ['l', 'm', 'ma']],
    ['lease', 'a', [6, '7', '9223372036854775807']],
    ['version', 'absent', [-1, 0, 1]],
    ['lease', 'absent', [-1, 0, 1]],
  ] as const)('compares the %s of the key %s with a lower, an equal and a higher value', (target, key, values) => {
    expect(values.map((value) => signs({ key, target, value }))).toEqual(['> !=', '=', '< !=']);
  });

  test.each<[Omit<Compare, 'result'>, string]>([
    [{ key: 'absent', target: 'value', value: '' }, ''],
    [{ key: 'b', target: 'value', value: 'k8' }, '> !='],
    [{ key: 'a', end: 'c', target: 'version', value: 2 }, ''],
    [{ key: 'a', end: 'b', target: 'version', value: 2 }, '='],
    [{ key: 'x', end: 'z', target: 'version', value: 1 }, '< !='],
  ])('%j holds for "%s"', (condition, expected) => {
    expect(signs(condition)).toBe(expected);
  });
});

test('a transaction writes if any branch does, and may not put a key twice in one branch', () => {
  const read: TxnOp = { type: 'range', key: 'a' };
  const requests = [
    txn(read, inner([read])),
    txn(inner([], [put('a')])),
    { ...txn(put('a'), read), failure: [put('a'), put('b'), put('b')] },
  ];
  expect(requests.map((request) => [isReadOnly(request), duplicateKey(request)])).toEqual([
    [true, undefined],
    [false, undefined],
    [false, 'b'],
  ]);
});

describe('a detailed transaction', () => {
  const ALL = { type: 'range', key: 'a', end: 'z' } as const;
  const lineOf = ({ revision, items, succeeded, results = [] }: OpResult): string =>
    [
      revision,
      succeeded,
      ...items.map((each) => `${each.key}${each.version}/${each.createRevision}`),
      ...results.map(lineOf),
    ].join(' ');

  test('sees its own writes, except in conditions and at earlier revisions', () => {
    const isNew: Compare = { key: 'aa', target: 'version', result: '=', value: 0 };
    const ops: TxnOp[] = [
      ALL,
      put('aa'),
      put('a'),
      { type: 'delete', key: 'b' },
      ALL,
      { ...ALL, revision: 2 },
      inner([put('z')], [], [isNew]),
    ];
    const { results = [] } = filled().apply({ ...txn(...ops), isDetailed: true }) as TxnResult;
    expect(results.map((each) => lineOf(each).replace(/ +/g, ' ').trim())).toEqual([
      ...['4 a2/3 b1/2', '5', '5 a2/3', '5 b1/2', '5 a3/3 aa1/5', '5 b1/2', '5 true 5'],
    ]);
  });

  test('keeps the value or the lease of a key, and gives the new version its own copy of an object', () => {
    const { state, apply } = filled();
    const before = state.store.get('b')?.value;
    apply({
      ...txn(
        { type: 'put', key: 'a', value: 'n', keepsLease: true },
        { type: 'put', key: 'b', value: '', keepsValue: true },
      ),
      isDetailed: true,
    });
    expect(['a', 'b'].map((key) => state.store.get(key))).toMatchObject([
      { value: 'n', lease: 7 },
      { value: {}, lease: 0 },
    ]);
    expect(state.store.get('b')?.value).not.toBe(before);
  });

  test.each<[TxnOp, string]>([
    [{ type: 'put', key: 'x', value: '', keepsValue: true }, 'keyNotFound'],
    [{ type: 'put', key: 'x', value: '', keepsLease: true }, 'keyNotFound'],
    [{ ...ALL, revision: 5 }, 'future'],
    [put('x', '', 8), 'leaseNotFound'],
  ])('with %j fails as a whole', (op, reason) => {
    const { state, apply } = filled();
    expect([apply({ ...txn(put('c'), op), isDetailed: true }), state.store.revision]).toEqual([reason, 4]);
  });
});

test('a lease gets a free id, and takes only the keys of its own last puts with it', () => {
  const { state, apply } = stateAfter({ op: 'leaseGrant', id: 1, ttlSeconds: 9 });
  expect([apply({ op: 'leaseGrant', id: 1, ttlSeconds: 5 }), apply({ op: 'leaseGrant', ttlSeconds: 5 })]).toEqual([
    'leaseExists',
    { id: 2, ttlSeconds: 5 },
  ]);
  apply(txn(...['d', 'c', 'b', 'a'].map((key) => put(key, '', 1))));
  const copy = state.copy();
  apply(txn(put('a', '', 2), put('b'), put('c', '', 1)));
  const revoke = (from: StateMachine) => from.apply({ op: 'leaseRevoke', id: 1 }, 0, CTX).events.map(({ key }) => key);
  expect([revoke(state), revoke(copy), apply({ op: 'leaseRevoke', id: 1 })]).toEqual([
    ['c', 'd'],
    ['a', 'b', 'c', 'd'],
    'leaseNotFound',
  ]);
});

test.each([
  ['NOSPACE', ['noSpace', 'noSpace', 'done', 'done']],
  ['CORRUPT', ['corrupt', 'corrupt', 'corrupt', 'corrupt']],
] as const)('the alarm %s rejects commands until every member has ended it', (type, results) => {
  const alarm = (memberId: string, isActive: boolean): Command => ({
    op: 'alarm',
    alarm: { memberId, type },
    isActive,
  });
  const { state, apply } = stateAfter(alarm('1', true), alarm('1', true), alarm('2', true));
  expect([apply(alarm('2', false)), apply(alarm('2', false)), state.copy().alarms]).toEqual([
    [{ memberId: '2', type }],
    [],
    [{ memberId: '1', type }],
  ]);
  const commands: Command[] = [
    txn(inner([], [put('a')])),
    { op: 'leaseGrant', ttlSeconds: 1 },
    txn({ type: 'delete', key: 'a' }),
    { op: 'compact', revision: 1 },
  ];
  expect(commands.map(apply).map((result) => (typeof result === 'string' ? result : 'done'))).toEqual(results);
  apply(alarm('1', false));
  expect(apply(txn(put('a')))).toMatchObject({ revision: 2 });
});

test('the history is compacted when it is a tenth longer than its limit', () => {
  const { state, apply } = stateAfter();
  state.historyLimit = 10;
  const compacted = Array.from({ length: 13 }, () => (apply(txn(put('a'))), state.store.compactRevision));
  expect(compacted.slice(9)).toEqual([0, 2, 2, 4]);
});

test('the file keeps its size after a compaction, from the first question about it until it is defragmented', () => {
  const large = txn(put('a', 'x'.repeat(4096 - 49)));
  const { state, apply } = stateAfter(large, large, { op: 'compact', revision: 3 });
  const pages = ({ space }: StateMachine) => [space.inUseBytes / 4096, space.fileBytes / 4096];
  expect(pages(state)).toEqual([6, 6]);
  state.space.follow();
  [large, txn(put('b', ''))].forEach(apply);
  expect(pages(state)).toEqual([8, 8]);
  apply({ op: 'compact', revision: 5 });
  const copy = state.copy();
  state.space.defragment();
  expect([pages(copy), pages(state)]).toEqual([
    [7, 8],
    [7, 7],
  ]);
  expect(versionBytes({ key: 'k', value: { name: 'abc', list: [null] } })).toBe(49 + (4 + 2 + 3) + (4 + 2 + 4));
});

test('the hash covers all versions up to a revision', () => {
  expect(crc32c('6789', crc32c('12345', 0))).toBe(0xe3069283);
  const hashOf = (revision: number, ...commands: Command[]) => {
    const reply = hashStore(stateAfter(...commands).state.store, revision);
    return reply.ok ? reply.value.hash : reply.error.reason;
  };
  const [first, second] = [txn(put('a', { n: 1 })), txn(put('a', { n: 2 }))];
  expect([hashOf(2, first, second), hashOf(3, first)]).toEqual([hashOf(0, first), 'future']);
  expect(new Set([hashOf(0), hashOf(0, first), hashOf(0, second), hashOf(0, first, second)]).size).toBe(4);
});

test.each<[Command, string]>([
  [txn(put('a')), 'A log entry. It is on disk and applied, and watchers get the change.'],
  [txn(), 'Nothing, because a condition of the request was not met.'],
  [{ op: 'leaseRevoke', id: 1 }, 'Nothing: etcdserver: requested lease not found.'],
])('the span of %j says what it wrote', (command, text) => {
  expect(wordsOf(entryApplied(entryResult(command, stateAfter().state.apply(command, 0, CTX)))).wrote).toBe(text);
});
