// Keeps the cluster of an editor window in a folder: decides when it is saved, and continues a saved one. It uses no files itself.
import { applyLasting, type Cluster, type ClusterOptions } from '../index.ts';
import { Bookmarks } from './bookmarks.ts';
import type { SavedPast } from './saved-past.ts';
import { keptLooks, type NotedState, optionsToContinue, withNotes } from './saved-notes.ts';
import type { LabMessage, LabState } from './lab-messages.ts';
import type { LabOptions } from './methods/start-options.ts';
import type { Saver, StateSource } from './saver.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import type { KeepRequest, KeepResult, SavedFile } from './saved-folder-types.ts';
import { TerminalFeed } from './terminal-feed.ts';

export class Keeper implements LabFeature, Saver {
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
    const { result, file, kept, past } = await open(request, (text) => post({ event: 'saving', works: this.problem === undefined, text }));
    this.#file = file;
    this.#kept = kept;
    this.#past = past;
    return result;
  }

  async close(): Promise<void> {
    const file = this.#file;
    await this.#past?.close();
    await file?.close();
    if (this.#file === file) this.#file = undefined;
    this.#kept = undefined;
  }

  /** The options that continue `kept`. The next cluster gets its faults. */
  continue(kept: NotedState, wanted: LabOptions): LabOptions {
    this.#savedFaults = kept.faults;
    this.#savedLooks = keptLooks(kept);
    return optionsToContinue(kept, wanted);
  }

  onCluster(cluster: Cluster, options: ClusterOptions): void {
    const lab = this.#lab;
    const past = this.#past;
    past?.follow(cluster, options, lab.feature(Bookmarks));
    const early = this.#savedFaults.filter(({ isLate }) => isLate !== true);
    const left = applyLasting(cluster, early);
    this.#faults = this.#savedFaults.filter((fault) => fault.isLate === true || left.includes(fault));
    this.#savedFaults = [];
    cluster.diagrams.looks.keep(this.#savedLooks);
    this.#savedLooks = [];
    this.#kept = undefined;
    // While a cluster starts, its lesson is not set yet. So the file stays as it is until then.
    const source: StateSource = {
      get revision() {
        return lab.isBooting ? 0 : cluster.revision;
      },
      save(since) {
        const state = lab.isBooting ? undefined : cluster.save(since, 'all');
        if (state !== undefined) past?.save();
        return state && withNotes(state, cluster, options, lab.feature(LessonFeed).running);
      },
    };
    this.#file?.follow(source, options);
  }

  /** The containers must run before `afterBoot` if an outage of the API begins then. */
  delaysBoot(cluster: Cluster): boolean {
    return this.#faults.some(({ isLate }) => isLate === true) && !cluster.idle;
  }

  /** Faults of containers need them running. */
  afterBoot(cluster: Cluster): void {
    applyLasting(cluster, this.#faults);
    this.#faults = [];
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
      (message.event === 'terminal' && message.change.type === 'line') ||
      (message.event === 'session' && message.change.type === 'closed') ||
      (message.event === 'state' && this.#hasSettled(message.state));
    if (isDue) void this.save();
  }

  /** Whether the cluster has just started, paused or become idle. */
  #hasSettled(state: LabState): boolean {
    const last = this.#lastState;
    this.#lastState = state;
    return state.phase === 'running' && (last?.phase !== 'running' || (state.paused && !last.paused) || (state.idle && !last.idle));
  }
}
