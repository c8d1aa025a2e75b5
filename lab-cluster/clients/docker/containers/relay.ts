// Carries what the processes of a container print to a process of the computer, until the container's command ends.
import type { Task } from '../../../base/sim/sim.ts';
import { Signal } from '../../../base/sim/task.ts';
import { emptyInput } from '../../../components/node/runtime/client-streams.ts';
import type { Attempt } from '../../../unix/open-file.ts';
import type { Bytes, OpenFile, Process } from '../../../unix/program.ts';

export type Stream = 1 | 2;

/** A process that prints more than this waits for the reader. */
const MAX_WAITING_BYTES = 65_536;

export class Relay {
  readonly #changed = new Signal();
  readonly #waiting: (readonly [Stream, Bytes])[] = [];
  #waitingBytes = 0;
  #code: number | undefined;

  file(stream: Stream): OpenFile {
    return { ...emptyInput, write: (bytes) => this.write(stream, bytes) };
  }

  push(stream: Stream, bytes: Bytes): void {
    if (this.#code !== undefined || this.#waitingBytes > 16 * MAX_WAITING_BYTES) return;
    this.#waiting.push([stream, bytes]);
    this.#waitingBytes += bytes.length;
    this.#changed.wake();
  }

  *write(stream: Stream, bytes: Bytes): Task<Attempt<number>> {
    while (this.#waitingBytes > MAX_WAITING_BYTES && this.#code === undefined) yield* this.#changed.wait();
    this.push(stream, bytes);
    return { ok: true, value: bytes.length };
  }

  /** Later output is dropped. */
  end(code: number): void {
    this.#code ??= code;
    this.#changed.wake();
  }

  /** Returns the exit code when all output is printed. */
  *drain(print: (stream: Stream, bytes: Bytes) => Task<unknown>): Task<number> {
    for (;;) {
      const next = this.#waiting.shift();
      if (next !== undefined) {
        yield* print(...next);
        this.#waitingBytes -= next[1].length;
        this.#changed.wake();
      } else if (this.#code !== undefined) return this.#code;
      else yield* this.#changed.wait();
    }
  }
}

/** Calls `act` instead of ending the process on Ctrl-C and SIGTERM, until the returned function is called. */
export function onInterrupt(process: Process, act: (signal: 'INT' | 'TERM') => void): () => void {
  const signals = ['INT', 'TERM'] as const;
  for (const signal of signals) process.onSignal(signal, () => act(signal));
  return () => {
    for (const signal of signals) process.onSignal(signal, 'default');
  };
}
