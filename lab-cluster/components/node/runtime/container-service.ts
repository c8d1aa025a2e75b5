// Creates, starts, stops and removes containers. Their programs define what the processes do.
// Models containerd's internal/cri/server container_create.go, container_start.go and container_stop.go.
import { lastChange, recordChange } from '../../../base/sim/last-changes.ts';
import { alongWith } from '../../../base/sim/further-causes.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import { ownOptions } from '../images/conditions/start-paths.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { recordInPod, findInPod } from '../pod-records.ts';
import { freezeSubPaths, podVolumes } from '../pod-volumes.ts';
import { builtImageProblem, plannedEntry, withImageSettings } from './built-entry.ts';
import { definitionFor, endComponent, startComponent } from './component-process.ts';
import { createSystem, openSystem, systemsOf } from './container-systems.ts';
import type { ContainerConfig, ContainerResources, CriReply, CriSandbox } from './cri.ts';
import { aboutUs, type Daemon, emit, endPodSpan, putContainer } from './daemon.ts';
import { callFailed, containerCreated, containerExited, containerStarted, containerStopped } from './decisions.ts';
import { hexIdentifier } from './identifier.ts';
import { definitionOnNode, imageStatus } from './image-service.ts';
import { mountImages } from './image-volumes.ts';
import { lifetimeUs, type Program } from './program.ts';
import { lateProfileProblem, profileProblem } from './security-profiles.ts';
import { startObstacle } from './start-obstacles.ts';
import { besideTwins } from './twin-containers.ts';
import type { StartFailure } from './products/product.ts';
import { type ContainerRecord, containersOf, isAlive } from './container-table.ts';
import { lastLinesOf } from './log-chunks.ts';
import { entryAfterStart, isOwnProgram } from './start/start-entry.ts';
import { startGapsOf } from './start/start-gaps.ts';
import { hasStartScript, runStartScript } from './start/start-script.ts';
import { withoutInterpreter } from './start/missing-interpreter.ts';
import type { MissingInterpreter } from '../../../unix/system/executable.ts';
import { releasePid, pidOf } from '../kernel/pids.ts';
import { recordRun } from './run-records.ts';

const SIGKILL_EXIT_CODE = 137;
/** A first run longer than this counts as a server, whose end runs in the background. */
const LONG_RUN_US = 600_000_000;
/** The time until the parent notices that a process has ended. */
const REAP_US = 2_000;
/** What a process serves until one of its programs says more. */
const NO_SERVER: Program = { stages: [{ doing: 'working' }], exitCode: 0, ports: [] };
const WARM_START_MS = 1_000;
/** Simplified: all runtimes use the words of containerd. */
const CREATE_ERRORS: ReadonlyMap<ReturnType<typeof builtImageProblem>, string> = new Map([
  [
    'user',
    'failed to create containerd container: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount: no users found',
  ],
  ['command', 'failed to generate container spec: failed to generate spec: no command specified'],
]);

