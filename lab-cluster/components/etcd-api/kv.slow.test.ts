// Tests ranges, puts, deletions and transactions of etcd's API.
import { describe, expect, test } from 'vitest';
import { callOnce } from '../../testing/fixtures/etcd-clients.ts';
import { EtcdLab } from '../../testing/fixtures/etcd-lab.ts';
import { COMPARE_RESULTS, COMPARE_TARGETS, type Message } from './messages.ts';

type Op = Message<'RequestOp'>;

/**
 * `b` is created at revision 2 and changed at 5 and 6. `c` is created at 3, with lease 7. `a` is created at 4 and
 * changed at 7.
 */
function filled(): EtcdLab {
  const lab = new EtcdLab(1);
  callOnce(lab, 'LeaseGrant', { ID: 7, TTL: 600 });
  for (const [key, value] of ['b1', 'c9', 'a1', 'b2', 'b3', 'a5'])
    callOnce(lab, 'Put', { key, value, lease: key === 'c' ? 7 : 0 });
  return lab;
}

const ALL = { key: '\0', range_end: '\0' };
const put = (key: string): Op => ({ put: { key, value: 'new' } });
const invalid = (problem: string) => ({ code: 3, message: `etcdserver: ${problem}` });

describe('a condition', () => {
  const holds = (lab: EtcdLab, ...compare: Message<'Compare'>[]): boolean =>
    callOnce(lab, 'Txn', { compare }).succeeded ?? false;
  /** The signs for which the condition holds. */
  const signs = (lab: EtcdLab, condition: Message<'Compare'>): string =>
    COMPARE_RESULTS.filter((_, result) => holds(lab, { ...condition, result })).join(' ');

  test.each([
    ['version', 'b', 'version', [2, 3, 4]],
    ['createRevision', 'b', 'create_revision', [1, 2, 3]],
    ['modRevision', 'b', 'mod_revision', [5, 6, 7]],
    ['value', 'b', 'value', ['2', '3', '30']],
    ['lease', 'c', 'lease', [6, 7, 8]],
    ['version', 'absent', 'version', [-1, 0, 1]],
    ['createRevision', 'absent', 'create_revision', [-1, 0, 1]],
    ['modRevision', 'absent', 'mod_revision', [-1, 0, 1]],
    ['lease', 'absent', 'lease', [-1, 0, 1]],
  ] as const)('compares the %s of the key %s with a lower, an equal and a higher value', (name, key, field, values) => {
    const lab = filled();
    const target = COMPARE_TARGETS.indexOf(name);
    expect(values.map((value) => signs(lab, { key, target, [field]: value }))).toEqual(['> !=', '=', '< !=']);
  });

  test('about the value of an absent key never holds', () => {
    expect(['', 'x'].map((value) => signs(filled(), { key: 'absent', target: 3, value }))).toEqual(['', '']);
  });

  test('about a range must hold for each of its keys', () => {
    const lab = filled();
    expect([0, 1, 2, 3, 4].map((version) => signs(lab, { ...ALL, version }))).toEqual(['> !=', '', '', '', '< !=']);
    expect(signs(lab, { key: 'a', range_end: 'b', version: 2 })).toBe('=');
    expect(signs(lab, { key: 'x', range_end: 'z', version: 0 })).toBe('=');
  });

  test('fails the transaction, also if all others hold', () => {
    const lab = filled();
    expect([2, 3].map((version) => holds(lab, { key: 'a', version: 2 }, { key: 'b', version }))).toEqual([false, true]);
  });

  test('compares the bytes of a Kubernetes object', () => {
    const lab = new EtcdLab(1);
    const key = '/registry/configmaps/default/c';
    const value = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c","namespace":"default"}}';
    callOnce(lab, 'Put', { key, value });
    expect(signs(lab, { key, target: 3, value })).toBe('=');
    expect([0, 3].map((result) => holds(lab, { key, target: 3, value: 'other', result }))).toEqual([false, true]);
  });
});

