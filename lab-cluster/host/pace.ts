// Controls how fast a cluster runs, and is the only file that compares virtual with real time. It runs the cluster in
// short slices, so that the thread can answer messages between them.
import { isRenewalDue } from '../cluster/saved/saved-certificates.ts';
import { DAY_MS } from '../components/kubeadm/pki/certify.ts';
import type { Cluster } from '../index.ts';
import type { Speed } from './lab-messages.ts';

/** The real clock and timers. Node and browsers have one implementation each. */
export interface Platform {
  /** Real milliseconds from any origin. */
  nowMs(): number;
  /** The time of day, in milliseconds since 1970. */
  dateMs(): number;
  /** Calls `act` after `ms` real milliseconds (0: after waiting messages). The returned function cancels the call. */
  after(ms: number, act: () => void): () => void;
}

const SLICE_MS = 8;
/** The timer fires this much later than the next event is due, so that a burst of events runs in one slice. */
const BURST_MS = 15;
const MAX_SLEEP_MS = 60_000;
/** A wake-up that is later than this was missed: the computer slept, or the thread was busy. */
const MISSED_MS = 1_000;
/** How far the clock may run ahead of real time while a client waits. */
const AHEAD_US = 100_000;
/** Watch events follow an answer within this time. */
const SETTLE_US = 2_000;
/**
 * For this long, a fast run stops its clock while a server on this computer has not replied. A server that hangs delays
 * it no further.
 */
const PATIENCE_MS = 5_000;
const REPLY_POLL_MS = 5;
/** A busy cluster keeps a caller of `runAhead` waiting for at most this real time. */
const LEAD_LIMIT_MS = 250;

/** Runs one cluster. While the cluster is paused or has no events, there is no timer. */
export class Pace {
  /** Called after each event. If it returns true, the cluster pauses there. */
  afterEvent: (() => boolean) | undefined;
  /** Whether a server on this computer has yet to reply. */
  awaitsReply: (() => boolean) | undefined;
  /**
   * The time by which the clock runs ahead for clients usually adds up. With this, the lead over real time stays within
   * `AHEAD_US`: the clock waits afterwards, and a long series of requests takes its virtual time.
   */
  staysOnTime = false;
  readonly #platform: Platform;
  readonly #onSlice: () => void;
  readonly #onBug: (error: unknown) => void;
  readonly #followsDate: boolean;
  readonly #cluster: Cluster;
  #paused = true;
  #speed: Speed = 1;
  #anchorRealMs = 0;
  #anchorUs = 0;
  #cancelTimer: (() => void) | undefined;
  /** While set, the cluster runs as fast as it can to this instant, even if it is paused. Then `done` is called. */
  #fastRun:
    | { untilUs: number; stop: (cluster: Cluster) => boolean; done: () => void; patientUntilMs: number }
    | undefined;

  /** The number of clients that wait for an answer. */
  #waiting = 0;
  /** The instant up to which the clock may run ahead for them. */
  #aheadUs = 0;
  /** The callers of `runAhead`, in the order of their calls. */
  readonly #leads: { readonly untilUs: number; readonly limitMs: number; readonly done: () => void }[] = [];

  /** `followsDate`: the date in the cluster follows the real one. */
  constructor(
    cluster: Cluster,
    platform: Platform,
    onSlice: () => void,
    onBug: (error: unknown) => void,
    followsDate = false,
  ) {
    this.#cluster = cluster;
    this.#followsDate = followsDate;
    this.#platform = platform;
    this.#onSlice = onSlice;
    this.#onBug = onBug;
  }

  get paused(): boolean {
    return this.#paused;
  }

  get speed(): Speed {
    return this.#speed;
  }

  get runsFast(): boolean {
    return this.#fastRun !== undefined;
  }

