// Runs a slice of the random runs of the Raft core, and shows that they find planted bugs.
import { describe, expect, test } from 'vitest';
import { sampleSeeds } from '../../../testing/slice.ts';
import { RaftNode } from './node.ts';
import type { StoredState } from './types.ts';
import type { Command, CoreMessage, CoreNode, CreateNode } from '../../../testing/raft/core-member.ts';
import { runCore } from '../../../testing/raft/core-run.ts';
import { Tally } from '../../../testing/raft/tally.ts';

const SEARCHED_SEEDS = 2000;

const planted =
  (plant: (node: CoreNode) => void): CreateNode =>
  (options, stored) => {
    const node = new RaftNode(options, stored);
    plant(node);
    return node;
  };

const misreading = (change: (message: CoreMessage, node: CoreNode) => CoreMessage): CreateNode =>
  planted((node) => {
    const step = node.step.bind(node);
    node.step = (message) => step(change(message, node));
  });

const forgetting =
  (change: (stored: StoredState<Command>) => StoredState<Command>): CreateNode =>
  (options, stored) =>
    new RaftNode(options, change(stored));

const BUGS: readonly (readonly [bug: string, property: string, createNode: CreateNode])[] = [
  [
    'a candidate counts refusals as votes',
    'election safety',
    misreading((message) => (message.type === 'voteReply' ? { ...message, granted: true } : message)),
  ],
  [
    'a follower does not compare the entry before an append',
    'log matching',
    misreading((message, node) =>
      message.type === 'append'
        ? { ...message, prevTerm: node.entryAt(message.prevIndex)?.term ?? message.prevTerm }
        : message,
    ),
  ],
  [
    'a voter ignores the log of a candidate',
    'leader completeness',
    misreading((message) =>
      message.type === 'vote' || message.type === 'preVote' ? { ...message, lastTerm: Infinity } : message,
    ),
  ],
  [
    'a follower commits entries when it receives them',
    'state-machine safety',
    misreading((message) => (message.type === 'append' ? { ...message, commit: Infinity } : message)),
  ],
  [
    'a restart loses an acknowledged entry',
    'leader completeness',
    forgetting((stored) => ({ ...stored, entries: stored.entries.slice(0, -1) })),
  ],
  [
    'a member skips a committed entry',
    'state-machine safety',
    planted((node) => {
      const ready = node.ready.bind(node);
      node.ready = () => {
        const work = ready();
        return work === undefined || work.committed.length < 5 ? work : { ...work, committed: work.committed.slice(1) };
      };
    }),
  ],
  [
    'a follower reads without asking the leader',
    'linearizability',
    planted((node) => Object.defineProperty(node, 'canReadNow', { get: () => node.role === 'follower' })),
  ],
  [
    'a follower reads before it has applied the read index',
    'linearizability',
    misreading((message) => (message.type === 'readReply' ? { ...message, index: 0 } : message)),
  ],
  [
    'a follower ignores snapshots',
    'liveness',
    misreading((message) => (message.type === 'snapshot' ? { ...message, type: 'staleTerm' } : message)),
  ],
];

describe('random runs of the Raft core', () => {
  test('keep all properties in 300 seeds, which reach each fault and feature', () => {
    const tally = new Tally();
    for (const seed of sampleSeeds('raft', 300)) runCore(seed, tally);
    expect([tally.faults.size, tally.features.size]).toEqual([15, 12]);
    expect(tally.answered).toBeGreaterThan(tally.operations / 2);
  });

  test('repeat a seed message by message', () => {
    const linesOf = (seed: number): string[] => {
      const lines: string[] = [];
      runCore(seed, new Tally(), { log: (line) => lines.push(line) });
      return lines;
    };
    expect(linesOf(7)).toEqual(linesOf(7));
    expect(linesOf(7)).not.toEqual(linesOf(8));
  });

  test.each(BUGS)('find that %s, as a violation of %s', (_, property, createNode) => {
    const violates = (seed: number): boolean => {
      try {
        runCore(seed, new Tally(), { createNode });
        return false;
      } catch (error) {
        return (error as Error).message.startsWith(property);
      }
    };
    expect(Array.from({ length: SEARCHED_SEEDS }, (__, at) => at + 1).some(violates)).toBe(true);
  });
});
