// Applies and repairs faults, and remembers them. The inputs `kill`, `restart` and `machine` are faults and repairs,
// too.
import { recordChange } from '../../base/sim/last-changes.ts';
import { type MachineChange, machineChanges } from './switches.ts';
import type { Context, Micros, SpanId } from '../../base/sim/sim.ts';
import type { FaultMark } from '../../explain/view-model/picture-types.ts';
import type { ActiveFault } from '../../explain/judge/question.ts';
import { takeBackup } from './backups.ts';
import type { Prediction, World } from './fault.ts';
import { putManifestsBack } from './members.ts';
import { type FaultOrder, forecastOf, type Planned, planOrder } from './order.ts';
import { millisOf } from './parameters.ts';

export type FaultInput =
  /** A fault of `cluster/faults/registry.ts`. */
  | { readonly type: 'fault'; readonly order: FaultOrder }
  | { readonly type: 'repair'; readonly id: number | 'all' }
  /** For the fault `restore-backup`. */
  | { readonly type: 'backup'; readonly name: string }
  /** With SIGTERM, a process can finish its work first. The default is SIGKILL. */
  | { readonly type: 'kill'; readonly process: string; readonly signal?: 'SIGTERM' }
  | { readonly type: 'restart'; readonly process: string }
  /** `machine`: the name of a node, or `control-plane`. */
  | { readonly type: 'machine'; readonly machine: string; readonly change: MachineChange };

export interface FaultRecord extends Planned {
  /** From 1 upwards. */
  readonly id: number;
  readonly beganUs: Micros;
  readonly forecast: readonly Prediction[];
  endedUs: Micros | undefined;
}

interface Outcome {
  readonly changed: boolean;
  readonly span: SpanId;
}

const MACHINE_FAULTS: Readonly<Partial<Record<MachineChange, string>>> = {
  switchOff: 'switch-off',
  unplug: 'unplug',
  fillDisk: 'fill-disk',
};
const MACHINE_REPAIRS: typeof MACHINE_FAULTS = { switchOn: 'switch-off', plugIn: 'unplug', freeDisk: 'fill-disk' };
/** Older faults that are over lose their report. */
const MAX_RECORDS = 200;
const DRILL_NOTE = 'A drill hides its faults. Name the one that you have found: kubelab fault repair FAULT TARGET';

export class FaultBoard {
  readonly world: World;
  /** The learner of a drill must find the faults up to this number. It changes only answers, so it is no input. */
  hiddenUpTo = 0;
  /** The learner of a drill must also find the mistakes in its objects, so "why?" and the verdicts name no causes. */
  hidesCauses = false;
  readonly #onInput: (span: SpanId) => void;
  readonly #reverses = new Map<FaultRecord, (ctx: Context) => void>();
  #records: FaultRecord[] = [];
  #count = 0;

  constructor(world: World, onInput: (span: SpanId) => void) {
    this.world = world;
    this.#onInput = onInput;
    putManifestsBack(world);
  }

  /** Oldest first. */
  get records(): readonly FaultRecord[] {
    for (const record of this.#reverses.keys()) {
      record.endedUs = this.#endedByItselfUs(record);
      if (record.endedUs !== undefined) this.#reverses.delete(record);
    }
    return this.#records;
  }

  get active(): readonly FaultRecord[] {
    return this.records.filter(({ endedUs }) => endedUs === undefined);
  }

  /** The records that answers may name. */
  get known(): readonly FaultRecord[] {
    return this.records.filter(({ id }) => id > this.hiddenUpTo);
  }

  /** Warns that `known` is not the whole list. Undefined if it is. */
  get caveat(): string | undefined {
    return this.hiddenUpTo === 0 ? undefined : DRILL_NOTE;
  }

  /** Begins a drill or an exam task. The faults up to this number are part of its problem. */
  hide(lastGiven = Number.POSITIVE_INFINITY): void {
    this.hidesCauses = true;
    // A restored cluster numbers its faults anew.
    this.hiddenUpTo = Math.min(lastGiven, this.records.at(-1)?.id ?? 0);
  }

  reveal(): void {
    this.hidesCauses = false;
    this.hiddenUpTo = 0;
  }

  /** Whether a repair with this id would remove a fault that the learner must find. */
  includesHidden(id: number | 'all'): boolean {
    return this.hiddenUpTo > 0 && !(Number(id) > this.hiddenUpTo);
  }

  activeAt(timeUs: Micros | undefined): readonly FaultRecord[] {
    if (timeUs === undefined) return this.active;
    return this.records.filter(
      ({ beganUs, endedUs = Number.POSITIVE_INFINITY }) => beganUs <= timeUs && timeUs < endedUs,
    );
  }

  /** For the picture at an instant (undefined: now). */
  marks(timeUs: Micros | undefined): readonly FaultMark[] {
    return this.activeAt(timeUs).map(
      ({ id, kind, beganUs, forecast, plan: { title, badge, repair, action, machines = [], processes = [] } }) => ({
        id,
        fault: kind.name,
        title,
        badge,
        repair,
        machines,
        processes,
        ...(kind.target === 'container' && { pod: action[1] }),
        beganUs,
        forecast: forecast.map(({ text, afterS }) => ({ text, ...(afterS !== undefined && { afterS }) })),
      }),
    );
  }

