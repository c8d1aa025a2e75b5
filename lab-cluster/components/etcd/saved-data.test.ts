// Tests the data on a member's disk: saving and loading it, the write-ahead log, and which member observers read.
import { describe, expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import type { TxnOp } from './api.ts';
import { foundData, newestData, setData, storeOf } from './data.ts';
import { restoreMember } from './restore.ts';
import { foundRoster } from './roster.ts';
import { type SavedData, saveData, saveHistory, stateFrom } from './saved-data.ts';
import { type Command, StateMachine } from './state-machine.ts';
import { WriteAheadLog } from './wal.ts';

const stamp = (): void => {};

/** Each command is committed 10 µs after the one before. */
function member(...commands: readonly (Command | TxnOp)[]) {
  const machine = createKernel({ seed: 1 }).machine('a', '10.0.0.1');
  const state = StateMachine.empty(stamp);
  setData(machine, foundData('a', foundRoster(['a'], 0), state, { term: 3, index: 8 }));
  commands.forEach((each, at) =>
    state.apply('op' in each ? each : { op: 'txn', compare: [], success: [each] }, 10 * (at + 1), {
      span: 0,
      background: true,
    }),
  );
  const save = (since?: number): SavedData => {
    const saved = saveData([machine], since) as SavedData;
    const history = saveHistory([machine], saved, since);
    return { ...saved, ...(history && { history }) };
  };
  return { machine, state, save };
}

const put = (key: string, value = 'v', lease = 0): TxnOp => ({ type: 'put', key, value, lease });
const places = (keys: SavedData['keys'] = []): string =>
  keys.map(({ key, modRevision }) => key + modRevision).join(' ');
const busy = () =>
  member(
    { op: 'leaseGrant', ttlSeconds: 9 },
    put('a'),
    put('b'),
    put('a', 'v', 1),
    { type: 'delete', key: 'b' },
    put('c'),
    {
      op: 'compact',
      revision: 3,
    },
  );

describe('saved data', () => {
  test.each([
    [undefined, true, 'a4 c6', 'a2 b3 a4 b5 c6'],
    [2, true, 'a4 c6', 'a2 b3 a4 b5 c6'],
    [3, false, 'a4 b5 c6', 'a4 b5 c6'],
    [6, false, '', ''],
    [7, true, 'a4 c6', 'a2 b3 a4 b5 c6'],
  ])('since revision %s is whole: %s', (since, whole, keys, versions) => {
    const saved = busy().save(since);
    expect(saved).toMatchObject({
      revision: 6,
      term: 3,
      index: 8,
      whole,
      history: { compactRevision: 3, compactUs: 30 },
    });
    expect([places(saved.keys), places(saved.history?.versions), saved.generation]).toEqual([
      keys,
      versions,
      undefined,
    ]);
  });

  test('gives the same history, leases, alarms and size again', () => {
    const { state, save } = busy();
    state.loadAlarms([{ memberId: '1', type: 'NOSPACE' }]);
    state.space.load(99_999);
    const summary = ({ store, lessor, alarms, space }: StateMachine) => ({
      ...{
        versions: store.versions(),
        events: store.eventsFrom(4),
        times: [2, 3, 4, 6, 7].map((revision) => store.timeOf(revision)),
      },
      ...{ leases: lessor.save(), keys: lessor.get(1)?.keys, alarms, bytes: space.fileBytes },
    });
    expect(summary(stateFrom(save(), stamp, 500))).toEqual(summary(state));
  });

  test('without a history counts as compacted, and its leases begin again', () => {
    const { history: _, ...saved } = busy().save(3);
    const { store, lessor } = stateFrom(saved, stamp, 500);
    expect([
      places(store.versions()),
      store.compactRevision,
      store.timeOf(6),
      lessor.get(1)?.deadlineUs,
      lessor.nextId(),
    ]).toEqual([...['a4 c6', 6, 500, 9_000_500, 2]]);
  });

  test.each([
    [0, 0],
    [1, 3],
  ])('keeps 4 MiB of replaced versions: with %d bytes more, it begins at revision %d', (more, compactRevision) => {
    const half = 'x'.repeat(2 * 1024 * 1024 - 49);
    expect(member(put('a', half + 'x'.repeat(more)), put('a', half), put('a')).save().history?.compactRevision).toBe(
      compactRevision,
    );
  });

  test('names the generation of a restored member', () => {
    const { machine, state, save } = busy();
    restoreMember(machine, state, { name: 'a', initialCluster: ['a'] });
    expect([save().generation, storeOf([machine])?.generation, saveData([])]).toEqual([1, 1, undefined]);
  });
});

test('observers read the larger cluster, then the newer one, then the member that has applied most', () => {
  const kernel = createKernel({ seed: 1 });
  const newest = (...members: (readonly [generation: number, index: number])[]) => {
    const machines = members.map(([generation, index], at) => {
      const machine = kernel.machine(`${members.join()} ${at}`, '');
      setData(
        machine,
        foundData(String(at), foundRoster(['0', '1', '2'], generation), StateMachine.empty(stamp), { index }),
      );
      return machine;
    });
    return newestData(machines)?.name;
  };
  expect([
    newest([0, 5], [0, 6], [0, 6]),
    newest([1, 9], [0, 5], [0, 4]),
    newest([0, 9], [1, 1]),
    newest([1, 1], [0, 9]),
  ]).toEqual(['1', '1', '1', '0']);
});

describe('the write-ahead log', () => {
  const hardState = { term: 2, vote: 0, commit: 1 };
  const base = { index: 1, term: 1, membership: { voters: [1], learners: [] } };
  const write = (term: number, ...indexes: number[]) => ({
    ...{ hardState, snapshot: undefined },
    entries: indexes.map((index) => ({ index, term, value: undefined })),
  });
  function logWith(...indexes: number[]): WriteAheadLog {
    const wal = new WriteAheadLog({ hardState, base, entries: [] });
    wal.write(write(1, ...indexes));
    wal.sync();
    return wal;
  }
  const recovered = (wal: WriteAheadLog, hasBadSector = false): string =>
    [wal.recover({ hasBadSector }), ...wal.stored.entries.map(({ index, term }) => `${index}.${term}`)].join(' ');

  test('replaces the entries from the first one that is written again, and drops compacted ones', () => {
    const wal = logWith(2, 3, 4, 5);
    wal.write(write(2, 4));
    wal.sync();
    wal.compact({ ...base, index: 2 });
    expect(recovered(wal)).toBe('intact 3.1 4.2');
  });

  test('loses what was not flushed, or keeps its first records after a torn write', () => {
    const [lost, torn] = [logWith(2), logWith(2)];
    for (const wal of [lost, torn]) wal.write(write(2, 3, 4));
    torn.tear((limit) => limit - 1);
    expect([recovered(lost), recovered(torn), recovered(torn)]).toEqual([
      'intact 2.1',
      'torn 2.1 3.2',
      'intact 2.1 3.2',
    ]);
    lost.sync();
    expect(recovered(lost)).toBe('intact 2.1');
  });

  test('cannot be repaired with a bad sector', () => {
    expect([logWith(), logWith(2), logWith(2, 3)].map((wal) => recovered(wal, true))).toEqual([
      'corrupt',
      'corrupt 2.1',
      'corrupt 2.1 3.1',
    ]);
  });
});
