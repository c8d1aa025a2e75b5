// Holds the running cluster with its speed control, its observers and its HTTPS server. The lab methods call it.
import {
  type Action,
  createBootCheck,
  type Cluster,
  type ClusterOptions,
  createCluster,
  historyLimits,
  type Input,
  savedAllowedPorts,
  type SavedState,
} from '../index.ts';
import type { Gateway, ListenLocally, Serve, ServeRequest, Serving } from './gateway.ts';
import { ClusterGateway } from './cluster-gateway.ts';
import { type CallLoopback, ComputerCaller } from './computer-caller.ts';
import { Debugger } from './debugger.ts';
import { Keeper, type OpenKept } from './keeper.ts';
import { LessonFeed } from './lesson-feed.ts';
import { Pace, type Platform } from './pace.ts';
import { PacketFeed } from './packet-feed.ts';
import { PictureFeed } from './picture-feed.ts';
import type { LabOptions } from './methods/start-options.ts';
import type { LabMessage, LabState } from './lab-messages.ts';
import type { Saver } from './saver.ts';
import type { CallMethod } from './served-methods.ts';
import { ServicePorts } from './service-ports.ts';
import { SessionFeed } from './session-feed.ts';
import { TerminalFeed } from './terminal-feed.ts';
import { WatchFeed } from './watch-feed.ts';
import { closeLeftClients, TimeTravel } from './time-travel.ts';
import type { UserFiles } from './user-files.ts';

/** A start fails if it takes more virtual time than this. */
const BOOT_LIMIT_US = 120_000_000;
/** A saved cluster may have broken parts that never start. It counts as started after this time. */
const RESUME_LIMIT_US = 30_000_000;
/** The start runs faster than real time. The cluster's date begins this much earlier, so that it is not ahead after the start. */
const BOOT_MS = 5_000;
const STATE_EVERY_MS = 250;
const NO_CLUSTER = 'no cluster is running: start one first';

/** Options that not every host has. */
export interface LabExtras {
  /** Starts an HTTPS server. Absent in browsers. */
  readonly serve?: Serve;
  /** Listens on a port of this computer. Absent in browsers. */
  readonly listen?: ListenLocally;
  /** Calls webhooks and aggregated servers on this computer. Absent in browsers. */
  readonly callLoopback?: CallLoopback;
  /** Ports of this computer that a cluster may call although it has objects from a session file, lesson or import. */
  readonly allowedPorts?: readonly number[];
  /** Creates the secret for the keys of a new cluster. Every host with `serve` or `callLoopback` needs it. */
  readonly createSecret?: () => string;
  /** A saved cluster, which the first start continues. */
  readonly resume?: SavedState;
  /** How much history a cluster keeps, instead of what follows from `historyMegabytes`. */
  readonly historyLimits?: Pick<ClusterOptions, 'inputLimit' | 'compactionIntervalMs' | 'archiveBytes'>;
  /** What runs in containers, for tests of sessions. */
  readonly processes?: ClusterOptions['processes'];
  /** Saves the cluster to disk. Absent if it is not saved. */
  readonly saver?: Saver;
  /** Opens the folder in which the editor keeps its cluster. Absent in browsers. */
  readonly openKept?: OpenKept;
  /** Absent in browsers, and in the command, which reads its files itself. */
  readonly userFiles?: () => Promise<UserFiles>;
  /** Called with each new cluster, also after a rewind, before it continues to run. */
  readonly onCluster?: (cluster: Cluster, options: ClusterOptions) => void;
}

