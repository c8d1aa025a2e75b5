// Owns what the window is doing. Only this file assigns the activity, and only its moves ask the user, save the earlier
// activity, switch the cluster and have the editors arranged.
import { host } from '#host';
import type { ClusterKeeper } from '../lab/cluster-keeper.ts';
import type { ClusterStarter } from '../lab/cluster-starter.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { Layout } from '../layout/layout.ts';
import type { vscode } from '../vscode.ts';
import {
  type Activity,
  afterInterruption,
  type ExamActivity,
  type ExampleActivity,
  isOwn,
  isStopped,
  type LessonActivity,
  linkOf,
  NO_CLUSTER,
  needsCourse,
  shelfOf,
  sittingOf,
  slotOf,
} from './activity.ts';
import type { Confirm, Destination, FindDestination, Mode, Move, Outcome, Steps } from './destination.ts';
import { type ClusterFacts, questionsBefore, waitingAfter, whyLocked, whyRefused, withWaiting } from './leaving.ts';
import { sceneToLeave } from './scenes.ts';
import { hiddenIn, Secrecy } from './secrecy.ts';
import { readActivity, type StoredActivity } from './stored-activity.ts';
import { Turns } from './turns.ts';

interface Parts {
  readonly lab: LabClient;
  readonly keeper: ClusterKeeper;
  readonly starter: ClusterStarter;
  readonly memory: vscode.Memento;
  readonly confirm: Confirm;
  layout(): Layout;
  /** Keeps the cluster view from offering a start, until the returned function is called. */
  expectCluster(): () => void;
  /** Asks the course how to continue one of its activities. */
  resumeInCourse(
    activity: LessonActivity | ExampleActivity | ExamActivity,
    options: ResumeOptions,
  ): Promise<Destination | undefined>;
}

export interface ResumeOptions {
  /** After a reload, a page that the learner has closed stays closed. */
  readonly opensPage: boolean;
}

const CURRENT_KEY = 'kubelab.running';
const WAITING_KEY = 'kubelab.waiting';

export class Activities implements Subscription {
  readonly secrecy = new Secrecy();
  /** Resolves when the cluster that ran before the reload is back or has failed to start, and at once if none ran. */
  readonly continued: Promise<unknown>;
  readonly #parts: Parts;
  readonly #turns = new Turns();
  readonly #changes = new Emitter<void>();
  readonly #moves = new Emitter<void>();
  readonly #leaveListeners = new Set<(move: Move) => unknown>();
  #current: Activity;
  #waiting: readonly Activity[];
  #move: Move | undefined;
  /** The start of a cluster that is under way. It resolves to false if that fails. */
  #starting: Promise<boolean> | undefined;
  /** The course is bringing its activity back after a reload or a crash. */
  #continuing: Promise<unknown> | undefined;
  /** Whether the next start replays the saved history. True after a reload, and on return from the course. */
  #keepsHistory: boolean;
  #reloadTimer: ReturnType<typeof setTimeout> | undefined;

