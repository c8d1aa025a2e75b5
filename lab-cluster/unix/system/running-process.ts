// A process of a container: runs its program as a task, and reacts to signals.
import type { Micros, Sim, Task, Timer, Wait } from '../../base/sim/sim.ts';
import { Promised, Signal as Wakeup } from '../../base/sim/task.ts';
import { errorText, isDiskFull } from '../files/error-text.ts';
import type { Attempt, Errno } from '../files/files.ts';
import { type FileHost, ProcessFiles } from '../files/process-files.ts';
import type { RootPowers } from '../files/rights.ts';
import type { Bytes, Child, OpenFile, Process, Program, Signal, StartOptions, System, Toolkit } from '../program.ts';
import { type Cpu, SLICE_US } from './cpu.ts';
import { DescriptorTable } from './descriptor-table.ts';
import { type Executable, findExecutable } from './executable.ts';
import { type GapNotes, noteAfter, wholePath } from './gap-notes.ts';
import type { ShownProcess } from './proc-process.ts';
import { codeOfSignal, endsByDefault } from './signals.ts';
import { keepFact, type Limit, recordError, recordLimit, type Unsimulated } from '../unsimulated.ts';
import { isEngineLimit, outOfMemory } from '../size-limits.ts';

/** What a process needs of its container's kernel. */
export interface ProcessHost extends FileHost {
  readonly sim: Sim;
  readonly background: boolean;
  readonly programs: ReadonlyMap<Bytes, Program>;
  readonly system: System;
  readonly cpu: Cpu;
  readonly unsimulated: Unsimulated[];
  readonly rootPowers: RootPowers;
  readonly gapNotes: GapNotes | undefined;
  /** The process whose program runs at this moment. */
  current: RunningProcess | undefined;
  nextPid(): number | undefined;
  add(process: RunningProcess): void;
  ended(process: RunningProcess): void;
  onBusy?(process: RunningProcess, us: number): void;
  remove(process: RunningProcess): void;
  memoryChanged(): void;
}

/** What a new process begins with. */
export interface Beginnings {
  readonly pid: number;
  readonly parent: RunningProcess | undefined;
  readonly group: number;
  readonly argv: readonly Bytes[];
  readonly environment: ReadonlyMap<Bytes, Bytes>;
  readonly descriptors: ReadonlyMap<number, OpenFile>;
  readonly folder: Bytes;
  readonly umask: number;
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  readonly programPath: Bytes;
  readonly toolkit: Toolkit;
  readonly isThread: boolean;
  readonly isDetached?: boolean;
  readonly isOfSession?: boolean | undefined;
}

/** What a small program uses before it says otherwise. */
export const PROGRAM_MEMORY_BYTES = 400 * 1024;
/** The CPU time to start a thread. */
const THREAD_US = 50;
/** The longest time for which a computation keeps its part of the CPU. */
const COMPUTE_US = 500_000;
const EXEC_STEPS = 50;
/** A year. The simulation has no infinite time. */
const MAX_SLEEP_MS = 31_536_000_000;

/** A wait without an end, for a program that must not continue. */
export const NEVER: Wait = () => {};

