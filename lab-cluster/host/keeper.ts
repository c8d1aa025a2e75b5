// Keeps the cluster of an editor window in a folder: decides when it is saved, and continues a saved one. It uses no files itself.
import { applyLasting, type Cluster, type ClusterOptions, type Progress } from '../index.ts';
import type { Bookmarks } from './bookmarks.ts';
import type { KeptPast } from './saved-past.ts';
import { type KeptCluster, optionsToContinue, withNotes } from './saved-notes.ts';
import type { LabMessage, LabState } from './lab-messages.ts';
import type { LabOptions } from './methods/start-options.ts';
import type { Saver, StateSource } from './saver.ts';

export interface KeepRequest {
  readonly dir: string;
  /** The name under which the caller locks the folder. After a crash of the worker, the same name can lock it again. */
  readonly holder: string;
  /** Sets a saved cluster aside, so that a new one starts. */
  readonly afresh?: boolean;
}

export type KeepResult =
  | {
      readonly outcome: 'kept';
      /** The options of the saved cluster, which the next start continues. Absent if there is none. */
      readonly options?: LabOptions;
      /** The file was damaged, and has this name now. The cluster continues with its intact part, if there is one. */
      readonly damagedFile?: string;
      /** A sentence about bookmarks that cannot be read. It names their folder. */
      readonly pastProblem?: string;
    }
  /** `held`: another process uses the folder. `newer`: a newer release wrote the file. The cluster is not saved in these cases. */
  | { readonly outcome: 'held' | 'newer' | 'failed'; readonly problem: string };

export interface KeptFile extends Saver {
  follow(source: StateSource, options: ClusterOptions): void;
  touch(): void;
  /** Saves once more, and unlocks the folder. */
  close(): Promise<void>;
}

/** `report` is called when saving fails, and when it works again. */
export type OpenKept = (
  request: KeepRequest,
  report: (message: string) => void,
) => Promise<{ readonly result: KeepResult; readonly file?: KeptFile; readonly kept?: KeptCluster; readonly past?: KeptPast }>;

export interface KeeperOwner {
  readonly open: OpenKept | undefined;
  readonly post: (message: LabMessage) => void;
  readonly isBooting: () => boolean;
  readonly progress: () => Progress | undefined;
  readonly bookmarks: () => Bookmarks;
  /** Called after an answer that has waited for the disk. */
  readonly afterWait: () => void;
}

export class Keeper implements Saver {
  readonly #owner: KeeperOwner;
  #file: KeptFile | undefined;
  #kept: KeptCluster | undefined;
  #past: KeptPast | undefined;
  /** The faults of the kept cluster, until the cluster that continues it exists. */
  #keptFaults: KeptCluster['faults'] = [];
  /** Those that this cluster gets after its start. */
  #faults: KeptCluster['faults'] = [];
  #lastState: LabState | undefined;

  constructor(owner: KeeperOwner) {
    this.#owner = owner;
  }

  get isKeeping(): boolean {
    return this.#file !== undefined;
  }

  get problem(): string | undefined {
    return this.#file?.problem;
  }

  /** The saved cluster, until a cluster starts. */
  get kept(): KeptCluster | undefined {
    return this.#kept;
  }

  get past(): KeptPast | undefined {
    return this.#past;
  }

  /** Keeps the clusters that start from now on. */
  async open(request: KeepRequest): Promise<KeepResult> {
    const { open, post } = this.#owner;
    if (open === undefined) return { outcome: 'failed', problem: 'a browser has no folder for a cluster' };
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
  continue(kept: KeptCluster, wanted: LabOptions): LabOptions {
    this.#keptFaults = kept.faults;
    return optionsToContinue(kept, wanted);
  }

  /** Call this with each new cluster, before it runs. */
  follow(cluster: Cluster, options: ClusterOptions): void {
    const { isBooting, progress, bookmarks } = this.#owner;
    const past = this.#past;
    past?.follow(cluster, options, bookmarks());
    const early = this.#keptFaults.filter(({ isLate }) => isLate !== true);
    const left = applyLasting(cluster, early);
    this.#faults = this.#keptFaults.filter((fault) => fault.isLate === true || left.includes(fault));
    this.#keptFaults = [];
    this.#kept = undefined;
    // While a cluster starts, its lesson is not set yet. So the file stays as it is until then.
    const source: StateSource = {
      get revision() {
        return isBooting() ? 0 : cluster.revision;
      },
      save(since) {
        const state = isBooting() ? undefined : cluster.save(since, 'all');
        if (state !== undefined) past?.save();
        return state && withNotes(state, cluster, options, progress());
      },
    };
    this.#file?.follow(source, options);
  }

  /** Whether the containers must run before `afterBoot`, because an outage of the API begins then. */
  get hasLateFaults(): boolean {
    return this.#faults.some(({ isLate }) => isLate === true);
  }

  /** Call this when a cluster has started. Faults of containers need them running. */
  afterBoot(cluster: Cluster): void {
    applyLasting(cluster, this.#faults);
    this.#faults = [];
  }

  afterSave(act: (problem: string | undefined) => void): void {
    if (this.#file === undefined) return act(undefined);
    let hasWaited = false;
    this.#file.afterSave((problem) => {
      act(problem);
      if (hasWaited) this.#owner.afterWait();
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

  /** Call this with each message of the worker. Some follow changes that no answer waits for, such as a command that wrote to a volume. */
  observe(message: LabMessage): void {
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