describe('a range', () => {
  test.each<[Message<'RangeRequest'>, string, number | undefined, boolean?]>([
    [{ range_end: '', key: 'b' }, 'b3', 1],
    [{ key: 'a', range_end: 'c' }, 'a5 b3', 2],
    [{ key: 'b' }, 'b3 c9', 2],
    [{ key: 'c', range_end: 'a' }, '', undefined],
    [{ limit: 1 }, 'a5', 3, true],
    [{ limit: 3 }, 'a5 b3 c9', 3],
    [{ limit: -1 }, 'a5 b3 c9', 3],
    [{ revision: 4 }, 'a1 b1 c9', 3],
    [{ revision: 3 }, 'b1 c9', 2],
    [{ keys_only: true }, 'a b c', 3],
    [{ count_only: true }, '', 3],
    [{ sort_order: 2 }, 'c9 b3 a5', 3],
    [{ sort_target: 1 }, 'c9 a5 b3', 3],
    [{ sort_target: 2, sort_order: 1 }, 'b3 c9 a5', 3],
    [{ sort_target: 3, sort_order: 2, limit: 2 }, 'a5 b3', 3, true],
    [{ sort_target: 4 }, 'b3 a5 c9', 3],
    [{ sort_target: 1, revision: 4 }, 'a1 b1 c9', 3],
    [{ min_mod_revision: 6 }, 'a5 b3', 3],
    [{ min_mod_revision: 7, limit: 1 }, 'a5', 3],
    [{ max_mod_revision: 6 }, 'b3 c9', 3],
    [{ max_mod_revision: 5 }, 'c9', 3],
    [{ min_create_revision: 3 }, 'a5 c9', 3],
    [{ max_create_revision: 3, min_create_revision: 3 }, 'c9', 3],
  ])('with %j returns "%s"', (request, keys, count, more = undefined) => {
    const response = callOnce(filled(), 'Range', { ...ALL, ...request });
    const found = (response.kvs ?? []).map(({ key, value = '' }) => key + value).join(' ');
    expect([found, response.count, response.more, response.header?.revision]).toEqual([keys, count, more, 7]);
  });

  test('can read the revision of a compaction, and neither an earlier nor a future one', () => {
    const lab = filled();
    expect(callOnce(lab, 'Compact', { revision: 5 }).header?.revision).toBe(7);
    const compacted = { code: 11, message: 'etcdserver: mvcc: required revision has been compacted' };
    const future = { code: 11, message: 'etcdserver: mvcc: required revision is a future revision' };
    const read = [4, 5, 7, 8].map((revision) => callOnce(lab, 'Range', { key: 'b', revision }));
    expect(read.map((response) => response.kvs?.[0]?.value ?? response)).toEqual([compacted, '2', '3', future]);
    expect([5, 8].map((revision) => callOnce(lab, 'Compact', { revision }))).toEqual([compacted, future]);
  });
});

test.each<[Message<'PutRequest'>, Message<'KeyValue'>]>([
  [{ value: 'x' }, { value: 'x' }],
  [
    { value: 'x', ignore_lease: true },
    { value: 'x', lease: 7 },
  ],
  [{ ignore_value: true }, { value: '9' }],
  [{}, {}],
])('a put with %j leaves %j', (request, left) => {
  const lab = filled();
  const before = { key: 'c', create_revision: 3, mod_revision: 3, version: 1, value: '9', lease: 7 };
  expect(callOnce(lab, 'Put', { key: 'c', prev_kv: true, ...request }).prev_kv).toEqual(before);
  expect(callOnce(lab, 'Range', { key: 'c' }).kvs).toEqual([
    { key: 'c', create_revision: 3, mod_revision: 8, version: 2, ...left },
  ]);
});

test('a deletion takes one revision for all its keys, and none if it finds no key', () => {
  const lab = filled();
  const remove = (request: Message<'DeleteRequest'>) => {
    const { deleted, prev_kvs: previous, header } = callOnce(lab, 'DeleteRange', request);
    return [deleted, previous?.map(({ value }) => value), header?.revision];
  };
  expect(remove({ key: 'a', range_end: 'c', prev_kv: true })).toEqual([2, ['5', '3'], 8]);
  expect(remove({ key: 'a' })).toEqual([undefined, undefined, 8]);
  expect(remove({ key: 'c' })).toEqual([1, undefined, 9]);
});