/** What is left to do for a program that did not handle its error. */
function* reportFailure(process: Process, error: Error): Task<number> {
  const name = (process.argv[0] ?? '').replace(/^.*\//, '');
  // A bundle of their own has the programs, with another copy of the class ToolFailure.
  const exitCode = 'exitCode' in error ? Number(error.exitCode) || 1 : undefined;
  const text = `${name}: ${exitCode === undefined ? 'kubelab could not simulate this: ' : ''}${error.message}\n`;
  if (!recordError(process, error) && exitCode === undefined) process.record({ type: 'feature', text });
  yield* process.complain(text);
  return exitCode ?? 134;
}

/** Simplified: each real program has a message and an exit status of its own for this. */
function* reportLostOutput(process: RunningProcess, error: Errno): Task<number> {
  yield* process.complain(`${process.command}: write error: ${errorText(error)}\n`);
  return 1;
}

export interface Sleep {
  /** The name of the program that sleeps. */
  readonly command: Bytes;
  readonly fromUs: Micros;
  readonly untilUs: Micros;
}

type Reaction = 'ignore' | (() => void);

export class RunningProcess implements Process, ShownProcess {
  readonly pid: number;
  parent: RunningProcess | undefined;
  group: number;
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  argv: readonly Bytes[];
  title: Bytes | undefined;
  programPath: Bytes;
  toolkit: Toolkit;
  readonly environment: Map<Bytes, Bytes>;
  folder: Bytes;
  umask: number;
  readonly descriptors = new DescriptorTable();
  serves: Process['serves'];
  readonly files: ProcessFiles;
  readonly startedAtUs: number;
  cpuUs = 0;
  memoryBytes = PROGRAM_MEMORY_BYTES;
  readonly children = new Set<RunningProcess>();
  readonly end = new Promised<number>();
  /** 0 until the process has ended. */
  exitCode = 0;
  endedBy: Signal | undefined;
  lostOutput: Errno | undefined;
  /** Set while it waits for a time to pass. Only observers read this. */
  currentSleep: Sleep | undefined;
  /** It removes the ended children of others that it gets, like the first process of a pod. */
  reapsOrphans = false;
  readonly #host: ProcessHost;
  readonly #reactions = new Map<Signal, Reaction>();
  readonly #continued = new Wakeup();
  readonly #news = new Wakeup();
  #isStopped = false;
  #isAdopted = false;
  readonly #isDetached: boolean;
  readonly isOfSession: boolean;
  /** The first process of its session, even if that has ended. */
  readonly session: RunningProcess | undefined;
  /** Number of children that it waits for. */
  #waits = 0;
  #isWaiting = false;
  /** CPU time that was used but not waited for. */
  #owedUs: number;
  /** Ends the current sleep early. */
  #interrupt: (() => void) | undefined;
  /** The timer that this process waits for. */
  #timer: Timer | undefined;
  /** Counts the programs of this process, because `exec` abandons the one before. */
  #programs = 0;
  /** The last command that it did not find, until it prints an error. */
  #missingCommand: Bytes | undefined;
  #notedPaths: Set<Bytes> | undefined;

  constructor(host: ProcessHost, start: Beginnings) {
    this.#host = host;
    this.#isDetached = start.isDetached === true;
    this.isOfSession = start.parent === undefined ? start.isOfSession === true : start.parent.isOfSession;
    this.session = this.isOfSession ? (start.parent?.session ?? this) : undefined;
    this.#owedUs = start.isThread ? THREAD_US : host.cpu.startUs();
    this.pid = start.pid;
    this.parent = start.parent;
    this.serves = start.parent?.serves;
    this.group = start.group;
    this.uid = start.uid;
    this.gid = start.gid;
    this.groups = start.groups;
    this.argv = start.argv;
    this.programPath = start.programPath;
    this.toolkit = start.toolkit;
    this.environment = new Map(start.environment);
    this.folder = start.folder;
    this.umask = start.umask;
    this.files = new ProcessFiles(host, this, start.parent?.files);
    this.startedAtUs = host.sim.clock.nowUs;
    for (const [number, file] of start.descriptors) this.descriptors.set(number, file);
  }

  get rootPowers(): RootPowers {
    return this.#host.rootPowers;
  }

  get parentPid(): number {
    return this.parent?.pid ?? 0;
  }

  get system(): System {
    return this.#host.system;
  }

  /** Simplified: for a script, Linux names the script. */
  get command(): Bytes {
    return this.programPath.slice(this.programPath.lastIndexOf('/') + 1);
  }

  get state(): ShownProcess['state'] {
    if (this.end.settled) return 'zombie';
    if (this.#isStopped) return 'stopped';
    return this.#isWaiting ? 'sleeping' : 'running';
  }

  /** Runs the program as this process, from now on. */
  run(program: Program): void {
    this.#programs++;
    this.#host.sim.spawn(this.#drive(program, this.#programs));
  }

  *work(steps: number): Task<void> {
    // The process may have ended itself, for example with kill.
    if (this.end.settled) yield NEVER;
    const us = steps * this.#host.cpu.stepUs;
    this.cpuUs += us;
    this.#owedUs += us;
    if (this.#owedUs >= SLICE_US) yield* this.#waitForCpu();
  }

  *compute(ms: number): Task<void> {
    if (this.end.settled) yield NEVER;
    // In parts, because other processes may begin or cease to need the CPU.
    for (let leftUs = ms * 1000; leftUs > 0; leftUs -= COMPUTE_US) {
      const us = Math.min(leftUs, COMPUTE_US);
      this.cpuUs += us;
      yield* this.#waitForCpu(us);
    }
  }

  countAtLeast(us: number): void {
    if (us <= this.cpuUs) return;
    this.#host.cpu.count(us - this.cpuUs);
    this.cpuUs = us;
  }

  *sleep(ms: number): Task<void> {
    if (this.#owedUs >= SLICE_US) yield* this.#waitForCpu();
    const { clock } = this.#host.sim;
    this.currentSleep = { command: this.command, fromUs: clock.nowUs, untilUs: clock.nowUs + sleepUs(ms) };
    yield (resume) => {
      const timer = clock.after(sleepUs(ms), this.#host.background, () => resume(undefined));
      this.#timer = timer;
      this.#interrupt = () => {
        timer.cancel();
        resume(undefined);
      };
    };
    this.currentSleep = undefined;
    this.#interrupt = undefined;
    this.#timer = undefined;
  }

  *read(maxBytes?: number): Task<Bytes> {
    yield* this.work(1);
    const input = this.descriptors.get(0);
    return input === undefined ? '' : yield* input.read(maxBytes);
  }

  *print(text: Bytes): Task<Errno | undefined> {
    const error = yield* this.#write(1, text);
    if (isDiskFull(error)) this.lostOutput = error;
    return error;
  }

  *complain(text: Bytes): Task<void> {
    const [command, path] = [this.#missingCommand, this.files.missingPath];
    this.#missingCommand = this.files.missingPath = undefined;
    const notes = this.#host.gapNotes;
    yield* this.#write(2, notes === undefined ? text : text + noteAfter(this, notes, text, { command, path }));
  }

  *noteIfUnknown(path: Bytes): Task<void> {
    const notes = this.#host.gapNotes;
    if (notes?.onPath === undefined || this.#notedPaths?.has(path) === true) return;
    this.files.missingPath = undefined;
    const isMissing = !this.files.linkFacts(path).ok && this.files.missingPath !== undefined;
    const note = isMissing ? notes.onPath(wholePath(this, path)) : undefined;
    if (note === undefined) return;
    (this.#notedPaths ??= new Set()).add(path);
    this.record({ type: 'feature', text: note });
    yield* this.#write(2, `kubelab: ${note}\n`);
  }

  notSimulated(limit: Limit, prefix = ''): Task<void> {
    return this.complain(`${recordLimit(this, limit, prefix)}\n`);
  }

  record(fact: Unsimulated): void {
    if (!this.isOfSession) keepFact(this.#host.unsimulated, fact);
  }

  *pause(): Task<void> {
    yield* this.#news.wait();
  }

  *useMemory(bytes: number): Task<void> {
    this.memoryBytes = PROGRAM_MEMORY_BYTES + bytes;
    this.#host.memoryChanged();
    if (this.end.settled) yield NEVER;
  }

  start(argv: readonly Bytes[], options: StartOptions = {}): Attempt<Child> {
    const path = (options.environment ?? this.environment).get('PATH');
    const found = findExecutable(this.files, this.#host.programs, argv, path);
    this.#missingCommand = found.ok || found.missing !== undefined ? undefined : argv[0];
    if (!found.ok) return found;
    const child = this.#createChild(found.value, options);
    if (child === undefined) return { ok: false, error: 'EAGAIN' };
    child.run(found.value.program);
    return { ok: true, value: new ChildHandle(this, child) };
  }

  fork(program: Program, options: StartOptions = {}): Child {
    const child = this.#createChild({ argv: this.argv, path: this.programPath, toolkit: this.toolkit }, options);
    if (child === undefined) return FAILED_FORK;
    for (const [signal, reaction] of this.#reactions) if (reaction === 'ignore') child.#reactions.set(signal, reaction);
    child.run(program);
    return new ChildHandle(this, child);
  }

  changeRoot(path: Bytes): Attempt<void> {
    const changed = this.files.changeRoot(path);
    if (changed.ok) this.folder = '/';
    return changed;
  }

  *exec(argv: readonly Bytes[], environment?: ReadonlyMap<Bytes, Bytes>): Task<Errno> {
    const found = findExecutable(this.files, this.#host.programs, argv, (environment ?? this.environment).get('PATH'));
    this.#missingCommand = found.ok || found.missing !== undefined ? undefined : argv[0];
    if (!found.ok) return found.error;
    // So that programs which start each other without end use time.
    yield* this.work(EXEC_STEPS);
    this.argv = found.value.argv;
    this.programPath = found.value.path;
    this.toolkit = found.value.toolkit;
    if (environment !== undefined && environment !== this.environment) {
      const copy = [...environment];
      this.environment.clear();
      for (const [name, value] of copy) this.environment.set(name, value);
    }
    for (const [signal, reaction] of this.#reactions) if (reaction !== 'ignore') this.#reactions.delete(signal);
    this.memoryBytes = PROGRAM_MEMORY_BYTES;
    this.run(found.value.program);
    yield NEVER;
    return 'EAGAIN';
  }

  onSignal(signal: Signal, reaction: 'ignore' | 'default' | (() => void)): void {
    if (reaction === 'default') this.#reactions.delete(signal);
    else this.#reactions.set(signal, reaction);
  }

  /** Process 1 gets only the signals that it handles. */
  ignores(signal: Signal): boolean {
    const reaction = this.#reactions.get(signal);
    return reaction === 'ignore' || (reaction === undefined && this.pid === 1);
  }

  /**
   * Delivers a signal. `isFromOutside`: it comes from another container or the node, for which pid 1 is a process like
   * others.
   */
  signal(signal: Signal, isFromOutside = false): void {
    if (this.end.settled) return;
    const isProtected = this.pid === 1 && !(isFromOutside && (signal === 'KILL' || signal === 'STOP'));
    if (signal === 'CONT') this.#continue();
    if (signal === 'KILL' || signal === 'STOP') {
      if (isProtected) return;
      if (signal === 'KILL') this.#finishBy(signal);
      else this.#stop();
      return;
    }
    const reaction = this.#reactions.get(signal);
    if (reaction === 'ignore') return;
    if (reaction === undefined) {
      if (isProtected) return;
      if (signal === 'TSTP') this.#stop();
      else if (endsByDefault(signal)) this.#finishBy(signal);
      return;
    }
    reaction();
    this.#interrupt?.();
    this.#news.wake();
  }

  /** Ends the process. Its program does not continue. */
  finish(code: number): void {
    if (this.end.settled) return;
    this.#timer?.cancel();
    this.memoryBytes = 0;
    this.descriptors.clear();
    // The parent waits for the rest of the CPU time, because it usually waits for the child.
    if (this.parent === undefined) this.#host.cpu.count(this.#owedUs);
    else this.parent.#owedUs += this.#owedUs;
    this.exitCode = code;
    this.end.settle(code);
    this.#host.ended(this);
  }

  /** Waits for the end of a child. Then, like a shell, it removes all ended children. */
  *waitFor(child: RunningProcess): Task<number> {
    yield* this.work(0);
    this.#waits++;
    const code = yield* child.end.wait();
    this.#waits--;
    this.#reap();
    return code;
  }

  get #isReaping(): boolean {
    return this.reapsOrphans || this.#waits > 0;
  }

  #reap(): void {
    for (const child of this.children) if (child.end.settled) this.#host.remove(child);
  }

  /** Gives the process the child of one that has ended. */
  adopt(child: RunningProcess): void {
    child.parent = this;
    child.#isAdopted = true;
    this.children.add(child);
    if (child.end.settled && this.#isReaping) this.#host.remove(child);
  }

  /** Tells the process that a child has ended. While it waits for one, it also removes those that it adopted. */
  childEnded(child: RunningProcess): void {
    if (child.#isDetached || (child.#isAdopted && this.#isReaping)) this.#host.remove(child);
    this.signal('CHLD');
    this.#news.wake();
  }

  #finishBy(signal: Signal): void {
    this.endedBy = signal;
    this.finish(codeOfSignal(signal));
  }

  *#drive(program: Program, number: number): Task<void> {
    let task = program(this);
    let value: unknown;
    for (;;) {
      while (this.#isStopped) yield* this.#continued.wait();
      if (this.end.settled || this.#programs !== number) return;
      this.#isWaiting = false;
      const before = this.#host.current;
      this.#host.current = this;
      const step = this.#next(task, value);
      this.#host.current = before;
      if (step === undefined) return;
      if (step instanceof Error) {
        task = step instanceof RangeError ? reportEngineLimit(this) : reportFailure(this, step);
        value = undefined;
        continue;
      }
      if (step.done === true && step.value === 0 && this.lostOutput !== undefined) {
        task = reportLostOutput(this, this.lostOutput);
        value = undefined;
        continue;
      }
      if (step.done === true) {
        if (this.#programs === number) this.finish(step.value & 255);
        return;
      }
      if (this.end.settled) return;
      this.#isWaiting = true;
      value = yield step.value;
    }
  }

  /**
   * Runs the program until it waits. Undefined if it needed more than the engine has. An error ends only this process,
   * not the cluster.
   */
  #next(task: Task<number>, value: unknown): IteratorResult<Wait, number> | Error | undefined {
    try {
      return task.next(value);
    } catch (error) {
      // JavaScript's engine throws it for a text of more than 512 MB, and for too many nested calls.
      if (!(error instanceof RangeError)) return error instanceof Error ? error : new Error(String(error));
      if (isEngineLimit(error)) return error;
      this.memoryBytes = Number.POSITIVE_INFINITY;
      this.#host.memoryChanged();
      return undefined;
    }
  }

  *#waitForCpu(computedUs = 0): Task<void> {
    const stepsUs = this.#owedUs;
    this.#owedUs = 0;
    yield (resume) => {
      this.#isWaiting = false;
      this.#host.onBusy?.(this, stepsUs + computedUs);
      this.#timer = this.#host.cpu.use(stepsUs + computedUs, stepsUs, () => resume(undefined));
    };
    this.#timer = undefined;
  }

  *#write(number: number, text: Bytes): Task<Errno | undefined> {
    yield* this.work(1);
    const file = this.descriptors.get(number);
    if (text === '') return undefined;
    const written = file === undefined ? undefined : yield* file.write(text);
    return written === undefined ? 'EBADF' : written.ok ? undefined : written.error;
  }

  #createChild(
    { argv, path, toolkit }: Omit<Executable, 'program'>,
    options: StartOptions,
  ): RunningProcess | undefined {
    const pid = this.#host.nextPid();
    if (pid === undefined) return undefined;
    const descriptors = new Map<number, OpenFile>(this.descriptors);
    for (const [number, file] of options.descriptors ?? []) {
      if (file === undefined) descriptors.delete(number);
      else descriptors.set(number, file);
    }
    const user = this.uid === 0 ? (options.user ?? this) : this;
    const child = new RunningProcess(this.#host, {
      pid,
      parent: this,
      group: options.newGroup === true ? pid : (options.group ?? this.group),
      argv,
      environment: options.environment ?? this.environment,
      descriptors,
      folder: options.folder ?? this.folder,
      umask: this.umask,
      uid: user.uid,
      gid: user.gid,
      groups: user.groups,
      programPath: path,
      toolkit,
      isThread: options.isThread === true,
      isDetached: options.isDetached === true,
    });
    this.children.add(child);
    this.#host.add(child);
    return child;
  }

  #stop(): void {
    this.#isStopped = true;
    if (this.parent !== undefined) this.parent.#news.wake();
  }

  #continue(): void {
    this.#isStopped = false;
    this.#continued.wake();
  }
}

const FAILED_FORK: Child = {
  pid: -1,
  isRunning: false,
  isStopped: false,
  signal: undefined,
  *wait() {
    return 2;
  },
};

class ChildHandle implements Child {
  readonly #parent: RunningProcess;
  readonly #child: RunningProcess;

  constructor(parent: RunningProcess, child: RunningProcess) {
    this.#parent = parent;
    this.#child = child;
  }

  get pid(): number {
    return this.#child.pid;
  }

  get isRunning(): boolean {
    return !this.#child.end.settled;
  }

  get isStopped(): boolean {
    return this.#child.state === 'stopped';
  }

  get signal(): Signal | undefined {
    return this.#child.endedBy;
  }

  wait(): Task<number> {
    return this.#parent.waitFor(this.#child);
  }
}

/** A tool may compute `ms` from an option that is no number. The clock accepts only whole microseconds. */
function sleepUs(ms: number): Micros {
  const allowedMs = Number.isNaN(ms) ? 1_000 : Math.min(ms, MAX_SLEEP_MS);
  return Math.max(1, Math.round(allowedMs * 1000));
}

/** Simplified: the process is killed for its memory, although a real one might have had enough. */
function* reportEngineLimit(process: RunningProcess): Task<number> {
  yield* process.notSimulated(
    'values that are this large or this deeply nested, so it ends the program as if it were out of memory',
  );
  throw outOfMemory();
}
