// One service of systemd: runs the commands of its unit, records how they end, and starts them again. Models
// src/core/service.c.
import type { Context, Micros, Sim, Timer } from '../../../base/sim/sim.ts';
import { daemonFailed, type StartProblem } from '../decisions.ts';
import { hostReader } from '../host-reader.ts';
import { addToJournal, INFORMATION, mainPids } from '../journal.ts';
import { nextPid } from '../kernel/pids.ts';
import { expandCommand } from './command-line.ts';
import { findProgram, folderErrorOf, type Launch, readEnvironment } from './launch.ts';
import { type Unit, valueOf } from './unit-file.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';

/** A program that is a process of the simulation, such as the kubelet. */
export interface Daemon {
  /** While this is true, a boot does not start the unit although it is enabled. */
  readonly waitsAtBoot?: () => boolean;
  /** Without `.service`. */
  readonly unit: string;
  /** What its program file holds. */
  readonly program: string;
  /** Its name in the cluster: `kubelet/node-1`. */
  readonly process: string;
  /** The number of its first process after a boot. */
  readonly firstPid: number;
  run(sim: Sim, launch: Launch): void;
}

export interface ServiceHost {
  /** Runs any other program of the machine. The result kills it. */
  runCommand(sim: Sim, launch: Launch): () => void;
  /** Makes the files of the machine's base system, which only such programs need. */
  installCommands(): void;
  unit(name: string): Unit;
}

export type ServiceState = 'dead' | 'start' | 'running' | 'exited' | 'auto-restart' | 'failed';
export type ServiceResult = 'success' | 'exit-code' | 'signal' | 'resources' | 'start-limit-hit';
export type ProcessEnd = { readonly code: number } | { readonly signal: 'TERM' | 'KILL' };

const ERROR = 3;
const WARNING = 4;
const NOTICE = 5;
const CHDIR_FAILED = 200;
const EXEC_FAILED = 203;
const STATUS_NAMES: Readonly<Record<number, string>> = {
  0: 'SUCCESS',
  1: 'FAILURE',
  2: 'INVALIDARGUMENT',
  [CHDIR_FAILED]: 'CHDIR',
  [EXEC_FAILED]: 'EXEC',
};
const DEFAULT_RESTART_US = 100_000;

/** `code=exited, status=203/EXEC` */
export function endText(end: ProcessEnd): string {
  if ('signal' in end) return `code=killed, status=${end.signal === 'KILL' ? 9 : 15}/${end.signal}`;
  return `code=exited, status=${end.code}/${STATUS_NAMES[end.code] ?? 'n/a'}`;
}

/**
 * A daemon's process also lives while the service waits for its restart, without its program. So a fault that kills the
 * process stops the service, as `systemctl stop` does.
 */
export class Service {
  state: ServiceState = 'dead';
  /** When the state began. Undefined if the service has not run since the boot. */
  sinceUs: Micros | undefined;
  result: ServiceResult = 'success';
  /** The process that runs, or that ran last. */
  main: { readonly pid: number; readonly line: string; readonly argv: readonly string[]; end?: ProcessEnd } | undefined;
  restarts = 0;
  /** The last start has come as far as the main process. */
  hasStarted = false;
  readonly name: string;
  readonly daemon: Daemon | undefined;
  readonly #host: ServiceHost;
  /** The daemon's process, or the machine. */
  #sim: Sim;
  #kill: (() => void) | undefined;
  #timer: Timer | undefined;
  /** The daemon's next process only waits for the restart. */
  #awaitsProcess = false;
  #startsUs: Micros[] = [];

  constructor(sim: Sim, host: ServiceHost, name: string, daemon: Daemon | undefined) {
    this.#sim = sim;
    this.#host = host;
    this.name = name;
    this.daemon = daemon;
  }

  get isStarted(): boolean {
    return this.state !== 'dead' && this.state !== 'failed';
  }

