// Replaces the cluster with that of a session file, and keeps the present one as a bookmark. It replays the file's inputs, whichever
// release wrote them. If they lead elsewhere, it starts from the file's stored state.
import { asRecorded } from '../../api/shared/releases/generations.ts';
import { isTiming } from '../../base/sim/timing.ts';
import { TimeTravel } from '../time-travel.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { ComputerCaller } from '../computer-caller.ts';
import { HttpsServing } from '../https-serving.ts';
import { type ClusterOptions, RELEASE } from '../../index.ts';
import { withSharedKeys } from '../../cluster/wiring/cluster-keys.ts';
import { hostOptionsOf, oneLine, otherReleaseReason, readSession, type SessionFile } from '../../cluster/time/session-format.ts';
import { type Arrival, Cancelled } from '../arrival.ts';
import type { Lab } from '../lab.ts';
import { type Check, flag, numberFrom, optional, text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';
import { params } from './start-options.ts';
import { faultsOfInputs, mayHaveFaults } from '../../cluster/time/snapshots/faults-of-inputs.ts';
import { type Missing, missingList, missingText } from '../../cluster/time/snapshots/missing.ts';
import { type Snapshot, takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { type StartedSnapshot, startSnapshot } from '../../cluster/time/snapshots/start-snapshot.ts';
import { Keeper } from '../keeper.ts';
import { addSessionBookmarks } from '../session-bookmarks.ts';

export interface OpenedSession {
  readonly release: string;
  readonly revision: number;
  readonly secrets: number;
  /**
   * `replayed`: the inputs ran again to the recorded hash. `diverged`: they led elsewhere, although this release wrote them.
   * `stored`: they did not run, or they are from another release and led elsewhere.
   */
  readonly outcome: 'replayed' | 'diverged' | 'stored';
  /** After a replay: its hash and size. */
  readonly replay?: { readonly hash: string; readonly inputs: number; readonly events: number; readonly timeUs: number };
  /** What did not open, besides a history that was not replayed. */
  readonly missing: readonly Missing[];
  /** Tells the user what was opened. */
  readonly text: string;
}

const OLD_DATE = 'The cluster keeps its old date until its next start, which renews its certificates.';
const RENEWED = "Its certificates were due for renewal, so the cluster has restarted with new ones, at today's date.";

const count = wholeFrom(0, Number.MAX_SAFE_INTEGER, 'a whole number of 0 or more');
const { timeOfDay: _date, speed: _speed, paused: _paused, historyMegabytes: _history, ...settings } = params;
/** The options that a file may set. Others are ignored. */
const optionChecks: Readonly<Record<string, Check<unknown>>> = {
  ...settings,
  calendarMs: numberFrom(-1e15, 1e15, 'milliseconds since 1970'),
  rootCertificate: text,
  keySecret: text,
  addons: flag,
  nodeCpus: wholeFrom(1, 1024, 'a whole number from 1 to 1024'),
  nodeMemoryGi: wholeFrom(1, 8192, 'a whole number from 1 to 8192'),
  timing: { holds: isTiming, words: 'four times of at most ten minutes, in milliseconds' },
  compactionIntervalMs: count,
  etcdHistoryLimit: count,
  eventsBefore: count,
  generation: wholeFrom(1, Number.MAX_SAFE_INTEGER, 'a whole number of 1 or more'),
};

export const openSessionFile = defineMethod({
  name: 'openSessionFile',
  /** Either the text of the file, or its path. */
  params: { text: optional(text), path: optional(text) },
  async run(lab, file): Promise<OpenedSession> {
    if (lab.isBooting) throw new Error('the cluster is still starting: open the session afterwards');
    const session = readSession(file.path === undefined ? (file.text ?? '') : await (await lab.userFiles()).readSessionFile(file.path));
    const options = { ...hostOptionsOf(lab.options), ...asRecorded(optionsOf(session)), hasSharedKeys: true };
    let opened: Opened | undefined;
    await lab.feature(TimeTravel).travel(async () => {
      // The room for the session's bookmarks is known only when the user's own are on disk.
      const { past } = lab.feature(Keeper);
      past?.save();
      await past?.saved;
      opened = await open(lab, session, options);
      lab.feature(LessonFeed).set(undefined);
      lab.feature(ComputerCaller).limitTo([]);
      return opened.arrival;
    }, 'opening');
    const { arrival, snapshot, ...facts } = opened as Opened;
    const { recording, release } = session;
    const isReplayed = facts.outcome === 'replayed' && typeof recording !== 'string';
    const bookmarks = addSessionBookmarks(lab, session, isReplayed ? recording.inputs : undefined);
    const { revision, parts } = arrival.cluster;
    let { missing: ofState } = facts;
    let date = lab.pace.keepsOldDate ? OLD_DATE : '';
    // Real clients compare the cluster's dates with their own clock. Without them, the exact history is worth more than today's date.
    if (lab.pace.keepsOldDate && (!isReplayed || lab.feature(HttpsServing).isServing)) {
      await lab.feature(TimeTravel).travel(async () => {
        const renewed = await startState(
          lab,
          { ...(snapshot ?? takeSnapshot(arrival.cluster) ?? session), dateMs: lab.platform.dateMs() },
          options,
        );
        ofState = renewed.missing;
        return renewed;
      }, 'renewal');
      date = RENEWED;
    }
    const missing = [...ofState, ...bookmarks];
    const losses = isReplayed ? missing.length > 0 && `Missing: ${missingList(missing)}.` : missingText(missing);
    const sentences = [facts.text, losses, date].filter(Boolean);
    return { ...facts, release, revision, secrets: parts.store.listAt('secrets').length, missing, text: sentences.join(' ') };
  },
});

/** `snapshot`: the one that was started, unless the history was replayed. */
type Opened = Pick<OpenedSession, 'outcome' | 'replay' | 'text' | 'missing'> & { readonly arrival: Arrival; readonly snapshot?: Snapshot };

export function optionsOf({ options }: Pick<SessionFile, 'options'>): ClusterOptions {
  const known = Object.entries(optionChecks).filter(([name]) => options[name] !== undefined);
  for (const [name, { holds, words }] of known) if (!holds(options[name])) throw new Error(`its option ${name} must be ${words}`);
  return Object.fromEntries(known.map(([name]) => [name, options[name]]));
}

async function open(lab: Lab, session: SessionFile, options: ClusterOptions): Promise<Opened> {
  const { recording, release } = session;
  if (typeof recording === 'string') return openState(lab, session, options, { outcome: 'stored', reason: recording });
  const { start, inputs, end, hash } = recording;
  const time = lab.feature(TimeTravel);
  const recorded = { ...options, ...(start && { resume: withSharedKeys(start) }) };
  let replay: OpenedSession['replay'];
  let reason: string;
  try {
    const arrival = await time.replay(recorded, inputs, end);
    const { traceHash, eventCount, nowUs } = arrival.cluster;
    replay = { hash: traceHash, inputs: inputs.length, events: eventCount - (options.eventsBefore ?? 0), timeUs: nowUs };
    if (traceHash === hash)
      return {
        arrival,
        outcome: 'replayed',
        replay,
        missing: [],
        text: `The session was replayed, and matches its recorded hash ${hash}.`,
      };
    reason = `its inputs lead to the hash ${traceHash} instead of ${hash}`;
  } catch (error) {
    if (error instanceof Cancelled) {
      const faults = session.faults ?? (mayHaveFaults(inputs) ? undefined : []);
      return openState(lab, { ...session, faults }, options, { outcome: 'stored', reason: 'the replay was cancelled' });
    }
    reason = `its inputs do not run (${messageOf(error)})`;
  }
  const snapshot = { ...session, faults: session.faults ?? (await time.inSlices(faultsOfInputs(recorded, inputs, end.atUs))) };
  if (release !== RELEASE) return openState(lab, snapshot, options, { outcome: 'stored', reason: otherReleaseReason(release) });
  return { ...(await openState(lab, snapshot, options, { outcome: 'diverged', reason })), ...(replay && { replay }) };
}

async function openState(
  lab: Lab,
  snapshot: Snapshot,
  options: ClusterOptions,
  { outcome, reason }: { readonly outcome: OpenedSession['outcome']; readonly reason: string },
): Promise<Opened> {
  const { missing, ...arrival } = await startState(lab, snapshot, options);
  return {
    arrival,
    snapshot,
    missing,
    outcome,
    text: `The stored state of the session was opened without its history, because ${reason}.`,
  };
}

async function startState(
  lab: Lab,
  snapshot: Snapshot,
  { rootCertificate: _, eventsBefore: _events, ...options }: ClusterOptions,
): Promise<StartedSnapshot> {
  try {
    const settings = { ...options, ...lab.feature(HttpsServing).clusterOptions() };
    return await lab.feature(TimeTravel).inSlices(startSnapshot(settings, { ...snapshot, state: withSharedKeys(snapshot.state) }));
  } catch (error) {
    throw error instanceof Cancelled ? error : new Error(`it is damaged: its stored state does not start (${messageOf(error)})`);
  }
}

function messageOf(error: unknown): string {
  return oneLine(error instanceof Error ? error.message : String(error));
}
