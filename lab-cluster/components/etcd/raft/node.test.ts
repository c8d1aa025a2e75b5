// Tests each feature of the Raft core with members whose messages, disks and ticks the test controls.
import { describe, expect, test } from 'vitest';
import { createRng } from '../../../base/sim/rng.ts';
import { foundingState, joiningState } from './membership.ts';
import { RaftNode } from './node.ts';
import type { MemberId, Message, RaftOptions, StoredState } from './types.ts';

type Sent = Message<string, readonly string[]>;
type Options = Partial<RaftOptions<string, readonly string[]>>;

interface Member {
  readonly node: RaftNode<string, readonly string[]>;
  values: string[];
  readonly reads: number[];
  writing: boolean;
}

/** Member 1 is the leader at first. Messages and writes take no time. */
class Group {
  readonly sent: Sent[] = [];
  readonly stalledDisks = new Set<MemberId>();
  drops: (message: Sent) => boolean = () => false;
  readonly #members = new Map<MemberId, Member>();
  readonly #options: Options;

  constructor(size: number, options: Options = {}) {
    this.#options = options;
    const voters = [1, 2, 3, 4, 5].slice(0, size);
    for (const id of voters) this.add(id, foundingState(voters));
    this.node(1).campaign();
    this.settle();
    for (let round = 0; round < 20 && this.node(1).role !== 'leader'; round++) {
      for (const id of voters) this.node(id).tick(id === 1 ? 20 : 1);
      this.settle();
    }
    this.sent.length = 0;
  }

