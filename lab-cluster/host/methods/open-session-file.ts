// Replaces the cluster with that of a session file, and keeps the present one as a bookmark. `reopen` chooses how.
import { isTiming } from '../../base/sim/timing.ts';
import { TimeTravel } from '../time-travel.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { ComputerCaller } from '../computer-caller.ts';
import { HttpsServing } from '../https-serving.ts';
import { type ClusterOptions, RELEASE } from '../../index.ts';
import { withSharedKeys } from '../../cluster/wiring/cluster-keys.ts';
import {
  hostOptionsOf,
  oneLine,
  otherReleaseReason,
  readSession,
  type SessionFile,
} from '../../cluster/time/session-format.ts';
import { Cancelled } from '../arrival.ts';
import type { Lab } from '../lab.ts';
import { type Check, flag, numberFrom, optional, text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';
import { params } from './start-options.ts';
import { reopen, type Reopened } from '../../cluster/time/reopen/reopen.ts';
import { outcomeOf, reopenedText } from '../../cluster/time/reopen/reopened-text.ts';
import type { SavedHistory } from '../../cluster/time/reopen/repeat-history.ts';
import type { Missing } from '../../cluster/time/snapshots/missing.ts';
import { type Snapshot, takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { Keeper } from '../keeper.ts';
import { addSessionBookmarks } from '../session-bookmarks.ts';

export interface OpenedSession {
  readonly release: string;
  readonly revision: number;
  readonly secrets: number;
  /**
   * `replayed`: the inputs ran again to the recorded hash. `repeated`: at their times, they led to the stored state.
   * `stored`: the stored state was started.
   */
  readonly outcome: 'replayed' | 'repeated' | 'stored';
  /** Whether the inputs led to another hash, although this release wrote them. */
  readonly hasDiverged: boolean;
  /** After a replay: its hash and size. */
  readonly replay?: {
    readonly hash: string;
    readonly inputs: number;
    readonly events: number;
    readonly timeUs: number;
  };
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
  timing: { holds: isTiming, words: 'four times of at most ten minutes, in milliseconds' },
  compactionIntervalMs: count,
  etcdHistoryLimit: count,
  eventsBefore: count,
};

export const openSessionFile = defineMethod({
  name: 'openSessionFile',
  /** Either the text of the file, or its path. */
  params: { text: optional(text), path: optional(text) },
  async run(lab, file): Promise<OpenedSession> {
    if (lab.isBooting) throw new Error('the cluster is still starting: open the session afterwards');
    const session = readSession(
      file.path === undefined ? (file.text ?? '') : await (await lab.userFiles()).readSessionFile(file.path),
    );
    const options = { ...hostOptionsOf(lab.options), ...optionsOf(session), hasSharedKeys: true };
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
    const { arrival, ...facts } = opened as Opened;
    const isStored = arrival.way === 'stored';
    const bookmarks = addSessionBookmarks(lab, session, isStored ? arrival.past : arrival);
    const { revision, parts } = arrival.cluster;
    let ofState = isStored ? arrival.missing : [];
    let date = lab.pace.keepsOldDate ? OLD_DATE : '';
    // Real clients compare the cluster's dates with their own clock. Without them, running programs are worth more than
    // today's date.
    if (lab.pace.keepsOldDate && (isStored || lab.feature(HttpsServing).isServing)) {
      await lab.feature(TimeTravel).travel(async () => {
        const snapshot = isStored ? arrival.snapshot : sharedSnapshot(takeSnapshot(arrival.cluster) ?? session);
        const renewed = await reopenIn(lab, undefined, { ...snapshot, dateMs: lab.platform.dateMs() }, options);
        ofState = renewed.way === 'stored' ? renewed.missing : [];
        return renewed;
      }, 'renewal');
      date = RENEWED;
    }
    const missing = [...ofState, ...bookmarks];
    const text = [facts.text, reopenedText(outcomeOf(arrival), missing), date].filter(Boolean).join(' ');
    return {
      ...facts,
      outcome: arrival.way,
      release: session.release,
      revision,
      secrets: parts.store.listAt('secrets').length,
      missing,
      text,
    };
  },
});

interface Opened extends Pick<OpenedSession, 'hasDiverged' | 'replay' | 'text'> {
  readonly arrival: Reopened;
}

export function optionsOf({ options }: Pick<SessionFile, 'options'>): ClusterOptions {
  const known = Object.entries(optionChecks).filter(([name]) => options[name] !== undefined);
  for (const [name, { holds, words }] of known)
    if (!holds(options[name])) throw new Error(`its option ${name} must be ${words}`);
  return Object.fromEntries(known.map(([name]) => [name, options[name]]));
}

async function open(lab: Lab, session: SessionFile, options: ClusterOptions): Promise<Opened> {
  const { recording, release, bookmarks } = session;
  const snapshot = sharedSnapshot(session);
  const withoutHistory = async (reason: string): Promise<Opened> => ({
    arrival: await reopenIn(lab, undefined, snapshot, options),
    hasDiverged: false,
    text: `The session opens without its history, because ${reason}.`,
  });
  if (typeof recording === 'string') return withoutHistory(recording);
  const { start } = recording;
  const history = {
    ...recording,
    release,
    options: { ...options, ...(start && { resume: withSharedKeys(start) }) },
    bookmarks,
  };
  try {
    return described(await reopenIn(lab, history, snapshot, options), history);
  } catch (error) {
    if (error instanceof Cancelled) return withoutHistory('the replay was cancelled');
    throw error;
  }
}

function described(arrival: Reopened, { release, options, inputs, hash }: SavedHistory): Opened {
  const ran = (arrival.way === 'stored' ? arrival.past : arrival)?.cluster;
  const replay = ran && {
    replay: {
      hash: ran.traceHash,
      inputs: inputs.length,
      events: ran.eventCount - (options.eventsBefore ?? 0),
      timeUs: ran.nowUs,
    },
  };
  if (arrival.way === 'replayed')
    return {
      arrival,
      ...replay,
      hasDiverged: false,
      text: `The session was replayed, and matches its recorded hash ${hash}.`,
    };
  const because = (reason: string): string => `The session does not replay exactly, because ${reason}.`;
  if (release !== RELEASE) return { arrival, hasDiverged: false, text: because(otherReleaseReason(release)) };
  const reason =
    arrival.way === 'stored' && ran === undefined
      ? `its inputs do not run (${messageOf(arrival.failure)})`
      : `its inputs lead to the hash ${ran?.traceHash} instead of ${hash}`;
  return { arrival, ...replay, hasDiverged: true, text: because(reason) };
}

async function reopenIn(
  lab: Lab,
  history: SavedHistory | undefined,
  snapshot: Snapshot,
  { rootCertificate: _, eventsBefore: _events, ...options }: ClusterOptions,
): Promise<Reopened> {
  try {
    const settings = { ...options, ...lab.feature(HttpsServing).clusterOptions() };
    return await lab.feature(TimeTravel).inSlices(reopen(history, { snapshot, settings }));
  } catch (error) {
    throw error instanceof Cancelled
      ? error
      : new Error(`it is damaged: its stored state does not start (${messageOf(error)})`);
  }
}

/** The snapshot of a session, which notes that other people may have its keys. */
function sharedSnapshot({ state, dateMs, faults }: Snapshot): Snapshot {
  return { state: withSharedKeys(state), dateMs, faults };
}

function messageOf(error: unknown): string {
  return oneLine(error instanceof Error ? error.message : String(error));
}