export function createContainer(
  daemon: Daemon,
  sandbox: CriSandbox,
  asked: ContainerConfig,
  ctx: Context,
  done: (reply: CriReply<ContainerRecord>, ctx: Context) => void,
): void {
  const { sim, table } = daemon;
  const image = imageStatus(daemon, asked.image);
  const found = image && definitionOnNode(daemon, image, asked.image);
  if (image === undefined || found === undefined) {
    return done({ ok: false, error: { code: 'NotFound', message: `image "${asked.image}": not found` } }, ctx);
  }
  const config = withImageSettings(found, asked);
  const unmounted = mountImages(daemon, sandbox, config);
  if (unmounted !== undefined) return done({ ok: false, error: { code: 'Unknown', message: unmounted } }, ctx);
  const span = sim.trace.start('runtime', ctx, { verb: 'create', object: nameOf(sandbox, config.name) });
  const definition = withWarmStart(definitionFor(daemon, found, sandbox, config), config);
  const rivals = serversOnSamePort(daemon, sandbox, definition);
  // They have their ports before this container starts.
  for (const { id } of rivals) openSystem(daemon, id);
  const planned = besideTwins(
    plannedEntry(definition, config, { sharesPort: rivals.length > 0 }),
    config,
    containersOf(table, sandbox.id),
  );
  sim.clock.after(aboutUs(sim, daemon.times.createMs), ctx.background, () => {
    const id = hexIdentifier(`container ${sandbox.config.podUid} ${config.name} ${config.attempt}`);
    const options =
      hasStartScript(definition) && isOwnProgram(planned)
        ? ownOptions(definition, config.command, config.args)
        : undefined;
    const start =
      options &&
      runStartScript(
        { id, sim, image: definition, config, sandbox, isAlive: (other) => isAlive(table, other) },
        { options },
      );
    const entry = start === undefined ? planned : entryAfterStart(planned, start);
    const container: ContainerRecord = {
      id,
      sandboxId: sandbox.id,
      podUid: sandbox.config.podUid,
      name: config.name,
      attempt: config.attempt,
      image: image.name,
      userSpecifiedImage: config.image,
      imageRef: `${daemon.product.imageIdPrefix}${image.ref}`,
      state: 'created',
      createdAtUs: sim.clock.nowUs,
      startedAtUs: 0,
      finishedAtUs: 0,
      exitCode: 0,
      reason: '',
      message: '',
      config,
      definition,
      argv: entry.argv,
      isProcess: entry.program === undefined,
      program: entry.program ?? NO_SERVER,
      gaps: startGapsOf({
        image: definition,
        asked,
        config,
        entry: start?.met?.effect === 'exit' ? undefined : entry,
        hasUnknownFiles: ({ volume }) =>
          podVolumes(sim.machine).get(`${sandbox.config.podUid}/${volume}`)?.hasUnknownFiles === true,
      }),
      ...(start !== undefined && (start.problem !== undefined || entry.program === undefined) && { start }),
      cause: span,
    };
    const problem =
      CREATE_ERRORS.get(builtImageProblem(definition, config)) ??
      profileProblem(daemon, config) ??
      (daemon.product.findsCommandEarly ? commandProblem(daemon, container, sandbox) : undefined);
    if (problem !== undefined) {
      endPodSpan(daemon, span, container.podUid, callFailed({ message: problem }), 1);
      return done({ ok: false, error: { code: 'Unknown', message: problem } }, span);
    }
    table.bySandbox.set(sandbox.id, (table.bySandbox.get(sandbox.id) ?? []).concat(id));
    endPodSpan(daemon, span, container.podUid, containerCreated({ name: config.name, id, image: image.name }));
    putContainer(daemon, container, span);
    done({ ok: true, value: container }, span);
  });
}

function withWarmStart(definition: ImageDefinition, { isWarm }: ContainerConfig): ImageDefinition {
  return isWarm === true && definition.startMs > WARM_START_MS ? { ...definition, startMs: WARM_START_MS } : definition;
}

/** The running containers of a pod whose servers listen on a port that another image's server needs, too. */
function serversOnSamePort(
  { table }: Daemon,
  { id }: CriSandbox,
  { server, ports = [] }: ImageDefinition,
): readonly ContainerRecord[] {
  if (server === undefined) return [];
  return containersOf(table, id).filter(
    ({ state, definition }) =>
      state === 'running' &&
      definition.server !== undefined &&
      definition.ports?.some((port) => ports.includes(port)) === true,
  );
}

