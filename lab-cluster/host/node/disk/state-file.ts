// Saves a running cluster in a file, and reports when a change is on disk. All changes that wait share the next flush.
import { rmSync } from 'node:fs';
import type { Saver, StateSource } from '../../saver.ts';
import type { SavedState } from '../../../index.ts';
import { errorCode } from './error-code.ts';
import type { StateHead } from './state-format.ts';
import type { LogEnd } from './state-lines.ts';
import { StateLog } from './state-log.ts';

interface StateFileOptions extends StateHead {
  /** Whether this process still holds the lock of the directory. Another process may have taken it over. */
  readonly isHeld: () => boolean;
  /** Receives a message when saving fails, and when it works again. */
  readonly report: (message: string) => void;
  /** Interval for saving changes that no client waits for, such as those of the cluster's own controllers. */
  readonly saveEveryMs?: number;
}

interface Waiting {
  revision: number;
  touches: number;
  readonly act: (problem: string | undefined) => void;
}

const SAVE_EVERY_MS = 500;
const TRY_AGAIN_MS = 2_000;
/** Error codes for a full disk, an exhausted quota, or the size limit of a file. */
const NO_SPACE: ReadonlySet<string> = new Set(['ENOSPC', 'EDQUOT', 'EFBIG']);

export class StateFile implements Saver {
  readonly #path: string;
  readonly #options: StateFileOptions;
  readonly #timer: NodeJS.Timeout;
  #cluster: StateSource | undefined;
  #head: StateHead;
  /** The cluster that the log contains. */
  #logged: StateSource | undefined;
  /** Counts the changes that have no revision, and those of them that are on disk. */
  #touches = 0;
  #savedTouches = 0;
  /** The log in the state file. Undefined before the first save and after an error. */
  #log: StateLog | undefined;
  /** A shorter file with the same state. It replaces the log at the next save. */
  #draft: StateLog | undefined;
  readonly #waiting: Waiting[] = [];
  #saving: Promise<void> | undefined;
  #rewriting: Promise<void> | undefined;
  #problem: string | undefined;
  #failedMs = 0;
  #isClosing = false;

  constructor(path: string, options: StateFileOptions) {
    this.#path = path;
    this.#options = options;
    this.#head = options;
    this.#timer = setInterval(() => this.#saveIfChanged(), options.saveEveryMs ?? SAVE_EVERY_MS).unref();
  }

  get problem(): string | undefined {
    return this.#problem;
  }

