// Takes a lab to another point of history: by an exact replay, or by a start from a stored state. The new cluster is
// built in slices beside the paused one, and replaces it only when it is complete. So a failure loses nothing.
import {
  clockOf,
  type Cluster,
  type ClusterOptions,
  createBootCheck,
  createCluster,
  type LoggedInput,
  type Micros,
  type Reach,
  reachOf,
  type ReplayEnd,
  replaySteps,
  type SavedState,
  stateAtRevision,
} from '../index.ts';
import { REPEATED_PAST } from '../cluster/time/reopen/reopened-text.ts';
import { type Arrival, Cancelled, type Goal } from './arrival.ts';
import { type Bookmark, Bookmarks } from './bookmarks.ts';
import {
  arriveAtSaved,
  arriveBefore,
  endAt,
  isBefore,
  keptSnapshot,
  restartAfter,
  type Surroundings,
} from './earlier-runs.ts';
import { Keeper } from './keeper.ts';
import { replayKeptHistory } from './kept-history.ts';
import { LessonFeed } from './lesson-feed.ts';
import type { BookmarkRow, Past, RestartReason } from './lab-messages.ts';
import type { LabFeature, Start } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import type { NotedState } from './saved-notes.ts';
import { Spares } from './spares/spares.ts';
import { missingAt, missingText } from '../cluster/time/snapshots/missing.ts';
import { type Snapshot, takeSnapshot } from '../cluster/time/snapshots/snapshot.ts';
import { optionsToResume, RESTART_LIMIT_US, startSnapshot } from '../cluster/time/snapshots/start-snapshot.ts';
import { invariant } from '../base/sim/invariant.ts';
import { savedFaults } from '../cluster/faults/saved-faults.ts';

const SLICE_MS = 40;
const TIMELINE_MEMO = 'timeline';

/** Why the present timeline is left. It is a word in the name of its bookmark. */
type Cause = 'fork' | 'undo' | 'redo' | 'restore' | 'return' | 'opening' | 'new keys' | 'renewal' | 'new cluster';

