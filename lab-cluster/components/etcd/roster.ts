// The list of members, which is replicated like the store. Raft knows only their numbers; this adds their IDs, names
// and URLs.
import type { MemberId, MembershipChange } from './raft/types.ts';
import { hashText } from '../../base/text/hash-text.ts';
import type { MemberInfo } from './cluster-api.ts';

export interface Member extends MemberInfo {
  readonly raftId: MemberId;
}

export interface Roster {
  readonly clusterId: string;
  /** Grows with each restore, which makes a new cluster. */
  readonly generation: number;
  readonly members: readonly Member[];
  readonly removed: readonly MemberId[];
}

/** With `memberPublish`, a new member announces its name, which shows that it has started. */
export interface RosterCommand {
  readonly op: 'memberAdd' | 'memberRemove' | 'memberPromote' | 'memberPublish';
  readonly member: Member;
}

export const PEER_PORT = 2380;
export const CLIENT_PORT = 2379;

/** Every founding member computes the same roster. */
export function foundRoster(names: readonly string[], generation: number): Roster {
  const members = names.map((name, index) => {
    const peerUrls = [`https://${name}:${PEER_PORT}`];
    return published(
      { raftId: index + 1, id: idOf(`${name} ${generation}`), name, peerUrls, clientUrls: [], isLearner: false },
      name,
    );
  });
  return { clusterId: idOf(`${names.join()} cluster ${generation}`), generation, members, removed: [] };
}

/** `index`: the log entry that adds the member. No other committed entry has it, so no number is used twice. */
export function newMember(
  { clusterId }: Roster,
  peerUrls: readonly string[],
  isLearner: boolean,
  index: number,
): Member {
  return {
    raftId: FIRST_ADDED_ID + index,
    id: idOf(`${index} ${clusterId}`),
    name: '',
    peerUrls,
    clientUrls: [],
    isLearner,
  };
}

const FIRST_ADDED_ID = 1000;

export function published(member: Member, name: string): Member {
  return { ...member, name, clientUrls: [`https://${name}:${CLIENT_PORT}`] };
}

export function isRosterCommand(command: { readonly op: string }): command is RosterCommand {
  return command.op !== 'txn' && command.op.startsWith('member');
}

export function changeRoster(roster: Roster, { op, member }: RosterCommand): Roster {
  const { members, removed } = roster;
  const { raftId, name, clientUrls } = member;
  if (op === 'memberAdd') return { ...roster, members: [...members, member] };
  if (op === 'memberRemove')
    return { ...roster, members: members.filter((each) => each.raftId !== raftId), removed: [...removed, raftId] };
  const change = op === 'memberPromote' ? { isLearner: false } : { name, clientUrls };
  return { ...roster, members: members.map((each) => (each.raftId === raftId ? { ...each, ...change } : each)) };
}

/** What the command changes for Raft. */
export function membershipChangeOf({
  op,
  member: { raftId: id, isLearner },
}: RosterCommand): MembershipChange | undefined {
  if (op === 'memberPublish') return undefined;
  if (op === 'memberAdd') return { type: isLearner ? 'addLearner' : 'addVoter', id };
  return { type: op === 'memberRemove' ? 'remove' : 'promote', id };
}

export function memberOf({ members }: Roster, raftId: MemberId): Member | undefined {
  return members.find((member) => member.raftId === raftId);
}

/** A member that has not started is known by the host of its URL. */
export function nameOf(member: MemberInfo): string {
  return member.name || peerAddressOf(member).replace(/:\d+$/, '');
}

/** `etcd-1:2380`. */
export function peerAddressOf({ peerUrls: [url = ''] }: MemberInfo): string {
  return url.replace(/^https?:\/\//, '');
}

export function isPeerUrl(url: string): boolean {
  return /^https?:\/\/[\w.-]+:\d{1,5}$/.test(url);
}

export function infoOf({ raftId: _, ...info }: Member): MemberInfo {
  return info;
}

/** 16 hexadecimal digits, the first of which is not 0. */
function idOf(text: string): string {
  const high = (hashText(`${text} high`) | 0x1000_0000) >>> 0;
  return high.toString(16) + (hashText(`${high} low`) >>> 0).toString(16).padStart(8, '0');
}