export class Lab {
  readonly watches: WatchFeed;
  readonly pictures: PictureFeed;
  readonly sessions: SessionFeed;
  readonly lesson: LessonFeed;
  readonly terminals: TerminalFeed;
  readonly time: TimeTravel;
  readonly keeper: Keeper;
  readonly caller: ComputerCaller;
  mayCallComputer = true;
  /** The names of the editor's proxy, under which browsers may use the ports of this computer. */
  readonly browserHosts = new Set<string>();
  readonly debugger = new Debugger(this);
  /** Grows with each input, rewind and change of a bookmark. The answer to such a request waits until a kept cluster is saved. */
  changeCount = 0;
  readonly #packets: PacketFeed;
  readonly #post: (message: LabMessage) => void;
  readonly #platform: Platform;
  readonly #gateway: ClusterGateway;
  readonly #extras: LabExtras;
  #resume: SavedState | undefined;
  #serving: Serving | undefined;
  #servicePorts: ServicePorts | undefined;
  #options: ClusterOptions = {};
  #cluster: Cluster | undefined;
  #pace: Pace | undefined;
  #isBooting = false;
  /** A lesson makes its starting state, and does not count as running yet. */
  #isPreparing = false;
  /** Whether the date in the cluster follows the real one. */
  #followsDate = false;
  #failure = '';
  /** Functions that reject the pending answers, with the reason. */
  readonly #pending = new Set<(reason: string) => void>();
  #lastState: LabState | undefined;
  #lastStateMs = 0;