  /** Fires when `current` or `waiting` has changed. */
  readonly onChange = this.#changes.event;
  /** Fires when a move has begun or ended. */
  readonly onMove = this.#moves.event;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#current = readActivity(parts.memory.get<StoredActivity>(CURRENT_KEY));
    this.#waiting = parts.memory.get<readonly StoredActivity[]>(WAITING_KEY, []).map(readActivity);
    this.#keepsHistory = !isStopped(this.#current);
    this.secrecy.hide(hiddenIn(this.#current));
    this.continued = this.#continueAfterReload();
  }

  get current(): Activity {
    return this.#current;
  }

  /** The activities that the user has left and can switch back to, the newest first. */
  get waiting(): readonly Activity[] {
    return this.#waiting;
  }

  /** The move that the user has agreed to, until its editors are arranged. */
  get move(): Move | undefined {
    return this.#move;
  }

  get isStarting(): boolean {
    return this.#starting !== undefined;
  }

  /** Undefined unless the user is visiting a link. */
  get linkFolder(): string | undefined {
    return linkOf(this.#current)?.folder;
  }

  /** Resolves when all clicks so far have been carried out. Don't wait for it during a turn. */
  get settled(): Promise<unknown> {
    return this.#turns.ended;
  }

  /**
   * Takes the user to another activity. A newer call cancels this one, unless its cluster is starting by then. It
   * rejects with the reason if the current activity must not be left.
   */
  go(find: FindDestination): Promise<Outcome> {
    return this.#turns.take('move', async (signal) => {
      const destination = signal.aborted ? undefined : await find(this.#current);
      if (signal.aborted) return 'superseded';
      if (destination === undefined) return 'stayed';
      const refusal = whyRefused({ ...destination, from: this.#current });
      if (refusal !== undefined) throw new Error(refusal);
      return this.#askAndMove(destination, signal);
    });
  }

  /** Like `go`, for a move that an event has caused, such as the end of an exam. No click cancels it. */
  follow(find: FindDestination): Promise<Outcome> {
    return this.#turns.take('duty', async (signal) => {
      const destination = await find(this.#current);
      return destination === undefined ? 'stayed' : this.#askAndMove(destination, signal);
    });
  }

  /** Opens a page, such as Home, when the earlier moves have arranged their editors. A newer click cancels it. */
  show(open: (signal: AbortSignal) => unknown): Promise<void> {
    return this.#turns.take('page', async (signal) => {
      if (!signal.aborted) await open(signal);
    });
  }

