// An etcd member as a process: it opens or creates its data, listens for clients and peers, and passes their requests
// on.
import { diskCondition, setDiskCondition } from '../../base/sim/disk.ts';
import type { Context, Exchange, Sim, Task } from '../../base/sim/sim.ts';
import type { EtcdReply, EtcdRequest } from './api.ts';
import { clusterFailure } from './cluster-api.ts';
import { awaitsLastVoter, dataOf, type EtcdData, foundData, installSnapshot, setData, wipedOf } from './data.ts';
import { join, type RosterRequest } from './join.ts';
import { serveMemberRequest } from './member-changes.ts';
import type { Stamp } from './mvcc.ts';
import type { Greeting } from './peers.ts';
import { Replica } from './replica.ts';
import { CLIENT_PORT, foundRoster, type Member, memberOf, nameOf, PEER_PORT, published } from './roster.ts';
import { journalOf, ServerLog } from './server-log.ts';
import { StateMachine } from './state-machine.ts';

export interface EtcdOptions {
  /** Address of the member, for example `etcd-0:2379`. */
  readonly address: string;
  /** Names of the processes that may connect. Default: all. */
  readonly onlyFrom?: readonly string[];
  /** Writes the new revision into a value when it is committed. */
  readonly stamp: Stamp;
  /** Number of revisions to keep. Older ones are compacted away. */
  readonly historyLimit?: number;
  /** The names of all members of a new cluster. Default: only this one. A member with data ignores it. */
  readonly initialCluster?: readonly string[];
  /**
   * A member without data asks the others of `initialCluster` for its ID, after `memberAdd`. Models
   * `--initial-cluster-state=existing`.
   */
  readonly joins?: boolean;
  /**
   * Simplified: a failed member that was removed and added again deletes its old data itself. For machines without a
   * shell.
   */
  readonly replacesData?: boolean;
  /** --quota-backend-bytes. Default: 2 GiB. */
  readonly quotaBytes?: number | undefined;
  /** Called for a member that was added and has not started, at each change of the members. */
  readonly provide?: (name: string, ctx: Context) => void;
  /** Gets each line of etcd's log. */
  readonly print?: (line: string) => void;
}

const WAL_FILE = '/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal';
const MEMBER_OPS: ReadonlySet<string> = new Set([
  'memberList',
  'memberAdd',
  'memberRemove',
  'memberPromote',
  'moveLeader',
]);

/** Starts a member with the data on its machine's disk. After a restart it has every entry that it has acknowledged. */
export function startEtcdMember(sim: Sim, options: EtcdOptions): void {
  const { machine, name, startedBy } = sim;
  const log = new ServerLog(sim, options.print);
  if (diskCondition(machine).isFull)
    return log.fail(
      startedBy,
      'discovery failed',
      'cannot access data directory: open /var/lib/etcd/.touch: no space left on device',
    );
  const stored = dataOf(machine);
  if (stored !== undefined) stored.state.historyLimit = options.historyLimit ?? stored.state.historyLimit;
  const resume = (data: EtcdData): void => (recover(sim, data, log) ? run(sim, data, log, options) : undefined);
  if (stored !== undefined && (options.replacesData !== true || journalOf(machine)?.failure === undefined))
    return resume(stored);
  const state = StateMachine.empty(options.stamp, options.historyLimit);
  const wiped = wipedOf(machine);
  const names = [...new Set([...(options.initialCluster ?? [name]), ...(wiped?.peers ?? [])])];
  const create = (data: EtcdData): void => {
    setData(machine, data);
    // The new files do not use the bad sector.
    if (diskCondition(machine).isCorrupt) setDiskCondition(machine, { isCorrupt: false });
    run(sim, data, log, options);
  };
  const joins =
    stored !== undefined ||
    (wiped === undefined ? options.joins === true || !names.includes(name) : wiped.peers.length > 0);
  if (!joins)
    return create(
      foundData(name, foundRoster(wiped === undefined ? names : [name], (wiped?.generation ?? -1) + 1), state),
    );
  function* joinOthers(): Task<void> {
    const joined = yield* join(sim, names, state);
    if (stored !== undefined && (typeof joined === 'string' || !isAddedAgain(stored, joined))) resume(stored);
    else if (typeof joined === 'string') log.fail(startedBy, 'discovery failed', joined);
    else create(joined);
  }
  sim.spawn(joinOthers());
}

