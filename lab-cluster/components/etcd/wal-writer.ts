// Writes to a member's log and waits for the disk. One fsync runs at a time, so entries that arrive meanwhile share the
// next one.
import { diskCondition } from '../../base/sim/disk.ts';
import type { Context, Sim, Timer } from '../../base/sim/sim.ts';
import { contextOfEntries, type LogWrite, ROUTINE } from './log.ts';
import type { ServerLog } from './server-log.ts';
import type { WriteAheadLog } from './wal.ts';

/** An fsync of a good disk: about 1 ms. */
const FSYNC_BASE_US = 750;
const FSYNC_JITTER_US = 500;
const SLOW_FSYNC_US = 1_000_000;

export class WalWriter {
  readonly #sim: Sim;
  readonly #wal: WriteAheadLog;
  readonly #log: ServerLog;
  readonly #synced: (write: LogWrite, ctx: Context) => void;
  #write: LogWrite | undefined;
  #ctx = ROUTINE;
  #timer: Timer | undefined;
  #startUs = 0;
  #doneUs = 0;

  constructor(sim: Sim, wal: WriteAheadLog, log: ServerLog, synced: (write: LogWrite, ctx: Context) => void) {
    this.#sim = sim;
    this.#wal = wal;
    this.#log = log;
    this.#synced = synced;
  }

  /** Returns false if the disk is full. */
  write(write: LogWrite, event: Context): boolean {
    const { clock, machine, rng } = this.#sim;
    const { isFull, syncDelayUs } = diskCondition(machine);
    if (isFull) return false;
    this.#wal.write(write);
    this.#write = write;
    this.#startUs = clock.nowUs;
    const jitterUs = write.entries.at(-1)?.value === undefined ? 0 : rng.below(FSYNC_JITTER_US);
    this.#doneUs = clock.nowUs + FSYNC_BASE_US + jitterUs + syncDelayUs;
    this.#arm(contextOfEntries(write.entries, event));
    return true;
  }

  /** A foreground entry must not wait for a background timer, or the cluster would look idle. */
  awaitedBy(ctx: Context): void {
    if (ctx.background || this.#write === undefined || !this.#ctx.background) return;
    this.#timer?.cancel();
    this.#arm(ctx);
  }

  #arm(ctx: Context): void {
    const { clock } = this.#sim;
    this.#ctx = ctx;
    this.#timer = clock.after(this.#doneUs - clock.nowUs, ctx.background, this.#finish);
  }

  readonly #finish = (): void => {
    const write = this.#write as LogWrite;
    this.#write = undefined;
    this.#wal.sync();
    const tookUs = this.#doneUs - this.#startUs;
    if (tookUs > SLOW_FSYNC_US)
      this.#log.write('warn', 'slow fdatasync', { took: `${tookUs / 1e6}s`, 'expected-duration': '1s' });
    this.#synced(write, this.#ctx);
  };
}
