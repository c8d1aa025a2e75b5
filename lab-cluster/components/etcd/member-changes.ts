// Answers the requests about members. Like etcd with --strict-reconfig-check, it rejects a change that would cost the
// quorum.
import type { Exchange } from '../../base/sim/sim.ts';
import {
  type ClusterError,
  clusterFailure,
  type MemberAddRequest,
  type MemberListRequest,
  type MemberRequest,
  type MembersResult,
} from './cluster-api.ts';
import type { EtcdData } from './data.ts';
import type { Replica } from './replica.ts';
import { infoOf, isPeerUrl, type Member, nameOf, newMember, type RosterCommand } from './roster.ts';

type Refusal = ClusterError['reason'];

const MAX_LEARNERS = 1;
/** A learner may vote when it has this share of the leader's entries. */
const READY_SHARE = 0.9;
const VERBS = { memberAdd: 'add member', memberRemove: 'remove member', memberPromote: 'promote member' } as const;

export function serveMemberRequest(replica: Replica, data: EtcdData, exchange: Exchange): void {
  const request = exchange.request as MemberListRequest | MemberAddRequest | MemberRequest;
  const { ctx } = exchange;
  const refuse = (reason: Refusal): void => exchange.reply(clusterFailure(reason), ctx);
  const list = (): void =>
    exchange.reply({ ok: true, value: { members: data.roster.members.map(infoOf) } satisfies MembersResult }, ctx);
  if (request.op === 'memberList')
    return request.serializable === true ? list() : replica.linearize(ctx, exchange, list);
  if (request.op === 'moveLeader') {
    const target = data.roster.members.find(({ id }) => id === request.id);
    if (replica.node.role !== 'leader') return refuse('notLeader');
    if (target === undefined || target.isLearner) return refuse('badTransferee');
    if (target.raftId === data.raftId) return list();
    return replica.handOver(target.raftId, ctx, () =>
      replica.node.leader === target.raftId ? list() : refuse('timeoutLeaderTransfer'),
    );
  }
  if (!replica.hasLeader) return refuse('unhealthy');
  if (!replica.isLeader) return replica.forwardToLeader(exchange, () => serveMemberRequest(replica, data, exchange));
  const member =
    request.op === 'memberAdd' ? checkAddition(replica, data, request) : checkChange(replica, data, request);
  if (typeof member === 'string') return refuse(member);
  const command: RosterCommand = { op: request.op, member };
  replica.propose(command, ctx, { verb: VERBS[request.op], object: nameOf(member) }, exchange);
}

function checkAddition(
  replica: Replica,
  data: EtcdData,
  { peerUrls, isLearner = false }: MemberAddRequest,
): Member | Refusal {
  const { roster } = data;
  const voters = votersOf(data);
  const withoutScheme = (url: string): string => url.replace(/^https?/, '');
  const taken = roster.members.flatMap((member) => member.peerUrls.map(withoutScheme));
  if (peerUrls.length === 0 || !peerUrls.every(isPeerUrl)) return 'badPeerUrls';
  // The second member is an exception, or a cluster could never grow.
  if (!isLearner && voters.length > 1 && !isMajority(voters.filter(hasStarted).length, voters.length + 1))
    return 'notEnoughStarted';
  if (!voters.every((voter) => isActive(replica, data, voter))) return 'unhealthy';
  if (peerUrls.some((url) => taken.includes(withoutScheme(url)))) return 'peerUrlExists';
  if (isLearner && roster.members.length - voters.length >= MAX_LEARNERS) return 'tooManyLearners';
  return newMember(roster, peerUrls, isLearner, replica.node.lastIndex + 1);
}

function checkChange(replica: Replica, data: EtcdData, { op, id }: MemberRequest): Member | Refusal {
  const member = data.roster.members.find((each) => each.id === id);
  if (member === undefined) return 'memberNotFound';
  if (op === 'memberPromote') {
    const { followers, lastIndex } = replica.node.status();
    const match = followers.find((follower) => follower.id === member.raftId)?.match ?? 0;
    return !member.isLearner ? 'notLearner' : match < lastIndex * READY_SHARE ? 'learnerNotReady' : member;
  }
  if (member.isLearner) return member;
  const others = votersOf(data).filter((voter) => voter !== member);
  if (!isMajority(others.filter(hasStarted).length, others.length)) return 'notEnoughStarted';
  return isMajority(others.filter((voter) => isActive(replica, data, voter)).length, others.length)
    ? member
    : 'unhealthy';
}

function votersOf({ roster }: EtcdData): readonly Member[] {
  return roster.members.filter(({ isLearner }) => !isLearner);
}

function hasStarted({ name }: Member): boolean {
  return name !== '';
}

function isMajority(count: number, total: number): boolean {
  return 2 * count > total;
}

/** Simplified: etcd wants a connection that is at least 5 s old. */
function isActive({ node, peers }: Replica, data: EtcdData, { raftId }: Member): boolean {
  return (
    raftId === data.raftId ||
    (!peers.isDown(raftId) && node.status().followers.some(({ id, active }) => id === raftId && active))
  );
}
