// Tests when and how the player applies entries, and the limits of a replay.
import { expect, test } from 'vitest';
import { createCluster } from '../../cluster/create-cluster.ts';
import { Player, type Stage, withPlayer } from './player.ts';
import { REPLAY_LIMITS, ReplayBudget, TooMuchWork } from './replay-budget.ts';
import type { Entry, Run, Work } from './work.ts';

const options = { seed: 1, workers: 1 };
const START_US = 5e6;
const CREATE = {
  type: 'api',
  request: { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: 'a' } } },
};
const CLOCK = { type: 'clock', forwardSeconds: 1 };
const printed = (text: string) => ({ type: 'output', text });

/** Its history began a second earlier than that of a stage. */
function runOf(entries: readonly Entry[], toUs = entries.at(-1)?.[1] ?? 0): Run {
  return { begin: { type: 'start', task: 0 }, options: {}, from: [0, 4e6, ''], entries, to: [9, toUs, ''] };
}

function createStage(): Stage & { readonly notes: [string, number][] } {
  const [cluster, notes] = [createCluster(options), [] as [string, number][]];
  cluster.runUntil(START_US);
  return {
    cluster,
    options,
    notes,
    observe: () => {},
    onNote: (note) => notes.push(['text' in note ? note.text : '', cluster.nowUs]),
  };
}

test('by times, it keeps the pauses, waits for answers, and rewinds its own history', () => {
  const [stage, player] = [createStage(), new Player('timed', new ReplayBudget(), {})];
  player.play(
    runOf(
      [
        [1, 5e6, printed('a')],
        [2, 6e6, CREATE],
        [3, 6e6, printed('b')],
        [4, 7e6, CLOCK],
      ],
      8e6,
    ),
    stage,
  );
  const waitedUs = (stage.notes[1]?.[1] ?? 0) - 7e6;
  expect([stage.notes[0], waitedUs > 0, waitedUs < 1e6, stage.cluster.nowUs - waitedUs]).toEqual([
    ['a', 6e6],
    true,
    true,
    9e6,
  ]);
  expect([5e6, 6e6, 7e6].map((atUs) => player.ownTime(atUs))).toEqual([6e6, 7e6, 8e6 + waitedUs]);
  const { cluster } = player.rewind(0, 0, [4, 7e6, '']);
  expect(cluster.inputs.map(({ input }) => input.type)).toEqual(['api']);
  expect(() => player.rewind(1, 0, [0, 0, ''])).toThrow('an earlier run');
});

test('it translates an address within its run, and waits up to ten seconds for an object that is missing', () => {
  const [stage, player] = [createStage(), new Player('timed', new ReplayBudget(), { run: 1 })];
  const alias = {
    type: 'alias',
    text: '1.1.1.1',
    plural: 'services',
    field: 'spec.clusterIP',
    family: 'default/kubernetes',
    rank: 0,
  };
  const forbidden = { ...alias, text: '2.2.2.2', field: 'metadata.name' };
  player.play(runOf([alias, printed('1.1.1.1'), forbidden, printed('2.2.2.2')].map((what) => [1, 4e6, what])), stage);
  expect(player.isOver).toBe(false);
  player.play(runOf([[1, 4e6, printed('1.1.1.1')]]), stage);
  const late = stage.cluster.nowUs;
  expect([late <= 15e6, Number(stage.cluster.nextUs()) > 15e6]).toEqual([true, true]);
  expect([player.isOver, ...stage.notes]).toEqual([
    true,
    ['10.96.0.1', START_US],
    ['2.2.2.2', late],
    ['1.1.1.1', late],
  ]);
});

test('an exact replay needs the recorded events and hash at both ends, and cannot wait', () => {
  const [stage, player] = [createStage(), new Player('exact', new ReplayBudget(), {})];
  const { eventCount, traceHash } = stage.cluster;
  const here = [eventCount, START_US, traceHash] as const;
  const run = { ...runOf([[eventCount, START_US, { type: 'next' }]]), from: here, to: here };
  player.play(run, stage);
  expect(() => player.play({ ...run, from: [1, START_US, traceHash] }, stage)).toThrow('differs');
  expect(() => player.play({ ...run, to: [eventCount, START_US, ''] }, stage)).toThrow('differs');
  expect(() => player.waitFor(stage, () => false, 1)).toThrow('differs');
});

test.each([
  [3, new Error('differs'), [true, false]],
  [3, new TooMuchWork('is large'), [true]],
  [720, new Error('differs'), [false]],
  [721, new Error('differs'), []],
])('a work of %d hours that fails with "%s" gets the exact tries %j', (hours, error, expected) => {
  const work: Work = { format: 1, release: '', runs: [runOf([], 4e6 + hours * 3.6e9)] };
  const tries: boolean[] = [];
  const fail = ({ isExact }: Player): never => {
    tries.push(isExact);
    throw error;
  };
  expect(() => withPlayer(work, {}, fail)).toThrow();
  expect(tries).toEqual(expected);
});

test.each([
  ['events', '2 million events'],
  ['pods', '1000 pods'],
  ['workers', '50 worker nodes'],
  ['seconds', '60 seconds'],
] as const)('a replay may reach its limit of %s, but not exceed it', (limit, words) => {
  const spend = (excess: number): void => {
    const { events, pods, workers, seconds } = Object.assign(
      { ...REPLAY_LIMITS },
      { [limit]: REPLAY_LIMITS[limit] + excess },
    );
    const counts = {
      parts: { store: { listAt: () => ({ length: pods }) }, machines: { workers: { length: workers } } },
    };
    const times = [5];
    const budget = new ReplayBudget(() => times.pop() ?? 5 + seconds * 1000);
    for (const eventCount of [100, events]) budget.spend(Object.assign(counts, { eventCount }) as never);
  };
  expect(() => spend(0)).not.toThrow();
  expect(() => spend(1)).toThrow(`more than ${words}`);
});