export function startContainer(
  daemon: Daemon,
  containerId: string,
  ctx: Context,
  done: (reply: CriReply<ContainerRecord>, ctx: Context) => void,
): void {
  const { sim, table } = daemon;
  const planned = table.containers.get(containerId);
  const sandbox = table.sandboxes.get(planned?.sandboxId ?? '');
  if (planned === undefined || sandbox === undefined) return done(noSuchContainer(containerId), ctx);
  const span = sim.trace.start('runtime', ctx, { verb: 'start', object: nameOf(sandbox, planned.name) });
  sim.clock.after(aboutUs(sim, daemon.times.startMs), ctx.background, () => {
    const nowUs = sim.clock.nowUs;
    pidOf(sim.machine, containerId);
    const run = recordRun(daemon, planned, sandbox);
    freezeSubPaths(sim.machine, planned.podUid, planned.config.mounts);
    const failure =
      lateProfileProblem(daemon, planned) ??
      startObstacle(daemon, planned) ??
      (planned.isProcess ? startProcess(daemon, planned, sandbox, span) : undefined);
    const created = failure !== undefined && 'script' in failure ? withoutInterpreter(planned, failure) : planned;
    if (failure !== undefined && 'answer' in failure) {
      const { answer, ...end } = failure;
      if (run !== undefined) run.startFailure = end;
      endPodSpan(daemon, span, planned.podUid, callFailed({ message: answer }), end.exitCode);
      putContainer(daemon, { ...created, ...end, state: 'exited', finishedAtUs: nowUs, cause: span }, span);
      return done({ ok: false, error: { code: 'Unknown', message: answer } }, span);
    }
    const durationUs = created.isProcess ? undefined : lifetimeUs(created.program);
    const running: ContainerRecord = {
      ...created,
      state: 'running',
      startedAtUs: nowUs,
      cause: span,
      ...(durationUs === undefined ? {} : { endsAtUs: nowUs + durationUs, endsWith: naturalEnd(created) }),
    };
    const program = created.isProcess ? created.argv[0] : undefined;
    endPodSpan(daemon, span, created.podUid, containerStarted({ name: created.name, program, durationUs }));
    putContainer(daemon, running, span);
    startComponent(daemon, running, sandbox, span);
    scheduleEnd(daemon, running);
    // The other containers see its process.
    if (sandbox.config.sharesProcesses === true) openSystem(daemon, containerId);
    done({ ok: true, value: running }, span);
  });
}

/** Starts the entry point. Returns why, if it does not start. */
function startProcess(
  daemon: Daemon,
  container: ContainerRecord,
  sandbox: CriSandbox,
  ctx: Context,
): StartFailure | MissingInterpreter | undefined {
  const { product, sim } = daemon;
  const system = createSystem(daemon, container, sandbox, ctx);
  const started = system.mountError === undefined ? system.begin(container.argv) : undefined;
  if (started?.ok === true) return undefined;
  systemsOf(sim.machine).delete(container.id);
  const missing = started?.missing;
  // An image with unknown files may have the interpreter.
  if (missing !== undefined && (missing.interpreter.endsWith('\r') || container.definition.contents !== 'any'))
    return missing;
  const why =
    started === undefined ? (system.mountError ?? '') : product.commandError(container.argv[0] ?? '', started.error);
  return product.startFailure(container.id, why);
}

/** Looks whether the entry point could start. */
function commandProblem(daemon: Daemon, container: ContainerRecord, sandbox: CriSandbox): string | undefined {
  if (!container.isProcess) return undefined;
  const { product, sim } = daemon;
  const system = createSystem(daemon, container, sandbox, container.cause);
  systemsOf(sim.machine).delete(container.id);
  const error = system.mountError === undefined ? system.whyNoStart(container.argv) : undefined;
  const why = error === undefined ? system.mountError : product.commandError(container.argv[0] ?? '', error);
  return why === undefined ? undefined : product.startFailure(container.id, why).answer;
}

