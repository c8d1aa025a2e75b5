// Runs the probes of one container and counts their results. It reports when a probe starts to succeed or fail.
// Models pkg/kubelet/prober/worker.go.
import { lastChange } from '../../../base/sim/last-changes.ts';
import { alongWith } from '../../../base/sim/further-causes.ts';
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Context, Sim, SpanId, Task, Timer } from '../../../base/sim/sim.ts';
import { noteForgotten, findInPod, type ProbeKind, type ProbeRecord, recordInPod } from '../pod-records.ts';
import type { ProbedPage } from '../images/health-paths.ts';
import type { CriContainer, ProbeAction, ProbeResult } from '../runtime/cri.ts';
import type { ProbePlan } from '../runtime/run-types.ts';
import type { ProbeVerdict } from './pass-facts.ts';
import type { RuntimeClient } from './runtime-client.ts';
import { addSample } from '../samples.ts';
import { expandProbeCommand } from '../../../api/core/pod/variables/variables.ts';

export interface ProbeHooks {
  /** Probes run at whole periods after this time. Without it, a period begins with each result. */
  readonly firstTickUs: number | undefined;
  /**
   * For a container that was ready before a reload: until then, it gets a probe each second, and only a success counts.
   */
  readonly settlesAtUs?: number | undefined;
  /** Whether the probe begins with a success, from before a restart of the kubelet. */
  hasPassed(kind: ProbeKind): boolean;
  /** A probe failed once. Upstream records an event for each failure. */
  failed(kind: ProbeKind, output: string, ctx: Context): void;
  /** A probe counts as a success, although it may not have tested anything. */
  warned(kind: ProbeKind, output: string, ctx: Context): void;
  /** A probe could not run, so its result does not count. */
  errored(kind: ProbeKind, error: string, ctx: Context): void;
  /** A probe reached its success or failure threshold, and its verdict changed. */
  changed(verdict: ProbeVerdict, ctx: Context): void;
}

interface ProbeState {
  /**
   * The revision of the last refreshed file that the pod has read, and of the one that came with the present result.
   */
  revision?: number | undefined;
  changedAt?: number | undefined;
  readonly kind: ProbeKind;
  readonly probe: Probe;
  /** Startup and readiness probes begin without a verdict, liveness probes with success. */
  verdict: boolean | undefined;
  /** Number of consecutive equal results. */
  equalResults: number;
  lastResult: boolean | undefined;
  timer: Timer | undefined;
  /** One of its ticks. */
  tickUs: number | undefined;
  isRunning: boolean;
  /** When it runs out of turn, unless it has passed by then. */
  triggerUs: number | undefined;
  /** The pod's newest input at the last probe, and the one with which the result changed. For the trace only. */
  input?: SpanId | undefined;
  changedBy?: SpanId | undefined;
  /** Only for observers: the latest equal results, and whether any verdict was a success. */
  record: ProbeRecord | undefined;
  hadPassed: boolean;
}

/**
 * For this time, startup and readiness probes run in the foreground until their first success, because the user waits
 * for it.
 */
const FOREGROUND_US = 300_000_000;
const SECOND_US = 1_000_000;
const MAX_OUTPUT_LENGTH = 200;
const MAX_RECENT_RESULTS = 32;
const MAX_OUTPUTS = 3;

export class ContainerProbes {
  readonly #sim: Sim;
  readonly #runtime: RuntimeClient;
  readonly #container: CriContainer;
  readonly #spec: Container;
  readonly #cause: Context;
  readonly #hooks: ProbeHooks;
  readonly #states: readonly ProbeState[];
  /** Only for observers. */
  readonly #plan: ProbePlan | undefined;
  /** The next pass only explains that readiness has failed from the start. Upstream has no such pass. */
  #skipsTrigger = false;
  #stopped = false;
  #onlyReadiness = false;

