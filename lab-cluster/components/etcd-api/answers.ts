// Answers each method of etcd's API that has one response for each request.
// Models server/etcdserver/api/v3rpc: key.go, lease.go, member.go and maintenance.go.
import { BASE_RELEASE, etcdVersionOf } from '../../api/shared/releases/release.ts';
import type { Alarm, EtcdRequest, HashResult, LeaseResult, LeaseTimeResult, SpaceResult } from '../etcd/api.ts';
import type { MemberInfo, MembersResult } from '../etcd/cluster-api.ts';
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { CODES } from './call-types.ts';
import { runOp, runTxn } from './kv.ts';
import { errorOf, hexOfId, idOfHex, type MemberClient, RpcError } from './member-client.ts';
import { ALARM_ACTIONS, ALARM_TYPES, type Message, type Method, type RequestOf, type ResponseOf } from './messages.ts';
import { keyBytes } from './stored-values.ts';

export const ETCD_VERSION = etcdVersionOf(BASE_RELEASE);
/** A lease must outlast an election. */
const MIN_TTL_SECONDS = 2;
const MAX_TTL_SECONDS = 9_000_000_000;

export type AnsweredMethod = Exclude<Method, 'Watch' | 'Snapshot'>;

export const answers: {
  readonly [M in AnsweredMethod]: (client: MemberClient, request: RequestOf<M>) => Task<ResponseOf<M>>;
} = {
  *Range(client, range) {
    return (yield* runOp(client, { range })).range ?? {};
  },
  *Put(client, put) {
    return (yield* runOp(client, { put })).put ?? {};
  },
  *DeleteRange(client, request) {
    return (yield* runOp(client, { delete: request })).delete ?? {};
  },
  Txn: runTxn,
  Compact: (client, { revision = 0 }) => perform(client, { op: 'compact', revision }),

  *LeaseGrant(client, { ID = 0, TTL = 0 }) {
    if (TTL > MAX_TTL_SECONDS) throw new RpcError(CODES.OutOfRange, 'etcdserver: too large lease TTL');
    const request = {
      op: 'leaseGrant',
      ttlSeconds: Math.max(TTL, MIN_TTL_SECONDS),
      ...(ID !== 0 && { id: ID }),
    } as const;
    const { id, ttlSeconds } = yield* client.ask<LeaseResult>(request);
    return { header: client.header(), ID: id, TTL: ttlSeconds };
  },
  LeaseRevoke: (client, { ID = 0 }) => perform(client, { op: 'leaseRevoke', id: ID }),
  *LeaseKeepAlive(client, { ID = 0 }) {
    const lease = yield* leaseIfPresent<LeaseResult>(client, { op: 'leaseKeepAlive', id: ID });
    return { header: client.header(), ID, TTL: lease?.ttlSeconds };
  },
  *LeaseTimeToLive(client, { ID = 0, keys = false }) {
    const lease = yield* leaseIfPresent<LeaseTimeResult>(client, { op: 'leaseTimeToLive', id: ID });
    const attached = keys ? lease?.keys.map(keyBytes) : [];
    return {
      header: client.header(),
      ID,
      TTL: lease?.remainingSeconds ?? -1,
      grantedTTL: lease?.ttlSeconds,
      keys: attached,
    };
  },
  *LeaseLeases(client) {
    const leases = yield* client.ask<readonly LeaseResult[]>({ op: 'leaseList' });
    return { header: client.header(), leases: leases.map(({ id }) => ({ ID: id })) };
  },

  MemberList: (client, { linearizable = false }) =>
    askMembers(client, { op: 'memberList', serializable: !linearizable }),
  MemberAdd: (client, { peerURLs = [], isLearner = false }) =>
    askMembers(client, { op: 'memberAdd', peerUrls: peerURLs.map(toText), isLearner }),
  MemberRemove: (client, { ID }) => askMembers(client, { op: 'memberRemove', id: hexOfId(ID) }),
  MemberPromote: (client, { ID }) => askMembers(client, { op: 'memberPromote', id: hexOfId(ID) }),
  MoveLeader: (client, { ID }) => perform(client, { op: 'moveLeader', id: hexOfId(ID) }),

  *Alarm(client, { action = 0, memberID, alarm = 0 }) {
    const type = ALARM_TYPES[alarm] ?? 'NONE';
    let alarms: readonly Alarm[] = [];
    if (ALARM_ACTIONS[action] === 'list') {
      // As in etcd, the list needs a quorum.
      yield* client.ask({ op: 'range', key: 'alarm' });
      alarms = (yield* client.ask<SpaceResult>({ op: 'space' })).alarms.filter(
        (each) => type === 'NONE' || each.type === type,
      );
    } else if (type !== 'NONE') {
      const isActive = ALARM_ACTIONS[action] === 'activate';
      alarms = yield* client.ask<readonly Alarm[]>({
        op: 'alarm',
        alarm: { memberId: hexOfId(memberID), type },
        isActive,
      });
    }
    return { header: client.header(), alarms: alarms.map(alarmOf) };
  },
  *Status(client) {
    const { fileBytes, inUseBytes, quotaBytes, alarms } = yield* client.ask<SpaceResult>({ op: 'space' });
    const { leader, index, term, appliedIndex, isLearner, version = ETCD_VERSION } = yield* client.status();
    return {
      header: client.header(),
      version,
      dbSize: fileBytes,
      leader: idOfHex(leader),
      raftIndex: index,
      raftTerm: term,
      raftAppliedIndex: appliedIndex,
      errors: [
        ...(leader === '0' ? ['etcdserver: no leader'] : []),
        ...alarms.map((alarm) => alarmText(alarmOf(alarm))),
      ],
      dbSizeInUse: inUseBytes,
      isLearner,
      storageVersion: version.replace(/\d+$/, '0'),
      dbSizeQuota: quotaBytes,
      downgradeInfo: {},
    };
  },
  Defragment: (client) => perform(client, { op: 'defragment' }),
  *Hash(client) {
    const { hash, revision } = yield* client.ask<HashResult>({ op: 'hash', revision: 0 });
    return { header: client.header(revision), hash };
  },
  *HashKV(client, { revision: asked = 0 }) {
    const { hash, revision, compactRevision, hashRevision } = yield* client.ask<HashResult>({
      op: 'hash',
      revision: asked,
    });
    return {
      header: client.header(revision),
      hash,
      compact_revision: compactRevision === 0 ? -1 : compactRevision,
      hash_revision: hashRevision,
    };
  },
};