/** Sends SIGTERM now and SIGKILL after `timeoutMs`. Calls `done` when the container has ended. */
export function stopContainer(
  daemon: Daemon,
  containerId: string,
  timeoutMs: number,
  ctx: Context,
  done: () => void,
): void {
  const { sim, table } = daemon;
  const container = table.containers.get(containerId);
  const sandbox = table.sandboxes.get(container?.sandboxId ?? '');
  if (container === undefined || container.state !== 'running' || sandbox === undefined) return done();
  const span = sim.trace.start('runtime', ctx, { verb: 'stop', object: nameOf(sandbox, container.name) });
  const callbacks = daemon.endCallbacks.get(containerId) ?? [];
  if (container.isProcess) recordChange(sim, 'stopped program', container.cause.span, span.span);
  const requestedAtUs = sim.clock.nowUs;
  const entry = container.isProcess ? systemsOf(sim.machine).get(containerId)?.program[0] : undefined;
  const isIgnored = container.fault === 'hang' || (entry?.ignores('TERM') ?? container.program.onTerm === undefined);
  const recordSignal = (signal: 'SIGTERM' | 'SIGKILL', atUs: Micros): void =>
    void recordInPod(sim, container.podUid, {
      kind: 'signal',
      name: container.name,
      atUs,
      signal,
      graceMs: timeoutMs,
      isIgnored,
    });
  if (timeoutMs > 0) recordSignal('SIGTERM', requestedAtUs);
  callbacks.push(() => {
    const { exitCode = 0, finishedAtUs = 0 } = table.containers.get(containerId) ?? {};
    const dueUs = requestedAtUs + timeoutMs * 1000;
    const wasKilled = exitCode === SIGKILL_EXIT_CODE && finishedAtUs >= dueUs;
    if (wasKilled) recordSignal('SIGKILL', Math.round(dueUs));
    endPodSpan(daemon, span, container.podUid, containerStopped({ wasKilled, graceMs: timeoutMs, exitCode }));
    done();
  });
  daemon.endCallbacks.set(containerId, callbacks);
  const stopping: ContainerRecord = { ...container, cause: span, stopRequested: true };
  if (container.isProcess) {
    table.containers.set(containerId, stopping);
    stopProcess(daemon, containerId, timeoutMs, ctx);
    return;
  }
  // Its end is computed. Its processes, if a client has woken them, save their data.
  const onTerm = container.fault === 'hang' ? undefined : container.program.onTerm;
  if (timeoutMs > 0 && onTerm !== undefined) systemsOf(sim.machine).get(containerId)?.signalEntry('TERM');
  const obeys = onTerm !== undefined && onTerm.afterMs <= timeoutMs;
  const afterUs = obeys ? aboutUs(sim, onTerm.afterMs) : Math.round(timeoutMs * 1000);
  const exitCode = obeys ? onTerm.exitCode : SIGKILL_EXIT_CODE;
  const endsAtUs = Math.min(sim.clock.nowUs + afterUs + REAP_US, container.endsAtUs ?? Number.MAX_SAFE_INTEGER);
  const updated: ContainerRecord =
    endsAtUs === container.endsAtUs
      ? stopping
      : { ...stopping, endsAtUs, endsWith: { exitCode, reason: reasonOf(exitCode), message: '' } };
  table.containers.set(containerId, updated);
  scheduleEnd(daemon, updated);
}

/** Linux protects process 1: it gets only the signals that it handles, and SIGKILL from outside. */
function stopProcess({ sim, table }: Daemon, containerId: string, timeoutMs: number, ctx: Context): void {
  const systems = systemsOf(sim.machine);
  if (timeoutMs > 0 && table.containers.get(containerId)?.fault !== 'hang')
    systems.get(containerId)?.signalEntry('TERM');
  sim.clock.after(timeoutMs * 1000, ctx.background, () => systems.get(containerId)?.signalEntry('KILL'));
}

const KEPT_LINES = 5;

/** A Job deletes a pod that has restarted too often, and observers still need its error. */
function keepLastLines(
  { sim, table }: Daemon,
  { id, podUid, exitCode, stopRequested, finishedAtUs }: ContainerRecord,
): void {
  const log = exitCode === 0 || stopRequested === true ? undefined : table.logs.get(id);
  const run = log && findInPod(sim, podUid, 'run', ({ container }) => container.id === id);
  if (log === undefined || run === undefined) return;
  const tail = log.between(log.tailFromUs(finishedAtUs), finishedAtUs);
  run.lastLines = lastLinesOf(tail, KEPT_LINES).map(({ text }) => text);
}

export function removeContainer(daemon: Daemon, containerId: string, ctx: Context): void {
  const { table } = daemon;
  const container = table.containers.get(containerId);
  if (container === undefined) return;
  daemon.endTimers.get(containerId)?.cancel();
  daemon.endTimers.delete(containerId);
  table.containers.delete(containerId);
  keepLastLines(daemon, container);
  table.logs.delete(containerId);
  releasePid(daemon.sim.machine, containerId);
  const siblings = table.bySandbox.get(container.sandboxId) ?? [];
  table.bySandbox.set(
    container.sandboxId,
    siblings.filter((id) => id !== containerId),
  );
  emit(daemon, { type: 'container', container, removed: true }, ctx);
}

