// What observers show of all members at once. No member knows all of this, and reading it changes no history.
import type { Machine } from '../../base/sim/machine.ts';
import { dataOf, type EtcdData, newestData, runningNode } from './data.ts';
import type { LogEntry } from './log.ts';
import { type Member, nameOf } from './roster.ts';
import { journalOf, type MemberRole } from './server-log.ts';

export interface MemberView {
  readonly name: string;
  /** Hexadecimal, as etcdctl prints it. Empty before the first start of the cluster. */
  readonly id: string;
  /** Empty for a member that was added but has no machine. */
  readonly machine: string;
  /** `candidate` includes the pre-vote. A leader that is cut off keeps its role for up to 2 s. */
  readonly role: MemberRole | 'down';
  readonly isVoter: boolean;
  /** Why it takes no part although it runs. A member is cut off if it misses most of the others that run. */
  readonly absence: 'paused' | 'cut off' | undefined;
  /** The leader that this member follows. */
  readonly leader: string | undefined;
  readonly term: number;
  /** Its newest entry on disk, the newest that it knows to be committed, and the newest in its store. */
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly revision: number;
  /** Why its process ended by itself. */
  readonly failure: string | undefined;
}

export interface EntryView {
  readonly index: number;
  readonly term: number;
  /** Such as `put`. `elect` is the empty entry of a new leader. */
  readonly verb: string;
  /** The first key that it writes, a lease or a member. */
  readonly object: string;
  readonly isCommitted: boolean;
  /** The members that have it on disk. */
  readonly holders: readonly string[];
}

export interface EtcdView {
  readonly clusterId: string;
  readonly members: readonly MemberView[];
  /** The leader of the highest term. */
  readonly leader: string | undefined;
  readonly voters: number;
  readonly quorum: number;
  /** The largest group of running voters that one of them reaches, itself included. */
  readonly reachable: number;
  readonly hasQuorum: boolean;
  /** The end of the leader's log, or of the newest log. Oldest first. */
  readonly entries: readonly EntryView[];
  /** NOSPACE or CORRUPT. */
  readonly alarms: readonly string[];
}

export interface MemberPlaces {
  readonly machines: readonly Machine[];
  readonly nameOn: (machine: Machine) => string;
  /** Whether messages arrive in both directions. */
  readonly connects: (a: Machine, b: Machine) => boolean;
  /** Whether a running process is frozen. */
  readonly isPaused: (process: string) => boolean;
}

const SHOWN_ENTRIES = 10;

export function viewMembers({ machines, nameOn, connects, isPaused }: MemberPlaces): EtcdView {
  const newest = newestData(machines);
  const listed = newest?.roster.members.map((member) => ({ member, name: nameOf(member) })) ?? [];
  const places = (
    newest === undefined ? machines.map((machine) => ({ member: undefined, name: nameOn(machine) })) : listed
  ).map((place) => {
    const machine = machines.find((each) => [nameOn(each), each.name, each.address].includes(place.name));
    const data = machine && dataOf(machine);
    // The disk may hold the data of a removed member, or of another cluster.
    const isOwn = data?.raftId === place.member?.raftId && data?.roster.clusterId === newest?.roster.clusterId;
    return { ...place, machine, data: isOwn ? data : undefined };
  });
  const running = places.flatMap(({ machine, data }) => (machine && data && runningNode(data) ? [machine] : []));
  const members = places.map((place): MemberView => {
    const { name, machine } = place;
    if (machine === undefined || !running.includes(machine)) return viewMember(place, undefined);
    const missed = running.filter((other) => !connects(machine, other)).length;
    return viewMember(place, isPaused(name) ? 'paused' : 2 * missed > running.length - 1 ? 'cut off' : undefined);
  });
  const voting = places.flatMap(({ name, machine }, at) => {
    const { role, isVoter } = members[at] as MemberView;
    return machine !== undefined && isVoter && role !== 'down' && !isPaused(name) ? [machine] : [];
  });
  const voters = members.filter(({ isVoter }) => isVoter).length;
  const quorum = (voters >> 1) + 1;
  const reachable = Math.max(0, ...voting.map((one) => voting.filter((other) => connects(one, other)).length));
  const [leader] = members.filter(({ role }) => role === 'leader').sort((one, other) => other.term - one.term);
  const shown = places.find(({ name }) => name === leader?.name)?.data ?? newest;
  const entries = (shown?.wal.stored.entries ?? []).slice(-SHOWN_ENTRIES).map((entry) => ({
    index: entry.index,
    term: entry.term,
    verb: entry.value?.fields.verb ?? 'elect',
    object: entry.value?.fields.object ?? '',
    isCommitted: places.some(
      ({ data }, at) => holds(data, entry) && entry.index <= (members[at] as MemberView).commitIndex,
    ),
    holders: places.filter(({ data }) => holds(data, entry)).map(({ name }) => name),
  }));
  const alarms = [...new Set(newest?.state.alarms.map(({ type }) => type))];
  const hasQuorum = reachable >= quorum;
  return {
    clusterId: newest?.roster.clusterId ?? '',
    members,
    leader: leader?.name,
    voters,
    quorum,
    reachable,
    hasQuorum,
    entries,
    alarms,
  };
}

interface Place {
  readonly name: string;
  readonly member: Member | undefined;
  readonly machine: Machine | undefined;
  readonly data: EtcdData | undefined;
}

function viewMember({ name, member, machine, data }: Place, absence: MemberView['absence']): MemberView {
  const node = data && runningNode(data);
  const journal = machine && journalOf(machine);
  const stored = data?.wal.stored;
  const leader = data?.roster.members.find(({ raftId }) => raftId === node?.leader);
  return {
    name,
    id: member?.id ?? '',
    machine: machine?.name ?? '',
    role: node === undefined ? 'down' : (journal?.roles.at(-1)?.role ?? 'follower'),
    isVoter: member?.isLearner !== true,
    absence,
    leader: leader && nameOf(leader),
    term: node?.term ?? data?.wal.term ?? 0,
    lastIndex: stored === undefined ? 0 : stored.base.index + stored.entries.length,
    commitIndex: node?.commit ?? data?.applied ?? 0,
    appliedIndex: data?.applied ?? 0,
    revision: data?.state.store.revision ?? 0,
    failure: journal?.failure,
  };
}

function holds(data: EtcdData | undefined, { index, term }: LogEntry): boolean {
  if (data === undefined) return false;
  const { base, entries } = data.wal.stored;
  return index <= base.index || entries[index - base.index - 1]?.term === term;
}