  /** Throws the reason if the current activity must not be left. Call it before asking the user for details. */
  assertMayLeave(): void {
    const reason = whyLocked(this.#current);
    if (reason !== undefined) throw new Error(reason);
  }

  /** Updates the current activity, which keeps its cluster. A late note of one that the user has left is ignored. */
  note(activity: Activity): void {
    if (slotOf(activity) !== slotOf(this.#current) || JSON.stringify(activity) === JSON.stringify(this.#current))
      return;
    this.#assign(activity, this.#waiting);
    this.#announce();
  }

  /**
   * The listener saves or closes what belongs to `move.from`. The move waits for it, with the cluster still running.
   */
  onLeave(listener: (move: Move) => unknown): Subscription {
    this.#leaveListeners.add(listener);
    return { dispose: () => void this.#leaveListeners.delete(listener) };
  }

  /** The way to an activity whose cluster is saved. Undefined if its lesson or exam no longer exists. */
  async resume(to: Activity, options: ResumeOptions = { opensPage: true }): Promise<Destination | undefined> {
    return needsCourse(to) ? this.#parts.resumeInCourse(to, options) : { to, mode: 'resume' };
  }

  /** Where Leave leads from a link or a rehearsal. If the earlier lesson is gone, the window has no cluster. */
  async wayBack(before: Activity): Promise<Destination> {
    return (await this.resume(before)) ?? { to: NO_CLUSTER, mode: 'resume' };
  }

  /** Starts the cluster of the current activity, unless it runs. False if it didn't start, after an error message. */
  async ensureCluster(): Promise<boolean> {
    const { lab } = this.#parts;
    while (!lab.isRunning && this.#starting !== undefined) if (!(await this.#starting)) return false;
    if (lab.isRunning) return true;
    const activity = this.#current;
    if (!needsCourse(activity) && afterInterruption(activity) === activity)
      return this.#track(this.#startCluster(activity, 'resume'));
    // The caller may be part of the turn that is running, and would then wait for itself.
    const mayWait = this.#turns.isIdle || this.#continuing !== undefined;
    const continuing = this.#continuing ?? this.#continue();
    if (mayWait) await continuing;
    return lab.isRunning || (mayWait && isOwn(this.#current) && this.ensureCluster());
  }

  dispose(): void {
    clearTimeout(this.#reloadTimer);
  }

  get #cluster(): ClusterFacts {
    const { lab, keeper } = this.#parts;
    return { isRunning: lab.state !== null, isKept: keeper.isKept, isUsed: (lab.state?.newest ?? 0) !== 0 };
  }

  async #askAndMove(destination: Destination, signal: AbortSignal): Promise<Outcome> {
    // Only a cluster that has started knows whether it is saved.
    if (!destination.keepsCluster) await this.#untilStarted();
    const move = { ...destination, from: this.#current };
    for (const question of questionsBefore(move, this.#cluster, this.#waiting)) {
      if (signal.aborted) return 'superseded';
      if (!(await this.#parts.confirm(question))) return 'stayed';
    }
    if (!signal.aborted && (await destination.confirm?.()) === false) return 'stayed';
    if (signal.aborted) return 'superseded';
    const switched = this.#parts.expectCluster();
    try {
      return await this.#carryOut(destination, signal);
    } finally {
      this.#setMove(undefined);
      switched();
    }
  }

  async #carryOut(destination: Destination, signal: AbortSignal): Promise<Outcome> {
    const { mode, linkWaits, keepsPage, keepsCluster = false } = destination;
    const planned = { from: this.#current, to: destination.to, mode, linkWaits, keepsPage };
    this.#setMove(planned);
    const steps = destination.prepare === undefined ? {} : await destination.prepare();
    if (steps === undefined) return 'failed';
    for (const listener of this.#leaveListeners) await listener(planned);
    if (!keepsCluster) await this.#untilStarted();
    // The activity that ends has just noted its last state.
    const move = { ...planned, from: this.#current, to: steps.to ?? planned.to };
    const started = keepsCluster ? this.#keepCluster(move) : this.#switchCluster(move, steps, signal);
    const hasStarted = started.catch(() => false);
    const results = await Promise.allSettled([started, this.#arrange(move, steps, hasStarted)]);
    if (!(await hasStarted)) await this.#fallBack(move, steps);
    const failure = results.find((result) => result.status === 'rejected');
    if (failure !== undefined) throw failure.reason;
    return (await hasStarted) ? 'arrived' : 'failed';
  }

  async #keepCluster({ from, to }: Move): Promise<boolean> {
    this.note(isOwn(from) && isOwn(to) ? { ...to, hasCluster: from.hasCluster } : to);
    return true;
  }

  #switchCluster(move: Move, steps: Steps, signal: AbortSignal): Promise<boolean> {
    const { from, to, mode } = move;
    const isNew = mode === 'start' && !isOwn(to);
    // A reload must not try to continue a cluster that doesn't exist yet.
    const afterReload = to.kind === 'link' ? to.before : NO_CLUSTER;
    this.#assign(to, waitingAfter(move, this.#cluster, this.#waiting), isNew ? afterReload : to);
    if (!isOwn(from)) this.#keepsHistory = isOwn(to) && !['link', 'rehearsal'].includes(from.kind);
    const start = async (): Promise<boolean> => {
      const hasStarted = await (steps.start?.(signal) ?? this.#startByDefault(move));
      if (hasStarted) this.#assign(this.#current, this.#waiting);
      return hasStarted;
    };
    // Listeners of the stop may ask for a cluster, and must find this start under way.
    const started = this.#track(Promise.resolve().then(start));
    // The cluster ends before the listeners hear of the change, so a drill that the learner leaves reveals nothing.
    const stopped = this.#parts.lab.stop();
    this.#announce();
    return started.finally(() => stopped);
  }

  async #startByDefault({ to, mode }: Move): Promise<boolean> {
    return mode === 'stop' || isStopped(to) || this.#startCluster(to, mode);
  }

  async #startCluster(activity: Activity, mode: Mode): Promise<boolean> {
    const { lab, starter } = this.#parts;
    const afresh = mode !== 'resume';
    const withHistory = this.#keepsHistory && !afresh;
    this.#keepsHistory = false;
    if (lab.state?.phase === 'failed') await lab.stop();
    if (isOwn(this.#current)) this.note({ ...this.#current, hasCluster: true });
    return starter.start(shelfOf(activity), {
      afresh,
      withHistory,
      isExpected: !afresh && !isStopped(activity),
      isIsolated: activity.kind === 'check' || linkOf(activity) !== undefined,
    });
  }

  async #arrange(move: Move, steps: Steps, started: Promise<boolean>): Promise<void> {
    const scene = sceneToLeave(move);
    if (scene !== undefined) await this.#parts.layout().leave(scene);
    await steps.arrange?.(started);
  }

  async #fallBack({ to, mode }: Move, steps: Steps): Promise<void> {
    const fallback = await steps.fallback?.();
    if (fallback !== undefined) return void (await this.#carryOut(fallback, new AbortController().signal));
    // If a default start fails, the activity stays, and the message offers to restart it.
    if (steps.start !== undefined) await this.#giveUp(mode === 'resume' ? to : undefined);
  }

  /** An activity that could not be continued waits for another try, so its work is not lost. */
  async #giveUp(saved: Activity | undefined): Promise<void> {
    const waits = saved?.kind === 'lesson' || sittingOf(saved) === 'practice';
    this.#assign(NO_CLUSTER, withWaiting(waits ? saved : undefined, this.#waiting));
    const stopped = this.#parts.lab.stop();
    this.#announce();
    await stopped;
  }

  /**
   * Other extensions load before a timer fires, so the user's cluster waits for none. A lesson needs its page first.
   */
  async #continueAfterReload(): Promise<unknown> {
    const activity = this.#current;
    if (isStopped(activity)) return undefined;
    const isUrgent = isOwn(activity) && host.hasPorts;
    const loaded = isUrgent ? undefined : new Promise((resolve) => (this.#reloadTimer = setTimeout(resolve)));
    await (needsCourse(activity) ? this.#continue(loaded) : loaded);
    return this.ensureCluster();
  }

  /** Resolves when the cluster runs again, or has failed to. The editors may not be arranged by then. */
  #continue(loaded?: Promise<unknown>): Promise<unknown> {
    const { lab } = this.#parts;
    let clusters: Subscription | undefined;
    const isBack = new Promise((resolve) => (clusters = lab.onNewCluster(resolve)));
    const moved = this.#turns.take('duty', async (signal) => {
      await loaded;
      if (lab.isRunning || isOwn(this.#current)) return;
      // The cluster's worker loads while the course reads the lesson's files.
      lab.expectStart();
      if (lab.state !== null) await lab.stop();
      const destination = await this.resume(afterInterruption(this.#current), { opensPage: false });
      if (destination !== undefined) await this.#askAndMove(destination, signal);
      if (lab.state === null && needsCourse(this.#current)) await this.#giveUp(this.#current);
    });
    this.#continuing = Promise.race([isBack, moved]).finally(() => {
      clusters?.dispose();
      this.#continuing = undefined;
    });
    return this.#continuing;
  }

  #track(start: Promise<boolean>): Promise<boolean> {
    this.#starting = start.catch(() => false).finally(() => (this.#starting = undefined));
    return this.#starting.then(() => start);
  }

  async #untilStarted(): Promise<void> {
    while (this.#starting !== undefined) await this.#starting;
  }

  #setMove(move: Move | undefined): void {
    this.#move = move;
    this.#moves.fire();
  }

  #assign(activity: Activity, waiting: readonly Activity[], stored = activity): void {
    const { memory } = this.#parts;
    if (JSON.stringify(waiting) !== JSON.stringify(this.#waiting)) void memory.update(WAITING_KEY, waiting);
    this.#current = activity;
    this.#waiting = waiting;
    void memory.update(CURRENT_KEY, isStopped(stored) ? undefined : stored);
  }

  #announce(): void {
    this.secrecy.hide(hiddenIn(this.#current));
    this.#changes.fire();
  }
}