  /** Notices that something else has ended the daemon's process. */
  catchUp(): void {
    const endedUs = this.#sim.endedUs();
    if (endedUs !== undefined && !this.#awaitsProcess) this.stop(endedUs);
  }

  /** `sim`: the new process of a daemon, whatever started it. */
  start(sim = this.#sim, ctx = sim.startedBy): void {
    if (this.#awaitsProcess) {
      this.#awaitsProcess = false;
      this.#sim = sim;
      return this.#awaitRestart(ctx);
    }
    this.catchUp();
    this.#sim = sim;
    this.restarts = 0;
    this.#startsUs = [];
    this.#launch(ctx);
  }

  stop(atUs = this.#sim.clock.nowUs): void {
    if (!this.isStarted) return;
    const { main } = this;
    const isRunning = main !== undefined && main.end === undefined;
    if (isRunning) main.end = { code: 0 };
    this.#timer?.cancel();
    if (this.#sim.isAlive()) this.#kill?.();
    this.#awaitsProcess = false;
    this.result = 'success';
    this.#enter('dead', atUs);
    if (isRunning) this.#log(INFORMATION, `Stopping ${this.#title()}...`, atUs);
    if (isRunning) this.#log(INFORMATION, `${this.name}.service: Deactivated successfully.`, atUs);
    this.#log(INFORMATION, `Stopped ${this.#title()}.`, atUs);
  }

  resetFailure(): void {
    if (this.state !== 'failed') return;
    this.state = 'dead';
    this.result = 'success';
  }

  /** The main process has ended by itself, or by a signal. */
  end(end: ProcessEnd, ctx: Context): void {
    if (this.main === undefined || this.main.end !== undefined) return;
    this.main.end = end;
    this.#kill?.();
    const isClean = 'code' in end ? end.code === 0 : end.signal === 'TERM';
    if (!isClean) this.#log(NOTICE, `${this.name}.service: Main process exited, ${endText(end)}`);
    this.#finish(isClean ? 'success' : 'code' in end ? 'exit-code' : 'signal', ctx);
  }

  #launch(ctx: Context): void {
    const unit = this.#host.unit(this.name);
    this.result = 'success';
    this.hasStarted = false;
    this.#enter('start');
    this.#startsUs = [...this.#startsUs.slice(-MAX_BURST), this.#sim.clock.nowUs];
    if (unit.load !== 'loaded') {
      this.#report(ctx, { at: 'unit', unit: this.name, load: unit.load });
      return this.#rest('dead', ctx);
    }
    const environment = readEnvironment(hostReader(this.#sim.machine), unit);
    if (typeof environment === 'string') {
      this.#log(ERROR, `${this.name}.service: Failed to load environment files: ${environment}`);
      this.#report(ctx, { at: 'environment', error: environment });
      return this.#finish('resources', ctx);
    }
    this.#run(
      unit,
      [...(unit.values.get('ExecStartPre') ?? []), ...(unit.values.get('ExecStart') ?? [])],
      environment,
      ctx,
    );
  }

  #run(
    unit: Unit,
    [line = '', ...later]: readonly string[],
    environment: ReadonlyMap<string, string>,
    ctx: Context,
  ): void {
    const { name, daemon } = this;
    const sim = this.#sim;
    const { argv, mayFail } = expandCommand(line, environment);
    const main: NonNullable<Service['main']> = {
      pid: this.main === undefined && daemon ? daemon.firstPid : nextPid(sim),
      line,
      argv,
    };
    this.main = main;
    this.#kill = undefined;
    mainPids(sim.machine).set(name, main.pid);
    if (later.length === 0 && valueOf(unit, 'Type') !== 'oneshot') {
      this.hasStarted = true;
      this.#enter('running');
      this.#log(INFORMATION, `Started ${this.#title()}.`);
    }
    const exit = (code: number, cause: Context): void => {
      if (this.main !== main || main.end !== undefined) return;
      if (later.length > 0 && (code === 0 || mayFail)) this.#run(unit, later, environment, cause);
      else this.end({ code: mayFail ? 0 : code }, cause);
    };
    const [command = ''] = argv;
    const launch: Launch = { unit: name, argv, environment, folder: valueOf(unit, 'WorkingDirectory') ?? '/', exit };
    const folderError = folderErrorOf(hostReader(sim.machine), valueOf(unit, 'WorkingDirectory'));
    if (folderError !== undefined) {
      this.#log(ERROR, `${name}.service: Failed at step CHDIR spawning ${command}: ${folderError}`);
      return exit(CHDIR_FAILED, this.#report(ctx, { at: 'folder', error: folderError }));
    }
    let found = findProgram(hostReader(sim.machine), command);
    if (daemon !== undefined && 'program' in found && found.program === daemon.program) return daemon.run(sim, launch);
    this.#host.installCommands();
    const type = valueOf(unit, 'Type') ?? '';
    if (later.length === 0 && /^(?:notify|forking|dbus)$/.test(type))
      this.#log(
        WARNING,
        `${name}.service: kubelab does not simulate Type=${type}, and runs the service as with Type=simple.`,
      );
    found = findProgram(hostReader(sim.machine), command);
    if ('program' in found) return void (this.#kill = this.#host.runCommand(sim, launch));
    const source = `(${command.replace(/^.*\//, '').slice(-8)})[${main.pid}]`;
    this.#log(ERROR, `${name}.service: Failed to locate executable ${command}: ${found.error}`, undefined, source);
    this.#log(ERROR, `${name}.service: Failed at step EXEC spawning ${command}: ${found.error}`, undefined, source);
    exit(EXEC_FAILED, this.#report(ctx, { at: 'command', command, error: found.error }));
  }

  #finish(result: ServiceResult, ctx: Context): void {
    const unit = this.#host.unit(this.name);
    const isClean = result === 'success';
    const wasStarting = this.state === 'start';
    this.result = result;
    const remains = isClean && /^(?:yes|true|on|1)$/.test(valueOf(unit, 'RemainAfterExit') ?? '');
    if (!isClean) this.#log(WARNING, `${this.name}.service: Failed with result '${result}'.`);
    else if (!remains) this.#log(INFORMATION, `${this.name}.service: Deactivated successfully.`);
    if (wasStarting)
      this.#log(isClean ? INFORMATION : ERROR, `${isClean ? 'Finished' : 'Failed to start'} ${this.#title()}.`);
    if (remains) return this.#enter('exited');
    if (!restartsAfter(valueOf(unit, 'Restart') ?? 'no', result)) return this.#rest(isClean ? 'dead' : 'failed', ctx);
    this.#enter('auto-restart');
    if (this.daemon === undefined) return this.#awaitRestart(ctx);
    this.#awaitsProcess = true;
    this.#sim.exit(ctx, 'restart');
  }

  #awaitRestart(ctx: Context): void {
    const unit = this.#host.unit(this.name);
    const waitUs = Math.max(DEFAULT_RESTART_US, microsOf(valueOf(unit, 'RestartSec')) ?? 0);
    this.#timer = this.#sim.clock.after(waitUs, true, () => {
      this.#log(INFORMATION, `${this.name}.service: Scheduled restart job, restart counter is at ${++this.restarts}.`);
      if (!this.#startsTooOften(unit)) return this.#launch(ctx);
      this.#log(WARNING, `${this.name}.service: Start request repeated too quickly.`);
      this.#log(ERROR, `Failed to start ${this.#title()}.`);
      if (this.result === 'success') this.result = 'start-limit-hit';
      this.#rest('failed', ctx);
    });
  }