  /** For "Why?". */
  causes(timeUs: Micros | undefined): readonly ActiveFault[] {
    const known = this.activeAt(timeUs).filter(({ id }) => id > this.hiddenUpTo);
    return known.map(({ id, plan: { title, repair }, forecast }) => ({
      id,
      title,
      repair,
      concerns: forecast.flatMap(({ concerns = [] }) => concerns),
    }));
  }

  /** Whether a target had a fault at a timestamp, and that fault is over at the instant (default: now). */
  wasActive(name: string, timestamp: string, timeUs = this.world.kernel.nowUs): boolean {
    const { calendar } = this.world.kernel;
    return this.known.some(
      ({ target, beganUs, endedUs = Infinity }) =>
        target === name &&
        endedUs <= timeUs &&
        calendar.timestamp(beganUs) <= timestamp &&
        timestamp <= calendar.timestamp(endedUs),
    );
  }

  apply(input: FaultInput): Outcome {
    const { switches } = this.world;
    switch (input.type) {
      case 'fault': {
        const planned = planOrder(this.world, input.order, this.active);
        if (typeof planned === 'string') return this.#input(['try', input.order.fault], () => false);
        return this.#input(planned.plan.action, (ctx) => this.#begin(planned, ctx));
      }
      case 'repair': {
        // The newest first, because a process starts only on a machine that is on.
        const records = this.active.filter(({ id }) => input.id === 'all' || id === input.id).reverse();
        const [only] = records.length === 1 ? records : [];
        const action = only?.plan.reverse ?? ['repair', only === undefined ? 'all faults' : `fault ${only.id}`];
        return this.#input(action, (ctx) => records.map((record) => this.#repair(record, ctx)).length > 0);
      }
      case 'backup':
        return this.#input(['back up', 'etcd'], () => takeBackup(this.world, input.name));
      case 'kill':
        return this.#input(['kill', input.process], (ctx) =>
          this.#try('kill', input.process, ctx, { signal: input.signal ?? 'SIGKILL' }),
        );
      case 'restart':
        return this.#input(['restart', input.process], (ctx) => switches.changeProcess('restart', input.process, ctx));
      case 'machine':
        return this.#input([machineChanges[input.change], `nodes/${input.machine}`], (ctx) =>
          this.#changeMachine(input, ctx),
        );
    }
  }

  #changeMachine({ change, machine }: FaultInput & { type: 'machine' }, ctx: Context): boolean {
    const fault = MACHINE_FAULTS[change];
    if (fault !== undefined) return this.#try(fault, machine, ctx, change === 'fillDisk' ? { free: '4%' } : {});
    const record = this.active.find(({ kind, target }) => kind.name === MACHINE_REPAIRS[change] && target === machine);
    if (record !== undefined) return this.#repair(record, ctx);
    return change !== 'fillDisk' && change !== 'freeDisk' && this.world.switches.changeMachine(change, machine, ctx);
  }

  #input([verb, object]: readonly [string, string], act: (ctx: Context) => boolean): Outcome {
    return this.world.kernel.input(verb, object, (ctx) => {
      this.#onInput(ctx.span);
      return { changed: act(ctx), span: ctx.span };
    });
  }

  #try(fault: string, target: string, ctx: Context, parameters: Record<string, string> = {}): boolean {
    const planned = planOrder(this.world, { fault, target, parameters }, this.active);
    return typeof planned !== 'string' && this.#begin(planned, ctx);
  }

  #begin(planned: Planned, ctx: Context): true {
    const { kernel, switches } = this.world;
    const record = {
      ...planned,
      id: ++this.#count,
      beganUs: kernel.nowUs,
      forecast: forecastOf(planned),
      endedUs: undefined,
    };
    const oldest =
      this.#records.length < MAX_RECORDS ? undefined : this.#records.find(({ endedUs }) => endedUs !== undefined);
    this.#records = [...this.#records.filter((each) => each !== oldest), record];
    this.#reverses.set(record, planned.plan.begin(ctx));
    switches.lifeCount++;
    const forMs = millisOf(planned.values['for']);
    if (forMs > 0) kernel.after(forMs * 1000, () => void (this.active.includes(record) && this.#repair(record, ctx)));
    return true;
  }

  #repair(record: FaultRecord, ctx: Context): true {
    const reverse = this.#reverses.get(record);
    this.#reverses.delete(record);
    record.endedUs = this.world.kernel.nowUs;
    const { machines = [], processes = [] } = record.plan;
    for (const name of [record.target, ...machines, ...processes])
      recordChange(this.world.kernel, 'repaired fault', name, ctx.span);
    reverse?.(ctx);
    this.world.switches.lifeCount++;
    return true;
  }

  #endedByItselfUs({ plan, kind, target }: FaultRecord): Micros | undefined {
    const { machines, nowUs } = this.world.kernel;
    return kind.target === 'machine' && !machines.some(({ name }) => name === target) ? nowUs : plan.endedUs?.();
  }
}
