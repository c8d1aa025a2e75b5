// The program of the image kubelab/traffic: sends requests at a steady rate, and prints how many failed.
import type { Task } from '../../base/sim/sim.ts';
import { askOnce, parseSteadyUrl, STEADY_TIMEOUT_MS, type SteadyUrl } from '../http/steady-request.ts';
import type { Process } from '../program.ts';
import { withDeadline } from '../sockets/deadline.ts';
import { keepSocket } from '../sockets/descriptors.ts';
import { lookUpHost, type Resolved } from '../sockets/resolver.ts';
import { defineServer } from '../tool.ts';
import { plainLogTime } from './log-time.ts';
import { optionValue } from './option-values.ts';

const USAGE = 'usage: traffic [--rate=1..50] [--server=HOST] URL...\n';
/** How often it prints its counts, and asks for the address again. */
const ROUND_MS = 5000;
const STEADY = { isSteady: true } as const;

export const traffic = defineServer({
  names: ['traffic'],
  folder: '/usr/bin',
  *run(process) {
    const words = process.argv.filter((word) => word.includes('://'));
    const urls = words.flatMap((word) => parseSteadyUrl(word) ?? []);
    const rate = Number(optionValue(process.argv, 'rate') ?? 10);
    const server = optionValue(process.argv, 'server') ?? urls[0]?.host;
    if (server === undefined || urls.length === 0 || urls.length < words.length || !(rate >= 1 && rate <= 50)) {
      yield* process.complain(USAGE);
      return 2;
    }
    let isOver = false;
    process.onSignal('TERM', () => (isOver = true));
    yield* process.print(`sending ${rate} requests a second to ${words.join(' ')}\n`);
    const sender = new Sender(server, yield* lookUpHost(process, server));
    process.fork((thread) => sender.keepReporting(thread), { isThread: true, isDetached: true });
    for (let turn = 0; ; turn++) {
      const url = urls[turn % urls.length] as SteadyUrl;
      process.fork((thread) => sender.send(thread, url), { isThread: true, isDetached: true });
      yield* process.sleep(1000 / rate);
      if (isOver) return 0;
    }
  },
});

class Sender {
  readonly #server: string;
  #found: Resolved;
  #total = 0;
  readonly #failures = new Map<string, number>();

  constructor(server: string, found: Resolved) {
    this.#server = server;
    this.#found = found;
  }

  *send(thread: Process, url: SteadyUrl): Task<number> {
    const failure = yield* this.#ask(thread, url);
    this.#total++;
    if (failure !== '') this.#failures.set(failure, (this.#failures.get(failure) ?? 0) + 1);
    return 0;
  }

  *keepReporting(thread: Process): Task<number> {
    for (;;) {
      yield* thread.sleep(ROUND_MS);
      const failed = [...this.#failures].map(([failure, count]) => `${count} ${failure}`).join(', ');
      const line = `${plainLogTime(thread.system)} ${this.#total} requests, ${failed === '' ? 'none failed' : `failed: ${failed}`}\n`;
      this.#total = 0;
      this.#failures.clear();
      yield* thread.print(line);
      this.#found = yield* lookUpHost(thread, this.#server);
    }
  }

  *#ask(thread: Process, url: SteadyUrl): Task<string> {
    const { system } = thread;
    const found = this.#found;
    if (!found.ok) {
      system.network.onUnresolved?.(this.#server, found.why, STEADY);
      return found.why === 'unknown' ? 'unknown host' : 'DNS timed out';
    }
    const opened = yield* withDeadline(
      system,
      STEADY_TIMEOUT_MS,
      system.network.connect(found.address, url.port, 'tcp', STEADY),
    );
    if (opened?.ok !== true) return opened?.error === 'ECONNREFUSED' ? 'refused' : 'timed out';
    keepSocket(thread, opened.value);
    return (yield* withDeadline(system, STEADY_TIMEOUT_MS, askOnce(opened.value, url))) ?? 'timed out';
  }
}
