// Remembers which input silenced a process or a machine. That input is the cause of what others do when its messages
// stay away.
import type { Context } from './sim.ts';

export class CutCauses {
  /** By the name of a process or machine. */
  readonly #causes = new Map<string, Context>();
  #input: Context | undefined;

  during<T>(input: Context, act: (ctx: Context) => T): T {
    this.#input = input;
    const result = act(input);
    this.#input = undefined;
    return result;
  }

  note(name: string, isCut: boolean): void {
    if (isCut && this.#input !== undefined) this.#causes.set(name, this.#input);
    else this.#causes.delete(name);
  }

  /** Notes a cut that lasts until the returned function calls `repair`. */
  until(name: string, repair: () => void): () => void {
    this.note(name, true);
    return () => {
      this.note(name, false);
      repair();
    };
  }

  of(process: string, machine: string | undefined): Context | undefined {
    return this.#causes.get(process) ?? this.#causes.get(machine ?? '');
  }
}
