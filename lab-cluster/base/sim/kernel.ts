// The discrete-event simulator: machines, processes, one clock and one trace. It does not know what the processes do.
import { Calendar } from './calendar.ts';
import { CutCauses } from './cut-causes.ts';
import { EventQueue } from './event-queue.ts';
import { invariant } from './invariant.ts';
import type { Kernel, ProcessState } from './kernel-types.ts';
import type { LinkDefect, Links } from './links.ts';
import { BOOTS, bootsOf, type Machine } from './machine.ts';
import { Network, type OpenExchange } from './network.ts';
import { type Life, type ProcessSpec, type Runnable, createLife, driveTask } from './process.ts';
import { createRng } from './rng.ts';
import type { Context, Micros, Sim, StreamHandlers, Timer } from './sim.ts';
import { Lane } from './lane.ts';
import { recordRunChange, type RunChange, type RunState } from './process-history.ts';
import { ProcessClock } from './process-clock.ts';
import { ShiftedCalendar } from './shifted-calendar.ts';
import { TraceStore } from './trace-store.ts';

export type { Kernel, ProcessState };

export interface KernelOptions {
  readonly seed: number;
  /** The date at virtual time 0, in milliseconds since 1970. */
  readonly calendarMs?: number;
  /** The most foreground spans that stay readable. The hash also covers the dropped ones. */
  readonly traceLimit?: number;
  /** The first value of `eventCount`. */
  readonly eventsBefore?: number;
}

const OUTSIDE: Context = Object.freeze({ span: 0, background: false });
const BACKGROUND_TRACE_SPANS = 16_384;
const DEFAULT_TRACE_SPANS = 262_144;

/** Creates a simulation without machines, at time 0. */
export function createKernel(options: KernelOptions): Kernel {
  return new KernelState(options);
}

const KEPT_CHANGES = 1000;

interface ProcessEntry {
  readonly spec: ProcessSpec;
  readonly machine: Machine;
  life: Life | undefined;
  lives: number;
  readonly changesUs: Micros[];
  /** The step that ended the process; undefined while it runs. */
  endedBy: Context | undefined;
}

class KernelState implements Kernel {
  nowUs = 0;
  eventCount = 0;
  readonly calendar: Calendar;
  readonly trace: TraceStore;
  readonly machines: Machine[] = [];
  readonly surroundings = new Map<string, unknown>();
  /** A supervised process gets a new entry with each start, but keeps its history. */
  readonly #supervisedChanges = new Map<string, Micros[]>();
  readonly #calendars = new Map<Machine, ShiftedCalendar>();
  readonly #seed: number;
  readonly #queue = new EventQueue();
  readonly #outside = new Lane('outside', 'outside');
  readonly #network: Network;
  readonly #processes = new Map<string, ProcessEntry>();
  /** How often a process with each name has started. It outlasts the process, which a reboot may forget. */
  readonly #starts = new Map<string, number>();
  readonly #machineLives = new Map<Machine, Life>();
  readonly #bootActs = new Map<Machine, () => void>();
  readonly #off = new Set<Machine>();
  readonly #unplugged = new Set<Machine>();
  readonly #changedUs = new Map<Machine, Micros>();
  /** Tasks to continue within the current event, in order. A task is never resumed from inside another task. */
  readonly #ready: Runnable[] = [];
  readonly #cuts = new CutCauses();
  #isDraining = false;

