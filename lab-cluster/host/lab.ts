// Holds the running cluster with its speed control, and calls the hooks of the features. It knows no feature.
import { choiceIn, releaseDetail } from '../api/shared/releases/choice.ts';
import {
  type Action,
  bootLimitUs,
  createBootCheck,
  type Cluster,
  type ClusterOptions,
  createCluster,
  historyLimits,
  nodeSizeIn,
  type Input,
  type SavedState,
} from '../index.ts';
import { ClusterGateway } from './cluster-gateway.ts';
import type { CurrentCluster } from './gateway-sessions.ts';
import type { LabExtras } from './lab-extras.ts';
import type { LabFeature, Start } from './lab-feature.ts';
import type { LabMessage, LabState, RunningRelease } from './lab-messages.ts';
import type { LabOptions } from './methods/start-options.ts';
import { Pace, type Platform } from './pace.ts';
import type { CallMethod } from './served-methods.ts';
import type { UserFiles } from './user-files.ts';
import { bugInCrash, clusterStopped, textToSend } from '../base/text/internal-error.ts';
import type { Release } from '../api/shared/releases/release.ts';
import { withExactRelease } from '../cluster/saved/saved-release.ts';
import { trafficState } from './traffic-state.ts';

/** A saved cluster may have broken parts that never start. It counts as started after this time. */
const RESUME_LIMIT_US = 30_000_000;
/**
 * The start runs faster than real time. The cluster's date begins this much earlier, so that it is not ahead after the
 * start.
 */
const BOOT_MS = 5_000;
const STATE_EVERY_MS = 250;
const NO_CLUSTER = 'no cluster is running: start one first';
const OTHER_START = 'another cluster was started before the answer came';

/** Its constructor must not use the lab yet. */
export type FeatureClass<Feature extends object = object> = new (lab: Lab) => Feature;

export interface LabSetup {
  readonly post: (message: LabMessage) => void;
  readonly platform: Platform;
  readonly callMethod: CallMethod;
  readonly features: readonly FeatureClass[];
  readonly extras: LabExtras;
}

/** A cluster that was made from `clusterOptionsFor` before its start, and has not run since. */
export interface WaitingCluster {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** The real date at which it was made. */
  readonly createdMs: number;
}

export class Lab {
  readonly post: (message: LabMessage) => void;
  readonly platform: Platform;
  readonly extras: LabExtras;
  /** The way in for clients outside the simulation. */
  readonly gateway: ClusterGateway;
  /**
   * Grows with each input, rewind and change of a bookmark. The answer to such a request waits until the cluster is
   * saved.
   */
  changeCount = 0;
  /** An isolated lab opens no port of this computer, and calls none. */
  isIsolated = false;
  readonly #features: readonly LabFeature[];
  #resume: LabExtras['resume'];
  #options: ClusterOptions = {};
  #cluster: Cluster | undefined;
  #pace: Pace | undefined;
  /** Counts the starts, so that a slow one notices a newer one. */
  #starts = 0;
  #isBooting = false;
  #isPreparing = false;
  /** Whether the date in the cluster follows the real one. */
  #followsDate = false;
  /**
   * How long the cluster has waited for its start. Its date stays that far behind, because a jump would change its
   * history.
   */
  #dateLagMs = 0;
  #failure = '';
  /** Functions that reject the pending answers, with the reason. */
  readonly #pending = new Set<(reason: string) => void>();
  #lastState: LabState | undefined;
  #lastStateMs = 0;