export class TimeTravel implements LabFeature {
  readonly #lab: Lab;
  #past: Past = { timeline: 0, bookmarks: [] };
  #isTravelling = false;
  #isCancelled = false;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  get bookmarks(): Bookmarks {
    return this.#lab.feature(Bookmarks);
  }

  /** `past` is the same object until it changes. */
  stateFields(): { readonly past: Past } {
    if (this.#past.bookmarks !== this.bookmarks.rows) this.#past = { ...this.#past, bookmarks: this.bookmarks.rows };
    return { past: this.#past };
  }

  get reach(): Reach {
    return reachOf(this.#lab.cluster, this.#lab.options.resume?.timeUs ?? 0);
  }

  beforeStart({ isLesson, resume }: Start): void {
    this.bookmarks.clear();
    const { timeline, bookmarks } = this.#past;
    const restart = resume && ({ atUs: resume.timeUs, reason: isLesson ? 'lesson' : 'stopped' } as const);
    this.#past = { timeline, bookmarks, ...(restart && { restart }) };
  }

  /** A restart begins another timeline. */
  afterBoot(): void {
    this.#keepTimeline(Math.max(this.#past.timeline, (this.#savedTimeline ?? -1) + 1));
  }

  beforeReplace(cluster: Cluster, options: ClusterOptions): void {
    this.bookmarks.follow(cluster, options);
    const { timeline, bookmarks } = this.#past;
    // What the user does after a rewind is no repetition.
    const repeated = options.repeatedUntilUs !== undefined && {
      repeatedUntilUs: Math.min(options.repeatedUntilUs, cluster.nowUs),
    };
    this.#past = { timeline, bookmarks, ...repeated };
    // The replay that continues a saved cluster is still the timeline that was saved.
    this.#keepTimeline(this.#lab.isBooting ? (this.#savedTimeline ?? timeline) : timeline + 1);
    closeLeftClients(cluster);
  }

  /** Runs the logged inputs again up to the goal, and drops the later ones. With `cause`, a bookmark keeps them. */
  async rewind(goal: Goal | { readonly eventCount: number }, cause?: Cause): Promise<BookmarkRow | undefined> {
    const { cluster, options } = this.#started();
    const earlier = 'eventCount' in goal ? undefined : this.#earlier(goal);
    // The later timelines cannot be dropped: their bookmarks are on disk.
    if (earlier !== undefined) return this.travel(earlier, cause ?? 'fork');
    const end = this.#endOf(goal);
    const problem = this.#whyNoRewind(end);
    if (problem !== undefined) throw new Error(problem);
    return this.travel(() => this.replay(options, [...cluster.inputs], end), cause);
  }

  /** Starts every process again, with etcd's keys of a revision. Disks and clock stay as they are. */
  async restore(goal: Goal, { fork = true } = {}): Promise<BookmarkRow | undefined> {
    const { cluster, options } = this.#started();
    const earlier = this.#earlier(goal);
    const state = this.#stateAt(
      earlier !== undefined
        ? cluster.revision
        : 'revision' in goal
          ? goal.revision
          : cluster.parts.store.revisionAt(goal.timeUs),
    );
    const build = async (): Promise<Arrival> => {
      const etcd = earlier && (await earlier()).cluster.save()?.etcd;
      return this.#restart(options, etcd === undefined ? state : { ...state, etcd }, cluster.dateMs);
    };
    return this.travel(build, fork ? 'restore' : undefined);
  }

  /** A rewind if the log reaches the goal, otherwise a restore. */
  async fork(goal: Goal): Promise<{ readonly isExact: boolean; readonly bookmark: BookmarkRow | undefined }> {
    this.#started();
    const isExact = this.isBeforeRestart(goal) || this.#whyNoRewind(this.#endOf(goal)) === undefined;
    return { isExact, bookmark: await (isExact ? this.rewind(goal, 'fork') : this.restore(goal)) };
  }

  /** The present timeline gets a bookmark, too. `note` says what did not open. */
  async goTo(
    id: number,
    cause: Cause = 'return',
  ): Promise<{ readonly left: BookmarkRow | undefined; readonly note: string | undefined }> {
    this.#started();
    const bookmark = this.bookmarks.get(id);
    const { options, recording, snapshot } = bookmark;
    let note: string | undefined;
    const build = async (): Promise<Arrival> => {
      if (options !== undefined && recording !== undefined)
        return this.replay(options, recording.inputs, recording.end);
      if (options !== undefined && snapshot !== undefined) {
        const started = await this.inSlices(
          startSnapshot({ ...options, eventsBefore: this.#lab.cluster.eventCount }, snapshot),
        );
        note = `Its stored state was opened without its history. ${missingText([...started.missing, ...missingAt(bookmark, snapshot.state)])}`;
        return started;
      }
      const around = this.#surroundings();
      if (around === undefined) throw new Error('the folder of this bookmark is no longer open');
      const arrival = await arriveAtSaved(around, bookmark);
      note = arrival.note;
      return arrival;
    };
    const left = await this.travel(build, cause);
    return { left, note };
  }

  /**
   * Replaces a cluster that is about to restart from `kept` with a replay of the history that led there. If it can't,
   * the state of the lab says why, and a bookmark still leads to that history.
   */
  async replayKept(kept: NotedState): Promise<void> {
    const { cluster, platform } = this.#lab;
    const around = this.#surroundings();
    const [id] = around?.past.restarts ?? [];
    let reason: RestartReason = 'not-replayable';
    const build = async (): Promise<Arrival> => {
      if (around === undefined || id === undefined) throw new Cancelled();
      const history = { kept, restart: this.bookmarks.get(id), dateMs: cluster.dateMs, nowMs: () => platform.nowMs() };
      const outcome = await replayKeptHistory(around, history);
      if (typeof outcome !== 'string') return outcome;
      reason = outcome;
      throw new Cancelled();
    };
    try {
      await this.travel(build, undefined);
      const restart = this.bookmarks.all.find((bookmark) => bookmark.id === id);
      // If the end of the saved state was lost, the bookmark still leads to the inputs that came after it.
      const hasLaterInputs = restart?.recording?.inputs.some(({ atUs }) => atUs > kept.state.timeUs);
      if (restart !== undefined && hasLaterInputs !== true) this.bookmarks.remove(restart.id);
    } catch {
      if (this.#lab.cluster === cluster) this.#past = { ...this.#past, restart: { atUs: kept.state.timeUs, reason } };
    }
  }

  /** Undefined if the bookmark is on disk, and cannot be read. */
  async snapshotOf(bookmark: Bookmark): Promise<Snapshot | undefined> {
    const { options, recording, snapshot } = bookmark;
    if (snapshot !== undefined) return snapshot;
    if (options && recording)
      return takeSnapshot((await this.replay(options, recording.inputs, recording.end)).cluster);
    const around = this.#surroundings();
    return around && keptSnapshot(around, bookmark).catch(() => undefined);
  }

  /** Whether the goal is in a timeline that ran before the cluster continued from its saved state. */
  isBeforeRestart(goal: Goal): boolean {
    return this.#earlier(goal) !== undefined;
  }

  /** A copy that replaces nothing. Undefined for a goal in the running timeline. */
  async clusterBeforeRestart(goal: Goal): Promise<Arrival | undefined> {
    return this.#earlier(goal)?.();
  }

  /** Marks the present, or an earlier instant. */
  addBookmark(name: string | undefined, timeUs: Micros | undefined): BookmarkRow {
    const { cluster } = this.#started();
    if (this.#lab.feature(Keeper).past?.isFull === true)
      throw new Error('bookmarks have used up the disk space for history: remove one first');
    const isNow = timeUs === undefined || timeUs >= cluster.nowUs;
    const mark = this.#mark(isNow ? undefined : this.#instant(timeUs));
    // A session file needs the snapshot, which would cost a replay later.
    const snapshot = mark.snapshot ?? (isNow ? takeSnapshot(cluster) : undefined);
    return this.bookmarks.add({ ...mark, snapshot, name: name ?? `Revision ${mark.revision}`, isFork: false });
  }

  /** Stops a replay that runs. */
  cancel(): void {
    this.#isCancelled = this.#isTravelling;
  }

  /**
   * Replaces the cluster with the one that `build` returns. With `cause`, the present gets a bookmark, which is the
   * result.
   */
  async travel(build: () => Promise<Arrival>, cause: Cause | undefined): Promise<BookmarkRow | undefined> {
    const { cluster, pace } = this.#lab;
    return this.alone(async () => {
      const { paused } = pace;
      pace.endFastRun();
      pace.set({ paused: true });
      const arrival = await build().finally(() => this.#lab.cluster === cluster && pace.set({ paused }));
      if (this.#lab.cluster !== cluster) throw new Error('another cluster was started in the meantime');
      if (cause !== 'new keys' && cause !== 'renewal')
        this.#lab.feature(LessonFeed).expectAfterDrillStart(arrival.cluster, arrival.options);
      const left = cause === undefined ? undefined : this.#markLeft(cause);
      this.#markRepeatedPast(arrival);
      this.#lab.replaceCluster(arrival.cluster, arrival.options);
      return left && this.bookmarks.rows.find(({ id }) => id === left.id);
    });
  }

  /** Runs `work` unless other work on the history runs. */
  async alone<T>(work: () => Promise<T>): Promise<T> {
    if (this.#isTravelling) throw new Error('a rewind or restore is in progress: wait for it to finish');
    this.#isTravelling = true;
    try {
      return await work();
    } finally {
      this.#isTravelling = false;
      this.#isCancelled = false;
    }
  }

  async replay(options: ClusterOptions, inputs: readonly LoggedInput[], end: ReplayEnd): Promise<Arrival> {
    const cluster = this.#lab.feature(Spares).clusterFor(options, inputs, end);
    await this.inSlices(replaySteps(cluster, inputs, end));
    return { cluster, options };
  }

  /** Starts a cluster from a stored state, at the date `dateMs`. That begins a new history. */
  async startFrom(settings: ClusterOptions, state: SavedState, dateMs: number): Promise<Arrival> {
    const options = optionsToResume(settings, state, dateMs);
    const cluster = createCluster(options);
    await this.inSlices(bootSteps(cluster));
    return { cluster, options };
  }

  /** Events count on, because a lesson knows its progress by them. */
  #restart(options: ClusterOptions, state: SavedState, dateMs: number): Promise<Arrival> {
    return this.startFrom({ ...options, eventsBefore: this.#lab.cluster.eventCount }, state, dateMs);
  }

  /** Answers other messages between the steps. Throws `Cancelled` after `cancel`. */
  async inSlices<Result>(steps: Generator<void, Result>): Promise<Result> {
    let endMs = this.#lab.platform.nowMs() + SLICE_MS;
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      if (this.#lab.platform.nowMs() < endMs) continue;
      await this.#lab.letOthersRun();
      if (this.#isCancelled) {
        this.#isCancelled = false;
        throw new Cancelled();
      }
      endMs = this.#lab.platform.nowMs() + SLICE_MS;
    }
  }

  get #savedTimeline(): number | undefined {
    const [saved] = this.#lab.feature(Keeper).memos.get(TIMELINE_MEMO) ?? [];
    return typeof saved === 'number' ? saved : undefined;
  }

  /** The number is saved with the cluster, because a saved view names its timeline by it. */
  #keepTimeline(timeline: number): void {
    if (timeline !== this.#past.timeline) this.#past = { ...this.#past, timeline };
    this.#lab.feature(Keeper).memos.set(TIMELINE_MEMO, [timeline]);
  }

  #surroundings(): Surroundings | undefined {
    const { options, cluster } = this.#lab;
    const { past } = this.#lab.feature(Keeper);
    return past && { time: this, past, options, eventCount: cluster.eventCount };
  }

  /** Builds the cluster at a goal that is before a restart. Undefined for other goals. */
  #earlier(goal: Goal): (() => Promise<Arrival>) | undefined {
    const around = this.#surroundings();
    const restart = around && restartAfter(around, goal);
    const { resume } = this.#lab.options;
    const repeated = this.bookmarks.all.find(
      ({ isRestart, snapshot }) => isRestart && resume !== undefined && snapshot?.state === resume,
    );
    if (repeated !== undefined && isBefore(goal, repeated) && (restart ?? repeated) === repeated)
      return () => this.#replayBefore(repeated, goal);
    return around && restart && (() => arriveBefore(around, restart, goal));
  }

  #replayBefore({ options, recording, timeUs }: Bookmark, goal: Goal): Promise<Arrival> {
    invariant(options !== undefined && recording !== undefined, () => 'a repeated past has no recording');
    return this.replay(options, recording.inputs, endAt(goal, options, timeUs));
  }

  #started(): Lab {
    if (this.#lab.isBooting) throw new Error('the cluster is still starting: there is nothing to go back to yet');
    return this.#lab;
  }

  #instant(timeUs: Micros): Micros {
    return Math.max(this.#lab.options.resume?.timeUs ?? 0, Math.min(Math.round(timeUs), this.#lab.cluster.nowUs));
  }

  #endOf(goal: Goal | { readonly eventCount: number }): ReplayEnd {
    const { cluster, options } = this.#lab;
    if ('timeUs' in goal) return { timeUs: this.#instant(goal.timeUs) };
    if ('eventCount' in goal) return { eventCount: Math.min(goal.eventCount, cluster.eventCount) };
    const { revision } = goal;
    const first = options.resume?.etcd.revision ?? 1;
    const segment = cluster.parts.store.archive?.holding(revision);
    // The archive also has the revisions that a saved cluster has brought along.
    const isOwn =
      segment !== undefined &&
      revision >= segment.first.revision &&
      segment.timeOf(revision) >= (options.resume?.timeUs ?? 0);
    if (revision > cluster.revision || (revision < first && !isOwn))
      throw new Error(
        `this timeline has the revisions ${Math.min(first, cluster.revision)} to ${cluster.revision}, not ${revision}`,
      );
    const fromUs = segment === undefined || revision < segment.first.revision ? 0 : segment.nearest(revision).timeUs;
    return { revision, fromUs, toUs: segment?.timeOf(revision) ?? cluster.nowUs };
  }

  #whyNoRewind(end: ReplayEnd): string | undefined {
    const { inputs, inputsEndUs, nowUs } = this.#lab.cluster;
    if (inputsEndUs === undefined) return undefined;
    const isLogged = 'eventCount' in end && end.eventCount <= (inputs.at(-1)?.eventCount ?? 0);
    if (isLogged || ('timeUs' in end ? end.timeUs : 'toUs' in end ? end.toUs : nowUs) < inputsEndUs) return undefined;
    if (inputs.length === 0) return 'time cannot go back: this cluster does not log its inputs';
    const reason = `the cluster logged only its first ${inputs.length} inputs, and a rewind runs them again`;
    return `time can go back to ${clockOf(inputsEndUs)} or earlier: ${reason}. A restore reaches later revisions`;
  }

  #stateAt(revision: number): SavedState {
    const { cluster } = this.#lab;
    if (revision > cluster.revision)
      throw new Error(`revision ${revision} is in the future: the newest is ${cluster.revision}`);
    const state = stateAtRevision(cluster, revision);
    if (state !== undefined) return state;
    const nearest = cluster.parts.store.archive?.holding(revision)?.nearest(revision).revision ?? cluster.revision;
    throw new Error(`revision ${revision} is no longer kept: the nearest kept one is ${nearest}`);
  }

  #mark(pastUs: Micros | undefined): Omit<Bookmark, 'id' | 'isExact' | 'name' | 'isFork'> {
    const { cluster, options } = this.#lab;
    const timeUs = pastUs ?? cluster.nowUs;
    const revision = cluster.parts.store.revisionAt(pastUs);
    const facts = { options, timeUs, revision, dateMs: cluster.dateMs, isHere: true };
    if (timeUs >= (cluster.inputsEndUs ?? Number.POSITIVE_INFINITY)) {
      const present = pastUs === undefined ? takeSnapshot(cluster) : undefined;
      return {
        ...facts,
        snapshot: present ?? {
          state: this.#stateAt(revision),
          dateMs: cluster.dateMs,
          faults: savedFaults(cluster, timeUs),
        },
      };
    }
    const end = pastUs === undefined ? { eventCount: cluster.eventCount, atUs: timeUs } : { timeUs };
    return { ...facts, recording: { inputs: cluster.inputs.filter(({ atUs }) => atUs <= timeUs), end } };
  }

  /** The repetition becomes the time before a restart, so rewinds and forks reach it. */
  #markRepeatedPast({ past, snapshot }: Arrival): void {
    if (past === undefined || snapshot === undefined) return;
    const { cluster, options } = past;
    this.#lab.feature(Keeper).past?.keepRepetition(cluster, options);
    const recording = { inputs: cluster.inputs, end: { eventCount: cluster.eventCount, atUs: cluster.nowUs } };
    const place = { timeUs: snapshot.state.timeUs, revision: cluster.revision, dateMs: snapshot.dateMs, isHere: false };
    this.bookmarks.add({ ...place, name: REPEATED_PAST, options, recording, snapshot, isFork: true, isRestart: true });
  }

  /** A bookmark at the same point serves again, so that switching between two timelines adds none. */
  #markLeft(cause: Cause): BookmarkRow {
    const mark = this.#mark(undefined);
    const isSame = ({ isHere, timeUs, revision, recording }: Bookmark): boolean =>
      isHere &&
      timeUs === mark.timeUs &&
      revision === mark.revision &&
      recording?.inputs.length === mark.recording?.inputs.length;
    const numbers = this.bookmarks.all.map((each) =>
      Number(
        /^Before (?:fork|undo|redo|restore|return|opening|new keys|renewal|new cluster) (\d+)$/.exec(each.name)?.[1] ??
          0,
      ),
    );
    const name = `Before ${cause} ${Math.max(0, ...numbers) + 1}`;
    return this.bookmarks.all.find(isSame) ?? this.bookmarks.add({ ...mark, name, isFork: true });
  }
}

