// Keeps the bookmarks and timelines of the editor's cluster on disk or in a browser's storage, within a budget.
import type { Bookmark, Bookmarks } from '../bookmarks.ts';
import { type NotedState, withOptions } from '../saved-notes.ts';
import type { SavedPast, SavedPoint, SavedRecording } from '../saved-past.ts';
import { earlierSnapshot, takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import type { Cluster, ClusterOptions, SavedState } from '../../index.ts';
import {
  type BookmarkEntry,
  type BookmarkFacts,
  FORMAT,
  type PastIndex,
  type PastStore,
  type TimelineEntry,
} from './past-store.ts';
import { hasLargeVolumes, PastVolumes } from './past-volumes.ts';
import { TimelineLog } from './timeline-log.ts';

export interface PastFolderOptions {
  readonly index: PastIndex | undefined;
  /** The cluster that the next start continues. */
  readonly continued: NotedState | undefined;
  readonly report: (message: string) => void;
}

/** Also with the smallest memory for the past, a few bookmarks are kept. */
const MIN_BUDGET_BYTES = 4 * 1024 * 1024;

export class PastFolder implements SavedPast {
  readonly #store: PastStore;
  readonly #options: PastFolderOptions;
  readonly #entries = new Map<number, BookmarkEntry>();
  readonly #timelines: Map<string, TimelineEntry>;
  /** Their logs are outside the budget, which one large volume would use up. */
  readonly #volumes: PastVolumes;
  /** The files of the states from which timelines began. */
  readonly #startFiles = new WeakMap<SavedState, string>();
  /** The timelines of repeated histories, by their options. */
  readonly #repetitions = new WeakMap<ClusterOptions, string>();
  /** What is not on disk yet, by the name of its file. */
  readonly #unwritten = new Map<string, SavedState | string[]>();
  /** The timelines that have no line on disk yet. An earlier cluster may have left a file with the same name. */
  readonly #newLogs = new Set<string>();
  /** The sizes of the files. Undefined before the first save. */
  #bytes: Map<string, number> | undefined;
  #files: number;
  /** The bookmarks of earlier starts, until the first cluster gets them. */
  #earlier: readonly BookmarkFacts[];
  #bookmarks: Bookmarks | undefined;
  #present: TimelineLog | undefined;
  #indexText = '';
  #saving: Promise<void> = Promise.resolve();
  #hasFailed = false;
  #isClosed = false;

  constructor(store: PastStore, options: PastFolderOptions) {
    const { index, continued } = options;
    this.#store = store;
    this.#options = options;
    this.#files = index?.files ?? 0;
    this.#timelines = new Map(Object.entries(index?.timelines ?? {}));
    this.#volumes = new PastVolumes(store, index?.volumes, () => this.#newName('volumes'));
    this.#earlier = (index?.bookmarks ?? []).map(({ state, timelines, point, ...facts }) => {
      this.#entries.set(facts.id, { state, timelines, ...(point && { point }) });
      return facts;
    });
    if (continued !== undefined) this.#markRestart(continued, index?.present);
  }

  get isFull(): boolean {
    return this.#ownBytes > this.#budgetBytes;
  }

  get importBytes(): number {
    return this.#budgetBytes / 2 - this.#ownBytes;
  }

  get #ownBytes(): number {
    const own = (this.#bookmarks?.all ?? []).flatMap(({ id, isFork }) =>
      isFork ? [] : (this.#entries.get(id)?.state ?? []),
    );
    return this.#sizeOf(own);
  }

  get restarts(): readonly number[] {
    const found: number[] = [];
    const all = (this.#bookmarks?.all ?? []).filter(({ isRestart }) => isRestart === true);
    for (let start = this.#present?.entry.start; start !== undefined;) {
      const restart = all.find(({ id }) => this.#entries.get(id)?.state === start);
      if (restart === undefined || found.includes(restart.id)) break;
      found.push(restart.id);
      start = this.#timelines.get(this.#entries.get(restart.id)?.timelines.at(-1) ?? '')?.start;
    }
    return found;
  }

  follow(cluster: Cluster, options: ClusterOptions, bookmarks: Bookmarks): void {
    if (this.#isClosed) return;
    this.#takeInputs();
    const { resume } = options;
    const log = this.#addTimeline(cluster, options);
    this.#present = log;
    if (this.#bookmarks === undefined) {
      this.#bookmarks = bookmarks;
      // Another lesson has replaced the saved cluster.
      if (this.#options.continued !== undefined && this.#options.continued.state !== resume) this.#earlier = [];
      bookmarks.adopt(
        this.#earlier.map((facts) => ({ ...facts, isExact: this.#isExact(facts.id) })),
        resume?.timeUs ?? 0,
      );
      bookmarks.onAdd = (bookmark) => this.#add(bookmark);
    }
    for (const { id, isHere } of bookmarks.all) {
      const entry = this.#entries.get(id);
      if (isHere && entry !== undefined) entry.timelines = [...entry.timelines, log.name];
    }
  }

  keepRepetition(cluster: Cluster, options: ClusterOptions): void {
    if (this.#isClosed) return;
    const log = this.#addTimeline(cluster, options);
    this.#takeInputs(log);
    this.#repetitions.set(options, log.name);
  }

  get saved(): Promise<void> {
    return this.#saving;
  }

  save(): void {
    if (this.#isClosed || this.#present === undefined) return;
    this.#takeInputs();
    this.#saving = this.#saving.then(() => this.#write().catch((error: unknown) => this.#fail(error)));
  }

  close(): Promise<void> {
    this.save();
    return this.abandon();
  }

  abandon(): Promise<void> {
    this.#isClosed = true;
    return this.#saving;
  }

  async recordingBytes(bookmark: number): Promise<number> {
    const name = this.#entries.get(bookmark)?.timelines.at(-1) ?? '';
    const sizes = new Map(await this.#store.sizes());
    return (sizes.get(name) ?? 0) + (sizes.get(this.#timelines.get(name)?.start ?? '') ?? 0);
  }

  readRecording(bookmark: number): SavedRecording {
    const name = this.#entries.get(bookmark)?.timelines.at(-1) ?? '';
    const timeline = this.#timelines.get(name);
    if (timeline === undefined) throw new Error('its inputs are not kept');
    const { release, start, isComplete } = timeline;
    const { options, inputs, last, lastHashed } = this.#store.readTimeline(name);
    const resume = start === undefined ? undefined : this.#readState(start).state;
    if (resume !== undefined && start !== undefined) this.#startFiles.set(resume, start);
    const points = new Map<number, SavedPoint>();
    for (const { id } of this.#bookmarks?.all ?? []) {
      const entry = this.#entries.get(id);
      if (entry?.timelines.includes(name) !== true) continue;
      if (isComplete)
        entry.point ??= {
          inputs: inputs.length,
          end: { eventCount: last.eventCount, atUs: last.atUs },
          hash: last.hash,
        };
      if (entry.point !== undefined && entry.point.inputs <= inputs.length) points.set(id, entry.point);
    }
    return { release, options: { ...options, ...(resume && { resume }) }, inputs, last, lastHashed, points };
  }

  readState(bookmark: number): NotedState {
    return this.#readState(this.#entries.get(bookmark)?.state ?? '');
  }

  #readState(name: string): NotedState {
    const noted = this.#store.readState(name);
    return { ...noted, state: this.#volumes.complete(name, noted.state) };
  }

  get #budgetBytes(): number {
    // The archive has half of the setting.
    return Math.min(this.#store.maxBytes, Math.max(MIN_BUDGET_BYTES, 2 * (this.#present?.options.archiveBytes ?? 0)));
  }

  #markRestart({ state, options, calendarMs, activeFaults }: NotedState, timeline: string | undefined): void {
    const name = this.#newName('state');
    // A link would keep another copy of large volumes for each restart.
    if (hasLargeVolumes(state) || this.#store.link?.(name) !== true)
      this.#unwritten.set(name, withOptions({ state, faults: activeFaults }, options));
    this.#startFiles.set(state, name);
    const id = Math.max(0, ...this.#entries.keys()) + 1;
    const number =
      Math.max(0, ...this.#earlier.map((each) => Number(/^Before restart (\d+)$/.exec(each.name)?.[1] ?? 0))) + 1;
    const { timeUs, etcd } = state;
    const facts = {
      id,
      name: `Before restart ${number}`,
      timeUs,
      revision: etcd.revision,
      dateMs: calendarMs + timeUs / 1000,
    };
    this.#entries.set(id, { state: name, timelines: timeline === undefined ? [] : [timeline] });
    this.#earlier = [...this.#earlier, { ...facts, isFork: true, isRestart: true }];
  }

  #addTimeline(cluster: Cluster, options: ClusterOptions): TimelineLog {
    const { resume } = options;
    if (resume !== undefined && !this.#startFiles.has(resume)) this.#startFiles.set(resume, this.#addState(resume));
    const log = new TimelineLog(this.#newName('timeline'), resume && this.#startFiles.get(resume), cluster, options);
    this.#timelines.set(log.name, log.entry);
    this.#newLogs.add(log.name);
    return log;
  }

  #add(bookmark: Bookmark): void {
    if (this.#present === undefined || this.#isClosed) return;
    const { id, revision, timeUs, recording, snapshot, options: own } = bookmark;
    const repetition = own && own !== this.#present.options && this.#repetitions.get(own);
    if (repetition) return this.#addRepeated(bookmark, own, repetition);
    const { cluster, options, name } = this.#present;
    const nearest = (): number => cluster.parts.store.revisionAt(timeUs);
    const isNow = recording?.inputs.length === cluster.inputs.length && 'eventCount' in recording.end;
    const hash = isNow && recording.end.eventCount === cluster.eventCount ? { hash: cluster.traceHash } : {};
    const earlier = (at: number): typeof snapshot => earlierSnapshot(cluster, at, timeUs);
    const stored = snapshot ?? ('hash' in hash ? takeSnapshot(cluster) : (earlier(revision) ?? earlier(nearest())));
    if (stored === undefined) return;
    this.#entries.set(id, {
      state: this.#addState(withOptions(stored, options)),
      timelines: recording === undefined ? [] : [name],
      ...(recording && { point: { inputs: recording.inputs.length, end: recording.end, ...hash } }),
    });
  }

  #addRepeated({ id, recording, snapshot, isRestart }: Bookmark, options: ClusterOptions, timeline: string): void {
    if (recording === undefined || snapshot === undefined) return;
    const state = this.#addState(withOptions(snapshot, options));
    // The next timeline begins with this state.
    if (isRestart === true) this.#startFiles.set(snapshot.state, state);
    this.#entries.set(id, {
      state,
      timelines: [timeline],
      point: { inputs: recording.inputs.length, end: recording.end },
    });
  }

  #isExact(id: number): boolean {
    const entry = this.#entries.get(id);
    const timeline = this.#timelines.get(entry?.timelines.at(-1) ?? '');
    return timeline !== undefined && (timeline.isComplete || entry?.point !== undefined);
  }

  #addState(state: SavedState): string {
    const name = this.#newName('state');
    this.#unwritten.set(name, state);
    return name;
  }

  #takeInputs(log = this.#present): void {
    const lines = log?.takeLines() ?? [];
    if (log === undefined || lines.length === 0) return;
    this.#unwritten.set(log.name, [...((this.#unwritten.get(log.name) as string[] | undefined) ?? []), ...lines]);
  }

  async #write(): Promise<void> {
    const bytes = (this.#bytes ??= await this.#readSizes());
    do {
      for (const [name, content] of this.#unwritten) {
        this.#unwritten.delete(name);
        await this.#writeFile(name, content, bytes);
      }
      this.#keepBudget();
      // The list names only files that are on disk, and a bookmark may have come meanwhile.
    } while (this.#unwritten.size > 0);
    const needed = this.#neededFiles();
    const { index: volumes, logs } = this.#volumes.keepOnly(needed);
    const text = JSON.stringify({ ...this.#index(needed), volumes } satisfies PastIndex);
    if (text === this.#indexText) return;
    await this.#store.writeIndex(text);
    this.#indexText = text;
    this.#hasFailed = false;
    for (const name of [...bytes.keys()].filter((each) => !needed.has(each) && !logs.includes(each))) {
      bytes.delete(name);
      await this.#store.remove(name);
    }
  }

  /** A file that is new replaces one that an unfinished start has left. */
  async #writeFile(name: string, content: SavedState | string[], bytes: Map<string, number>): Promise<void> {
    if (Array.isArray(content)) {
      const timeline = this.#timelines.get(name);
      if (this.#newLogs.delete(name)) bytes.delete(name);
      const added = await this.#store
        .writeLines(name, content, bytes.has(name) ? 'append' : 'replace')
        .catch((error: unknown) => {
          // Later lines would follow a gap.
          if (timeline !== undefined) timeline.isComplete = false;
          this.#unwritten.delete(name);
          throw error;
        });
      bytes.set(name, (bytes.get(name) ?? 0) + added);
      return;
    }
    try {
      bytes.set(name, await this.#store.writeState(name, await this.#volumes.write(name, content, bytes)));
    } catch (error) {
      this.#unwritten.set(name, content);
      throw error;
    }
  }

  /** Files with numbers that the list does not know are left from a start that ended early. */
  async #readSizes(): Promise<Map<string, number>> {
    return new Map((await this.#store.sizes()).filter(([name]) => !this.#unwritten.has(name)));
  }

  /**
   * Drops the oldest automatic bookmarks, then the inputs of the user's own, and then ends the log of the running
   * cluster.
   */
  #keepBudget(): void {
    const isOver = (): boolean => this.#sizeOf(this.#neededFiles()) > this.#budgetBytes;
    const [bookmarks, present] = [this.#bookmarks, this.#present];
    if (bookmarks === undefined || present === undefined) return;
    // A bookmark that the memory holds stays usable until the restart.
    for (const { id, isFork, options } of bookmarks.all) {
      if (!isFork || !(isOver() || this.#volumes.isInOldLog(this.#entries.get(id)?.state ?? ''))) continue;
      this.#entries.delete(id);
      if (options === undefined) bookmarks.remove(id);
    }
    if (!isOver()) return;
    for (const entry of this.#entries.values())
      if (entry.timelines.at(-1) !== present.name && isOver()) entry.timelines = [];
    if (isOver()) present.entry.isComplete = false;
  }

  #neededFiles(): ReadonlySet<string> {
    const entries = (this.#bookmarks?.all ?? []).flatMap(({ id }) => this.#entries.get(id) ?? []);
    const timelines = [this.#present?.name ?? '', ...entries.flatMap((entry) => entry.timelines.slice(-1))];
    const starts = timelines.flatMap((name) => this.#timelines.get(name)?.start ?? []);
    return new Set([...timelines, ...starts, ...entries.map(({ state }) => state)]);
  }

  /** Also forgets the bookmarks and timelines that are gone. */
  #index(needed: ReadonlySet<string>): PastIndex {
    const all = this.#bookmarks?.all ?? [];
    for (const id of this.#entries.keys()) if (!all.some((bookmark) => bookmark.id === id)) this.#entries.delete(id);
    for (const name of this.#timelines.keys()) if (!needed.has(name)) this.#timelines.delete(name);
    const bookmarks = all.flatMap(({ id, name, timeUs, revision, dateMs, isFork, isRestart }) => {
      const entry = this.#entries.get(id);
      if (entry === undefined) return [];
      entry.timelines = entry.timelines.filter((timeline) => needed.has(timeline));
      return [{ id, name, timeUs, revision, dateMs, isFork, ...(isRestart && { isRestart }), ...entry }];
    });
    const present = this.#present && { present: this.#present.name };
    return {
      format: FORMAT,
      files: this.#files,
      ...present,
      timelines: Object.fromEntries(this.#timelines),
      bookmarks,
    };
  }

  #fail(error: unknown): void {
    const reason = error instanceof Error ? error.message : String(error);
    if (!this.#hasFailed)
      this.#options.report(`new bookmarks and the past cannot be saved in ${this.#store.place}: ${reason}`);
    this.#hasFailed = true;
  }

  #sizeOf(names: Iterable<string>): number {
    return [...names].reduce((sum, name) => sum + (this.#bytes?.get(name) ?? 0), 0);
  }

  #newName(kind: 'state' | 'timeline' | 'volumes'): string {
    return `${kind}-${++this.#files}.jsonl`;
  }
}