/** Later members have higher numbers. */
function isAddedAgain(stored: EtcdData, joined: EtcdData): boolean {
  return joined.roster.clusterId === stored.roster.clusterId && joined.raftId > stored.raftId;
}

/** Returns false if the member cannot start with this data. */
function recover(sim: Sim, data: EtcdData, log: ServerLog): boolean {
  const { machine, rng, startedBy } = sim;
  const { wal } = data;
  const { tearsAtCrash, isCorrupt } = diskCondition(machine);
  if (tearsAtCrash && !isCorrupt) {
    wal.tear((limit) => rng.below(limit));
    setDiskCondition(machine, { tearsAtCrash: false });
  }
  const check = wal.recover({ hasBadSector: isCorrupt });
  if (check === 'corrupt') {
    log.fail(startedBy, 'failed to read WAL, cannot be repaired', 'walpb: crc mismatch');
    return false;
  }
  if (check === 'torn') {
    log.write('info', 'repairing', { path: WAL_FILE });
    log.write('info', 'repaired WAL', { error: 'unexpected EOF' });
  }
  if (wal.snapshot !== undefined) installSnapshot(data, wal.snapshot);
  if (!data.roster.removed.includes(data.raftId) || awaitsLastVoter(data)) return true;
  log.stopAsRemoved(startedBy);
  return false;
}

function run(sim: Sim, data: EtcdData, log: ServerLog, { address, onlyFrom, quotaBytes, provide }: EtcdOptions): void {
  const { net, name, machine } = sim;
  const replica = new Replica(sim, data, log, quotaBytes);
  const serve = (exchange: Exchange): void => {
    const request = exchange.request as EtcdRequest;
    if (!replica.isLeader) {
      const isLocal =
        request.op === 'status' ||
        request.op === 'space' ||
        ('serializable' in request && request.serializable === true);
      const isLearner = !isLocal && memberOf(data.roster, data.raftId)?.isLearner === true;
      if (isLearner || (request.requireLeader === true && !replica.hasLeader)) {
        exchange.reply(clusterFailure(isLearner ? 'learner' : 'noLeader'), exchange.ctx);
        return exchange.end(exchange.ctx);
      }
    }
    if (request.op !== 'txn' && MEMBER_OPS.has(request.op)) serveMemberRequest(replica, data, exchange);
    else replica.service.serve(exchange);
  };
  const servePeer = (exchange: Exchange): void => {
    const { op } = exchange.request as Greeting | RosterRequest | EtcdRequest;
    if (op === 'greet') replica.peers.accept(exchange);
    else if (op === 'roster') exchange.reply(data.roster, exchange.ctx);
    else serve(exchange);
  };
  for (const host of new Set([name, machine.name, machine.address])) {
    net.listen(`${host}:${PEER_PORT}`, servePeer);
    net.listen(`${host}:${CLIENT_PORT}`, serve, onlyFrom);
  }
  net.listen(address, serve, onlyFrom);
  replica.onRosterChange = (ctx) => {
    if (provide === undefined) return;
    for (const member of data.roster.members)
      if (member.name === '') sim.clock.after(0, ctx.background, () => provide(nameOf(member), ctx));
  };
  replica.start();
  const own = memberOf(data.roster, data.raftId);
  if (own?.name === '') publish(sim, replica, own, sim.startedBy);
}

/** A new member tells the others its name, and retries until that is committed. */
function publish(sim: Sim, replica: Replica, own: Member, cause: Context): void {
  const retry = (reply: EtcdReply<unknown>): void => {
    if (!reply.ok) publish(sim, replica, own, { span: cause.span, background: true });
  };
  replica.propose(
    { op: 'memberPublish', member: published(own, sim.name) },
    cause,
    { verb: 'publish', object: sim.name },
    { reply: retry },
  );
}
