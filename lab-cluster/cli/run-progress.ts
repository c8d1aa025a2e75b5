// Shows on a terminal how far a long `kubelab run` has come, in one line that replaces itself. It changes nothing in
// the cluster.
import type { Terminal } from '../host/node/terminal-output.ts';
import type { Cluster } from '../index.ts';

/** A short run shows nothing. */
const QUIET_MS = 1000;
const BETWEEN_LINES_MS = 200;
/** Reading the clock at every event would cost more than many events do. */
const EVENTS_BETWEEN_LOOKS = 256;

export class RunProgress {
  readonly #cluster: Pick<Cluster, 'nowUs' | 'revision'>;
  readonly #terminal: Terminal | undefined;
  readonly #nowMs: () => number;
  #nextMs: number;
  #events = 0;
  #isShown = false;

  constructor(
    cluster: Pick<Cluster, 'nowUs' | 'revision'>,
    terminal: Terminal | undefined,
    nowMs = () => performance.now(),
  ) {
    this.#cluster = cluster;
    this.#terminal = terminal;
    this.#nowMs = nowMs;
    this.#nextMs = nowMs() + QUIET_MS;
  }

  /**
   * Runs `work`, which calls `stepped` after each event. The line is gone afterwards, so that other output can follow.
   */
  during<T>(doing: string, work: (stepped: () => void) => T): T {
    try {
      return work(() => this.#stepped(doing));
    } finally {
      if (this.#isShown) this.#terminal?.showProgress('');
      this.#isShown = false;
    }
  }

  #stepped(doing: string): void {
    if (this.#terminal === undefined || ++this.#events % EVENTS_BETWEEN_LOOKS !== 0 || this.#nowMs() < this.#nextMs)
      return;
    this.#nextMs = this.#nowMs() + BETWEEN_LINES_MS;
    this.#isShown = true;
    const { nowUs, revision } = this.#cluster;
    this.#terminal.showProgress(`${doing}: ${Math.floor(nowUs / 1_000_000)} s virtual, revision ${revision}`);
  }
}