  constructor(
    sim: Sim,
    runtime: RuntimeClient,
    container: CriContainer,
    spec: Container,
    cause: Context,
    hooks: ProbeHooks,
  ) {
    this.#sim = sim;
    this.#runtime = runtime;
    this.#container = container;
    this.#spec = spec;
    this.#cause = cause;
    this.#hooks = hooks;
    const run = findInPod(sim, container.podUid, 'run', (each) => each.container.id === container.id);
    if (run !== undefined) run.probePlan = { hasTicks: hooks.firstTickUs !== undefined };
    this.#plan = run?.probePlan;
    this.#states = [
      stateOf('startup', spec.startupProbe),
      stateOf('readiness', spec.readinessProbe),
      stateOf('liveness', spec.livenessProbe),
    ].filter((state) => state !== undefined);
    for (const state of this.#states) {
      if (hooks.hasPassed(state.kind)) state.verdict = true;
      state.tickUs = hooks.firstTickUs;
      if (state.kind === 'readiness' && state.tickUs !== undefined) {
        state.tickUs = sim.clock.nowUs;
        // Upstream's first result, "not ready", causes another pass after the next relist. Simplified: only its trigger
        // happens.
        state.triggerUs = sim.clock.nowUs + SECOND_US;
      }
      if (state.kind !== 'startup' || state.verdict !== true) this.#arm(state, this.#delayUs(state));
    }
  }

  /**
   * Each pass probes a container that has started but is not ready, and the period begins anew. Models UpdatePodStatus.
   */
  triggerReadiness(): void {
    const state = this.#states.find(({ kind }) => kind === 'readiness');
    const skips = this.#skipsTrigger;
    this.#skipsTrigger = false;
    if (skips || state?.tickUs === undefined || !this.isStarted || this.isReady) return;
    state.triggerUs = this.#sim.clock.nowUs;
    if (state.isRunning) return;
    state.timer?.cancel();
    this.#arm(state, this.#delayUs(state));
  }

  get isStarted(): boolean {
    return this.#has('startup') ? this.#verdict('startup') === true : true;
  }

  get isReady(): boolean {
    return this.#has('readiness') ? this.#verdict('readiness') === true : true;
  }

  /** Stops the startup and liveness probes. The verdict of the startup probe remains. */
  keepReadiness(): void {
    this.#onlyReadiness = true;
    for (const state of this.#states) if (state.kind !== 'readiness') state.timer?.cancel();
  }

  stop(): void {
    this.#stopped = true;
    for (const state of this.#states) state.timer?.cancel();
  }

  #has(kind: ProbeKind): boolean {
    return this.#states.some((state) => state.kind === kind);
  }

  #verdict(kind: ProbeKind): boolean | undefined {
    return this.#states.find((state) => state.kind === kind)?.verdict;
  }

  /**
   * Until the next run. `lastUs`: when the one began that has just ended. A tick that it has outlasted is due at once.
   */
  #delayUs(state: ProbeState, lastUs?: number): number {
    if (this.#isSettling(state)) return lastUs === undefined ? 0 : SECOND_US;
    const { probe, tickUs, triggerUs, verdict } = state;
    const { nowUs } = this.#sim.clock;
    const periodUs = (probe.periodSeconds ?? 10) * SECOND_US;
    const allowedUs = this.#container.startedAtUs + (probe.initialDelaySeconds ?? 0) * SECOND_US;
    if (tickUs === undefined) return lastUs === undefined ? Math.max(0, allowedUs - nowUs) : periodUs;
    // The delay counts from the start time in the status, which has whole seconds.
    const fromUs = Math.max(allowedUs - (allowedUs % SECOND_US), lastUs === undefined ? nowUs : lastUs + 1);
    const next = (sinceUs: number): number =>
      sinceUs + Math.max(0, Math.ceil((fromUs - sinceUs) / periodUs)) * periodUs;
    const isTriggered = triggerUs !== undefined && verdict !== true && triggerUs <= next(tickUs);
    return Math.max(0, next(isTriggered ? triggerUs : tickUs) - nowUs);
  }

  /**
   * Simplified: a real kubelet waits for the initial delay after a reboot. After a reload, the user expects the
   * application back.
   */
  #isSettling({ kind, verdict }: ProbeState): boolean {
    return kind !== 'liveness' && verdict === undefined && this.#sim.clock.nowUs < (this.#hooks.settlesAtUs ?? 0);
  }

  #arm(state: ProbeState, delayUs: number): void {
    const ctx = this.#context(state, delayUs);
    if (this.#plan !== undefined) this.#plan[state.kind] = this.#sim.clock.nowUs + delayUs;
    state.timer = this.#sim.clock.after(delayUs, ctx.background, () => this.#sim.spawn(this.#probeOnce(state, ctx)));
  }

  #context(state: ProbeState, delayUs: number): Context {
    const ageUs = this.#sim.clock.nowUs + delayUs - this.#container.startedAtUs;
    const awaited = state.kind !== 'liveness' && state.verdict !== true && ageUs < FOREGROUND_US;
    return awaited ? this.#cause : { span: this.#cause.span, background: true };
  }

  *#probeOnce(state: ProbeState, ctx: Context): Task<void> {
    const { kind, probe } = state;
    const beganUs = this.#sim.clock.nowUs;
    if (state.triggerUs !== undefined && state.triggerUs <= beganUs) {
      state.tickUs = beganUs;
      state.triggerUs = undefined;
    }
    state.isRunning = true;
    // Readiness and liveness probes wait for the startup probe, which ends with its first success.
    const isSettling = this.#isSettling(state);
    const waits = kind !== 'startup' && !this.isStarted;
    if (!waits) {
      const answer = yield* this.#ask(probe, ctx);
      if (this.#stopped || (this.#onlyReadiness && kind !== 'readiness')) return;
      if ('error' in answer) {
        this.#record(state, 'errored', 0, answer.error);
        this.#hooks.errored(kind, answer.error, ctx);
      } else if (answer.success || !isSettling) this.#take(state, answer, ctx);
      if (kind === 'startup' && state.verdict === true) return this.#probeReadinessNow();
      // The container will be stopped. A new container gets new probes.
      if (kind !== 'readiness' && state.verdict === false) return;
    }
    state.isRunning = false;
    if (!this.#stopped) this.#arm(state, this.#delayUs(state, beganUs));
  }

  /**
   * Without ticks: a container that has started does not wait for the next period of its readiness probe. Its initial
   * delay still counts.
   */
  #probeReadinessNow(): void {
    const state = this.#states.find(({ kind }) => kind === 'readiness');
    if (state === undefined || state.tickUs !== undefined || this.#stopped) return;
    state.timer?.cancel();
    this.#arm(state, this.#delayUs(state));
  }

  *#ask(probe: Probe, ctx: Context): Task<ProbeResult | { readonly error: string }> {
    const containerId = this.#container.id;
    if (probe.exec !== undefined)
      return yield* this.#run(expandProbeCommand(probe.exec.command ?? [], this.#spec), probe.timeoutSeconds ?? 1, ctx);
    const problem = portProblem(probe, this.#spec);
    if (problem !== undefined) return { error: problem };
    const action = actionOf(probe, this.#spec, `kube-probe/${releaseOf(this.#sim).minor}`);
    const answered = yield* this.#runtime.call(ctx, 'Probe', { containerId, action });
    return answered.ok ? answered.value : { error: answered.message };
  }

  /** Models pkg/probe/exec/exec.go. */
  *#run(
    command: readonly string[],
    timeoutSeconds: number,
    ctx: Context,
  ): Task<ProbeResult | { readonly error: string }> {
    const request = { containerId: this.#container.id, command, timeoutMs: timeoutSeconds * 1000 };
    const ended = yield* this.#runtime.call(ctx, 'ExecSync', request);
    if (ended.ok) return { success: ended.value.exitCode === 0, output: ended.value.output };
    if (ended.code !== 'DeadlineExceeded') return { error: ended.message };
    return { success: false, output: `command timed out: "${command.join(' ')}" timed out after ${timeoutSeconds}s` };
  }

  #record(state: ProbeState, result: ProbeRecord['result'], threshold: number, output: string): ProbeRecord {
    const atUs = this.#sim.clock.nowUs;
    if (state.record?.result !== result) {
      const { name, podUid } = this.#container;
      state.record = {
        kind: 'probe',
        name,
        atUs,
        probe: state.kind,
        result,
        threshold,
        count: 0,
        lastUs: atUs,
        recentUs: [],
        outputs: [],
        decidedUs: undefined,
      };
      recordInPod(this.#sim, podUid, state.record);
    }
    state.record.count += 1;
    state.record.lastUs = atUs;
    if (state.record.recentUs.push(atUs) > MAX_RECENT_RESULTS) state.record.recentUs.shift();
    if (result !== 'passed') addSample(state.record.outputs, atUs, output, MAX_OUTPUTS);
    const oldestUs = state.record.outputs[0]?.atUs ?? 0;
    if (oldestUs > state.record.atUs) noteForgotten(this.#sim, this.#container.podUid, oldestUs);
    return state.record;
  }

  #take(state: ProbeState, { success, output, isWarning }: ProbeResult, ctx: Context): void {
    const { kind, probe } = state;
    state.equalResults = state.lastResult === success ? state.equalResults + 1 : 1;
    const input = lastChange(this.#sim, 'new input', this.#container.podUid);
    if (state.lastResult === !success) state.changedBy = input === state.input ? undefined : input;
    const revision = lastChange(this.#sim, 'read revision', this.#container.podUid);
    if (state.lastResult === !success) state.changedAt = revision === state.revision ? undefined : revision;
    state.input = input;
    state.revision = revision;
    state.lastResult = success;
    if (!success) this.#hooks.failed(kind, output, ctx);
    if (isWarning === true) this.#hooks.warned(kind, output, ctx);
    const needed = success ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3);
    const record = this.#record(state, success ? 'passed' : 'failed', needed, output);
    if (state.equalResults < needed || state.verdict === success) return;
    if (kind === 'readiness') this.#skipsTrigger = !success && state.verdict === undefined;
    state.hadPassed ||= state.verdict === true;
    state.verdict = success;
    record.decidedUs = record.lastUs;
    const verdict: ProbeVerdict = {
      name: record.name,
      probe: kind,
      spec: probe,
      hasPassed: success,
      hadPassed: state.hadPassed,
      threshold: needed,
      revision: state.changedAt,
      output: success ? '' : output.slice(0, MAX_OUTPUT_LENGTH),
      ageUs: record.lastUs - this.#container.startedAtUs,
    };
    // A new verdict changes the pod's status, so it continues in the foreground.
    this.#hooks.changed(verdict, alongWith({ span: ctx.span, background: false }, state.changedBy));
  }
}

function stateOf(kind: ProbeKind, probe: Probe | undefined): ProbeState | undefined {
  if (probe === undefined) return undefined;
  return {
    kind,
    probe,
    verdict: kind === 'liveness' ? true : undefined,
    equalResults: 0,
    lastResult: undefined,
    timer: undefined,
    tickUs: undefined,
    isRunning: false,
    triggerUs: undefined,
    record: undefined,
    hadPassed: false,
  };
}

/** For a probe or lifecycle hook that connects to a port. */
export function actionOf(probe: Probe, container: Container, userAgent: string): ProbeAction {
  const { httpGet, grpc, tcpSocket } = probe;
  if (grpc !== undefined)
    return { kind: 'grpc', port: grpc.port, service: grpc.service ?? '', timeoutSeconds: probe.timeoutSeconds ?? 1 };
  if (httpGet === undefined) {
    const { port = 0, host = '' } = tcpSocket ?? {};
    return {
      kind: 'tcp',
      port: portNumber(port, container),
      ...(host === '' ? {} : { host, timeoutSeconds: probe.timeoutSeconds ?? 1 }),
    };
  }
  const { port, path = '/', scheme, host, httpHeaders } = httpGet;
  return {
    kind: 'http',
    port: portNumber(port, container),
    path,
    userAgent,
    timeoutSeconds: probe.timeoutSeconds ?? 1,
    ...(httpHeaders === undefined ? {} : { headers: httpHeaders }),
    scheme: scheme === 'HTTPS' ? 'https' : 'http',
    ...(host === undefined || host === '' ? {} : { host }),
  };
}

/**
 * What is wrong with a port name that the container does not have. Models ResolveContainerPort in pkg/probe/util.go.
 */
function portProblem({ httpGet, tcpSocket }: Probe, container: Container): string | undefined {
  const port = (httpGet ?? tcpSocket)?.port;
  if (typeof port !== 'string' || portNumber(port, container) > 0) return undefined;
  return `strconv.Atoi: parsing "${port}": invalid syntax`;
}

function portNumber(port: number | string, container: Container): number {
  return typeof port === 'number' ? port : (container.ports?.find((each) => each.name === port)?.containerPort ?? 0);
}

/** The ports that probes and lifecycle hooks connect to. */
export function probedPorts(container: Container): readonly number[] {
  const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  return [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].flatMap((handler) => {
    if (handler === undefined) return [];
    const port =
      handler.httpGet?.port ?? handler.tcpSocket?.port ?? ('grpc' in handler ? handler.grpc?.port : undefined);
    return port === undefined ? [] : [portNumber(port, container)];
  });
}

export function probedPages(container: Container): readonly ProbedPage[] {
  const { startupProbe, readinessProbe, livenessProbe } = container;
  const requests = [startupProbe, readinessProbe, livenessProbe].flatMap((probe) => probe?.httpGet ?? []);
  return requests.map(({ port, path = '/' }) => ({ port: portNumber(port, container), path }));
}