/** As Go prints the message. */
export function alarmText({ memberID = 0, alarm = 0 }: Message<'Alarm'>): string {
  return `${memberID === 0 ? '' : `memberID:${memberID} `}alarm:${ALARM_TYPES[alarm]} `;
}

function alarmOf({ memberId, type }: Alarm): Message<'Alarm'> {
  return { memberID: idOfHex(memberId), alarm: ALARM_TYPES.indexOf(type) };
}

function* perform(client: MemberClient, request: EtcdRequest): Task<Message<'HeaderOnly'>> {
  yield* client.ask(request);
  yield* client.status();
  return { header: client.header() };
}

function* leaseIfPresent<Result>(client: MemberClient, request: EtcdRequest): Task<Result | undefined> {
  const reply = yield* client.attempt<Result>(request);
  if (!reply.ok && reply.error.reason !== 'leaseNotFound') throw errorOf(reply.error);
  return reply.ok ? reply.value : undefined;
}

function* askMembers(client: MemberClient, request: EtcdRequest): Task<Message<'MemberAddResponse'>> {
  const { members, added } = yield* client.ask<MembersResult>(request);
  return { header: client.header(0), member: added && memberOf(added), members: members.map(memberOf) };
}

function memberOf({ id, name, peerUrls, clientUrls, isLearner }: MemberInfo): Message<'Member'> {
  return {
    ID: idOfHex(id),
    name: toBytes(name),
    peerURLs: peerUrls.map(toBytes),
    clientURLs: clientUrls.map(toBytes),
    isLearner,
  };
}