/** Changes the limits of a container that runs. */
export function updateResources(
  daemon: Daemon,
  id: string,
  resources: ContainerResources,
  ctx: Context,
): CriReply<ContainerRecord> {
  const container = daemon.table.containers.get(id);
  if (container === undefined) return noSuchContainer(id);
  const updated: ContainerRecord = { ...container, config: { ...container.config, ...resources } };
  systemsOf(daemon.sim.machine).get(id)?.setLimits(resources);
  putContainer(daemon, updated, ctx);
  return { ok: true, value: updated };
}

/** Starts the timer for a container's end, if its end is known. */
export function scheduleEnd(daemon: Daemon, container: ContainerRecord): void {
  const { sim } = daemon;
  daemon.endTimers.get(container.id)?.cancel();
  if (container.endsAtUs === undefined) return;
  const inUs = Math.max(0, container.endsAtUs - sim.clock.nowUs);
  // Only the end of a first run or of a requested stop is foreground work. Otherwise a cluster with a crash loop would
  // never be idle.
  const isLong = container.endsAtUs - container.startedAtUs > LONG_RUN_US;
  const background =
    container.cause.background || (container.stopRequested !== true && (container.attempt > 0 || isLong));
  const timer = sim.clock.after(inUs, background, () => endContainer(daemon, container.id));
  daemon.endTimers.set(container.id, timer);
}

function endContainer(daemon: Daemon, containerId: string): void {
  const { sim, table } = daemon;
  daemon.endTimers.delete(containerId);
  const container = table.containers.get(containerId);
  if (container === undefined || container.state !== 'running') return;
  const { exitCode, reason, message } = container.endsWith ?? naturalEnd(container);
  const finishedAtUs: Micros = Math.min(container.endsAtUs ?? sim.clock.nowUs, sim.clock.nowUs);
  const sandbox = table.sandboxes.get(container.sandboxId);
  const object = sandbox === undefined ? container.name : nameOf(sandbox, container.name);
  const span = sim.trace.start('runtime', causeOfExit(daemon, container), { verb: 'exit', object });
  const { endsAtUs: _, ...rest } = container;
  const wasStopped = container.stopRequested === true;
  const record = recordInPod(sim, container.podUid, {
    kind: 'exit',
    name: container.name,
    atUs: finishedAtUs,
    ranUs: finishedAtUs - container.startedAtUs,
    exitCode,
    reason,
    wasStopped,
    memoryLimitBytes: container.config.memoryLimitBytes,
    message: wasStopped ? undefined : container.program.exitMessage,
  });
  endPodSpan(daemon, span, container.podUid, containerExited(record), exitCode);
  putContainer(daemon, { ...rest, state: 'exited', finishedAtUs, exitCode, reason, message }, span);
  systemsOf(sim.machine).get(containerId)?.signalEntry('KILL');
  endComponent(daemon, container, span);
  const callbacks = daemon.endCallbacks.get(containerId) ?? [];
  daemon.endCallbacks.delete(containerId);
  for (const act of callbacks) act();
}

/** A user's signal ends a container, and so does the file or the answer that its script waited for. */
function causeOfExit({ sim }: Daemon, { id, podUid, cause, isProcess, stopRequested }: ContainerRecord): Context {
  const input = isProcess ? lastChange(sim, 'new input', podUid) : undefined;
  if (input !== undefined) recordChange(sim, 'new input', podUid, undefined);
  return stopRequested === true ? cause : alongWith(cause, lastChange(sim, 'sent signal', id) ?? input);
}

function naturalEnd({ program }: ContainerRecord): { exitCode: number; reason: string; message: string } {
  const { exitCode, exitReason } = program;
  return { exitCode, reason: exitReason ?? reasonOf(exitCode), message: '' };
}

function reasonOf(exitCode: number): string {
  return exitCode === 0 ? 'Completed' : 'Error';
}

/** A container without a pod has only its own name. */
function nameOf(sandbox: CriSandbox, container: string): string {
  return sandbox.config.namespace === ''
    ? container
    : `pods/${sandbox.config.namespace}/${sandbox.config.podName}/${container}`;
}

function noSuchContainer(id: string): CriReply<never> {
  return {
    ok: false,
    error: { code: 'NotFound', message: `an error occurred when try to find container "${id}": not found` },
  };
}
