// Applies committed entries and snapshots to a member's state machine and roster, and keeps its log short.
import { quorumOf } from './raft/membership.ts';
import type { Context, Sim } from '../../base/sim/sim.ts';
import type { MembersResult } from './cluster-api.ts';
import { type EtcdData, installSnapshot, type MemberNode } from './data.ts';
import type { LogEntry, LogSnapshot, Proposal } from './log.ts';
import type { Service } from './replication.ts';
import type { Requests } from './requests.ts';
import { changeRoster, infoOf, isRosterCommand, memberOf, nameOf, type RosterCommand } from './roster.ts';
import type { ServerLog } from './server-log.ts';
import type { Decision } from '../../base/sim/decision.ts';
import {
  entryApplied,
  entryCommitted,
  entryCopied,
  type EntryResult,
  entryResult,
  snapshotLoaded,
} from './decisions.ts';

export interface ApplierParts {
  readonly node: MemberNode;
  readonly service: Service;
  readonly requests: Requests;
  readonly termStarted: (term: number) => void;
  readonly rosterChanged: (ctx: Context) => void;
}

/**
 * Simplified: etcd keeps 5,000 applied entries for slow followers. With fewer, a follower needs a snapshot after some
 * minutes.
 */
const KEPT_FOR_FOLLOWERS = 256;
const KEPT_ALONE = 32;
/** A follower that gets an entry later than this after its commit is catching up, which is no step of the write. */
const LATE_US = 1_000_000;
/** Shorter lags of background writes are usual, and would push the others out of the journal. */
const NOTED_LAG_US = 50_000;

const ROSTER_LINES: Readonly<Record<RosterCommand['op'], string>> = {
  memberAdd: 'added member',
  memberRemove: 'removed member',
  memberPromote: 'promote member',
  memberPublish: 'published local member to cluster through raft',
};

export class Applier {
  readonly #sim: Sim;
  readonly #data: EtcdData;
  readonly #log: ServerLog;
  readonly #parts: ApplierParts;

  constructor(sim: Sim, data: EtcdData, log: ServerLog, parts: ApplierParts) {
    this.#sim = sim;
    this.#data = data;
    this.#log = log;
    this.#parts = parts;
  }

  apply(entries: readonly LogEntry[]): void {
    const data = this.#data;
    const { node, service, termStarted } = this.#parts;
    for (const entry of entries) {
      data.applied = entry.index;
      if (entry.value === undefined) termStarted(entry.term);
      else this.#applyProposal(entry, entry.value);
    }
    service.appliedAll();
    const kept = data.roster.members.length === 1 ? KEPT_ALONE : KEPT_FOR_FOLLOWERS;
    if (data.applied - data.wal.baseIndex < 2 * kept) return;
    data.wal.compact(node.snapshotMeta(data.applied - kept));
    node.compact(data.applied - kept);
  }

  restore(snapshot: LogSnapshot, cause: Context): void {
    const data = this.#data;
    const { trace, name, startedBy } = this.#sim;
    const { applied, state } = data;
    installSnapshot(data, snapshot);
    this.#log.noteLag((state.store.timeOf(state.store.revision) ?? 0) + 1);
    this.#log.write('info', 'applied snapshot', {
      'current-applied-index': applied,
      'incoming-leader-snapshot-index': snapshot.index,
    });
    const span = trace.start('sync', cause.span === 0 ? startedBy : cause, { verb: 'load snapshot', object: name });
    trace.end(
      span,
      snapshotLoaded({
        leader: this.#leaderName(),
        applied,
        revision: data.state.store.revision,
        index: snapshot.index,
      }),
    );
    this.#parts.service.stateReplaced(state.store.revision);
    this.#parts.rosterChanged(span);
  }

  /** Notes for pictures of the past that a follower has written entries after their commit. */
  noteLag(entries: readonly LogEntry[]): void {
    const first = entries.find(({ value }) => value !== undefined)?.value;
    if (first === undefined || first.committedUs < 0) return;
    if (!first.ctx.background || this.#sim.clock.nowUs - first.committedUs > NOTED_LAG_US)
      this.#log.noteLag(first.committedUs);
  }

  /** Adds a span for each foreground entry that a follower has written. */
  traceCopies(entries: readonly LogEntry[]): void {
    const { trace, clock } = this.#sim;
    const leader = this.#leaderName();
    for (const { index, term, value } of entries) {
      if (
        value === undefined ||
        value.ctx.background ||
        (value.committedUs >= 0 && clock.nowUs - value.committedUs > LATE_US)
      )
        continue;
      trace.end(
        trace.start('replicate', value.ctx, { verb: 'append', object: value.fields.object ?? '' }),
        entryCopied({ index, term, leader }),
      );
    }
  }

  #applyProposal(entry: LogEntry, proposal: Proposal): void {
    const { command, ctx } = proposal;
    if (proposal.committedUs < 0) proposal.committedUs = this.#sim.clock.nowUs;
    if (isRosterCommand(command)) return this.#changeRoster(entry, proposal, command);
    const { state } = this.#data;
    const applied = state.apply(command, proposal.committedUs, ctx);
    if (!proposal.isSpanEnded) this.#endSpan(entry, proposal, entryResult(command, applied), state.store.revision);
    this.#parts.service.applied(command, applied);
    this.#parts.requests.answer(proposal, applied.reply);
  }

  #changeRoster(entry: LogEntry, proposal: Proposal, command: RosterCommand): void {
    const data = this.#data;
    const { op, member } = command;
    const line = ROSTER_LINES[op];
    data.roster = changeRoster(data.roster, command);
    if (op !== 'memberPublish' || member.raftId === data.raftId)
      this.#log.write('info', line, {
        'cluster-id': data.roster.clusterId,
        'member-id': member.id,
        'peer-urls': member.peerUrls,
      });
    if (!proposal.isSpanEnded) this.#endSpan(entry, proposal, { op, member: nameOf(member) }, 0);
    const value: MembersResult = {
      members: data.roster.members.map(infoOf),
      ...(op === 'memberAdd' && { added: infoOf(member) }),
    };
    this.#parts.requests.answer(proposal, { ok: true, value });
    this.#parts.rosterChanged(proposal.ctx);
  }

  /** It names each field, because a spread here took a tenth of the time of a replicated write. */
  #endSpan({ index, term }: LogEntry, proposal: Proposal, result: EntryResult, revision: number): void {
    const { membership } = this.#parts.node;
    const { trace } = this.#sim;
    const { ctx } = proposal;
    proposal.isSpanEnded = true;
    const voters = membership.voters.length;
    const { rule, facts }: Decision =
      ctx.background || voters === 1
        ? entryApplied(result)
        : entryCommitted({ index, term, leader: this.#leaderName(), quorum: quorumOf(membership), voters, result });
    trace.end(ctx, { revision, rule, facts });
  }

  #leaderName(): string | undefined {
    const leader = memberOf(this.#data.roster, this.#parts.node.leader);
    return leader && nameOf(leader);
  }
}
