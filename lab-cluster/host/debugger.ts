// Pauses a lab's cluster at breakpoints, and moves it forwards and backwards by writes. Breakpoints only read, so they
// change no history.
import {
  type Breakpoint,
  type Cluster,
  finishFrames,
  type Frame,
  framesOfNewestStep,
  framesOfWrite,
  lastWrite,
  readBreakpoint,
  revisionOfValue,
  type Write,
  writesSince,
} from '../index.ts';
import { TimeTravel } from './time-travel.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

export const MOVES = ['event', 'write', 'idle', 'writeBack', 'breakpointBack'] as const;

/** Where the cluster stands. */
export interface Stop {
  /** The texts of the breakpoints that the write hits. */
  readonly hits: readonly string[];
  readonly frames: readonly Frame[];
}

/** A step forwards gives up after this virtual time. */
const STEP_LIMIT_MS = 600_000;
/** The texts of unfinished steps need a replay. A longer history would make the user wait for seconds. */
const MAX_REPLAYED_EVENTS = 400_000;

export class Debugger implements LabFeature {
  readonly #lab: Lab;
  #breakpoints = new Map<string, Breakpoint>();
  /** While set, the cluster also pauses at the next write. */
  #isStepping = false;
  /** The writes up to this revision have been tested. */
  #revision = 0;
  /** The write at which the cluster has paused. It counts until the cluster runs on. */
  #paused:
    | {
        readonly cluster: WeakRef<Cluster>;
        readonly eventCount: number;
        readonly revision: number;
        readonly object: string;
      }
    | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Replaces all breakpoints. Returns the problem of each text, which is empty for a valid one. */
  set(texts: readonly string[]): readonly string[] {
    const { cluster } = this.#lab;
    this.#breakpoints = new Map();
    this.#revision = cluster.revision;
    return texts.map((text) => {
      const read = readBreakpoint(text, cluster);
      if (typeof read === 'string') return read;
      this.#breakpoints.set(text, read);
      return '';
    });
  }

  afterEvent(): boolean {
    if (this.#breakpoints.size === 0 && !this.#isStepping) return false;
    const { cluster, isBooting } = this.#lab;
    const since = this.#revision;
    this.#revision = cluster.revision;
    if (this.#revision <= since || isBooting) return false;
    const writes = writesSince(cluster, since);
    const write =
      writes.find((each) => this.#hits(each).length > 0) ??
      writes.find((each) => this.#isStepping && !each.isHeartbeat);
    if (write !== undefined) this.#pauseAt(write);
    return write !== undefined;
  }

  onCluster(cluster: Cluster): void {
    this.afterChange(cluster);
  }

  /** The cluster may have run without `afterEvent`. Its writes so far hit no breakpoint. */
  afterChange(cluster: Cluster): void {
    if (this.#breakpoints.size > 0) this.#revision = cluster.revision;
  }

  /** Pauses the cluster and moves it. Returns a sentence if it did not find its goal. */
  async move(how: (typeof MOVES)[number]): Promise<string> {
    const lab = this.#pause();
    switch (how) {
      case 'event':
        await this.#runToNextStep();
        return '';
      case 'write':
        this.#isStepping = true;
        await lab.runFast(STEP_LIMIT_MS, () => false).finally(() => (this.#isStepping = false));
        return this.#write === undefined ? 'No component wrote anything but heartbeats.' : '';
      case 'idle':
        await lab.runFast(STEP_LIMIT_MS, (cluster) => cluster.idle);
        return '';
      case 'writeBack':
        return (await this.#back((write) => !write.isHeartbeat)) ? '' : 'There is no earlier write to go back to.';
      case 'breakpointBack':
        return (await this.#back((write) => this.#hits(write).length > 0)) ? '' : 'No earlier write hits a breakpoint.';
    }
  }

  /** Goes back to the write that gave a field its value, and pauses there. */
  async runBack(object: string, field: string): Promise<void> {
    const revision = revisionOfValue(this.#lab.cluster, object, field);
    if (revision <= this.#firstRevision)
      throw new Error('the value was written before the cluster was restored, and time cannot go back that far');
    await this.#pause()
      .feature(TimeTravel)
      .rewind({ revision }, this.#dropsInputs(revision) ? 'fork' : undefined);
    this.#pauseAt({ revision, object });
  }

  /** With `finish`, the frames also have the texts of steps that end after the pause. */
  async stop({ finish }: { readonly finish: boolean }): Promise<Stop> {
    const { cluster, options } = this.#lab;
    const time = this.#lab.feature(TimeTravel);
    const write = this.#write;
    const hits = write === undefined ? [] : this.#hits(write);
    const frames = write === undefined ? framesOfNewestStep(cluster) : framesOfWrite(cluster, write);
    const { eventCount, nowUs: atUs, inputs, inputsEndUs } = cluster;
    const canReplay = inputsEndUs === undefined && eventCount <= MAX_REPLAYED_EVENTS;
    if (!finish || !canReplay || frames.every(({ isEnded }) => isEnded)) return { hits, frames };
    const copy = await time.replay(options, [...inputs], { eventCount, atUs });
    return { hits, frames: finishFrames(copy.cluster, frames) };
  }

  get #write(): Write | undefined {
    const { cluster } = this.#lab;
    const at = this.#paused;
    if (at?.cluster.deref() !== cluster || at.eventCount !== cluster.eventCount) return undefined;
    return writesSince(cluster, at.revision - 1).find(
      ({ object, revision }) => object === at.object && revision === at.revision,
    );
  }

  get #firstRevision(): number {
    return this.#lab.options.resume?.etcd.revision ?? 1;
  }

  #pause(): Lab {
    const lab = this.#lab;
    if (lab.isBooting) throw new Error('the cluster is still starting');
    lab.pace.endFastRun();
    lab.pace.set({ paused: true });
    this.#revision = lab.cluster.revision;
    return lab;
  }

  #pauseAt({ revision, object }: Pick<Write, 'revision' | 'object'>): void {
    const { cluster } = this.#lab;
    this.#paused = { cluster: new WeakRef(cluster), eventCount: cluster.eventCount, revision, object };
  }

  #hits(write: Write): readonly string[] {
    return [...this.#breakpoints].flatMap(([text, isHit]) => (isHit(write) ? [text] : []));
  }

  /** Many events only move a message or end a timer, and would leave the call stack as it is. */
  async #runToNextStep(): Promise<void> {
    const { trace } = this.#lab.cluster.parts.kernel;
    const { count, nextForeground } = trace;
    this.#isStepping = true;
    const hasNewStep = ({ idle }: Cluster): boolean =>
      trace.nextForeground > nextForeground || (idle && trace.count > count);
    await this.#lab.runFast(STEP_LIMIT_MS, hasNewStep).finally(() => (this.#isStepping = false));
  }

  async #back(isWanted: (write: Write) => boolean): Promise<boolean> {
    const { cluster } = this.#lab;
    const time = this.#lab.feature(TimeTravel);
    const write = lastWrite(cluster, this.#firstRevision, this.#write?.revision ?? cluster.revision + 1, isWanted);
    if (write === undefined) return false;
    await time.rewind({ revision: write.revision }, this.#dropsInputs(write.revision) ? 'fork' : undefined);
    this.#pauseAt(write);
    return true;
  }

  /** A rewind drops the user's later actions. A bookmark then keeps them. */
  #dropsInputs(revision: number): boolean {
    const { inputs, parts } = this.#lab.cluster;
    const last = inputs.findLast(({ input }) => input.type !== 'clock' && input.type !== 'action-end');
    return last !== undefined && parts.store.revisionAt(last.atUs) >= revision;
  }
}