  constructor(options: KernelOptions) {
    this.#seed = options.seed;
    this.eventCount = options.eventsBefore ?? 0;
    this.calendar = new Calendar(options.calendarMs);
    this.trace = new TraceStore(options.traceLimit ?? DEFAULT_TRACE_SPANS, BACKGROUND_TRACE_SPANS);
    this.#network = new Network({
      now: () => this.nowUs,
      at: (atUs, owner, background, act) => this.#queue.push(atUs, owner, background, act),
    });
  }

  get idle(): boolean {
    return this.#queue.foreground === 0;
  }

  get links(): Links {
    return this.#network.links;
  }

  machine(name: string, address: string): Machine {
    const machine: Machine = { name, address, disk: new Map(), kernel: new Map() };
    this.machines.push(machine);
    return machine;
  }

  start(machine: Machine, spec: ProcessSpec, cause: Context = OUTSIDE): void {
    const known = this.#processes.get(spec.name);
    const isNext = known?.life === undefined && known?.spec.onEnd !== undefined;
    invariant(known === undefined || isNext, () => `two processes named ${spec.name}`);
    const entry: ProcessEntry = {
      spec,
      machine,
      life: undefined,
      lives: known?.lives ?? 0,
      changesUs: spec.onEnd === undefined ? [] : (this.#supervisedChanges.get(spec.name) ?? []),
      endedBy: undefined,
    };
    this.#processes.set(spec.name, entry);
    if (spec.onEnd !== undefined) this.#supervisedChanges.set(spec.name, entry.changesUs);
    if (spec.isWanted?.() !== false) this.#begin(entry, cause);
    if (spec.onEnd === undefined) entry.changesUs.length = 0;
    this.settle();
  }

  onMachine(machine: Machine, name: string): Sim {
    return this.#sim(this.#machineLife(machine), name, `${machine.name}/${name}`);
  }

  atBoot(machine: Machine, act: () => void): void {
    this.#bootActs.set(machine, act);
  }

  isRunning(name: string): boolean {
    return this.#processes.get(name)?.life !== undefined;
  }

  forget(name: string): void {
    if (!this.isRunning(name)) this.#processes.delete(name);
  }

  remove(machine: Machine): void {
    this.switchOff(machine);
    for (const [name, entry] of this.#processes) if (entry.machine === machine) this.#processes.delete(name);
    this.machines.splice(this.machines.indexOf(machine), 1);
    this.#changedUs.delete(machine);
    this.#bootActs.delete(machine);
  }

  processes(): readonly ProcessState[] {
    return [...this.#processes.values()].map((entry) => ({
      name: entry.spec.name,
      machine: entry.machine,
      up: entry.life !== undefined,
      isPaused: entry.life?.postponed !== undefined,
      startedUs: entry.life?.startedUs,
      restarts: Math.max(0, entry.lives - 1),
      changesUs: entry.changesUs,
      isSupervised: entry.spec.onEnd !== undefined,
    }));
  }

  exchanges(): Iterable<OpenExchange> {
    return this.#network.open;
  }

  kill(name: string, cause: Context = OUTSIDE): boolean {
    const entry = this.#processes.get(name);
    const life = entry && this.#end(entry, cause);
    if (life === undefined) return false;
    this.#network.lifeEnded(life);
    entry?.spec.onEnd?.(cause);
    this.settle();
    return true;
  }

  terminate(name: string, cause: Context = OUTSIDE): boolean {
    const life = this.#processes.get(name)?.life;
    const handler = life?.terminate;
    if (handler === undefined) return this.kill(name, cause);
    if (life?.postponed === undefined) handler(cause);
    else life.postponed.push({ background: false, act: () => handler(cause) });
    this.settle();
    return true;
  }

  restart(name: string, cause: Context = OUTSIDE): boolean {
    const entry = this.#processes.get(name);
    if (
      entry === undefined ||
      entry.life !== undefined ||
      entry.spec.onEnd !== undefined ||
      this.#off.has(entry.machine)
    )
      return false;
    this.#begin(entry, cause);
    this.settle();
    return true;
  }

  pause(name: string): boolean {
    const life = this.#processes.get(name)?.life;
    if (life === undefined || life.postponed !== undefined) return false;
    life.postponed = [];
    this.#record('process', name, 'running', 'paused');
    this.#cuts.note(name, true);
    this.#network.startTimeouts();
    return true;
  }

  resume(name: string): boolean {
    const life = this.#processes.get(name)?.life;
    const postponed = life?.postponed;
    if (life === undefined || postponed === undefined) return false;
    life.postponed = undefined;
    this.#record('process', name, 'paused', 'running');
    this.#cuts.note(name, false);
    for (const { background, act } of postponed) this.#queue.push(this.nowUs, life, background, act);
    return true;
  }

  calendarOf(machine: Machine): Calendar {
    return this.#calendars.size === 0 ? this.calendar : (this.#calendars.get(machine) ?? this.calendar);
  }

  shiftClock(machine: Machine, seconds: number): void {
    const calendar = this.#calendars.get(machine) ?? new ShiftedCalendar(this.calendar);
    this.#calendars.set(machine, calendar);
    calendar.shift(this.nowUs, seconds);
  }

  damageLinks(defect: LinkDefect): () => void {
    return this.#cuts.until(defect.machine, this.#network.damage(defect));
  }

  after(delayUs: Micros, act: () => void, background = false): Timer {
    return this.#queue.push(this.nowUs + delayUs, undefined, background, act);
  }

  setLink(a: string, b: string, connected: boolean): void {
    this.#cuts.note(a, !connected);
    this.#network.setDefect('cut', a, b, connected ? undefined : { cuts: 'both' });
  }

  setLinkDelay(a: string, b: string, delayUs: Micros): void {
    this.#network.setDefect('delay', a, b, delayUs === 0 ? undefined : { delayUs });
  }

  setPlugged(machine: Machine, plugged: boolean): void {
    this.#changedUs.set(machine, this.nowUs);
    this.#cuts.note(machine.name, !plugged);
    if (plugged) this.#unplugged.delete(machine);
    else this.#unplugged.add(machine);
    if (!plugged) this.#network.isolate(machine);
    else if (this.isOn(machine)) this.#network.reconnect(machine);
  }

  switchOff(machine: Machine, causeOf: (process: string) => Context = () => OUTSIDE): boolean {
    if (this.#off.has(machine)) return false;
    this.#off.add(machine);
    this.#record('machine', machine.name, 'running', 'stopped');
    this.#changedUs.set(machine, this.nowUs);
    for (const entry of this.#processes.values()) {
      if (entry.machine !== machine || entry.life === undefined) continue;
      const life = this.#end(entry, causeOf(entry.spec.name));
      if (life !== undefined) this.#network.lostPower(life);
    }
    const rest = this.#machineLives.get(machine);
    if (rest !== undefined) this.#endLife(rest, OUTSIDE);
    this.#machineLives.delete(machine);
    machine.kernel.clear();
    machine.disk.set(BOOTS, bootsOf(machine) + 1);
    this.#network.isolate(machine);
    this.settle();
    return true;
  }

  switchOn(machine: Machine, causeOf: (process: string) => Context = () => OUTSIDE): boolean {
    if (!this.#off.delete(machine)) return false;
    this.#record('machine', machine.name, 'stopped', 'running');
    this.#changedUs.set(machine, this.nowUs);
    this.#network.hasPower(machine);
    if (!this.#unplugged.has(machine)) this.#network.reconnect(machine);
    this.#bootActs.get(machine)?.();
    for (const [name, entry] of this.#processes) {
      if (entry.machine !== machine || entry.life !== undefined) continue;
      if (entry.spec.onEnd !== undefined) this.#processes.delete(name);
      else if (entry.spec.isWanted?.() !== false) this.#begin(entry, causeOf(name));
    }
    this.settle();
    return true;
  }

  isOn(machine: Machine): boolean {
    return !this.#off.has(machine);
  }

  isPlugged(machine: Machine): boolean {
    return !this.#unplugged.has(machine);
  }

  unchangedUs(machine: Machine): Micros {
    return this.nowUs - (this.#changedUs.get(machine) ?? Number.NEGATIVE_INFINITY);
  }

  connects(a: Machine, b: Machine): boolean {
    return this.#network.connects(a, b);
  }

  input<T>(verb: string, object: string, act: (ctx: Context) => T): T {
    const ctx = this.trace.start(this.nowUs, this.#outside, 'input', OUTSIDE, { verb, object });
    const result = this.#cuts.during(ctx, act);
    this.trace.end(this.nowUs, ctx, {});
    this.settle();
    return result;
  }

  nextUs(): Micros | undefined {
    return this.#queue.peek()?.atUs;
  }

  step(): boolean {
    const event = this.#queue.pop();
    if (event === undefined) return false;
    this.nowUs = event.atUs;
    this.eventCount++;
    const { act, owner } = event;
    if (owner?.postponed !== undefined) return owner.postponed.push(this.#queue.postpone(event)) > 0;
    // The action may cancel its own timer, which has left the queue already.
    event.act = undefined;
    if (owner === undefined || owner.alive) act?.();
    this.settle();
    return true;
  }

  runUntil(untilUs: Micros): void {
    for (;;) {
      const next = this.#queue.peek();
      if (next === undefined || next.atUs > untilUs) break;
      this.step();
    }
    this.advanceTo(untilUs);
  }

  advanceTo(nowUs: Micros): void {
    invariant(nowUs >= this.nowUs, () => `the clock would run backwards, from ${this.nowUs} to ${nowUs}`);
    this.nowUs = nowUs;
  }

  settle(): void {
    // A task can start or end processes. What then becomes ready runs after it.
    if (this.#isDraining || this.#ready.length === 0) return;
    this.#isDraining = true;
    const ready = this.#ready;
    for (let at = 0; at < ready.length; at++) ready[at]?.run();
    // Unlike a new length of 0, this keeps the memory of the list for the next event.
    while (ready.length > 0) ready.pop();
    this.#isDraining = false;
  }

  /** Returns the run that has ended. Undefined when the process was not running. */
  #end(entry: ProcessEntry, cause: Context): Life | undefined {
    const { life } = entry;
    if (life === undefined) return undefined;
    this.#record('process', life.name, life.postponed === undefined ? 'running' : 'paused', 'stopped');
    this.#endLife(life, cause);
    this.#setLife(entry, undefined);
    entry.endedBy = cause;
    return life;
  }

  #record(of: RunChange['of'], name: string, from: RunState, to: RunState): void {
    recordRunChange(this, { of, name, atUs: this.nowUs, from, to });
  }

  #setLife(entry: ProcessEntry, life: Life | undefined): void {
    entry.life = life;
    if (entry.changesUs.push(this.nowUs) > KEPT_CHANGES) entry.changesUs.shift();
  }

  #endLife(life: Life, cause: Context): void {
    life.alive = false;
    life.postponed = undefined;
    life.endedBy = cause;
    life.endedUs = this.nowUs;
    this.#queue.dropOwner(life);
  }

  #begin(entry: ProcessEntry, startedBy: Context): void {
    const life = createLife(entry.spec.name, entry.machine, startedBy, this.nowUs);
    this.#setLife(entry, life);
    this.#record('process', life.name, 'stopped', 'running');
    entry.endedBy = undefined;
    entry.lives++;
    const streamName = this.#newStream(life.name);
    this.#ready.push({ run: () => life.alive && entry.spec.run(this.#sim(life, life.name, streamName)) });
  }

  /**
   * Each start of a process has a new random stream. Otherwise the process would generate the same names and uids
   * again.
   */
  #newStream(process: string): string {
    const starts = (this.#starts.get(process) ?? 0) + 1;
    this.#starts.set(process, starts);
    return starts === 1 ? process : `${process}#${starts}`;
  }

  /** What runs on a machine outside of its processes ends when the machine is switched off. */
  #machineLife(machine: Machine): Life {
    let life = this.#machineLives.get(machine);
    if (life === undefined) {
      life = createLife(machine.name, machine, OUTSIDE, this.nowUs);
      this.#machineLives.set(machine, life);
    }
    return life;
  }

  /** The simulation interface of a process, or of a named part of one. */
  #sim(life: Life, name: string, streamName: string): Sim {
    const lane = new Lane(name, life.machine.name);
    const latencyRng = createRng(this.#seed, `${streamName} wire`);
    const later = (next: Runnable): void => void this.#ready.push(next);
    return {
      name,
      process: life.name,
      machine: life.machine,
      startedBy: life.startedBy,
      isAlive: () => life.alive,
      endedUs: () => life.endedUs,
      rng: createRng(this.#seed, streamName),
      clock: new ProcessClock(this, this.#queue, life),
      net: {
        listen: (address, serve, onlyFrom) => this.#network.listen(life, address, serve, onlyFrom),
        call: (address, request, ctx, timeoutMs) =>
          this.#network.call(life, latencyRng, address, request, ctx, timeoutMs),
        stream: (address, request, ctx, handlers) =>
          this.#network.stream(life, latencyRng, address, request, ctx, handlers as StreamHandlers<unknown, unknown>),
      },
      trace: {
        start: (kind, cause, fields) => this.trace.start(this.nowUs, lane, kind, cause, fields),
        end: (span, fields = {}) => this.trace.end(this.nowUs, span, fields),
        endOf: (process) => this.#processes.get(process)?.endedBy,
        cutOf: (process) => this.#cuts.of(process, this.#processes.get(process)?.machine.name),
      },
      surroundings: this.surroundings,
      memory: life.memory,
      child: (childName) => this.#sim(life, childName, `${streamName}/${childName}`),
      onMachine: (partName) => this.onMachine(life.machine, partName),
      spawn: (task) => driveTask(life, task, later),
      onTerminate: (act) => void (life.terminate = act),
      exit: (cause, how) => {
        // An event of its own, because the task that calls this must not run on.
        this.#queue.push(this.nowUs, undefined, false, () => {
          if (!life.alive && how === 'end') return;
          if (life.alive) this.kill(life.name, cause);
          if (how === 'restart') this.restart(life.name, cause);
        });
      },
    };
  }
}