  /** Simplified: only automatic restarts count. */
  #startsTooOften(unit: Unit): boolean {
    const intervalUs =
      microsOf(valueOf(unit, 'StartLimitIntervalSec') ?? valueOf(unit, 'StartLimitInterval')) ?? 10_000_000;
    const burst = Math.min(MAX_BURST, Number(valueOf(unit, 'StartLimitBurst') ?? 5));
    return burst > 0 && this.#startsUs.filter((atUs) => atUs > this.#sim.clock.nowUs - intervalUs).length >= burst;
  }

  #rest(state: 'dead' | 'failed', ctx: Context): void {
    this.#enter(state);
    if (this.daemon !== undefined) this.#sim.exit(ctx, 'end');
  }

  #enter(state: ServiceState, atUs = this.#sim.clock.nowUs): void {
    this.state = state;
    this.sinceUs = atUs;
  }

  /** The step from which `why` learns that a daemon does not start. */
  #report(ctx: Context, problem: StartProblem): Context {
    if (this.daemon === undefined) return ctx;
    const { trace, name } = this.#sim;
    const span = trace.start('life', ctx, { verb: 'start', object: name });
    trace.end(span, { ...daemonFailed(problem), code: 1 });
    return span;
  }

  #title(): string {
    const description = valueOf(this.#host.unit(this.name), 'Description');
    return description === undefined ? `${this.name}.service` : `${this.name}.service - ${description}`;
  }

  #log(priority: number, text: string, atUs = this.#sim.clock.nowUs, source = 'systemd[1]'): void {
    addToJournal(this.#sim.machine, { atUs, unit: this.name, source, priority, text: () => text });
  }
}

const MAX_BURST = 100;
function restartsAfter(rule: string, result: ServiceResult): boolean {
  if (rule === 'always') return true;
  if (result === 'success') return rule === 'on-success';
  return rule === 'on-failure' || (result === 'signal' && (rule === 'on-abnormal' || rule === 'on-abort'));
}

/** `10`, `500ms`, `1min 30s` */
function microsOf(text = ''): Micros | undefined {
  const ms = parseDurationMs(text.replaceAll(' ', '').replace('min', 'm').replace('sec', 's').replace(/\d$/, '$&s'));
  return typeof ms === 'number' ? Math.round(ms * 1000) : undefined;
}