describe('a transaction', () => {
  const inner = (success: Op[], failure: Op[] = []): Op => ({ txn: { success, failure } });
  const remove: Op = { delete: { key: 'a', range_end: 'c' } };
  const reads = (count: number): Op[] => Array.from({ length: count }, () => ({ range: { key: 'a' } }));
  const DUPLICATE = invalid('duplicate key given in txn request');
  const TOO_MANY = invalid('too many operations in txn request');

  test.each<[string, Message<'TxnRequest'>, object]>([
    ['a put without a key', { success: [put('')] }, invalid('key is not provided')],
    ['a condition without a key', { compare: [{ version: 1 }] }, invalid('key is not provided')],
    ['an empty operation', { failure: [{}] }, invalid('key not found')],
    ['an unknown sign', { compare: [{ key: 'a', result: 4 }] }, invalid('invalid comparison')],
    ['an unknown target', { compare: [{ key: 'a', target: 5 }] }, invalid('invalid comparison')],
    ['an unknown order', { success: [{ range: { key: 'a', sort_order: 3 } }] }, invalid('invalid sort option')],
    [
      'an unknown field to sort by',
      { success: [{ range: { key: 'a', sort_target: 5 } }] },
      invalid('invalid sort option'),
    ],
    [
      'a value that it ignores',
      { success: [{ put: { key: 'a', value: '1', ignore_value: true } }] },
      invalid('value is provided'),
    ],
    [
      'a lease that it ignores',
      { success: [{ put: { key: 'a', lease: 7, ignore_lease: true } }] },
      invalid('lease is provided'),
    ],
    [
      'the value of an absent key',
      { success: [put('a'), { put: { key: 'x', ignore_value: true } }] },
      invalid('key not found'),
    ],
    ['the lease of an absent key', { success: [{ put: { key: 'x', ignore_lease: true } }] }, invalid('key not found')],
    [
      'an unknown lease',
      { success: [{ put: { key: 'a', lease: 8 } }] },
      { code: 5, message: 'etcdserver: requested lease not found' },
    ],
    ['two puts of a key', { success: [put('a'), put('a')] }, DUPLICATE],
    ['two puts in the branch that does not run', { failure: [put('a'), put('a')] }, DUPLICATE],
    ['a put after a deletion', { success: [remove, put('b')] }, DUPLICATE],
    ['a put before a deletion', { success: [put('b'), remove] }, DUPLICATE],
    ['a put of a key that an inner one puts', { success: [put('a'), inner([], [put('a')])] }, DUPLICATE],
    ['two puts in an inner one', { success: [inner([], [put('a'), put('a')])] }, DUPLICATE],
    ['129 operations', { success: reads(129) }, TOO_MANY],
    ['129 conditions', { compare: reads(129).map(() => ({ key: 'a' })) }, TOO_MANY],
    ['129 operations with those of an inner one', { success: [inner(reads(128))] }, TOO_MANY],
    ['129 operations in its second branch', { failure: [inner([], reads(128))] }, TOO_MANY],
  ])('with %s is rejected, and changes nothing', (_, request, status) => {
    const lab = filled();
    expect(callOnce(lab, 'Txn', request)).toEqual(status);
    expect(callOnce(lab, 'Status', {}).header?.revision).toBe(7);
  });

  test.each<[string, Message<'TxnRequest'>]>([
    ['128 operations', { success: reads(128), failure: reads(128) }],
    ['128 operations with those of an inner one', { success: [inner(reads(127))] }],
    ['a put of one key in both branches', { success: [inner([put('a')], [put('a')])], failure: [put('a')] }],
    ['a put behind the range of a deletion', { success: [remove, remove, put('c')] }],
  ])('with %s is accepted', (_, request) => {
    expect(callOnce(filled(), 'Txn', request).succeeded).toBe(true);
  });

  test('answers each operation of the branches that run', () => {
    const compare = [{ key: 'a', version: 9 }];
    const failure = [put('x'), { txn: { compare, success: [put('y')], failure: [{ range: { key: 'x' } }, remove] } }];
    const response = callOnce(filled(), 'Txn', { compare, success: [put('z')], failure });
    const kvs = [{ key: 'x', value: 'new', version: 1, create_revision: 8, mod_revision: 8 }];
    expect(
      JSON.parse(JSON.stringify(response, (name, value: unknown) => (name === 'header' ? undefined : value))),
    ).toEqual({
      responses: [{ put: {} }, { txn: { responses: [{ range: { count: 1, kvs } }, { delete: { deleted: 2 } }] } }],
    });
  });
});