  /**
   * Whether the date stays behind the real one, as in last year's session, link or bookmark. Setting it forward would
   * expire the cluster's certificates, now or soon. Shorter gaps are those of a cluster that has been running, and
   * count as usual.
   */
  get keepsOldDate(): boolean {
    if (!this.#followsDate) return false;
    const todayMs = this.#platform.dateMs();
    return todayMs - this.#cluster.dateMs > DAY_MS && isRenewalDue(this.#cluster.parts.machines.laptop, todayMs);
  }

  set(change: { readonly paused?: boolean; readonly speed?: Speed }): void {
    this.catchUp();
    this.#paused = change.paused ?? this.#paused;
    this.#speed = change.speed ?? this.#speed;
    this.#anchor();
    this.wake();
  }

  /** Runs as fast as it can, in slices, until an instant or a condition. A new fast run ends the previous one. */
  runFast(untilUs: number, stop: (cluster: Cluster) => boolean): Promise<void> {
    this.endFastRun();
    return new Promise((resolve) => {
      this.#fastRun = { untilUs, stop, done: resolve, patientUntilMs: this.#platform.nowMs() + PATIENCE_MS };
      this.wake();
    });
  }

  /**
   * Call this when a client begins to wait for an answer, and the returned function when it has one. At ×1 or faster,
   * the clock may run ahead meanwhile. So the client does not wait in real time for the few virtual milliseconds of its
   * request.
   */
  addWaitingClient(): () => void {
    this.#waiting++;
    this.#aheadUs = Math.max(this.#aheadUs, this.#cluster.nowUs + AHEAD_US);
    let answered = false;
    return () => {
      if (answered) return;
      answered = true;
      this.#waiting--;
      if (this.#waiting === 0) this.#aheadUs = this.#cluster.nowUs + SETTLE_US;
    };
  }

  /**
   * Lets virtual time pass without waiting for it. None passes while the cluster is paused or in slow motion, or after
   * a breakpoint.
   */
  runAhead(us: number, done: () => void): void {
    if (!this.#canRunAhead) return done();
    this.#leads.push({ untilUs: this.#cluster.nowUs + us, limitMs: this.#platform.nowMs() + LEAD_LIMIT_MS, done });
    this.wake();
  }

  /** Brings the clock to the instant that belongs to the present real time. Call this before an input. */
  catchUp(): void {
    if (this.#paused || this.#fastRun !== undefined) return;
    this.#skipMissedTime();
    if (this.#speed === 'max') return;
    const target = this.#targetUs();
    const next = this.#cluster.nextUs();
    // If an event is due before the target, the cluster is late. The input is then applied at the cluster's own time.
    if (next === undefined || next > target) this.#cluster.runUntil(Math.max(target, this.#cluster.nowUs));
  }

  /** Schedules the next slice. Call this after anything that may have added events. */
  wake(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    if (this.#fastRun !== undefined) return this.#schedule(this.#isHeld() ? REPLY_POLL_MS : 0);
    if (this.#leads.length > 0) return this.#schedule(0);
    if (this.#paused) return;
    const next = this.#cluster.nextUs();
    if (next === undefined) return;
    if (next <= this.#aheadLimitUs()) return this.#schedule(0);
    // At full speed, heartbeats alone would keep a processor busy. So an idle cluster waits for the next input.
    if (this.#speed === 'max') return this.#cluster.idle ? undefined : this.#schedule(0);
    const dueMs = (next - this.#anchorUs) / 1000 / this.#speed - (this.#platform.nowMs() - this.#anchorRealMs);
    if (this.staysOnTime && next <= this.#aheadUs) return this.#schedule(Math.max(1, dueMs - AHEAD_US / 1000));
    this.#schedule(Math.min(Math.max(dueMs, 0) + BURST_MS, MAX_SLEEP_MS));
  }

  /** Ends a fast run early, and resolves its promise. */
  endFastRun(): void {
    const fastRun = this.#fastRun;
    if (fastRun === undefined) return;
    this.#fastRun = undefined;
    this.#anchor();
    fastRun.done();
    this.wake();
  }

  /** Stops the cluster for good, and resolves the promise of a fast run. */
  stop(): void {
    this.#paused = true;
    const fastRun = this.#fastRun;
    this.#fastRun = undefined;
    fastRun?.done();
    this.#endLeads();
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #schedule(ms: number): void {
    this.#cancelTimer = this.#platform.after(ms, () => {
      this.#cancelTimer = undefined;
      try {
        this.#slice();
        this.#endLeads();
      } catch (error) {
        this.stop();
        this.#onBug(error);
        return;
      }
      this.#onSlice();
      this.wake();
    });
  }

  /**
   * Otherwise a webhook's reply would come many virtual seconds late. A waiting client needs the clock: it may be that
   * webhook.
   */
  #isHeld(): boolean {
    if (this.#fastRun === undefined || this.#waiting > 0) return false;
    return this.awaitsReply?.() === true && this.#platform.nowMs() < this.#fastRun.patientUntilMs;
  }

  get #canRunAhead(): boolean {
    if (this.#paused || this.#fastRun !== undefined || this.staysOnTime) return false;
    return this.#speed === 'max' ? !this.#cluster.idle : this.#speed >= 1;
  }

  #endLeads(): void {
    if (this.#leads.length === 0) return;
    const { nowUs } = this.#cluster;
    if (nowUs > this.#targetUs()) this.#anchor();
    for (const lead of this.#leads.splice(0)) {
      if (this.#canRunAhead && nowUs < lead.untilUs && this.#platform.nowMs() < lead.limitMs) this.#leads.push(lead);
      else lead.done();
    }
  }

  #aheadLimitUs(): number {
    if (this.#speed === 'max' || this.#speed < 1) return 0;
    return this.staysOnTime ? Math.min(this.#aheadUs, this.#targetUs() + AHEAD_US) : this.#aheadUs;
  }

  #slice(): void {
    const endMs = this.#platform.nowMs() + SLICE_MS;
    const fastRun = this.#fastRun;
    const cluster = this.#cluster;
    if (fastRun === undefined && this.#paused) return;
    if (fastRun === undefined) this.#skipMissedTime();
    const pacedUs =
      this.#speed === 'max' ? Number.POSITIVE_INFINITY : Math.max(this.#targetUs(), this.#leads[0]?.untilUs ?? 0);
    const targetUs = fastRun?.untilUs ?? pacedUs;
    for (let events = 1; ; events++) {
      if (fastRun === undefined ? this.#speed === 'max' && cluster.idle : fastRun.stop(cluster)) break;
      if (this.#isHeld()) return;
      const next = cluster.nextUs();
      // Computed again for each event, because an answer in this slice changes how far the clock may run ahead.
      const limitUs = fastRun === undefined ? Math.max(targetUs, this.#aheadLimitUs()) : targetUs;
      if (next === undefined || next > limitUs) {
        if (targetUs < cluster.nowUs && !this.staysOnTime) this.#anchor();
        if (targetUs >= cluster.nowUs && Number.isFinite(targetUs)) cluster.runUntil(targetUs);
        break;
      }
      cluster.step();
      if (this.afterEvent?.() === true) {
        this.#paused = true;
        break;
      }
      if (events % 64 === 0 && this.#platform.nowMs() >= endMs) return this.#fallBehind();
    }
    if (fastRun === undefined) return;
    this.#fastRun = undefined;
    this.#anchor();
    fastRun.done();
  }

  /**
   * Skips the time in which the cluster could not run, instead of simulating it. With `followsDate`, it also sets the
   * cluster's date forward to the real one. It never sets the date back, and changes nothing in slow motion, where the
   * date is always behind.
   */
  #skipMissedTime(): void {
    const speed = this.#speed === 'max' ? 0 : this.#speed;
    const next = this.#cluster.nextUs();
    if (speed > 0 && next !== undefined && this.#targetUs() - next > MISSED_MS * 1000 * speed) {
      this.#anchorRealMs = this.#platform.nowMs();
      this.#anchorUs = Math.max(next, this.#cluster.nowUs);
    }
    if (!this.#followsDate || (speed > 0 && speed < 1)) return;
    const dueMs = speed === 0 ? 0 : Math.max(0, this.#targetUs() - this.#cluster.nowUs) / 1000;
    const behindMs = this.#platform.dateMs() - this.#cluster.dateMs - dueMs;
    if (behindMs >= 1000 && !this.keepsOldDate)
      this.#cluster.apply({ type: 'clock', forwardSeconds: Math.floor(behindMs / 1000) });
  }

  /** The computer is too slow for the chosen speed. The clock then falls behind, so that no events pile up. */
  #fallBehind(): void {
    if (this.#fastRun === undefined && !this.staysOnTime) this.#anchor();
  }

  #anchor(): void {
    this.#anchorRealMs = this.#platform.nowMs();
    this.#anchorUs = this.#cluster.nowUs;
  }

  #targetUs(): number {
    const speed = this.#speed === 'max' ? 1 : this.#speed;
    return Math.floor(this.#anchorUs + (this.#platform.nowMs() - this.#anchorRealMs) * 1000 * speed);
  }
}
