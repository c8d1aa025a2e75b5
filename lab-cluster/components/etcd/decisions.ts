// The decisions of an etcd member: commits, copies of log entries, and elections.
import type { RosterCommand } from './roster.ts';
import type { Applied, Command } from './state-machine.ts';
import { decisionType, type DecisionOutcome, defineDecision } from '../../base/sim/decision.ts';

/** A command's name stands for an entry that changed no key. */
export type EntryResult =
  'keys' | Command['op'] | { readonly error: string } | { readonly op: RosterCommand['op']; readonly member: string };

export function entryResult(command: Command, { events, reply }: Applied): EntryResult {
  if (!reply.ok) return { error: reply.error.message };
  return events.length > 0 ? 'keys' : command.op;
}

const RESULTS: Readonly<Record<'keys' | Command['op'] | RosterCommand['op'], string>> = {
  keys: 'A log entry. It is on disk and applied, and watchers get the change.',
  txn: 'Nothing, because a condition of the request was not met.',
  leaseGrant: 'A lease. Keys that are attached to it are deleted when it ends.',
  leaseRevoke: 'The end of a lease that had no keys.',
  compact: 'Old revisions were removed. All current values stay.',
  alarm: 'An alarm began or ended. While one is active, etcd rejects writes.',
  memberAdd: 'is a new member. It gets all data when it starts.',
  memberRemove: 'is no longer a member, and does not count for a majority.',
  memberPromote: 'now votes, and counts for a majority.',
  memberPublish: 'has started, and serves clients.',
};

function resultText(result: EntryResult): string {
  if (typeof result === 'string') return RESULTS[result];
  return 'error' in result ? `Nothing: ${result.error}.` : `${result.member} ${RESULTS[result.op]}`;
}

function resultOutcome(result: EntryResult): DecisionOutcome {
  return typeof result === 'object' && 'error' in result ? 'failed' : result === 'txn' ? 'unchanged' : 'acted';
}

interface Majority {
  readonly quorum: number;
  readonly voters: number;
}

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly leader: string | undefined;
}

function majorityText({ quorum, voters }: Majority): string {
  return `${quorum} of ${voters} members`;
}

function leaderText(leader: string | undefined): string {
  return leader === undefined ? 'the leader' : `the leader ${leader}`;
}

export const entryApplied = defineDecision<EntryResult>({
  name: 'etcd.apply',
  outcome: resultOutcome,
  words: (result) => ({ wrote: resultText(result) }),
});

export const entryCommitted = defineDecision<Entry & Majority & { result: EntryResult }>({
  name: 'etcd.commit',
  outcome: ({ result }) => resultOutcome(result),
  words: (facts) => ({
    saw: `Entry ${facts.index} of term ${facts.term} is on the disks of at least ${majorityText(facts)}.`,
    decided: `That is a majority, so ${leaderText(facts.leader)} committed it.`,
    wrote: resultText(facts.result),
  }),
});

export const entryCopied = decisionType<Entry>('etcd.copy', 'acted', ({ index, term, leader }) => ({
  saw: `Entry ${index} of term ${term} from ${leaderText(leader)}.`,
  decided: 'It follows the entries that this member has, so accept it.',
  wrote: 'The entry is on disk, and the leader gets a confirmation.',
}));

const OBSTACLES = {
  dropped: 'Another change of the members or of the leader is under way.',
  noLeader: 'This member knows no leader.',
  noMajority: 'No majority of the members confirmed the entry in time.',
} as const;

export const entryAbandoned = decisionType<{ obstacle: keyof typeof OBSTACLES; message: string }>(
  'etcd.abandon',
  'failed',
  ({ obstacle, message }) => ({
    saw: OBSTACLES[obstacle],
    decided: `Answer "${message}".`,
    wrote:
      obstacle === 'dropped' ? 'Nothing.' : 'Nothing so far. If the entry is in a log, a leader may still commit it.',
  }),
);

export const snapshotLoaded = decisionType<Omit<Entry, 'term'> & { applied: number; revision: number }>(
  'etcd.snapshot',
  'acted',
  ({ leader, applied, revision, index }) => ({
    did: `loaded a snapshot from ${leaderText(leader)}`,
    saw: `It had applied the log up to entry ${applied}. The leader no longer has the next entries.`,
    decided: "Replace all data with the leader's snapshot.",
    wrote: `The store at revision ${revision}, log entry ${index}.`,
  }),
);

export const preVoteAsked = decisionType<Majority & { leader: string | undefined }>(
  'etcd.campaign',
  'acted',
  ({ leader = 'a leader', ...majority }) => ({
    did: 'asked the others for a pre-vote',
    because: `no heartbeat came from ${leader}`,
    saw: `No heartbeat from ${leader} before the election timeout.`,
    decided: `Ask whether ${majorityText(majority)} would vote for it.`,
    note: 'A pre-vote does not start a new term.',
  }),
);

export const electionStarted = decisionType<Majority & { term: number; isAsked: boolean }>(
  'etcd.run',
  'acted',
  ({ term, isAsked, ...majority }) => ({
    did: `started the election of term ${term}`,
    saw: isAsked
      ? 'The leader asks this member to take over.'
      : `At least ${majorityText(majority)} would vote for it.`,
    decided: `Start term ${term}, vote for itself, and ask the others for their votes.`,
    wrote: `Term ${term} and its own vote.`,
  }),
);

export const voteGranted = decisionType<{ candidate: string | undefined; term: number }>(
  'etcd.vote',
  'acted',
  ({ candidate = 'another member', term }) => ({
    did: `voted for ${candidate} in term ${term}`,
    saw: `The log of ${candidate} has every entry that this member has.`,
    decided: `Vote for ${candidate}.`,
    wrote: 'The vote is on disk, so a restart cannot change it.',
    note: 'A member has one vote in each term.',
  }),
);

export const electionWon = decisionType<Majority & { term: number }>('etcd.lead', 'acted', ({ term, ...majority }) => ({
  did: `became the leader of term ${term}, with the votes of ${majorityText(majority)}`,
  saw: `${majorityText(majority)} voted for it in term ${term}.`,
  decided: 'That is a majority, so it is the leader.',
  wrote: 'An empty log entry.',
  note: 'The commit of that entry also commits all earlier entries.',
}));

export const steppedDown = decisionType<Majority>('etcd.step-down', 'acted', (majority) => ({
  did: 'stepped down as the leader',
  because: `fewer than ${majorityText(majority)} answer`,
  saw: `Fewer than ${majorityText(majority)} answered within an election timeout.`,
  decided: 'Step down. Without a majority it can commit no write.',
  note: 'Writes and linearizable reads now wait for a new leader.',
}));

/** The fact is etcd's own message. */
export const memberExited = decisionType<string>('etcd.exit', 'failed', (message) => ({
  did: 'exited with an error',
  saw: message,
}));