function* bootSteps(cluster: Cluster): Generator<void, void> {
  const isBooted = createBootCheck(cluster);
  const limitUs = cluster.nowUs + RESTART_LIMIT_US;
  while (!isBooted() && cluster.nowUs < limitUs && cluster.step()) if (cluster.eventCount % 256 === 0) yield;
}

/**
 * The clients of the streams and sessions that a replay has left open are gone. Negative numbers are those of a
 * lesson's scripts.
 */
export function closeLeftClients(cluster: Cluster): void {
  const streams = new Set<number>();
  const sessions = new Set<number>();
  const calls = new Set<number>();
  for (const { input } of cluster.inputs) {
    if (input.type === 'open') streams.add(input.stream);
    else if (input.type === 'close') streams.delete(input.stream);
    else if (input.type === 'disconnect') sessions.delete(input.session);
    else if ('session' in input && input.type !== 'send') sessions.add(input.session);
    else if (input.type === 'etcd' && 'start' in input) calls.add(input.call);
    else if (input.type === 'etcd' && 'step' in input && input.step === 'close') calls.delete(input.call);
  }
  for (const stream of streams) if (stream > 0) cluster.apply({ type: 'close', stream });
  for (const session of sessions) if (session > 0) cluster.apply({ type: 'disconnect', session });
  for (const call of calls) if (call > 0) cluster.apply({ type: 'etcd', call, step: 'close' });
  cluster.computerCalls.endReplayed();
}
