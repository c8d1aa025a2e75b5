// Keeps the cluster of an editor window in a folder: decides when it is saved, and continues a saved one. It uses no
// files itself.
import { applyLasting, type Cluster, type ClusterOptions, type SavedState } from '../index.ts';
import { applyEarly, delaysResume } from '../cluster/faults/lasting-faults.ts';
import { saveLogs } from '../cluster/saved/saved-logs.ts';
import { Bookmarks } from './bookmarks.ts';
import { RESTART_MEMO } from './kept-history.ts';
import type { SavedPast } from './saved-past.ts';
import { keptLooks, type NotedState, optionsToContinue, type UserNotes, withNotes } from './saved-notes.ts';
import type { LabMessage, LabState, Speed } from './lab-messages.ts';
import type { LabOptions } from './methods/start-options.ts';
import type { Saver, StateSource } from './saver.ts';
import type { LabFeature, Start } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { LocalPorts } from './local-ports.ts';
import type { KeepRequest, KeepResult, SavedFile } from './saved-folder-types.ts';
import { TerminalFeed } from './terminal-feed.ts';

/**
 * Logs change all the time, so they are read only at the end and after the user has done something, and then at most
 * this often.
 */
const LOGS_EVERY_MS = 10_000;

export class Keeper implements LabFeature, Saver {
  /** The lists that the editor keeps with the cluster, by their names. */
  readonly memos = new Map<string, readonly unknown[]>();
  readonly #lab: Lab;
  #file: SavedFile | undefined;
  #kept: NotedState | undefined;
  #past: SavedPast | undefined;
  /** The faults of the kept cluster, until the cluster that continues it exists. */
  #savedFaults: NotedState['faults'] = [];
  #savedLooks: ReturnType<typeof keptLooks> = [];
  /** Those that this cluster gets after its start. */
  #faults: NotedState['faults'] = [];
  #lastState: LabState | undefined;
  /** The notes of the kept cluster, until the start that continues it is complete. */
  #continued: UserNotes | undefined;
  #pace: UserNotes['pace'];
  #speedSetting: Speed | undefined;
  /** The logs that each save repeats. `isStale`: the user has done something since they were read. */
  #logs: { readonly files: SavedState['files']; readonly readAtMs: number; isStale: boolean } | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  get saver(): Saver | undefined {
    return this.#lab.extras.openSaved && this;
  }

  get isKeeping(): boolean {
    return this.#file !== undefined;
  }

  get problem(): string | undefined {
    return this.#file?.problem;
  }

  /** The saved cluster, until a cluster starts. */
  get kept(): NotedState | undefined {
    return this.#kept;
  }

  get past(): SavedPast | undefined {
    return this.#past;
  }

  /** Keeps the clusters that start from now on. */
  async open(request: KeepRequest): Promise<KeepResult> {
    const { extras, post } = this.#lab;
    const open = extras.openSaved;
    if (open === undefined) return { outcome: 'off', problem: 'this host keeps no cluster' };
    await this.close();
    const { result, file, kept, past } = await open(request, (text) =>
      post({ event: 'saving', works: this.problem === undefined, text }),
    );
    this.#file = file;
    this.#kept = kept;
    this.#past = past;
    return result;
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#logs = undefined;
    await (this.#continued === undefined ? this.#past?.close() : this.#past?.abandon());
    await file?.close();
    if (this.#file === file) this.#file = undefined;
    this.#kept = undefined;
  }

  /** The options that continue `kept`. The next cluster gets its faults. */
  continue(kept: NotedState, wanted: LabOptions): LabOptions {
    // Hand-ins replay the reloads of a lesson, in which a restore stays but cannot be undone any more.
    const restores =
      kept.lesson === undefined ? (kept.activeFaults ?? []).filter(({ fault }) => fault === 'restore-backup') : [];
    this.#savedFaults = [...restores.map((order) => ({ type: 'fault', order }) as const), ...kept.faults];
    this.#savedLooks = keptLooks(kept);
    this.#continued = kept;
    this.#pace = kept.pace;
    this.#speedSetting = wanted.speed ?? 1;
    return optionsToContinue(kept, wanted);
  }

  beforeStart({ resume }: Start): void {
    if (resume === undefined) this.#continued = undefined;
    this.memos.clear();
    for (const [name, entries] of this.#continued?.memos ?? []) this.memos.set(name, entries);
  }

  onCluster(cluster: Cluster, options: ClusterOptions): void {
    const lab = this.#lab;
    const past = this.#past;
    past?.follow(cluster, options, lab.feature(Bookmarks));
    this.#faults = applyEarly(cluster, this.#savedFaults);
    this.#savedFaults = [];
    cluster.diagrams.looks.keep(this.#savedLooks);
    this.#savedLooks = [];
    if (this.#continued !== undefined) this.#restore(this.#continued);
    this.#kept = undefined;
    this.#logs = undefined;
    // While a cluster starts, its lesson is not set yet. So the file stays as it is until then.
    const source: StateSource = {
      get revision() {
        return lab.isBooting ? 0 : cluster.revision;
      },
      save: (since) => {
        const state = lab.isBooting ? undefined : cluster.save(since, 'all');
        if (state === undefined) return undefined;
        past?.save();
        const files = { ...state.files, ...this.#logsOf(cluster) };
        return withNotes({ ...state, files }, cluster, options, lab.feature(LessonFeed).running, this.#userNotes());
      },
    };
    this.#file?.follow(source, options);
  }

  /** A replay has its faults already, and doesn't boot. */
  afterReplace(): void {
    this.#continued = undefined;
  }

  delaysBoot(cluster: Cluster): boolean {
    return this.#continued !== undefined && delaysResume(cluster, this.#faults);
  }

  /** Faults of containers need them running. */
  afterBoot(cluster: Cluster): void {
    if (this.#continued !== undefined) {
      cluster.parts.packets.requests.discountReload();
      this.memos.set(RESTART_MEMO, [this.#lab.options.resume?.timeUs, cluster.eventCount]);
    }
    applyLasting(cluster, this.#faults);
    this.#faults = [];
    this.#continued = undefined;
  }

  afterSave(act: (problem: string | undefined) => void): void {
    if (this.#file === undefined) return act(undefined);
    let hasWaited = false;
    this.#file.afterSave((problem) => {
      act(problem);
      if (hasWaited) this.#lab.feature(TerminalFeed).update();
    });
    hasWaited = true;
  }

  touch(): void {
    this.#file?.touch();
  }

  /** Saves everything, also the clock, the volumes and the bookmarks. Resolves with the problem if that fails. */
  async save(): Promise<string | undefined> {
    if (this.#logs !== undefined) this.#logs.isStale = true;
    this.touch();
    const problem = await new Promise<string | undefined>((resolve) => this.afterSave(resolve));
    await this.#past?.saved;
    return problem;
  }

  /** Some messages follow changes that no answer waits for, such as a command that wrote to a volume. */
  onMessage(message: LabMessage): void {
    if (this.#file === undefined || !('event' in message)) return;
    const isDue =
      message.event === 'lesson' ||
      message.event === 'services' ||
      (message.event === 'terminal' && message.change.type === 'line') ||
      (message.event === 'session' && message.change.type === 'closed') ||
      (message.event === 'state' && this.#hasSettled(message.state));
    if (isDue) void this.save();
  }

  #logsOf({ parts }: Cluster): SavedState['files'] {
    const nowMs = this.#lab.platform.nowMs();
    if (this.#logs === undefined || (this.#logs.isStale && nowMs - this.#logs.readAtMs >= LOGS_EVERY_MS))
      this.#logs = { files: saveLogs(parts), readAtMs: nowMs, isStale: false };
    return this.#logs.files;
  }

  #userNotes(): UserNotes {
    const lab = this.#lab;
    return {
      ...(this.#pace && { pace: this.#pace }),
      computers: lab.feature(TerminalFeed).save(),
      ports: lab.feature(LocalPorts).save(),
      openedServices: [...lab.feature(LocalPorts).openedServices],
      credentials: lab.gateway.credentials.save(),
      memos: [...this.memos],
      work: lab.feature(LessonFeed).recorder?.save(),
    };
  }

  #restore({ computers = [], ports = [], openedServices = [], credentials }: UserNotes): void {
    if (credentials !== undefined) this.#lab.gateway.credentials.restore(credentials);
    this.#lab.feature(TerminalFeed).restore(computers);
    this.#lab.feature(LocalPorts).restore(ports, openedServices);
  }

  /** Whether the cluster has just started, changed its pace or become idle. */
  #hasSettled(state: LabState): boolean {
    const last = this.#lastState;
    this.#lastState = state;
    const { phase, speed, paused, idle } = state;
    if (phase !== 'running' || this.#lab.isPreparing) return false;
    this.#pace = { speed, paused, setting: (this.#speedSetting ??= speed) };
    return last?.phase !== 'running' || paused !== last.paused || speed !== last.speed || (idle && !last.idle);
  }
}