  /** Call this before the cluster runs. The next save replaces the file of an earlier cluster. */
  follow(cluster: StateSource, head = this.#head): void {
    this.#cluster = cluster;
    this.#head = head;
    // Revisions of the earlier cluster mean nothing in this one.
    if (this.#waiting.length > 0) this.touch();
    for (const waiting of this.#waiting) Object.assign(waiting, { revision: 0, touches: this.#touches });
  }

  /**
   * Call this after `follow`, for a cluster that continues from the file. Its changes are then added, which is faster
   * than a new file.
   */
  continueAt(end: LogEnd): void {
    try {
      rmSync(this.#draftPath, { force: true });
      this.#log = StateLog.reopen(this.#path, end, this.#cluster?.save(end.revision)?.etcd.generation);
    } catch {
      // The first save writes a new file, or reports why it cannot.
    }
    this.#logged = this.#cluster;
    // The file may not be flushed yet, and it lacks this start.
    this.touch();
  }

  /** Makes the next `afterSave` save the cluster, also if its revision is the same. */
  touch(): void {
    this.#touches++;
  }

  afterSave(act: (problem: string | undefined) => void): void {
    // The revision is 0 before etcd has run.
    const { revision = 0 } = this.#cluster ?? {};
    // A restored backup has an earlier revision.
    if (revision < this.#savedRevision) this.touch();
    const waiting = { revision, touches: this.#touches, act };
    if (this.#waiting.length === 0 && (this.#isSaved(waiting) || this.#problem !== undefined))
      return act(this.#problem);
    this.#waiting.push(waiting);
    this.#save();
  }

  /** Saves once more and closes the file. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#isClosing = true;
    await this.#rewriting;
    this.touch();
    this.#save();
    while (this.#saving !== undefined) await this.#saving;
    this.#closeFiles();
    this.#cluster = undefined;
  }

  #isSaved({ revision, touches }: Waiting): boolean {
    return touches <= this.#savedTouches && revision <= this.#savedRevision;
  }

  get #savedRevision(): number {
    return this.#logged === this.#cluster ? (this.#log?.revision ?? 0) : 0;
  }

  #saveIfChanged(): void {
    if (this.#problem !== undefined && performance.now() - this.#failedMs < TRY_AGAIN_MS) return;
    if (this.#cluster !== undefined && this.#cluster.revision !== this.#savedRevision) this.#save();
  }

  #save(): void {
    // Save later, so that the file includes all responses of the current slice of the simulation.
    this.#saving ??= Promise.resolve().then(async () => {
      do {
        await this.#saveOnce();
        this.#release();
      } while (this.#waiting.length > 0 || (this.#problem === undefined && this.#savedTouches < this.#touches));
      this.#saving = undefined;
    });
  }

  async #saveOnce(): Promise<void> {
    const { cluster, head, touches } = { cluster: this.#cluster, head: this.#head, touches: this.#touches };
    const log = this.#logged === cluster ? (this.#draft ?? this.#log) : undefined;
    try {
      const changes = cluster?.save(log?.revision);
      const state = changes?.etcd.whole === false && log?.isContinuedBy(changes) === false ? cluster?.save() : changes;
      // Etcd has not run yet.
      if (state === undefined) return void (this.#savedTouches = touches);
      for (const waiting of this.#waiting) waiting.revision = Math.min(waiting.revision, state.etcd.revision);
      if (log === undefined || state.etcd.whole) {
        await this.#rewriting;
        // Windows keeps the name of a deleted file while it is open, and the new draft needs that name.
        this.#draft?.close();
        this.#take(await this.#create(head, state));
        this.#logged = cluster;
      } else {
        await log.append(state);
        if (log === this.#draft) this.#take(log);
      }
      this.#savedTouches = touches;
      const hadProblem = this.#problem !== undefined;
      this.#problem = undefined;
      if (hadProblem) this.#options.report(`the cluster is saved in ${this.#path} again, and accepts writes`);
      if (this.#log?.isOutgrown === true && this.#draft === undefined && !this.#isClosing)
        this.#rewriting ??= this.#rewrite();
    } catch (error) {
      this.#fail(error);
    }
  }

  #create(head: StateHead, state: SavedState): Promise<StateLog> {
    if (!this.#options.isHeld()) throw new Error('another process has taken over the directory');
    return StateLog.create(this.#draftPath, head, state);
  }

  #take(log: StateLog): void {
    this.#log?.close();
    try {
      log.moveTo(this.#path);
    } catch (error) {
      log.close();
      throw error;
    }
    this.#log = log;
    this.#draft = undefined;
  }

  /** Writes a shorter file. Meanwhile, changes are still added to the longer one. */
  async #rewrite(): Promise<void> {
    const { log, cluster } = { log: this.#log, cluster: this.#logged };
    try {
      const state = cluster === this.#cluster ? cluster?.save() : undefined;
      const draft = state === undefined ? undefined : await this.#create(this.#head, state);
      if (this.#log === log) this.#draft = draft;
      else draft?.close();
    } catch {
      // The longer file is still valid. It can grow until there is space for both.
      log?.putOffRewrite();
    }
    this.#rewriting = undefined;
    if (this.#draft !== undefined && !this.#isClosing) this.#save();
  }

  #release(): void {
    let released = 0;
    // The functions can add elements to `#waiting`, and the loop includes them.
    for (const waiting of this.#waiting) {
      if (this.#problem === undefined && !this.#isSaved(waiting)) break;
      waiting.act(this.#problem);
      released++;
    }
    this.#waiting.splice(0, released);
  }

  /**
   * After an error, the content of the file is uncertain, so the next save writes a new one. The old one stays until
   * then.
   */
  #fail(error: unknown): void {
    this.#closeFiles();
    this.#failedMs = performance.now();
    const isFirst = this.#problem === undefined;
    const reason = error instanceof Error ? error.message : String(error);
    const isFull = NO_SPACE.has(errorCode(error) ?? '');
    this.#problem = isFull ? 'etcdserver: mvcc: database space exceeded' : `the cluster cannot be saved: ${reason}`;
    if (isFirst)
      this.#options.report(`the cluster cannot be saved in ${this.#path}, and refuses writes until it can: ${reason}`);
  }

  #closeFiles(): void {
    this.#log?.close();
    this.#draft?.close();
    this.#log = undefined;
    this.#draft = undefined;
    try {
      if (this.#rewriting === undefined) rmSync(this.#draftPath, { force: true });
    } catch {
      // The directory cannot be changed. The next save fails, too, and reports that.
    }
  }

  get #draftPath(): string {
    return `${this.#path}.tmp`;
  }
}