  constructor({ post, platform, callMethod, features, extras }: LabSetup) {
    this.post = (message) => {
      post(message);
      for (const feature of this.#features) feature.onMessage?.(message);
    };
    this.platform = platform;
    this.extras = extras;
    this.#resume = extras.resume;
    this.#features = [...features.map((Feature) => new Feature(this)), ...(extras.feature ? [extras.feature] : [])];
    this.gateway = new ClusterGateway(
      {
        current: () => this.current(),
        onInput: () => this.#afterInput(),
        onBug: (error) => this.#fail(error),
        callMethod,
      },
      extras.saver ?? this.#features.find(({ saver }) => saver !== undefined)?.saver,
    );
  }

  feature<Feature extends object>(wanted: FeatureClass<Feature>): Feature {
    const found = this.#features.find((feature): feature is Feature => feature instanceof wanted);
    if (found === undefined) throw new Error(`${wanted.name} is not in the registry of features`);
    return found;
  }

  /** The running cluster. */
  get cluster(): Cluster {
    if (this.#cluster === undefined) throw new Error(NO_CLUSTER);
    return this.#cluster;
  }

  get clusterIfAny(): Cluster | undefined {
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

  /** Whether a lesson makes its starting state. It does not count as running yet. */
  get isPreparing(): boolean {
    return this.#isPreparing;
  }

  /** The options of a cluster that starts now. `resume`: the saved state to continue. */
  clusterOptionsFor(options: LabOptions, resume?: LabExtras['resume']): ClusterOptions {
    const todayMs = this.platform.dateMs() - BOOT_MS - (resume?.timeUs ?? 0) / 1000;
    // The date of a saved cluster may be ahead of the real one, and never goes back.
    const calendarMs =
      options.timeOfDay === true ? Math.max(todayMs, (resume && options.calendarMs) ?? todayMs) : options.calendarMs;
    const keySecret = resume === undefined ? this.extras.createSecret?.() : undefined;
    return withExactRelease<ClusterOptions>({
      ...choiceIn(options),
      ...(options.seed === undefined ? {} : { seed: options.seed }),
      ...(calendarMs === undefined ? {} : { calendarMs }),
      ...(options.workers === undefined ? {} : { workers: options.workers }),
      ...(options.maxWorkers === undefined ? {} : { maxWorkers: options.maxWorkers }),
      ...nodeSizeIn(options),
      ...(options.standby === undefined ? {} : { standby: options.standby }),
      ...(options.etcdMembers === undefined ? {} : { etcdMembers: options.etcdMembers }),
      ...(options.etcdQuotaBytes === undefined ? {} : { etcdQuotaBytes: options.etcdQuotaBytes }),
      ...(options.podLimit === undefined ? {} : { podLimit: options.podLimit }),
      ...(options.preset === undefined ? {} : { preset: options.preset }),
      ...(options.local === undefined ? {} : { local: options.local }),
      ...(options.runtime === undefined ? {} : { runtime: options.runtime }),
      ...(options.images === undefined ? {} : { images: options.images }),
      ...this.#features.reduce<ClusterOptions>((all, feature) => ({ ...all, ...feature.clusterOptions?.() }), {}),
      ...(keySecret === undefined ? {} : { keySecret }),
      ...(resume === undefined ? {} : { resume }),
      ...(options.compaction === undefined ? {} : { compaction: options.compaction }),
      ...(this.extras.historyLimits ?? historyLimits(options.historyMegabytes)),
      ...(this.extras.processes === undefined ? {} : { processes: this.extras.processes }),
      ...this.extras.clusterOptions,
    });
  }

  /**
   * `prepare` runs the new cluster itself, before the start counts as complete. `resume`: the saved state to continue.
   */
  async start(options: LabOptions, prepare?: (cluster: Cluster) => void, resume = this.#resume): Promise<LabState> {
    return this.#boot(this.#create(options, { isLesson: prepare !== undefined, resume }), options, prepare);
  }

  /** Like `start`, but the cluster boots only if `replace` hasn't replaced it with one that is running already. */
  async startOrReplace(options: LabOptions, resume: SavedState, replace: () => Promise<void>): Promise<LabState> {
    const cluster = this.#create(options, { isLesson: false, resume });
    const starts = this.#starts;
    await replace();
    if (this.#starts !== starts) return this.state();
    if (this.#cluster === cluster) return this.#boot(cluster, options, undefined);
    this.#isBooting = false;
    this.#pace?.set({ paused: options.paused ?? false, speed: options.speed ?? 1 });
    return this.state();
  }

  #create(options: LabOptions, start: Start): Cluster {
    this.#beginStart(options, start);
    this.#options = this.clusterOptionsFor(options, start.resume);
    const cluster = createCluster(this.#options);
    this.#setCluster(cluster, OTHER_START);
    this.afterChange();
    return cluster;
  }

  async #boot(cluster: Cluster, options: LabOptions, prepare: ((cluster: Cluster) => void) | undefined) {
    const { resume } = this.#options;
    const isBooted = createBootCheck(cluster);
    const isStarted = (): boolean =>
      this.extras.feature?.hasStarted() ??
      (isBooted() && !this.#features.some((feature) => feature.delaysBoot?.(cluster)));
    await this.#pace?.runFast(
      cluster.nowUs + (resume === undefined ? bootLimitUs(cluster) : RESUME_LIMIT_US),
      isStarted,
    );
    // Another start has replaced this cluster meanwhile, and sets the state itself.
    if (this.#cluster !== cluster) return this.state();
    if (this.#failure === '' && resume === undefined && !cluster.boot().every((step) => step.done))
      this.#failure = `the cluster did not start within ${Math.round(bootLimitUs(cluster) / 1_000_000)} virtual seconds`;
    return this.#completeStart(cluster, options, prepare);
  }

  /** Like `start`, for a lesson whose cluster is in its starting state already. */
  startWaiting(waiting: WaitingCluster, options: LabOptions, prepare: () => void): LabState {
    this.#beginStart(options, { isLesson: true, resume: undefined });
    this.#options = waiting.options;
    this.#dateLagMs = this.platform.dateMs() - waiting.createdMs;
    this.#setCluster(waiting.cluster, OTHER_START);
    return this.#completeStart(waiting.cluster, options, prepare);
  }

  /** Runs a cluster that has started elsewhere, in real time. It has nothing to do with the present one. */
  adopt(cluster: Cluster, options: ClusterOptions): void {
    for (const feature of this.#features) feature.beforeStart?.({ isLesson: true, resume: undefined, isAdopted: true });
    this.#options = options;
    this.#failure = '';
    this.#followsDate = true;
    this.#dateLagMs = 0;
    this.#isBooting = this.#isPreparing = false;
    this.#setCluster(cluster, OTHER_START);
    this.#pace?.set({ paused: false });
  }

  /** Replaces the cluster after a rewind. The new one runs at the same speed, or is paused too. */
  replaceCluster(cluster: Cluster, options = this.#options): void {
    this.#options = options;
    for (const feature of this.#features) feature.beforeReplace?.(cluster, options);
    const paused = this.#pace?.paused ?? true;
    const speed = this.#pace?.speed ?? 1;
    this.#setCluster(cluster, 'the cluster was rewound before the answer came');
    this.#failure = '';
    this.changeCount++;
    for (const feature of this.#features) feature.afterReplace?.(cluster);
    this.#pace?.set({ paused, speed });
  }

  /** Stops the cluster for good. Pending and later inputs fail with the reason. */
  end(reason: string): void {
    this.#pace?.stop();
    this.#failure = reason;
    this.#cancelPending(reason);
  }

  throwIfFailed(): void {
    if (this.#failure !== '') throw clusterStopped(this.#failure);
  }

  /**
   * Applies an input with `put` and waits for its answer. The promise is rejected if the cluster is replaced or fails
   * before.
   */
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
      // A method may send further requests later, and each one must wake the cluster.
      this.#afterInput();
    });
  }

  /** Applies an action, which a rewind runs again, and waits for its result. */
  act<Result>(action: Action<Result>): Promise<Result> {
    return this.waitForAnswer((cluster, resolve) => cluster.act(action, resolve));
  }

  /** Changes a process or machine. Returns false if it does not exist, or is already in the wanted state. */
  applyFault(
    fault: Extract<
      Input,
      {
        readonly type:
          | 'fault'
          | 'repair'
          | 'backup'
          | 'kill'
          | 'restart'
          | 'machine'
          | 'controlPlane'
          | 'worker'
          | 'registry';
      }
    >,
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
    return new Promise((resolve) => this.platform.after(0, resolve));
  }

  /** Runs as fast as it can for `ms` of virtual time, or until `stop` returns true. */
  async runFast(ms: number, stop: (cluster: Cluster) => boolean): Promise<LabState> {
    const cluster = this.#input();
    await this.#pace?.runFast(cluster.nowUs + Math.round(ms * 1000), stop);
    return this.state();
  }

  userFiles(): Promise<UserFiles> {
    return this.extras.userFiles?.() ?? Promise.reject(new Error('this cluster cannot use the files of the computer'));
  }

  state(): LabState {
    const cluster = this.#cluster;
    const state: LabState = {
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
      boot: this.#isBooting && this.extras.hidesBoot !== true ? (cluster?.boot() ?? []) : [],
      ...(cluster && { kubernetes: described(cluster.parts.store.release) }),
      ...(cluster && trafficState(cluster)),
      ...(this.isIsolated && { isIsolated: true }),
      ...(cluster?.keyRisk && { keyRisk: cluster.keyRisk }),
    };
    for (const feature of this.#features) Object.assign(state, feature.stateFields?.());
    return state;
  }

  /** Call this after every slice and request: sends changes to the observers, and schedules the next slice. */
  afterChange(): void {
    const cluster = this.#cluster;
    if (cluster === undefined) return;
    for (const feature of this.#features) feature.afterChange?.(cluster);
    const state = this.state();
    const nowMs = this.platform.nowMs();
    if (nowMs - this.#lastStateMs >= STATE_EVERY_MS || !isUnchanged(state, this.#lastState)) {
      this.#lastState = state;
      this.#lastStateMs = nowMs;
      this.post({ event: 'state', state });
    }
    this.#pace?.wake();
  }

  /**
   * Applies the reply of a server on this computer. The rest of its request runs ahead of real time, like its
   * beginning.
   */
  putReply(apply: () => void): void {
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
  current(): CurrentCluster | undefined {
    if (this.#cluster === undefined || this.#pace === undefined || this.#failure !== '') return undefined;
    this.#pace.catchUp();
    return { cluster: this.#cluster, pace: this.#pace };
  }

  #beginStart(options: LabOptions, start: Start): void {
    for (const feature of this.#features) feature.beforeStart?.(start);
    this.#starts++;
    this.#isBooting = true;
    this.#isPreparing = start.isLesson;
    this.#failure = '';
    this.#followsDate = options.timeOfDay ?? false;
    this.#dateLagMs = 0;
    // Only the first start continues the saved cluster.
    this.#resume = undefined;
  }

  #completeStart(cluster: Cluster, options: LabOptions, prepare: ((cluster: Cluster) => void) | undefined): LabState {
    this.#isBooting = false;
    for (const feature of this.#features) feature.afterBoot?.(cluster);
    try {
      if (this.#failure === '') prepare?.(cluster);
    } finally {
      this.#isPreparing = false;
      this.#pace?.set({ paused: options.paused ?? false, speed: options.speed ?? 1 });
    }
    return this.state();
  }

  /**
   * Called after a request of a client. While the cluster is paused or in slow motion, the next slice brings
   * no answer. So the state shows the pending request at once.
   */
  #afterInput(): void {
    const { paused = true, speed = 1 } = this.#pace ?? {};
    if (paused || (speed !== 'max' && speed < 1)) this.afterChange();
    else this.#pace?.wake();
  }

  /** Returns the cluster for an input, after its clock has caught up with real time. */
  #input(): Cluster {
    const cluster = this.cluster;
    this.throwIfFailed();
    this.changeCount++;
    this.#pace?.catchUp();
    return cluster;
  }

  /** `reason`: the error for callers that wait for an answer of the previous cluster. */
  #setCluster(cluster: Cluster, reason: string): void {
    this.#pace?.stop();
    this.#cancelPending(reason);
    this.#cluster = cluster;
    this.extras.onCluster?.(cluster, this.#options);
    for (const feature of this.#features) feature.onCluster?.(cluster, this.#options);
    this.#pace = new Pace(
      cluster,
      withDateLag(this.platform, this.#dateLagMs),
      () => this.afterChange(),
      (error) => this.#fail(error),
      this.#followsDate,
    );
    const callers = this.#features.filter(({ awaitsReply }) => awaitsReply !== undefined);
    this.#pace.awaitsReply = () => callers.some((feature) => feature.awaitsReply?.());
    const observers = this.#features.filter(({ afterEvent }) => afterEvent !== undefined);
    // Each of them must see the event, also when another one pauses the cluster.
    this.#pace.afterEvent = () =>
      observers.reduce((pauses, feature) => feature.afterEvent?.() === true || pauses, false);
  }

  #cancelPending(reason: string): void {
    for (const cancel of this.#pending) cancel(reason);
    this.#pending.clear();
    this.gateway.endAll();
    for (const feature of this.#features) feature.onEnd?.();
  }

  #fail(error: unknown): void {
    this.end(textToSend(error, bugInCrash));
    this.afterChange();
  }
}

function withDateLag(platform: Platform, lagMs: number): Platform {
  return {
    nowMs: () => platform.nowMs(),
    dateMs: () => platform.dateMs() - lagMs,
    after: (ms, act) => platform.after(ms, act),
  };
}

const descriptions = new WeakMap<Release, RunningRelease>();

/** One object for each release, because the state is made and compared after every slice. */
function described(release: Release): RunningRelease {
  const { version, minor, switches: featureGates } = release;
  const description = descriptions.get(release) ?? { version, minor, featureGates, detail: releaseDetail(release) };
  descriptions.set(release, description);
  return description;
}

/**
 * Compares all fields except the times and the revision. It runs after every slice. So it compares the fields first
 * that change most often, and formats no text before the last one.
 */
function isUnchanged(state: LabState, other: LabState | undefined): boolean {
  return (
    other !== undefined &&
    state.idle === other.idle &&
    state.newest === other.newest &&
    state.past === other.past &&
    state.trafficTo?.length === other.trafficTo?.length &&
    state.kubernetes === other.kubernetes &&
    state.phase === other.phase &&
    state.paused === other.paused &&
    state.speed === other.speed &&
    state.failure === other.failure &&
    state.waiting.length === other.waiting.length &&
    state.waiting.every((text, index) => text === other.waiting[index]) &&
    JSON.stringify(state.boot) === JSON.stringify(other.boot)
  );
}