  add(id: MemberId, stored: StoredState<string> = joiningState()): void {
    const rng = createRng(id, 'raft');
    const snapshot = (): { index: number; data: string[] } => ({
      index: this.node(id).status().applied,
      data: [...this.member(id).values],
    });
    const node = new RaftNode({ id, random: (limit) => rng.below(limit), snapshot, ...this.#options }, stored);
    this.#members.set(id, { node, values: [], reads: [], writing: false });
  }

  member(id: MemberId): Member {
    return this.#members.get(id) as Member;
  }

  node(id: MemberId): Member['node'] {
    return this.member(id).node;
  }

  isolate(id: MemberId): void {
    this.drops = ({ from, to }) => from === id || to === id;
  }

  heal(): void {
    this.drops = () => false;
  }

  write(...values: string[]): void {
    for (const value of values) {
      expect(this.node(1).propose(value)).toBe('accepted');
      this.settle();
    }
  }

  tick(count: number): void {
    for (let done = 0; done < count; done++) {
      for (const { node } of this.#members.values()) node.tick();
      this.settle();
    }
  }

  settle(): void {
    while ([...this.#members].filter(([id, member]) => this.#work(id, member)).length > 0);
  }

  sentTo<Type extends Sent['type']>(to: MemberId, type: Type): (Sent & { type: Type })[] {
    return this.sent.filter((message): message is Sent & { type: Type } => message.to === to && message.type === type);
  }

  #work(id: MemberId, member: Member): boolean {
    if (member.writing && !this.stalledDisks.has(id)) {
      member.writing = false;
      member.node.advance();
    }
    const ready = member.node.ready();
    if (ready === undefined) return false;
    member.writing ||= ready.write !== undefined;
    if (ready.restore !== undefined) member.values = [...ready.restore.data];
    for (const { value, membership } of ready.committed)
      if (value !== undefined && membership === undefined) member.values.push(value);
    member.reads.push(...ready.reads);
    this.sent.push(...ready.messages);
    for (const message of ready.messages) if (!this.drops(message)) this.#members.get(message.to)?.node.step(message);
    return true;
  }
}

/** Member 2 of 3, just restarted with the uncommitted entries 2 and 3. */
function followerWithEntries(options: Options = {}): Member['node'] {
  const group = new Group(3, options);
  group.add(2, { ...foundingState([1, 2, 3]), entries: [2, 3].map((index) => ({ index, term: 1, value: 'old' })) });
  return group.node(2);
}

describe('a single voter', () => {
  test('commits and reads without ticks or messages, but only what is on its disk', () => {
    const group = new Group(1);
    group.stalledDisks.add(1);
    group.write('a');
    expect(group.member(1).values).toEqual([]);
    group.stalledDisks.clear();
    group.settle();
    expect(group.member(1).values).toEqual(['a']);
    expect([group.node(1).canReadNow, group.node(1).ticksUntilDue, group.sent]).toEqual([true, Infinity, []]);
  });

  test('puts the proposals that arrive during a write into one next write', () => {
    const node = new Group(1).node(1);
    node.propose('a');
    expect(node.ready()?.write?.entries).toHaveLength(1);
    for (const value of ['b', 'c']) node.propose(value);
    expect(node.ready()).toBeUndefined();
    node.advance();
    expect(node.ready()).toMatchObject({
      committed: [{ value: 'a' }],
      write: { entries: [{ value: 'b' }, { value: 'c' }] },
    });
  });

  test('rejects options that cannot work', () => {
    expect(() => new Group(1, { heartbeatTicks: 10 })).toThrow('electionTicks must be greater than heartbeatTicks');
    expect(() => new Group(1, { readMode: 'lease', checkQuorum: false })).toThrow('needs checkQuorum');
  });
});

describe('elections', () => {
  test('start after a random time-out between 1 and 2 times electionTicks', () => {
    const timeouts = [0, 9].map(
      (drawn) => new Group(3, { random: (limit) => Math.min(drawn, limit - 1) }).node(2).ticksUntilDue,
    );
    expect(timeouts).toEqual([10, 19]);
  });

  test('replace a leader without a quorum, which steps down and loses its uncommitted entry', () => {
    const group = new Group(3);
    group.isolate(1);
    group.write('lost');
    group.tick(40);
    expect(group.node(1).propose('x')).toBe('noLeader');
    expect(group.node(2).propose('kept')).toBe('accepted');
    group.heal();
    group.tick(3);
    expect([1, 2, 3].map((id) => group.member(id).values)).toEqual([['kept'], ['kept'], ['kept']]);
  });

  test.each([
    [true, 'keeps', true],
    [false, 'loses', false],
  ])('with preVote %s, the leader %s its term when an isolated member returns', (preVote, _, same) => {
    const group = new Group(3, { preVote });
    const { term } = group.node(1);
    group.isolate(3);
    group.tick(100);
    group.heal();
    group.tick(2);
    expect(group.node(1).term === term).toBe(same);
  });

  test('count a vote only when it is on the disk of the voter', () => {
    const group = new Group(2);
    group.stalledDisks.add(1);
    group.node(1).transferLeadership(2);
    group.settle();
    expect(group.node(2).role).toBe('candidate');
    group.stalledDisks.clear();
    group.settle();
    expect(group.node(2).role).toBe('leader');
  });

  test('hand the leadership to a member after it has caught up, and reject proposals meanwhile', () => {
    const group = new Group(3);
    group.isolate(3);
    group.write('a');
    expect(group.node(2).transferLeadership(3)).toBe(true);
    group.settle();
    expect(group.node(1).propose('b')).toBe('transferring');
    group.heal();
    group.tick(1);
    expect([group.node(1).leader, group.member(3).values]).toEqual([3, ['a']]);
  });

  test('give up a transfer to a member that does not answer', () => {
    const group = new Group(3);
    group.isolate(3);
    group.node(1).transferLeadership(3);
    group.tick(10);
    expect(group.node(1).propose('a')).toBe('accepted');
  });
});

describe('replication', () => {
  test('limits the unanswered appends to a follower, and the size of each', () => {
    const group = new Group(3, { maxInflight: 2, maxMessageSize: 4, sizeOf: (value) => value.length });
    group.stalledDisks.add(3);
    group.write('1', '2', 'aa', 'bb', 'cc', 'too large');
    expect(group.node(1).status().followers[1]).toMatchObject({ id: 3, state: 'replicate', inflight: 2 });
    group.stalledDisks.clear();
    group.settle();
    const batches = group.sentTo(3, 'append').map(({ entries }) => entries.map(({ value }) => value));
    expect(batches).toEqual([['1'], ['2'], ['aa', 'bb'], ['cc'], ['too large']]);
  });

  test('sends nothing but heartbeats to an unreachable follower until it answers', () => {
    const group = new Group(3);
    group.isolate(3);
    group.node(1).reportUnreachable(3);
    group.write('a', 'b');
    expect(group.sentTo(3, 'append')).toEqual([]);
    group.heal();
    group.tick(1);
    expect(group.member(3).values).toEqual(['a', 'b']);
  });

  test('rejects proposals while too many are uncommitted', () => {
    const group = new Group(3, { maxUncommitted: 2 });
    group.isolate(1);
    group.write('a', 'b');
    expect(group.node(1).propose('c')).toBe('overloaded');
  });

  test('sends one snapshot to a follower that needs compacted entries', () => {
    const group = new Group(3);
    group.isolate(3);
    group.write('a', 'b');
    group.node(1).compact(group.node(1).commit);
    group.heal();
    group.tick(3);
    group.write('c');
    expect([group.sentTo(3, 'snapshot').length, group.member(3).values]).toEqual([1, ['a', 'b', 'c']]);
  });

  test('refills a follower whose disk has lost acknowledged entries', () => {
    const group = new Group(3);
    group.write('a');
    group.add(3, foundingState([1, 2, 3]));
    group.tick(2);
    expect(group.member(3).values).toEqual(['a']);
  });

  test('keeps the entries after a late snapshot that the log already contains', () => {
    const node = followerWithEntries();
    const snapshot = { index: 2, term: 1, membership: node.membership, data: [] };
    node.step({ type: 'snapshot', from: 1, to: 2, term: 1, snapshot });
    expect([node.commit, node.lastIndex]).toEqual([2, 3]);
  });

  test('commits only the entries that an append has shown to match', () => {
    const node = followerWithEntries();
    node.step({ type: 'append', from: 1, to: 2, term: 2, prevIndex: 2, prevTerm: 1, entries: [], commit: 3 });
    expect(node.commit).toBe(2);
  });

  test('commits an entry of an earlier term only together with one of the current term', () => {
    const group = new Group(2, { maxMessageSize: 1 });
    group.isolate(2);
    group.write('a', 'b');
    const { commit, lastIndex } = group.node(1);
    group.tick(30);
    group.drops = (message) => message.type === 'appendReply' && message.index > lastIndex;
    group.tick(30);
    expect(group.node(1).status()).toMatchObject({ role: 'leader', commit, followers: [{ match: lastIndex - 1 }] });
  });
});

describe('membership', () => {
  test('a learner gets the log but counts for a quorum only after its promotion', () => {
    const group = new Group(1);
    group.write('a');
    group.add(2);
    group.node(1).propose('', { type: 'addLearner', id: 2 });
    group.settle();
    expect(group.member(2).values).toEqual(['a']);
    group.isolate(2);
    group.write('b');
    group.node(1).propose('', { type: 'promote', id: 2 });
    group.tick(1);
    group.write('c');
    expect(group.member(1).values).toEqual(['a', 'b']);
  });

  test('the leader rejects invalid changes, and a second change before the first is committed', () => {
    const node = new Group(1).node(1);
    expect(node.propose('', { type: 'remove', id: 1 })).toBe('lastVoter');
    expect(node.propose('', { type: 'remove', id: 9 })).toBe('memberNotFound');
    expect(node.propose('', { type: 'promote', id: 1 })).toBe('notLearner');
    expect(node.propose('', { type: 'addVoter', id: 1 })).toBe('memberExists');
    expect(node.propose('', { type: 'addVoter', id: 2 })).toBe('accepted');
    expect(node.propose('', { type: 'addVoter', id: 3 })).toBe('changePending');
  });

  test('a leader that removes itself hands over without an election time-out', () => {
    const group = new Group(3);
    group.node(1).propose('', { type: 'remove', id: 1 });
    group.settle();
    expect([1, 2, 3].map((id) => group.node(id).role)).toEqual(['follower', 'leader', 'follower']);
    expect(group.node(3).membership.voters).toEqual([2, 3]);
  });

  test('a member that restarts with two changes in its log knows that the first is committed', () => {
    const group = new Group(1);
    const entries = [[1, 2], [2]].map((voters, at) => ({
      index: 2 + at,
      term: 1,
      value: '',
      membership: { voters, learners: [] },
    }));
    group.add(1, { ...foundingState([1]), entries });
    expect(group.node(1).status()).toMatchObject({ role: 'follower', membership: { voters: [1, 2] } });
  });
});

describe('reads', () => {
  test('wait for a quorum, and share one round of heartbeats', () => {
    const group = new Group(3);
    group.isolate(1);
    for (const token of [1, 2]) group.node(1).read(token);
    group.settle();
    expect([group.member(1).reads, group.sentTo(2, 'heartbeat').length]).toEqual([[], 1]);
    group.heal();
    group.tick(1);
    expect(group.member(1).reads).toEqual([1, 2]);
  });

  test('on a follower wait until it has applied what the leader had committed', () => {
    const group = new Group(3);
    group.stalledDisks.add(3);
    group.write('a');
    group.node(3).read(7);
    group.settle();
    expect(group.member(3).reads).toEqual([]);
    group.stalledDisks.clear();
    group.settle();
    expect(group.member(3)).toMatchObject({ reads: [7], values: ['a'] });
  });

  test('wait until a new leader has committed an entry of its term', () => {
    const group = new Group(3);
    group.drops = ({ type }) => type === 'appendReply';
    group.node(1).transferLeadership(2);
    group.settle();
    group.node(2).read(7);
    group.tick(2);
    expect([group.node(2).role, group.member(2).reads]).toEqual(['leader', []]);
    group.heal();
    group.tick(3);
    expect(group.member(2).reads).toEqual([7]);
  });

  test('under a lease are safe from a follower that restarts, because it waits before it votes', () => {
    const node = followerWithEntries({ readMode: 'lease', random: (limit) => limit - 1 });
    const request = { type: 'vote', from: 3, to: 2, term: 5, lastIndex: 9, lastTerm: 4, forced: false } as const;
    node.step(request);
    expect(node.status().vote).toBe(0);
    node.tick(10);
    node.step(request);
    expect(node.status().vote).toBe(3);
  });

  test('lose their lease when the leader asks another member to take over', () => {
    const group = new Group(3, { readMode: 'lease' });
    group.tick(1);
    group.drops = ({ type }) => type === 'timeoutNow';
    group.node(1).transferLeadership(2);
    group.tick(20);
    expect([group.node(1).role, group.node(1).canReadNow]).toEqual(['leader', false]);
  });

  test('on a follower ignore the reply to a read from before its restart', () => {
    const group = new Group(3);
    group.node(2).read(1);
    group.settle();
    group.add(2, { ...foundingState([1, 2, 3]), hardState: group.node(2).status() });
    group.tick(2);
    for (const reply of group.sentTo(2, 'readReply')) group.node(2).step(reply);
    group.settle();
    expect([group.sentTo(2, 'readReply').length, group.member(2).reads]).toEqual([1, []]);
  });

  test('need no message under a lease, which ends before the followers may vote', () => {
    const group = new Group(3, { readMode: 'lease' });
    group.tick(1);
    group.isolate(1);
    group.tick(7);
    expect(group.node(1).canReadNow).toBe(true);
    group.tick(1);
    expect([group.node(1).role, group.node(1).canReadNow]).toEqual(['leader', false]);
  });
});