  constructor(post: (message: LabMessage) => void, platform: Platform, callMethod: CallMethod, extras: LabExtras = {}) {
    this.#extras = extras;
    this.#resume = extras.resume;
    const [isBooting, progress, afterWait] = [() => this.#isBooting, () => this.lesson.running, () => this.terminals.update()];
    this.keeper = new Keeper({ open: extras.openKept, post, isBooting, progress, afterWait, bookmarks: () => this.time.bookmarks });
    this.#gateway = new ClusterGateway(
      { current: () => this.#currentCluster(), onInput: () => this.#afterInput(), onBug: (error) => this.#fail(error), callMethod },
      extras.saver ?? (extras.openKept && this.keeper),
    );
    this.#post = post;
    this.#platform = platform;
    this.time = new TimeTravel(this, platform);
    this.watches = new WatchFeed(post);
    this.pictures = new PictureFeed(post, platform);
    this.sessions = new SessionFeed(this.#gateway, post);
    this.lesson = new LessonFeed(post);
    this.#packets = new PacketFeed(post, platform);
    this.caller = new ComputerCaller({
      call: extras.callLoopback,
      mayCall: () => this.mayCallComputer && !this.#isPreparing && this.lesson.running === undefined,
      put: (apply) => this.#putReply(apply),
      allowedPorts: extras.allowedPorts ?? [],
      onRefused: (port) => post({ event: 'refusedCall', port }),
    });
    const listen = this.#listen;
    this.terminals = new TerminalFeed({
      post,
      platform,
      gateway: this.#gateway,
      current: () => this.#currentCluster(),
      cluster: () => this.cluster,
      ports: () => listen && this.#servicePorts && { listen, services: this.#servicePorts },
      afterChange: () => this.afterChange(),
      act: (action) => this.act(action),
      applyFault: (fault) => this.applyFault(fault),
    });
    this.terminals.onOutput((text) => this.lesson.print(text));
  }

  /** For the HTTPS server. */
  get gateway(): Gateway {
    return this.#gateway;
  }

  /** The running cluster. */
  get cluster(): Cluster {
    if (this.#cluster === undefined) throw new Error(NO_CLUSTER);
    return this.#cluster;
  }

  /** The options of the running cluster. A rewind creates a new cluster with them. */
  get options(): ClusterOptions {
    return this.#options;
  }

  /** The speed control of the running cluster. */
  get pace(): Pace {
    if (this.#pace === undefined) throw new Error(NO_CLUSTER);
    return this.#pace;
  }

  get isBooting(): boolean {
    return this.#isBooting;
  }

  get followsDate(): boolean {
    return this.#followsDate;
  }

  /** The option that gives a cluster the authority of the running HTTPS server. */
  get ownAuthority(): Pick<ClusterOptions, 'rootCertificate'> {
    return this.#serving === undefined ? {} : { rootCertificate: this.#serving.authority };
  }

  get #listen(): ListenLocally | undefined {
    const { listen } = this.#extras;
    return listen && ((options) => listen({ ...options, hosts: this.browserHosts }));
  }

  createSecret(): string | undefined {
    return this.#extras.createSecret?.();
  }

  /** `prepare` runs the new cluster itself, before the start counts as complete. `resume`: the saved state to continue. */
  async start(options: LabOptions, prepare?: (cluster: Cluster) => void, resume = this.#resume): Promise<LabState> {
    this.lesson.set(undefined);
    this.#isPreparing = prepare !== undefined;
    this.#failure = '';
    this.#followsDate = options.timeOfDay ?? false;
    const todayMs = this.#platform.dateMs() - BOOT_MS - (resume?.timeUs ?? 0) / 1000;
    // The date of a saved cluster may be ahead of the real one, and never goes back.
    const calendarMs = this.#followsDate ? Math.max(todayMs, (resume && options.calendarMs) ?? todayMs) : options.calendarMs;
    const keySecret = resume === undefined ? this.createSecret() : undefined;
    // The scripts of a lesson can register webhooks, which stay when the lesson ends.
    this.caller.limitTo(prepare === undefined ? savedAllowedPorts(resume) : []);
    this.#options = {
      ...(options.seed === undefined ? {} : { seed: options.seed }),
      ...(calendarMs === undefined ? {} : { calendarMs }),
      ...(options.workers === undefined ? {} : { workers: options.workers }),
      ...(options.maxWorkers === undefined ? {} : { maxWorkers: options.maxWorkers }),
      ...(options.standby === undefined ? {} : { standby: options.standby }),
      ...(options.etcdMembers === undefined ? {} : { etcdMembers: options.etcdMembers }),
      ...(options.etcdQuotaBytes === undefined ? {} : { etcdQuotaBytes: options.etcdQuotaBytes }),
      ...(options.preset === undefined ? {} : { preset: options.preset }),
      ...(options.runtime === undefined ? {} : { runtime: options.runtime }),
      ...(options.images === undefined ? {} : { images: options.images }),
      ...this.ownAuthority,
      ...(keySecret === undefined ? {} : { keySecret }),
      ...(resume === undefined ? {} : { resume }),
      ...(options.compaction === undefined ? {} : { compaction: options.compaction }),
      ...(this.#extras.historyLimits ?? historyLimits(options.historyMegabytes)),
      ...(this.#extras.processes === undefined ? {} : { processes: this.#extras.processes }),
    };
    // Only the first start continues the saved cluster.
    this.#resume = undefined;
    this.#isBooting = true;
    this.time.bookmarks.clear();
    this.terminals.use((computer) => computer.resetKubeconfig());
    const cluster = createCluster(this.#options);
    this.#setCluster(cluster, 'another cluster was started before the answer came');
    this.afterChange();
    const isBooted = createBootCheck(cluster);
    const isStarted = (): boolean => isBooted() && (!this.keeper.hasLateFaults || cluster.idle);
    await this.#pace?.runFast(cluster.nowUs + (resume === undefined ? BOOT_LIMIT_US : RESUME_LIMIT_US), isStarted);
    // Another start has replaced this cluster meanwhile, and sets the state itself.
    if (this.#cluster !== cluster) return this.state();
    this.#isBooting = false;
    this.keeper.afterBoot(cluster);
    if (this.#failure === '' && resume === undefined && !cluster.boot().every((step) => step.done))
      this.#failure = `the cluster did not start within ${BOOT_LIMIT_US / 1_000_000} virtual seconds`;
    try {
      if (this.#failure === '') prepare?.(cluster);
    } finally {
      this.#isPreparing = false;
      this.#pace?.set({ paused: options.paused ?? false, speed: options.speed ?? 1 });
    }
    return this.state();
  }

  /** Replaces the cluster after a rewind. The new one runs at the same speed, or is paused too. */
  replaceCluster(cluster: Cluster, options = this.#options): void {
    this.#options = options;
    this.time.follow(cluster, options);
    closeLeftClients(cluster);
    const paused = this.#pace?.paused ?? true;
    const speed = this.#pace?.speed ?? 1;
    this.#setCluster(cluster, 'the cluster was rewound before the answer came');
    this.#failure = '';
    this.changeCount++;
    this.lesson.follow(cluster);
    this.watches.restart(cluster);
    this.pictures.reset();
    this.#pace?.set({ paused, speed });
  }

  /** Applies an input with `put` and waits for its answer. The promise is rejected if the cluster is replaced or fails before. */
  waitForAnswer<T>(put: (cluster: Cluster, resolve: (answer: T) => void) => void): Promise<T> {
    const cluster = this.#input();
    return new Promise((resolve, reject) => {
      const cancel = (reason: string): void => reject(new Error(reason));
      this.#pending.add(cancel);
      const answered = this.#pace?.addWaitingClient();
      put(cluster, (answer) => {
        this.#pending.delete(cancel);
        answered?.();
        resolve(answer);
      });
    });
  }

  /** Applies an action, which a rewind runs again, and waits for its result. */
  act<Result>(action: Action<Result>): Promise<Result> {
    return this.waitForAnswer((cluster, resolve) => cluster.act(action, resolve));
  }

  /** Changes a process or machine. Returns false if it does not exist, or is already in the wanted state. */
  applyFault(
    fault: Extract<Input, { readonly type: 'fault' | 'repair' | 'backup' | 'kill' | 'restart' | 'machine' | 'controlPlane' }>,
  ): boolean {
    let changed = false;
    this.#input().apply(fault, (output) => {
      changed = output.type === 'process' && output.changed;
    });
    return changed;
  }

  /** `run` runs the cluster itself. Afterwards the cluster continues from there, also if it was paused. */
  runDirectly(run: () => void): void {
    this.#input();
    this.pace.set({ paused: true });
    try {
      run();
    } finally {
      this.pace.set({ paused: false });
    }
  }

  /** For long work: resolves after the messages and slices that are due. */
  letOthersRun(): Promise<void> {
    return new Promise((resolve) => this.#platform.after(0, resolve));
  }

  /** Runs as fast as it can for `ms` of virtual time, or until `stop` returns true. */
  async runFast(ms: number, stop: (cluster: Cluster) => boolean): Promise<LabState> {
    const cluster = this.#input();
    await this.#pace?.runFast(cluster.nowUs + Math.round(ms * 1000), stop);
    return this.state();
  }

  async serve(options: ServeRequest): Promise<Serving> {
    const { serve } = this.#extras;
    if (serve === undefined) throw new Error('the cluster cannot be served in a browser');
    await this.endServing();
    const serving = await serve(this.#gateway, options);
    this.#serving = serving;
    return serving;
  }

  userFiles(): Promise<UserFiles> {
    return this.#extras.userFiles?.() ?? Promise.reject(new Error('this cluster cannot use the files of the computer'));
  }

  async endServing(): Promise<void> {
    const serving = this.#serving;
    this.#serving = undefined;
    await serving?.close();
  }

  /** Makes the cluster's Services available on ports of this computer, or ends that. */
  reachServices(on: boolean): void {
    this.#servicePorts?.close();
    this.#servicePorts = undefined;
    const listen = this.#listen;
    if (!on || listen === undefined) return;
    const visit: ClusterGateway['visit'] = (...connection) => this.#gateway.visit(...connection);
    this.#servicePorts = new ServicePorts({ listen, visit, post: this.#post, platform: this.#platform });
  }

  state(): LabState {
    const cluster = this.#cluster;
    return {
      phase: this.#failure !== '' ? 'failed' : this.#isBooting || cluster === undefined ? 'starting' : 'running',
      paused: this.#pace?.paused ?? true,
      speed: this.#pace?.speed ?? 1,
      idle: cluster?.idle ?? true,
      timeUs: cluster?.nowUs ?? 0,
      dateMs: cluster?.dateMs ?? 0,
      revision: cluster?.revision ?? 0,
      newest: cluster?.newestEpisode ?? 0,
      waiting: cluster?.waiting ?? [],
      failure: this.#failure,
      boot: this.#isBooting ? (cluster?.boot() ?? []) : [],
      past: this.time.past,
      ...(cluster?.keyRisk && { keyRisk: cluster.keyRisk }),
    };
  }

  /** Call this after every slice and request: sends changes to the observers, and schedules the next slice. */
  afterChange(): void {
    const cluster = this.#cluster;
    if (cluster === undefined) return;
    // While the API server starts, the port stays as it is, so that no other program takes it.
    if (cluster.apiServer !== 'starting') this.#serving?.setOpen(cluster.apiServer === 'up');
    if (this.lesson.observe()) this.#pace?.set({ paused: true });
    this.lesson.update();
    this.debugger.skipWrites();
    this.watches.update(cluster);
    this.pictures.update(cluster);
    this.#servicePorts?.update(cluster);
    this.terminals.update();
    const state = this.state();
    const nowMs = this.#platform.nowMs();
    if (nowMs - this.#lastStateMs >= STATE_EVERY_MS || !isUnchanged(state, this.#lastState)) {
      this.#lastState = state;
      this.#lastStateMs = nowMs;
      this.#post({ event: 'state', state });
    }
    this.#pace?.wake();
  }

  /**
   * Called after a request of an external client. While the cluster is paused or in slow motion, the next slice brings no answer. So the
   * state shows the pending request at once.
   */
  #afterInput(): void {
    const { paused = true, speed = 1 } = this.#pace ?? {};
    if (paused || (speed !== 'max' && speed < 1)) this.afterChange();
    else this.#pace?.wake();
  }

  /** Applies the reply of a server on this computer. The rest of its request runs ahead of real time, like its beginning. */
  #putReply(apply: () => void): void {
    try {
      this.#pace?.catchUp();
      this.#pace?.addWaitingClient()();
      apply();
    } catch (error) {
      return this.#fail(error);
    }
    this.#afterInput();
  }

  /** The cluster that external clients reach. Undefined while there is none, or if it has failed. */
  #currentCluster(): { readonly cluster: Cluster; readonly pace: Pace } | undefined {
    if (this.#cluster === undefined || this.#pace === undefined || this.#failure !== '') return undefined;
    this.#pace.catchUp();
    return { cluster: this.#cluster, pace: this.#pace };
  }

  /** Returns the cluster for an input, after its clock has caught up with real time. */
  #input(): Cluster {
    const cluster = this.cluster;
    if (this.#failure !== '') throw new Error(`the cluster has stopped: ${this.#failure}`);
    this.changeCount++;
    this.#pace?.catchUp();
    return cluster;
  }

  /** `reason`: the error for callers that wait for an answer of the previous cluster. */
  #setCluster(cluster: Cluster, reason: string): void {
    this.#pace?.stop();
    this.#cancelPending(reason);
    this.#cluster = cluster;
    this.#extras.onCluster?.(cluster, this.#options);
    this.keeper.follow(cluster, this.#options);
    this.#packets.follow(cluster);
    this.caller.follow(cluster);
    this.#pace = new Pace(
      cluster,
      this.#platform,
      () => this.afterChange(),
      (error) => this.#fail(error),
      this.#followsDate,
    );
    this.debugger.skipWrites();
    this.#pace.awaitsReply = () => this.caller.awaitsReply;
    this.#pace.afterEvent = () => {
      const isHit = this.debugger.observe();
      return this.lesson.observe() || isHit;
    };
    this.pictures.reset();
  }

  #cancelPending(reason: string): void {
    for (const cancel of this.#pending) cancel(reason);
    this.#pending.clear();
    this.#gateway.endAll();
    this.caller.endAll();
  }

  #fail(error: unknown): void {
    this.#pace?.stop();
    this.#failure = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.#cancelPending(this.#failure);
    this.afterChange();
  }
}

/**
 * Compares all fields except the times and the revision. It runs after every slice. So it compares the fields first that change most
 * often, and formats no text before the last one.
 */
function isUnchanged(state: LabState, other: LabState | undefined): boolean {
  return (
    other !== undefined &&
    state.idle === other.idle &&
    state.newest === other.newest &&
    state.past === other.past &&
    state.phase === other.phase &&
    state.paused === other.paused &&
    state.speed === other.speed &&
    state.failure === other.failure &&
    state.waiting.length === other.waiting.length &&
    state.waiting.every((text, index) => text === other.waiting[index]) &&
    JSON.stringify(state.boot) === JSON.stringify(other.boot)
  );
}
