// The way of each key through a queue: which events named it, how long it waited, and which pass took it.
// Only observers read these records, so no decision may depend on them.
import { slot } from '../../base/sim/machine.ts';
import type { Context, Micros, Sim, SpanId } from '../../base/sim/sim.ts';

export interface QueueWait {
  /** `timer`: the controller asked to see the key again, without a failure. */
  readonly reason: 'back-off' | 'timer' | 'unschedulable';
  readonly sinceUs: Micros;
  readonly dueUs: Micros;
  /** In a row. */
  readonly failures: number;
  /** The longer wait that this one has replaced. */
  readonly replaced?: QueueWait | undefined;
}

/** One stay of a key in a queue, up to the start of its pass. The trace has the rest. */
export interface Turn {
  readonly key: string;
  /** As in the trace. A controller names it only when the pass starts. */
  object: string | undefined;
  /** The spans that named the key. `unlisted` counts those that `further` has no room for. */
  cause: SpanId;
  further: SpanId[] | undefined;
  unlisted: number;
  wait: QueueWait | undefined;
  queuedUs: Micros | undefined;
  leftUs: Micros | undefined;
  /** 0 until the pass starts, and for a key that left without one. */
  pass: SpanId;
  /** The revision of the cached object that the pass read, or 0. */
  cached: number;
}

/** The records of one queue in one run of its process. */
export interface QueueRecords {
  /** As in the trace: `replicaset-controller`. */
  readonly component: string;
  readonly process: string;
  readonly machine: string;
  readonly createdUs: Micros;
  /** How many queues the component has had before. Only the latest are kept. */
  readonly run: number;
  /** When its workers began. Before that, the process fills its cache or waits for the Lease. */
  readonly workingUs: Micros | undefined;
  /** Turns that ended before this may be missing. */
  readonly keptFromUs: Micros;
  turns(): readonly Turn[];
}

/** Heartbeats have a limit of their own, so that they do not push out the user's actions. */
export const MAX_TURNS = { foreground: 600, background: 40 };
const MAX_FURTHER_CAUSES = 15;
const MAX_RUNS = 6;
/** Controllers in pods have a new name with each pod. */
const MAX_COMPONENTS = 200;

type Place = Pick<Sim, 'surroundings'>;

export function queueRecords(place: Place): readonly QueueRecords[] {
  return [...bookOf(place).values()].flat();
}

/** It keeps no reference to its process, whose memory must be freed when it ends. So callers pass the time. */
export class QueueRecorder implements QueueRecords {
  readonly component: string;
  readonly process: string;
  readonly machine: string;
  readonly createdUs: Micros;
  readonly run: number;
  workingUs: Micros | undefined = undefined;
  keptFromUs = 0;
  readonly #open = new Map<string, Turn>();
  readonly #foreground: Turn[] = [];
  readonly #background: Turn[] = [];

  constructor(sim: Sim) {
    this.component = sim.name;
    this.process = sim.process;
    this.machine = sim.machine.name;
    this.createdUs = sim.clock.nowUs;
    const book = bookOf(sim);
    this.run = (book.get(sim.name)?.at(-1)?.run ?? -1) + 1;
    const runs = [...(book.get(sim.name) ?? []), this].slice(-MAX_RUNS);
    book.set(sim.name, runs);
    if (book.size <= MAX_COMPONENTS) return;
    const inPod = [...book].find(([name, [first]]) => name === first?.process && name.includes('/'));
    book.delete(inPod?.[0] ?? sim.name);
  }

  turns(): readonly Turn[] {
    return [...this.#foreground, ...this.#background, ...this.#open.values()];
  }

  /** The turn that the key's next pass ends. */
  turnOf(key: string, cause: SpanId = 0): Turn {
    let turn = this.#open.get(key);
    if (turn === undefined) {
      turn = {
        key,
        object: undefined,
        cause,
        further: undefined,
        unlisted: 0,
        wait: undefined,
        queuedUs: undefined,
        leftUs: undefined,
        pass: 0,
        cached: 0,
      };
      this.#open.set(key, turn);
    } else if (cause !== 0 && cause !== turn.cause && turn.further?.includes(cause) !== true) {
      if (turn.further === undefined) turn.further = [cause];
      else if (turn.further.length < MAX_FURTHER_CAUSES) turn.further.push(cause);
      else {
        turn.further[MAX_FURTHER_CAUSES - 1] = cause;
        turn.unlisted++;
      }
    }
    return turn;
  }

  /** The key has left the queue. */
  close(key: string, nowUs: Micros, { background }: Context): Turn {
    const turn = this.turnOf(key);
    this.#open.delete(key);
    turn.leftUs = nowUs;
    if (background) {
      if (this.#background.push(turn) > MAX_TURNS.background) this.#background.shift();
    } else if (this.#foreground.push(turn) > MAX_TURNS.foreground)
      this.keptFromUs = this.#foreground.shift()?.leftUs ?? 0;
    return turn;
  }
}

function bookOf({ surroundings }: Place): Map<string, readonly QueueRecords[]> {
  return slot(surroundings, 'queue records', () => new Map());
}
