// Runs the simulated cluster of this window in a worker thread. It does not depend on VS Code.
import type { LabMessage, LabMethod, LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { LessonState, WatchEvent } from '../../lab-cluster/index.ts';
import { Emitter } from './emitter.ts';
import { PreparedWorker } from './prepared-worker.ts';
import type { WorkerChannel } from './worker-channel.ts';

/** Methods that replace the cluster with one of another timeline. */
const rewindMethods: ReadonlySet<LabMethod> = new Set([
  'rewind',
  'undo',
  'redo',
  'undoInLesson',
  'openWork',
  'restore',
  'fork',
  'goToBookmark',
  'openSessionFile',
  'openLink',
  'replaceKeys',
  'createKindCluster',
  'debugMove',
  'runBack',
]);
/** Inputs that may kill or start processes. */
const processMethods: ReadonlySet<LabMethod> = new Set(['kill', 'restart', 'changeMachine', ...rewindMethods]);

/** The worker holds its updates back while too many events are unconfirmed. */
const eventsPerConfirmation = 8;

type LabEvent = Extract<LabMessage, { event: string }>;
type PictureEvent = Extract<LabMessage, { event: 'picture' }>;
type ApplicationEvent = Extract<LabMessage, { event: 'application' }>;
type VerdictsEvent = Extract<LabMessage, { event: 'verdicts' }>;
type PacketEvent = Extract<LabMessage, { event: 'packet' }>;
type ServicesEvent = Extract<LabMessage, { event: 'services' }>;
type SessionEvent = Extract<LabMessage, { event: 'session' }>;
type TerminalEvent = Extract<LabMessage, { event: 'terminal' }>;
type SavingEvent = Extract<LabMessage, { event: 'saving' }>;
type ExamEvent = Extract<LabMessage, { event: 'exam' }>;
type WatchMessage = Extract<LabMessage, { event: 'watch' }>;
type StartedLesson = Pick<LabMethods['startLesson']['result'], 'files' | 'isContinued' | 'edition' | 'importProblem'>;

export type WaitingWorker = Pick<WorkerChannel<LabEvent>, 'call' | 'onEvent'>;

export interface WatchHandler {
  frames(frames: readonly WatchEvent[]): void;
  closed(): void;
}

/** The error of a call while there is no cluster. */
export class NoCluster extends Error {
  constructor() {
    super('There is no cluster yet. Start one first.');
  }
}

export class LabClient {
  /** True while the cluster stops because its window closes. */
  isWindowClosing = false;
  readonly #nextWorker: PreparedWorker<LabEvent>;
  readonly #isTrusted: () => boolean;
  readonly #states = new Emitter<LabState | null>();
  readonly #pictures = new Emitter<PictureEvent>();
  readonly #applications = new Emitter<ApplicationEvent>();
  readonly #verdicts = new Emitter<VerdictsEvent['verdicts']>();
  readonly #sessions = new Emitter<SessionEvent>();
  readonly #lessons = new Emitter<LessonState | undefined>();
  readonly #exams = new Emitter<ExamEvent>();
  readonly #terminals = new Emitter<TerminalEvent>();
  readonly #packets = new Emitter<PacketEvent['walk']>();
  readonly #services = new Emitter<ServicesEvent['ports']>();
  readonly #saving = new Emitter<SavingEvent>();
  readonly #refusedCalls = new Emitter<number>();
  readonly #crashes = new Emitter<string>();
  readonly #newClusters = new Emitter<void>();
  readonly #processes = new Emitter<void>();
  readonly #watches = new Map<number, WatchHandler>();
  #channel: WorkerChannel<LabEvent> | undefined;
  #starting: Promise<void> | undefined;
  /** Resolves when the previous worker has saved its cluster and ended. */
  #stopping: Promise<unknown> = Promise.resolve();
  /** No id is used twice, not even with another worker. */
  #nextWatch = 1;
  #state: LabState | null = null;
  #lesson: LessonState | undefined;
  #isRewinding = false;
  readonly #rewinds = new Emitter<void>();
  #hasExam = false;

  /** `file`: the built worker. The cluster of a folder that is not trusted calls no server on this computer. */
  constructor(file: string, isTrusted = (): boolean => true) {
    this.#isTrusted = isTrusted;
    this.#nextWorker = new PreparedWorker(file);
  }

  /** Null while there is no cluster. */
  get state(): LabState | null {
    return this.#state;
  }

  /** The progress in the running lesson. */
  get lesson(): LessonState | undefined {
    return this.#lesson;
  }

  /** The date in the cluster, in milliseconds since 1970. */
  nowMs(): number {
    return this.#state?.dateMs ?? 0;
  }

  /** Whether the clusters are those of a mock exam or an exam task. */
  get hasExam(): boolean {
    return this.#hasExam;
  }

  get isRunning(): boolean {
    return this.#state?.phase === 'running';
  }

  /**
   * Calls the listener when the cluster has started, ended or gone back. What its API server has said before no longer
   * counts.
   */
  onOtherHistory(listener: () => void): { dispose(): void } {
    const all = [
      this.onNewCluster(listener),
      this.#rewinds.event(listener),
      this.onState((state) => state === null && listener()),
    ];
    return { dispose: () => all.forEach((each) => each.dispose()) };
  }

  /** True while a rewind replaces the cluster. Watches and sessions that end now, end because of it. */
  get isRewinding(): boolean {
    return this.#isRewinding;
  }

  readonly onState = this.#states.event;
  readonly onPicture = this.#pictures.event;
  /** Fires with the changes of the Application picture, after a call of `followApplication`. */
  readonly onApplication = this.#applications.event;
  /** Fires with the problems and assumptions of the cluster, after a call of `followVerdicts`. */
  readonly onVerdicts = this.#verdicts.event;
  /** Fires for everything that happens in sessions with pods. */
  readonly onSession = this.#sessions.event;
  /** Fires for everything that happens in the terminals of the simulated computer. */
  readonly onTerminal = this.#terminals.event;
  /** Fires with the path of a request that the user has sent from a shell or from this computer. */
  readonly onPacket = this.#packets.event;
  /** Fires with the progress in the running lesson, and with undefined when the lesson ends. */
  readonly onLesson = this.#lessons.event;
  /** Fires after each change of the running mock exam, with what must be saved. */
  readonly onExam = this.#exams.event;
  /** Fires when Services appear on ports of this computer, or disappear from them. */
  readonly onServices = this.#services.event;
  /** Fires when the kept cluster cannot be saved, and when that works again. */
  readonly onSaving = this.#saving.event;
  /** Fires with a port of this computer that the cluster wants to call, and the user has not allowed. */
  readonly onRefusedCall = this.#refusedCalls.event;
  /** Fires with the reason when the worker crashes. */
  readonly onCrash = this.#crashes.event;
  /** Fires when a new cluster is ready, after a start or a reset. */
  readonly onNewCluster = this.#newClusters.event;

  /** Fires after an input that may have killed or restarted processes. */
  readonly onProcesses = this.#processes.event;

  /**
   * Call this when the user is likely to start a cluster soon. Its worker then loads in the background, after
   * `delayMs`.
   */
  expectStart(delayMs = 0): void {
    if (this.#starting === undefined || this.isRunning) this.#nextWorker.prepare(delayMs);
  }

  /** Home's small cluster runs in the worker that waits for a start, and so warms it up. */
  smallClusterFrame(params: LabMethods['smallCluster']['params']): Promise<LabMethods['smallCluster']['result']> {
    return this.#nextWorker.borrow().call('smallCluster', params) as Promise<LabMethods['smallCluster']['result']>;
  }

  /** The worker that will run a lesson also reads it. Another one would first have to load the same code. */
  readLesson(params: LabMethods['readLesson']['params']): Promise<LabMethods['readLesson']['result']> {
    return this.#nextWorker.borrow().call('readLesson', params) as Promise<LabMethods['readLesson']['result']>;
  }

  /**
   * The waiting worker makes the lesson's starting state, so that `startLesson` with the same parameters only has to
   * take it over.
   */
  async prepareLesson(params: LabMethods['prepareLesson']['params']): Promise<void> {
    await this.#nextWorker.borrow().call('prepareLesson', params);
  }

  /** The worker that waits for a start, for other work meanwhile. Each call delays its end. */
  borrowWorker(): WaitingWorker {
    return this.#nextWorker.borrow();
  }

  /** Calls that are still running in it fail. */
  endWaitingWorker(): void {
    this.#nextWorker.dispose();
  }

  dispose(): void {
    this.#nextWorker.dispose();
  }

  /**
   * Starts a cluster unless there is one. Resolves when it is running. `prepare` can call the new worker before the
   * start.
   */
  start(options: LabMethods['start']['params'], prepare?: () => Promise<unknown>): Promise<void> {
    this.#starting ??= this.#startWorker(prepare, () => this.call('start', options));
    return this.#starting;
  }

  /** Replaces the cluster with that of a lesson. */
  async startLesson(
    params: LabMethods['startLesson']['params'],
    prepare?: () => Promise<unknown>,
  ): Promise<StartedLesson> {
    void this.stop();
    let started: StartedLesson = { files: {} };
    this.#starting = this.#startWorker(prepare, async () => (started = await this.call('startLesson', params)));
    await this.#starting;
    return started;
  }

  /** Replaces the cluster with those of a mock exam. */
  startExam(params: LabMethods['startExam']['params']): Promise<void> {
    void this.stop();
    this.#hasExam = true;
    return (this.#starting = this.#startWorker(undefined, () => this.call('startExam', params)));
  }

  /** Ends the cluster. A kept one is saved first. */
  async stop(): Promise<void> {
    const channel = this.#channel;
    // Node aborts the whole process if a thread is terminated while it parses an HTTP request. So the server closes
    // first.
    this.#stopping = Promise.all([this.#stopping, channel?.dispose('unserve', 'unkeep')]).then(() => undefined);
    this.#clear();
    await this.#stopping;
  }

  async call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    if (this.#channel === undefined) throw new NoCluster();
    const rewinds = rewindMethods.has(method);
    if (rewinds) this.#isRewinding = true;
    const result = (await this.#channel.call(method, params).finally(() => {
      if (rewinds) this.#isRewinding = false;
    })) as LabMethods[M]['result'];
    if (isState(result)) this.#setState(result);
    if (
      method === 'skipTask' ||
      (method === 'actInExam' && (params as LabMethods['actInExam']['params']).action === 'show')
    )
      this.#newClusters.fire();
    if (rewinds) this.#rewinds.fire();
    if (processMethods.has(method)) this.#processes.fire();
    return result;
  }

  /** Watches a collection. The first frames contain the objects that exist. The returned function closes the watch. */
  async watch(path: string, handler: WatchHandler): Promise<() => void> {
    const watch = this.#nextWatch++;
    // The first frames may arrive before the answer.
    this.#watches.set(watch, handler);
    try {
      await this.call('watch', { watch, path });
    } catch (error) {
      this.#watches.delete(watch);
      throw error;
    }
    return () => {
      if (!this.#watches.delete(watch)) return;
      this.call('unwatch', { watch }).catch(() => undefined);
    };
  }

  async #startWorker(prepare: (() => Promise<unknown>) | undefined, start: () => Promise<unknown>): Promise<void> {
    const channel = this.#nextWorker.take();
    this.#channel = channel;
    let count = 0;
    channel.onEvent((event) => {
      if (++count % eventsPerConfirmation === 0) channel.call('confirmEvents', { count }).catch(() => undefined);
      this.#receive(event);
    });
    channel.onGone((reason) => this.#crash(reason));
    const running = new Promise<void>((resolve, reject) => {
      const subscription = this.onState((state) => {
        if (state?.phase === 'starting') return;
        subscription.dispose();
        if (state?.phase === 'running') resolve();
        else reject(new Error(state?.failure || 'The cluster did not start.'));
      });
    });
    // If the `start` call fails, nothing awaits `running`, and Node would report an unhandled rejection.
    running.catch(() => undefined);
    try {
      const check = (): void => {
        if (this.#channel !== channel) throw new Error('The cluster was stopped during startup.');
      };
      await this.#stopping.then(check);
      if (!this.#isTrusted()) await this.call('callComputer', { on: false }).then(check);
      await prepare?.().then(check);
      await start();
      await running;
    } catch (error) {
      if (this.#channel === channel) await this.stop();
      throw error;
    }
    this.#newClusters.fire();
  }

  #receive(event: LabEvent): void {
    switch (event.event) {
      case 'state':
        this.#setState(event.state);
        return;
      case 'picture':
        this.#pictures.fire(event);
        return;
      case 'application':
        this.#applications.fire(event);
        return;
      case 'verdicts':
        this.#verdicts.fire(event.verdicts);
        return;
      case 'watch':
        this.#deliver(event);
        return;
      case 'session':
        this.#sessions.fire(event);
        return;
      case 'lesson':
        this.#setLesson(event.state);
        return;
      case 'exam':
        this.#exams.fire(event);
        return;
      case 'terminal':
        this.#terminals.fire(event);
        // A typed command may have stopped a component.
        if (event.change.type === 'line') this.#processes.fire();
        return;
      case 'packet':
        this.#packets.fire(event.walk);
        return;
      case 'services':
        this.#services.fire(event.ports);
        return;
      case 'saving':
        this.#saving.fire(event);
        return;
      case 'refusedCall':
        this.#refusedCalls.fire(event.port);
        return;
      case 'rehearsal':
      case 'check':
        // Rehearsals and checks run in other workers.
        return;
      default:
        unreachable(event);
    }
  }

  #deliver(message: WatchMessage): void {
    const handler = this.#watches.get(message.watch);
    if (handler === undefined) return;
    if (message.frames.length > 0) handler.frames(message.frames);
    if (!message.closed) return;
    // After a rewind, the worker would continue the watch. The handler opens a new one instead.
    this.#watches.delete(message.watch);
    this.call('unwatch', { watch: message.watch }).catch(() => undefined);
    handler.closed();
  }

  #setState(state: LabState | null): void {
    this.#state = state;
    this.#states.fire(state);
  }

  #setLesson(state: LessonState | undefined): void {
    this.#lesson = state;
    this.#lessons.fire(state);
  }

  #crash(reason: string): void {
    this.#clear();
    this.#crashes.fire(reason);
  }

  #clear(): void {
    this.#channel = undefined;
    this.#starting = undefined;
    this.#hasExam = false;
    const watches = [...this.#watches.values()];
    this.#watches.clear();
    this.#setState(null);
    this.#setLesson(undefined);
    for (const watch of watches) watch.closed();
  }
}

function isState(result: unknown): result is LabState {
  return typeof result === 'object' && result !== null && 'phase' in result && 'boot' in result;
}

function unreachable(value: never): never {
  throw new Error(`Unknown message ${JSON.stringify(value)}`);
}
